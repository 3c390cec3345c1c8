//! The card of one Predict question: opening it, leaving it and returning to it.
use super::{Pass, Predictor};
use crate::action::{Action, Direction, Panel, Run, Time, View};
use crate::store::base::prefs::Depth;
use crate::store::run::playback::{MAX_CARD_ANIMATION_MS, Playback};
use crate::store::run::undo::Cursor;
use crate::subject::Diagram;
use causes::evidence::Evidence;
use cluster::event::Event;
use cluster::input::Input;
use predict::{Answer, Choice, Kind, Question};
use timeline::Stop;
use timeline::lab::Lab;

/// A question about the step after the position `cursor`, and the learner's work on it.
#[derive(Clone)]
pub struct QuestionCard {
    pub cursor: Cursor,
    pub question: Question,
    /// The view in which the question was asked.
    pub depth: Depth,
    /// `None` while the question is open.
    pub reply: Option<Reply>,
    /// The text in the index field.
    pub typed: String,
    /// The selected choice, if it needs an index to be a complete answer.
    pub state: Option<Choice>,
    /// The branch on which the misconception behind a wrong answer violates an invariant, if any.
    pub(crate) harm: Option<Harm>,
    /// Whether the card is kept when the run leaves its position, so that the user can return to
    /// it.
    pub(super) is_kept: bool,
    /// The step's remaining questions.
    pub(crate) later: Vec<Question>,
    /// The simulator after the step and the step's events, once the question is closed.
    pub(crate) outcome: Option<(Lab, Vec<Event>)>,
    /// The evidence of that step, once the question is closed.
    pub(crate) evidence: Option<Evidence>,
    /// The playback that the question interrupted.
    pub(super) resumed: Option<Playback>,
}

/// How a question was closed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Reply {
    Given(Answer),
    /// The answer was revealed with *Show me*, which counts as wrong.
    Revealed,
}

/// A branch on which a misconception violates an invariant.
#[derive(Clone, Debug)]
pub(crate) enum Harm {
    Unplayed(Vec<Input>),
    /// The branch has been added to the timeline, and ends at this cursor.
    Recorded(Cursor),
}

impl Reply {
    pub fn given(self) -> Option<Answer> {
        match self {
            Self::Given(answer) => Some(answer),
            Self::Revealed => None,
        }
    }
}

impl QuestionCard {
    /// Returns whether the answer includes a log index.
    pub(crate) fn takes_index(&self) -> bool {
        self.question.kind != Kind::Vote
    }

    /// Returns whether an index needs a `Progress` state to be a complete answer.
    pub(crate) fn takes_state(&self) -> bool {
        self.question.kind == Kind::Next && self.depth == Depth::Etcd
    }

    /// Returns the choice that has a button but also needs an index to be a complete answer.
    pub(crate) fn indexed_choice(&self) -> Option<Choice> {
        match self.question.kind {
            Kind::Append => Some(Choice::Accept),
            Kind::Send => Some(Choice::Append),
            _ => None,
        }
    }

    /// Returns whether the index field is shown. If only one choice needs an index, the field
    /// appears once that choice is selected or a number is typed.
    pub(crate) fn shows_field(&self) -> bool {
        let is_chosen = self.state.is_some() || crate::typed::parse::<u64>(&self.typed).is_some();
        self.takes_index() && (self.indexed_choice().is_none() || is_chosen)
    }

    /// Returns the choices that get a button.
    pub(crate) fn choices(&self) -> &'static [Choice] {
        match self.question.kind {
            Kind::Vote => &[Choice::Grant, Choice::Deny],
            Kind::Append => &[Choice::Accept, Choice::Reject],
            Kind::Next if self.takes_state() => &[Choice::Snapshot],
            Kind::Send => &[Choice::Append, Choice::Nothing],
            Kind::Hint | Kind::Next | Kind::Commit | Kind::Crash => &[],
        }
    }
}

/// Returns whether an action would play or show the decision of an open question. A practice set
/// does not let the run move at all, because it has no other way back to its question.
pub(super) fn would_skip_question(action: &Action, is_practice: bool) -> bool {
    match action {
        Action::Time(Time::Step | Time::TogglePlay | Time::Clicker(Direction::Next)) => true,
        Action::Time(Time::Elapsed(_) | Time::Faster | Time::Slower | Time::SetSpeed(_)) => false,
        Action::Time(_) => is_practice,
        Action::Code(_)
        | Action::Why(_)
        | Action::Run(Run::CompareStrategies)
        | Action::View(View::Open(Panel::Compare)) => true,
        _ => false,
    }
}

impl Predictor<'_> {
    /// Shows the first of `questions`, which are about the step after the current position, and
    /// closes everything that would hide the card or give its answer away.
    pub(super) fn open_card(&mut self, mut questions: Vec<Question>, resumed: Option<Playback>) {
        let question = questions.remove(0);
        self.selection.select_leader(self.player.run);
        self.selection.node = Some(question.node);
        self.selection.source.is_open = false;
        *self.player.panel = None;
        self.study.question = Some(QuestionCard {
            cursor: self.player.run.cursor(),
            question,
            depth: self.player.depth,
            reply: None,
            typed: String::new(),
            state: None,
            harm: None,
            is_kept: self.study.practice.is_some(),
            later: questions,
            outcome: None,
            evidence: None,
            resumed,
        });
    }

    /// Continues after an answered question. Shows the next question of the practice set or of the
    /// same step, or else plays the step and resumes the interrupted playback.
    pub(super) fn leave_question(&mut self) {
        self.player.notices.expire();
        if let Some(practice) = &self.study.practice {
            let (next, result) = (practice.index + 1, practice.set.items.len());
            return match practice.pass {
                Pass::First => self.show_practice_item(next),
                Pass::Review => self.show_practice_item(result),
                Pass::Retry => self.retry_from(next),
            };
        }
        let Some(mut card) = self.study.question.take() else {
            return;
        };
        card.later.retain(|it| self.study.predict.wants(it));
        if card.later.is_empty() {
            self.player.step_forward(Stop::Input);
            self.player.playback.seek_target = None;
            if let Some(playback) = card.resumed {
                self.player.resume(playback);
            }
        } else {
            self.open_card(card.later, card.resumed);
        }
    }

    /// Returns to the position of the card that the run has left.
    pub(super) fn return_to_question(&mut self) {
        let Some(card) = &mut self.study.question else {
            return;
        };
        card.is_kept = self.study.practice.is_some();
        let (cursor, node) = (card.cursor.clone(), card.question.node);
        *self.player.panel = None;
        self.player.return_to(&cursor);
        self.selection.select_leader(self.player.run);
        self.selection.node = Some(node);
        self.selection.source.is_open = false;
        // The card's own button has opened Backoff, which does not show the question.
        self.selection.diagram.take_if(|it| it.diagram == Diagram::Backoff);
    }

    /// Plays the branch on which the diagnosed misconception violates an invariant.
    pub(in crate::store) fn show_harm(&mut self) {
        let Some(mut card) = self.study.question.take_if(|card| card.harm.is_some()) else {
            return;
        };
        let start = card.cursor.position;
        match &card.harm {
            Some(Harm::Recorded(end)) => self.player.return_to(end),
            Some(Harm::Unplayed(inputs)) => {
                self.player.return_to(&card.cursor);
                for input in inputs {
                    let _ = self.player.run.timeline.push(input.clone());
                }
                self.player.on_timeline_changed();
            }
            None => {}
        }
        let end = self.player.run.cursor();
        if !self.player.playback.has_reduced_motion() {
            self.player.seek(start);
            self.player.play_until(end.position, MAX_CARD_ANIMATION_MS);
        }
        (card.harm, card.is_kept) = (Some(Harm::Recorded(end)), true);
        self.study.question = Some(card);
    }

    /// Plays the step of the answered question, and returns the action that compares the probe
    /// strategies on that step's backoff.
    #[must_use]
    pub(in crate::store) fn compare_from_card(&mut self) -> Option<Action> {
        let card = self.study.question.as_mut();
        card.filter(|it| it.reply.is_some())?.is_kept = true;
        self.player.step_forward(Stop::Input);
        Some(Run::CompareStrategies.into())
    }
}
