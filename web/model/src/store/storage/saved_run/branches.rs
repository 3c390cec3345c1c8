//! The header lines that hold the other branches of a saved run.
//!
//! A branch is stored as its inputs after the fork. Unlike a script, these can be written and read
//! without running the simulator, which matters because every undo adds a branch.
//!
//! ```text
//! current-branch NAME
//! branch NAME FORK LEFT_AT LENGTH
//! branch-input NAME INDEX COMMAND
//! branch-mark NAME POSITION MARK
//! ```
use super::SavedText;
use cluster::input::Input;
use std::fmt::Write;
use timeline::{Branch, INPUT_LIMIT, Inputs, Timeline};

/// Appends the lines for the branches of `timeline`, if it has any.
pub(super) fn write(timeline: &Timeline, text: &mut String) {
    if timeline.branches().is_empty() {
        return;
    }
    let _ = writeln!(text, "current-branch {}", timeline.branch_name());
    for branch in timeline.branches() {
        let (name, at, left_at) = (&branch.name, branch.at, branch.left_at);
        let _ = writeln!(text, "branch {name} {at} {left_at} {}", branch.len());
        for (index, input) in branch.inputs().actions() {
            let command = script::command_text(input);
            let _ = writeln!(text, "branch-input {name} {index} {command}");
        }
        for (mark, position) in branch.names() {
            let _ = writeln!(text, "branch-mark {name} {position} {mark}");
        }
    }
}

/// Adds the saved branches to `timeline`. Returns `None` if a line is invalid.
pub(super) fn restore(saved: &SavedText, timeline: &mut Timeline) -> Option<()> {
    if let Some(current) = saved.value("current-branch") {
        let branches = saved.values("branch").map(|line| read_branch(saved, line));
        timeline.restore_branches(current.into(), branches.collect::<Option<_>>()?);
    }
    Some(())
}

fn read_branch(saved: &SavedText, line: &str) -> Option<Branch> {
    let mut words = line.split(' ');
    let name = words.next()?;
    let mut number = || words.next()?.parse().ok().filter(|n| *n <= INPUT_LIMIT);
    let (at, left_at, length) = (number()?, number()?, number()?);
    let mut actions = numbered_lines(saved, "branch-input", name).peekable();
    let mut inputs = Inputs::default();
    for index in 0..length {
        inputs.push(match actions.next_if(|(at, _)| *at == index) {
            Some((_, command)) => script::parse_command_text(command)?,
            None => Input::Next,
        });
    }
    let marks = numbered_lines(saved, "branch-mark", name);
    let marks = marks.map(|(position, mark)| (mark.into(), position));
    Branch::from_parts(name.into(), at, left_at, marks.collect(), inputs)
}

/// Returns the number and the text of each line `KIND BRANCH NUMBER TEXT`.
fn numbered_lines<'a>(
    saved: &SavedText<'a>,
    kind: &'a str,
    branch: &'a str,
) -> impl Iterator<Item = (usize, &'a str)> {
    saved.values(kind).filter_map(move |line| {
        let rest = line.strip_prefix(branch)?.strip_prefix(' ')?;
        let (number, text) = rest.split_once(' ')?;
        Some((number.parse().ok()?, text))
    })
}
