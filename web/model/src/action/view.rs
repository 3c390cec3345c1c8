//! The actions on the appearance and the panels, which never change a run.
use super::{Panel, Table};
use crate::i18n::{Key, Locale};
use crate::store::base::prefs::{Depth, StopAt, Tab, Theme};
use crate::store::screen::sizes::{MeasuredPane, Size};
use crate::store::screen::slides::SlidesAction;

/// Actions that change the appearance without affecting the run.
#[derive(Clone, Debug, PartialEq)]
pub enum View {
    Theme(Theme),
    Locale(Locale),
    Depth(Depth),
    /// Sets how far a step goes.
    StepSize(StopAt),
    /// Opens a panel, or closes it if it is already open. Presentation mode has only the slide
    /// list and the panels of its toolbar, and [`Panel::Present`] opens the speaker window instead.
    Open(Panel),
    /// Closes the open panel.
    Close,
    /// Opens a tab of the side panel.
    OpenTab(Tab),
    /// Lists the rows or the requests around this one in the History tab.
    AnchorHistory(usize),
    /// Restricts the chart's figures to the writes between two virtual times, in milliseconds.
    ChartPeriod(Option<(u64, u64)>),
    /// Shows or hides the tabs in an embed.
    ToggleEmbeddedTabs,
    /// Sets the width of the side panel in CSS pixels. `None` restores the default.
    ResizePanel(Option<u16>),
    /// Fetches a table of the inspector's texts if necessary, and shows it.
    LoadTexts(Table),
    /// Replaces the text in the library's search field.
    SearchLibrary(String),
    /// Opens the library at the topic of scenarios that has this title.
    OpenTopic(Key),
    /// Replaces the title in Share's embed code.
    EmbedTitle(String),
    /// Chooses the theme in Share's embed code.
    EmbedTheme(Theme),
    /// Chooses whether Share's embed code opens the current tab.
    EmbedTab(bool),
    /// Dismisses the notice with this ID.
    Dismiss(u32),
    /// Closes or deselects one thing, as the Escape key does.
    Escape,
    /// Toggles presentation mode, which shows only the logs, the headline and the timeline.
    TogglePresentation,
    /// Shows or hides the network in a presentation. Elsewhere, opens its tab.
    ToggleNetwork,
    ToggleBlackScreen,
    ToggleLargeText,
    /// Toggles the shortcuts that consist of one letter, digit or symbol.
    ToggleCharacterKeys,
    ToggleTallTimeline,
    ZoomTimeline(Zoom),
    /// Focuses the proposal field, and closes what covers it. Does nothing if there is no field.
    FocusProposal,
    /// Opens the speaker window, or brings it to the front.
    OpenSpeakerWindow,
    /// Edits, starts or ends the export of pictures for slides.
    Slides(SlidesAction),
    /// A measured pane has a new size.
    Resized(MeasuredPane, Size),
    /// Shows the informational notice with this locale key, to report the result of an effect.
    Notify(Key),
    /// Removes the notice with this text.
    Withdraw(Key),
    /// Several files were dropped or chosen, but only the named one was opened.
    OnlyOpened(String),
    /// An asset that an action needed could not be fetched.
    AssetFetchFailed,
}

/// The direction in which to zoom by one level.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zoom {
    In,
    Out,
}
