//! The appearance of the app and its open panels. None of this is part of a run.

use super::Store;
use super::inspection::Inspection;
use super::notice::{NoticeKind, Notices};
use super::options::Options;
use super::prefs::{Depth, Prefs, StopAt, Theme};
use super::presentation::Presentation;
use super::setup::ScriptDraft;
use super::sizes::{PanelWidth, Sizes};
use super::slides::{SlidesAction, SlidesState, Status};
use crate::action::{Code, Panel, Table, View};
use crate::i18n::keys;
use crate::mode::embedding::EmbedOptions;
use crate::mode::{PanelOffers, SourceLayout};
use crate::store::effect::Effect;

/// How much wider text is in large type.
const LARGE_TYPE_SCALE: f64 = 1.18;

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
    pub script: ScriptDraft,
    /// The text in the library's search field.
    pub library_query: String,
    pub slides: SlidesState,
    /// Whether this build can write archives, such as a SCORM package. The single file cannot.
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
    /// Returns whether the page has the manual beside it. Only a whole site has, and only a whole
    /// site can make packages.
    pub fn has_manual(&self) -> bool {
        self.is_standalone && self.has_packager
    }

    /// Returns the step size of the presentation clicker: key steps, unless the user chose another.
    pub(super) fn clicker_step_size(&self) -> StopAt {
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
            script: ScriptDraft::default(),
            library_query: String::new(),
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

    /// Returns the preferences on top of which changed options apply. An embed stores none, but it
    /// keeps its view unless that came from the `depth` option, which may have been removed.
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
        let tab = self.prefs.tab;
        self.prefs = Prefs { tab, ..options.override_prefs(stored) };
        self.has_depth_option = options.depth.is_some();
        self.embed = options.embed.clone();
        self.base_url.clone_from(&options.base_url);
        self.notices.show_combined(options.notices.clone());
    }

    /// Chooses the Paper view for a beginner, unless the options name a view.
    pub(super) fn prefer_paper_view(&mut self) {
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

    /// Closes what the user has opened.
    pub(super) fn close_all(&mut self) {
        (self.panel, self.shows_embedded_tabs) = (None, false);
        self.notices.expire();
    }

    /// Closes the panel, unless it is the slide list, in which the user has chosen the new run.
    pub(super) fn close_panel_for_new_run(&mut self) {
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

impl Store {
    pub(super) fn reduce_view(&mut self, view: View) {
        let panels = self.offers().panels;
        let state = &mut self.view;
        match view {
            View::Theme(theme) => state.prefs.theme = theme,
            View::Locale(locale) => state.prefs.locale = locale,
            View::Depth(depth) => {
                self.study.lectures.release_view();
                let is_changed = std::mem::replace(&mut state.prefs.depth, depth) != depth;
                if is_changed && !self.selection.source.is_open {
                    state.prefs.avoid_calls_in_paper_view();
                }
            }
            View::StepSize(stop) => (state.prefs.stop, state.has_chosen_step_size) = (stop, true),
            View::Open(Panel::SlideList) => self.lecture_actions().toggle_slide_list(),
            View::Open(Panel::Present) if panels.opens_speaker_window => {
                self.reduce_view(View::OpenSpeakerWindow)
            }
            View::Open(panel) if panels.offered.has(panel) => self.toggle_panel(panel),
            View::Open(_) => {}
            View::Close => state.panel = None,
            View::OpenTab(tab) => state.prefs.tab = tab,
            View::ToggleEmbeddedTabs => state.shows_embedded_tabs ^= true,
            View::ResizePanel(width) => {
                let PanelWidth { min, max, .. } = state.panel_width();
                state.prefs.panel_width = width.map(|width| width.clamp(min, max));
            }
            View::LoadTexts(Table::Names | Table::Functions) => self.inspector().restart_search(),
            // The texts have been fetched by now, so they only need to be drawn.
            View::LoadTexts(_) => {}
            View::SearchLibrary(query) => state.library_query = query,
            View::Dismiss(id) => state.notices.dismiss(id),
            View::Escape => self.escape(),
            View::TogglePresentation => {
                state.panel = None;
                self.selection.is_user_selected = false;
                state.presentation.presenting ^= true;
                let is_script =
                    self.run.awaits_presentation() && !self.offers().page.has_start_page;
                if is_script || self.run.can_start_tour() {
                    self.open_presentation();
                }
            }
            View::ToggleBlackScreen => state.presentation.black_screen ^= true,
            View::ToggleCharacterKeys => state.prefs.ignores_characters ^= true,
            View::ToggleLargeText => state.prefs.large_text ^= true,
            View::ToggleTallTimeline => state.presentation.tall_timeline ^= true,
            View::ZoomTimeline(zoom) => state.presentation.zoom(zoom),
            View::FocusProposal => self.focus_proposal(),
            View::OpenSpeakerWindow => {
                self.effects.push(Effect::OpenSpeakerWindow);
                self.view.panel = None;
            }
            View::Slides(action) => self.reduce_slides(action),
            View::Resized(pane, size) => state.sizes.set(pane, size),
            View::Notify(key) => {
                if [keys::NOTICE_PACKAGED, keys::NOTICE_NOT_PACKAGED].contains(&key) {
                    state.notices.remove(keys::NOTICE_PACKAGING);
                }
                self.view.notices.inform(key, Vec::new())
            }
            View::AssetFetchFailed => self.view.notices.report(
                NoticeKind::AssetFetchFailed,
                keys::NOTICE_NOT_FETCHED,
                Vec::new(),
            ),
            View::OnlyOpened(name) => {
                self.view.notices.inform(keys::NOTICE_ONLY_OPENED, vec![("name", name)])
            }
        }
    }

    /// Opens a panel and prepares its content, or closes it if it is already open.
    fn toggle_panel(&mut self, panel: Panel) {
        let same = self.view.panel == Some(panel);
        self.view.panel = (!same).then_some(panel);
        // The link is for the current step.
        if panel == Panel::Share && self.playback.is_playing_on() {
            self.player().pause_here();
        }
        if panel == Panel::Network {
            self.selection.preselect_sides(&self.run);
        }
        // A goal card offers this panel before the learner has selected a node.
        if panel == Panel::Node && self.selection.node.is_none() {
            self.selection.node = self.selection.default_via(&self.run);
        }
        self.refresh_comparison();
        if panel == Panel::Library {
            self.study.is_confirming_delete = false;
            self.effects.push(Effect::LoadSavedWork);
        }
    }

    /// Uncovers the proposal field and focuses it, so that the next letters are not shortcuts.
    fn focus_proposal(&mut self) {
        if !self.offers().actions.has_proposal_field {
            return;
        }
        self.view.panel.take_if(|panel| *panel == Panel::Library);
        if let Some(SourceLayout::Columns | SourceLayout::Page) = self.screen().source_layout() {
            self.reduce_code(Code::Close);
        }
        self.effects.push(Effect::FocusProposal);
    }

    /// Closes or deselects the first of these that applies: the black screen, the panel, the
    /// source, the tall timeline, presentation mode, the message, an embed's tabs, the newest
    /// notice, the node.
    fn escape(&mut self) {
        let view = &self.view;
        if view.presentation.black_screen {
            self.view.presentation.black_screen = false;
        } else if view.panel.is_some() {
            self.view.panel = None;
        } else if self.screen().source_layout().is_some() {
            self.reduce_code(Code::Close);
        } else if self.screen().answer().is_some() {
            self.run.why = None;
        } else if view.presentation.tall_timeline {
            self.view.presentation.tall_timeline = false;
        } else if view.presentation.presenting {
            self.view.presentation.presenting = false;
        } else if self.selection.message.is_some() {
            self.selection.message = None;
        } else if view.shows_embedded_tabs {
            self.view.shows_embedded_tabs = false;
        } else if let Some(id) = view.notices.list().last().map(|notice| notice.id) {
            self.view.notices.dismiss(id);
        } else {
            self.selection.node = None;
        }
    }

    fn reduce_slides(&mut self, action: SlidesAction) {
        let is_running = self.view.slides.is_running();
        match action {
            SlidesAction::From(text) => self.view.slides.from = text,
            SlidesAction::To(text) => self.view.slides.to = text,
            SlidesAction::EverySentence(on) => self.view.slides.has_every_sentence = on,
            SlidesAction::Answers(on) => self.view.slides.omits_answers = !on,
            SlidesAction::Start | SlidesAction::Print if !is_running => {
                self.view.slides.is_print = action == SlidesAction::Print;
                self.view.slides.cut_slides.clear();
                let is_valid =
                    self.current_slide().is_some() || self.screen().chosen_slide_part().is_some();
                self.view.slides.status = if is_valid {
                    Status::Running { count: 0, percent: 0 }
                } else {
                    Status::InvalidPart
                };
            }
            SlidesAction::Report(status) if is_running => {
                self.view.slides.status = status;
                let is_unseen =
                    !self.view.slides.is_running() && self.view.panel != Some(Panel::Share);
                if is_unseen {
                    for (key, args) in self.screen().slides_messages() {
                        self.view.notices.inform(key, args);
                    }
                }
            }
            SlidesAction::ReportCut(number) => {
                // A question and its answer are two pictures of one slide.
                if !self.view.slides.cut_slides.contains(&number) {
                    self.view.slides.cut_slides.push(number);
                }
            }
            SlidesAction::Start | SlidesAction::Print | SlidesAction::Report(_) => {}
        }
    }

    /// Pauses and shows the current or latest backoff under each probe strategy.
    pub(super) fn compare_strategies(&mut self) {
        self.playback.pause();
        self.view.show_panel(Panel::Compare, self.offers().panels);
        self.refresh_comparison();
    }

    /// Compares the strategies again if the comparison panel is open.
    pub(super) fn refresh_comparison(&mut self) {
        if self.view.panel == Some(Panel::Compare) && self.lab().is_interactive() {
            let depth = self.screen().depth();
            self.run.replay_backoff(&self.selection, depth);
        }
    }
}
