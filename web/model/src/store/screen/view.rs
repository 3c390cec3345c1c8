//! The appearance of the app and its open panels. None of this is part of a run.

use super::choices::Choices;
use super::figure::ShownFigure;
use super::presentation::Presentation;
use super::script_draft::ScriptDraft;
use super::sizes::{PanelWidth, Sizes};
use super::slides::SlidesState;
use crate::action::Panel;
use crate::i18n::Key;
use crate::mode::PanelOffers;
use crate::mode::embedding::EmbedOptions;
use crate::store::base::notice::Notices;
use crate::store::base::options::{DiagramOptions, FigureOptions, Inspection, Options};
use crate::store::base::prefs::{Depth, Prefs, StopAt, Theme};

/// How much wider text is in large type.
const LARGE_TYPE_SCALE: f64 = 1.18;

/// The user's choices for the embed code in the share panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EmbedDraft {
    /// Empty for the default title.
    pub title: String,
    pub theme: Theme,
    /// `None` until the user chooses whether the embed opens the current tab.
    pub has_tab: Option<bool>,
}

/// The part of the state that affects only the appearance.
pub struct ViewState {
    pub prefs: Prefs,
    /// Whether the `depth` option is set.
    has_depth_option: bool,
    pub presentation: Presentation,
    pub embed: EmbedOptions,
    /// The open panel, if any.
    pub panel: Option<Panel>,
    /// Whether an embed shows the tabs, which the full app always does.
    pub shows_embedded_tabs: bool,
    /// The tab, call and field that the options ask for.
    pub requested_inspection: Inspection,
    /// The diagram and the focus that the options ask for.
    pub(in crate::store) requested_picture: DiagramOptions,
    pub(in crate::store) requested_figure: FigureOptions,
    pub(crate) figure: Option<ShownFigure>,
    /// The choices with which the app has opened. An embed's *Reset* returns to them.
    pub(in crate::store) opening_choices: Choices,
    pub script: ScriptDraft,
    pub embed_draft: EmbedDraft,
    /// The text in the library's search field.
    pub library_query: String,
    /// The title of the topic at which the library has been opened.
    pub library_topic: Option<Key>,
    pub slides: SlidesState,
    /// Whether this build can write archives, such as a SCORM package. The single-file build
    /// cannot.
    pub has_packager: bool,
    /// Whether the user has picked a step size during this visit, even the default one.
    pub has_chosen_step_size: bool,
    pub notices: Notices,
    pub sizes: Sizes,
    /// The URL of the full app, without query and fragment.
    pub app_url: String,
    /// The URL of the app's assets, ending in `/`. Empty if they are next to the HTML page.
    pub base_url: String,
    /// Whether the app is the whole page. If so, it handles keys wherever the focus is, and it
    /// saves runs and preferences.
    pub is_standalone: bool,
}

impl ViewState {
    /// Returns whether the manual is hosted alongside the app. Only the full site includes the
    /// manual, and only the full site has the packager, so `has_packager` identifies it.
    pub fn has_manual(&self) -> bool {
        self.is_standalone && self.has_packager
    }

    /// Returns the step size of the presentation clicker: key steps, unless the user chose another.
    pub(in crate::store) fn clicker_step_size(&self) -> StopAt {
        let is_chosen = self.has_chosen_step_size || self.prefs.stop != StopAt::default();
        if is_chosen { self.prefs.stop } else { StopAt::KeyStep }
    }

    /// Creates the view state from the options, with `prefs` as the defaults.
    pub fn new(options: &Options, prefs: Prefs) -> Self {
        let mut notices = Notices::default();
        notices.show_combined(options.notices.clone());
        let mut prefs = options.override_prefs(prefs);
        prefs.avoid_calls_in_paper_view();
        ViewState {
            prefs,
            has_depth_option: options.depth.is_some(),
            presentation: Presentation {
                presenting: options.presenting,
                ..Presentation::default()
            },
            embed: options.embed.clone(),
            panel: None,
            shows_embedded_tabs: false,
            requested_inspection: options.inspection.clone(),
            requested_picture: options.picture.clone(),
            requested_figure: options.figure.clone(),
            figure: None,
            opening_choices: Choices::default(),
            script: ScriptDraft::default(),
            embed_draft: EmbedDraft::default(),
            library_query: String::new(),
            library_topic: None,
            slides: SlidesState::default(),
            has_packager: false,
            has_chosen_step_size: false,
            notices,
            sizes: Sizes::default(),
            app_url: options.app_url.clone(),
            base_url: options.base_url.clone(),
            is_standalone: options.is_standalone,
        }
    }

    /// Returns the preferences to which changed options are applied. An embed stores no
    /// preferences, so it uses the defaults. It keeps its view unless that came from the `depth`
    /// option, which may have been removed.
    pub(crate) fn prefs_without_options(&self) -> Prefs {
        if self.is_standalone {
            return self.prefs;
        }
        let depth = if self.has_depth_option { Depth::Paper } else { self.prefs.depth };
        Prefs { depth, ..Prefs::default() }
    }

    /// Applies the options that do not select a run: the overrides of the `stored` preferences, the
    /// embed options and the base URL. Shows a notice if any option is invalid.
    pub(crate) fn set_appearance(&mut self, options: &Options, stored: Prefs) {
        // A host page that changes the theme must not close the tab that the reader has opened.
        let tabs = self.prefs.tabs;
        self.prefs = Prefs { tabs, ..options.override_prefs(stored) };
        self.has_depth_option = options.depth.is_some();
        self.embed = options.embed.clone();
        self.base_url.clone_from(&options.base_url);
        self.notices.show_combined(options.notices.clone());
    }

    /// Chooses the Paper view for a beginner, unless the options name a view.
    pub(in crate::store) fn prefer_paper_view(&mut self) {
        if !self.has_depth_option {
            self.prefs.depth = Depth::Paper;
            self.prefs.avoid_calls_in_paper_view();
        }
    }

    /// Opens a panel. This ends presentation mode, which has no room for panels.
    pub(crate) fn show_panel(&mut self, panel: Panel, offers: PanelOffers) {
        if offers.reachable.has(panel) {
            self.presentation.presenting = false;
            self.panel = Some(panel);
        }
    }

    /// Closes the open panel and an embed's tabs, and expires the notices.
    pub(in crate::store) fn close_all(&mut self) {
        (self.panel, self.shows_embedded_tabs) = (None, false);
        self.notices.expire();
    }

    /// Closes the panel when another run opens. The slide list stays open, because the user has
    /// chosen the new run there.
    pub(in crate::store) fn close_panel_for_new_run(&mut self) {
        self.panel.take_if(|panel| *panel != Panel::SlideList);
    }

    /// Returns the width of text relative to the normal type size.
    pub fn type_scale(&self) -> f64 {
        if self.prefs.large_text || self.prefs.theme == Theme::Projector {
            LARGE_TYPE_SCALE
        } else {
            1.0
        }
    }

    /// Returns the width of the side panel.
    pub fn panel_width(&self) -> PanelWidth {
        PanelWidth::new(self.sizes.page.width, self.type_scale(), self.prefs.panel_width)
    }
}
