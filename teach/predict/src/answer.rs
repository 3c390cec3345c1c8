//! Answers, and their text form in links.
use raft_core::Index;
use std::fmt;
use std::str::FromStr;

/// Stands in a link for a question whose answer was revealed with *Show me*.
pub const REVEALED: &str = "-";

/// The part of an answer that is picked from a list.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Choice {
    /// The node grants its vote.
    Grant,
    /// The node denies its vote.
    Deny,
    /// The follower rejects the `MsgApp`.
    Reject,
    /// The follower accepts the `MsgApp`.
    Accept,
    /// The follower's `Progress` is in Probe.
    Probe,
    /// The follower's `Progress` is in Replicate.
    Replicate,
    /// The leader sends a snapshot.
    Snapshot,
    /// The leader sends nothing.
    Nothing,
    /// The leader sends a `MsgApp`.
    Append,
}

impl Choice {
    const ALL: [Self; 9] = [
        Self::Grant,
        Self::Deny,
        Self::Reject,
        Self::Accept,
        Self::Probe,
        Self::Replicate,
        Self::Snapshot,
        Self::Nothing,
        Self::Append,
    ];

    /// Returns the name of the choice in links and JSON.
    pub fn name(self) -> &'static str {
        match self {
            Self::Grant => "grant",
            Self::Deny => "deny",
            Self::Reject => "reject",
            Self::Accept => "accept",
            Self::Probe => "probe",
            Self::Replicate => "replicate",
            Self::Snapshot => "snapshot",
            Self::Nothing => "nothing",
            Self::Append => "append",
        }
    }

    /// Returns the answer that consists of this choice only.
    pub fn alone(self) -> Answer {
        Answer { choice: Some(self), index: None }
    }

    /// Returns the answer that consists of this choice and an index.
    pub(crate) fn at(self, index: Index) -> Answer {
        Answer { choice: Some(self), index: Some(index) }
    }
}

/// A choice, an index or both, written as `deny`, `4` or `accept7`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Answer {
    /// The choice, if the answer has one.
    pub choice: Option<Choice>,
    /// The log index, if the answer has one.
    pub index: Option<Index>,
}

impl Answer {
    /// Returns the answer that consists of an index only.
    pub(crate) fn at(index: Index) -> Self {
        Self { choice: None, index: Some(index) }
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.choice.map_or("", Choice::name))?;
        self.index.map_or(Ok(()), |index| write!(f, "{index}"))
    }
}

/// Fails with the text if it is not an answer.
impl FromStr for Answer {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let name_length = text.bytes().take_while(u8::is_ascii_lowercase).count();
        let (name, digits) = text.split_at(name_length);
        let choice = Choice::ALL.into_iter().find(|it| it.name() == name);
        // `parse` would also accept a sign.
        let is_number = digits.bytes().all(|byte| byte.is_ascii_digit());
        let index = digits.parse().ok().filter(|_| is_number);
        let is_complete =
            choice.is_some() != name.is_empty() && index.is_some() != digits.is_empty();
        if is_complete && !text.is_empty() {
            Ok(Self { choice, index })
        } else {
            Err(text.to_string())
        }
    }
}

/// Parses the answers of a link, such as `deny,accept7,4,-`. `None` is a revealed answer.
///
/// # Errors
/// Returns the first word that is not an answer.
pub fn parse_answers(text: &str) -> Result<Vec<Option<Answer>>, String> {
    let mut answers = Vec::new();
    for word in text.split(',').filter(|_| !text.is_empty()) {
        answers.push(match word {
            REVEALED => None,
            _ => Some(word.parse()?),
        });
    }
    Ok(answers)
}
