//! The actions on a lecture and its slide list. Slides are identified by their index.
use super::Direction;
use crate::store::base::prefs::Depth;
use crate::store::lectures::saved::{LectureId, SavedLecture};
use crate::store::lectures::{StepFiles, StepRequest};
use diagram::request::composition::Composition;

/// Actions that present or change a lecture.
#[derive(Clone, Debug, PartialEq)]
pub enum Lecture {
    /// Jumps to a slide of the open lecture.
    Show(usize),
    /// Jumps to a card of the lesson, unless an unanswered question comes first.
    ShowCard(usize),
    /// Opens a saved lecture at this slide, with its slide list.
    OpenSaved(LectureId, usize),
    /// Saves and opens an empty lecture.
    New,
    /// Deletes the open lecture from the browser.
    Delete,
    /// Appends slides to the lecture that the user is working on.
    Add(Addition),
    /// Selects or deselects a card in the slide list of a lesson.
    Pick(usize),
    /// Folds or unfolds the section that starts with this slide.
    Fold(usize),
    /// Opens or closes a form. Its fields are saved as they change.
    OpenForm(Option<EditedText>),
    /// Stores the text that is being typed in a field, until the app saves it as a
    /// [`SlideEdit::Write`].
    Type(TextField, String),
    /// Edits the open lecture. If it is not a saved lecture, edits a new copy of it instead.
    Edit(SlideEdit),
    /// Undoes this tab's last change to a lecture, or with [`Direction::Next`] redoes it.
    Undo(Direction),
    /// Leaves the presentation and opens Share.
    Share,
    /// The saved lectures have been read, which another tab might have changed.
    Stored(Vec<SavedLecture>),
    /// The files of a step have been fetched, or could not be.
    Fetched(StepRequest, Box<StepFiles>),
}

/// A text that the lecturer has written.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EditedText {
    /// The name of the lecture.
    Name,
    /// The heading, text and speaker note of the slide with this index.
    Slide(usize),
}

/// A change to the slide list.
#[derive(Clone, Debug, PartialEq)]
pub enum SlideEdit {
    /// Moves a slide, or a folded section as a whole.
    Move(usize, Direction),
    /// Moves a slide or a folded section, so that it starts at the second index.
    MoveTo(usize, usize),
    /// Removes a slide, or a folded section as a whole.
    Remove(usize),
    /// Inserts a title slide before the current slide.
    AddTitle,
    /// Replaces a field of the open form. It has no slide index, because another tab might have
    /// moved the slide.
    Write(TextField, String),
    /// Adds the drawing of the network to a step of a run, or removes it.
    ToggleNetwork(usize),
    /// Chooses between the Paper view and the etcd view for a step of a run.
    SetView(usize, Depth),
    /// Gives a card its original heading and text again.
    Restore(usize),
}

/// A field of a form in the slide list.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextField {
    /// The heading of a slide, or the name of the lecture.
    Heading,
    Text,
    Note,
}

/// What to add to a lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Addition {
    /// The card or the step on screen. `Store::act` turns this into `Drawn` if there are lanes.
    Screen,
    /// The same, with the composition of the lanes on screen.
    Drawn(Composition),
    /// Every captioned mark of the run.
    Marks,
    /// The cards that are selected in the slide list of a lesson.
    PickedCards,
}
