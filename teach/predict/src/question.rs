//! A question about one decision, and the grading of an answer to it.
use crate::{Answer, Choice, Explanation, Kind, Misconception};
use cluster::input::Input;
use cluster::view::MessageView;
use raft_core::{Index, NodeId};
use sorting::SortWithKey;
use std::ops::Range;

/// A decision that a node made in one step.
#[derive(Clone, Debug, PartialEq)]
pub struct Question {
    /// The kind of decision.
    pub kind: Kind,
    /// The node that decides.
    pub node: NodeId,
    /// The sender of the message, the follower for [`Kind::Send`], or `None` for a crash.
    pub peer: Option<NodeId>,
    /// The message that the step delivers, if any.
    pub message: Option<MessageView>,
    /// Whether the node decides as the leader. A leader that steps down for the message does not.
    pub is_leader: bool,
    /// The engine's decision.
    pub answer: Answer,
    /// The reasons for that decision.
    pub explanation: Explanation,
    /// The misconceptions that predict a wrong answer here, in order, each with that answer.
    pub misconceptions: Vec<(Misconception, Answer)>,
    /// The predictions that no node could make, such as `Next` 0. They are never diagnosed, but
    /// version 1 of the practice sets counts them when it chooses its questions.
    pub(crate) impossible: Vec<(Misconception, Answer)>,
    /// The indexes that are also right, because the paper leaves the decision open.
    pub(crate) also_right: Range<Index>,
    /// The input of the deciding step.
    pub(crate) input: Input,
}

/// How a wrong answer differs from the right one.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Slip {
    /// The answer has this choice, and the right one has another.
    Choice(Choice),
    /// The index is too high.
    TooHigh,
    /// The index is too low.
    TooLow,
}

impl Question {
    /// Returns whether `given` is a right answer. An index alone implies `accept` or `append`.
    pub fn is_right(&self, given: Answer) -> bool {
        let is_allowed = |index| self.also_right.contains(&index);
        self.with_implied_choice(given) == self.answer || given.index.is_some_and(is_allowed)
    }

    /// Returns the first misconception that predicts `given`. A right answer has none.
    pub fn diagnose(&self, given: Answer) -> Option<Misconception> {
        let given = self.with_implied_choice(given);
        let found = self.misconceptions.iter().find(|(_, it)| *it == given);
        found.map(|(misconception, _)| *misconception)
    }

    /// Returns how `given` differs from the right answer, or `None` if it is right.
    pub fn slip(&self, given: Answer) -> Option<Slip> {
        let given = self.with_implied_choice(given);
        Some(match given.choice {
            _ if self.is_right(given) => return None,
            Some(choice) if given.choice != self.answer.choice => Slip::Choice(choice),
            _ if given.index > self.answer.index => Slip::TooHigh,
            _ => Slip::TooLow,
        })
    }

    /// Returns the number of the lesson that teaches the rule.
    pub fn lesson(&self) -> u32 {
        self.kind.lesson(self.is_leader)
    }

    /// Returns the options for a show of hands, sorted by choice and index. There are at least two,
    /// and exactly one is right.
    pub fn options(&self) -> Vec<Answer> {
        let mut options = vec![self.answer];
        for (_, answer) in &self.misconceptions {
            if !options.contains(answer) {
                options.push(*answer);
            }
        }
        if self.misconceptions.is_empty() {
            options.push(self.distractor());
        }
        options.sort_with_key(Clone::clone);
        options
    }

    /// Records the answer that a misconception predicts, unless it is right.
    pub(crate) fn consider(&mut self, misconception: Misconception, predicted: Answer) {
        if !self.is_right(predicted) {
            self.misconceptions.push((misconception, predicted));
        }
    }

    /// Stops diagnosing the predicted indexes below `lowest`.
    pub(crate) fn rule_out_below(&mut self, lowest: Index) {
        let all = std::mem::take(&mut self.misconceptions).into_iter();
        (self.misconceptions, self.impossible) = all.partition(|it| it.1.index >= Some(lowest));
    }

    /// Returns a wrong answer: the other choice, or else the next higher wrong index.
    fn distractor(&self) -> Answer {
        let index = self.answer.index.unwrap_or(0);
        match self.answer.choice {
            Some(Choice::Grant) => Choice::Deny.alone(),
            Some(Choice::Deny) => Choice::Grant.alone(),
            Some(Choice::Accept) => Choice::Reject.alone(),
            Some(Choice::Reject) => Choice::Accept.at(self.message.as_ref().map_or(0, end_of)),
            Some(Choice::Probe) => Choice::Replicate.at(index),
            Some(Choice::Replicate | Choice::Snapshot) => Choice::Probe.at(index),
            Some(Choice::Append) => Choice::Nothing.alone(),
            Some(Choice::Nothing) => Choice::Append.at(index),
            None => Answer::at(self.also_right.end.max(index + 1)),
        }
    }

    /// Completes an index that stands alone with the choice that it implies.
    pub fn with_implied_choice(&self, given: Answer) -> Answer {
        match (self.kind, given.choice, given.index) {
            (Kind::Append, None, Some(index)) => Choice::Accept.at(index),
            (Kind::Send, None, Some(index)) => Choice::Append.at(index),
            _ => given,
        }
    }
}

/// Returns the index of a `MsgApp`'s last entry, or of its previous entry if it has none.
pub(crate) fn end_of(message: &MessageView) -> Index {
    message.entries.map_or(message.index, |(_, last)| last)
}
