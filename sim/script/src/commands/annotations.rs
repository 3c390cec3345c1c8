//! Commands that leave the cluster unchanged: marks, expectations, questions, goals and printing.
use super::ask::{ASK, compile_ask};
use super::{NODE_ONLY, named, optional, required, spec};
use crate::command::{Args, Command, Show};
use crate::inspector_cue::DiagramCue;
use crate::inspector_cue::{CallSelector, InspectorCue};
use crate::lex::ParseResult;
use crate::run::{Allowed, Goal, SelectionCue};
use crate::spec::{ArgSpec, ArgType, CommandSpec};
use crate::value::Value;

/// The value of `tab` that hides the tabs.
const NO_TAB: &str = "none";

const TABS: &[&str] =
    &["calls", "message", "progress", "node", "quorum", "clients", "safety", NO_TAB];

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
    "storage",
];

/// The layers of the diagram and the controls that `hide` can hold back until a `show`.
const LAYERS: [&str; 13] = [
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
    "ready",
    "clients",
    "traffic",
];

const LOOK: &[ArgSpec] = &[
    optional("node", ArgType::Node, "the same node as before")
        .describe("the node to select; required if `follower` or `index` is given"),
    named("follower", ArgType::Node, "none")
        .describe("shows the selected node's `Progress` for this follower"),
    named("index", ArgType::Number("an index"), "none").describe("the log index to select"),
    named("tab", ArgType::Keyword(TABS), "no tab")
        .describe("the inspector tab to show under the diagram; `none` shows no tab, call or field"),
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
         `voters`, `election`, `progress`, `ready`, `clients`, `traffic`, `timeline`, `legend`, \
         `pace` or `sequence-diagram`; and the \
         evidence that it shows: `votes`, `stored`, `confirmed`, `running`, `removed`, \
         `rejections`, `timers`, `history`, `message`, `overlap`, `example` or `storage`",
    ),
    named("hide", ArgType::Choices, "none").describe("the layers and the evidence that the next card leaves out. Before the first card, it holds a layer back until a `show`"),
    named("since", ArgType::Name, "the previous card")
        .describe("the earlier mark or question from which the next card shows what has happened"),
];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("mark", &[required("name", ArgType::Name)], |args| Ok(Command::Mark(args.text("name"))))
        .describe("gives the current step a name")
        .example("mark elected"),
    spec(
        "expect",
        &[
            required("condition", ArgType::Predicate),
            named("for", ArgType::Duration, "checked once")
                .describe("runs for this long and checks the condition after every step"),
        ],
        |args| {
            let for_ms = args.number("for").unwrap_or(0);
            Ok(Command::Expect { condition: args.predicate("condition")?, for_ms })
        },
    )
    .describe("fails the script unless the condition holds")
    .example("expect committed(2) >= 5"),
    spec("print", &[required("value", ArgType::Expression)], compile_print)
        .describe("prints the value of an expression")
        .example("print progress(leader,3).match"),
    spec("raft-state", &[], |_| Ok(Command::Show(Show::State)))
        .describe("prints each node's role, term and leader")
        .example("raft-state"),
    spec("raft-log", NODE_ONLY, |args| Ok(Command::Show(Show::Log(args.node("node")))))
        .describe("prints a node's log")
        .example("raft-log 2"),
    spec("status", NODE_ONLY, |args| Ok(Command::Show(Show::Status(args.node("node")))))
        .describe("prints each `Progress` that the node keeps as leader")
        .example("status leader"),
    spec("messages", &[], |_| Ok(Command::Show(Show::Messages)))
        .describe("prints the messages in flight, with their ids")
        .example("messages"),
    spec("ask", ASK, |args| compile_ask(args).map(Command::Ask))
        .describe(
            "asks a question. The answer is an expression, an option, or a set such as `(1,3)`. A \
             `node` question accepts any node in the set; a `nodes` question requires the whole \
             set",
        )
        .example("ask who node answer=leader"),
    spec(
        "goal",
        &[
            required("condition", ArgType::Predicate),
            named("allow", ArgType::Choices, "neither")
                .describe("lets the student change Raft's `rules` or the cluster's `settings`"),
            named("for", ArgType::Duration, "one step is enough")
                .describe("how long the condition must hold continuously"),
        ],
        compile_goal,
    )
    .describe("sets a goal for the student to reach. An unmet goal does not stop the script")
    .example("goal violated(log-matching) allow=(rules)"),
    spec("look", LOOK, compile_look)
        .describe(
            "selects the node, entry or tab that a lesson shows from this point, without changing \
             the cluster",
        )
        .example("look 1 follower=3"),
];

fn compile_print(args: &Args<'_>) -> ParseResult<Command> {
    match args.statement.get("value") {
        Some(Value::Expression(value)) => Ok(Command::Print(value.clone())),
        _ => Err(args.incomplete("an expression")),
    }
}

/// Builds the cues that select a node and open a tab in the web app. Their lines and positions are
/// filled in later.
fn compile_look(args: &Args<'_>) -> ParseResult<Command> {
    let inspector = compile_inspector_cue(args)?.map(Box::new);
    let diagram = compile_diagram_cue(args)?.map(Box::new);
    let needs_node =
        inspector.is_none() && diagram.is_none() || args.has("follower") || args.has("index");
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
    Ok(Command::Look { selection, inspector, diagram })
}

/// Builds the cue for the arguments `show`, `hide` and `since`, if any of them is given.
fn compile_diagram_cue(args: &Args<'_>) -> ParseResult<Option<DiagramCue>> {
    let words = [&LAYERS[..], &EVIDENCE].concat();
    let (shown, hidden) =
        (compile_words(args, "show", &words)?, compile_words(args, "hide", &words)?);
    if hidden.iter().any(|word| shown.contains(word)) {
        return Err(args.invalid("hide", "words that `show` does not have"));
    }
    let since = args.has("since").then(|| args.text("since"));
    let is_given = !shown.is_empty() || !hidden.is_empty() || since.is_some();
    Ok(is_given.then_some(DiagramCue { line: 0, shown, hidden, since }))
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

/// Builds a goal, and fails if `allow=` has a word other than `rules` or `settings`. `line` and
/// `position` are 0 until the player runs the command.
fn compile_goal(args: &Args<'_>) -> ParseResult<Command> {
    let mut allowed = Allowed::default();
    if let Some(Value::Choices(words)) = args.statement.get("allow") {
        for word in words {
            match word.as_str() {
                "rules" => allowed.rules = true,
                "settings" => allowed.settings = true,
                _ => {
                    let expected = "`rules`, `settings` or `(rules,settings)`";
                    return Err(args.invalid("allow", expected));
                }
            }
        }
    }
    Ok(Command::Goal(Goal {
        line: 0,
        position: 0,
        condition: args.predicate("condition")?,
        allowed,
        for_ms: args.number("for").unwrap_or(0),
    }))
}
