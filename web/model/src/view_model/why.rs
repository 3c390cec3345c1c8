//! The Why panel: a value, the step that set it, and the chain of its causes.

use super::calls::values::value_text;
use super::logs::{MessageStyle, message_text};
use super::route::{RouteVm, route};
use super::style::{Hue, hue};
use super::{Scene, labels};
use crate::action::{Action, Direction, Why};
use crate::i18n::{args, keys};
use crate::store::prefs::Depth;
use analysis::calls::{FunctionText, call_name, is_stand_in};
use analysis::why::{Answer, Assignment, Ending, Reading, Relevance, Row};
use cluster::view::MessageView;
use raft_core::{MessageType, StateType};

pub use analysis::why::{Variable, Watch};

/// A message has fewer fields if its label would be longer, so that it fits on one line.
const MAX_MESSAGE_CHARS: usize = 44;

/// The content of the Why panel.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyVm {
    pub title: String,
    /// Whose value it is.
    pub owner: String,
    pub earlier: AdjacentVm,
    pub later: AdjacentVm,
    /// The change and its causes.
    pub chain: Vec<RowVm>,
    /// Whether the chain has more causes than it shows.
    pub has_more: bool,
    /// The steps that the chain needed, although they did not trigger it.
    pub conditions: Vec<RowVm>,
    /// Says why the chain ends without a tick or an action.
    pub note: Option<String>,
    /// The first message that the selected row queued.
    pub next: Option<MessageVm>,
    /// Says what is still being worked out.
    pub progress: Option<String>,
}

/// The button for an adjacent change.
#[derive(Clone, Debug, PartialEq)]
pub struct AdjacentVm {
    pub label: String,
    /// `None` if no such change is known.
    pub action: Option<Action>,
}

/// A step of the answer.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    /// `None` for an action that concerns no single node.
    pub node: Option<DiscVm>,
    pub function: Option<&'static str>,
    pub is_stand_in: bool,
    pub line: Option<LineVm>,
    /// The step's headline, and a sentence that says why a condition matters.
    pub sentences: Vec<String>,
    pub time: String,
    pub is_selected: bool,
    pub action: Action,
    /// The message from the row below that led to this one.
    pub message: Option<MessageVm>,
}

/// The node of a row.
#[derive(Clone, Debug, PartialEq)]
pub struct DiscVm {
    pub name: String,
    pub hue: Hue,
    pub is_leader: bool,
}

/// The line that assigned the value.
#[derive(Clone, Debug, PartialEq)]
pub struct LineVm {
    /// The file and the line number.
    pub place: String,
    /// Empty until the source is fetched.
    pub code: &'static str,
    pub change: String,
}

/// A message between two rows.
#[derive(Clone, Debug, PartialEq)]
pub struct MessageVm {
    pub text: String,
    pub style: MessageStyle,
    pub hue: Hue,
    /// Only the selected row's messages have a route.
    pub route: Option<RouteVm>,
}

/// Builds the Why panel.
pub fn why(scene: Scene, answer: &Answer) -> WhyVm {
    let rows =
        (0..answer.rows.len()).map(|at| (&answer.rows[at].relevance, row(scene, answer, at)));
    let (mut chain, mut conditions) = (Vec::new(), Vec::new());
    for (relevance, row) in rows {
        match relevance {
            Relevance::Change(_) | Relevance::Cause(_) => chain.push(row),
            Relevance::EndOfFault(_) | Relevance::FirstAppend(_) => conditions.push(row),
        }
    }
    let note = match answer.ending {
        Some(Ending::Complete) if chain.is_empty() => Some(keys::WHY_UNCHANGED),
        Some(Ending::Unrecorded) if scene.lab().recording().is_some() => Some(keys::WHY_TRACE),
        Some(Ending::Unrecorded) => Some(keys::WHY_UNRECORDED),
        _ => None,
    };
    let progress = match answer.ending {
        _ if answer.is_finished() => None,
        None => Some(keys::WHY_FOLLOWING),
        Some(_) => Some(keys::WHY_SEARCHING),
    };
    let node = answer.watch.node;
    WhyVm {
        title: title(scene, answer),
        owner: match answer.watch.follower() {
            Some(follower) => {
                scene.fill(keys::PICTURE_PROGRESS_FOR, args![leader = node, follower])
            }
            None => scene.fill(keys::WHY_ON_NODE, args![node]),
        },
        earlier: adjacent(scene, answer, Direction::Previous),
        later: adjacent(scene, answer, Direction::Next),
        chain,
        has_more: answer.ending == Some(Ending::Cut),
        conditions,
        note: note.map(|key| scene.text(key)),
        next: answer.departure.as_ref().map(|departure| {
            let vm = message(scene, &departure.message);
            MessageVm {
                text: format!("{} → {}", vm.text, labels::node(departure.message.to)),
                route: Some(route(scene, departure)),
                ..vm
            }
        }),
        progress: progress.map(|key| scene.text(key)),
    }
}

fn title(scene: Scene, answer: &Answer) -> String {
    let value = reading(scene, &answer.value);
    let [etcd, paper] = match answer.watch.variable {
        Variable::Role => return scene.fill(keys::WHY_TITLE_ROLE, args![value]),
        Variable::Term => return scene.fill(keys::WHY_TITLE_TERM, args![value]),
        Variable::Entry(index) => return scene.fill(keys::WHY_TITLE_ENTRY, args![index, value]),
        Variable::Committed => ["committed", "commitIndex"],
        Variable::Applied => ["applied"; 2],
        Variable::LastApplied => ["appliedIndex", "lastApplied"],
        Variable::Match(_) => ["Match", "matchIndex"],
        Variable::Next(_) => ["Next", "nextIndex"],
        Variable::State(_) => ["State"; 2],
    };
    let name = if scene.depth == Depth::Etcd {
        etcd
    } else {
        paper
    };
    scene.fill(keys::WHY_TITLE, args![name, value])
}

fn reading(scene: Scene, reading: &Reading) -> String {
    match reading {
        Reading::Absent => scene.text(keys::WHY_ABSENT),
        Reading::Role(name) => scene.text(*name),
        Reading::Number(number) => number.to_string(),
        Reading::Entry(term) => scene.fill(keys::WHY_OF_TERM, args![term]),
        Reading::Compacted => scene.text(keys::WHY_COMPACTED),
        Reading::State(state) => labels::progress_state(*state).to_owned(),
    }
}

fn adjacent(scene: Scene, answer: &Answer, direction: Direction) -> AdjacentVm {
    let (change, [bare, with_value]) = match direction {
        Direction::Previous => (
            &answer.earlier,
            [keys::WHY_EARLIER, keys::WHY_EARLIER_VALUE],
        ),
        Direction::Next => (&answer.later, [keys::WHY_LATER, keys::WHY_LATER_VALUE]),
    };
    AdjacentVm {
        label: match change {
            Some(change) => scene.fill(with_value, args![value = reading(scene, &change.after)]),
            None => scene.text(bare),
        },
        action: change.as_ref().map(|_| Why::Adjacent(direction).into()),
    }
}

fn row(scene: Scene, answer: &Answer, at: usize) -> RowVm {
    let row = &answer.rows[at];
    let function = row.named_call().map(call_name);
    let line = match &row.relevance {
        Relevance::Change(Some(assignment)) => line(scene, answer, row, assignment),
        _ => None,
    };
    let description = story::describe_step(&row.lab, &row.step.events, scene.depth);
    let is_notable = line.is_none() && description.notable_headline().is_some();
    let headline =
        (is_notable || function.is_none()).then(|| description.headline_text(scene.locale));
    let condition = match row.relevance {
        Relevance::EndOfFault(flight) => {
            let (kind, from, to) = (
                labels::message(scene.depth, flight.kind),
                flight.from,
                flight.to,
            );
            Some(scene.fill(keys::WHY_NEEDED_LINK, args![kind, from, to]))
        }
        Relevance::FirstAppend(index) => Some(scene.fill(keys::WHY_FIRST_APPEND, args![index])),
        Relevance::Change(_) | Relevance::Cause(_) => None,
    };
    let is_selected = at == answer.selected;
    let cause = answer
        .rows
        .get(at + 1)
        .filter(|it| matches!(it.relevance, Relevance::Cause(_)));
    let arrival = answer.arrival.as_ref().filter(|_| is_selected);
    RowVm {
        node: disc(row),
        function,
        is_stand_in: function.is_some_and(is_stand_in),
        line,
        sentences: headline.into_iter().chain(condition).collect(),
        time: scene.moment(row.effect.position, row.lab.now_ms()),
        is_selected,
        action: Why::Row(at).into(),
        message: cause
            .and_then(|cause| cause.message.as_ref())
            .map(|it| MessageVm {
                route: arrival.map(|arrival| route(scene, arrival)),
                ..message(scene, it)
            }),
    }
}

fn disc(row: &Row) -> Option<DiscVm> {
    if matches!(row.relevance, Relevance::EndOfFault(_)) {
        return None;
    }
    let mut nodes = row.lab.node_summaries().into_iter();
    let node = nodes.find(|node| node.id == row.effect.node)?;
    Some(DiscVm {
        name: labels::node(node.id),
        hue: hue(node.term),
        is_leader: node.role == StateType::Leader,
    })
}

fn line(scene: Scene, answer: &Answer, row: &Row, assignment: &Assignment) -> Option<LineVm> {
    let (call, change) = (row.named_call()?, answer.change.as_ref()?);
    let mut lines = FunctionText::for_call(call)
        .into_iter()
        .flat_map(FunctionText::lines);
    let code = lines.find(|(number, _)| *number == assignment.line);
    let file = call.function.file.rsplit(['/', '\\']).next()?;
    let [before, after] = match &assignment.values {
        Some(values) => values.each_ref().map(value_text),
        None => [&change.before, &change.after].map(|it| reading(scene, it)),
    };
    Some(LineVm {
        place: format!("{file}:{}", assignment.line),
        code: code.map_or("", |(_, code)| code.trim()),
        change: format!("{before} → {after}"),
    })
}

fn message(scene: Scene, message: &MessageView) -> MessageVm {
    let mut texts = message_text::texts(scene.depth, message, false).into_iter();
    let text = texts.find(|text| text.chars().count() <= MAX_MESSAGE_CHARS);
    MessageVm {
        text: text.unwrap_or_else(|| labels::message(scene.depth, message.kind)),
        style: match message.kind {
            _ if message.reject => MessageStyle::Rejection,
            MessageType::MsgHeartbeat => MessageStyle::Heartbeat,
            kind if kind.is_response() => MessageStyle::Response,
            _ => MessageStyle::Request,
        },
        hue: hue(message.term),
        route: None,
    }
}
