//! The layout of a mode, and the panes that it has.

use super::embedding::{Controls, Pane};
use super::size::Part;
use super::{ActionOffers, Activity, Host, Mode, Slide, Surface};

/// The arrangement of the whole page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PageLayout {
    /// The header, the logs, the side panel and the playback bar.
    Full,
    Presentation,
    Embed,
    /// A title slide and nothing else.
    TitleSlide,
}

/// When the tabs are on screen.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tabs {
    Never,
    /// Only if the lesson's card asks for a tab, or the source is open.
    OfCard,
    /// After a click on the button that opens the tabs.
    OnRequest,
    /// Unless a panel takes their place.
    Always,
}

/// How a presenter puts the network beside the logs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PresentedNetwork {
    /// In free play, the browser remembers the choice.
    Remembered,
    /// Cards and slides have it off until the presenter asks for it.
    OnRequest,
}

/// The form of the switch between the diagrams. It shares a row with other controls, so that it
/// takes no height from the diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SwitchForm {
    Buttons,
    List,
    /// No row has room for it, so its buttons are in the panel of *More*.
    UnderMore,
}

/// Where the source is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceLayout {
    /// Beside a compact diagram and the tabs.
    Columns,
    /// Under a summary of the call tree, filling a small page or an embedded lesson.
    Page,
    /// Below the panes of an embed, while it shows its tabs.
    Below,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PageOffers {
    pub layout: PageLayout,
    /// Whether the app has the top-level heading. An embed leaves that to its host page.
    pub has_heading: bool,
    /// Whether the header links to the rest of the site, and the site's scenarios can be opened.
    pub leads_to_site: bool,
    /// Whether the header has the switch between the Paper view and the etcd view.
    pub has_view_switch: bool,
    /// Whether the header has the list of cluster sizes.
    pub has_node_count: bool,
    /// Whether the menu has the links for which the header has no room.
    pub has_links_in_menu: bool,
    pub has_puzzle_page: bool,
    /// Whether a key without an effect is left to the host page.
    pub passes_idle_keys: bool,
    /// Whether the start page takes the place of the narration and the tabs.
    pub has_start_page: bool,
    /// Whether a demonstration has the page to itself: the diagram and the narration, and no more
    /// controls than the start page.
    pub is_demonstrating: bool,
    /// Whether the start page's actions, such as crashing the leader, can be played.
    pub has_demonstrations: bool,
    /// Whether a reset opens the start page's run instead of the default scenario.
    pub resets_to_start_page: bool,
    pub has_logs: bool,
    /// Whether the network diagram is beside the logs.
    pub has_network_pane: bool,
    /// `None` outside a presentation, and if the page is too small.
    pub presented_network: Option<PresentedNetwork>,
    /// Whether the network panels have the drawing under the logs, because they are in a card and
    /// have no room for it.
    pub has_network_under_logs: bool,
    /// Whether the tabs and a card's spare room are in view together with the logs.
    pub has_side_in_view: bool,
    /// Whether the quorums and the leader's Progress are beside the logs.
    pub has_progress_pane: bool,
    /// Whether a presentation, which has no tabs, still shows the drawing of the selected tab.
    pub keeps_tab_drawing: bool,
    /// Whether an embed shows the row with the headline. A card replaces that row.
    pub has_sentence: bool,
    /// Whether an embed shows the explanation after the headline, provided that the embed is tall
    /// enough.
    pub has_explanation: bool,
    /// Whether a presentation has the toolbar and the controls of free play.
    pub has_top_bar: bool,
    /// `None` if the user cannot choose the diagram.
    pub switch: Option<SwitchForm>,
    /// Whether the narration has room for a lettered line about each part of a backoff.
    pub has_lettered_backoff: bool,
    /// Whether the side panel can be resized.
    pub has_splitter: bool,
    /// Whether the page has one column, and therefore scrolls to whatever the user opens.
    pub scrolls_to_changes: bool,
    /// Whether a script's error is shown in a notice, because there is no script panel.
    pub reports_script_errors: bool,
    pub tabs: Tabs,
    /// Whether the tabs start hidden, so that a link to a tab must also reveal them.
    pub hides_tabs_at_first: bool,
    pub source: SourceLayout,
    /// Whether the source has its toolbar and the list of tabs. A presenter uses the keys instead.
    pub has_source_tools: bool,
    pub has_search: bool,
    /// Whether a source branch that did not run links to an example in which it does. Opening the
    /// example replaces the current run.
    pub has_branch_examples: bool,
    /// Whether a click on a value opens the Why panel.
    pub asks_why: bool,
    /// Whether the layout has a place for the Why panel.
    pub has_why_panel: bool,
}

impl PageOffers {
    pub(super) fn of(mode: &Mode, actions: &ActionOffers) -> Self {
        let Mode { surface, host, options, size, .. } = *mode;
        let (is_embedded, is_presenting) = (surface.is_embedded(), surface.is_presenting());
        let leads_to_site = host != Host::Package;
        let has_demonstrations = !is_embedded && leads_to_site && actions.accepts_input;
        let has_start_page = has_demonstrations && mode.activity == Activity::Start;
        let is_demonstrating = mode.is_demonstrating && surface == Surface::App;
        // A lesson and a practice set choose their own view.
        let has_view_switch = !mode.is_studying() && mode.slide != Some(Slide::Title);
        let has_logs = options.shows(Pane::Logs);
        let has_predict_card = mode.activity.has_predict_card();
        let is_free = !mode.is_studying() && mode.slide.is_none();
        PageOffers {
            layout: layout(mode),
            has_heading: !is_embedded,
            leads_to_site,
            has_view_switch,
            has_node_count: has_view_switch && leads_to_site && mode.slide.is_none(),
            has_links_in_menu: size.is_small(),
            has_puzzle_page: host == Host::Site && !is_embedded,
            passes_idle_keys: is_embedded,
            has_start_page,
            is_demonstrating,
            has_demonstrations,
            resets_to_start_page: host != Host::Page && !is_embedded,
            has_logs,
            has_network_pane: options.selects(Pane::Network)
                && !is_presenting
                && (size.fits(Part::NetworkBesideLogs) || !has_logs),
            presented_network: match is_free {
                _ if !is_presenting || size.is_small() => None,
                true => Some(PresentedNetwork::Remembered),
                false => Some(PresentedNetwork::OnRequest),
            },
            has_network_under_logs: surface == Surface::Embed && !is_free && !size.is_small(),
            has_side_in_view: !size.is_small(),
            has_progress_pane: options.selects(Pane::Progress),
            keeps_tab_drawing: is_presenting && is_free && !size.is_small(),
            has_sentence: options.shows(Pane::Explain),
            has_explanation: mode.embeds_run()
                && options.shows(Pane::Explain)
                && options.controls != Controls::Mini,
            has_top_bar: mode.presents_free_play(),
            switch: actions.chooses_diagram.then(|| switch_form(mode)),
            has_lettered_backoff: surface == Surface::App && !size.is_small(),
            has_splitter: !size.is_small(),
            scrolls_to_changes: size.has_one_column(),
            reports_script_errors: is_embedded,
            tabs: tabs(mode, has_start_page || is_demonstrating),
            hides_tabs_at_first: is_embedded,
            source: source(mode),
            has_source_tools: !is_presenting,
            has_search: surface == Surface::App && !has_predict_card,
            has_branch_examples: leads_to_site
                && options.controls == Controls::Full
                && mode.slide.is_none()
                && !has_predict_card,
            asks_why: !is_presenting && options.controls == Controls::Full && !has_predict_card,
            has_why_panel: !is_presenting,
        }
    }
}

fn layout(mode: &Mode) -> PageLayout {
    match mode.surface {
        Surface::App => PageLayout::Full,
        _ if mode.slide == Some(Slide::Title) => PageLayout::TitleSlide,
        Surface::Presentation | Surface::EmbeddedPresentation => PageLayout::Presentation,
        Surface::Embed => PageLayout::Embed,
    }
}

fn switch_form(mode: &Mode) -> SwitchForm {
    let is_embedded = mode.surface.is_embedded();
    if mode.size.has_one_column() || !is_embedded && !mode.size.fits(Part::SwitchList) {
        SwitchForm::UnderMore
    } else if mode.size.fits(Part::SwitchButtons) && !is_embedded {
        SwitchForm::Buttons
    } else {
        SwitchForm::List
    }
}

fn tabs(mode: &Mode, is_introduction: bool) -> Tabs {
    if mode.is_on_own_slide() || mode.activity.has_predict_card() || is_introduction {
        return Tabs::Never;
    }
    if mode.is_in_lesson() {
        return Tabs::OfCard;
    }
    match mode.surface {
        Surface::App => Tabs::Always,
        Surface::Embed => Tabs::OnRequest,
        Surface::Presentation | Surface::EmbeddedPresentation => Tabs::Never,
    }
}

fn source(mode: &Mode) -> SourceLayout {
    let has_columns = mode.size.fits(Part::SourceBesideDiagram);
    let by_width = if has_columns { SourceLayout::Columns } else { SourceLayout::Page };
    match mode.surface {
        Surface::Embed | Surface::EmbeddedPresentation if mode.is_in_lesson() => SourceLayout::Page,
        Surface::Embed => SourceLayout::Below,
        Surface::App | Surface::Presentation | Surface::EmbeddedPresentation => by_width,
    }
}
