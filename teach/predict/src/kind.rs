//! The kinds of decision, and the views in which they are asked.
use crate::Misconception;
use std::fmt;
use std::str::FromStr;

/// A kind of decision. The questions of a step are asked in this order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// Whether a node grants its vote.
    Vote,
    /// Whether a follower accepts a `MsgApp`, and where its log then ends.
    Append,
    /// The `RejectHint` of a rejection.
    Hint,
    /// A follower's `Next` and `Progress` state after its response.
    Next,
    /// The commit index after a message.
    Commit,
    /// The last index that survives a crash.
    Crash,
    /// The message that a leader sends to a follower after a proposal.
    Send,
}

impl Kind {
    /// All kinds, in order.
    pub const ALL: [Self; 7] =
        [Self::Vote, Self::Append, Self::Hint, Self::Next, Self::Commit, Self::Crash, Self::Send];

    /// Returns the name of the kind in links and JSON.
    pub fn name(self) -> &'static str {
        ["vote", "append", "hint", "next", "commit", "crash", "send"][self as usize]
    }

    /// Returns the number of the lesson that teaches the rule for a leader or for another node.
    pub fn lesson(self, is_leader: bool) -> u32 {
        match self {
            Self::Vote => 27,
            Self::Append | Self::Hint => 7,
            Self::Next | Self::Send => 6,
            Self::Commit if is_leader => 8,
            Self::Commit => 10,
            Self::Crash => 13,
        }
    }
}

/// A set of kinds, written as `hint,next`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Kinds(u8);

impl Kinds {
    /// The set of all kinds.
    pub const ALL: Self = Self((1 << Kind::ALL.len()) - 1);

    /// The kinds whose questions need only the Raft paper.
    pub const PAPER: Self =
        Self(1 << Kind::Vote as u8 | 1 << Kind::Append as u8 | 1 << Kind::Commit as u8);

    /// Returns whether `kind` is in the set.
    pub fn contains(self, kind: Kind) -> bool {
        self.0 & 1 << kind as u8 != 0
    }

    /// Returns the misconceptions of these kinds, in order.
    pub fn misconceptions(self) -> Vec<Misconception> {
        let mut all = Misconception::ALL.to_vec();
        all.retain(|misconception| self.contains(misconception.kind()));
        all
    }

    pub(crate) fn iter(self) -> impl Iterator<Item = Kind> {
        Kind::ALL.into_iter().filter(move |kind| self.contains(*kind))
    }
}

impl fmt::Display for Kinds {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut separator = "";
        for kind in self.iter() {
            f.write_str(separator)?;
            f.write_str(kind.name())?;
            separator = ",";
        }
        Ok(())
    }
}

/// Fails with the first word that is not a kind. The set is therefore never empty.
impl FromStr for Kinds {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        text.split(',').try_fold(Self(0), |kinds, word| {
            let kind = Kind::ALL.into_iter().find(|kind| kind.name() == word);
            Ok(Self(kinds.0 | 1 << kind.ok_or(word)? as u8))
        })
    }
}
