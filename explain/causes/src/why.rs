//! Follows the causes of a value in the diagram back to a tick or an action.

mod answer;
mod assignment;
pub(crate) mod cause;
pub(crate) mod conditions;
mod narrated;
#[cfg(test)]
mod oracle;
mod row;
#[cfg(test)]
mod tests;
mod watch;

pub use answer::{Answer, Ending};
pub use assignment::Assignment;
pub use row::{Relevance, Row};
pub use timeline::Variable;
pub use watch::{Reading, Transition, Watch};
