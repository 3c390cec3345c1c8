//! Commands for messages in flight.
use super::{ANY, MESSAGES, arg, flag, named, spec};
use crate::command::{Args, Command};
use crate::lex::ParseResult;
use crate::pattern::{MatchPosition, Pattern, command_name};
use crate::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;
use cluster::input::{MessageId, MessageInput};
use cluster::units;

const ALL: ArgSpec = flag("all", "only those described").describe("every message");
const FROM: ArgSpec = named("from", ArgType::Nodes, ANY).describe("sent by these nodes");
const TO: ArgSpec = named("to", ArgType::Nodes, ANY).describe("sent to these nodes");
const TYPE: ArgSpec = named("type", ArgType::MessageTypes, ANY).describe("of these types");
const FIRST: ArgSpec = flag("first", ALL_MATCHES).describe("the oldest that matches");
const LAST: ArgSpec = flag("last", ALL_MATCHES).describe("the newest that matches");
const NTH: ArgSpec = named("nth", ArgType::Number("a place from 1"), ALL_MATCHES)
    .describe("the one at this place among those that match, from 1");
const COUNT: ArgSpec =
    named("count", MESSAGES, "all of them; 1 with first, last and nth").describe("at most so many");
const ID: ArgSpec = named("id", ArgType::Number("the number of a message"), ANY)
    .describe("the one with this number, as `messages` prints it");
const IF_ANY: ArgSpec = flag(
    "if-any",
    "`check` warns; with `first`, `last`, `nth` and `id` the script fails",
)
.describe("it is no mistake if no message matches");

const ALL_MATCHES: &str = "all of them";

const PATTERN: &[ArgSpec] = &[ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

const BY: ArgSpec = arg("by", ArgType::Duration, ArgSyntax::Named, None);

const DELAY: &[ArgSpec] = &[BY, ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("deliver", PATTERN, |args| {
        compile_message_command(args, MessageInput::Deliver)
    })
    .describe("messages arrive now")
    .example("deliver from=1 to=(2,3)"),
    spec("drop", PATTERN, |args| {
        compile_message_command(args, MessageInput::Drop)
    })
    .describe("messages are lost")
    .example("drop to=3 type=MsgVote"),
    spec("hold", PATTERN, |args| {
        compile_message_command(args, MessageInput::Hold)
    })
    .describe("messages are kept back")
    .example("hold type=MsgApp last"),
    spec("release", PATTERN, |args| {
        compile_message_command(args, MessageInput::Release)
    })
    .describe("messages that were kept back fly on")
    .example("release all"),
    spec("duplicate", PATTERN, |args| {
        compile_message_command(args, MessageInput::Duplicate)
    })
    .describe("a second copy of messages is sent")
    .example("duplicate type=MsgAppResp first"),
    spec("delay", DELAY, |args| {
        let ms = args.number("by").unwrap_or(0);
        compile_message_command(args, MessageInput::Delay { ms })
    })
    .describe("messages arrive later")
    .example("delay by=50ms to=2 type=MsgApp"),
];

/// Each argument with the arguments that cannot be combined with it.
const EXCLUSIVE: [(&str, &[&str]); 4] = [
    ("first", &["last", "nth"]),
    ("last", &["nth"]),
    ("id", &["first", "last", "nth"]),
    (
        "all",
        &["from", "to", "type", "first", "last", "nth", "count", "id"],
    ),
];

/// Compiles a command that applies `input` to the messages that the arguments select.
fn compile_message_command(args: &Args<'_>, input: MessageInput) -> ParseResult<Command> {
    for (name, others) in EXCLUSIVE {
        for other in others {
            args.check_exclusive(name, other)?;
        }
    }
    let position = match args.number("nth") {
        Some(0) => return Err(args.invalid("nth", "a place from 1")),
        Some(nth) => Some(MatchPosition::Nth(nth)),
        None if args.has("first") => Some(MatchPosition::Nth(1)),
        None => args.has("last").then_some(MatchPosition::Last),
    };
    let pattern = Pattern {
        id: args.number("id").map(MessageId),
        from: args.nodes("from"),
        to: args.nodes("to"),
        kinds: match args.statement.get("type") {
            Some(Value::MessageTypes(kinds)) => kinds.clone(),
            _ => Vec::new(),
        },
        nth: position,
        count: args.number("count"),
        if_any: args.statement.get("if-any").is_some(),
    };
    if pattern.selects_all() && !args.has("all") {
        Err(args.incomplete("all, or from=, to=, type=, first, last, nth=, count= or id="))
    } else {
        Ok(Command::Messages(input, pattern))
    }
}

/// Formats an input for the message `id` as a script command.
pub(super) fn format_input(id: MessageId, input: MessageInput) -> String {
    match input {
        MessageInput::Delay { ms } => format!("delay by={} id={}", units::millis(ms), id.0),
        _ => format!("{} id={}", command_name(input), id.0),
    }
}
