//! The `look` command, which directs the pictures of a lesson.
use super::{ANY, named, optional};
use crate::command::{Args, Command};
use crate::inspector_cue::{CallSelector, DiagramCue, InspectorCue};
use crate::lex::ParseResult;
use crate::pattern::Pattern;
use crate::run::SelectionCue;
use crate::spec::{ArgSpec, ArgType};
use crate::subject_cue::SubjectCue;
use crate::value::{LEADER, Value};
use cluster::input::{MessageId, RequestId};

/// The value of `tab` that hides the tabs.
const NO_TAB: &str = "none";

const TABS: &[&str] = &[
    "network", "history", "calls", "message", "progress", "node", "quorum", "clients", "chart",
    "safety", NO_TAB,
];

/// The name of a diagram, which is also a word of `show`.
const STORAGE: &str = "storage";
const DIAGRAMS: &[&str] = &["logs", STORAGE, "backoff", "network"];
/// The evidence that `show` can add to a card, and that `hide` can remove.
const EVIDENCE: [&str; 12] = [
    "votes",
    "stored",
    "confirmed",
    "running",
    "removed",
    "rejections",
    "timers",
    "history",
    "message",
    "overlap",
    "example",
    STORAGE,
];

/// The layers of the diagram and the controls that `hide` can hold back until a `show`.
const LAYERS: [&str; 16] = [
    "committed",
    "applied",
    "state-machine",
    "voters",
    "election",
    "progress",
    "timeline",
    "legend",
    "pace",
    "sequence-diagram",
    "commands",
    "ready",
    "clients",
    "traffic",
    "evidence",
    "network",
];

pub(super) const LOOK: &[ArgSpec] = &[
    optional("node", ArgType::Node, "the same node as before")
        .describe("the node to select; required if `follower` or `index` is given"),
    named("follower", ArgType::Node, "none")
        .describe("shows the selected node's `Progress` for this follower"),
    named("index", ArgType::Number("an index"), "none").describe("the log index to select"),
    named("diagram", ArgType::Keyword(DIAGRAMS), "`logs`").describe(
        "the diagram of the next card, or the one in which a script opens; `show=(storage)` means \
         `diagram=storage`",
    ),
    named("focus-nodes", ArgType::Nodes, "chosen by the diagram")
        .describe("the nodes that this diagram draws in full"),
    named("tab", ArgType::Keyword(TABS), "no tab").describe(
        "the inspector tab to show under the diagram; `none` shows no tab, call or field",
    ),
    named("call", ArgType::Name, "none").describe(
        "the function call to show under the diagram, such as `MaybeDecrTo`, or `send:2` for the \
         step's second `send`",
    ),
    named("line", ArgType::Source, "the call's last change or condition")
        .describe("puts the cursor on the line of `call` that contains this text"),
    named("field", ArgType::Name, "none")
        .describe("the node's field to show on the card, such as `raftLog.unstable.offset`"),
    named("show", ArgType::Choices, "none").describe(
        "the layers that the next card is about: `committed`, `applied`, `state-machine`, \
         `voters`, `election`, `progress`, `ready`, `clients`, `traffic`, `evidence`, \
         `timeline`, `legend`, `pace`, `sequence-diagram`, `commands` or `network`; and the \
         evidence that it shows: `votes`, `stored`, `confirmed`, `running`, `removed`, \
         `rejections`, `timers`, `history`, `message`, `overlap`, `example` or `storage`",
    ),
    named("hide", ArgType::Choices, "none").describe(
        "the layers and the evidence that the next card leaves out. Before the first card, it \
         holds a layer back until a `show`. Outside a lesson, the next mark leaves out these \
         layers",
    ),
    named("since", ArgType::Name, "the previous card")
        .describe("the earlier mark or question from which the next card shows what has happened"),
    named("message", ArgType::MessageTypes, "chosen by the run")
        .describe("labels the message of this type that was last sent, delivered or lost"),
    named("from", ArgType::Node, ANY).describe("the sender of `message`"),
    named("to", ArgType::Node, ANY).describe("the receiver of `message`"),
    named("id", ArgType::Number("a message id"), ANY)
        .describe("the id of `message`, as printed by `messages`"),
    named("client", ArgType::Number("the number of a request"), "the waiting and the latest")
        .describe("shows the client of this request. Requests are numbered from 1"),
    named("value", ArgType::Expression, "those that have changed")
        .describe("marks the values that this expression reads, such as `committed(2)`"),
    named("outcome", ArgType::Name, "none").describe(
        "shows this step after the answer to that earlier question, instead of on the next card",
    ),
];

/// Builds the cues that select a node and open a tab in the web app. Their lines and positions are
/// filled in later.
pub(super) fn compile_look(args: &Args<'_>) -> ParseResult<Command> {
    let inspector = compile_inspector_cue(args)?.map(Box::new);
    let diagram = compile_diagram_cue(args)?.map(Box::new);
    let subject = compile_subject_cue(args)?.map(Box::new);
    let has_cue = inspector.is_some() || diagram.is_some() || subject.is_some();
    let needs_node = !has_cue || args.has("follower") || args.has("index");
    if needs_node && !args.has("node") {
        return Err(args.incomplete(ArgType::Node.expected()));
    }
    let selection = args.number("node").map(|node| SelectionCue {
        line: 0,
        position: 0,
        node,
        follower: args.number("follower"),
        index: args.number("index"),
    });
    Ok(Command::Look { selection, inspector, diagram, subject })
}

/// Builds the cue for the arguments `diagram`, `focus-nodes`, `show`, `hide` and `since`, if any of
/// them is given.
fn compile_diagram_cue(args: &Args<'_>) -> ParseResult<Option<DiagramCue>> {
    let words = [&LAYERS[..], &EVIDENCE].concat();
    let (mut shown, hidden) =
        (compile_words(args, "show", &words)?, compile_words(args, "hide", &words)?);
    let diagram = match (args.keyword("diagram"), shown.contains(&STORAGE)) {
        (None | Some(STORAGE), true) => Some(STORAGE),
        (Some(_), true) => return Err(args.invalid("diagram", "`storage`, which `show` has")),
        (diagram, false) => {
            shown.extend(diagram.filter(|name| *name == STORAGE));
            diagram
        }
    };
    let focus = args.nodes("focus-nodes");
    for &node in &focus {
        args.scope.check_node(args.statement.value_offset("focus-nodes", 0), node)?;
    }
    if hidden.iter().any(|word| shown.contains(word)) {
        return Err(args.invalid("hide", "words that `show` does not have"));
    }
    let since = args.has("since").then(|| args.text("since"));
    let cue = DiagramCue { line: 0, diagram, focus, shown, hidden, since };
    Ok((cue != DiagramCue::default()).then_some(cue))
}

/// Returns the words of an argument, each of which must be one of `known`.
fn compile_words(
    args: &Args<'_>,
    name: &'static str,
    known: &[&'static str],
) -> ParseResult<Vec<&'static str>> {
    let Some(Value::Choices(words)) = args.statement.get(name) else {
        return Ok(Vec::new());
    };
    let unknown = || args.invalid(name, format!("some of ({})", known.join(",")));
    words
        .iter()
        .map(|word| known.iter().copied().find(|it| it == word).ok_or_else(unknown))
        .collect()
}

/// Builds the cue for the arguments `tab`, `call`, `line` and `field`, if any of them is given.
fn compile_inspector_cue(args: &Args<'_>) -> ParseResult<Option<InspectorCue>> {
    let invalid_call = || args.invalid("call", "a function such as MaybeDecrTo or send:2");
    let parse_call = || CallSelector::parse(&args.text("call")).ok_or_else(invalid_call);
    let call = args.has("call").then(parse_call).transpose()?;
    let quote = args.has("line").then(|| args.text("line").trim().to_owned());
    if quote.is_some() && call.is_none() {
        return Err(args.incomplete("`call=`, which names the function that `line` quotes"));
    }
    if quote.as_deref() == Some("") {
        return Err(args.invalid("line", ArgType::Source.expected()));
    }
    let field = args.has("field").then(|| args.text("field").to_string());
    let tab = match (args.keyword("tab"), &call, &field) {
        (None, None, None) => return Ok(None),
        (Some(NO_TAB), None, None) => None,
        (Some(NO_TAB), ..) => {
            return Err(
                args.invalid("tab", "another tab, because `none` hides the call and the field")
            );
        }
        (Some(tab), ..) => Some(tab),
        (None, Some(_), _) => Some("calls"),
        (None, None, Some(_)) => Some("node"),
    };
    let is_tab_named = args.has("tab");
    Ok(Some(InspectorCue {
        line: 0,
        position: 0,
        node: None,
        tab,
        is_tab_named,
        call,
        quote,
        field,
    }))
}

/// Builds the cue for the arguments `message`, `client`, `value` and `outcome`, if any is given.
fn compile_subject_cue(args: &Args<'_>) -> ParseResult<Option<SubjectCue>> {
    let cue = SubjectCue {
        line: 0,
        position: 0,
        message: compile_message(args)?,
        request: args.number("client").map(RequestId),
        value: match args.statement.get("value") {
            Some(Value::Expression(value)) => Some(value.clone()),
            _ => None,
        },
        outcome: args.has("outcome").then(|| args.text("outcome")),
    };
    let is_given = ["message", "client", "value", "outcome"].iter().any(|name| args.has(name));
    Ok(is_given.then_some(cue))
}

fn compile_message(args: &Args<'_>) -> ParseResult<Option<Pattern>> {
    let Some(Value::MessageTypes(kinds)) = args.statement.get("message") else {
        if ["from", "to", "id"].iter().any(|name| args.has(name)) {
            return Err(args.incomplete("`message=`, which names the type of the message"));
        }
        return Ok(None);
    };
    // The message might be older than the present leader.
    if let Some(name) = ["from", "to"].into_iter().find(|name| args.node(name) == LEADER) {
        return Err(args.invalid(name, "a node id instead of `leader`"));
    }
    Ok(Some(Pattern {
        id: args.number("id").map(MessageId),
        from: args.nodes("from"),
        to: args.nodes("to"),
        kinds: kinds.clone(),
        ..Pattern::default()
    }))
}
