//! Writes a timeline as a script: the cluster and every recorded input as commands.
use super::{commands, lex, pattern};
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::units;
use cluster::view::HostStage;
use timeline::Timeline;
use timeline::lab::Lab;

/// Formats a timeline as a scenario that reproduces it, including its marks. Returns an empty
/// string for etcd test scripts and traces.
pub fn write(timeline: &Timeline) -> String {
    // Start from the initial configuration. Later changes to it are recorded as inputs.
    let mut beginning = timeline.clone();
    beginning.seek(0);
    let Lab::Cluster(cluster) = beginning.lab() else {
        return String::new();
    };
    let mut writer = Writer::default();
    writer.line(commands::cluster_line(cluster.config()));
    let mut marks = timeline.names().to_vec();
    cluster::arrange(&mut marks, |(_, at)| *at);
    let mut marks = marks.into_iter().peekable();
    let actions = timeline
        .inputs()
        .actions()
        .map(|(at, input)| (at, Some(input)));
    let mut written = 0;
    for (at, input) in actions.chain([(timeline.len(), None)]) {
        while let Some((name, position)) = marks.next_if(|(_, position)| *position <= at) {
            writer.passed(written, position, &mut beginning);
            writer.line(format!("mark {}", lex::bare(&name, "")));
            written = position;
        }
        writer.passed(written, at, &mut beginning);
        if let Some(input) = input {
            beginning.seek(at);
            writer.input(input, &mut beginning);
        }
        written = at + 1;
    }
    writer.lines.iter().map(Line::text).collect()
}

/// An output line, into which following inputs can be merged.
enum Line {
    /// A command and its repeat count.
    Times(String, usize),
    /// A `stage` command and the distinct stages that it completed, of which there is at least one.
    Stages(String, Vec<HostStage>),
}

impl Line {
    fn text(&self) -> String {
        match self {
            Self::Times(command, _) if command.is_empty() => String::new(),
            Self::Times(command, 1) => format!("{command}\n"),
            Self::Times(command, times) => format!("{command} {times}\n"),
            Self::Stages(command, stages) => format!("{command} to={}\n", stages[stages.len() - 1]),
        }
    }
}

#[derive(Default)]
struct Writer {
    lines: Vec<Line>,
}

impl Writer {
    /// Writes `input`, which is the next input of `run`, and advances `run` by that step.
    fn input(&mut self, input: &Input, run: &mut Timeline) {
        let line = pattern::message_command(input, run.lab());
        let line = line.unwrap_or_else(|| commands::command(input));
        run.step();
        match input {
            Input::Node(_, NodeInput::Stage | NodeInput::ThreadStage { .. }) => {
                self.staged(line, run.events())
            }
            Input::Node(_, NodeInput::Tick) => match self.lines.last_mut() {
                Some(Line::Times(last, times)) if *last == line => *times += 1,
                _ => self.line(line),
            },
            _ => self.line(line),
        }
    }

    /// Writes the scheduled steps between two positions. A `run` command always finishes all steps
    /// that are due at the same time, so a `step` command covers the remainder.
    fn passed(&mut self, from: usize, to: usize, run: &mut Timeline) {
        if from >= to {
            return;
        }
        run.seek(to);
        let now_ms = run.lab().now_ms();
        let whole = match run.lab().peek() {
            Some(next) if next <= now_ms => {
                let now = run.marks().partition_point(|mark| mark.at_ms < now_ms);
                now.saturating_sub(1)
            }
            _ => to,
        };
        let at_ms = |position| run.mark_at(position).at_ms;
        let (ms, steps) = match at_ms(whole.max(from)) - at_ms(from) {
            0 => (0, to - from),
            ms => (ms, to - whole),
        };
        if ms > 0 {
            self.line(format!("run {}", units::millis(ms)));
        }
        if steps > 0 {
            self.lines.push(Line::Times("step".to_string(), steps));
        }
    }

    /// Writes a `stage` command, merging it into the previous line if that continues the same
    /// cycle.
    fn staged(&mut self, line: String, events: &[Event]) {
        let done = events.iter().find_map(|event| match event {
            Event::Node(NodeEvent::StageDone { stage, .. }) => Some(*stage),
            _ => None,
        });
        let Some(done) = done else {
            return self.line(line);
        };
        match self.lines.last_mut() {
            Some(Line::Stages(last, stages)) if *last == line && !stages.contains(&done) => {
                stages.push(done);
            }
            _ => self.lines.push(Line::Stages(line, vec![done])),
        }
    }

    fn line(&mut self, line: String) {
        self.lines.push(Line::Times(line, 1));
    }
}
