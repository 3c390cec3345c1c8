//! Records which functions ran, with their values and the lines that ran (feature `calls`).
//!
//! This module is for inspection and may change in any version.
//!
//! ```
//! use raft_core::{Config, MemoryStorage, RawNode, calls};
//!
//! let config = Config { id: 1, ..Config::default() };
//! let mut node = RawNode::new(config, MemoryStorage::for_founders([1, 2, 3])).unwrap();
//! let (_, calls) = calls::record(|| node.campaign());
//! assert!(calls.iter().any(|call| call.function.etcd == "becomeCandidate"));
//! ```

#[doc(hidden)]
pub mod name;
#[doc(hidden)]
pub mod probe;
#[doc(hidden)]
pub mod source;
#[cfg(test)]
mod tests;
mod value;

pub use value::{OnNode, ToValue, Value};

use crate::types::NodeId;
use std::cell::{Cell, RefCell};

/// The maximum number of notes in a call, not counting its result. Only a loop over a long log
/// reaches it.
pub const MAX_NOTES: usize = 1_000;

/// A function with the `traced` attribute.
#[derive(Debug, PartialEq, Eq)]
pub struct Function {
    /// The function's name in Rust, without its type.
    pub name: &'static str,
    /// The function's name in etcd, or an empty string for a part of a longer etcd function.
    pub etcd: &'static str,
    /// The path of the source file, relative to the workspace.
    pub file: &'static str,
    /// The line of `fn`, counted from 1.
    pub first_line: u32,
    /// The line of the closing brace.
    pub last_line: u32,
}

impl Function {
    /// Returns whether a set of this function's lines includes a line of the file.
    fn includes(&self, lines: u128, line: u32) -> bool {
        let offset = line.checked_sub(self.first_line);
        let shifted = offset.and_then(|offset| lines.checked_shr(offset));
        shifted.is_some_and(|lines| lines & 1 == 1)
    }
}

/// One call of a traced function.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Call {
    /// The function that was called.
    pub function: &'static Function,
    /// The node on which the call ran. A method of the log or of a `Progress` has the node of its
    /// caller. If the caller is not traced, it has the node given to [`on_node`], or else
    /// [`NONE`](crate::NONE).
    pub node: NodeId,
    /// The number of recorded calls that enclose this one.
    pub depth: usize,
    /// The values that the call noted, in order. A line in a loop has notes from every round.
    pub notes: Vec<Note>,
    /// Bit `n` is set if line `function.first_line + n` ran.
    lines: u128,
    details: source::Details,
}

impl Call {
    /// Returns whether a line of the function's file ran in this call. Comments and blank lines
    /// never run.
    pub fn ran(&self, line: u32) -> bool {
        self.function.includes(self.lines, line)
    }

    /// Returns the arguments in order, as they were on entry. `self` and arguments whose type does
    /// not implement [`ToValue`] are left out.
    pub fn arguments(&self) -> impl Iterator<Item = &Value> {
        let is_argument = |note: &&Note| note.kind == NoteKind::Argument;
        let arguments = self.notes.iter().take_while(is_argument);
        arguments.map(|note| &note.value)
    }

    /// Returns the result, or `None` if it is `()` or `Ok(())` or does not implement [`ToValue`].
    pub fn result(&self) -> Option<&Value> {
        let last = self.notes.last()?;
        (last.kind == NoteKind::Result).then_some(&last.value)
    }
}

/// A value at a place in the source. The text at that place is the name of the argument or binding,
/// the keyword of the condition, the target of the assignment or, for a result, the function's
/// name.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// The role of the value.
    pub kind: NoteKind,
    /// The line in the function's file, counted from 1.
    pub line: u32,
    /// The number of characters before the place in its line.
    pub column: u32,
    /// The length of the place, in characters.
    pub len: u32,
    /// The value.
    pub value: Value,
}

/// The role of the value in a [`Note`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoteKind {
    /// An argument.
    Argument,
    /// A name that `let` or a pattern bound.
    Binding,
    /// The outcome of an `if`, a `while` or a match guard.
    Condition,
    /// The target of an assignment, before the assignment. The next note is its `After`.
    Before,
    /// The target of an assignment, after the assignment.
    After,
    /// The value that the function returned.
    Result,
}

/// The calls that are being collected on a thread.
#[derive(Default)]
struct Recorder {
    calls: Vec<Call>,
    /// The indexes in `calls` of the calls that have not returned yet, outermost first.
    stack: Vec<usize>,
    /// The node of a call that has neither a node of its own nor a traced caller.
    node: NodeId,
    /// The operands of the comparison whose outcome is noted next.
    operands: Vec<Value>,
}

thread_local! {
    // This is separate from the recorder because a value without a destructor is read in one load.
    static IS_RECORDING: Cell<bool> = const { Cell::new(false) };
    static RECORDER: RefCell<Recorder> = RefCell::default();
}

/// Restores the previous value of `IS_RECORDING` when it is dropped, even after a panic.
struct RestoreFlag(bool);

impl Drop for RestoreFlag {
    #[inline]
    fn drop(&mut self) {
        IS_RECORDING.set(self.0);
    }
}

/// Restores the recorder of an enclosing [`record`] when it is dropped, even after a panic.
struct RestoreRecorder(Recorder);

impl Drop for RestoreRecorder {
    fn drop(&mut self) {
        RECORDER.set(std::mem::take(&mut self.0));
    }
}

/// Runs `work` and returns its result and the traced calls that it made on this thread, in order of
/// entry. An enclosing `record` does not see these calls.
pub fn record<T>(work: impl FnOnce() -> T) -> (T, Vec<Call>) {
    let (result, mut calls) = record_with_lookups(work);
    calls.retain(|call| !call.details().is_lookup());
    (result, calls)
}

/// Works like [`record`], but includes the lookups, such as `lastIndex` and `term`.
#[doc(hidden)]
pub fn record_with_lookups<T>(work: impl FnOnce() -> T) -> (T, Vec<Call>) {
    let _flag = RestoreFlag(IS_RECORDING.replace(true));
    let _recorder = RestoreRecorder(RECORDER.take());
    (work(), RECORDER.take().calls)
}

/// Runs `work` on behalf of `node`. Use it where untraced code calls a type that has no node id,
/// such as [`MemoryStorage`](crate::MemoryStorage).
pub fn on_node<T>(node: NodeId, work: impl FnOnce() -> T) -> T {
    let outer = replace_node(node);
    let result = work();
    replace_node(outer);
    result
}

fn replace_node(node: NodeId) -> NodeId {
    RECORDER.with_borrow_mut(|recorder| std::mem::replace(&mut recorder.node, node))
}

/// Runs `work` without recording its calls. Use it for code that only observes a node.
#[inline]
pub fn unrecorded<T>(work: impl FnOnce() -> T) -> T {
    let _flag = RestoreFlag(IS_RECORDING.replace(false));
    work()
}
