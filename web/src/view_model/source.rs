//! The source code of the `raft-core` functions that the narration refers to. The page fetches it
//! on demand.
use std::collections::BTreeMap;
use std::sync::OnceLock;

/// The name of the file with the source code. A test keeps it up to date.
pub(crate) const FILE: &str = "functions.json";

/// Maps a function name, such as `Raft::step`, to its file and its source with the doc comment.
static SOURCES: OnceLock<BTreeMap<String, (String, String)>> = OnceLock::new();

/// A function in `raft-core`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct SourceVm {
    /// The qualified name, such as `Raft::step`.
    pub name: &'static str,
    pub file: &'static str,
    pub text: &'static str,
}

/// Returns whether [`load`] has succeeded.
pub(crate) fn is_loaded() -> bool {
    SOURCES.get().is_some()
}

/// Parses and stores the content of [`FILE`], unless it is already loaded. Returns `false` if the
/// content is invalid.
pub(crate) fn load(file: &str) -> bool {
    let sources = serde_json::from_str(file);
    sources.is_ok_and(|sources| {
        SOURCES.get_or_init(|| sources);
        true
    })
}

/// Returns the source of a function, or `None` if it is unknown or the file is not loaded yet.
pub(crate) fn source(name: &str) -> Option<SourceVm> {
    #[cfg(test)]
    if !is_loaded() {
        load(include_str!("../../../static/functions.json"));
    }
    let (name, (file, text)) = SOURCES.get()?.get_key_value(name)?;
    Some(SourceVm { name, file, text })
}

#[cfg(test)]
mod tests;
