//! The words for writes and their fates, which the rows, the requests and the result share.

use super::History;
use super::operation::{Counts, Fate, Loss, OperationId, Whereabouts};
use i18n::keys;
use raft_core::{EntryId, NodeId};
use story::args;
use story::format::{self, Depth};
use story::i18n::Locale;
use timeline::lab::Lab;

impl History {
    /// Names some writes, such as `x=1 to x=8`.
    pub fn names(&self, locale: Locale, writes: &[OperationId]) -> String {
        let texts = Vec::from_iter(writes.iter().map(|id| &*self.operations[*id].text));
        story::commands_text(locale, &texts)
    }
}

impl Counts {
    /// Returns a line such as `5 writes: 3 committed, 2 never will, 0 undecided`.
    pub fn text(self, locale: Locale) -> String {
        let Counts { committed, never, undecided } = self;
        let count = committed + never + undecided;
        locale.format(keys::HISTORY_COUNTS, args![count, committed, never, undecided])
    }
}

impl Loss {
    /// Says why `count` writes can never commit. This is the loss of the first of them.
    pub fn text(&self, locale: Locale, depth: Depth, count: usize) -> String {
        let about = |key, node| locale.format(key, args![count, node = format::node(node)]);
        match *self {
            Loss::Superseded { index, is_at_own_index, ref holders, was_held_back } => {
                let spread = match (was_held_back, depth) {
                    (false, _) => keys::FATE_HOLDERS,
                    (true, Depth::Etcd) => keys::FATE_HELD_BACK,
                    (true, Depth::Paper) => keys::FATE_HELD_BACK_PAPER,
                };
                let commit =
                    if is_at_own_index { keys::FATE_REPLACED } else { keys::FATE_OUTDATED };
                let args = args![count, index, nodes = format::nodes(locale, holders)];
                [spread, commit]
                    .map(|key| locale.format(key, args))
                    .join(&locale.get(keys::WORD_SPACE))
            }
            Loss::Revoked(index) => locale.format(keys::FATE_REVOKED, args![index]),
            Loss::Crash(node) => about(keys::FATE_CRASH, node),
            Loss::DiskLost(node) => about(keys::FATE_DISK_LOST, node),
            Loss::Dropped(node) => about(keys::FATE_DROPPED, node),
            Loss::NotAccepted(node) => about(keys::FATE_NOT_ACCEPTED, node),
            Loss::NodeDown(node) => about(keys::FATE_NODE_DOWN, node),
            Loss::MessageLost => locale.format(keys::FATE_MESSAGE_LOST, args![count]),
            Loss::Overwritten => locale.format(keys::FATE_OVERWRITTEN, args![count]),
        }
    }
}

impl Whereabouts {
    /// Says where `count` undecided writes are in `lab`.
    pub fn text(self, locale: Locale, lab: &Lab, count: usize) -> String {
        match self {
            Whereabouts::Log(entry) => {
                let nodes = format::nodes(locale, &holders(lab, entry));
                locale.format(keys::FATE_IN_LOGS, args![count, nodes])
            }
            Whereabouts::Transit => locale.format(keys::FATE_IN_TRANSIT, args![count]),
            Whereabouts::Retry => locale.format(keys::FATE_RETRY, args![count]),
        }
    }
}

impl Fate {
    /// Like [`is_like`](Self::is_like), but two undecided writes are alike if they are in the same
    /// places in `lab`.
    pub fn is_like_in(&self, later: &Fate, lab: &Lab) -> bool {
        match (self, later) {
            (Fate::Undecided(Whereabouts::Log(own)), Fate::Undecided(Whereabouts::Log(other))) => {
                holders(lab, *own) == holders(lab, *other)
            }
            _ => self.is_like(later),
        }
    }
}

fn holders(lab: &Lab, entry: EntryId) -> Vec<NodeId> {
    let Some(cluster) = lab.cluster() else {
        return Vec::new();
    };
    let has_entry =
        |node: &NodeId| cluster.entry(*node, entry.index).is_some_and(|it| it.term == entry.term);
    (1..=cluster.node_count()).filter(has_entry).collect()
}
