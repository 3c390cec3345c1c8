//! Chooses the few rows that sum up a step: the main call with its callers and siblings in its
//! goroutine, and the messages that were sent.

use super::values::{brief_text, change_text};
use super::{CallRowVm, Tree, in_parentheses, repeats_message};
use causes::calls::{Calls, is_dispatcher, is_host_call};
use causes::function;
use raft_core::MessageType;
use raft_core::calls::{Call, Value};
use sorting::SortWithKey;

const MAX_ROWS: usize = 8;
/// The maximum number of rows for messages. Each stands for all messages of one type.
const MAX_SEND_ROWS: usize = 2;

pub(super) fn rows(tree: &Tree) -> Vec<CallRowVm> {
    let calls = &tree.step.calls;
    if calls.is_empty() {
        return Vec::new();
    }
    let anchor = tree.anchor();
    let main =
        if is_part(&calls[anchor]) { go_caller(calls, anchor) } else { None }.unwrap_or(anchor);
    let sends = sends_by_type(calls, anchor);
    let shown = calls.in_tree_order(choose(calls, anchor, main, &sends).into_iter());
    let row = |&index: &usize| {
        let callers = || calls.callers_in_goroutine(index).filter(|at| shown.contains(at));
        let mut row = tree.row(index, callers().count());
        row.is_selected = index == main && tree.is_selected(anchor);
        let has_arguments = !row.arguments.is_empty() && !repeats_message(calls, index, callers());
        let arguments = calls[index].arguments().filter(|_| has_arguments);
        row.arguments = in_parentheses(Vec::from_iter(arguments.map(brief_text)).join(", "));
        row.change = change_text(&calls[anchor]).filter(|_| row.is_selected);
        row.result =
            row.result.filter(|_| row.change.is_none() && !is_dispatcher(calls[index].name()));
        if let Some((kind, all)) = sends.iter().find(|(_, all)| all[0] == index && all.len() > 1) {
            row.arguments = format!("({} × {kind})", all.len());
        }
        row
    };
    shown.iter().map(row).collect()
}

/// Returns the indexes of up to [`MAX_ROWS`] calls to show. After the main call, its callers and
/// the sends, the nearest siblings fill the remaining rows.
fn choose(
    calls: &Calls,
    anchor: usize,
    main: usize,
    sends: &[(MessageType, Vec<usize>)],
) -> Vec<usize> {
    let callers = calls.callers_in_goroutine(main).filter(|at| !is_part(&calls[*at]));
    // The port splits some Go functions into several Rust functions. If the anchor is one of those,
    // `main` is the whole Go function, so the calls beside the anchor are those that `main` makes.
    let parent = if main == anchor { go_caller(calls, main) } else { Some(main) };
    let is_sibling = |at: &usize| {
        let is_own_row = !is_part(&calls[*at]) && calls[*at].name() != function::send;
        is_own_row && calls[*at].node == calls[main].node && go_caller(calls, *at) == parent
    };
    let mut siblings = Vec::from_iter(calls.listed().filter(is_sibling));
    siblings.sort_with_key(|at| at.abs_diff(anchor));
    // A call without a caller says little by itself, so its callees are shown too.
    let callees = calls.listed().filter(|at| {
        parent.is_none() && !is_part(&calls[*at]) && go_caller(calls, *at) == Some(main)
    });
    // For a host call, the roots of the other goroutines show where its work comes from and goes
    // to.
    let is_host = is_host_call(&calls[main]);
    let other_roots = calls.listed().filter(|at| is_host && calls.root(*at) == *at);
    let sends = sends.iter().take(MAX_SEND_ROWS).map(|(_, all)| all[0]);
    let mut shown = Vec::new();
    for index in [main]
        .into_iter()
        .chain(callers)
        .chain(sends)
        .chain(siblings)
        .chain(callees)
        .chain(other_roots)
    {
        if shown.len() < MAX_ROWS && !shown.contains(&index) {
            shown.push(index);
        }
    }
    shown
}

fn is_part(call: &Call) -> bool {
    call.function.etcd.is_empty()
}

/// Returns the innermost caller in the same goroutine that is a function in etcd.
fn go_caller(calls: &Calls, index: usize) -> Option<usize> {
    calls.callers_in_goroutine(index).find(|at| !is_part(&calls[*at]))
}

/// Groups the `send` calls in the goroutine of `anchor` by message type. `anchor` itself is left
/// out, because a selected `send` has its own row.
fn sends_by_type(calls: &Calls, anchor: usize) -> Vec<(MessageType, Vec<usize>)> {
    let mut groups: Vec<(MessageType, Vec<usize>)> = Vec::new();
    let own = calls
        .named(function::send)
        .filter(|at| *at != anchor && calls.root(*at) == calls.root(anchor));
    for index in own {
        let Some(Value::Message(message)) = calls[index].arguments().next() else {
            continue;
        };
        match groups.iter_mut().find(|(kind, _)| *kind == message.msg_type) {
            Some((_, all)) => all.push(index),
            None => groups.push((message.msg_type, vec![index])),
        }
    }
    groups
}
