//! How the browser came to the page, which decides whether saved state is restored.

/// How the browser came to the page.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrival {
    /// By a reload, or the Back or Forward button.
    Return,
    /// By a URL that does not select a run.
    Visit,
    /// By a URL that selects a run. Such a link opens that run, and never restores saved state.
    Link,
}
