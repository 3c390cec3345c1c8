//! The URL fragment of a puzzle, and the links that play its proofs in the main app.

use crate::analysis::Analysis;
use puzzle::{Index, Reachability, Term, proof};

const PREFIX: &str = "#logs=";

/// The punctuation that stays readable in a fragment.
const UNESCAPED: &[u8] = b":=/";

/// Returns the fragment that opens `text`.
pub(crate) fn encode(text: &str) -> String {
    let mut fragment = PREFIX.to_owned();
    for byte in text.bytes() {
        match byte {
            b' ' => fragment.push('+'),
            _ if byte.is_ascii_alphanumeric() || UNESCAPED.contains(&byte) => {
                fragment.push(char::from(byte));
            }
            _ => fragment += &format!("%{byte:02X}"),
        }
    }
    fragment
}

/// Returns the text in a fragment, or `None` if it is not a puzzle link. A broken escape stays in
/// the text, where the parser reports it.
pub(crate) fn decode(fragment: &str) -> Option<String> {
    let mut rest = fragment.strip_prefix(PREFIX)?.as_bytes();
    let digit = |byte: &u8| char::from(*byte).to_digit(16);
    let mut bytes = Vec::new();
    while let Some((&byte, after)) = rest.split_first() {
        rest = after;
        let digits = (after.first().and_then(digit), after.get(1).and_then(digit));
        bytes.push(match (byte, digits) {
            (b'%', (Some(high), Some(low))) => {
                rest = &after[2..];
                (high * 16 + low) as u8
            }
            (b'+', _) => b' ',
            _ => byte,
        });
    }
    Some(String::from_utf8_lossy(&bytes).into_owned())
}

/// A run that the main app can play.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Proof {
    /// How the logs arise from empty logs.
    Origin,
    /// The node at this position wins the next election.
    Election(usize),
    Committed(Index, Term),
    Overwritten(Index, Term),
    /// Only a cluster with the logs, for the user to continue.
    Start,
}

impl Proof {
    /// Returns the fragment that opens the run, or `None` if it exceeds a limit. Each call runs the
    /// solver again, so the page calls it on a click and not for every link that it shows.
    pub(crate) fn fragment(self, analysis: &Analysis) -> Option<String> {
        let puzzle = &analysis.solution.example;
        let script = match self {
            Self::Origin => match &analysis.solution.reachability {
                Reachability::Reachable(history) => proof::from_history(puzzle, history),
                _ => None,
            },
            Self::Election(node) => proof::election(puzzle, node),
            Self::Committed(index, term) => proof::committed(puzzle, index, term),
            Self::Overwritten(index, term) => proof::overwritten(puzzle, index, term),
            Self::Start => proof::start(puzzle),
        }?;
        let link = course::link::Link {
            position: (self != Self::Start).then_some(0),
            script: proof::with_assumption(script, &analysis.picture),
            ..Default::default()
        };
        link.encode().ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_link_keeps_the_text_exactly() {
        for text in ["", "n1: 1 2 term=3\nn2: -", "节点1：1，2 # 50% + &x=1"] {
            assert_eq!(decode(&encode(text)).as_deref(), Some(text));
        }
        assert_eq!(encode("n1: 1 2\nn2: 1"), "#logs=n1:+1+2%0An2:+1");
    }

    #[test]
    fn handwritten_and_truncated_links_open() {
        assert_eq!(decode("#logs=1%202/1+3").as_deref(), Some("1 2/1 3"));
        assert_eq!(decode("#logs=1%2").as_deref(), Some("1%2"));
        assert_eq!(decode("#r1.abc"), None);
    }
}
