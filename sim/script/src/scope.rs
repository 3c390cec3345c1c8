//! Tracks the nodes and marks that a command can refer to.
use super::alias::{self, AliasKind, AliasUse, NODE_PREFIX};
use super::lex::{ParseResult, SyntaxError};
use super::list::parse_node_id;
use super::value::LEADER;
use etcd_scripts::Expected;
use raft_core::NodeId;
use std::cell::RefCell;
use std::sync::Arc;

/// The context in which one command is parsed, and the marks, aliases and warnings found in it.
#[derive(Debug, Default)]
pub(super) struct Scope {
    /// The number of nodes, or `None` if it is not known yet.
    pub(super) nodes: Option<u64>,
    /// Whether keys and values are [read as they were meant](super::typed), instead of literally.
    pub(super) reads_typed_values: bool,
    /// The marks that the command refers to.
    pub(super) marks: RefCell<Vec<MarkUse>>,
    /// The aliases that the command uses.
    pub(super) aliases: RefCell<Vec<AliasUse>>,
    /// Likely mistakes in a command that does what it says.
    pub(super) warnings: RefCell<Vec<SyntaxError>>,
    /// A part of the command that is ignored or contradicts another. That is an error, except in
    /// the scripts of earlier simulator versions, where it is a warning.
    pub(super) objection: RefCell<Option<SyntaxError>>,
}

/// A reference to a mark.
#[derive(Clone, Debug)]
pub(super) struct MarkUse {
    /// The byte offset in the command.
    pub(super) offset: usize,
    pub(super) name: Arc<str>,
    pub(super) requirement: MarkRequirement,
}

/// Where a referenced mark must be defined.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum MarkRequirement {
    /// The mark must come first, because the command reads the state at the mark.
    DefinedAbove,
    /// The mark can be defined anywhere in the script.
    DefinedAnywhere,
    /// A missing mark only causes a warning, because `reached` then evaluates to false.
    Optional,
}

impl Scope {
    pub(super) fn new(nodes: Option<u64>) -> Self {
        Self { nodes, ..Self::default() }
    }

    /// Fails at `offset` if the number of nodes is known and `node` is not one of them.
    pub(super) fn check_node(&self, offset: usize, node: NodeId) -> ParseResult<()> {
        match self.nodes {
            Some(count) if node != LEADER && !(1..=count).contains(&node) => {
                Err(SyntaxError::new(offset, Expected::NodeUpTo(count)))
            }
            _ => Ok(()),
        }
    }

    /// Returns the standard name if `word` is an alias, and records its use at `offset`. Returns
    /// any other word unchanged.
    pub(super) fn resolve_alias<'a>(
        &self,
        kind: AliasKind,
        offset: usize,
        word: &'a str,
    ) -> &'a str {
        let Some(alias) = alias::of_kind(kind).find(|alias| alias.name == word) else {
            return word;
        };
        self.aliases.borrow_mut().push(AliasUse { offset, alias });
        alias.standard
    }

    /// Parses a node id such as `2` or `n2` at `offset`, and records the `n` as an alias.
    pub(super) fn node_id(&self, offset: usize, text: &str) -> Option<NodeId> {
        let node = parse_node_id(text)?;
        if text.starts_with(NODE_PREFIX.name) {
            self.aliases.borrow_mut().push(AliasUse { offset, alias: &NODE_PREFIX });
        }
        // Clamp the id, because the value `LEADER` is reserved.
        Some(node.min(LEADER - 1))
    }

    pub(super) fn warn(&self, error: SyntaxError) {
        self.warnings.borrow_mut().push(error);
    }

    pub(super) fn object(&self, error: SyntaxError) {
        self.objection.borrow_mut().get_or_insert(error);
    }

    /// Records a reference to a mark, which is validated after the command has been parsed.
    pub(super) fn record_mark_use(
        &self,
        offset: usize,
        name: &Arc<str>,
        requirement: MarkRequirement,
    ) {
        let name = name.clone();
        self.marks.borrow_mut().push(MarkUse { offset, name, requirement });
    }
}
