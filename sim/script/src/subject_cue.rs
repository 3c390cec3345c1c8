//! The parts of `look` and `ask` that say what a picture is about: a message, a client's request,
//! a value, or the outcome of a question.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
use crate::command::Command;
use crate::file::Parser;
use crate::inspector_cue::{DiagramCue, InspectorCue, look_in};
use crate::pattern::Pattern;
use crate::{DrawnValue, Expression, OpenOptions, Question, Run};
use cluster::input::RequestId;
use std::sync::Arc;
use timeline::lab::Lab;
use timeline::{Flight, Timeline};

/// A `look` command with `message`, `client`, `value` or `outcome`.
#[derive(Clone, Debug, PartialEq)]
pub struct SubjectCue {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the command ran.
    pub position: usize,
    pub(crate) message: Option<Pattern>,
    pub request: Option<RequestId>,
    pub value: Option<Expression>,
    /// The question whose outcome the command shows. Otherwise it applies to the next card.
    pub outcome: Option<Arc<str>>,
}

impl SubjectCue {
    /// Returns the matching message that was last sent, delivered or lost before the command.
    pub fn message(&self, timeline: &Timeline) -> Option<Flight> {
        let pattern = self.message.as_ref()?;
        let last_event = |flight: &Flight| match flight.end {
            Some((end, _)) if end <= self.position => end,
            _ => flight.sent,
        };
        let sent = timeline.chronicle().flights().iter().filter(|it| it.sent <= self.position);
        sent.filter(|flight| pattern.matches_flight(flight)).max_by_key(last_event)
    }

    /// Says what the command names but the run so far lacks.
    pub(crate) fn check(&self, run: &Run) -> Result<(), String> {
        let lab = run.timeline.lab();
        if self.message.is_some() && self.message(&run.timeline).is_none() {
            return Err("no such message has been sent yet".to_owned());
        }
        if let Some(id) = self.request
            && lab.cluster().and_then(|cluster| cluster.request(id)).is_none()
        {
            return Err(format!("no client has sent request {} yet", id.0));
        }
        if let Some(value) = &self.value {
            check_value(value, lab)?;
        }
        if let Some(name) = &self.outcome
            && run.asks.iter().all(|question| question.id != *name)
        {
            return Err(format!("no earlier question is named `{name}`"));
        }
        Ok(())
    }
}

fn check_value(value: &Expression, lab: &Lab) -> Result<(), String> {
    let drawn = value.values_to_highlight(lab);
    if drawn.is_empty() {
        return Err(format!("the diagram does not draw `{value}`; use `field=` instead"));
    }
    for (node, part) in drawn {
        if let DrawnValue::Entry(index) = part
            && lab.entries(node, index..=index).is_empty()
        {
            return Err(format!("n{node} has no entry {index} at this step"));
        }
    }
    Ok(())
}

/// What a question is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionKind {
    /// The run that the diagram shows.
    Run,
    /// A case that the run does not have.
    Supposition,
    Unstated,
}

impl QuestionKind {
    /// Returns whether the answer to a question of this kind is true at the timeline's position.
    /// Only the author can say that of a stated answer.
    pub fn is_answer_true(self, question: &Question, timeline: &Timeline) -> bool {
        match self {
            Self::Supposition => false,
            _ if question.answer.is_constant() => self == Self::Run,
            _ => question.answer.value(timeline.lab(), timeline.names()) == question.right,
        }
    }
}

/// The cues of a scenario, in script order.
#[derive(Clone, Debug, Default)]
pub struct SubjectCues {
    pub looks: Vec<SubjectCue>,
    pub inspector: Vec<InspectorCue>,
    pub diagram: Vec<DiagramCue>,
    kinds: Vec<(Arc<str>, QuestionKind)>,
}

impl SubjectCues {
    /// `run` must be the run of `source`.
    pub fn read(source: &str, run: &Run) -> Self {
        let mut cues = Self::default();
        let steps = Parser::new(source, &OpenOptions::default());
        for (&(line, position), step) in run.commands.iter().zip(steps) {
            if let Command::Ask(question, kind) = &step.command {
                cues.kinds.push((question.id.clone(), *kind));
            }
            if let Some(Command::Look { subject, inspector, diagram, .. }) = look_in(&step.command)
            {
                let earlier = &run.looks[..run.looks.partition_point(|look| look.line <= line)];
                let node = earlier.last().map(|look| look.node);
                cues.looks.extend(subject.map(|cue| SubjectCue { line, position, ..*cue }));
                cues.inspector.extend(inspector.map(|cue| InspectorCue {
                    line,
                    position,
                    node,
                    ..*cue
                }));
                cues.diagram.extend(diagram.map(|cue| DiagramCue { line, ..*cue }));
            }
        }
        cues
    }

    pub fn kind_of(&self, question: &Question) -> QuestionKind {
        let found = self.kinds.iter().find(|(id, _)| *id == question.id);
        found.map_or(QuestionKind::Unstated, |(_, kind)| *kind)
    }
}

#[cfg(test)]
mod tests {
    use crate::OpenOptions;

    #[test]
    fn a_subject_that_the_run_lacks_is_an_error_on_its_line() {
        for (command, expected) in [
            ("look message=MsgSnap", "no such message"),
            ("look message=MsgApp from=2", "no such message"),
            ("look 1 to=2", "`message=`"),
            ("look message=MsgApp from=leader", "a node id"),
            ("look client=1", "request 1"),
            ("look value=transferee(1)", "does not draw"),
            ("look value=progress(1,1).match", "does not draw"),
            ("look value=entry(1,999)", "n1 has no entry 999"),
            ("look value=term-at(2,0)", "n2 has no entry 0"),
            ("look outcome=q", "no earlier question"),
            ("ask q number answer=1 about=suposition", "did you mean `supposition`"),
        ] {
            let source = format!("cluster clock=off\ncampaign 1\nstabilize\n{command}");
            let error = &crate::play(&source, &OpenOptions::default()).expect_err(command)[0];
            assert!(error.line == 4 && error.to_string().contains(expected), "{command}: {error}");
        }
    }
}
