//! Words a bad period: its times, its harm and its cause.

use super::faults::{Fault, Link, MAX_NAMED_LINKS};
use super::outages::Election;
use super::{BadPeriod, Cause, SLOW_MS, SlowPart, Slowness, Trouble};
use i18n::keys::{self, Key};
use i18n::rich_text::{self, RichText};
use raft_core::{NONE, NodeId};
use sentences::speaker::Speaker;
use sentences::typed_args;
use sorting::SortWithKey;

#[derive(Clone, Debug, PartialEq)]
pub struct PeriodText {
    /// Such as `9–12 s`.
    pub times: String,
    /// A sentence without its full stop.
    pub harm: String,
    pub cause: String,
}

/// A phrase about one node or one link. Equal phrases are joined.
type Phrase = (Key, Link);

impl BadPeriod {
    pub fn text(&self, speaker: &Speaker) -> PeriodText {
        let Self { slow, failed, waiting, .. } = *self;
        let (harm, count) = match (failed, slow) {
            (0, 0) => (keys::PERIOD_WAITING, waiting),
            (0, _) => (keys::PERIOD_SLOW, slow),
            (_, 0) if waiting > 0 => (keys::PERIOD_FAILED_AND_WAITING, failed),
            (_, 0) => (keys::PERIOD_FAILED, failed),
            _ => (keys::PERIOD_FAILED_AND_SLOW, failed),
        };
        let text = duration(self.slowest_ms.next_multiple_of(100));
        let harm_args =
            typed_args![count, other_count = slow, remaining = waiting, text, limit = SLOW_MS];
        let mut sentences =
            self.cause.sentences(speaker, keys::PERIOD_THEY_WAIT, slow + failed + waiting);
        sentences.extend(self.election.sentence(speaker, &self.cause));
        let [first, last] = [self.sent.0, self.sent.1].map(|ms| (ms + 500) / 1_000);
        PeriodText {
            times: if first == last { format!("{first} s") } else { format!("{first}–{last} s") },
            harm: speaker.say_plainly(harm, harm_args).unwrap_or_default(),
            cause: rich_text::plain(&rich_text::join_sentences(
                speaker.locale,
                sentences.into_iter(),
            )),
        }
    }

    /// Returns the cause in a few words.
    pub fn label(&self, speaker: &Speaker) -> String {
        let (label, node) = match self.cause {
            Cause::Slow(Slowness { ref parts, .. }) => {
                let mut labels = Vec::from_iter(parts.iter().map(|it| it.wording().0));
                let (first, _) = labels[0];
                labels.retain(|(label, _)| *label == first);
                return list(speaker, &labels);
            }
            Cause::Blocked { ref faults, .. } | Cause::NoQuorum { ref faults, .. } => {
                return clauses(speaker, faults);
            }
            Cause::Client(node, _) => (keys::PERIOD_LABEL_CLIENT, node),
            Cause::Transfer(node) => (keys::PERIOD_LABEL_TRANSFER, node),
            Cause::Crash(node) => (keys::PERIOD_LABEL_CRASH, node),
            Cause::Removed(node) => (keys::PERIOD_LABEL_REMOVED, node),
            Cause::Return { rival, .. } => (keys::PERIOD_LABEL_RETURN, rival),
            Cause::NoLeader | Cause::SteppedDown(_) | Cause::Timeout { .. } => {
                (keys::PERIOD_LABEL_ELECTION, NONE)
            }
            Cause::Unclear => (keys::PERIOD_LABEL_UNCLEAR, NONE),
        };
        list(speaker, &[(label, (node, NONE))])
    }
}

impl Cause {
    /// `frame` is the sentence around the slow parts that `count` writes wait for.
    pub(crate) fn sentences(&self, speaker: &Speaker, frame: Key, count: usize) -> Vec<RichText> {
        let (mut sentences, reason) = (Vec::new(), clauses(speaker, self.faults()));
        let mut say = |sentence, leader: NodeId, nodes: &[NodeId]| {
            let args = typed_args![leader, nodes = nodes.to_vec(), reason = &*reason];
            sentences.push(speaker.recall(sentence, args));
        };
        match *self {
            Cause::Slow(Slowness { ref parts, ref voters, ref faults, client }) => {
                if !faults.is_empty() {
                    say(keys::PERIOD_QUORUM_NEEDS_BECAUSE, NONE, voters);
                } else if !voters.is_empty() {
                    say(keys::PERIOD_QUORUM_NEEDS, NONE, voters);
                }
                match client {
                    Some((node, true)) => say(keys::PERIOD_ONLY_CLIENT_NEEDS, NONE, &[node]),
                    Some((node, false)) => say(keys::PERIOD_CLIENT_NEEDS, NONE, &[node]),
                    None => {}
                }
                sentences.insert(0, SlowPart::sentence(speaker, parts, frame, count));
            }
            Cause::Client(node, trouble) => say(sentence_of(trouble), NONE, &[node]),
            Cause::Transfer(node) => say(keys::PERIOD_TRANSFER, NONE, &[node]),
            Cause::NoLeader => say(keys::PERIOD_NO_LEADER, NONE, &[]),
            Cause::Crash(leader) => say(keys::PERIOD_CRASH, leader, &[]),
            Cause::Removed(leader) => say(keys::PERIOD_REMOVED, leader, &[]),
            Cause::SteppedDown(leader) => say(keys::PERIOD_STEPPED_DOWN, leader, &[]),
            Cause::Blocked { leader, .. } => say(keys::PERIOD_BLOCKED, leader, &[]),
            Cause::NoQuorum { has_leader, .. } => {
                say(keys::PERIOD_NO_QUORUM, NONE, &[]);
                if !has_leader {
                    say(keys::PERIOD_NO_LEADER, NONE, &[]);
                }
            }
            Cause::Timeout { leader, rival, ref faults } => {
                say(keys::PERIOD_TIMEOUT, leader, &[rival]);
                if !faults.is_empty() {
                    say(keys::PERIOD_UNHEARD, leader, &[rival]);
                }
            }
            Cause::Return { leader, rival } => say(keys::PERIOD_RETURN, leader, &[rival]),
            Cause::Unclear => say(keys::PERIOD_UNCLEAR, NONE, &[]),
        }
        sentences
    }
}

impl Election {
    /// Says why an outage with this cause lasts as long as it does.
    fn sentence(self, speaker: &Speaker, cause: &Cause) -> Option<RichText> {
        if self.is_hasty() {
            return speaker.say(keys::PERIOD_HASTY_ELECTIONS, &[]);
        }
        let (node, end_ms) = self.winner?;
        let sentence = match cause {
            Cause::NoQuorum { .. } => keys::PERIOD_ELECTING_AFTER,
            _ => keys::PERIOD_ELECTING,
        };
        speaker.say(sentence, typed_args![node, text = duration(end_ms - self.start_ms)])
    }
}

impl SlowPart {
    /// Says that `count` writes wait for some parts. `frame` is the sentence around them.
    pub(crate) fn sentence(
        speaker: &Speaker,
        parts: &[Self],
        frame: Key,
        count: usize,
    ) -> RichText {
        let phrases = Vec::from_iter(parts.iter().map(|it| it.wording().1));
        speaker.recall(frame, typed_args![count, text = list(speaker, &phrases)])
    }

    /// Returns its label and its phrase.
    fn wording(self) -> (Phrase, Phrase) {
        let (label, phrase, subject) = match self {
            Self::LeadersDisk(node) => {
                (keys::PERIOD_LABEL_DISK, keys::PERIOD_LEADERS_DISK, (node, NONE))
            }
            Self::Disk(node) => (keys::PERIOD_LABEL_DISK, keys::PERIOD_DISK, (node, NONE)),
            Self::AppendThread(node) => {
                (keys::PERIOD_LABEL_APPEND_THREAD, keys::PERIOD_APPEND_THREAD, (node, NONE))
            }
            Self::StalledDisk(node) => {
                (keys::PERIOD_LABEL_STALLED, keys::PERIOD_STALLED_DISK, (node, NONE))
            }
            Self::Delay(link) => (keys::PERIOD_LABEL_DELAY, keys::PERIOD_DELAY, link),
            Self::Loss(link) => (keys::PERIOD_LABEL_LOSS, keys::PERIOD_LOSS, link),
            Self::Window(node) => (keys::PERIOD_LABEL_WINDOW, keys::PERIOD_WINDOW, (node, NONE)),
            Self::SizeLimit(node) => {
                (keys::PERIOD_LABEL_WINDOW, keys::PERIOD_SIZE_LIMIT, (node, NONE))
            }
            Self::Repair(node) => (keys::PERIOD_LABEL_UNCLEAR, keys::PERIOD_REPAIR, (node, NONE)),
        };
        ((label, subject), (phrase, subject))
    }
}

fn sentence_of(trouble: Trouble) -> Key {
    match trouble {
        Trouble::Down => keys::PERIOD_CLIENT_DOWN,
        Trouble::Paused => keys::PERIOD_CLIENT_PAUSED,
        Trouble::CutOff => keys::PERIOD_CLIENT_CUT_OFF,
        Trouble::Removed => keys::PERIOD_CLIENT_REMOVED,
        Trouble::Leaderless => keys::PERIOD_CLIENT_LEADERLESS,
        Trouble::NotForwarding => keys::PERIOD_CLIENT_NOT_FORWARDING,
    }
}

/// Words some faults, such as `n1 is down and n2 is isolated`.
fn clauses(speaker: &Speaker, faults: &[Fault]) -> String {
    let clause = |fault: &Fault| match *fault {
        Fault::Blocked(ref links) if links.len() > 1 => (keys::PERIOD_IS_PARTITIONED, links[0]),
        Fault::Blocked(ref links) => (keys::PERIOD_IS_BLOCKED, links[0]),
        Fault::Stalled(node) => (keys::PERIOD_IS_STALLED, (node, NONE)),
        Fault::Paused(node) => (keys::PERIOD_IS_PAUSED, (node, NONE)),
        Fault::Isolated(node) => (keys::PERIOD_IS_ISOLATED, (node, NONE)),
        Fault::Down(node) => (keys::PERIOD_IS_DOWN, (node, NONE)),
    };
    list(speaker, &Vec::from_iter(faults.iter().rev().map(clause)))
}

/// Words each kind of phrase once, for all its nodes or links.
fn list(speaker: &Speaker, phrases: &[Phrase]) -> String {
    let (locale, mut phrases) = (speaker.locale, phrases.to_vec());
    let order = phrases.clone();
    phrases.sort_with_key(|it| (order.iter().position(|first| first.0 == it.0), it.1));
    let word = |alike: &[Phrase]| {
        let (count, nodes) =
            (alike.len(), Vec::from_iter(alike.iter().map(|(_, (node, _))| *node)));
        let text = if count > MAX_NAMED_LINKS {
            locale.format(keys::PERIOD_LINKS, i18n::args![count])
        } else {
            let names = alike.iter().map(|(_, (from, to))| format!("n{from}→n{to}"));
            Vec::from_iter(names).join(&locale.get(keys::WORD_LIST))
        };
        rich_text::plain(&speaker.recall(alike[0].0, typed_args![nodes, count, text]))
    };
    let texts = Vec::from_iter(phrases.chunk_by(|a, b| a.0 == b.0).map(word));
    texts.join(&locale.get(keys::PERIOD_AND))
}

/// Formats a duration to a tenth of a second, such as `0.7 s`.
fn duration(ms: u64) -> String {
    let tenths = ((ms + 50) / 100).max(1);
    format!("{}.{} s", tenths / 10, tenths % 10)
}
