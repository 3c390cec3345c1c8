//! Commands for messages in flight.
use super::{ANY, MESSAGES, arg, flag, named, spec};
use crate::command::{Args, Command};
use crate::lex::ParseResult;
use crate::pattern::{MatchPosition, Pattern, command_name};
use crate::spec::{ArgSpec, ArgSyntax, ArgType, CommandSpec};
use crate::value::Value;
use cluster::input::{MessageId, MessageInput};
use cluster::units;

const ALL: ArgSpec = flag("all", "only matching messages").describe("selects every message");
const FROM: ArgSpec =
    named("from", ArgType::Nodes, ANY).describe("matches messages from these nodes");
const TO: ArgSpec = named("to", ArgType::Nodes, ANY).describe("matches messages to these nodes");
const TYPE: ArgSpec =
    named("type", ArgType::MessageTypes, ANY).describe("matches messages of these types");
const FIRST: ArgSpec = flag("first", ALL_MATCHES).describe("selects the oldest match");
const LAST: ArgSpec = flag("last", ALL_MATCHES).describe("selects the newest match");
const NTH: ArgSpec = named("nth", ArgType::Number("a position of 1 or more"), ALL_MATCHES)
    .describe("selects the match at this position, counting from 1");
const COUNT: ArgSpec = named("count", MESSAGES, "all matches; 1 with `first`, `last` or `nth`")
    .describe("the maximum number of messages to select");
const ID: ArgSpec = named("id", ArgType::Number("a message id"), ANY)
    .describe("selects the message with this id, as printed by `messages`");
const IF_ANY: ArgSpec = flag(
    "if-any",
    "an error with `first`, `last`, `nth` or `id`; otherwise a warning, except with `all`",
)
.describe("suppresses the warning or error if no message matches");

const ALL_MATCHES: &str = "all matches";

const PATTERN: &[ArgSpec] = &[ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

const BY: ArgSpec = arg("by", ArgType::Duration, ArgSyntax::Named, None);

const DELAY: &[ArgSpec] = &[BY, ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

pub(super) const COMMANDS: &[CommandSpec] = &[
    spec("deliver", PATTERN, |args| compile_message_command(args, MessageInput::Deliver))
        .describe("delivers messages immediately")
        .example("deliver from=1 to=(2,3)"),
    spec("drop", PATTERN, |args| compile_message_command(args, MessageInput::Drop))
        .describe("drops messages")
        .example("drop to=3 type=MsgVote"),
    spec("hold", PATTERN, |args| compile_message_command(args, MessageInput::Hold))
        .describe("holds messages until they are released")
        .example("hold type=MsgApp last"),
    spec("release", PATTERN, |args| compile_message_command(args, MessageInput::Release))
        .describe("releases held messages")
        .example("release all"),
    spec("duplicate", PATTERN, |args| compile_message_command(args, MessageInput::Duplicate))
        .describe("duplicates messages")
        .example("duplicate type=MsgAppResp first"),
    spec("delay", DELAY, |args| {
        let ms = args.number("by").unwrap_or(0);
        compile_message_command(args, MessageInput::Delay { ms })
    })
    .describe("delays messages")
    .example("delay by=50ms to=2 type=MsgApp"),
];

/// Each argument with the arguments that cannot be combined with it.
const EXCLUSIVE: [(&str, &[&str]); 4] = [
    ("first", &["last", "nth"]),
    ("last", &["nth"]),
    ("id", &["first", "last", "nth"]),
    ("all", &["from", "to", "type", "first", "last", "nth", "count", "id"]),
];

/// Compiles a command that applies `input` to the messages that the arguments select.
fn compile_message_command(args: &Args<'_>, input: MessageInput) -> ParseResult<Command> {
    for (name, others) in EXCLUSIVE {
        for other in others {
            args.check_exclusive(name, other)?;
        }
    }
    let position = match args.number("nth") {
        Some(0) => return Err(args.invalid("nth", "a position of 1 or more")),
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
        Err(args
            .incomplete("`all` or a filter (from=, to=, type=, first, last, nth=, count= or id=)"))
    } else {
        Ok(Command::Messages(input, pattern))
    }
}

/// Formats an input for the message `id` as a script command.
pub(super) fn command_text(id: MessageId, input: MessageInput) -> String {
    match input {
        MessageInput::Delay { ms } => format!("delay by={} id={}", units::millis(ms), id.0),
        _ => format!("{} id={}", command_name(input), id.0),
    }
}
