//! The appearance of the app and its open panels. None of this is part of a run.

use super::frame::{Frame, Pane};
use super::layout::Sizes;
use super::notice::Notices;
use super::options::Options;
use super::prefs::{Depth, Prefs};
use super::presentation::Presentation;
use super::setup::{OPENING, ScriptDraft, Source};
use super::{Store, replace, toggle};
use crate::action::{Dialog, View};
use crate::store::effect::Effect;

/// Below this width in CSS pixels, the app uses a single column.
const NARROW_WIDTH: f64 = 700.0;
/// Below this width in CSS pixels, an embed uses a single column.
const NARROW_EMBED_WIDTH: f64 = 560.0;
/// Below this height in CSS pixels, the app uses the short layout, for example on a phone in
/// landscape or a laptop with large text.
const SHORT_HEIGHT: f64 = 560.0;
/// The minimum width for the short layout, which puts the logs and the text side by side.
const MIN_SHORT_LAYOUT_WIDTH: f64 = 560.0;
/// The minimum width at which an embed shows the network next to the logs.
const MIN_NETWORK_WIDTH: f64 = 740.0;

/// The part of the state that affects only the appearance.
pub(crate) struct ViewState {
    pub prefs: Prefs,
    pub presentation: Presentation,
    pub frame: Frame,
    /// The open panel, if any.
    pub dialog: Option<Dialog>,
    /// The expanded sections below the narration.
    pub folds: Vec<Fold>,
    pub script: ScriptDraft,
    /// Whether a click on a stage crashes the node after that stage. If false, the click only runs
    /// until the stage is complete.
    pub crash_mode: bool,
    pub notices: Notices,
    pub sizes: Sizes,
    /// The URL of the full app, without query and fragment.
    pub address: String,
    /// The URL of the app's assets, ending in `/`. Empty if they are next to the HTML page.
    pub base: String,
    /// Whether the app is the whole page. If so, it handles keys wherever the focus is, and it
    /// saves runs and preferences.
    pub is_standalone: bool,
}

/// A collapsible section below the narration.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Fold {
    /// The message fields and the source code that the current headline is based on.
    Source,
    /// The quorums for elections and commits.
    Majority,
    /// The leader's Progress for each follower.
    Beliefs,
    /// The host, disk and state machine of the selected node.
    Inside,
    /// The messages in flight.
    Messages,
    /// The client requests.
    Clients,
    /// The safety checks.
    Rules,
}

impl ViewState {
    /// Creates the view state from the options, with `prefs` as the defaults.
    pub(crate) fn new(options: &Options, prefs: Prefs) -> Self {
        let mut notices = Notices::default();
        notices.show_combined(options.notices.clone());
        ViewState {
            prefs: options.override_prefs(prefs),
            presentation: Presentation {
                presenting: options.presenting,
                ..Presentation::default()
            },
            frame: options.frame.clone(),
            dialog: None,
            folds: Vec::new(),
            script: ScriptDraft::default(),
            crash_mode: false,
            notices,
            sizes: Sizes::default(),
            address: options.address.clone(),
            base: options.base.clone(),
            is_standalone: options.is_standalone,
        }
    }

    /// Applies the options that affect only the appearance.
    pub(crate) fn set_appearance(&mut self, options: &Options, stored: Prefs) {
        self.prefs = options.override_prefs(stored);
        self.frame = options.frame.clone();
        self.base.clone_from(&options.base);
        self.notices.show_combined(options.notices.clone());
    }

    /// Returns whether the app uses the single-column layout.
    pub(crate) fn is_narrow(&self) -> bool {
        let min_width = if self.frame.is_embedded {
            NARROW_EMBED_WIDTH
        } else {
            NARROW_WIDTH
        };
        self.sizes.page.width < min_width && !self.is_short()
    }

    /// Returns whether the window is too short for anything above or below the logs and the text.
    pub(crate) fn is_short(&self) -> bool {
        let page = self.sizes.page;
        !self.frame.is_embedded
            && page.height < SHORT_HEIGHT
            && page.width >= MIN_SHORT_LAYOUT_WIDTH
    }

    /// Returns whether the window has room for only the most important parts.
    pub(crate) fn is_small(&self) -> bool {
        self.is_narrow() || self.is_short()
    }

    /// Opens a panel. This ends presentation mode, which has no room for panels.
    pub(crate) fn show_panel(&mut self, dialog: Dialog) -> bool {
        self.presentation.presenting = false;
        replace(&mut self.dialog, Some(dialog))
    }

    /// Returns whether a section is expanded.
    pub(crate) fn is_open(&self, fold: Fold) -> bool {
        self.folds.contains(&fold)
    }
}

impl Store {
    /// Returns whether the full app shows the default scenario and the user has not moved in it
    /// yet.
    pub(crate) fn is_first_visit(&self) -> bool {
        let opening = self.run.setup.source == Source::BuiltIn(OPENING.to_owned());
        opening && !self.run.has_user_moved && !self.view.frame.is_embedded && self.may_act()
    }

    /// Returns the level of detail: the one that the open lesson needs, or else the preferred one.
    pub(crate) fn depth(&self) -> Depth {
        match &self.study.lesson {
            Some(lesson) if lesson.shows_progress() => Depth::Etcd,
            Some(_) => Depth::Paper,
            // The Paper view has nothing to show in the Progress pane.
            None if self.view.frame.panes.contains(&Pane::Progress) => Depth::Etcd,
            None => self.view.prefs.depth,
        }
    }

    /// Returns whether the network diagram is visible. It is if the `panes` option selects it and
    /// there is room, or if the network panel is open.
    pub(crate) fn shows_network(&self) -> bool {
        let view = &self.view;
        let has_room = view.sizes.page.width >= MIN_NETWORK_WIDTH || !view.frame.shows(Pane::Logs);
        let is_wanted = view.frame.panes.contains(&Pane::Network) && !view.presentation.presenting;
        (is_wanted && has_room) || view.dialog == Some(Dialog::Network)
    }

    /// Returns whether a toolbar above the logs shows the selected node's commands. Otherwise they
    /// overlay the logs when the user selects a node.
    pub(crate) fn has_bar(&self) -> bool {
        let lesson = self.study.lesson.as_ref();
        let is_exploring = lesson.is_none_or(|lesson| lesson.is_goal());
        is_exploring && !self.view.frame.is_embedded && !self.view.presentation.presenting
    }

    pub(super) fn reduce_view(&mut self, view: View) -> bool {
        let state = &mut self.view;
        match view {
            View::Theme(theme) => replace(&mut state.prefs.theme, theme),
            View::Locale(locale) => replace(&mut state.prefs.locale, locale),
            View::Depth(depth) => replace(&mut state.prefs.depth, depth),
            View::Stop(stop) => replace(&mut state.prefs.stop, stop),
            // Panels are hidden in presentation mode. The only part of the presentation panel that
            // is needed then is the speaker window.
            View::Open(Dialog::Present) if state.presentation.presenting => {
                self.reduce_view(View::Speaker)
            }
            View::Open(_) if state.presentation.presenting => false,
            View::Open(dialog) => {
                let same = state.dialog == Some(dialog);
                let changed = replace(&mut state.dialog, (!same).then_some(dialog));
                if dialog == Dialog::Network {
                    self.preselect_sides();
                }
                if dialog == Dialog::Library {
                    self.save_run();
                    self.queue_effect(Effect::ListRuns);
                }
                changed
            }
            View::Close => replace(&mut state.dialog, None),
            View::Fold(fold) => {
                match state.folds.iter().position(|open| *open == fold) {
                    Some(at) => drop(state.folds.remove(at)),
                    None => state.folds.push(fold),
                }
                true
            }
            View::Dismiss(id) => state.notices.dismiss(id),
            View::Leave => self.escape(),
            View::Present => {
                state.dialog = None;
                self.selection.is_user_selected = false;
                toggle(&mut state.presentation.presenting)
            }
            View::Black => toggle(&mut state.presentation.black),
            View::Big => toggle(&mut state.prefs.big),
            View::TimeBig => toggle(&mut state.presentation.time_big),
            View::ZoomTime(by) => state.presentation.zoom(by),
            View::CrashMode(on) => replace(&mut state.crash_mode, on),
            View::FocusValue => self.queue_effect(Effect::FocusValue),
            View::Speaker => {
                self.queue_effect(Effect::Speaker);
                replace(&mut self.view.dialog, None)
            }
            View::Resized(pane, size) => state.sizes.set(pane, size),
            View::Notify(key) => self.notify(key, Vec::new()),
            View::OnlyOpened(name) => self.notify("notice.only_opened", vec![("name", name)]),
        }
    }

    /// Closes or deselects the first of these that applies: the black screen, the panel, the tall
    /// timeline, presentation mode, the message, the newest notice, the node.
    fn escape(&mut self) -> bool {
        let presentation = &mut self.view.presentation;
        std::mem::take(&mut presentation.black)
            || self.view.dialog.take().is_some()
            || std::mem::take(&mut presentation.time_big)
            || std::mem::take(&mut presentation.presenting)
            || self.selection.message.take().is_some()
            || self.view.notices.dismiss_last()
            || self.selection.node.take().is_some()
    }
}
