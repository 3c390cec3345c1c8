//! Parses and formats lists of nodes, message types and other values, such as `2` or `(1,2)`.
use super::alias::NODE_PREFIX;
use super::lex::{self, ParseResult, SyntaxError, TokenStream};
use super::scope::Scope;
use super::value::LEADER;
use etcd_scripts::Expected;
use raft_core::{MessageType, NodeId};

/// Formats no values as an empty string, one value as itself, and several values in parentheses.
pub(super) fn format_list<T: ToString>(values: &[T]) -> String {
    let texts: Vec<_> = values.iter().map(T::to_string).collect();
    match &texts[..] {
        [] => String::new(),
        [one] => one.clone(),
        _ => format!("({})", texts.join(",")),
    }
}

/// Returns the message type with this name, such as `MsgApp`.
pub(super) fn parse_message_type(text: &str) -> Option<MessageType> {
    MessageType::ALL.into_iter().find(|kind| kind.to_string().eq_ignore_ascii_case(text))
}

/// Parses one message type, or several in parentheses.
pub(super) fn message_types(input: &mut TokenStream<'_>) -> ParseResult<Vec<MessageType>> {
    items(input, &Expected::MessageType, |offset, text| {
        parse_message_type(text).ok_or_else(|| {
            let names = MessageType::ALL.map(|kind| kind.to_string());
            SyntaxError::new(offset, Expected::MessageType)
                .suggest(text, &names.each_ref().map(String::as_str))
        })
    })
}

/// Parses one node id, or several in parentheses. The ids are not checked against the node count,
/// because messages are also sent to members that have no node.
pub(super) fn node_ids(
    input: &mut TokenStream<'_>,
    expected: &Expected,
    scope: &Scope,
) -> ParseResult<Vec<NodeId>> {
    items(input, expected, |offset, text| {
        // `leader` is not allowed in the `cluster` command, where no leader exists yet.
        if text == "leader" && scope.nodes.is_some() {
            return Ok(LEADER);
        }
        scope.node_id(offset, text).ok_or_else(|| SyntaxError::new(offset, expected))
    })
}

/// Parses a node id such as `2` or `n2`.
pub(super) fn parse_node_id(text: &str) -> Option<NodeId> {
    let number = text.strip_prefix(NODE_PREFIX.name).unwrap_or(text);
    if number.bytes().all(|byte| byte.is_ascii_digit()) { number.parse().ok() } else { None }
}

/// Parses one item, or several in parentheses. `read` receives each item's offset and text.
pub(super) fn items<T>(
    input: &mut TokenStream<'_>,
    expected: &Expected,
    read: impl Fn(usize, &str) -> ParseResult<T>,
) -> ParseResult<Vec<T>> {
    let one = |input: &mut TokenStream<'_>| {
        let offset = lex::offset(input);
        let text = lex::item(input).ok_or_else(|| SyntaxError::new(offset, expected))?;
        read(offset, text)
    };
    if lex::take(input, "(") { lex::list(input, one) } else { Ok(vec![one(input)?]) }
}
