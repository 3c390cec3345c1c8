//! Chooses the few rows that sum up a step: the root, the main call with its callers and siblings,
//! and the messages that were sent.

use super::values::{brief_text, change_text};
use super::{CallRowVm, Tree, in_parentheses};
use analysis::calls::{Calls, is_dispatcher};
use raft_core::MessageType;
use raft_core::calls::{Call, Value};

const MAX_ROWS: usize = 8;
/// The maximum number of rows for messages. Each stands for all messages of one type.
const MAX_SEND_ROWS: usize = 2;

pub(super) fn rows(tree: &Tree) -> Vec<CallRowVm> {
    let calls = &tree.step.calls;
    if calls.is_empty() {
        return Vec::new();
    }
    let anchor = tree.anchor();
    let outermost = calls.callers(anchor).last().unwrap_or(anchor);
    let main = if is_part(&calls[anchor]) {
        go_caller(calls, anchor)
    } else {
        None
    }
    .unwrap_or(anchor);
    let sends = sends_by_type(calls, anchor, outermost);
    let shown = choose(
        calls,
        anchor,
        main,
        &sends,
        MAX_ROWS - usize::from(tree.step.has_root()),
    );
    let indent = usize::from(tree.is_under_root(outermost));
    let row = |&index: &usize| {
        let (call, callers) = (&calls[index], calls.callers(index));
        let mut row = tree.row(
            index,
            indent + callers.filter(|at| shown.contains(at)).count(),
        );
        row.is_selected = index == main && tree.is_selected(anchor);
        // `Step` passes its message down unchanged, so only `Step` shows it.
        let step = shown
            .iter()
            .rfind(|at| **at < index && calls[**at].function.etcd == "Step");
        let repeats = step.is_some_and(|at| {
            call.depth > calls[*at].depth && calls[*at].arguments().eq(call.arguments())
        });
        let arguments = call.arguments().filter(|_| !repeats).map(brief_text);
        row.arguments = in_parentheses(Vec::from_iter(arguments).join(", "));
        row.change = change_text(&calls[anchor]).filter(|_| row.is_selected);
        row.result = row
            .result
            .filter(|_| row.change.is_none() && !is_dispatcher(&row.name));
        if let Some((kind, all)) = sends
            .iter()
            .find(|(_, all)| all[0] == index && all.len() > 1)
        {
            row.arguments = format!("({} × {kind})", all.len());
        }
        row
    };
    let mut rows = Vec::from_iter(shown.iter().map(row));
    if tree.step.has_root() {
        let mut root = tree.root_row(outermost);
        root.channels.retain(|channel| channel.is_taken);
        rows.insert(0, root);
    } else {
        rows[0].node = tree.node_label(outermost);
    }
    rows
}

/// Returns up to `limit` calls in order of entry. The nearest siblings fill the rows that are left.
fn choose(
    calls: &Calls,
    anchor: usize,
    main: usize,
    sends: &[(MessageType, Vec<usize>)],
    limit: usize,
) -> Vec<usize> {
    let callers = calls.callers(main).filter(|at| !is_part(&calls[*at]));
    // The calls that a part makes belong to the Go function that contains it.
    let parent = if main == anchor {
        go_caller(calls, main)
    } else {
        Some(main)
    };
    let is_sibling = |at: &usize| {
        let is_own_row = !is_part(&calls[*at]) && calls[*at].function.etcd != "send";
        is_own_row && calls[*at].node == calls[main].node && go_caller(calls, *at) == parent
    };
    let mut siblings = Vec::from_iter(calls.listed().filter(is_sibling));
    siblings.sort_by_key(|at| at.abs_diff(anchor));
    // A call without a caller or siblings says more together with its callees.
    let callees = calls.listed().filter(|at| {
        parent.is_none() && !is_part(&calls[*at]) && go_caller(calls, *at) == Some(main)
    });
    let sends = sends.iter().take(MAX_SEND_ROWS).map(|(_, all)| all[0]);
    let mut shown = Vec::new();
    for index in [main]
        .into_iter()
        .chain(callers)
        .chain(sends)
        .chain(siblings)
        .chain(callees)
    {
        if shown.len() < limit && !shown.contains(&index) {
            shown.insert(shown.partition_point(|at| *at < index), index);
        }
    }
    shown
}

fn is_part(call: &Call) -> bool {
    call.function.etcd.is_empty()
}

/// Returns the innermost caller that is a function in etcd.
fn go_caller(calls: &Calls, index: usize) -> Option<usize> {
    calls.callers(index).find(|at| !is_part(&calls[*at]))
}

/// Groups the `send` calls of one node by message type. A selected one keeps a row of its own.
fn sends_by_type(calls: &Calls, anchor: usize, outermost: usize) -> Vec<(MessageType, Vec<usize>)> {
    let mut groups: Vec<(MessageType, Vec<usize>)> = Vec::new();
    let own = calls
        .named("send")
        .filter(|at| *at != anchor && calls[*at].node == calls[outermost].node);
    for index in own {
        let Some(Value::Message(message)) = calls[index].arguments().next() else {
            continue;
        };
        match groups
            .iter_mut()
            .find(|(kind, _)| *kind == message.msg_type)
        {
            Some((_, all)) => all.push(index),
            None => groups.push((message.msg_type, vec![index])),
        }
    }
    groups
}
