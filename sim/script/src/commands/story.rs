//! Commands that leave the cluster unchanged: marks, expectations, questions, goals and printing.
use super::{JUST_NODE, NODE, arg, at, named, row};
use crate::AnswerKind;
use crate::command::{Args, Command, Show};
use crate::lex::Parsed;
use crate::run::{Allowed, Ask, Goal, Look};
use crate::scope::Need;
use crate::table::{Arg, Form, Kind, Row};
use crate::value::Value;

const ASK: &[Arg] = &[
    at("id", Kind::Name),
    at("kind", Kind::Word(&["choice", "number", "node", "index"])),
    named("options", Kind::Choices, "a choice needs them").means("what can be chosen"),
    arg("answer", Kind::Expression, Form::Named, None),
    named("at", Kind::Name, "here")
        .means("the mark at which the expression is evaluated; it may be set further down"),
];

pub(super) const ROWS: &[Row] = &[
    row("mark", &[at("name", Kind::Name)], |args| {
        Ok(Command::Mark(args.text("name")))
    })
    .means("names this moment of the run")
    .example("mark elected"),
    row(
        "expect",
        &[
            at("condition", Kind::Predicate),
            named("for", Kind::Duration, "now")
                .means("lets so much time pass; the condition has to hold throughout"),
        ],
        |args| {
            let for_ms = args.number("for").unwrap_or(0);
            Ok(Command::Expect(args.predicate("condition")?, for_ms))
        },
    )
    .means("the script fails here unless the condition holds")
    .example("expect committed(2) >= 5"),
    row("print", &[at("value", Kind::Expression)], print)
        .means("prints the value of an expression")
        .example("print progress(leader,3).match"),
    row("raft-state", &[], |_| Ok(Command::Show(Show::State)))
        .means("prints the role, the term and the leader of every node")
        .example("raft-state"),
    row("raft-log", JUST_NODE, |args| {
        Ok(Command::Show(Show::Log(args.node("node"))))
    })
    .means("prints the log of a node")
    .example("raft-log 2"),
    row("status", JUST_NODE, |args| {
        Ok(Command::Show(Show::Status(args.node("node"))))
    })
    .means("prints what a leader believes of the others")
    .example("status leader"),
    row("messages", &[], |_| Ok(Command::Show(Show::Messages)))
        .means("prints the messages in flight, with their numbers")
        .example("messages"),
    row("ask", ASK, |args| ask(args).map(Command::Ask))
        .means("a question, whose answer is the value of the expression")
        .example("ask who node answer=leader"),
    row(
        "goal",
        &[
            at("condition", Kind::Predicate),
            named("allow", Kind::Choices, "neither").means(
                "what else may be changed on the way: `rules` of raft, `settings` of the cluster",
            ),
            named("for", Kind::Duration, "a moment is enough")
                .means("how long the condition has to hold without a break"),
        ],
        goal,
    )
    .means(
        "a condition to reach from here on, in a challenge by a person. The script goes \
         on, and does not fail if it is never reached",
    )
    .example("goal violated(log-matching) allow=(rules)"),
    row(
        "look",
        &[
            NODE,
            named("follower", Kind::Node, "none").means("a follower: what the node believes of it"),
            named("index", Kind::Number("an index"), "none").means("an index of its log"),
        ],
        look,
    )
    .means("the page shows this node from here on; nothing changes in the cluster")
    .example("look 1 follower=3"),
];

fn print(args: &Args<'_>) -> Parsed<Command> {
    match args.statement.get("value") {
        Some(Value::Expression(value)) => Ok(Command::Print(value.clone())),
        _ => Err(args.incomplete("an expression")),
    }
}

fn look(args: &Args<'_>) -> Parsed<Command> {
    Ok(Command::Look(Look {
        line: 0,
        position: 0,
        node: args.node("node"),
        follower: args.number("follower"),
        index: args.number("index"),
    }))
}

fn goal(args: &Args<'_>) -> Parsed<Command> {
    let mut allowed = Allowed::default();
    if let Some(Value::Choices(words)) = args.statement.get("allow") {
        for word in words {
            match word.as_str() {
                "rules" => allowed.rules = true,
                "settings" => allowed.settings = true,
                _ => {
                    let expected = "rules, settings or both: (rules,settings)";
                    return Err(args.wrong("allow", expected));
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

fn ask(args: &Args<'_>) -> Parsed<Ask> {
    let options = match args.statement.get("options") {
        Some(Value::Choices(options)) => options.clone(),
        _ => Vec::new(),
    };
    let kind = match args.word("kind") {
        Some("choice") if options.len() < 2 => {
            let expected = "two options or more, such as options=(yes,no)";
            return Err(args.wrong("options", expected));
        }
        Some("choice") => AnswerKind::Choice(options),
        _ if !options.is_empty() => {
            return Err(args.wrong("options", "no options: only a choice has them"));
        }
        Some("number") => AnswerKind::Number,
        Some("node") => AnswerKind::Node,
        _ => AnswerKind::Index,
    };
    let Some(Value::Expression(answer)) = args.statement.get("answer") else {
        return Err(args.incomplete("answer=EXPRESSION"));
    };
    if !kind.takes(answer.kind()) {
        let expected = format!(
            "an answer that is {}, not {}",
            kind.expected(),
            answer.kind().expected()
        );
        return Err(args.wrong("answer", expected));
    }
    if args.has("at") {
        let place = args.statement.place("at", 0);
        args.scope
            .name_mark(place, &args.text("at"), Need::Anywhere);
    }
    Ok(Ask {
        line: 0,
        position: 0,
        right: None,
        id: args.text("id"),
        kind,
        answer: answer.clone(),
        at: args.statement.get("at").map(|_| args.text("at")),
    })
}
