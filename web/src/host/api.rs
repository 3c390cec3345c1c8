//! Version 1 of the API that a host page can call on a mounted app. Every call returns a value or
//! an error with a code, and none throws.
use model::action::Time;
use model::store::Store;
use model::store::base::notice;
use model::store::base::options::Start;
use model::view_model::share::text;
use serde::Serialize;
use timeline::Stop;

/// A parsed API call.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Call {
    Play,
    Pause,
    Step,
    Back,
    Seek(Start),
    /// Runs commands in the script language.
    Input(String),
    /// Returns the [`State`].
    State,
    /// Returns a URL fragment that opens the current step.
    Link,
    /// Returns a text description of the current step.
    ExportText,
    /// Returns the run as a script.
    ExportScript,
    /// Returns the diagrams as SVG.
    ExportSvg,
    ExportFigure,
}

/// The error of a failed call, as the host page receives it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub(crate) struct ApiError {
    /// A stable code that programs can compare.
    pub code: &'static str,
    /// A description in English.
    pub message: String,
}

impl ApiError {
    pub(crate) fn new(code: &'static str, message: impl ToString) -> Self {
        Self { code, message: message.to_string() }
    }
}

/// The result of a successful call.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub(crate) enum Output {
    Done,
    Text(String),
    State(Box<State>),
    /// Asks the root component to render the diagrams as SVG with these caption lines, which needs
    /// the DOM.
    #[serde(skip)]
    Svg(Vec<String>),
    /// Asks it for the file of a figure, which needs a fetch.
    #[serde(skip)]
    Figure,
}

/// The result of the `state` call.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct State {
    /// The number of inputs applied.
    pub position: usize,
    /// The number of inputs recorded.
    pub length: usize,
    /// The virtual time in milliseconds.
    pub ms: u64,
    pub playing: bool,
    /// The named positions, in the order in which they were named.
    pub marks: Vec<Mark>,
    /// The ID of the open lesson.
    pub lesson: Option<String>,
    /// The current card of the open lesson.
    pub card: Option<CardState>,
    pub nodes: Vec<NodeState>,
    /// The number of invariant violations so far.
    pub violations: usize,
}

/// A named position in the script.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct Mark {
    pub name: String,
    pub position: usize,
}

/// The current card of a lesson.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct CardState {
    /// The one-based number of the card.
    pub number: usize,
    /// The number of cards in the lesson.
    #[serde(rename = "of")]
    pub count: usize,
    pub name: String,
}

/// The Raft state of one node.
#[derive(Clone, Debug, PartialEq, Serialize)]
pub(crate) struct NodeState {
    pub id: u64,
    pub up: bool,
    /// The role as etcd names it, such as `StateLeader`.
    pub role: String,
    pub term: u64,
    /// The node that this node voted for, or 0 for none.
    pub vote: u64,
    /// The leader that this node knows of, or 0 for none.
    pub lead: u64,
    /// The first index of the log.
    pub first: u64,
    /// The last index of the log.
    pub last: u64,
    pub committed: u64,
    /// The last index applied to the state machine.
    pub applied: u64,
}

/// Maximum size of the argument of an `input` call.
const MAX_INPUT_BYTES: usize = 10_000;

impl Call {
    /// Parses the name and argument of a call from JavaScript.
    pub(crate) fn parse(name: &str, argument: Option<Argument>) -> Result<Self, ApiError> {
        let invalid = |expected: &str| {
            ApiError::new("argument-wrong", format!("{name}: expected {expected}"))
        };
        Ok(match name {
            "play" => Self::Play,
            "pause" => Self::Pause,
            "step" => Self::Step,
            "back" => Self::Back,
            "state" => Self::State,
            "link" => Self::Link,
            "seek" => Self::Seek(match argument {
                Some(Argument::Number(number)) if is_position(number) => {
                    Start::Step(number as usize)
                }
                Some(Argument::Text(name)) => Start::Mark(name),
                _ => {
                    return Err(invalid("a step number (0 or greater) or the name of a mark"));
                }
            }),
            "input" => match argument {
                Some(Argument::Text(text)) if text.len() <= MAX_INPUT_BYTES => Self::Input(text),
                _ => {
                    return Err(invalid(&format!(
                        "script commands, at most {MAX_INPUT_BYTES} bytes"
                    )));
                }
            },
            "export" => match argument {
                None => Self::ExportText,
                Some(Argument::Text(kind)) if kind == "text" => Self::ExportText,
                Some(Argument::Text(kind)) if kind == "script" => Self::ExportScript,
                Some(Argument::Text(kind)) if kind == "svg" => Self::ExportSvg,
                Some(Argument::Text(kind)) if kind == "figure" => Self::ExportFigure,
                _ => return Err(invalid("text, script, svg or figure")),
            },
            _ => {
                let calls = "play, pause, step, back, seek, input, state, link, export, load";
                let name = notice::excerpt(name);
                return Err(ApiError::new(
                    "call-unknown",
                    format!("unknown call {name}: expected one of {calls}"),
                ));
            }
        })
    }
}

/// The argument of a call from JavaScript.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Argument {
    Number(f64),
    Text(String),
}

/// Returns whether the number is a whole number that can be a position.
fn is_position(number: f64) -> bool {
    number >= 0.0 && number.fract() == 0.0 && number <= f64::from(u32::MAX)
}

/// Executes a call from the host page.
pub(crate) fn execute(store: &mut Store, call: Call) -> Result<Output, ApiError> {
    if matches!(call, Call::Step | Call::Back | Call::Seek(_)) {
        store.view.notices.expire();
        store.revision += 1;
    }
    match call {
        Call::Play | Call::Pause => {
            if store.is_playing() != matches!(call, Call::Play) {
                store.reduce(Time::TogglePlay);
            }
        }
        Call::Step if store.is_figure() => drop(store.reduce(Time::Step)),
        Call::Back if store.is_figure() => drop(store.reduce(Time::Back)),
        Call::Step => store.player().step_forward(Stop::Event),
        Call::Back => store.player().step_back(Stop::Event),
        Call::Seek(start) => seek(store, &start)?,
        Call::Input(text) => run_commands(store, &text)?,
        Call::State => return Ok(Output::State(Box::new(State::from_store(store)))),
        Call::Link => {
            let link = store.screen().share_fragment(&store.playback);
            let link = link.map_err(|error| ApiError::new("link-too-long", error));
            return link.map(Output::Text);
        }
        Call::ExportScript => return Ok(Output::Text(store.run.to_script())),
        Call::ExportText => {
            return Ok(Output::Text(text::describe_state(
                store.scene(),
                &store.study,
                &store.view,
            )));
        }
        Call::ExportSvg => {
            return Ok(Output::Svg(text::caption(store)));
        }
        Call::ExportFigure => return Ok(Output::Figure),
    }
    store.settle();
    Ok(Output::Done)
}

/// Pauses and seeks to a position, mark or card. Fails if no mark or card has the given name.
fn seek(store: &mut Store, start: &Start) -> Result<(), ApiError> {
    if let Start::Mark(name) = start {
        let (kind, found) = match &store.study.lesson {
            Some(lesson) => ("card", lesson.find_card(name)),
            None => ("mark", store.run.timeline.named(name)),
        };
        if found.is_none() {
            return Err(ApiError::new("mark-missing", format!("there is no {kind} named {name}")));
        }
    }
    store.playback.pause();
    store.run.user.has_moved = true;
    store.seek_to_start(start);
    if store.is_figure() {
        store.reduce(Time::Seek(store.position()));
    }
    Ok(())
}

/// Pauses and runs script commands at the current position as one undoable command. Fails if the
/// run accepts no input or a command fails. The commands before the failing one stay applied.
fn run_commands(store: &mut Store, text: &str) -> Result<(), ApiError> {
    if !store.offers().actions.accepts_host_input || store.is_figure() {
        return Err(ApiError::new("closed", "this run does not accept input"));
    }
    store.playback.pause();
    let (before, branches) = (store.run.cursor(), store.run.timeline.branches().len());
    let (timeline, done) = script::play_commands(store.run.timeline.clone(), text);
    store.run.timeline = timeline;
    store.player().after_input(before, branches);
    store.settle();
    store.revision += 1;
    done.map_err(|errors| ApiError::new("input-wrong", &errors[0]))
}

impl State {
    fn from_store(store: &Store) -> Self {
        let lab = store.lab();
        let lesson = store.study.lesson.as_ref();
        let names = store.run.timeline.names().iter();
        Self {
            position: store.position(),
            length: store.run.timeline.len(),
            ms: lab.now_ms(),
            playing: store.is_playing(),
            marks: names
                .map(|(name, position)| Mark { name: name.to_string(), position: *position })
                .collect(),
            lesson: lesson.map(|lesson| lesson.id.clone()),
            card: lesson.map(|lesson| CardState {
                number: lesson.card_index + 1,
                count: lesson.card_count(),
                name: lesson.anchor().name.clone(),
            }),
            nodes: lab
                .nodes()
                .into_iter()
                .map(|node| NodeState {
                    id: node.id,
                    up: node.up,
                    role: node.role.to_string(),
                    term: node.term,
                    vote: node.vote,
                    lead: node.lead,
                    first: node.log.first,
                    last: node.log.last,
                    committed: node.log.committed,
                    applied: node.log.machine,
                })
                .collect(),
            violations: lab.violations().len(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn text(text: &str) -> Option<Argument> {
        Some(Argument::Text(text.to_owned()))
    }

    fn call(store: &mut Store, name: &str, argument: Option<Argument>) -> Result<Output, ApiError> {
        Call::parse(name, argument).and_then(|call| super::execute(store, call))
    }

    fn state(store: &mut Store) -> State {
        match call(store, "state", None) {
            Ok(Output::State(state)) => *state,
            other => panic!("{other:?}"),
        }
    }

    #[test]
    fn a_host_page_can_step_seek_and_send_input() {
        let mut store = Store::fresh();
        let opened = state(&mut store);
        assert_eq!(opened.nodes.len(), 3);
        let leaders = opened.nodes.iter().filter(|node| node.role == "StateLeader");
        assert_eq!(leaders.count(), 1);
        call(&mut store, "step", None).expect("there is a step");
        assert!(state(&mut store).position > opened.position);
        call(&mut store, "seek", Some(Argument::Number(3.0))).expect("the position is valid");
        assert_eq!(state(&mut store).position, 3);
        let length = state(&mut store).length;
        call(&mut store, "seek", Some(Argument::Number(length as f64)))
            .expect("the position is valid");
        call(&mut store, "input", text("crash 1\nrun 1s")).expect("the commands are valid");
        assert!(!state(&mut store).nodes[0].up);
        assert!(
            matches!(call(&mut store, "link", None), Ok(Output::Text(link)) if link.starts_with("#r1."))
        );
        assert!(
            matches!(call(&mut store, "export", text("script")), Ok(Output::Text(script)) if script.contains("crash 1"))
        );
    }

    #[test]
    fn links_restore_the_position_in_scenarios_etcd_scripts_and_traces() {
        let trace = include_str!("../../../docs/your-own.md")
            .split("```")
            .find_map(|block| block.strip_prefix("jsonl double-vote.jsonl\n"));
        for script in [
            include_str!("../../../sim/scenarios/figure-8.raft"),
            include_str!("../../../sim/tests/testdata/async.txt"),
            trace.expect("the guide contains the example trace"),
        ] {
            let mut store = Store::fresh();
            store.open_script_text(script);
            call(&mut store, "seek", Some(Argument::Number(9.0))).expect("the position is valid");
            assert_eq!(store.position(), 9);
            let there = store.lab().nodes();
            let other = Store::with_options(&[(
                "link",
                &store.screen().share_fragment(&store.playback).expect("the run fits in a link"),
            )]);
            assert_eq!(other.position(), 9);
            assert_eq!(other.lab().nodes(), there);
        }
    }

    #[test]
    fn errors_have_a_code() {
        let mut store = Store::fresh();
        let codes = [
            ("dance", None, "call-unknown"),
            ("seek", None, "argument-wrong"),
            ("seek", Some(Argument::Number(-1.0)), "argument-wrong"),
            ("seek", Some(Argument::Number(f64::NAN)), "argument-wrong"),
            ("seek", text("nowhere"), "mark-missing"),
            ("input", text("crash 9"), "input-wrong"),
            ("input", Some(Argument::Number(1.0)), "argument-wrong"),
            ("export", text("gif"), "argument-wrong"),
        ];
        for (name, argument, code) in codes {
            let result = call(&mut store, name, argument);
            assert_eq!(result.map_err(|error| error.code), Err(code), "{name}");
        }
        store.view.embed.readonly = true;
        let result = call(&mut store, "input", text("crash 1"));
        assert_eq!(result.map_err(|error| error.code), Err("closed"));
    }
}
