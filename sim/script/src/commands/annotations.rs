//! Commands that leave the cluster unchanged: marks, expectations, questions, goals and printing.
use super::ask::{ASK, compile_ask};
use super::look::{LOOK, compile_look};
use super::{NODE_ONLY, named, required, spec};
use crate::command::{Args, Command, Show};
use crate::lex::ParseResult;
use crate::run::{Allowed, Goal};
use crate::spec::{ArgType, CommandSpec};
use crate::value::Value;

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
    spec("ask", ASK, compile_ask)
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
