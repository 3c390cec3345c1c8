//! The functions that the expansion of `#[traced]` calls. Nothing else should use them.

use super::source::{CallSite, Comparison, Details, FIELD_BITS, Place};
use super::{
    Call, Function, IS_RECORDING, MAX_NOTES, Note, NoteKind, OnNode, RECORDER, ToValue, Value,
};
use crate::types::NodeId;

/// The kinds of site after those of [`NoteKind`].
const OPERAND: usize = 6;
const OUTCOME: usize = 7;

/// What the macro derives from a function's syntax. Bit `n` of a set of lines stands for the `n`th
/// line after that of `fn`.
#[derive(Debug, PartialEq, Eq)]
pub struct Syntax {
    /// Whether the attribute has `lookup`.
    pub is_lookup: bool,
    /// The lines that are always folded.
    pub folded: u128,
    /// Pairs of lines and a branch. The lines are folded unless a line of the branch ran.
    pub switches: &'static [(u128, u128)],
    /// The packed places of Raftglass's expressions.
    pub extras: &'static [u32],
    /// The line in the file and the target of each assignment, such as `self.next`.
    pub assignments: &'static [(u32, &'static str)],
}

/// Returns whether a traced function runs its instrumented copy instead of its original body.
///
/// In WebAssembly size matters more than speed, so the copy always runs and the compiler drops the
/// original.
#[inline(always)]
pub fn runs_instrumented_copy() -> bool {
    cfg!(target_arch = "wasm32") || IS_RECORDING.get()
}

/// Runs the instrumented copy outside its function, so that it does not slow down the original.
#[cfg_attr(target_arch = "wasm32", inline(always))]
#[cfg_attr(not(target_arch = "wasm32"), cold, inline(never))]
pub fn run_out_of_line<T>(copy: impl FnOnce() -> T) -> T {
    copy()
}

/// Runs a body as an `FnOnce`, which unlike other closures can return a reference that it captured.
#[inline(always)]
pub fn run<T>(body: impl FnOnce() -> T) -> T {
    body()
}

/// Returns `value`. Its neighbours are evaluated before and after it.
#[inline(always)]
pub fn between<T>((): (), value: T, (): ()) -> T {
    value
}

/// Starts a call and returns true if calls are being recorded.
#[inline(always)]
pub fn enter(function: &'static Function, syntax: &'static Syntax) -> bool {
    let is_recording = IS_RECORDING.get();
    if is_recording {
        push_call(function, syntax);
    }
    is_recording
}

#[cold]
#[inline(never)]
fn push_call(function: &'static Function, syntax: &'static Syntax) {
    RECORDER.with_borrow_mut(|recorder| {
        let caller = recorder.stack.last().map(|&index| &recorder.calls[index]);
        let site = caller.map(|caller| CallSite {
            name: Place::unpack(caller.function, caller.details.calling),
            after: caller.details.trail.len(),
        });
        let call = Call {
            function,
            node: caller.map_or(recorder.node, |caller| caller.node),
            depth: recorder.stack.len(),
            notes: Vec::new(),
            lines: 0,
            details: Details {
                syntax,
                calling: 0,
                branches: &[],
                taken: 0,
                site,
                comparisons: Vec::new(),
                trail: Vec::new(),
            },
        };
        recorder.stack.push(recorder.calls.len());
        recorder.calls.push(call);
    });
}

/// Sets the place from which the current call makes its next calls.
#[inline(never)]
pub fn call_from(place: u32) {
    with_current_call(|call| call.details.calling = place);
}

/// Suspends or resumes the recording around a folded statement.
#[inline(never)]
pub fn set_recording(on: bool) {
    IS_RECORDING.set(on);
}

/// Notes the branches of the current call's function, and the set of those that it has taken.
#[inline(never)]
pub fn note_branches(branches: &'static [(u8, u8)], taken: u64) {
    with_current_call(|call| (call.details.branches, call.details.taken) = (branches, taken));
}

/// Ends the current call, in which `lines` ran.
#[inline(never)]
pub fn leave(lines: u128) {
    RECORDER.with_borrow_mut(|recorder| {
        if let Some(index) = recorder.stack.pop() {
            recorder.calls[index].lines = lines;
        }
    });
}

fn with_current_call(update: impl FnOnce(&mut Call)) {
    RECORDER.with_borrow_mut(|recorder| {
        if let Some(&index) = recorder.stack.last() {
            update(&mut recorder.calls[index]);
        }
    });
}

#[inline(never)]
fn set_node(node: NodeId) {
    with_current_call(|call| call.node = node);
}

/// Converts a value and notes it. It is not inlined, so that each site costs only a call.
#[inline(never)]
pub(super) fn note<T: ToValue>(site: u32, value: T) {
    // The conversion might call a traced function.
    push_note(site, super::unrecorded(|| value.to_value()));
}

/// Adds a note to the current call. From its highest bits down, `site` holds the kind, the unit of
/// a number in two bits, and the line, column and length.
#[inline(never)]
fn push_note(site: u32, value: Value) {
    use NoteKind::{After, Argument, Before, Binding, Condition, Result};
    let header = (site >> (3 * FIELD_BITS)) as usize;
    let value = match value {
        Value::Number(number) => {
            [Value::Number, Value::Node, Value::Index, Value::Term][header & 3](number)
        }
        Value::Tuple(items) if items.is_empty() => return,
        value => value,
    };
    let kind = match header >> 2 {
        OPERAND => return RECORDER.with_borrow_mut(|recorder| recorder.operands.push(value)),
        OUTCOME => return push_comparison(site, value == Value::Bool(true)),
        kind => [Argument, Binding, Condition, Before, After, Result][kind],
    };
    with_current_call(|call| {
        let completes_pair = kind == After && call.notes.last().is_some_and(|n| n.kind == Before);
        if call.notes.len() < MAX_NOTES || completes_pair || kind == Result {
            let Place { line, column, len } = Place::unpack(call.function, site);
            call.details.trail.push(line);
            call.notes.push(Note {
                kind,
                line,
                column,
                len,
                value,
            });
        }
    });
}

/// Adds a comparison to the current call, unless the type of an operand cannot be recorded.
fn push_comparison(site: u32, holds: bool) {
    let operands = RECORDER.with_borrow_mut(|recorder| std::mem::take(&mut recorder.operands));
    let Ok(operands) = operands.try_into() else {
        return;
    };
    with_current_call(|call| {
        let operator = Place::unpack(call.function, site);
        if call.details.comparisons.len() < MAX_NOTES {
            call.details.trail.push(operator.line);
            call.details.comparisons.push(Comparison {
                operator,
                operands,
                holds,
            });
        }
    });
}

/// Selects a method by the type of a value, which a macro cannot see. `(&Probe(&x)).note(site)`
/// resolves to [`Noted`] if the type of `x` implements [`ToValue`], and otherwise to [`Fallback`],
/// which needs one more reference. `set_node` works in the same way.
pub struct Probe<'a, T: ?Sized>(pub &'a T);

/// Notes a value whose type implements [`ToValue`].
pub trait Noted {
    /// Adds the value to the current call.
    fn note(&self, site: u32);
}

impl<T: ToValue + ?Sized> Noted for Probe<'_, T> {
    #[inline(always)]
    fn note(&self, site: u32) {
        self.0.note(site);
    }
}

/// Takes a call's node from a value whose type implements [`OnNode`].
pub trait Owned {
    /// Sets the node of the current call.
    fn set_node(&self);
}

impl<T: OnNode + ?Sized> Owned for Probe<'_, T> {
    #[inline(always)]
    fn set_node(&self) {
        set_node(self.0.node());
    }
}

/// Ignores a value of any other type.
pub trait Fallback {
    /// Does nothing.
    #[inline(always)]
    fn note(&self, _site: u32) {}

    /// Does nothing, so the call keeps the node of its caller.
    #[inline(always)]
    fn set_node(&self) {}
}

impl<T: ?Sized> Fallback for &Probe<'_, T> {}
