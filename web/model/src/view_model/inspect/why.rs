//! The Why panel: a value, the step that set it, its causes, and what it is waiting for.

mod heading;
mod message_text;

pub use heading::{HeadingVm, heading};

use super::calls::values::value_text;
use crate::action::{Action, Direction, Why};
use crate::i18n::{args, keys};
use crate::store::base::prefs::Depth;
use crate::store::inspector::follow::selected_entry;
use crate::view_model::network::route::{RouteVm, route};
use crate::view_model::{Scene, labels};
use causes::calls::{FunctionText, call_name, is_host_function};
use causes::why::{Answer, Assignment, Ending, Reading, Relevance, Row};
use cluster::event::{Event, NodeEvent};
use cluster::view::MessageView;
use diagram::MessageStyle;
use diagram::context::traffic::MessageState;
use diagram::style::{Hue, hue};
use narration::Report;
use narration::rich_text::plain;
use narration::why::Waiting;
use raft_core::StateType;

pub use causes::why::{Variable, Watch};

/// The maximum length of a message's label, so that it fits on one line. Fields are omitted until
/// the label is short enough.
const MAX_MESSAGE_CHARS: usize = 44;

/// The content of the Why panel.
#[derive(Clone, Debug, PartialEq)]
pub struct WhyVm {
    pub title: String,
    /// The node that the value belongs to or, for a `Progress` field, the leader and the follower.
    pub owner: String,
    pub earlier: AdjacentVm,
    pub later: AdjacentVm,
    /// What has set the value. It is the first sentence of `chain`.
    pub change: Option<ReasonVm>,
    /// Whether the user has asked for `chain`, `conditions`, `note` and `next`.
    pub shows_chain: bool,
    /// What the value is waiting for, if anything.
    pub wait: Option<ReasonVm>,
    /// Whether `wait` is shown before `change`, because it is the reason that holds now: the
    /// headline is about it, or it keeps a `Progress` in its state.
    pub is_wait_first: bool,
    /// A sentence for each awaited message that was lost or did not bring the awaited result, with
    /// the step at which that happened.
    pub endings: Vec<String>,
    /// The label of the button that follows the entry through the source.
    pub follow: Option<String>,
    /// The step that changed the value, followed by the steps that caused it, latest first.
    pub chain: Vec<RowVm>,
    /// Whether the chain has more causes than it shows.
    pub has_more: bool,
    /// Earlier steps that made the change possible without triggering it, such as the end of a
    /// network fault.
    pub conditions: Vec<RowVm>,
    /// A note that says why the chain of causes does not go back to a tick or an action.
    pub note: Option<String>,
    /// The first message that the selected row queued.
    pub next: Option<MessageVm>,
    /// A status text, while the search for causes or adjacent changes is still running.
    pub progress: Option<String>,
}

/// A sentence about something that has happened or is still awaited, and the reason for it.
#[derive(Clone, Debug, PartialEq)]
pub struct ReasonVm {
    pub sentence: String,
    /// Empty if no reason is shown.
    pub reason: String,
}

/// The button that goes to the previous or the next change of the value.
#[derive(Clone, Debug, PartialEq)]
pub struct AdjacentVm {
    pub label: String,
    /// `None` if no such change is known.
    pub action: Option<Action>,
}

/// A row of the Why panel, which describes one step.
#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    /// `None` for an action that concerns no single node.
    pub node: Option<DiscVm>,
    pub function: Option<&'static str>,
    pub is_host: bool,
    pub line: Option<LineVm>,
    /// `None` if the row would say nothing beyond the name of its function.
    pub text: Option<ReasonVm>,
    pub time: String,
    pub is_selected: bool,
    pub action: Action,
    /// The message from the row below that led to this one.
    pub message: Option<MessageVm>,
}

/// The circle that shows a row's node.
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
    /// The route of the message. `None` unless the message belongs to the selected row.
    pub route: Option<RouteVm>,
}

/// Builds the Why panel.
pub fn why(scene: Scene, answer: &Answer) -> WhyVm {
    let (mut chain, mut conditions) = (Vec::new(), Vec::new());
    for (at, it) in answer.rows.iter().enumerate() {
        if it.relevance.is_chained() {
            chain.push(row(scene, answer, at));
        } else {
            conditions.push(row(scene, answer, at));
        }
    }
    let note = match answer.ending {
        Some(Ending::Complete) if answer.change.is_none() => Some(keys::WHY_UNCHANGED),
        Some(Ending::Unrecorded) if scene.lab().recording().is_some() => Some(keys::WHY_TRACE),
        Some(Ending::Unrecorded) => Some(keys::WHY_UNRECORDED),
        _ => None,
    };
    let progress = match answer.ending {
        _ if answer.is_finished() => None,
        None => Some(keys::WHY_FOLLOWING),
        Some(_) => Some(keys::WHY_SEARCHING),
    };
    let (node, waiting) = (answer.watch.node, answer.waiting(scene.depth));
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
        wait: waiting.map(|it| ReasonVm {
            sentence: it.report.headline_text(scene.locale),
            reason: plain(&it.report.render_reasons(scene.locale)),
        }),
        is_wait_first: matches!(answer.watch.variable, Variable::State(_))
            || answer.is_wait_narrated(scene.depth),
        change: chain.iter().find_map(|row| row.text.clone()),
        shows_chain: scene.run.panels.shows_why_chain,
        endings: waiting.map_or(Vec::new(), |it| endings(scene, it)),
        follow: selected_entry(scene.run).map(|it| super::source::follow::label(scene, &it)),
        chain,
        has_more: answer.ending == Some(Ending::Cut),
        conditions,
        note: note.map(|key| scene.text(key)),
        next: answer.departure.as_ref().map(|departure| {
            let vm = message(scene, &departure.message, false);
            MessageVm {
                text: format!("{} → {}", vm.text, labels::node(departure.message.to)),
                route: Some(route(scene, departure)),
                ..vm
            }
        }),
        progress: progress.map(|key| scene.text(key)),
    }
}

fn endings(scene: Scene, waiting: &Waiting) -> Vec<String> {
    let text = |it: &narration::why::Ending| {
        let step = scene.fill(keys::STORY_AT_STEP, args![position = it.position]);
        step + &plain(&it.report.render_report(scene.locale))
    };
    waiting.endings.iter().map(text).collect()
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
    let name = if scene.depth == Depth::Etcd { etcd } else { paper };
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
        Direction::Previous => (&answer.earlier, [keys::WHY_EARLIER, keys::WHY_EARLIER_VALUE]),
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
    let is_selected = at == answer.selected;
    let cause = answer.rows.get(at + 1).filter(|it| matches!(it.relevance, Relevance::Cause(_)));
    let arrival = answer.arrival.as_ref().filter(|_| is_selected);
    RowVm {
        node: disc(row),
        function,
        is_host: function.is_some_and(is_host_function),
        line: line(scene, answer, row),
        text: text(scene, answer, at),
        time: time(scene, row),
        is_selected,
        action: Why::Row(at).into(),
        message: cause.and_then(|cause| cause.message.as_ref()).map(|it| MessageVm {
            route: arrival.map(|arrival| route(scene, arrival)),
            ..message(scene, it, raises_term(row, it))
        }),
    }
}

/// Returns the step number of a row, which URLs and the CLI use, and its time if a clock is
/// running.
fn time(scene: Scene, row: &Row) -> String {
    let step = scene.fill(keys::TIME_STEP_NUMBER, args![position = row.effect.position]);
    match row.lab.now_ms() {
        0 => step,
        ms => format!("{step} · {}", labels::time(ms)),
    }
}

/// Returns a row's sentence. The reason follows if the row set the value or is selected.
fn text(scene: Scene, answer: &Answer, at: usize) -> Option<ReasonVm> {
    let (row, Watch { node, variable }) = (&answer.rows[at], answer.watch);
    let step = narration::why::Step {
        before: &row.before,
        after: &row.lab,
        events: &row.step.events,
        depth: scene.depth,
    };
    let sets_value = row.relevance.sets_value();
    let explanation = match &row.message {
        _ if sets_value => step.explain_value(node, variable),
        Some(message) => step.explain_message(row.effect.node, message),
        None => step.explain(),
    };
    let sentence = |it: Report| it.headline_text(scene.locale);
    let reason = match row.relevance {
        Relevance::EndOfFault(flight) => {
            step.explain_link(flight.kind, flight.from, flight.to).map(sentence)?
        }
        Relevance::FirstAppend(index) => {
            step.explain_creation(row.effect.node, index).map(sentence)?
        }
        _ if sets_value || at == answer.selected => plain(&explanation.render_reason(scene.locale)),
        _ => String::new(),
    };
    let is_notable = explanation.report.notable_headline().is_some();
    (sets_value || is_notable || row.named_call().is_none())
        .then(|| ReasonVm { sentence: explanation.report.headline_text(scene.locale), reason })
}

/// Returns whether `message` made its receiver adopt a later term in the step of `row`.
fn raises_term(row: &Row, message: &MessageView) -> bool {
    row.step.events.iter().any(|event| {
        matches!(event, Event::Node(NodeEvent::TermChanged { node, to, .. })
            if (*node, *to) == (message.to, message.term))
    })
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

fn line(scene: Scene, answer: &Answer, row: &Row) -> Option<LineVm> {
    let (call, line, change) = (row.named_call()?, row.line()?, answer.change.as_ref()?);
    let mut lines = FunctionText::for_call(call).into_iter().flat_map(FunctionText::lines);
    let code = lines.find(|(number, _)| *number == line);
    let file = call.function.file.rsplit(['/', '\\']).next()?;
    let [before, after] = match &row.relevance {
        Relevance::Change(Some(Assignment { values: Some(values), .. })) => {
            values.each_ref().map(value_text)
        }
        _ => [&change.before, &change.after].map(|it| reading(scene, it)),
    };
    Some(LineVm {
        place: format!("{file}:{line}"),
        code: code.map_or("", |(_, code)| code.trim()),
        change: format!("{before} → {after}"),
    })
}

fn message(scene: Scene, message: &MessageView, shows_term: bool) -> MessageVm {
    let term = match scene.depth {
        Depth::Etcd => format!(" Term {}", message.term),
        Depth::Paper => format!(" term {}", message.term),
    };
    let texts = message_text::texts(scene.locale, scene.depth, message).into_iter();
    let mut texts = texts.map(|text| {
        let lacks_term = shows_term && !text.contains(&term);
        if lacks_term { text + &term } else { text }
    });
    let text = texts.find(|text| text.chars().count() <= MAX_MESSAGE_CHARS);
    MessageVm {
        text: text.unwrap_or_else(|| labels::message_name(scene.locale, scene.depth, message.kind)),
        style: MessageStyle::of(message, MessageState::Delivered),
        route: None,
    }
}
