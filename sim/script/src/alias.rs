//! Other names for script words. Stored scripts have them, and `fmt` replaces them.

/// The position in a command where an alias is recognized.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum AliasKind {
    /// The value of an argument that takes a keyword.
    Keyword,
    /// A function in a condition.
    Function,
    /// The start of a node id.
    Node,
}

/// A second name for a script word.
#[derive(Debug)]
pub(super) struct Alias {
    pub(super) kind: AliasKind,
    pub(super) name: &'static str,
    pub(super) standard: &'static str,
}

const fn alias(kind: AliasKind, name: &'static str, standard: &'static str) -> Alias {
    Alias { kind, name, standard }
}

pub(super) static ALIASES: [Alias; 7] = [
    alias(AliasKind::Keyword, "whole", "up"),
    alias(AliasKind::Keyword, "details", "calls"),
    alias(AliasKind::Function, "refused", "failed"),
    alias(AliasKind::Function, "answered", "completed"),
    alias(AliasKind::Function, "stale-answers", "stale-reads"),
    alias(AliasKind::Function, "unknown-answers", "unknown-outcomes"),
    alias(AliasKind::Function, "took-over", "elected-by-transfer"),
];

/// The `n` with which every screen names a node, as in `n2`.
pub(super) static NODE_PREFIX: Alias = alias(AliasKind::Node, "n", "");

/// An occurrence of an alias in a command.
#[derive(Clone, Copy, Debug)]
pub(super) struct AliasUse {
    /// The byte offset in the command.
    pub(super) offset: usize,
    pub(super) alias: &'static Alias,
}

/// Returns the aliases of one kind.
pub(super) fn of_kind(kind: AliasKind) -> impl Iterator<Item = &'static Alias> {
    ALIASES.iter().filter(move |alias| alias.kind == kind)
}

/// Returns `command` with the standard name at each of `uses`, which can be in any order.
pub(super) fn replace(command: &str, uses: &[AliasUse]) -> String {
    let (mut text, mut copied) = (String::new(), 0);
    for (offset, _) in command.char_indices() {
        if let Some(AliasUse { alias, .. }) = uses.iter().find(|it| it.offset == offset) {
            text.push_str(&command[copied..offset]);
            text.push_str(alias.standard);
            copied = offset + alias.name.len();
        }
    }
    text + &command[copied..]
}
