//! The appearance of the app and its open panels. None of this is part of a run.

use super::embedding::EmbedOptions;
use super::inspection::Inspection;
use super::notice::{NoticeKind, Notices};
use super::options::Options;
use super::prefs::{Depth, Prefs, Theme};
use super::presentation::Presentation;
use super::setup::ScriptDraft;
use super::sizes::{PanelWidth, Sizes};
use super::slides::SlidesState;
use super::{Store, replace, toggle};
use crate::action::{Code, Panel, Table, View};
use crate::i18n::keys;
use crate::store::Why;
use crate::store::effect::Effect;

/// Below this width in CSS pixels, the app uses a single column.
const NARROW_WIDTH: f64 = 700.0;
/// Below this width in CSS pixels, an embed uses a single column.
const NARROW_EMBED_WIDTH: f64 = 560.0;
/// Below this height in CSS pixels, the app uses the short layout, for example on a phone in
/// landscape or a laptop with large text.
const SHORT_HEIGHT: f64 = 560.0;
/// The minimum width for the short layout, which puts the logs and the text side by side.
const MIN_SHORT_LAYOUT_WIDTH: f64 = 620.0;

/// The minimum width at which the timeline fits between the playback controls. The short layout
/// has smaller controls.
const MIN_TIME_BAR_WIDTH: f64 = 1020.0;
const MIN_SHORT_TIME_BAR_WIDTH: f64 = 820.0;

/// The minimum height at which the header and the playback bar leave room between them.
const MIN_FIXED_HEIGHT: f64 = 330.0;

/// The minimum width at which the header and the playback bar need no extra rows.
const MIN_FIXED_WIDTH: f64 = 340.0;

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
        let depth = if self.has_depth_option {
            Depth::Paper
        } else {
            self.prefs.depth
        };
        Prefs {
            depth,
            ..Prefs::default()
        }
    }

    /// Applies the options that do not select a run: the overrides of the `stored` preferences, the
    /// embed options and the base URL. Shows a notice if any option is invalid.
    pub(crate) fn set_appearance(&mut self, options: &Options, stored: Prefs) {
        // A host page that changes the theme must not close the tab that the reader has opened.
        let tab = self.prefs.tab;
        self.prefs = Prefs {
            tab,
            ..options.override_prefs(stored)
        };
        self.has_depth_option = options.depth.is_some();
        self.embed = options.embed.clone();
        self.base_url.clone_from(&options.base_url);
        self.notices.show_combined(options.notices.clone());
    }

    /// Returns whether the app uses the single-column layout.
    pub fn is_narrow(&self) -> bool {
        let min_width = if self.embed.is_embedded {
            NARROW_EMBED_WIDTH
        } else {
            NARROW_WIDTH
        };
        self.reflows() || self.sizes.page.width < min_width && !self.is_short()
    }

    /// Returns whether the timeline needs a row of its own above the playback controls.
    pub fn has_timeline_row(&self) -> bool {
        let min_width = if self.is_short() {
            MIN_SHORT_TIME_BAR_WIDTH
        } else {
            MIN_TIME_BAR_WIDTH
        };
        self.sizes.page.width < min_width && !self.is_narrow()
    }

    /// Returns whether the window is so small, usually because it is zoomed, that nothing stays in
    /// place and the whole app scrolls as one column.
    pub fn reflows(&self) -> bool {
        let page = self.sizes.page;
        let is_cramped = page.width < MIN_SHORT_LAYOUT_WIDTH && page.height < SHORT_HEIGHT;
        if self.embed.is_embedded {
            // An embed with few panes is low on purpose.
            return page.height < MIN_FIXED_HEIGHT && self.embed.panes.is_empty();
        }
        is_cramped || page.height < MIN_FIXED_HEIGHT || page.width < MIN_FIXED_WIDTH
    }

    /// Returns whether the window is too short for anything above or below the logs and the text.
    pub fn is_short(&self) -> bool {
        let page = self.sizes.page;
        !self.embed.is_embedded && page.height < SHORT_HEIGHT && !self.reflows()
    }

    /// Returns whether the window has room for only the most important parts.
    pub fn is_small(&self) -> bool {
        self.is_narrow() || self.is_short()
    }

    /// Opens a panel. This ends presentation mode, which has no room for panels.
    pub(crate) fn show_panel(&mut self, panel: Panel) -> bool {
        if !self.embed.offers(panel) {
            return false;
        }
        self.presentation.presenting = false;
        replace(&mut self.panel, Some(panel))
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
        PanelWidth::new(
            self.sizes.page.width,
            self.type_scale(),
            self.prefs.panel_width,
        )
    }
}

impl Store {
    pub(super) fn reduce_view(&mut self, view: View) -> bool {
        let state = &mut self.view;
        match view {
            View::Theme(theme) => replace(&mut state.prefs.theme, theme),
            View::Locale(locale) => replace(&mut state.prefs.locale, locale),
            View::Depth(depth) => {
                let is_changed = replace(&mut state.prefs.depth, depth);
                if is_changed && !self.selection.source.is_open {
                    state.prefs.avoid_calls_in_paper_view();
                }
                is_changed
            }
            View::StepSize(stop) => replace(&mut state.prefs.stop, stop),
            // Panels are hidden in presentation mode. The only part of the presentation panel that
            // is needed then is the speaker window.
            View::Open(Panel::Present) if state.presentation.presenting => {
                self.reduce_view(View::OpenSpeakerWindow)
            }
            View::Open(panel) if state.presentation.presenting || !state.embed.offers(panel) => {
                false
            }
            View::Open(panel) => self.toggle_panel(panel),
            View::Close => replace(&mut state.panel, None),
            View::OpenTab(tab) => replace(&mut state.prefs.tab, tab),
            View::ToggleEmbeddedTabs => toggle(&mut state.shows_embedded_tabs),
            View::ResizePanel(width) => {
                let PanelWidth { min, max, .. } = state.panel_width();
                replace(
                    &mut state.prefs.panel_width,
                    width.map(|width| width.clamp(min, max)),
                )
            }
            // A search that was typed before its names arrived starts again.
            View::LoadTexts(Table::Names) if self.run.calls.search.is_some() => {
                self.reduce_code(Code::Search(None))
            }
            // The texts have been fetched by now, so they only need to be drawn.
            View::LoadTexts(_) => true,
            View::SearchLibrary(query) => replace(&mut state.library_query, query),
            View::Dismiss(id) => state.notices.dismiss(id),
            View::Escape => self.escape(),
            View::TogglePresentation => {
                state.panel = None;
                self.selection.is_user_selected = false;
                toggle(&mut state.presentation.presenting)
            }
            View::ToggleBlackScreen => toggle(&mut state.presentation.black_screen),
            View::ToggleCharacterKeys => toggle(&mut state.prefs.ignores_characters),
            View::ToggleLargeText => toggle(&mut state.prefs.large_text),
            View::ToggleTallTimeline => toggle(&mut state.presentation.tall_timeline),
            View::ZoomTimeline(zoom) => state.presentation.zoom(zoom),
            View::FocusProposal => self.queue_effect(Effect::FocusProposal),
            View::OpenSpeakerWindow => {
                self.queue_effect(Effect::OpenSpeakerWindow);
                replace(&mut self.view.panel, None)
            }
            View::Slides(action) => self.reduce_slides(action),
            View::Resized(pane, size) => state.sizes.set(pane, size),
            View::Notify(key) => {
                if [keys::NOTICE_PACKAGED, keys::NOTICE_NOT_PACKAGED].contains(&key) {
                    state.notices.remove(keys::NOTICE_PACKAGING);
                }
                self.notify(key, Vec::new())
            }
            View::AssetFetchFailed => self.notify_error(
                NoticeKind::AssetFetchFailed,
                keys::NOTICE_NOT_FETCHED,
                Vec::new(),
            ),
            View::OnlyOpened(name) => self.notify(keys::NOTICE_ONLY_OPENED, vec![("name", name)]),
        }
    }

    /// Opens a panel and prepares its content, or closes it if it is already open.
    fn toggle_panel(&mut self, panel: Panel) -> bool {
        let same = self.view.panel == Some(panel);
        let changed = replace(&mut self.view.panel, (!same).then_some(panel));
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
            self.queue_effect(Effect::LoadSavedWork);
        }
        changed
    }

    /// Closes or deselects the first of these that applies: the black screen, the panel, the
    /// source, the tall timeline, presentation mode, the message, an embed's tabs, the newest
    /// notice, the node.
    fn escape(&mut self) -> bool {
        if std::mem::take(&mut self.view.presentation.black_screen)
            || self.view.panel.take().is_some()
        {
            return true;
        }
        if self.screen().source_layout().is_some() {
            return self.reduce_code(Code::Close);
        }
        if self.screen().answer().is_some() {
            return self.reduce_why(Why::Close);
        }
        let presentation = &mut self.view.presentation;
        std::mem::take(&mut presentation.tall_timeline)
            || std::mem::take(&mut presentation.presenting)
            || self.selection.message.take().is_some()
            || std::mem::take(&mut self.view.shows_embedded_tabs)
            || self.view.notices.dismiss_last()
            || self.selection.node.take().is_some()
    }
}
