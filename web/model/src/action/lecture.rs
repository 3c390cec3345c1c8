//! The actions on a lecture and its slide list. Slides are identified by their index.
use super::Direction;
use crate::store::lecture::{StepFiles, StepRequest};

/// Actions that present or change a lecture.
#[derive(Clone, Debug, PartialEq)]
pub enum Lecture {
    /// Jumps to a slide of the open lecture.
    Show(usize),
    /// Opens My lecture at this slide, with its slide list.
    OpenMine(usize),
    /// Appends the current card or step to My lecture, or else every captioned mark of the run.
    Add { is_every_mark: bool },
    /// Empties My lecture, because its stored link cannot be read.
    StartOver,
    /// Folds or unfolds the section that starts with this slide.
    Fold(usize),
    /// Opens the form for a text. `None` closes the form, or withdraws the question of
    /// [`Self::Replace`].
    OpenForm(Option<EditedText>),
    /// Changes the open lecture, which becomes My lecture. Asks first if that replaces another one.
    Edit(SlideEdit),
    /// Applies the edit that is waiting for the user's consent.
    Replace,
    /// Leaves the presentation and opens Share.
    Share,
    /// The stored link of My lecture has been read, which another tab might have changed.
    Stored(String),
    /// The files of a step have been fetched, or could not be.
    Fetched(StepRequest, Box<StepFiles>),
}

/// A text that the lecturer has written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditedText {
    /// The name of the lecture.
    Name,
    /// A title slide or a caption.
    Slide(usize),
}

/// A change to the slide list.
#[derive(Clone, Debug, PartialEq)]
pub enum SlideEdit {
    /// Moves a slide, or a folded section as a whole.
    Move(usize, Direction),
    Remove(usize),
    /// Inserts a title slide before the current slide.
    AddTitle,
    /// Replaces a text. Only a title slide has a `line`.
    Write {
        target: EditedText,
        text: String,
        line: String,
    },
}
