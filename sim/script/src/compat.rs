//! Deprecated names that keep programs written against earlier releases compiling.
#![allow(deprecated)]
use crate::{Goal, Names, OpenOptions, Question, Run, ScriptError, SelectionCue, Type};
use raft_core::ProbeStrategy;
use timeline::Timeline;
use timeline::lab::Lab;

#[deprecated(note = "renamed to `ScriptKind`")]
pub use crate::kind::ScriptKind as Kind;
pub use datadriven::{NoText, similar};

/// The former name of [`Question`].
#[deprecated(note = "renamed to `Question`")]
pub type Ask = Question;

/// The former name of [`SelectionCue`].
#[deprecated(note = "renamed to `SelectionCue`")]
pub type Look = SelectionCue;

/// The former name of [`crate::play_commands`].
#[deprecated(note = "renamed to `play_commands`")]
pub fn act(timeline: Timeline, text: &str) -> (Timeline, Result<(), Vec<ScriptError>>) {
    crate::play_commands(timeline, text)
}

/// The former name of [`crate::play_lenient`].
#[deprecated(note = "renamed to `play_lenient`")]
pub fn play_on(source: &str) -> Result<Run, Vec<ScriptError>> {
    crate::play_lenient(source)
}

/// The former name of [`crate::fresh_cluster`].
#[deprecated(note = "renamed to `fresh_cluster`")]
pub fn fresh(nodes: u64, seed: u64, probe: ProbeStrategy) -> Result<Timeline, ScriptError> {
    crate::fresh_cluster(nodes, seed, probe)
}

/// The former name of [`crate::library::default_options`].
#[deprecated(note = "renamed to `default_options`")]
pub fn opening(id: &str) -> OpenOptions {
    crate::library::default_options(id)
}

impl Goal {
    /// The former name of [`Self::observe`].
    #[deprecated(note = "renamed to `observe`")]
    pub fn follow(&self, lab: &Lab, names: &Names, since_ms: &mut Option<u64>) -> bool {
        self.observe(lab, names, since_ms)
    }
}

impl Type {
    /// The former name of [`Self::keywords`].
    #[deprecated(note = "renamed to `keywords`")]
    pub fn words(self) -> &'static [&'static str] {
        self.keywords()
    }
}
