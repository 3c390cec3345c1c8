//! What each named value of a lane means. The tooltips, the legend, the Why panel and the first
//! demonstration all use these definitions.
use super::labels::caret_names;
use super::labels::index_names;
use causes::why::Variable;
use cluster::view::NodeView;
use i18n::{Locale, args, keys};
use narration::format::Depth;
use raft_core::NodeId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Meaning {
    Role,
    Term,
    Entry,
    Unstable,
    Storage,
    Wal,
    Committed,
    /// The commit index of a node that is down.
    CommittedOnDisk,
    Applied,
    /// The marker `applied` in etcd's server, where it is not the state machine's index.
    Advanced,
    Ready,
    State,
    Inflights,
    Match,
    Next,
}

/// A value of a node's lane for which the Why panel has only a definition, and no causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Named {
    pub node: NodeId,
    pub meaning: Meaning,
}

impl Meaning {
    pub const ALL: [Self; 15] = [
        Self::Role,
        Self::Term,
        Self::Entry,
        Self::Unstable,
        Self::Storage,
        Self::Wal,
        Self::Committed,
        Self::CommittedOnDisk,
        Self::Applied,
        Self::Advanced,
        Self::Ready,
        Self::State,
        Self::Inflights,
        Self::Match,
        Self::Next,
    ];

    pub fn of(variable: Variable, node: Option<&NodeView>) -> Self {
        let is_up = node.is_some_and(|it| it.up);
        match variable {
            Variable::Role => Self::Role,
            Variable::Term => Self::Term,
            Variable::Entry(_) => Self::Entry,
            Variable::Committed if is_up => Self::Committed,
            Variable::Committed => Self::CommittedOnDisk,
            Variable::Applied if node.is_some_and(|it| it.host.is_server()) => Self::Advanced,
            Variable::Applied | Variable::LastApplied => Self::Applied,
            Variable::State(_) => Self::State,
            Variable::Match(_) => Self::Match,
            Variable::Next(_) => Self::Next,
        }
    }

    /// Returns the name in a view. It is empty for an ordinary word, which is translated.
    pub fn name(self, depth: Depth) -> &'static str {
        let ([committed, applied], [matched, next]) = (index_names(depth), caret_names(depth));
        match self {
            Self::Role | Self::Term | Self::Entry => "",
            Self::Unstable => "unstable",
            Self::Storage => "Storage",
            Self::Wal => "WAL",
            Self::Committed | Self::CommittedOnDisk => committed,
            Self::Applied | Self::Advanced => applied,
            Self::Ready => "Ready",
            Self::State => "State",
            Self::Inflights => "Inflights",
            Self::Match => matched,
            Self::Next => next,
        }
    }

    /// Returns the definition, in one sentence.
    pub fn text(self, locale: Locale, depth: Depth) -> String {
        let key = match self {
            Self::Role => keys::MEANING_ROLE,
            Self::Term => keys::MEANING_TERM,
            Self::Entry => keys::MEANING_ENTRY,
            Self::Unstable => keys::MEANING_UNSTABLE,
            Self::Storage => keys::MEANING_STORAGE,
            Self::Wal => keys::MEANING_WAL,
            Self::Committed => keys::MEANING_COMMITTED,
            Self::CommittedOnDisk => keys::MEANING_COMMITTED_ON_DISK,
            Self::Applied => keys::MEANING_APPLIED,
            Self::Advanced => keys::MEANING_ADVANCED,
            Self::Ready => keys::MEANING_READY,
            Self::State => keys::MEANING_STATE,
            Self::Inflights => keys::MEANING_INFLIGHTS,
            Self::Match => keys::MEANING_MATCH,
            Self::Next => keys::MEANING_NEXT,
        };
        locale.format(key, args![name = self.name(depth)])
    }
}
