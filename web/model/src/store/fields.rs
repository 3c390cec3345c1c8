//! The node that the Node tab shows, its selected field, and which branches are expanded.
use super::prefs::Depth;
use super::{Store, replace};
use inspector::fields::{self, Field};
use timeline::lab::Lab;

/// The state of the tree. It refers to fields by path, so it carries over to other steps and nodes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FieldSelection {
    /// The path of the selected field, which the shown node may not have.
    pub selected: Option<String>,
    /// The branches that were expanded (`true`) or collapsed (`false`) on request.
    overrides: Vec<(String, bool)>,
}

impl FieldSelection {
    /// Returns whether the children of a field are shown.
    pub fn is_expanded(&self, field: &Field) -> bool {
        let chosen = self.overrides.iter().find(|(path, _)| *path == field.path);
        chosen.map_or(field.starts_expanded, |(_, is_expanded)| *is_expanded)
    }

    /// Selects a field, and expands it and its ancestors. `None` clears the selection.
    pub(super) fn reveal(&mut self, path: Option<String>) -> bool {
        if let Some(path) = &path {
            let ends = path.match_indices('.').map(|(at, _)| at);
            for end in ends.chain([path.len()]) {
                self.set_expanded(&path[..end], true);
            }
        }
        self.selected = path;
        true
    }

    /// Selects a visible row. `expand` shows or hides its children, unless it is `None`.
    pub(super) fn select_row(&mut self, path: String, expand: Option<bool>) -> bool {
        if let Some(is_expanded) = expand {
            self.set_expanded(&path, is_expanded);
        }
        replace(&mut self.selected, Some(path)) || expand.is_some()
    }

    fn set_expanded(&mut self, path: &str, is_expanded: bool) {
        self.overrides.retain(|(other, _)| other != path);
        self.overrides.push((path.to_owned(), is_expanded));
    }
}

impl Store {
    /// Returns the node that the user or a lesson has selected, to which the Node tab then keeps.
    pub fn pinned_node(&self) -> Option<u64> {
        let is_chosen = self.selection.is_user_selected || self.study.lesson.is_some();
        let selected = self.selection.node.filter(|_| is_chosen);
        selected.filter(|id| self.node(*id).is_some())
    }

    /// Returns the node that the Node tab shows: the pinned one, or else the one that acted in this
    /// step, the leader or the first node. Returns `None` if there are no nodes.
    pub fn inspected_node(&self) -> Option<u64> {
        let acted = self.run.timeline.summary_at(self.position()).node;
        let nodes = self.lab().nodes();
        let existing = |id: u64| nodes.iter().any(|node| node.id == id).then_some(id);
        (self.pinned_node().or_else(|| existing(acted)))
            .or_else(|| self.leader())
            .or_else(|| Some(nodes.first()?.id))
    }

    /// Returns the fields of a node of `lab` in the vocabulary of the current view.
    pub fn fields_of(&self, lab: &Lab, node: u64) -> Vec<Field> {
        let view = match self.depth() {
            Depth::Etcd => fields::View::Etcd,
            Depth::Paper => fields::View::Paper,
        };
        fields::tree(lab, node, view)
    }

    /// Pins the Node tab to a node, which also selects it. With `None`, the tab follows the steps.
    pub(super) fn inspect_node(&mut self, node: Option<u64>) -> bool {
        let node = node.filter(|id| self.node(*id).is_some());
        // In a lesson, any selected node counts as pinned.
        let kept = self.selection.node.filter(|_| self.study.lesson.is_none());
        self.selection.node = node.or(kept);
        self.selection.is_user_selected = node.is_some();
        true
    }
}
