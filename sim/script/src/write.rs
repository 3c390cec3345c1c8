//! Writes a timeline as a script: the cluster and every recorded input as commands.
//!
//! The web app writes its run for every save and link, so this must not replay the whole run. It
//! seeks only to the marks, the end, and the commands for a message or a stage.
use super::{Caption, commands, lex, pattern};
use cluster::event::{Event, NodeEvent};
use cluster::input::{Input, NodeInput};
use cluster::units;
use cluster::view::HostStage;
use sorting::SortWithKey;
use timeline::Timeline;
use timeline::lab::Lab;

/// Formats a timeline as a scenario that reproduces it, including its marks. Returns an empty
/// string for etcd test scripts and traces.
pub fn write(timeline: &Timeline) -> String {
    write_captioned(timeline, &Captions::default())
}

/// The captions that [`write_captioned`] puts between the commands.
#[derive(Debug, Default)]
pub struct Captions<'a> {
    /// The caption of the whole scenario.
    pub opening: Option<&'a Caption>,
    /// The captions of commands.
    pub others: Vec<&'a Caption>,
    /// The name and the line of each mark. The lines order the marks and captions of one position.
    pub mark_lines: Vec<(&'a str, usize)>,
}

enum Annotation<'a> {
    Caption(&'a Caption),
    Mark(&'a str),
}

impl<'a> Captions<'a> {
    /// Returns these captions and the marks of `timeline` in order, each with its position.
    fn with_marks(&self, timeline: &'a Timeline) -> impl Iterator<Item = (usize, Annotation<'a>)> {
        let mut all = Vec::new();
        for caption in &self.others {
            all.push((caption.position, caption.line, Annotation::Caption(caption)));
        }
        for (name, position) in timeline.names() {
            let known = self.mark_lines.iter().find(|(other, _)| *other == &**name);
            all.push((*position, known.map_or(0, |(_, line)| *line), Annotation::Mark(name)));
        }
        all.sort_with_key(|(position, line, _)| (*position, *line));
        all.into_iter().map(|(position, _, annotation)| (position, annotation))
    }
}

/// Works like [`write()`], and also writes `captions` as comments.
pub fn write_captioned(timeline: &Timeline, captions: &Captions) -> String {
    // Start from the initial configuration. Later changes to it are recorded as inputs.
    let Lab::Cluster(cluster) = timeline.origin() else {
        return String::new();
    };
    let mut replay = timeline.clone();
    let mut writer = Writer::default();
    if let Some(opening) = captions.opening {
        writer.write_caption(opening);
    }
    writer.write_line(commands::format_cluster(cluster.config()));
    let mut annotations = captions.with_marks(timeline).peekable();
    let actions = timeline.inputs().actions().map(|(at, input)| (at, Some(input)));
    // `cluster` starts each member that bootstraps, in one step.
    let mut written = cluster.last_bootstrap_index() as usize;
    for (at, input) in actions.chain([(timeline.len(), None)]) {
        while let Some((position, annotation)) = annotations.next_if(|(it, _)| *it <= at) {
            writer.write_scheduled_steps(written, position, &mut replay);
            match annotation {
                Annotation::Caption(caption) => writer.write_caption(caption),
                Annotation::Mark(name) => {
                    writer.write_line(format!("mark {}", lex::quote_if_needed(name, "")));
                }
            }
            written = written.max(position);
        }
        if matches!(input, Some(Input::Wait { .. })) {
            // One `run` gives both the scheduled steps and the wait after them.
            let ms = timeline.summary_at(at + 1).at_ms - timeline.summary_at(written).at_ms;
            writer.write_line(commands::command_text(&Input::Wait { ms }));
        } else {
            writer.write_scheduled_steps(written, at, &mut replay);
            if let Some(input) = input {
                writer.write_input(input, at, &mut replay);
            }
        }
        written = at + 1;
    }
    writer.lines.iter().map(Line::text).collect()
}

/// An output line, into which following inputs can be merged.
enum Line {
    /// A command and its repeat count.
    Repeated { command: String, times: usize },
    /// A `stage` command and the distinct stages that it completed, of which there is at least one.
    Stages { command: String, stages: Vec<HostStage> },
    /// The comment lines of a caption, each with its line feed.
    Caption(String),
}

impl Line {
    /// Returns the line as script text, including its line feed.
    fn text(&self) -> String {
        match self {
            Self::Caption(comments) => comments.clone(),
            Self::Repeated { command, .. } if command.is_empty() => String::new(),
            Self::Repeated { command, times: 1 } => format!("{command}\n"),
            Self::Repeated { command, times } => format!("{command} {times}\n"),
            Self::Stages { command, stages } => {
                format!("{command} to={}\n", stages[stages.len() - 1])
            }
        }
    }
}

#[derive(Default)]
struct Writer {
    lines: Vec<Line>,
}

impl Writer {
    /// Writes `input`, which follows the position `at` in `run`.
    fn write_input(&mut self, input: &Input, at: usize, run: &mut Timeline) {
        let line = commands::command_text(input);
        match *input {
            Input::Message(message, action) => {
                run.seek(at);
                let by_pattern = pattern::format_by_pattern(message, action, run.lab());
                self.write_line(by_pattern.unwrap_or(line));
            }
            Input::Node(_, NodeInput::Stage | NodeInput::ThreadStage { .. }) => {
                run.seek(at + 1);
                self.write_stage(line, run.events());
            }
            Input::Node(_, NodeInput::Tick) => match self.lines.last_mut() {
                Some(Line::Repeated { command, times }) if *command == line => *times += 1,
                _ => self.write_line(line),
            },
            _ => self.write_line(line),
        }
    }

    /// Writes the scheduled steps between two positions. A `run` command always finishes all steps
    /// that are due at the same time, so a `step` command covers the remainder.
    fn write_scheduled_steps(&mut self, from: usize, to: usize, run: &mut Timeline) {
        if from >= to {
            return;
        }
        let run_end = if run.was_step_due(to) {
            let now_ms = run.summary_at(to).at_ms;
            run.summaries().partition_point(|mark| mark.at_ms < now_ms).saturating_sub(1)
        } else {
            to
        };
        let at_ms = |position| run.summary_at(position).at_ms;
        let (ms, steps) = match at_ms(run_end.max(from)) - at_ms(from) {
            0 => (0, to - from),
            ms => (ms, to - run_end),
        };
        if ms > 0 {
            self.write_line(format!("run {}", units::millis(ms)));
        }
        if steps > 0 {
            self.lines.push(Line::Repeated { command: "step".to_string(), times: steps });
        }
    }

    /// Writes a `stage` command, given the `events` of its step. It is merged into the previous
    /// line if that has the same command and has not completed the same stage yet.
    fn write_stage(&mut self, line: String, events: &[Event]) {
        let done = events.iter().find_map(|event| match event {
            Event::Node(NodeEvent::StageDone { stage, .. }) => Some(*stage),
            _ => None,
        });
        let Some(done) = done else {
            return self.write_line(line);
        };
        match self.lines.last_mut() {
            Some(Line::Stages { command, stages })
                if *command == line && !stages.contains(&done) =>
            {
                stages.push(done);
            }
            _ => self.lines.push(Line::Stages { command: line, stages: vec![done] }),
        }
    }

    /// Writes a caption with its translations. It replaces a caption whose command is not written,
    /// such as `expect`, because the two would otherwise be read as one.
    fn write_caption(&mut self, caption: &Caption) {
        let mut comments = String::new();
        for line in caption.text.lines() {
            comments += &format!("# {line}\n");
        }
        for (tag, text) in &caption.others {
            for line in text.lines().filter(|line| !line.is_empty()) {
                comments += &format!("# {tag}: {line}\n");
            }
        }
        self.lines.pop_if(|last| matches!(last, Line::Caption(_)));
        self.lines.push(Line::Caption(comments));
    }

    fn write_line(&mut self, line: String) {
        self.lines.push(Line::Repeated { command: line, times: 1 });
    }
}
