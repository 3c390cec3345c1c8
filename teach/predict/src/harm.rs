//! Tries a misconception on a copy of the simulator, to show what would go wrong.
use crate::{Misconception, Question};
use cluster::input::{Input, MessageInput, NodeInput, Setting};
use cluster::rule::Rule;
use cluster::view::HostThread;
use std::ops::ControlFlow;
use timeline::Timeline;
use timeline::lab::Lab;

/// The most inputs to try. Without one of its rules, a cluster might never become stable.
const INPUT_LIMIT: usize = 2_000;

/// Returns the inputs that show the harm of a misconception: they switch its rule off, repeat the
/// question's step, and stabilize the cluster up to the first violation. `timeline` must be at the
/// position before that step.
///
/// Returns `None` if the misconception has no switch or no invariant fails.
pub fn harm(
    timeline: &Timeline,
    question: &Question,
    misconception: Misconception,
) -> Option<Vec<Input>> {
    let rule = Rule::Raft(misconception.switch()?);
    let mut trial = Trial {
        lab: timeline.lab().clone(),
        inputs: Vec::new(),
        earlier_violations: timeline.lab().violations().len(),
    };
    let _ = trial.play(rule, &question.input);
    trial.has_new_violation().then_some(trial.inputs)
}

/// A branch that is being tried. Its methods break at the first violation or at the limit.
struct Trial {
    lab: Lab,
    inputs: Vec<Input>,
    earlier_violations: usize,
}

impl Trial {
    fn play(&mut self, rule: Rule, delivery: &Input) -> ControlFlow<()> {
        self.try_input(Input::Set(Setting::Rule { rule, on: false }))?;
        self.try_input(delivery.clone())?;
        loop {
            let count = self.inputs.len();
            self.run_stages()?;
            for message in self.lab.messages().iter().filter(|message| !message.held) {
                self.try_input(Input::Message(message.id, MessageInput::Deliver))?;
            }
            if self.inputs.len() == count {
                return ControlFlow::Continue(());
            }
        }
    }

    fn run_stages(&mut self) -> ControlFlow<()> {
        let thread = |thread| NodeInput::ThreadStage { thread };
        for node in 1..=self.lab.cluster().map_or(0, |it| it.node_count()) {
            for stage in [NodeInput::Stage, thread(HostThread::Append), thread(HostThread::Apply)] {
                while self.try_input(Input::Node(node, stage.clone()))? {}
            }
        }
        ControlFlow::Continue(())
    }

    /// Applies the input if that is possible, and returns whether it was.
    fn try_input(&mut self, input: Input) -> ControlFlow<(), bool> {
        if self.lab.check(&input).is_err() {
            return ControlFlow::Continue(false);
        }
        self.lab.apply(&input);
        self.inputs.push(input);
        if self.has_new_violation() || self.inputs.len() >= INPUT_LIMIT {
            return ControlFlow::Break(());
        }
        ControlFlow::Continue(true)
    }

    fn has_new_violation(&self) -> bool {
        self.lab.violations().len() > self.earlier_violations
    }
}
