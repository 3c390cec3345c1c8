//! Commands that advance time or repeat work: `clock`, `run`, `step`, `repeat` and `stabilize`.
use super::{arg, at, named, one, optional, row};
use crate::command::{Args, Command};
use crate::lex::{self, In, Parsed, SyntaxError};
use crate::scope::Scope;
use crate::statement::Statement;
use crate::table::{Form, Kind, Row};
use crate::value::Value;
use cluster::input::Input;
use std::collections::BTreeSet;

const REPEAT_LIMIT: u64 = 10_000;

/// The default timeout of `run until`, in milliseconds of virtual time.
const DEFAULT_MAX_MS: u64 = 30_000;

/// Commands that `repeat` rejects, because they define names, change the nodes or would nest.
const NOT_REPEATABLE: [&str; 7] = [
    "cluster", "repeat", "add-node", "mark", "ask", "goal", "look",
];

pub(super) const ROWS: &[Row] = &[
    row("clock", &[at("state", Kind::Switch)], |args| {
        one(Input::SetClock {
            on: args.switch("state"),
        })
    })
    .means("with the clock off nothing happens by itself")
    .example("clock off"),
    row(
        "run",
        &[
            optional("for", Kind::Duration, "until a condition holds").means("how long"),
            arg(
                "until",
                Kind::Predicate,
                Form::After,
                Some("for a duration"),
            )
            .means("the condition that ends it"),
            named("max", Kind::Duration, "30s")
                .means("with `until`: the script fails if the condition does not hold by then"),
        ],
        run,
    )
    .means(
        "lets virtual time pass, for a duration or until a condition holds; the script \
         fails if `max` passes first",
    )
    .example("run until leader == 1 max=10s"),
    row(
        "step",
        &[optional("times", Kind::Number("a number of steps"), "1").means("how many")],
        |args| Ok(Command::Do(vec![Input::Next], args.times())),
    )
    .means("lets the next scheduled thing happen")
    .example("step 3"),
    row(
        "repeat",
        &[
            at("times", Kind::Number("a number of times")),
            at("do", Kind::Command),
        ],
        repeat,
    )
    .means("repeats another command; `{n}` in it becomes 1, 2, 3 and so on")
    .example("repeat 20 propose leader x{n}=1"),
    row(
        "stabilize",
        &[arg("nodes", Kind::Node, Form::Rest, Some("all")).means("the nodes that take part")],
        stabilize,
    )
    .means(
        "nodes do their stages and receive their messages, in no time, until nothing is \
         left to do; messages that are kept back stay",
    )
    .example("stabilize 1 2"),
];

fn run(args: &Args<'_>) -> Parsed<Command> {
    let max = args.number("max");
    match (args.number("for"), args.predicate("until")) {
        (Some(_), Ok(_)) => Err(args.wrong("until", "a duration or `until`, not both")),
        (Some(_), Err(_)) if max.is_some() => {
            Err(args.wrong("max", "a duration or `max=`, which belongs to `until`"))
        }
        (Some(ms), Err(_)) => Ok(Command::Run(ms)),
        (None, Ok(until)) => Ok(Command::RunUntil(until, max.unwrap_or(DEFAULT_MAX_MS))),
        (None, Err(_)) => {
            Err(args.incomplete("a duration such as 500ms or 2s, or `until` and a condition"))
        }
    }
}

fn repeat(args: &Args<'_>) -> Parsed<Command> {
    let times = args.number("times").unwrap_or(0);
    let Some(Value::Command(text)) = args.statement.get("do") else {
        return Err(args.incomplete("a command"));
    };
    if !(1..=REPEAT_LIMIT).contains(&times) {
        return Err(args.wrong("times", format!("1 to {REPEAT_LIMIT} times")));
    }
    // Pad the template so that its offsets are also offsets in the whole line.
    let place = args.statement.place("do", 0);
    let template = format!("{:place$}{text}", "");
    let plain = template.replace(NUMBER, "   ");
    if let Some(at) = lex::placeholder(&plain) {
        let expected = format!("`{NUMBER}`, the only placeholder");
        return Err(SyntaxError::new(at, expected));
    }
    match text.contains(NUMBER) {
        true => (1..=times)
            .map(|n| repeated(args, &template, n))
            .collect::<Parsed<_>>(),
        false => repeated(args, &template, 1).map(|command| vec![command; times as usize]),
    }
    .map(Command::All)
}

/// The placeholder that `repeat` replaces with the iteration number.
const NUMBER: &str = "{n}";

/// Compiles iteration `n` of a repeated command. Error offsets refer to the template.
fn repeated(args: &Args<'_>, template: &str, n: u64) -> Parsed<Command> {
    let n = n.to_string();
    let text = template.replace(NUMBER, &n);
    let scope = Scope::new(args.scope.nodes);
    let command = Statement::read(&mut In::new(&text), &scope).and_then(|statement| {
        let name = statement.row.name;
        match NOT_REPEATABLE.contains(&name) {
            true => Err(SyntaxError::new(
                text.len() - text.trim_start().len(),
                format!("a command that can be repeated, not `{name}`"),
            )),
            false => crate::command::compile(&statement, &scope),
        }
    });
    for mark in scope.marks.take() {
        let at = in_template(template, &n, mark.at);
        args.scope.name_mark(at, &mark.name, mark.need);
    }
    command.map_err(|error| SyntaxError {
        at: in_template(template, &n, error.at),
        expected: match template.contains(NUMBER) {
            true => format!("{} in `{}`", error.expected, text.trim()),
            false => error.expected,
        },
        ..error
    })
}

/// Maps an offset in the expanded text, in which `number` replaces each placeholder, back to the
/// template.
fn in_template(template: &str, number: &str, at: usize) -> usize {
    let (mut written, mut filled_in) = (0, 0);
    for part in template.split(NUMBER) {
        if at <= filled_in + part.len() {
            return written + (at - filled_in);
        }
        written += part.len() + NUMBER.len();
        filled_in += part.len() + number.len();
        if at < filled_in {
            return written - NUMBER.len();
        }
    }
    template.len()
}

fn stabilize(args: &Args<'_>) -> Parsed<Command> {
    let (mut nodes, mut seen) = (args.nodes("nodes"), BTreeSet::new());
    nodes.retain(|node| seen.insert(*node));
    if nodes.is_empty() {
        nodes.extend(1..=args.scope.nodes.unwrap_or(0));
    }
    Ok(Command::Stabilize(nodes))
}
