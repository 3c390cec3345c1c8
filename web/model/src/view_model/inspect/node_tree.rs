//! The Node tab: the visible rows of one node's tree of fields, and the choice of the node.
mod field_row;
mod stages;
#[cfg(test)]
mod tests;
mod texts;

use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::store::screen::Screen;
use crate::store::screen::view::ViewState;
use crate::view_model::Scene;
use causes::why::{Variable, Watch};
pub use field_row::{FieldRowVm, field_row};
pub use stages::{StageButtonVm, StageVm};

use super::inside::{self, Click, InsideVm};
use crate::action::{Select, Table};
use crate::i18n::keys;
use crate::store::base::prefs::Depth;
use crate::view_model::labels;
use crate::view_model::labels::Choice;
use causes::tables;
use cluster::view::NodeView;
use etcd_map::fields::{self, Change, Field, Kind, Status, Target, Value};

/// The content of the Node tab.
#[derive(Clone, Debug, PartialEq)]
pub struct NodeTreeVm {
    /// The name of the node.
    pub node: String,
    /// The host's next stage or, in the Paper view and for a trace, the node's role.
    pub summary: String,
    /// The choice that shows whichever node acts in each step, and then one choice for each node.
    pub choices: Vec<Choice>,
    /// A sentence that says why parts of the tree are missing.
    pub note: Option<String>,
    pub inside: Option<InsideVm>,
    /// When it changes, the tab returns to its drawing.
    pub run_title: String,
    pub rows: Vec<RowVm>,
    /// The path of the selected field, even if this node does not have it.
    pub selected: Option<String>,
    /// The measured width of the logs. It changes when the tab is resized, and the tab then scrolls
    /// the selected row into view again.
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
    /// The value that the row's Why button explains. Only the selected row has that button.
    pub watch: Option<Watch>,
}

/// How a row shows the last step's change.
#[derive(Clone, Debug, PartialEq)]
pub enum RowChange {
    None,
    /// A field that the collapsed row hides has changed.
    Hidden,
    /// The value is new.
    New,
    /// The value has changed, and this is the previous value.
    From(String),
}

/// Builds the Node tab. Returns `None` if the run has no nodes yet.
pub fn node_tree(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    selection: &Selection,
    view: &ViewState,
) -> Option<NodeTreeVm> {
    let node = scene.run.node(screen.watched_node(playback)?)?;
    let mut fields = fields::tree(scene.lab(), node.id, scene.depth);
    // Between the stops of playback, changes are not marked. They would only flicker, and replaying
    // to the previous state is too slow.
    let timeline = &scene.run.timeline;
    if !playback.is_between_stops()
        && !screen.is_first_visit()
        && let Some(before) = timeline.previous_lab()
    {
        let before = fields::tree(&before, node.id, scene.depth);
        fields::mark_changes(&mut fields, &before, node.id, timeline.events());
    }
    let mut rows = visible_rows(scene, selection, &node, &fields);
    if !screen.offers_why() {
        rows.iter_mut().for_each(|row| row.watch = None);
    }
    let has_host = scene.depth == Depth::Etcd && scene.lab().is_interactive();
    let is_drawn_above = inside::in_place_of_logs(scene, screen, playback).is_some();
    let inside = match screen.source_layout() {
        _ if is_drawn_above => None,
        Some(_) => inside::beside_source(scene, playback, node.id, Click::SelectsField),
        None => inside::inside(scene, playback, node.id, Click::SelectsField),
    };
    Some(NodeTreeVm {
        node: labels::node(node.id),
        summary: if has_host {
            scene.text(texts::host_state_key(&node))
        } else {
            labels::role(scene.locale, &node)
        },
        choices: choices(scene, screen),
        note: if inside.is_some() { None } else { texts::note(scene, &node) },
        inside,
        selected: selection.fields.selected.clone(),
        run_title: crate::view_model::page::header::run_name(
            scene.locale,
            &scene.run.setup.source,
            scene.lab().nodes().len(),
        ),
        rows,
        logs_width: view.sizes.logs.width,
    })
}

/// Returns the shown node and its selected field.
pub(crate) fn selected_field(
    scene: Scene,
    screen: Screen,
    selection: &Selection,
) -> Option<(u64, Field)> {
    let path = selection.fields.selected.as_ref()?;
    let node = screen.inspected_node()?;
    let fields = fields::tree(scene.lab(), node, scene.depth);
    Some((node, fields.into_iter().find(|field| field.path == *path)?))
}

fn choices(scene: Scene, screen: Screen) -> Vec<Choice> {
    let pinned = screen.pinned_node();
    let choice = |node: Option<u64>| Choice {
        label: node.map_or_else(|| scene.text(keys::NODE_FOLLOW), labels::node),
        selected: node == pinned,
        action: Select::Inspect(node).into(),
    };
    let mut choices = vec![choice(None)];
    choices.extend(scene.lab().nodes().iter().map(|node| choice(Some(node.id))));
    choices
}

fn visible_rows(
    scene: Scene,
    selection: &Selection,
    node: &NodeView,
    fields: &[Field],
) -> Vec<RowVm> {
    let mut rows = Vec::new();
    let mut collapsed_depth = None;
    for (at, field) in fields.iter().enumerate() {
        if collapsed_depth.is_some_and(|depth| field.depth > depth) {
            continue;
        }
        let has_children = fields.get(at + 1).is_some_and(|next| next.depth > field.depth);
        let is_expanded = has_children.then(|| selection.fields.is_expanded(field));
        collapsed_depth = (is_expanded == Some(false)).then_some(field.depth);
        rows.push(row(scene, selection, node, field, is_expanded));
    }
    rows
}

fn row(
    scene: Scene,
    selection: &Selection,
    node: &NodeView,
    field: &Field,
    is_expanded: Option<bool>,
) -> RowVm {
    // An expanded struct shows no summary or change, because its children show them.
    let is_open_struct = is_expanded == Some(true) && field.kind == Kind::Summary;
    let is_code = matches!(field.value, Value::Code(_));
    let value = match &field.value {
        Value::Code(_) if is_open_struct => String::new(),
        value => texts::value(scene, value),
    };
    let change = match &field.change {
        Change::None => RowChange::None,
        Change::From(old) => RowChange::From(texts::value(scene, old)),
        Change::New if !value.is_empty() && (is_code || !is_open_struct) => RowChange::New,
        _ if is_expanded == Some(false) => RowChange::Hidden,
        _ => RowChange::None,
    };
    let explanation = tables::get(Table::Fields, scene.locale, &field.explanation);
    let is_selected = selection.fields.selected.as_ref() == Some(&field.path);
    RowVm {
        path: field.path.clone(),
        depth: field.depth,
        name: texts::name(scene, field),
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
        is_selected,
        watch: variable(field)
            .filter(|_| is_selected)
            .map(|variable| Watch { node: node.id, variable }),
        explanation: explanation.unwrap_or_default(),
        stage: match field.kind {
            Kind::Stage(stage) => Some(stages::stage(scene, node, stage)),
            _ => None,
        },
    }
}

/// Returns the Why panel's variable that corresponds to a field, if there is one.
pub(crate) fn variable(field: &Field) -> Option<Variable> {
    let segments = Vec::from_iter(field.path.split('.'));
    Some(match (&segments[..], field.target) {
        (["raft", "state"], _) => Variable::Role,
        (["raft", "Term"] | ["currentTerm"], _) => Variable::Term,
        (["raftLog", "applied"], _) => Variable::Applied,
        (["lastApplied"] | ["kvStore", "appliedIndex"], _) => Variable::LastApplied,
        (["trk", "Progress", id, "State"], _) => Variable::State(id.parse().ok()?),
        (["trk", "Progress", id, "Match"], _) => Variable::Match(id.parse().ok()?),
        (["trk", "Progress", id, "Next"], _) => Variable::Next(id.parse().ok()?),
        (_, Some(Target::Committed)) => Variable::Committed,
        (_, Some(Target::Match(id))) => Variable::Match(id),
        (_, Some(Target::Next(id))) => Variable::Next(id),
        (_, Some(Target::Entries(index, _))) if field.explanation == "Entry" => {
            Variable::Entry(index)
        }
        _ => return None,
    })
}
