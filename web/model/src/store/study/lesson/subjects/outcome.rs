//! The picture that is shown once a question is answered. It highlights the right answer only if
//! that answer is true in the state shown.
use super::{CardView, Cues, Director, takes_nodes, with_explanations};
use crate::subject::Layers;
use course::lesson::{CardAnchor, Text, anchor_after_answer};
use script::{Question, QuestionKind};

/// A card's settings, and the layers that the lesson has not introduced by the end of that card.
type Directed = (Cues, Option<Layers>);

impl Director<'_> {
    /// Returns the settings of the cards, with `outcome` filled in for each question.
    pub(super) fn with_outcomes(
        &mut self,
        cards: &[Directed],
        text: &Text,
        view: &dyn Fn(&CardAnchor) -> CardView,
    ) -> Vec<Cues> {
        let with_outcome = |at: usize| {
            let outcome = self.outcome(&cards[at..], text, view);
            Cues { outcome: outcome.map(Box::new), ..cards[at].0.clone() }
        };
        (0..cards.len()).map(with_outcome).collect()
    }

    /// Returns the outcome of the question on the first of these cards.
    fn outcome(
        &mut self,
        cards: &[Directed],
        text: &Text,
        view: &dyn Fn(&CardAnchor) -> CardView,
    ) -> Option<Cues> {
        let ((asked, held), later) = cards.split_first()?;
        let question = self.question(&asked.anchor)?.clone();
        let kind = self.subjects.kind_of(&question);
        let reach = match kind {
            QuestionKind::Supposition => return None,
            QuestionKind::Run => later.len(),
            // Consider only the next card, because a later picture could give away the answers of
            // the cards in between.
            _ => 1,
        };
        let mut marks = later.iter().take(reach).map(|(cues, _)| cues);
        let decided = marks.find(|it| question.at.as_deref() == Some(&it.anchor.name));
        self.held = *held;
        let directed = self.directed_outcome(&question, view);
        let mut outcome = directed.unwrap_or_else(|| decided.unwrap_or(asked).clone());

        self.run.timeline.seek(outcome.anchor.position);
        outcome.shows_answer = kind.is_answer_true(&question, &self.run.timeline);
        if outcome.shows_answer {
            outcome.mark_values(&question.answer, self.run.timeline.lab());
        }
        // Give all nodes full lanes, because a thin line has no room to mark its node as the
        // answer.
        if takes_nodes(&question) {
            outcome.subject.featured = None;
        }
        let subject = with_explanations(&outcome, &question.id, text);
        outcome.demand = Some(self.demand(&outcome, subject, None));
        Some(outcome)
    }

    /// Returns the picture that the script's `look outcome=` commands define for a question, if
    /// there are any. It summarizes the steps since the question.
    fn directed_outcome(
        &mut self,
        question: &Question,
        view: &dyn Fn(&CardAnchor) -> CardView,
    ) -> Option<Cues> {
        let looks = self.subjects.looks.iter();
        let own = Vec::from_iter(looks.filter(|it| it.outcome.as_ref() == Some(&question.id)));
        let anchor = anchor_after_answer(self.run, own.last()?)?;
        let lines = Vec::from_iter(own.iter().map(|it| it.line));
        self.run.timeline.seek(question.position);
        self.since = question.position;
        self.nodes = self.run.timeline.lab().node_summaries();
        Some(self.direct(&anchor, &lines, view(&anchor)))
    }
}
