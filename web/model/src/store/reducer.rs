//! The methods of [`Store`](super::Store) that route each action to a part, and that coordinate
//! several parts, for example to open another run.

mod choices;
mod diagram;
mod examples;
mod figure;
pub(super) mod history;
mod inspector;
mod lectures;
mod linked_result;
mod load;
mod open;
mod parts;
mod probes;
mod reset;
pub(super) mod restore;
mod routing;
mod saved_work;
mod selection;
mod start;
mod study;
mod time;
mod user_action;
mod view;
