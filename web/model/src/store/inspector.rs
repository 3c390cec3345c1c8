//! The inspector: the source, its search, Follow, Why and the Network tab.

pub mod follow;
pub mod links;
mod messages;
pub mod search;
pub mod source;
mod why;

use crate::store::base::prefs::Prefs;
use crate::store::run::player::Player;
use crate::store::run::selection::Selection;

/// Selects calls, fields and messages, and opens the tab that shows them.
pub struct Inspector<'a> {
    pub(super) player: Player<'a>,
    pub(super) selection: &'a mut Selection,
    pub(super) prefs: &'a mut Prefs,
    pub(super) in_lesson: bool,
}
