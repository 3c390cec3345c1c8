//! The Node tab: the visible rows of one node's tree of fields, and the choice of the node.
mod stages;
#[cfg(test)]
mod tests;
mod texts;

use crate::store::fields::vocabulary;
pub use stages::{StageButtonVm, StageVm};

use super::inspector_texts;
use super::labels::{self, Choice};
use crate::action::{Select, Table};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::prefs::Depth;
use cluster::view::NodeView;
use inspector::fields::{self, Change, Field, Kind, Status, Target, Value};

/// The content of the Node tab.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeTreeVm {
    /// The name of the node.
    pub node: String,
    /// The host's next stage or, in the Paper view and for a trace, the node's role.
    pub summary: String,
    /// The choice that follows the steps, and then one choice for each node.
    pub choices: Vec<Choice>,
    /// A sentence that says why parts of the tree are missing.
    pub note: Option<String>,
    pub rows: Vec<RowVm>,
    /// The path of the selected field, even if this node does not have it.
    pub selected: Option<String>,
    /// The measured width of the logs, which changes after the side panel beside them has resized.
    pub logs_width: f64,
}

/// A visible field.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    pub path: String,
    /// The number of ancestors.
    pub depth: usize,
    pub name: String,
    /// A remark after the name, or empty.
    pub detail: String,
    pub value: String,
    /// The CSS class that a status adds, or empty.
    pub class: &'static str,
    pub change: RowChange,
    /// Whether the children are shown; `None` if there are none.
    pub is_expanded: Option<bool>,
    pub is_selected: bool,
    /// The explanation, which is empty until the texts are fetched.
    pub explanation: &'static str,
    /// The controls of a stage of the Ready loop.
    pub stage: Option<StageVm>,
}

/// How a row shows the last step's change.
#[derive(Clone, Debug, PartialEq)]
pub enum RowChange {
    None,
    /// A field that the collapsed row hides has changed.
    Hidden,
    /// The value is new.
    New,
    /// The value replaced this one.
    From(String),
}

/// Builds the Node tab. Returns `None` if the run has no nodes yet.
pub fn node_tree(store: &Store) -> Option<NodeTreeVm> {
    let node = store.run.node(store.screen().inspected_node()?)?;
    let mut fields = fields::tree(store.lab(), node.id, vocabulary(store.screen().depth()));
    // Between the stops of playback, a change would only flicker, and replaying is too slow.
    let timeline = &store.run.timeline;
    if !store.playback.is_between_stops()
        && !store.screen().is_first_visit()
        && let Some(before) = timeline.previous_lab()
    {
        let before = fields::tree(&before, node.id, vocabulary(store.screen().depth()));
        fields::mark_changes(&mut fields, &before, node.id, timeline.events());
    }
    let has_host = store.screen().depth() == Depth::Etcd && store.lab().is_interactive();
    Some(NodeTreeVm {
        node: labels::node(node.id),
        summary: if has_host {
            store.text(texts::host_state_key(&node))
        } else {
            labels::role(store.locale(), &node)
        },
        choices: choices(store),
        note: texts::note(store, &node),
        selected: store.selection.fields.selected.clone(),
        rows: visible_rows(store, &node, &fields),
        logs_width: store.view.sizes.logs.width,
    })
}

/// Returns the shown node and the part of the diagram that shows the selected field, if any does.
pub fn selected_target(store: &Store) -> Option<(u64, Target)> {
    let path = store.selection.fields.selected.as_ref()?;
    let node = store.screen().inspected_node()?;
    let fields = fields::tree(store.lab(), node, vocabulary(store.screen().depth()));
    let field = fields.iter().find(|field| field.path == *path)?;
    Some((node, field.target?))
}

fn choices(store: &Store) -> Vec<Choice> {
    let pinned = store.screen().pinned_node();
    let choice = |node: Option<u64>| Choice {
        label: node.map_or_else(|| store.text(keys::NODE_FOLLOW), labels::node),
        selected: node == pinned,
        action: Select::Inspect(node).into(),
    };
    let mut choices = vec![choice(None)];
    choices.extend(store.lab().nodes().iter().map(|node| choice(Some(node.id))));
    choices
}

fn visible_rows(store: &Store, node: &NodeView, fields: &[Field]) -> Vec<RowVm> {
    let mut rows = Vec::new();
    let mut collapsed_depth = None;
    for (at, field) in fields.iter().enumerate() {
        if collapsed_depth.is_some_and(|depth| field.depth > depth) {
            continue;
        }
        let has_children = fields
            .get(at + 1)
            .is_some_and(|next| next.depth > field.depth);
        let is_expanded = has_children.then(|| store.selection.fields.is_expanded(field));
        collapsed_depth = (is_expanded == Some(false)).then_some(field.depth);
        rows.push(row(store, node, field, is_expanded));
    }
    rows
}

fn row(store: &Store, node: &NodeView, field: &Field, is_expanded: Option<bool>) -> RowVm {
    // The children of an expanded struct show its values and its changes themselves.
    let is_open_struct = is_expanded == Some(true) && field.kind == Kind::Summary;
    let is_code = matches!(field.value, Value::Code(_));
    let value = match &field.value {
        Value::Code(_) if is_open_struct => String::new(),
        value => texts::value(store, value),
    };
    let change = match &field.change {
        Change::None => RowChange::None,
        Change::From(old) => RowChange::From(texts::value(store, old)),
        Change::New if !value.is_empty() && (is_code || !is_open_struct) => RowChange::New,
        _ if is_expanded == Some(false) => RowChange::Hidden,
        _ => RowChange::None,
    };
    let explanation = inspector_texts::get(Table::Fields, store.locale(), &field.explanation);
    RowVm {
        path: field.path.clone(),
        depth: field.depth,
        name: texts::name(store, field),
        detail: field.detail.clone(),
        value,
        class: match field.value {
            Value::Code(_) => "",
            Value::Status(Status::Done | Status::JustRan) => "is-status is-done",
            Value::Status(Status::Next) => "is-status is-next",
            Value::Status(Status::Skipped) => "is-status is-skipped",
            Value::Status(Status::Written | Status::Torn) => "is-status is-unsynced",
            Value::Status(_) => "is-status",
        },
        change,
        is_expanded,
        is_selected: store.selection.fields.selected.as_ref() == Some(&field.path),
        explanation: explanation.unwrap_or_default(),
        stage: match field.kind {
            Kind::Stage(stage) => Some(stages::stage(store, node, stage)),
            _ => None,
        },
    }
}
