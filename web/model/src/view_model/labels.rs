//! Labels and types that several view models share.
use crate::action::Action;
use crate::i18n::Locale;
use crate::i18n::role_key;
use cluster::view::NodeView;
pub(crate) use diagram::labels::{
    index_list, message_label, message_name, spoken_message_label, votes,
};
pub use narration::format::{
    Depth, Field, entries, event_text, node, nodes, progress_state, range, time,
};

/// An option in a drop-down list or a segmented control.
#[derive(Clone, Debug, PartialEq)]
pub struct Choice {
    pub label: String,
    pub selected: bool,
    pub action: Action,
}

/// Returns the name of a node's role.
pub fn role(locale: Locale, view: &NodeView) -> String {
    locale.get(role_key(view)).into_owned()
}
