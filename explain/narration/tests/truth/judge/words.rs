//! What seven words claim, in whichever sentence they appear. The other checks know one sentence
//! each, and would not notice a new sentence that uses a word in another sense.

use super::{Judge, numbers_in};
use cluster::event::{LogEvent, MachineEvent, NetworkEvent, TruncateReason};
use cluster::view::MessageView;
use narration::format::Depth;
use narration::i18n::Locale;
use raft_core::{Index, MessageType};

/// One English sentence as a reader sees it.
#[derive(Clone, Copy)]
struct Said<'s> {
    text: &'s str,
    depth: Depth,
}

impl Said<'_> {
    fn has_any(self, phrases: &[&str]) -> bool {
        phrases.iter().any(|phrase| self.text.contains(phrase))
    }
}

/// Returns whether a sentence uses a word rightly, or does not assert it.
type Meaning = fn(&Judge, Said) -> bool;

const MEANINGS: [(&str, Meaning); 7] = [
    ("committed", committed),
    ("applied", applied),
    ("sent", sent),
    ("in flight", in_flight),
    ("lost", lost),
    ("deleted", deleted),
    ("quiet", quiet),
];

impl Judge<'_> {
    /// Returns the words that an English sentence of the report uses in a wrong sense.
    pub(crate) fn misused_words(&self, text: &str, depth: Depth) -> Vec<&'static str> {
        let misused = MEANINGS.iter().filter(|(_, is_right)| !is_right(self, Said { text, depth }));
        misused.map(|(word, _)| *word).collect()
    }

    fn optional_number(&self, name: &str) -> Option<Index> {
        self.optional_text(name)?.parse().ok()
    }

    /// Returns the index of the entry that a sentence calls committed.
    fn committed_index(&self, said: Said) -> Option<Index> {
        let in_words = ["but entry ", "committed up to index ", "as entry "];
        let named = in_words.iter().find_map(|words| said.text.split_once(words));
        if let Some((_, rest)) = named {
            return numbers_in(rest).first().copied();
        }
        let value = self.optional_text("value").map(|it| self.oracle.entries_named(it));
        let of_value = value.into_iter().flatten().map(|(index, _)| index).min();
        self.optional_number("last").into_iter().chain(of_value).min()
    }
}

/// In the Paper view, an entry is committed once a quorum has persisted it in its own term, which
/// the checks of the sentences confirm. In the etcd view, some node's marker has also reached it.
fn committed(j: &Judge, said: Said) -> bool {
    let phrases = [
        "is committed",
        "are committed",
        "already committed",
        "still committed",
        "has the committed entry",
    ];
    if said.depth == Depth::Paper || !said.has_any(&phrases) {
        return true;
    }
    let marker = j.oracle.lab.committed();
    j.committed_index(said).zip(marker).is_none_or(|(index, marker)| index <= marker)
}

/// A state machine has applied an entry as soon as it has executed the command. In the etcd view,
/// a node has applied it only when its marker says so.
fn applied(j: &Judge, said: Said) -> bool {
    let Some((subject, object)) = said.text.split_once("has applied") else {
        return true;
    };
    let named = subject.strip_prefix('n').and_then(|it| numbers_in(it).first().copied());
    let Some((node, &index)) =
        named.and_then(|id| j.oracle.node(id)).zip(numbers_in(object).first())
    else {
        return true;
    };
    if object.starts_with(" nothing") {
        return node.log.machine == 0;
    }
    let is_about_machine = said.depth == Depth::Paper || subject.contains("state machine");
    !node.up || index <= if is_about_machine { node.log.machine } else { node.log.applied }
}

/// A node sends a message when it hands it to the network, and not when it queues it.
fn sent(j: &Judge, said: Said) -> bool {
    let Some((sender, object)) = said.text.split_once(" sends ") else {
        return true;
    };
    let Some(sender) = sender.strip_prefix('n').and_then(|id| id.parse::<u64>().ok()) else {
        return true;
    };
    object.starts_with("it no")
        || happened!(j, Network(NetworkEvent::Sent { message } | NetworkEvent::Lost { message, .. })
            if message.from == sender)
}

/// Only a message on the network is in flight. One in a queue or in `Inflights` need not be.
fn in_flight(j: &Judge, said: Said) -> bool {
    if !said.has_any(&["in flight"]) || said.has_any(&["queued or in flight"]) {
        return true;
    }
    let is_meant = |message: &MessageView| match message.kind {
        kind if said.has_any(&["proposal"]) => kind == MessageType::MsgProp,
        kind if said.has_any(&["Entries in", "carry"]) => {
            kind == MessageType::MsgApp && message.entries.is_some()
        }
        _ => true,
    };
    j.oracle.history.in_flight.values().any(is_meant)
}

/// A node loses data in a crash, and never by Raft's own decision.
fn lost(j: &Judge, said: Said) -> bool {
    let says_so = said.has_any(&[" loses "]) && !said.has_any(&["election", "pre-vote"]);
    !says_so || happened!(j, Machine(MachineEvent::Crashed { .. } | MachineEvent::DiskLost { .. }))
}

/// A node discards or removes entries by Raft's own decision, and never in a crash.
fn deleted(j: &Judge, said: Said) -> bool {
    let says_so = said.has_any(&[" discards ", "This removes"]) && !said.has_any(&["the read"]);
    !says_so
        || happened!(j, Log(LogEvent::Compacted { .. }))
        || happened!(j, Log(LogEvent::Truncated { reason, .. })
            if !matches!(reason, TruncateReason::Crash | TruncateReason::DiskLost))
}

/// In a quiet cluster, no running node is about to get a proposal, a read, or a message that starts
/// an election.
fn quiet(j: &Judge, said: Said) -> bool {
    use MessageType::{
        MsgPreVote, MsgProp, MsgReadIndex, MsgTimeoutNow, MsgTransferLeader, MsgVote,
    };
    if !said.has_any(&["quiet"]) {
        return true;
    }
    let oracle = j.oracle;
    let inboxes = oracle.nodes.iter().flat_map(|node| &node.host.inbox);
    let travelling = oracle.history.in_flight.values().chain(inboxes).map(|it| (it.kind, it.to));
    let queued = oracle.nodes.iter().flat_map(|node| oracle.queues(node.id));
    let mut pending = travelling.chain(queued.map(|it| (it.kind, it.to)));
    !pending.any(|(kind, to)| {
        [MsgProp, MsgReadIndex, MsgVote, MsgPreVote, MsgTimeoutNow, MsgTransferLeader]
            .contains(&kind)
            && oracle.node(to).is_some_and(|node| node.up)
    })
}

/// Each Chinese term, with the English words of which the same text must then have one.
const CHINESE_TERMS: [(&str, &[&str]); 9] = [
    ("已提交", &["commit"]),
    ("已应用", &["appl"]),
    ("已发出", &["sent"]),
    ("传输中", &["in flight"]),
    ("在途", &[]),
    ("途中", &[]),
    ("丢失", &["lost", "lose", "loss", "gone", "survives", "had kept"]),
    ("删除", &["delet", "remov"]),
    ("平静", &["quiet"]),
];

/// The oracles read English. They cover a Chinese text only if it claims no more than that.
#[test]
fn a_chinese_text_uses_one_of_the_words_only_where_the_english_text_does() {
    let groups = ["told", "zero", "several", "etcd_view", "picture", "spoken"];
    let groups =
        [&groups[..], &["detailed", "row", "cause", "fate", "conclusion", "backoff"]].concat();
    let mut faults = Vec::new();
    for (key, english) in Locale::EN.texts() {
        if !groups.iter().any(|group| key.starts_with(&format!("{group}."))) {
            continue;
        }
        let (english, chinese) = (english.to_lowercase(), &Locale::ZH.texts()[key]);
        for (term, words) in CHINESE_TERMS {
            if chinese.contains(term) && !words.iter().any(|word| english.contains(word)) {
                faults.push(format!("{key}: {term}"));
            }
        }
    }
    assert_eq!(faults, [""; 0]);
}
