//! Words a bad period: its times, its harm and its cause.

use super::{BadPeriod, Cause, Departure, Leaderless, Obstacle, Trouble};
use crate::reasons::why_stepped_down;
use i18n::keys::{self, Key};
use i18n::rich_text::{self, RichText};
use raft_core::{NONE, NodeId};
use sentences::speaker::Speaker;
use sentences::{format, typed_args};
use sorting::SortWithKey;
use status::faults::{Blockage, Fault, Link, MAX_NAMED_LINKS};
use status::slowness::{SLOW_MS, SlowPart, Slowness};
use timeline::journal::RoleEnd;

#[derive(Clone, Debug, PartialEq)]
pub struct PeriodText {
    /// Such as `9–12 s`.
    pub times: String,
    /// A sentence without its full stop.
    pub harm: String,
    /// There is none if nothing unusual was seen.
    pub cause: Option<String>,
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
        sentences.extend(self.leaderless.sentences(speaker));
        let cause = rich_text::join_sentences(speaker.locale, sentences.into_iter());
        let [first, last] = [self.sent.0, self.sent.1].map(|ms| (ms + 500) / 1_000);
        PeriodText {
            times: if first == last { format!("{first} s") } else { format!("{first}–{last} s") },
            harm: speaker.say_plainly(harm, harm_args).unwrap_or_default(),
            cause: (!cause.is_empty()).then(|| rich_text::plain(&cause)),
        }
    }

    /// Returns the cause in a few words.
    pub fn label(&self, speaker: &Speaker) -> String {
        let (label, node) = match self.cause {
            Cause::Slow(Slowness { ref parts, .. }) => {
                let mut labels = Vec::from_iter(parts.iter().map(|it| wording(*it).0));
                let (first, _) = labels[0];
                labels.retain(|(label, _)| *label == first);
                return list(speaker, &labels).concat();
            }
            Cause::Blocked(Blockage::Removed(node), _) => (keys::PERIOD_LABEL_REMOVED, node),
            Cause::Blocked(ref blockage, _) => return clauses(speaker, blockage.faults()),
            Cause::Client(node, _) | Cause::Uninformed(node, ..) => {
                (keys::PERIOD_LABEL_CLIENT, node)
            }
            Cause::Transfer(node) => (keys::PERIOD_LABEL_TRANSFER, node),
            Cause::NoLeader(Some(Departure { leader, end: RoleEnd::LeaderCrashed, .. })) => {
                (keys::PERIOD_LABEL_CRASH, leader)
            }
            Cause::NoLeader(_) => (keys::PERIOD_LABEL_ELECTION, NONE),
            Cause::Unclear => (keys::PERIOD_LABEL_UNCLEAR, NONE),
        };
        list(speaker, &[(label, (node, NONE))]).concat()
    }
}

impl Cause {
    /// `frame` is the sentence around the slow parts that `count` writes wait for.
    pub(crate) fn sentences(&self, speaker: &Speaker, frame: Key, count: usize) -> Vec<RichText> {
        let say = |sentence, leader: NodeId, nodes: &[NodeId], faults: &[Fault]| {
            let (nodes, reason) = (nodes.to_vec(), clauses(speaker, faults));
            speaker.recall(sentence, typed_args![leader, nodes, reason])
        };
        match *self {
            Cause::Slow(Slowness { ref parts, ref voters, ref faults, client }) => {
                let mut sentences = vec![waits_for(speaker, parts, frame, count)];
                if !faults.is_empty() {
                    sentences.push(say(keys::PERIOD_QUORUM_NEEDS_BECAUSE, NONE, voters, faults));
                } else if !voters.is_empty() {
                    sentences.push(say(keys::PERIOD_QUORUM_NEEDS, NONE, voters, &[]));
                }
                if let Some((node, is_spare)) = client {
                    let needs = if is_spare {
                        keys::PERIOD_ONLY_CLIENT_NEEDS
                    } else {
                        keys::PERIOD_CLIENT_NEEDS
                    };
                    sentences.push(say(needs, NONE, &[node], &[]));
                }
                sentences
            }
            Cause::Client(node, trouble) => vec![say(sentence_of(trouble), NONE, &[node], &[])],
            Cause::Uninformed(node, trouble, ref obstacle) => {
                vec![say(sentence_of(trouble), NONE, &[node], &[]), obstacle.sentence(speaker)]
            }
            Cause::Transfer(node) => vec![say(keys::PERIOD_TRANSFER, NONE, &[node], &[])],
            Cause::Blocked(ref blockage, _) => {
                let (sentence, leader) = match *blockage {
                    Blockage::Removed(leader) => (keys::PERIOD_REMOVED, leader),
                    Blockage::Leader(leader, _) => (keys::PERIOD_BLOCKED, leader),
                    Blockage::NoQuorum(_) => (keys::PERIOD_NO_QUORUM, NONE),
                };
                vec![say(sentence, leader, &[], blockage.faults())]
            }
            Cause::NoLeader(Some(departure)) => departure.sentences(speaker),
            Cause::NoLeader(None) => vec![speaker.recall(keys::PERIOD_NO_LEADER, &[])],
            Cause::Unclear => Vec::new(),
        }
    }
}

impl Obstacle {
    fn sentence(&self, speaker: &Speaker) -> RichText {
        match *self {
            Obstacle::Slow(ref parts) => waits_for(speaker, parts, keys::PERIOD_NEWS_WAITS, 1),
            Obstacle::Campaign { candidate, position } => {
                speaker.recall(keys::PERIOD_CAMPAIGN, typed_args![node = candidate, position])
            }
        }
    }
}

impl Departure {
    /// Points to the step of its row, and repeats that row's reason.
    fn sentences(self, speaker: &Speaker) -> Vec<RichText> {
        let (sentence, reason) = match self.end {
            RoleEnd::SteppedDown(cause) => {
                (keys::PERIOD_STEPPED_DOWN, why_stepped_down(speaker, cause))
            }
            _ => (keys::PERIOD_CRASH, None),
        };
        let args = typed_args![leader = self.leader, position = self.position];
        [speaker.recall(sentence, args)].into_iter().chain(reason).collect()
    }
}

impl Leaderless {
    fn sentences(self, speaker: &Speaker) -> impl Iterator<Item = RichText> {
        let forwarding =
            |node: NodeId| speaker.recall(keys::PERIOD_FORWARDING_LOST, typed_args![node]);
        let votes = self.has_late_votes.then(|| speaker.recall(keys::PERIOD_LATE_VOTES, &[]));
        self.forwarded_to.map(forwarding).into_iter().chain(votes)
    }
}

/// Says that `count` writes wait for some parts. `frame` is the sentence around them.
pub(crate) fn waits_for(
    speaker: &Speaker,
    parts: &[SlowPart],
    frame: Key,
    count: usize,
) -> RichText {
    let phrases = Vec::from_iter(parts.iter().map(|it| wording(*it).1));
    let text = list(speaker, &phrases).join(&speaker.locale.get(keys::PERIOD_AND));
    speaker.recall(frame, typed_args![count, text])
}

/// Returns the label and the phrase of a slow part.
fn wording(part: SlowPart) -> (Phrase, Phrase) {
    use SlowPart::{
        AppendThread, Delay, Disk, LeadersDisk, Loss, Repair, SizeLimit, StalledDisk, Window,
    };
    let (label, phrase, subject) = match part {
        LeadersDisk(node) => (keys::PERIOD_LABEL_DISK, keys::PERIOD_LEADERS_DISK, (node, NONE)),
        Disk(node) => (keys::PERIOD_LABEL_DISK, keys::PERIOD_DISK, (node, NONE)),
        AppendThread(node) => {
            (keys::PERIOD_LABEL_APPEND_THREAD, keys::PERIOD_APPEND_THREAD, (node, NONE))
        }
        StalledDisk(node) => (keys::PERIOD_LABEL_STALLED, keys::PERIOD_STALLED_DISK, (node, NONE)),
        Delay(link) => (keys::PERIOD_LABEL_DELAY, keys::PERIOD_DELAY, link),
        Loss(link) => (keys::PERIOD_LABEL_LOSS, keys::PERIOD_LOSS, link),
        Window(node) => (keys::PERIOD_LABEL_WINDOW, keys::PERIOD_WINDOW, (node, NONE)),
        SizeLimit(node) => (keys::PERIOD_LABEL_WINDOW, keys::PERIOD_SIZE_LIMIT, (node, NONE)),
        Repair(node) => (keys::PERIOD_LABEL_UNCLEAR, keys::PERIOD_REPAIR, (node, NONE)),
    };
    ((label, subject), (phrase, subject))
}

fn sentence_of(trouble: Trouble) -> Key {
    match trouble {
        Trouble::Down => keys::PERIOD_CLIENT_DOWN,
        Trouble::Paused => keys::PERIOD_CLIENT_PAUSED,
        Trouble::CutOff => keys::PERIOD_CLIENT_CUT_OFF,
        Trouble::Removed => keys::PERIOD_CLIENT_REMOVED,
        Trouble::StaleLeader => keys::PERIOD_CLIENT_STALE_LEADER,
        Trouble::Leaderless => keys::PERIOD_CLIENT_LEADERLESS,
        Trouble::NotForwarding => keys::PERIOD_CLIENT_NOT_FORWARDING,
    }
}

/// Words some faults, such as `n1 is down, n2 is isolated and n3 is paused`.
fn clauses(speaker: &Speaker, faults: &[Fault]) -> String {
    let clause = |fault: &Fault| match *fault {
        Fault::Blocked(ref links) if links.len() > 1 => (keys::PERIOD_IS_PARTITIONED, links[0]),
        Fault::Blocked(ref links) => (keys::PERIOD_IS_BLOCKED, links[0]),
        Fault::Stalled(node) => (keys::PERIOD_IS_STALLED, (node, NONE)),
        Fault::Paused(node) => (keys::PERIOD_IS_PAUSED, (node, NONE)),
        Fault::Isolated(node) => (keys::PERIOD_IS_ISOLATED, (node, NONE)),
        Fault::Down(node) => (keys::PERIOD_IS_DOWN, (node, NONE)),
    };
    let mut clauses = list(speaker, &Vec::from_iter(faults.iter().rev().map(clause)));
    let last = clauses.pop().unwrap_or_default();
    if clauses.is_empty() {
        return last;
    }
    let locale = speaker.locale;
    [clauses.join(&locale.get(keys::PERIOD_COMMA)), last].join(&locale.get(keys::PERIOD_AND))
}

/// Words each kind of phrase once, for all its nodes or links.
fn list(speaker: &Speaker, phrases: &[Phrase]) -> Vec<String> {
    let (locale, mut phrases) = (speaker.locale, phrases.to_vec());
    let order = phrases.clone();
    phrases.sort_with_key(|it| (order.iter().position(|first| first.0 == it.0), it.1));
    let word = |alike: &[Phrase]| {
        let subjects = Vec::from_iter(alike.iter().map(|(_, subject)| *subject));
        let nodes = Vec::from_iter(subjects.iter().map(|(node, _)| *node));
        let links = format::links(&subjects);
        let text = match links.len() {
            count if count > MAX_NAMED_LINKS => {
                locale.format(keys::PERIOD_LINKS, i18n::args![count])
            }
            _ => links.join(&locale.get(keys::WORD_LIST)),
        };
        rich_text::plain(&speaker.recall(alike[0].0, typed_args![nodes, count = links.len(), text]))
    };
    phrases.chunk_by(|a, b| a.0 == b.0).map(word).collect()
}

/// Formats a duration to a tenth of a second, such as `0.7 s`.
fn duration(ms: u64) -> String {
    let tenths = ((ms + 50) / 100).max(1);
    format!("{}.{} s", tenths / 10, tenths % 10)
}
