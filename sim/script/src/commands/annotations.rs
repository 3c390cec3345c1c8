//! Commands that leave the cluster unchanged: marks, expectations, questions, goals and printing.
use super::{NODE, NODE_ONLY, arg, named, required, spec};
use crate::AnswerKind;
use crate::command::{Args, Command, Show};
use crate::lex::ParseResult;
use crate::run::{Allowed, Goal, Question, SelectionCue};
use crate::scope::MarkRequirement;
use crate::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;

const ASK: &[ArgSpec] = &[
    required("id", ArgType::Name),
    required(
        "kind",
        ArgType::Keyword(&["choice", "number", "node", "index"]),
    ),
    named("options", ArgType::Choices, "a choice needs them").describe("what can be chosen"),
    arg("answer", ArgType::Expression, ArgSyntax::Named, None),
    named("at", ArgType::Name, "here")
        .describe("the mark at which the expression is evaluated; it may be set further down"),
];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("mark", &[required("name", ArgType::Name)], |args| {
        Ok(Command::Mark(args.text("name")))
    })
    .describe("names this moment of the run")
    .example("mark elected"),
    spec(
        "expect",
        &[
            required("condition", ArgType::Predicate),
            named("for", ArgType::Duration, "now")
                .describe("lets so much time pass; the condition has to hold throughout"),
        ],
        |args| {
            let for_ms = args.number("for").unwrap_or(0);
            Ok(Command::Expect {
                condition: args.predicate("condition")?,
                for_ms,
            })
        },
    )
    .describe("the script fails here unless the condition holds")
    .example("expect committed(2) >= 5"),
    spec(
        "print",
        &[required("value", ArgType::Expression)],
        compile_print,
    )
    .describe("prints the value of an expression")
    .example("print progress(leader,3).match"),
    spec("raft-state", &[], |_| Ok(Command::Show(Show::State)))
        .describe("prints the role, the term and the leader of every node")
        .example("raft-state"),
    spec("raft-log", NODE_ONLY, |args| {
        Ok(Command::Show(Show::Log(args.node("node"))))
    })
    .describe("prints the log of a node")
    .example("raft-log 2"),
    spec("status", NODE_ONLY, |args| {
        Ok(Command::Show(Show::Status(args.node("node"))))
    })
    .describe("prints what a leader believes of the others")
    .example("status leader"),
    spec("messages", &[], |_| Ok(Command::Show(Show::Messages)))
        .describe("prints the messages in flight, with their numbers")
        .example("messages"),
    spec("ask", ASK, |args| compile_ask(args).map(Command::Ask))
        .describe("a question, whose answer is the value of the expression")
        .example("ask who node answer=leader"),
    spec(
        "goal",
        &[
            required("condition", ArgType::Predicate),
            named("allow", ArgType::Choices, "neither").describe(
                "what else may be changed on the way: `rules` of raft, `settings` of the cluster",
            ),
            named("for", ArgType::Duration, "a moment is enough")
                .describe("how long the condition has to hold without a break"),
        ],
        compile_goal,
    )
    .describe(
        "a condition to reach from here on, in a challenge by a person. The script goes \
         on, and does not fail if it is never reached",
    )
    .example("goal violated(log-matching) allow=(rules)"),
    spec(
        "look",
        &[
            NODE,
            named("follower", ArgType::Node, "none")
                .describe("a follower: what the node believes of it"),
            named("index", ArgType::Number("an index"), "none").describe("an index of its log"),
        ],
        compile_look,
    )
    .describe("the page shows this node from here on; nothing changes in the cluster")
    .example("look 1 follower=3"),
];

fn compile_print(args: &Args<'_>) -> ParseResult<Command> {
    match args.statement.get("value") {
        Some(Value::Expression(value)) => Ok(Command::Print(value.clone())),
        _ => Err(args.incomplete("an expression")),
    }
}

/// Builds the cue that selects a node in the web app, and optionally a follower and a log index.
/// `line` and `position` are 0 until the player runs the command.
fn compile_look(args: &Args<'_>) -> ParseResult<Command> {
    Ok(Command::Look(SelectionCue {
        line: 0,
        position: 0,
        node: args.node("node"),
        follower: args.number("follower"),
        index: args.number("index"),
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
                    let expected = "rules, settings or both: (rules,settings)";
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

/// Builds a question and checks that its options and answer fit its kind. Records the mark in `at=`
/// in the scope.
fn compile_ask(args: &Args<'_>) -> ParseResult<Question> {
    let options = match args.statement.get("options") {
        Some(Value::Choices(options)) => options.clone(),
        _ => Vec::new(),
    };
    let kind = match args.keyword("kind") {
        Some("choice") if options.len() < 2 => {
            let expected = "two options or more, such as options=(yes,no)";
            return Err(args.invalid("options", expected));
        }
        Some("choice") => AnswerKind::Choice(options),
        _ if !options.is_empty() => {
            return Err(args.invalid("options", "no options: only a choice has them"));
        }
        Some("number") => AnswerKind::Number,
        Some("node") => AnswerKind::Node,
        _ => AnswerKind::Index,
    };
    let Some(Value::Expression(answer)) = args.statement.get("answer") else {
        return Err(args.incomplete("answer=EXPRESSION"));
    };
    if !kind.accepts(answer.kind()) {
        let expected = format!(
            "an answer that is {}, not {}",
            kind.expected(),
            answer.kind().expected()
        );
        return Err(args.invalid("answer", expected));
    }
    if args.has("at") {
        let offset = args.statement.value_offset("at", 0);
        args.scope
            .record_mark_use(offset, &args.text("at"), MarkRequirement::DefinedAnywhere);
    }
    Ok(Question {
        line: 0,
        position: 0,
        right: None,
        id: args.text("id"),
        kind,
        answer: answer.clone(),
        at: args.statement.get("at").map(|_| args.text("at")),
    })
}
