//! What a host page can ask of a mounted page: version 1 of the API. Every call returns a value or an error with a code; none throws.
use crate::action::Time;
use crate::store::Store;
use crate::store::frame::Start;
use crate::view_model::text;
use serde::Serialize;
use timeline::Stop;

#[derive(Clone, Debug, PartialEq)]
pub enum Call {
    Play,
    Pause,
    Step,
    Back,
    Seek(Start),
    /// Runs commands of the script language.
    Input(String),
    State,
    Link,
    /// The current moment as text.
    ExportText,
    /// The run as a script.
    ExportScript,
    ExportSvg,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct ApiError {
    pub code: &'static str,
    /// In English.
    pub message: String,
}

impl ApiError {
    pub fn new(code: &'static str, message: impl ToString) -> Self {
        Self {
            code,
            message: message.to_string(),
        }
    }
}

/// The result of a call.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(untagged)]
pub enum Output {
    Done,
    Text(String),
    State(Box<State>),
    /// A request for the picture of the moment with these lines above it, which only the browser can draw.
    #[serde(skip)]
    Picture(Vec<String>),
}

/// The state of the page, for programs.
#[derive(Clone, Debug, PartialEq, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct State {
    /// Inputs applied.
    pub position: usize,
    /// Inputs recorded.
    pub length: usize,
    /// Virtual time, ms.
    pub ms: u64,
    pub playing: bool,
    /// Named positions, in order of naming.
    pub marks: Vec<Mark>,
    pub lesson: Option<String>,
    /// The current card of the lesson.
    pub card: Option<CardState>,
    pub nodes: Vec<NodeState>,
    pub violations: usize,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct Mark {
    pub name: String,
    pub position: usize,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct CardState {
    /// From 1.
    pub number: usize,
    pub of: usize,
    pub name: String,
}

#[derive(Clone, Debug, PartialEq, Serialize)]
pub struct NodeState {
    pub id: u64,
    pub up: bool,
    /// etcd's name: `StateLeader`.
    pub role: String,
    pub term: u64,
    /// 0: none.
    pub vote: u64,
    /// 0: none.
    pub lead: u64,
    pub first: u64,
    pub last: u64,
    pub committed: u64,
    /// The last index that its state machine applied.
    pub applied: u64,
}

/// Upper limit for `input`, bytes.
const MAX_INPUT_BYTES: usize = 10_000;

impl Call {
    pub fn parse(name: &str, argument: Option<Argument>) -> Result<Self, ApiError> {
        let wrong = |expected: &str| {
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
                _ => return Err(wrong("a position from 0, or the name of a mark")),
            }),
            "input" => match argument {
                Some(Argument::Text(text)) if text.len() <= MAX_INPUT_BYTES => Self::Input(text),
                _ => {
                    return Err(wrong(&format!(
                        "commands of the script language, at most {MAX_INPUT_BYTES} bytes"
                    )));
                }
            },
            "export" => match argument {
                None => Self::ExportText,
                Some(Argument::Text(kind)) if kind == "text" => Self::ExportText,
                Some(Argument::Text(kind)) if kind == "script" => Self::ExportScript,
                Some(Argument::Text(kind)) if kind == "svg" => Self::ExportSvg,
                _ => return Err(wrong("text, script or svg")),
            },
            _ => {
                let calls = "play, pause, step, back, seek, input, state, link, export, load";
                let name: String = name.chars().take(40).collect();
                return Err(ApiError::new(
                    "call-unknown",
                    format!("{name}: known are {calls}"),
                ));
            }
        })
    }
}

/// An argument from JavaScript.
#[derive(Clone, Debug, PartialEq)]
pub enum Argument {
    Number(f64),
    Text(String),
}

fn is_position(number: f64) -> bool {
    number >= 0.0 && number.fract() == 0.0 && number <= f64::from(u32::MAX)
}

/// Carries out a call of the host page.
pub fn call(store: &mut Store, call: Call) -> Result<Output, ApiError> {
    if matches!(call, Call::Step | Call::Back | Call::Seek(_)) {
        store.view.notices.go_on();
    }
    match call {
        Call::Play | Call::Pause => {
            if store.playback.playing != matches!(call, Call::Play) {
                store.reduce(Time::TogglePlay);
            }
        }
        Call::Step => store.revision += u64::from(store.step_forward(Stop::Event)),
        Call::Back => store.revision += u64::from(store.step_back(Stop::Event)),
        Call::Seek(start) => seek(store, &start)?,
        Call::Input(text) => input(store, &text)?,
        Call::State => return Ok(Output::State(Box::new(State::of(store)))),
        Call::Link => {
            let link = store.moment_link();
            let link = link.map_err(|error| ApiError::new("link-too-long", error));
            return link.map(Output::Text);
        }
        Call::ExportScript => return Ok(Output::Text(store.run_text())),
        Call::ExportText => return Ok(Output::Text(text::moment(store))),
        Call::ExportSvg => return Ok(Output::Picture(text::caption(store))),
    }
    Ok(Output::Done)
}

fn seek(store: &mut Store, start: &Start) -> Result<(), ApiError> {
    if let Start::Mark(name) = start {
        let (kind, found) = match &store.study.lesson {
            Some(lesson) => ("card", lesson.card_named(name)),
            None => ("mark", store.run.timeline.named(name)),
        };
        if found.is_none() {
            return Err(ApiError::new("mark-missing", format!("no {kind} {name}")));
        }
    }
    store.pause();
    store.run.touched = true;
    store.start_at(start);
    store.revision += 1;
    Ok(())
}

fn input(store: &mut Store, text: &str) -> Result<(), ApiError> {
    if !store.may_act() {
        return Err(ApiError::new("closed", "nothing can be done here"));
    }
    store.pause();
    let (before, branches) = (store.cursor(), store.run.timeline.branches().len());
    let (timeline, done) = script::act(store.run.timeline.clone(), text);
    store.run.timeline = timeline;
    store.after_input(before, branches);
    done.map_err(|errors| ApiError::new("input-wrong", &errors[0]))
}

impl State {
    fn of(store: &Store) -> Self {
        let lab = store.lab();
        let lesson = store.study.lesson.as_ref();
        let names = store.run.timeline.names().iter();
        Self {
            position: store.position(),
            length: store.run.timeline.len(),
            ms: lab.now_ms(),
            playing: store.playback.playing,
            marks: names
                .map(|(name, position)| Mark {
                    name: name.to_string(),
                    position: *position,
                })
                .collect(),
            lesson: lesson.map(|lesson| lesson.id.clone()),
            card: lesson.map(|lesson| CardState {
                number: lesson.at + 1,
                of: lesson.count(),
                name: lesson.place().name.clone(),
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
        Call::parse(name, argument).and_then(|call| super::call(store, call))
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
        let leaders = opened
            .nodes
            .iter()
            .filter(|node| node.role == "StateLeader");
        assert_eq!(leaders.count(), 1);
        call(&mut store, "step", None).expect("there is a step");
        assert!(state(&mut store).position > opened.position);
        call(&mut store, "seek", Some(Argument::Number(3.0))).expect("a position");
        assert_eq!(state(&mut store).position, 3);
        let length = state(&mut store).length;
        call(&mut store, "seek", Some(Argument::Number(length as f64))).expect("a position");
        call(&mut store, "input", text("crash 1\nrun 1s")).expect("it can be done");
        assert!(!state(&mut store).nodes[0].up);
        assert!(
            matches!(call(&mut store, "link", None), Ok(Output::Text(link)) if link.starts_with("#r1."))
        );
        assert!(
            matches!(call(&mut store, "export", text("script")), Ok(Output::Text(script)) if script.contains("crash 1"))
        );
    }

    #[test]
    fn links_restore_the_moment_of_scenarios_etcd_scripts_and_traces() {
        let trace = include_str!("../../docs/your-raft.md")
            .split("```")
            .find_map(|block| block.strip_prefix("jsonl double-vote.jsonl\n"));
        for script in [
            include_str!("../../sim/scenarios/figure-8.raft"),
            include_str!("../../sim/tests/testdata/async.txt"),
            trace.expect("the page has it"),
        ] {
            let mut store = Store::fresh();
            store.open_text(script);
            call(&mut store, "seek", Some(Argument::Number(9.0))).expect("a position");
            assert_eq!(store.position(), 9);
            let there = store.lab().nodes();
            let other = Store::opened_with(&[("link", &store.moment_link().expect("it fits"))]);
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
        store.view.frame.readonly = true;
        let result = call(&mut store, "input", text("crash 1"));
        assert_eq!(result.map_err(|error| error.code), Err("closed"));
    }
}
