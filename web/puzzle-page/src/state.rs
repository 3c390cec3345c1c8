//! The state of the page and the actions that change it. Nothing here needs a browser.

mod draft;
mod edit;
mod keys;
#[cfg(test)]
mod tests;

pub(crate) use edit::{Cell, Edit, Field};
pub(crate) use keys::Key;

use crate::{analysis::Analysis, link};
use bilingual::Localized;
use catalogues::puzzle::page as templates;
use keys::Typing;
use puzzle::exercise::{Answers, Exercise, ExerciseLink, LinkError};
use puzzle::parse::{Cause, Fault, Note, ParseError, Remark, parse_picture};
use puzzle::{EntryFate, EntryOutlook, Puzzle};

/// The logs that the page opens with: an entry on a majority that can still be lost.
const EXAMPLE: &str = "n1: 1 2 2\nn2: 1 2\nn3: 1 2\nn4: 1\nn5: 1 3";

/// The name and the text of each puzzle that *New puzzle* offers.
pub(crate) const PRESETS: [(Localized, &str); 3] = [
    (templates::EMPTY_LOGS, "n1: -\nn2: -\nn3: -"),
    (
        templates::FIGURE_7,
        "leader: 1 1 1 4 4 5 5 6 6 6\na: 1 1 1 4 4 5 5 6 6\nb: 1 1 1 4\n\
         c: 1 1 1 4 4 5 5 6 6 6 6\nd: 1 1 1 4 4 5 5 6 6 6 7 7\ne: 1 1 1 4 4 4 4\n\
         f: 1 1 1 2 2 2 3 3 3 3 3",
    ),
    (templates::FIGURE_8, "S1: 1 2 4\nS2: 1 2\nS3: 1 2\nS4: 1\nS5: 1 3"),
];

/// The parameter of an exercise's fragment that keeps its solution hidden.
pub(crate) const HIDDEN_SOLUTION: &str = "&solution=hidden";

/// The number of edits that can be undone.
const UNDO_LIMIT: usize = 200;

/// An exercise and the student's answers so far.
#[derive(Debug)]
pub(crate) struct Attempt {
    pub exercise: Exercise,
    pub answers: Answers,
    /// Whether the answers are final.
    pub is_submitted: bool,
    /// Whether the solution and the score stay hidden after the answers are final.
    pub is_solution_hidden: bool,
}

impl Attempt {
    /// Returns the URL fragment that restores this attempt.
    pub(crate) fn fragment(&self) -> String {
        let link = if self.is_submitted {
            self.exercise.link(Some(&self.answers)).to_string()
        } else {
            self.exercise.link(None).to_string() + &draft::encode(&self.answers)
        };
        link + self.solution_parameter()
    }

    /// Returns the URL fragment of the exercise without the answers.
    pub(crate) fn blank_fragment(&self) -> String {
        self.exercise.link(None).to_string() + self.solution_parameter()
    }

    fn solution_parameter(&self) -> &'static str {
        if self.is_solution_hidden { HIDDEN_SOLUTION } else { "" }
    }

    /// Returns whether every question has an answer. Some node can always win an election.
    pub(crate) fn is_complete(&self) -> bool {
        let answers = &self.answers;
        answers.reachable.is_some_and(|reachable| {
            !reachable
                || !answers.winners.is_empty() && !answers.fates.contains(&EntryFate::Unknown)
        })
    }

    /// Returns the first entry whose fate the student was asked about and got wrong.
    fn first_wrong_entry(&self) -> Option<&EntryOutlook> {
        let was_asked = self.answers.reachable == Some(true);
        let mut answered = self.exercise.solution.entries.iter().zip(&self.answers.fates);
        let (entry, _) = answered.find(|(entry, given)| entry.fate != **given)?;
        was_asked.then_some(entry)
    }

    fn answer(&mut self, answer: Answer) {
        let answers = &mut self.answers;
        match answer {
            Answer::Reachable(reachable) => answers.reachable = Some(reachable),
            Answer::ToggleWinner(node) if answers.winners.contains(&node) => {
                answers.winners.retain(|&other| other != node);
            }
            Answer::ToggleWinner(node) => answers.winners.push(node),
            Answer::Outlook(entry, fate) => answers.fates[entry] = fate,
        }
    }
}

/// A student's answer to one question.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Answer {
    Reachable(bool),
    ToggleWinner(usize),
    /// The fate of the entry at this position of [`Exercise::entries`].
    Outlook(usize, EntryFate),
}

/// A message about the last action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Notice {
    Text(Localized),
    BadExercise(LinkError),
}

#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Replaces the text after a keystroke in the text box.
    Type(String),
    /// Replaces the text as a whole, and leaves any exercise.
    Load(String),
    Edit(Edit),
    Select(Cell),
    Press(Key),
    Undo,
    Answer(Answer),
    Submit,
}

#[derive(Debug)]
pub(crate) struct State {
    /// The content of the text box, exactly as it was typed.
    pub text: String,
    /// How the text was read, or why it is not a puzzle.
    pub reading: Result<Vec<Note<Remark>>, ParseError<Fault>>,
    /// The last valid puzzle, which has at least one node.
    pub analysis: Analysis,
    pub selected: Cell,
    pub attempt: Option<Attempt>,
    pub notice: Option<Notice>,
    /// Earlier texts, the latest last.
    undo: Vec<String>,
    typing: Typing,
}

impl State {
    /// Returns the state for a URL fragment, which is empty or starts with `#`.
    pub(crate) fn open(fragment: &str) -> Self {
        let mut state = Self {
            text: String::new(),
            reading: Ok(Vec::new()),
            analysis: Analysis::new(Puzzle::from_logs([Vec::new()]).into()),
            selected: Cell { node: 0, index: 1 },
            attempt: None,
            notice: None,
            undo: Vec::new(),
            typing: Typing::Idle,
        };
        let text = link::decode(fragment).unwrap_or_else(|| match open_exercise(fragment) {
            Some(Ok(attempt)) => {
                let attempt = state.attempt.insert(attempt);
                edit::to_text(&attempt.exercise.puzzle.clone().into())
            }
            Some(Err(error)) => {
                state.notice = Some(Notice::BadExercise(error));
                EXAMPLE.to_owned()
            }
            None => {
                state.notice = (fragment.len() > 1).then_some(Notice::Text(templates::BAD_LINK));
                EXAMPLE.to_owned()
            }
        });
        state.set_text(text);
        state.select_notable_entry();
        state
    }

    /// Returns the URL fragment that restores this state.
    pub(crate) fn fragment(&self) -> String {
        let attempt = self.attempt.as_ref();
        attempt.map_or_else(|| link::encode(&self.text), Attempt::fragment)
    }

    /// Returns the URL fragment to share, which does not include a student's answers.
    pub(crate) fn shared_fragment(&self) -> String {
        let attempt = self.attempt.as_ref();
        attempt.map_or_else(|| self.fragment(), Attempt::blank_fragment)
    }

    /// Returns the exercise in the fragment `assigned`, with the answers in the fragment `saved`.
    /// A host page supplies `saved`, so it can be empty or belong to anything else.
    pub(crate) fn resume(assigned: &str, saved: &str) -> Self {
        let (mut fresh, resumed) = (Self::open(assigned), Self::open(saved));
        if resumed.shared_fragment() == fresh.shared_fragment() {
            return resumed;
        }
        if !saved.is_empty() {
            fresh.notice = Some(Notice::Text(templates::FOREIGN_STATE));
        }
        fresh
    }

    /// Replaces the state with the one in `fragment`. Undo returns to the text that it replaces.
    pub(crate) fn restore(&mut self, fragment: &str) {
        let replaced = std::mem::replace(self, Self::open(fragment));
        if replaced.attempt.is_none() && self.attempt.is_none() {
            self.undo.push(replaced.text);
        }
    }

    pub(crate) fn puzzle(&self) -> &Puzzle {
        self.analysis.puzzle()
    }

    /// Returns the answers, unless the text has an error or an exercise hides them.
    pub(crate) fn visible_answers(&self) -> Option<&Analysis> {
        (self.reading.is_ok() && !self.hides_solution()).then_some(&self.analysis)
    }

    pub(crate) fn hides_solution(&self) -> bool {
        let attempt = self.attempt.as_ref();
        attempt.is_some_and(|it| !it.is_submitted || it.is_solution_hidden)
    }

    /// Returns whether a student is still answering an exercise.
    pub(crate) fn is_asking(&self) -> bool {
        self.attempt.as_ref().is_some_and(|it| !it.is_submitted)
    }

    pub(crate) fn can_undo(&self) -> bool {
        !self.undo.is_empty()
    }

    pub(crate) fn apply(&mut self, action: Action) {
        // The focus follows the selection, which must not interrupt a term that is being typed.
        if matches!(action, Action::Select(cell) if cell == self.selected) {
            return;
        }
        let typing = std::mem::take(&mut self.typing);
        self.notice = None;
        match action {
            Action::Type(text) => {
                self.typing = Typing::Text;
                if typing != Typing::Text {
                    self.remember();
                }
                self.set_text(text);
                self.select_notable_entry();
            }
            Action::Load(text) => {
                self.attempt = None;
                self.remember();
                self.set_text(text);
                self.select_notable_entry();
            }
            Action::Edit(edit) if self.attempt.is_none() => self.edit(&edit),
            Action::Edit(_) => {}
            Action::Select(cell) => self.move_to(cell.node, cell.index),
            Action::Press(key) => self.press(key, typing),
            Action::Undo => {
                if let Some(text) = self.undo.pop() {
                    self.set_text(text);
                }
            }
            Action::Answer(answer) => {
                if let Some(attempt) = self.attempt.as_mut().filter(|it| !it.is_submitted) {
                    attempt.answer(answer);
                }
            }
            Action::Submit => match &mut self.attempt {
                Some(attempt) if attempt.is_complete() => {
                    attempt.is_submitted = true;
                    self.select_notable_entry();
                }
                _ => self.notice = Some(Notice::Text(templates::INCOMPLETE)),
            },
        }
    }

    fn edit(&mut self, edit: &Edit) {
        // The diagram shows the last valid text, so an edit would discard what was typed since.
        let has_no_logs = |error: &ParseError<Fault>| error.cause == Fault::Syntax(Cause::NoLogs);
        if self.reading.as_ref().is_err_and(|error| !has_no_logs(error)) {
            self.notice = Some(Notice::Text(templates::FIX_TEXT));
            return;
        }
        let mut picture = self.analysis.picture.clone();
        match edit.apply(&mut picture, self.selected) {
            Ok(selected) => {
                self.selected = selected.within(picture.puzzle());
                if picture != self.analysis.picture {
                    self.remember();
                    self.text = edit::to_text(&picture);
                    self.reading = Ok(Vec::new());
                    self.analysis = Analysis::new(picture);
                }
            }
            Err(message) => self.notice = Some(Notice::Text(message)),
        }
    }

    fn remember(&mut self) {
        if self.undo.len() == UNDO_LIMIT {
            self.undo.remove(0);
        }
        self.undo.push(self.text.clone());
    }

    fn set_text(&mut self, text: String) {
        self.reading = parse_picture(&text).map(|parsed| {
            if parsed.picture != self.analysis.picture {
                self.analysis = Analysis::new(parsed.picture);
            }
            parsed.notes
        });
        self.text = text;
        self.selected = self.selected.within(self.puzzle());
    }

    /// Selects the entry to explain first. A student's mistake takes precedence.
    fn select_notable_entry(&mut self) {
        let notable = self.visible_answers().and_then(|analysis| {
            let mistake = self.attempt.as_ref().and_then(Attempt::first_wrong_entry);
            mistake.or_else(|| analysis.notable_entry())
        });
        if let Some(entry) = notable {
            let node = self.analysis.holders(entry.index, entry.term)[0];
            let index = entry.index;
            self.selected = Cell { node, index }.within(self.puzzle());
        }
    }
}

/// Returns `None` if the fragment is not an exercise.
fn open_exercise(fragment: &str) -> Option<Result<Attempt, LinkError>> {
    Some(ExerciseLink::parse(fragment)?.and_then(|link| {
        let exercise = link.open()?;
        let is_submitted = link.answers.is_some();
        let mut answers = match link.answers {
            Some(answers) => answers,
            None => draft::decode(fragment, &exercise).ok_or(LinkError::Mismatch)?,
        };
        let entries = exercise.entries().len();
        answers.fates.resize(entries, EntryFate::Unknown);
        Ok(Attempt {
            exercise,
            answers,
            is_submitted,
            is_solution_hidden: fragment.contains(HIDDEN_SOLUTION),
        })
    }))
}
