//! The look of the page and what is open on it; not part of a run.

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

/// Below this width the page has one column. An embedded page needs less.
const NARROW: f64 = 700.0;
const NARROW_EMBEDDED: f64 = 560.0;
/// Below this height, logs and text stand side by side from this width on: a phone held sideways, a laptop with large type.
const SHORT: f64 = 560.0;
const WIDE_ENOUGH: f64 = 560.0;
/// An embedded page shows the network next to the logs from this width on.
const RING: f64 = 740.0;

pub struct ViewState {
    pub prefs: Prefs,
    pub presentation: Presentation,
    pub frame: Frame,
    pub dialog: Option<Dialog>,
    /// The open sections of the story column.
    pub folds: Vec<Fold>,
    /// The text in the script panel, and its error.
    pub script: ScriptDraft,
    /// Whether clicking a stage crashes the node after it, rather than running until it is completed.
    pub crash_mode: bool,
    pub notices: Notices,
    pub sizes: Sizes,
    /// The address of the full page, without query and fragment.
    pub address: String,
    /// The address of the page's files, ending in `/`; empty if they are next to the page.
    pub base: String,
    /// Whether the page stands alone: keys act wherever the focus is.
    pub page_keys: bool,
}

/// A section of the story column that can be opened.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Fold {
    /// The fields and the source code behind the sentence.
    Source,
    Majority,
    /// The leaders' Progress of their followers.
    Beliefs,
    /// Host, disk and data of the selected node.
    Inside,
    Messages,
    Clients,
    Rules,
}

impl ViewState {
    /// The look that the options ask for, with the preferences as defaults.
    pub fn new(options: &Options, prefs: Prefs) -> Self {
        let mut notices = Notices::default();
        notices.show_together(options.notices.clone());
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
            page_keys: options.page_keys,
        }
    }

    /// Applies new options that only change the look.
    pub fn set_appearance(&mut self, options: &Options, stored: Prefs) {
        self.prefs = options.override_prefs(stored);
        self.frame = options.frame.clone();
        self.base.clone_from(&options.base);
        self.notices.show_together(options.notices.clone());
    }

    /// Whether the page has one column.
    pub fn is_narrow(&self) -> bool {
        let least = if self.frame.is_embedded {
            NARROW_EMBEDDED
        } else {
            NARROW
        };
        self.sizes.page.width < least && !self.is_short()
    }

    /// Whether the page has no room for anything above or below logs and text.
    pub fn is_short(&self) -> bool {
        let page = self.sizes.page;
        !self.frame.is_embedded && page.height < SHORT && page.width >= WIDE_ENOUGH
    }

    /// Whether only the most important parts are shown.
    pub fn is_small(&self) -> bool {
        self.is_narrow() || self.is_short()
    }

    /// Shows a panel, and ends the presentation, which has no room for it.
    pub fn show_panel(&mut self, dialog: Dialog) -> bool {
        self.presentation.presenting = false;
        replace(&mut self.dialog, Some(dialog))
    }

    pub fn is_open(&self, fold: Fold) -> bool {
        self.folds.contains(&fold)
    }
}

impl Store {
    /// Whether this is a standalone page with the untouched opening run.
    pub fn is_first_visit(&self) -> bool {
        let opening = self.run.setup.source == Source::BuiltIn(OPENING.to_owned());
        opening && !self.run.touched && !self.view.frame.is_embedded && self.may_act()
    }

    /// The level of detail: in a lesson what it needs, else the preference.
    pub fn depth(&self) -> Depth {
        match &self.study.lesson {
            Some(lesson) if lesson.is_about_beliefs() => Depth::Etcd,
            Some(_) => Depth::Paper,
            // The paper has no beliefs to show in that pane.
            None if self.view.frame.panes.contains(&Pane::Progress) => Depth::Etcd,
            None => self.view.prefs.depth,
        }
    }

    /// Whether the network is shown: where a host page asks for it, and in the panel in which it is cut.
    pub fn shows_network(&self) -> bool {
        let view = &self.view;
        let has_room = view.sizes.page.width >= RING || !view.frame.shows(Pane::Logs);
        let is_wanted = view.frame.panes.contains(&Pane::Network) && !view.presentation.presenting;
        (is_wanted && has_room) || view.dialog == Some(Dialog::Network)
    }

    /// Whether a bar above the logs has the actions on the selected node. Elsewhere they appear over the logs when somebody selects one.
    pub fn has_bar(&self) -> bool {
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
            // An audience sees no panels. The speaker's window is the one thing of the presentation's panel that is needed then.
            View::Open(Dialog::Present) if state.presentation.presenting => {
                self.reduce_view(View::Speaker)
            }
            View::Open(_) if state.presentation.presenting => false,
            View::Open(dialog) => {
                let same = state.dialog == Some(dialog);
                let changed = replace(&mut state.dialog, (!same).then_some(dialog));
                if dialog == Dialog::Network {
                    self.pick_sides();
                }
                if dialog == Dialog::Library {
                    self.save_run();
                    self.effect(Effect::ListRuns);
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
            View::Leave => self.leave(),
            View::Present => {
                state.dialog = None;
                self.selection.by_hand = false;
                toggle(&mut state.presentation.presenting)
            }
            View::Black => toggle(&mut state.presentation.black),
            View::Big => toggle(&mut state.prefs.big),
            View::TimeBig => toggle(&mut state.presentation.time_big),
            View::ZoomTime(by) => state.presentation.zoom(by),
            View::CrashMode(on) => replace(&mut state.crash_mode, on),
            View::FocusValue => self.effect(Effect::FocusValue),
            View::Speaker => {
                self.effect(Effect::Speaker);
                replace(&mut self.view.dialog, None)
            }
            View::Resized(pane, size) => state.sizes.set(pane, size),
            View::Notify(key) => self.notify(key, Vec::new()),
            View::OnlyOpened(name) => self.notify("notice.only_opened", vec![("name", name)]),
        }
    }

    /// Closes or deselects one thing at a time: the black screen, the panel, the presentation, the message, the newest notice, the node.
    fn leave(&mut self) -> bool {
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
