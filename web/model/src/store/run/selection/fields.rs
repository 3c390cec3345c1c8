//! The node that the Node tab shows, its selected field, and which fields are expanded.
use super::Selection;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::RunState;
use etcd_map::fields::Field;

/// The state of the Node tab's tree of fields. It refers to fields by path, so it carries over to
/// other steps and nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FieldSelection {
    /// The path of the selected field, which the shown node may not have.
    pub selected: Option<String>,
    /// The paths of the fields that were explicitly expanded (`true`) or collapsed (`false`).
    overrides: Vec<(String, bool)>,
}

impl FieldSelection {
    /// Returns whether the children of a field are shown.
    pub fn is_expanded(&self, field: &Field) -> bool {
        let chosen = self.overrides.iter().find(|(path, _)| *path == field.path);
        chosen.map_or(field.starts_expanded, |(_, is_expanded)| *is_expanded)
    }

    /// Selects a field, and expands it and its ancestors. `None` clears the selection.
    pub(in crate::store) fn reveal(&mut self, path: Option<String>) {
        if let Some(path) = &path {
            let ends = path.match_indices('.').map(|(at, _)| at);
            for end in ends.chain([path.len()]) {
                self.set_expanded(&path[..end], true);
            }
        }
        self.selected = path;
    }

    /// Selects a visible row. `expand` shows or hides its children, unless it is `None`.
    pub(in crate::store) fn select_row(&mut self, path: String, expand: Option<bool>) {
        if let Some(is_expanded) = expand {
            self.set_expanded(&path, is_expanded);
        }
        self.selected = Some(path);
    }

    pub(super) fn write(&self, lines: &mut LineWriter) {
        if let Some(path) = &self.selected {
            lines.value("field", path);
        }
        for (path, is_expanded) in &self.overrides {
            lines.value("field-expanded", &format_args!("{is_expanded} {path}"));
        }
    }

    pub(super) fn read(lines: Lines) -> Self {
        let overrides = lines.values("field-expanded").filter_map(|it| it.split_once(' '));
        FieldSelection {
            selected: lines.value("field").map(str::to_owned),
            overrides: overrides.map(|(flag, path)| (path.to_owned(), flag == "true")).collect(),
        }
    }

    fn set_expanded(&mut self, path: &str, is_expanded: bool) {
        self.overrides.retain(|(other, _)| other != path);
        self.overrides.push((path.to_owned(), is_expanded));
    }
}

impl Selection {
    /// Pins the Node tab to a node, which also selects it. With `None`, the tab follows the steps.
    pub(in crate::store) fn inspect_node(
        &mut self,
        run: &RunState,
        in_lesson: bool,
        node: Option<u64>,
    ) {
        let node = node.filter(|id| run.node(*id).is_some());
        // In a lesson, any selected node counts as pinned.
        let kept = self.node.filter(|_| !in_lesson);
        self.node = node.or(kept);
        self.is_user_selected = node.is_some();
    }
}
