//! The row of the field that a lesson card names.
use super::texts;
use crate::store::screen::Screen;
use crate::view_model::{Scene, labels};
use etcd_map::fields::{self, Field, Status, Value};

/// The maximum number of nested members that are listed. More would leave no room for the card's
/// text.
const MAX_NESTED: usize = 3;

/// A field, with its value or with its members.
#[derive(Clone, Debug, PartialEq)]
pub struct FieldRowVm {
    /// The node and the path, such as `n1 trk.Config.Voters`.
    pub name: String,
    /// The name and the value of each member. A plain value has an empty name.
    pub values: Vec<(String, String)>,
}

/// Builds the row. Returns `None` unless the card names a field of its node that is not drawn.
pub fn field_row(scene: Scene, screen: Screen) -> Option<FieldRowVm> {
    if screen.card_shows_inside() {
        return None;
    }
    let (path, node) = (screen.card_field()?, screen.inspected_node()?);
    let tree = fields::tree(scene.lab(), node, scene.depth);
    let at = tree.iter().position(|field| field.path == path)?;
    let field = &tree[at];
    let mut values = members(scene, field, &tree[at + 1..]);
    if values.is_empty() {
        values.push((String::new(), texts::value(scene, &field.value)));
    }
    Some(FieldRowVm { name: format!("{} {path}", labels::node(node)), values })
}

/// Lists the members of `parent`, which are at the start of `following`. A member without a value
/// of its own, such as the WAL's records, is replaced by its last few members.
fn members(scene: Scene, parent: &Field, following: &[Field]) -> Vec<(String, String)> {
    let mut values = Vec::new();
    for (at, field) in following.iter().take_while(|it| it.depth > parent.depth).enumerate() {
        if field.depth > parent.depth + 1 || matches!(field.value, Value::Status(Status::Skipped)) {
            continue;
        }
        match texts::value(scene, &field.value) {
            value if value.is_empty() => {
                values.extend(latest(members(scene, field, &following[at + 1..])))
            }
            value => values.push((label(scene, field), value)),
        }
    }
    values
}

/// Replaces all but the last `MAX_NESTED` values by an ellipsis.
fn latest(mut values: Vec<(String, String)>) -> Vec<(String, String)> {
    if values.len() > MAX_NESTED {
        values.splice(..values.len() - MAX_NESTED, [(String::new(), "…".to_owned())]);
    }
    values
}

/// Returns a member's name. If its value is only a status, as for a WAL record, the name is
/// followed by the member's detail.
fn label(scene: Scene, field: &Field) -> String {
    let name = texts::name(scene, field);
    match field.value {
        Value::Status(_) if !field.detail.is_empty() => format!("{name} ({})", field.detail),
        _ => name,
    }
}
