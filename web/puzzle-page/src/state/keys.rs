//! The keyboard in the diagram. Keys act on the selected cell and not on the focused field, because
//! the focus lags behind fast typing.

use super::{Action, Cell, Edit, State};
use puzzle::Index;

/// A key that the diagram handles.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Key {
    Digit(char),
    Left,
    Right,
    Up,
    Down,
    Home,
    End,
    NextLog,
    Plus,
    Minus,
    Backspace,
    Delete,
}

impl Key {
    /// Returns the key for a value of `KeyboardEvent.key`.
    pub(crate) fn from_name(name: &str) -> Option<Self> {
        Some(match name {
            "ArrowLeft" => Self::Left,
            "ArrowRight" | " " | "," => Self::Right,
            "ArrowUp" => Self::Up,
            "ArrowDown" => Self::Down,
            "Home" => Self::Home,
            "End" => Self::End,
            "Enter" | "/" => Self::NextLog,
            "+" => Self::Plus,
            "-" => Self::Minus,
            "Backspace" => Self::Backspace,
            "Delete" => Self::Delete,
            _ => Self::Digit(name.parse().ok().filter(char::is_ascii_digit)?),
        })
    }
}

/// What the previous action was, where that changes the meaning of the next one.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) enum Typing {
    /// A digit replaces the selected term.
    #[default]
    Idle,
    /// After a digit, another digit extends the term.
    Term,
    /// After a removal, a digit inserts an entry and Backspace removes the previous one.
    Gap,
    /// A run of keystrokes in the text box is undone at once.
    Text,
}

impl State {
    pub(super) fn press(&mut self, key: Key, typing: Typing) {
        let Cell { node, index } = self.selected;
        let term = self.puzzle().nodes[node].log.get(index - 1).copied();
        let edit = match (key, typing, term) {
            (Key::Left, ..) => return self.move_to(node, index - 1),
            (Key::Right, ..) => return self.move_to(node, index + 1),
            (Key::Up, ..) => return self.move_to(node.saturating_sub(1), index),
            (Key::Down, ..) => return self.move_to(node + 1, index),
            (Key::Home, ..) => return self.move_to(node, 1),
            (Key::End, ..) => return self.move_to(node, Index::MAX),
            (Key::NextLog, ..) if node + 1 == self.puzzle().nodes.len() => Edit::AddNode,
            (Key::NextLog, ..) => return self.move_to(node + 1, 1),
            (Key::Plus, ..) => Edit::Step(1),
            (Key::Minus, ..) => Edit::Step(-1),
            (Key::Digit(digit), Typing::Term, Some(term)) => {
                Edit::SetTerm(format!("{term}{digit}"))
            }
            (Key::Digit(digit), Typing::Gap, _) => Edit::Insert(digit.into()),
            (Key::Digit(digit), ..) => Edit::SetTerm(digit.into()),
            (Key::Backspace, Typing::Term, Some(term @ 10..)) => {
                Edit::SetTerm((term / 10).to_string())
            }
            (Key::Backspace, Typing::Gap, Some(_)) if index > 1 => {
                self.move_to(node, index - 1);
                Edit::RemoveEntry
            }
            (Key::Backspace | Key::Delete, ..) => Edit::RemoveEntry,
        };
        let typing = match edit {
            Edit::SetTerm(_) | Edit::Insert(_) => Typing::Term,
            Edit::RemoveEntry => Typing::Gap,
            _ => Typing::Idle,
        };
        self.apply(Action::Edit(edit));
        if self.notice.is_none() {
            self.typing = typing;
        }
    }

    /// Selects the nearest cell. An exercise has no empty cells.
    pub(super) fn move_to(&mut self, node: usize, index: Index) {
        let mut cell = Cell { node, index }.within(self.puzzle());
        if self.attempt.is_some() {
            let length = self.puzzle().nodes[cell.node].log.len();
            cell.index = cell.index.min(length.max(1));
        }
        self.selected = cell;
    }
}
