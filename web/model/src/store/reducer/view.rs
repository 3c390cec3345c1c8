//! Handles the actions on the appearance and the panels.

use crate::action::{Code, Export, Panel, Table, View};
use crate::i18n::keys;
use crate::mode::{PresentedNetwork, SourceLayout};
use crate::store::Store;
use crate::store::base::notice::NoticeKind;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::effect::Effect;
use crate::store::run::faults::partition::PartitionDraft;
use crate::store::screen::sizes::PanelWidth;
use crate::store::screen::slides::{Output, SlidesAction, Status};
use crate::subject::Diagram;

impl Store {
    pub(super) fn reduce_view(&mut self, view: View) {
        let panels = self.offers().panels;
        let state = &mut self.view;
        match view {
            View::Theme(theme) => state.prefs.theme = theme,
            View::Locale(locale) => state.prefs.locale = locale,
            View::Depth(depth) => {
                let is_changed = std::mem::replace(&mut state.prefs.depth, depth) != depth;
                if is_changed && !self.selection.source.is_open {
                    state.prefs.avoid_calls_in_paper_view();
                }
                self.set_view_of_slide(depth);
                if depth == Depth::Paper && self.screen().diagram().diagram == Diagram::Storage {
                    self.choose_diagram(Diagram::Logs);
                }
            }
            View::StepSize(stop) => (state.prefs.stop, state.has_chosen_step_size) = (stop, true),
            View::Open(Panel::SlideList) => self.lecture_actions().toggle_slide_list(),
            View::Open(Panel::Present) if panels.opens_speaker_window => {
                self.reduce_view(View::OpenSpeakerWindow)
            }
            View::Open(panel) if panels.offered.has(panel) => self.toggle_panel(panel),
            View::Open(_) => {}
            View::OpenTopic(title) => {
                self.reduce_view(View::Open(Panel::Library));
                (self.view.library_topic, self.view.library_query) = (Some(title), String::new());
            }
            View::Close => state.panel = None,
            View::OpenTab(tab) => self.open_tab(tab),
            View::AnchorHistory(item) => self.run.panels.history_anchor = Some(item),
            View::ChartPeriod(period) => self.run.panels.chart_period = period,
            View::ToggleEmbeddedTabs => state.shows_embedded_tabs ^= true,
            View::ResizePanel(width) => {
                let PanelWidth { min, max, .. } = state.panel_width();
                state.prefs.panel_width = width.map(|width| width.clamp(min, max));
            }
            View::LoadTexts(Table::Names | Table::Functions | Table::Source) => {
                self.inspector().restart_search()
            }
            // The texts have been fetched by now, so they only need to be drawn.
            View::LoadTexts(_) => {}
            View::SearchLibrary(query) => state.library_query = query,
            View::EmbedTitle(title) => {
                (state.embed_draft.title, self.run.user.has_typed) = (title, true);
            }
            View::EmbedTheme(theme) => state.embed_draft.theme = theme,
            View::EmbedTab(has_tab) => state.embed_draft.has_tab = Some(has_tab),
            View::Dismiss(id) => state.notices.dismiss(id),
            View::Escape => self.escape(),
            View::TogglePresentation => self.toggle_presentation(),
            View::ToggleNetwork => self.toggle_network(),
            View::ToggleBlackScreen => state.presentation.black_screen ^= true,
            View::ToggleCharacterKeys => state.prefs.ignores_characters ^= true,
            View::ToggleLargeText => state.prefs.large_text ^= true,
            View::ToggleTallTimeline => {
                state.presentation.tall_timeline ^= true;
                state.presentation.timeline_zoom = 0;
            }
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
            View::Withdraw(key) => state.notices.remove(key),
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

    fn open_tab(&mut self, tab: Tab) {
        self.run.user.demonstrations.is_watched = false;
        self.view.prefs.tabs.choose(tab);
        self.run.panels.history_anchor = None;
        if tab == Tab::Network {
            (self.selection.message, self.selection.link) = (None, None);
        }
    }

    fn toggle_presentation(&mut self) {
        self.view.panel = None;
        self.selection.is_user_selected = false;
        self.view.presentation.presenting ^= true;
        self.view.presentation.has_network_on_slides = false;
        let is_script = self.run.awaits_presentation() && !self.offers().page.has_start_page;
        if is_script || self.run.can_start_tour() {
            self.open_presentation();
        }
    }

    fn toggle_network(&mut self) {
        match self.offers().page.presented_network {
            Some(PresentedNetwork::Remembered) => self.view.prefs.presents_network ^= true,
            Some(PresentedNetwork::OnRequest) => {
                self.view.presentation.has_network_on_slides ^= true
            }
            None => {
                self.view.panel = None;
                self.open_tab(Tab::Network);
                self.reveal_tabs();
            }
        }
    }

    /// Opens a panel and prepares its content, or closes it if it is already open.
    fn toggle_panel(&mut self, panel: Panel) {
        let same = self.view.panel == Some(panel);
        self.view.panel = (!same).then_some(panel);
        // Pause, because the shared link refers to the current step.
        if panel == Panel::Share && self.playback.is_playing_on() {
            self.player().pause_here();
        }
        // Keep only the theme, because the embeds on a page usually share a theme.
        if panel == Panel::Share {
            self.view.embed_draft.title.clear();
            self.view.embed_draft.has_tab = None;
        }
        if panel == Panel::Network {
            self.selection.partition = PartitionDraft::around_leader(&self.run);
        }
        // A goal card offers this panel before the learner has selected a node.
        if panel == Panel::Node && self.selection.node.is_none() {
            self.selection.node = self.selection.default_via(&self.run);
        }
        if panel == Panel::Library {
            self.study.unconfirmed_deletion = None;
            self.view.library_topic = None;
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
    /// source, the Why panel, the tall timeline, presentation mode, the message, the link, an
    /// embed's tabs, the newest notice, the node.
    fn escape(&mut self) {
        let view = &self.view;
        if view.presentation.black_screen {
            self.view.presentation.black_screen = false;
        } else if view.panel.is_some() {
            self.view.panel = None;
        } else if self.screen().source_layout().is_some() {
            self.reduce_code(Code::Close);
        } else if self.screen().shows_why() {
            self.run.close_why();
        } else if view.presentation.tall_timeline {
            self.view.presentation.tall_timeline = false;
        } else if view.presentation.presenting {
            self.view.presentation.presenting = false;
        } else if self.selection.message.is_some() {
            self.selection.message = None;
        } else if self.selection.link.is_some() && self.screen().shows_tabs() {
            self.selection.link = None;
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
            SlidesAction::Start if !is_running => self.start_export(Output::Archive),
            SlidesAction::Print if !is_running => self.start_export(Output::Print),
            SlidesAction::Report(status) if is_running => {
                self.view.slides.status = status;
                let is_unseen =
                    !self.view.slides.is_running() && self.view.panel != Some(Panel::Share);
                if is_unseen && let Some((key, args)) = self.screen().slides_message() {
                    self.view.notices.inform(key, args);
                }
            }
            SlidesAction::Start | SlidesAction::Print | SlidesAction::Report(_) => {}
        }
    }

    fn start_export(&mut self, output: Output) {
        self.view.slides.output = output;
        let is_valid =
            self.current_slide().is_some() || self.screen().chosen_slide_part().is_some();
        self.view.slides.status =
            if is_valid { Status::Running { count: 0, percent: 0 } } else { Status::InvalidPart };
    }

    /// An image of a slide is its picture in the archive, because a panel covers the text and the
    /// drawing on the screen. Any other export is left to the browser.
    pub(super) fn export(&mut self, export: Export) {
        let is_of_slide = self.current_slide().is_some()
            && !self.study.has_left_card(&self.run)
            && !self.view.slides.is_running();
        match export {
            Export::Png if is_of_slide => self.start_export(Output::Png),
            Export::Svg if is_of_slide => self.start_export(Output::Svg),
            _ => self.effects.push(Effect::Export(export)),
        }
    }
}
