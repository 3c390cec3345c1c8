//! The edits that the diagram makes to a puzzle, and the text that they produce.

use bilingual::Localized;
use catalogues::puzzle::page as templates;
use puzzle::{Index, MAX_ENTRIES, MAX_NODES, Node, Picture, Puzzle, Term};

/// The position of an entry, or of the empty cell after a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Cell {
    pub node: usize,
    pub index: Index,
}

impl Cell {
    /// Returns the nearest cell that the diagram shows.
    pub(crate) fn within(self, puzzle: &Puzzle) -> Self {
        let node = self.node.min(puzzle.nodes.len() - 1);
        let last = MAX_ENTRIES.min(puzzle.nodes[node].log.len() + 1);
        let index = self.index.clamp(1, last);
        Self { node, index }
    }
}

/// A value that a node can state besides its log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Field {
    Term,
    Commit,
}

/// A change to the selected cell or its node.
#[derive(Clone, Debug)]
pub(crate) enum Edit {
    /// Sets the term to the typed text. Empty text removes the entry.
    SetTerm(String),
    /// Inserts an entry with the typed term before the cell.
    Insert(String),
    /// Adds to the term.
    Step(i64),
    /// Adds an entry with the term of the last one, if the cell is empty.
    Append,
    /// Removes the entry, or the last entry if the cell is empty.
    RemoveEntry,
    /// Sets a field to the typed text. Empty text leaves it unstated.
    SetField(Field, String),
    AddNode,
    RemoveNode,
}

impl Edit {
    /// Changes `picture` and returns the cell to select, or the message for a rejected edit.
    pub(super) fn apply(&self, picture: &mut Picture, cell: Cell) -> Result<Cell, Localized> {
        let count = picture.puzzle().nodes.len();
        let is_unknown = picture.is_unknown(cell.node);
        let is_last_log = !is_unknown && count == picture.unknown().len() + 1;
        match self {
            Self::AddNode if count >= MAX_NODES => return Err(templates::TOO_MANY_NODES),
            Self::AddNode => {
                picture.push(Node { label: picture.next_label(), ..Node::default() });
                return Ok(Cell { node: count, index: 1 });
            }
            Self::RemoveNode if is_last_log => return Err(templates::LAST_NODE),
            Self::RemoveNode => picture.remove(cell.node),
            Self::SetField(..) if is_unknown => return Err(templates::UNKNOWN_LOG_FIELD),
            // A click only selects an unknown log. It takes a term to replace it.
            Self::Append if is_unknown => {}
            _ => {
                let mut node = picture.puzzle().nodes[cell.node].clone();
                self.change(&mut node, cell)?;
                if !(is_unknown && node.log.is_empty()) {
                    picture.replace(cell.node, node);
                }
            }
        }
        Ok(cell)
    }

    /// Makes an edit that stays within one node.
    fn change(&self, node: &mut Node, cell: Cell) -> Result<(), Localized> {
        let is_empty = cell.index > node.log.len();
        match self {
            Self::SetTerm(text) => match number(text).ok_or(templates::BAD_TERM)? {
                None => return Self::RemoveEntry.change(node, cell),
                Some(0) => return Err(templates::BAD_TERM),
                Some(term) if is_empty => node.log.push(term.into()),
                Some(term) => node.log[cell.index - 1] = term.into(),
            },
            Self::Insert(text) => {
                let term = number(text).flatten().filter(|&term| term > 0);
                node.log.insert(cell.index - 1, term.ok_or(templates::BAD_TERM)?.into());
            }
            Self::Step(_) | Self::Append if is_empty => {
                node.log.push(node.log.last().copied().unwrap_or(1));
            }
            Self::Append => {}
            Self::Step(step) => {
                let term = &mut node.log[cell.index - 1];
                *term = term.saturating_add_signed(*step).clamp(1, u32::MAX.into());
            }
            Self::RemoveEntry if is_empty => drop(node.log.pop()),
            Self::RemoveEntry => drop(node.log.remove(cell.index - 1)),
            Self::SetField(field, text) => {
                let value = number(text).ok_or(templates::BAD_NUMBER)?;
                match field {
                    Field::Term => node.term = value.map(Term::from),
                    Field::Commit => node.commit = value.map(|index| index as Index),
                }
            }
            Self::AddNode | Self::RemoveNode => {}
        }
        Ok(())
    }
}

/// Reads a field: `Some(None)` if it is empty, and `None` if it is not a number.
fn number(text: &str) -> Option<Option<u32>> {
    match text.trim() {
        "" => Some(None),
        digits => digits.parse().ok().map(Some),
    }
}

/// Returns text that the parser reads as `picture`.
pub(super) fn to_text(picture: &Picture) -> String {
    let puzzle = picture.puzzle();
    // The parser reads `112` as three entries if no log has a second number, but never `0112`.
    let is_ambiguous = puzzle.nodes.iter().all(|node| node.log.len() <= 1);
    let line = |(position, node): (usize, &Node)| {
        let mut line = format!("{}:", node.label);
        for &term in &node.log {
            let zero = if is_ambiguous && term > 99 { "0" } else { "" };
            line += &format!(" {zero}{term}");
        }
        let no_entries = if picture.is_unknown(position) { " ?" } else { " -" };
        line.extend(node.log.is_empty().then_some(no_entries));
        line.extend(node.term.map(|term| format!(" term={term}")));
        line.extend(node.commit.map(|index| format!(" commit={index}")));
        line
    };
    Vec::from_iter(puzzle.nodes.iter().enumerate().map(line)).join("\n")
}
