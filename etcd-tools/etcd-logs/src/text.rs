//! Turns the results of the analysis into English and Chinese text.
mod advice;
mod caveats;
mod explanation;
mod format;
mod recovery;
mod summary;
mod templates;

pub use explanation::Explanation;
pub use format::duration;
pub use summary::Downtime;
