//! Commands that advance time or repeat work: `clock`, `run`, `step`, `repeat` and `stabilize`.
use super::{arg, named, optional, required, single_input, spec};
use crate::alias::AliasUse;
use crate::command::{Args, Command};
use crate::lex::{self, ParseResult, SyntaxError, TokenStream};
use crate::limits::REPEAT_LIMIT;
use crate::scope::Scope;
use crate::spec::{ArgSyntax, ArgType, CommandSpec};
use crate::statement::Statement;
use crate::value::Value;
use cluster::input::Input;
use etcd_scripts::Expected;
use std::collections::BTreeSet;

/// The default timeout of `run until`, in milliseconds of virtual time.
const DEFAULT_MAX_MS: u64 = 30_000;

/// Commands that `repeat` rejects, because they define names, change the nodes or would nest.
const NOT_REPEATABLE: [&str; 7] = ["cluster", "repeat", "add-node", "mark", "ask", "goal", "look"];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("clock", &[required("state", ArgType::Switch)], |args| {
        single_input(Input::SetClock { on: args.is_on("state") })
    })
    .describe(
        "turns the virtual clock on or off. While it is off, only commands advance the simulation",
    )
    .example("clock off"),
    spec(
        "run",
        &[
            optional("for", ArgType::Duration, "required without `until`")
                .describe("how long to run"),
            arg(
                "until",
                ArgType::Predicate,
                ArgSyntax::AfterKeyword,
                Some("required without a duration"),
            )
            .describe("stops as soon as this condition holds"),
            named("max", ArgType::Duration, "30s").describe(
                "the time limit for `until`; the script fails if the condition does not hold \
                     by then",
            ),
        ],
        compile_run,
    )
    .describe(
        "advances virtual time by this duration, or until a condition holds. No time passes while \
         the clock is off",
    )
    .example("run until leader == 1 max=10s"),
    spec(
        "step",
        &[optional("times", ArgType::Number("a number of steps"), "1")
            .describe("the number of steps")],
        |args| Ok(Command::Inputs { inputs: vec![Input::Next], times: args.times() }),
    )
    .describe("runs the next scheduled event")
    .example("step 3"),
    spec(
        "repeat",
        &[
            required("times", ArgType::Number("a number of times")),
            required("do", ArgType::Command),
        ],
        compile_repeat,
    )
    .describe("repeats a command, replacing `{n}` with 1, 2, 3 and so on")
    .example("repeat 20 propose leader x{n}=1"),
    spec(
        "stabilize",
        &[arg("nodes", ArgType::Node, ArgSyntax::Variadic, Some("all"))
            .describe("the nodes to run")],
        compile_stabilize,
    )
    .describe(
        "runs each listed node's Ready loop and delivers the messages addressed to those nodes, \
         until no work is left. No virtual time passes, and held messages stay held",
    )
    .example("stabilize 1 2"),
];

fn compile_run(args: &Args<'_>) -> ParseResult<Command> {
    let max = args.number("max");
    match (args.number("for"), args.predicate("until")) {
        (Some(_), Ok(_)) => Err(args.invalid("until", "a duration or `until`, not both")),
        (Some(_), Err(_)) if max.is_some() => Err(args.invalid("max", "`max=` only with `until`")),
        (Some(ms), Err(_)) => Ok(Command::Run(ms)),
        (None, Ok(until)) => {
            Ok(Command::RunUntil { condition: until, max_ms: max.unwrap_or(DEFAULT_MAX_MS) })
        }
        (None, Err(_)) => Err(args.incomplete(Expected::DurationOrUntil)),
    }
}

/// Expands `repeat` into a sequence with one command per iteration.
fn compile_repeat(args: &Args<'_>) -> ParseResult<Command> {
    let times = args.number("times").unwrap_or(0);
    let Some(Value::Command(text)) = args.statement.get("do") else {
        return Err(args.incomplete("a command"));
    };
    if !(1..=REPEAT_LIMIT).contains(&times) {
        return Err(args.invalid("times", Expected::CountUpTo(REPEAT_LIMIT)));
    }
    // Pad the template so that its offsets are also offsets in the whole line.
    let start = args.statement.value_offset("do", 0);
    let template = " ".repeat(start) + text;
    let without_placeholders = template.replace(ITERATION_PLACEHOLDER, "   ");
    if let Some(offset) = lex::find_placeholder(&without_placeholders) {
        let expected = format!("the placeholder `{ITERATION_PLACEHOLDER}`");
        return Err(SyntaxError::new(offset, expected));
    }
    if text.contains(ITERATION_PLACEHOLDER) {
        (1..=times).map(|n| compile_iteration(args, &template, n)).collect::<ParseResult<_>>()
    } else {
        compile_iteration(args, &template, 1).map(|command| vec![command; times as usize])
    }
    .map(Command::Sequence)
}

/// The placeholder that `repeat` replaces with the iteration number.
const ITERATION_PLACEHOLDER: &str = "{n}";

/// Compiles iteration `n` of a repeated command, and records its marks and aliases in the scope of
/// `args`. Its warnings are discarded. Error offsets refer to the template.
fn compile_iteration(args: &Args<'_>, template: &str, n: u64) -> ParseResult<Command> {
    let n = n.to_string();
    let text = template.replace(ITERATION_PLACEHOLDER, &n);
    let reads_typed_values = args.scope.reads_typed_values;
    let scope = Scope { reads_typed_values, ..Scope::new(args.scope.nodes) };
    let command = Statement::parse(&mut TokenStream::new(&text), &scope).and_then(|statement| {
        let name = statement.spec.name;
        if NOT_REPEATABLE.contains(&name) {
            Err(SyntaxError::new(
                text.len() - text.trim_start().len(),
                format!("a command that can be repeated, not `{name}`"),
            ))
        } else {
            crate::command::compile(&statement, &scope)
        }
    });
    if let Some(objection) = scope.objection.take() {
        let offset = template_offset(template, &n, objection.offset);
        args.scope.object(SyntaxError { offset, ..objection });
    }
    for mark in scope.marks.take() {
        let offset = template_offset(template, &n, mark.offset);
        args.scope.record_mark_use(offset, &mark.name, mark.requirement);
    }
    // Every iteration has the same aliases.
    if n == "1" {
        for AliasUse { offset, alias } in scope.aliases.take() {
            let offset = template_offset(template, &n, offset);
            args.scope.aliases.borrow_mut().push(AliasUse { offset, alias });
        }
    }
    command.map_err(|error| SyntaxError {
        offset: template_offset(template, &n, error.offset),
        expected: if template.contains(ITERATION_PLACEHOLDER) {
            Expected::InIteration(Box::new(error.expected), text.trim().to_owned())
        } else {
            error.expected
        },
        ..error
    })
}

/// Maps an offset in the expanded text, in which `number` replaces each placeholder, back to the
/// template.
fn template_offset(template: &str, number: &str, offset: usize) -> usize {
    let (mut in_template, mut in_expanded) = (0, 0);
    for part in template.split(ITERATION_PLACEHOLDER) {
        if offset <= in_expanded + part.len() {
            return in_template + (offset - in_expanded);
        }
        in_template += part.len() + ITERATION_PLACEHOLDER.len();
        in_expanded += part.len() + number.len();
        if offset < in_expanded {
            return in_template - ITERATION_PLACEHOLDER.len();
        }
    }
    template.len()
}

/// Compiles `stabilize` for the given nodes without duplicates, or for all nodes if none is given.
fn compile_stabilize(args: &Args<'_>) -> ParseResult<Command> {
    let (mut nodes, mut seen) = (args.nodes("nodes"), BTreeSet::new());
    nodes.retain(|node| seen.insert(*node));
    if nodes.is_empty() {
        nodes.extend(1..=args.scope.nodes.unwrap_or(0));
    }
    Ok(Command::Stabilize(nodes))
}
