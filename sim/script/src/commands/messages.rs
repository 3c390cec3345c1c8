//! Commands for messages in flight.
use super::{ANY, MESSAGES, arg, flag, named, row};
use crate::command::{Args, Command};
use crate::lex::Parsed;
use crate::pattern::{Pattern, Place, verb};
use crate::table::{Arg, Form, Kind, Row};
use crate::value::Value;
use cluster::input::{MessageId, MessageInput};
use cluster::units;

const ALL: Arg = flag("all", "only those described").means("every message");
const FROM: Arg = named("from", Kind::Nodes, ANY).means("sent by these nodes");
const TO: Arg = named("to", Kind::Nodes, ANY).means("sent to these nodes");
const TYPE: Arg = named("type", Kind::Types, ANY).means("of these types");
const FIRST: Arg = flag("first", ALL_OF_THEM).means("the oldest that matches");
const LAST: Arg = flag("last", ALL_OF_THEM).means("the newest that matches");
const NTH: Arg = named("nth", Kind::Number("a place from 1"), ALL_OF_THEM)
    .means("the one at this place among those that match, from 1");
const COUNT: Arg =
    named("count", MESSAGES, "all of them; 1 with first, last and nth").means("at most so many");
const ID: Arg = named("id", Kind::Number("the number of a message"), ANY)
    .means("the one with this number, as `messages` prints it");
const IF_ANY: Arg = flag(
    "if-any",
    "`check` warns; with `first`, `last`, `nth` and `id` the script fails",
)
.means("it is no mistake if no message matches");

const ALL_OF_THEM: &str = "all of them";

const PATTERN: &[Arg] = &[ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

const BY: Arg = arg("by", Kind::Duration, Form::Named, None);

const DELAY: &[Arg] = &[BY, ALL, FROM, TO, TYPE, FIRST, LAST, NTH, COUNT, ID, IF_ANY];

pub(super) const ROWS: &[Row] = &[
    row("deliver", PATTERN, |args| {
        messages(args, MessageInput::Deliver)
    })
    .means("messages arrive now")
    .example("deliver from=1 to=(2,3)"),
    row("drop", PATTERN, |args| messages(args, MessageInput::Drop))
        .means("messages are lost")
        .example("drop to=3 type=MsgVote"),
    row("hold", PATTERN, |args| messages(args, MessageInput::Hold))
        .means("messages are kept back")
        .example("hold type=MsgApp last"),
    row("release", PATTERN, |args| {
        messages(args, MessageInput::Release)
    })
    .means("messages that were kept back fly on")
    .example("release all"),
    row("duplicate", PATTERN, |args| {
        messages(args, MessageInput::Duplicate)
    })
    .means("a second copy of messages is sent")
    .example("duplicate type=MsgAppResp first"),
    row("delay", DELAY, |args| {
        let ms = args.number("by").unwrap_or(0);
        messages(args, MessageInput::Delay { ms })
    })
    .means("messages arrive later")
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
fn messages(args: &Args<'_>, input: MessageInput) -> Parsed<Command> {
    for (one, others) in EXCLUSIVE {
        for other in others {
            args.exclusive(one, other)?;
        }
    }
    let place = match args.number("nth") {
        Some(0) => return Err(args.wrong("nth", "a place from 1")),
        Some(nth) => Some(Place::Nth(nth)),
        None if args.has("first") => Some(Place::Nth(1)),
        None => args.has("last").then_some(Place::Last),
    };
    let pattern = Pattern {
        id: args.number("id").map(MessageId),
        from: args.nodes("from"),
        to: args.nodes("to"),
        kinds: match args.statement.get("type") {
            Some(Value::Types(kinds)) => kinds.clone(),
            _ => Vec::new(),
        },
        nth: place,
        count: args.number("count"),
        if_any: args.statement.get("if-any").is_some(),
    };
    match pattern.is_all() && !args.has("all") {
        true => Err(args.incomplete("all, or from=, to=, type=, first, last, nth=, count= or id=")),
        false => Ok(Command::Messages(input, pattern)),
    }
}

/// Formats an input for the message `id` as a script command.
pub(super) fn command(id: MessageId, input: MessageInput) -> String {
    match input {
        MessageInput::Delay { ms } => format!("delay by={} id={}", units::millis(ms), id.0),
        _ => format!("{} id={}", verb(input), id.0),
    }
}
