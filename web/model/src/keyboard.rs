//! The keyboard shortcuts: the action of each key and its label in the shortcuts panel.
use crate::action::{
    Action, Addition, Client, Code, Command, Direction, Lecture, Panel, Run, Select, Shortcut,
    Study, Time, View, Zoom,
};
use crate::i18n::{Key, keys};
use crate::mode::Tabs;
use crate::store::Store;
use crate::store::screen::presentation::Presentation;
use causes::calls::Stride;

/// The kind of element that has the focus when a key is pressed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Focus {
    /// An element that handles no keys itself.
    Other,
    /// A button or link, which handles Space and Enter itself.
    Button,
    /// A single-line field or a list, which handles every key except Escape and the clicker's keys.
    Field,
    /// A multi-line field, which handles every key except Escape.
    TextArea,
}

/// The modifier keys that are held during a key press.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Modifiers {
    /// Ctrl, or Cmd on a Mac.
    pub ctrl_or_meta: bool,
    pub alt: bool,
    pub shift: bool,
}

/// A keyboard shortcut: one action and the keys that trigger it.
pub struct Binding {
    /// The keys as `KeyboardEvent.key` values, or as combinations such as `Ctrl+z`.
    keys: &'static [&'static str],
    /// The locale key of the description.
    pub label_key: Key,
    action: Action,
}

/// The bindings under one heading of the shortcuts panel.
pub struct BindingGroup {
    /// The locale key of the heading.
    pub heading_key: Key,
    pub bindings: Vec<Binding>,
}

impl Binding {
    /// Returns the keys as the shortcuts panel shows them, omitting mere aliases.
    pub fn key_labels(&self) -> impl Iterator<Item = String> {
        self.keys.iter().filter_map(|key| {
            Some(String::from(match *key {
                "=" | "_" | "Backspace" | "Ctrl+Shift+z" => return None,
                "2" => "…",
                "3" | "4" | "5" | "6" | "7" | "8" => return None,
                "ArrowRight" => "→",
                "ArrowLeft" => "←",
                "ArrowDown" => "↓",
                "ArrowUp" => "↑",
                "Shift+ArrowRight" => "Shift+→",
                "Shift+ArrowLeft" => "Shift+←",
                "Shift+ArrowDown" => "Shift+↓",
                "Shift+ArrowUp" => "Shift+↑",
                " " => "Space",
                "-" => "−",
                "Escape" => "Esc",
                "Ctrl+z" => "Ctrl+Z",
                "Ctrl+y" => "Ctrl+Y",
                letter if letter.len() == 1 => return Some(letter.to_ascii_uppercase()),
                name => name,
            }))
        })
    }
}

fn bind(label_key: Key, keys: &'static [&'static str], action: impl Into<Action>) -> Binding {
    let action = action.into();
    Binding { keys, label_key, action }
}

/// Every letter is taken.
pub const ADD_SLIDE: &str = "*";

const DIGITS: [&str; 9] = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];

/// Returns all bindings, grouped as in the shortcuts panel.
pub fn groups() -> [BindingGroup; 5] {
    let group = |heading_key, bindings| BindingGroup { heading_key, bindings };
    [
        group(keys::KEYS_TIME, time_bindings()),
        group(keys::KEYS_SOURCE, source_bindings()),
        group(keys::KEYS_NODES, node_bindings()),
        group(keys::KEYS_MESSAGES, message_bindings()),
        group(keys::KEYS_PAGE, app_bindings()),
    ]
}

fn time_bindings() -> Vec<Binding> {
    vec![
        bind(keys::KEYS_STEP, &["ArrowRight"], Time::Step),
        bind(keys::KEYS_REMOTE, &["PageDown"], Time::Clicker(Direction::Next)),
        bind(keys::KEYS_REMOTE_BACK, &["PageUp"], Time::Clicker(Direction::Previous)),
        bind(keys::KEYS_BACK, &["ArrowLeft"], Time::Back),
        bind(keys::KEYS_PLAY, &[" "], Time::TogglePlay),
        bind(keys::KEYS_UNDO, &["Ctrl+z"], Run::Undo),
        bind(keys::KEYS_REDO, &["Ctrl+y", "Ctrl+Shift+z"], Run::Redo),
        bind(keys::KEYS_PART, &["a"], Run::Fork),
        bind(keys::KEYS_NEXT, &["]"], Time::NextMatch),
        bind(keys::KEYS_PREV, &["["], Time::PrevMatch),
        bind(keys::KEYS_HOME, &["Home"], Time::Home),
        bind(keys::KEYS_END, &["End"], Time::End),
        bind(keys::KEYS_FASTER, &["+", "="], Time::Faster),
        bind(keys::KEYS_SLOWER, &["-", "_"], Time::Slower),
        bind(keys::KEYS_TIME_BIG, &["z"], View::ToggleTallTimeline),
        bind(keys::KEYS_ZOOM_IN, &[">"], View::ZoomTimeline(Zoom::In)),
        bind(keys::KEYS_ZOOM_OUT, &["<"], View::ZoomTimeline(Zoom::Out)),
    ]
}

fn source_bindings() -> Vec<Binding> {
    use Direction::{Next, Previous};
    vec![
        bind(keys::SEARCH_LABEL, &["/"], Code::Search(None)),
        bind(keys::SOURCE_INTO_NEXT, &["ArrowDown"], Code::Move(Stride::Into, Next)),
        bind(keys::SOURCE_INTO_BACK, &["ArrowUp"], Code::Move(Stride::Into, Previous)),
        bind(keys::SOURCE_OVER_NEXT, &["Shift+ArrowDown"], Code::Move(Stride::Over, Next)),
        bind(keys::SOURCE_OVER_BACK, &["Shift+ArrowUp"], Code::Move(Stride::Over, Previous)),
        bind(keys::SOURCE_OUT_NEXT, &["Shift+ArrowRight"], Code::Move(Stride::Out, Next)),
        bind(keys::SOURCE_OUT_BACK, &["Shift+ArrowLeft"], Code::Move(Stride::Out, Previous)),
        bind(keys::FOLLOW_NEXT, &["y"], Code::Follow(Next)),
        bind(keys::FOLLOW_BACK, &[","], Code::Follow(Previous)),
    ]
}

fn node_bindings() -> Vec<Binding> {
    vec![
        bind(keys::KEYS_SELECT, &DIGITS, Select::Digit(0)),
        bind(keys::KEYS_FOCUS, &["@"], Select::ToggleFocusOfSelected),
        bind(keys::KEYS_PROPOSE, &["p"], Client::ProposeDraft),
        bind(keys::KEYS_VALUE, &["i"], View::FocusProposal),
        bind(keys::KEYS_CRASH, &["c"], Command::OnSelected(Shortcut::Crash)),
        bind(keys::KEYS_RESTART, &["r"], Command::OnSelected(Shortcut::Restart)),
        bind(keys::KEYS_TIME_OUT, &["t"], Command::OnSelected(Shortcut::Campaign)),
        bind(keys::KEYS_ISOLATE, &["x"], Command::OnSelected(Shortcut::Isolate)),
        bind(keys::KEYS_HEAL, &["h"], Command::Heal),
    ]
}

fn message_bindings() -> Vec<Binding> {
    vec![
        bind(keys::KEYS_MESSAGE, &["m"], Select::NextMessage),
        bind(keys::KEYS_DELIVER, &["d"], Command::OnSelected(Shortcut::Deliver)),
        bind(keys::KEYS_DROP, &["Delete", "Backspace"], Command::OnSelected(Shortcut::Drop)),
    ]
}

fn app_bindings() -> Vec<Binding> {
    vec![
        bind(keys::KEYS_LEGEND, &["l"], View::Open(Panel::Legend)),
        bind(keys::KEYS_LOGS_ONLY, &["f"], View::TogglePresentation),
        bind(keys::KEYS_BLACK, &["b", "."], View::ToggleBlackScreen),
        bind(keys::KEYS_BIG, &["g"], View::ToggleLargeText),
        bind(keys::KEYS_PRESENT, &["v"], View::Open(Panel::Present)),
        bind(keys::LECTURE_SLIDE_LIST, &["#"], View::Open(Panel::SlideList)),
        bind(keys::LECTURE_ADD, &[ADD_SLIDE], Lecture::Add(Addition::Screen)),
        bind(keys::KEYS_SHARE, &["u"], View::Open(Panel::Share)),
        bind(keys::KEYS_COMPARE, &["w"], View::Open(Panel::Compare)),
        bind(keys::KEYS_SETTINGS, &["s"], View::Open(Panel::Settings)),
        bind(keys::KEYS_SHOW_NETWORK, &["0"], View::ToggleNetwork),
        bind(keys::KEYS_NETWORK, &["n"], View::Open(Panel::Network)),
        bind(keys::KEYS_REQUESTS, &["q"], View::Open(Panel::Requests)),
        bind(keys::KEYS_LESSONS, &["e"], View::Open(Panel::Library)),
        bind(keys::KEYS_CARD_NEXT, &["j", "Enter"], Study::TurnCard(Direction::Next)),
        bind(keys::KEYS_CARD_BACK, &["k"], Study::TurnCard(Direction::Previous)),
        bind(keys::KEYS_SCRIPT, &["o"], View::Open(Panel::Script)),
        bind(keys::KEYS_KEYS, &["?"], View::Open(Panel::Keys)),
        bind(keys::KEYS_LEAVE, &["Escape"], View::Escape),
    ]
}

/// Returns all bindings.
pub fn bindings() -> impl Iterator<Item = Binding> {
    groups().into_iter().flat_map(|group| group.bindings)
}

/// Returns the name under which a key press is looked up in the bindings. Returns `None` for a
/// combination with Ctrl, Alt or Meta that the app leaves to the browser.
pub fn key_name(key: &str, modifiers: Modifiers) -> Option<String> {
    if modifiers.alt {
        return None;
    }
    if !modifiers.ctrl_or_meta {
        // Shift is part of any other key's value, as in `?`.
        let has_shift = modifiers.shift && key.starts_with("Arrow");
        return Some(format!("{}{key}", if has_shift { "Shift+" } else { "" }));
    }
    let shift = if modifiers.shift { "Shift+" } else { "" };
    let name = format!("Ctrl+{shift}{}", key.to_ascii_lowercase());
    let mut keys = bindings().flat_map(|binding| binding.keys);
    keys.any(|key| **key == name).then_some(name)
}

/// Returns whether the focused element handles the key itself.
pub fn is_handled_by_focus(key: &str, focus: Focus) -> bool {
    match focus {
        Focus::Other => false,
        Focus::Button => key == " " || key == "Enter",
        Focus::TextArea => key != "Escape",
        // The clicker's keys must work even if the focus was left in a field.
        Focus::Field => !["Escape", "PageDown", "PageUp"].contains(&key),
    }
}

/// Returns the action for a key, given its name from [`key_name`]. Letters match in either case.
/// Returns `None` if the key is not bound or the focused element handles it.
pub fn action(key: &str, focus: Focus) -> Option<Action> {
    if is_handled_by_focus(key, focus) {
        return None;
    }
    let lower = if key.len() == 1 { key.to_ascii_lowercase() } else { key.to_owned() };
    // Escape leaves the field and closes its panel, but keeps the selection.
    if matches!(focus, Focus::Field | Focus::TextArea) && key == "Escape" {
        return Some(Action::View(View::Close));
    }
    let binding = bindings().find(|binding| binding.keys.contains(&lower.as_str()))?;
    Some(match binding.action {
        Action::Select(Select::Digit(_)) => Select::Digit(key.parse().ok()?).into(),
        action => action,
    })
}

/// Returns what a key's action means in the current state. Some clickers send `→` and `←`, so these
/// keys turn the slides of a presentation. They step again once the presenter explores the run.
pub fn in_context(store: &Store, action: Action) -> Action {
    match action {
        Action::Time(Time::Step) if presents_slide(store) => Time::Clicker(Direction::Next).into(),
        Action::Time(Time::Back) if presents_slide(store) => {
            Time::Clicker(Direction::Previous).into()
        }
        action => action,
    }
}

/// Returns whether a presentation shows a slide or a card as it was prepared.
fn presents_slide(store: &Store) -> bool {
    let (study, run) = (&store.study, &store.run);
    let is_prepared = match &study.lesson {
        _ if study.shows_title_slide() => true,
        // Once the goal is reached, the next slide is all that is left to show.
        Some(lesson) => !lesson.is_unsolved() || !study.shows_what_if(run),
        None if study.own_slide.is_some() => true,
        None => store.current_slide().is_some() && !run.user.has_input,
    };
    is_prepared
        && !study.has_left_card(run)
        && store.offers().lecture.is_projected
        && store.screen().source_layout().is_none()
}

/// Returns whether a key's action applies in the current state. An embed leaves the other keys to
/// its host page.
pub fn is_applicable(store: &Store, action: &Action) -> bool {
    let offers = store.offers();
    let is_own_slide = store.screen().is_on_own_slide();
    match action {
        _ if store.pending_restore.is_some() => return *action == View::Escape.into(),
        _ if store.is_figure() => {
            let steps = [Time::Step, Time::Back, Time::Home, Time::End, Time::TogglePlay];
            return matches!(action, Action::Time(time) if steps.contains(time));
        }
        Action::View(View::Open(Panel::SlideList)) => {
            return store.lectures.open.is_some() || offers.lecture.lists_cards;
        }
        Action::Select(Select::ToggleFocusOfSelected) => return offers.actions.chooses_diagram,
        Action::Lecture(Lecture::Add(_)) => return offers.lecture.has_saved_lectures,
        Action::Time(Time::Clicker(direction)) if leaves_clicker_to_host(store, *direction) => {
            return false;
        }
        Action::Study(Study::TurnCard(_)) | Action::Time(Time::Clicker(_)) if is_own_slide => {
            return true;
        }
        // A title slide hides the run, so the keys that act on it would have no visible effect.
        _ if store.study.shows_title_slide() && !is_for_title_slide(action) => return false,
        Action::Code(Code::Search(_)) => return store.screen().has_search(),
        Action::Code(_) => return store.screen().source_layout().is_some(),
        // While the source is open it hides the card, so the card's keys do nothing.
        Action::Study(_) if store.screen().source_layout().is_some() => return false,
        // Outside a presentation, Page Down must scroll the card. As a clicker key, it would reveal
        // the answer.
        Action::Time(Time::Clicker(_))
            if store.screen().is_studying() || store.study.question.is_some() =>
        {
            return offers.study.has_show_of_hands;
        }
        Action::View(View::ToggleNetwork) => {
            let has_tabs = offers.page.tabs != Tabs::Never
                || offers.page.has_start_page
                || offers.page.is_demonstrating;
            return offers.page.presented_network.is_some() || has_tabs;
        }
        _ => {}
    }
    if !offers.page.passes_idle_keys {
        return true;
    }
    match action {
        Action::View(View::Open(panel)) => offers.panels.offered.has(*panel),
        Action::View(View::FocusProposal) => offers.actions.has_proposal_field,
        Action::View(View::Escape) => has_something_to_close(store),
        Action::Study(_) => store.study.lesson.is_some() || store.study.question.is_some(),
        Action::Client(_) | Action::Command(_) => offers.actions.accepts_input,
        _ => true,
    }
}

fn has_something_to_close(store: &Store) -> bool {
    let (view, selection, screen) = (&store.view, &store.selection, store.screen());
    let Presentation { presenting, black_screen, tall_timeline, .. } = view.presentation;
    let has_chosen_node = selection.is_user_selected && selection.node.is_some();
    presenting
        || black_screen
        || tall_timeline
        || view.panel.is_some()
        || has_chosen_node && screen.shows_node_actions()
        || screen.shows_why()
        || selection.message.is_some()
        || view.shows_embedded_tabs
        || screen.source_layout().is_some()
        || !view.notices.list().is_empty()
}

/// An embed can be on a slide of another deck. It takes the clicker only while it presents or has
/// another slide in that direction.
fn leaves_clicker_to_host(store: &Store, direction: Direction) -> bool {
    let offers = store.offers();
    if !offers.page.passes_idle_keys {
        return false;
    }
    let Some((lecture, index)) = store.current_slide() else {
        return !offers.lecture.is_projected;
    };
    match direction {
        Direction::Previous => index == 0 && store.run.origin.path_span.is_none(),
        Direction::Next => {
            let has_more_to_show = store.study.lesson.as_ref().is_some_and(|it| it.is_unsolved())
                || store.run.origin.path_span.is_some();
            index + 1 == lecture.slides().len() && !has_more_to_show
        }
    }
}

fn is_for_title_slide(action: &Action) -> bool {
    matches!(
        action,
        Action::View(_)
            | Action::Lecture(_)
            | Action::Run(Run::Undo | Run::Redo)
            | Action::Time(Time::Step | Time::Back | Time::Home | Time::End)
    )
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::effect::Effect;

    const CTRL: Modifiers = Modifiers { ctrl_or_meta: true, alt: false, shift: false };

    #[test]
    fn no_key_is_bound_twice() {
        let mut seen = std::collections::BTreeSet::new();
        for key in bindings().flat_map(|binding| binding.keys) {
            assert!(seen.insert(key), "{key}");
        }
    }

    #[test]
    fn letters_act_in_either_case_and_digits_select() {
        let pressed = |key| action(key, Focus::Other);
        assert_eq!(pressed("P"), Some(Client::ProposeDraft.into()));
        assert_eq!(pressed("c"), Some(Command::OnSelected(Shortcut::Crash).into()));
        assert_eq!(pressed("4"), Some(Select::Digit(4).into()));
        assert_eq!(pressed(";"), None);
    }

    #[test]
    fn typing_in_a_field_does_not_act_on_the_cluster() {
        for key in ["c", " ", "ArrowLeft", "Delete", "Home", "1"] {
            assert_eq!(action(key, Focus::Field), None, "{key}");
        }
        assert_eq!(action("Escape", Focus::Field), Some(Action::View(View::Close)));
    }

    #[test]
    fn the_clicker_works_from_within_a_field() {
        for (key, direction) in [("PageDown", Direction::Next), ("PageUp", Direction::Previous)] {
            let clicker = Action::Time(Time::Clicker(direction));
            assert_eq!(action(key, Focus::Field), Some(clicker));
        }
    }

    #[test]
    fn a_focused_button_keeps_space_and_enter() {
        assert_eq!(action(" ", Focus::Button), None);
        assert_eq!(action("Enter", Focus::Button), None);
        assert_eq!(action("ArrowRight", Focus::Button), Some(Action::Time(Time::Step)));
    }

    #[test]
    fn an_embed_leaves_inapplicable_keys_to_the_host_page() {
        let mut store = Store::with_options(&[("home", "https://a.example/")]);
        let has_use = |store: &Store, key| {
            let action = action(key, Focus::Other).expect("the key is bound");
            is_applicable(store, &action)
        };
        assert!(has_use(&store, "ArrowRight") && has_use(&store, "c"));
        assert!(!has_use(&store, "s") && !has_use(&store, "?") && !has_use(&store, "Enter"));
        assert!(!has_use(&store, "PageDown") && !has_use(&store, "Escape"));
        store.reduce(View::ToggleEmbeddedTabs);
        assert!(has_use(&store, "Escape"));
        store.reduce(View::Escape);
        assert!(!has_use(&store, "Escape"));
    }

    #[test]
    fn i_uncovers_the_proposal_field() {
        let mut store = Store::fresh();
        store.reduce(Code::Search(None));
        store.reduce(View::Open(Panel::Library));
        let edit = action("i", Focus::Other).expect("the key is bound");
        assert_eq!(store.reduce(edit), [Effect::FocusProposal]);
        assert_eq!((store.view.panel, store.selection.source.is_open), (None, false));
    }

    #[test]
    fn i_does_nothing_without_a_proposal_field() {
        let mut store = Store::fresh();
        store.reduce(Code::Search(None));
        store.reduce(View::TogglePresentation);
        let edit = action("i", Focus::Other).expect("the key is bound");
        assert_eq!(store.reduce(edit), []);
        assert!(store.selection.source.is_open);
    }

    #[test]
    fn browser_shortcuts_are_left_alone() {
        let alt = Modifiers { alt: true, ..Modifiers::default() };
        assert_eq!(key_name("r", alt), None);
        assert_eq!(key_name("r", CTRL), None);
    }

    #[test]
    fn undo_and_redo_have_their_usual_keys() {
        let pressed = |key, modifiers| {
            let name = key_name(key, modifiers).expect("the combination is bound");
            action(&name, Focus::Other)
        };
        assert_eq!(pressed("z", CTRL), Some(Run::Undo.into()));
        assert_eq!(pressed("Z", Modifiers { shift: true, ..CTRL }), Some(Run::Redo.into()));
        assert_eq!(pressed("y", CTRL), Some(Run::Redo.into()));
        let name = key_name("z", CTRL).expect("the combination is bound");
        assert_eq!(action(&name, Focus::Field), None, "a field has its own undo");
    }
}
