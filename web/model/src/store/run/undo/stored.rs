//! The lines that keep the commands of a saved run for Undo and Redo.
//!
//! ```text
//! undo BRANCH POSITION BRANCH POSITION PROPOSALS NAME
//! ```
use super::{Cursor, UndoEntry, UndoStack};
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::undo::action_name::ActionName;

impl UndoStack {
    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        for (line, entries) in [("undo", &self.done), ("redo", &self.undone)] {
            for UndoEntry { name, before, after, proposal_count, .. } in entries {
                let [before, after] =
                    [before, after].map(|it| format!("{} {}", it.branch, it.position));
                lines.value(
                    line,
                    &format_args!("{before} {after} {proposal_count} {}", name.write()),
                );
            }
        }
    }

    pub(in crate::store) fn read(lines: Lines) -> Self {
        let [done, undone] =
            ["undo", "redo"].map(|line| lines.values(line).filter_map(read_entry).collect());
        UndoStack { done, undone }
    }
}

/// A restored command is older than every change since the page has loaded.
fn read_entry(value: &str) -> Option<UndoEntry> {
    let mut words = value.splitn(6, ' ');
    let mut cursor =
        || Some(Cursor { branch: words.next()?.into(), position: words.next()?.parse().ok()? });
    let (before, after) = (cursor()?, cursor()?);
    let proposal_count = words.next()?.parse::<u32>().ok()?.into();
    let name = ActionName::read(words.next()?)?;
    Some(UndoEntry { order: 0, name, before, after, proposal_count })
}
