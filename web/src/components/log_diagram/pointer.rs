//! What the pointer does on the marks of the diagram. A group carries its target in an attribute.
use crate::components::widgets::handlers::filter_map_event;
use diagram::Target;
use diagram::meaning::{Meaning, Named};
use model::action::{Action, Command, Hover, Select, Study, Why};
use web_sys::Element;
use yew::prelude::*;

const WHY: &str = "data-why";
const DEFINE: &str = "data-define";
const EXPAND: &str = "data-expand";
const ANSWER: &str = "data-answer";
const FOLLOWER: &str = "data-follower";
const CAUSE: &str = "data-cause";
const MESSAGE: &str = "data-message";
const NODE: &str = "data-ring-node";
const LINK: &str = "data-link";

/// Returns the name and the value of the attribute for a target.
pub(super) fn target_attribute(target: Target) -> (&'static str, String) {
    match target {
        Target::Why(watch) => (WHY, watch.to_string()),
        Target::Define(Named { node, meaning }) => (DEFINE, format!("{node} {meaning:?}")),
        Target::Expand(first, last) => (EXPAND, format!("{first}-{last}")),
        Target::Answer(index) => (ANSWER, index.to_string()),
        Target::Follower(node) => (FOLLOWER, node.to_string()),
        Target::CauseRejection => (CAUSE, String::new()),
        Target::Message(id) => (MESSAGE, id.to_string()),
        Target::Node(node) => (NODE, node.to_string()),
        Target::Link(a, b) => (LINK, format!("{a}-{b}")),
    }
}

/// Returns an attribute of the element around the target of an event that has it.
fn attribute(event: &Event, name: &str) -> Option<String> {
    event.target_dyn_into::<Element>()?.closest(&format!("[{name}]")).ok()??.get_attribute(name)
}

pub(super) fn on_click(event: MouseEvent) -> Option<Action> {
    action(&event).or_else(|| {
        // A mark without a target only has a tooltip, so a click on it is one on its lane.
        event.target_dyn_into::<Element>()?.closest(".lane__log").ok()??;
        click_on_lane(&event)
    })
}

/// A thin line outside the focus joins it, and any other lane selects its node.
pub(super) fn click_on_lane(event: &Event) -> Option<Action> {
    let node = attribute(event, "data-lane")?.parse().ok()?;
    let opens = attribute(event, "data-opens").is_some();
    Some(if opens { Select::ToggleFocus(node) } else { Select::ClickNode(node) }.into())
}

/// Enter and Space activate a fold or a button of the ruler.
pub(super) fn on_key(event: KeyboardEvent) -> Option<Action> {
    if !matches!(&*event.key(), "Enter" | " ") {
        return None;
    }
    event.prevent_default();
    event.stop_propagation();
    action(&event)
}

/// Returns what a click on the group under the pointer does.
pub(in crate::components) fn action(event: &Event) -> Option<Action> {
    if let Some(watch) = attribute(event, WHY) {
        Some(Why::Ask(watch.parse().ok()?).into())
    } else if let Some(value) = attribute(event, DEFINE) {
        let (node, name) = value.split_once(' ')?;
        let meaning = Meaning::ALL.into_iter().find(|it| format!("{it:?}") == name)?;
        Some(Why::Define(Named { node: node.parse().ok()?, meaning }).into())
    } else if let Some(range) = attribute(event, EXPAND) {
        let (first, last) = range.split_once('-')?;
        Some(Select::Expand(first.parse().ok()?..=last.parse().ok()?).into())
    } else if let Some(index) = attribute(event, ANSWER) {
        Some(Study::Answer(index).into())
    } else if let Some(node) = attribute(event, FOLLOWER) {
        Some(Select::BackoffOf(node.parse().ok()?).into())
    } else if attribute(event, CAUSE).is_some() {
        Some(Command::CauseRejection.into())
    } else if let Some(node) = attribute(event, NODE) {
        Some(Select::ClickNode(node.parse().ok()?).into())
    } else if let Some(ends) = attribute(event, LINK) {
        let (a, b) = ends.split_once('-')?;
        Some(Select::ClickLink(a.parse().ok()?, b.parse().ok()?).into())
    } else {
        Some(Select::Message(Some(attribute(event, MESSAGE)?.parse().ok()?)).into())
    }
}

/// Returns a handler that highlights the column of the cell under the pointer in all lanes.
pub(super) fn on_move(dispatch: &Callback<Action>, has_column: bool) -> Callback<PointerEvent> {
    filter_map_event(dispatch, move |event: PointerEvent| {
        let number = |name| attribute(&event, name)?.parse().ok();
        match number("data-lane").zip(number("data-index")) {
            Some((node, index)) => Some(Select::Hover(Some(Hover::Cell { node, index })).into()),
            None if has_column => Some(Select::Hover(None).into()),
            None => None,
        }
    })
}
