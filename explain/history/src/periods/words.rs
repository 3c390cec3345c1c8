//! Words a bad period: its times, its harm and its cause.

use super::outages::{Outage, Trigger};
use super::waits::{DiskState, Link, Trouble, Wait};
use super::{BadPeriod, Cause, SLOW_MS};
use i18n::keys::{self, Key};
use i18n::rich_text::{self, RichText};
use sentences::arg::Arg;
use sentences::speaker::Speaker;
use sentences::typed_args;
use std::collections::BTreeSet;

/// More links than this are only counted.
const MAX_NAMED_LINKS: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct PeriodText {
    /// Such as `9–12 s`.
    pub times: String,
    /// A sentence without its full stop.
    pub harm: String,
    pub cause: String,
}

/// The texts of a cause, with the facts in them.
struct Wording {
    text: Text,
    label: Key,
    args: Vec<(&'static str, Arg)>,
}

enum Text {
    /// A phrase for what is waited for.
    Awaited(Key),
    Sentence(Key),
}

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
        let wording = self.wording(speaker);
        let mut sentences = Vec::new();
        sentences.extend(wording.say(speaker, keys::PERIOD_THEY_WAIT, slow + failed + waiting));
        if let Cause::Outage(outage) = &self.cause {
            sentences.extend(outage.course(speaker));
        }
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

    /// Returns the cause in two to four words.
    pub fn label(&self, speaker: &Speaker) -> String {
        let wording = self.wording(speaker);
        speaker.say_plainly(wording.label, &wording.args).unwrap_or_default()
    }

    fn wording(&self, speaker: &Speaker) -> Wording {
        match &self.cause {
            Cause::Waits(waits) => Wording::of_waits(speaker, waits),
            Cause::Outage(outage) => Wording::of_trigger(outage.leader, &outage.trigger),
        }
    }
}

impl Wait {
    /// Says what some waits of one kind are for. `frame` is the sentence around such a phrase.
    pub(crate) fn sentence(speaker: &Speaker, waits: &[Wait], frame: Key) -> Option<RichText> {
        Wording::of_waits(speaker, waits).say(speaker, frame, 0)
    }
}

impl Trigger {
    pub(crate) fn sentence(&self, speaker: &Speaker, leader: u64) -> Option<RichText> {
        Wording::of_trigger(leader, self).say(speaker, keys::PERIOD_WRITES_WAIT, 0)
    }
}

impl Outage {
    /// Says why it lasts as long as it does.
    fn course(&self, speaker: &Speaker) -> Option<RichText> {
        let is_about_quorum = matches!(self.trigger, Trigger::Stopped(_) | Trigger::Stall(_));
        if self.has_lacked_quorum {
            return if is_about_quorum { None } else { speaker.say(keys::PERIOD_NO_QUORUM, &[]) };
        }
        if self.has_hasty_elections() {
            return speaker.say(keys::PERIOD_HASTY_ELECTIONS, &[]);
        }
        let (node, text) = (self.successor?, duration(self.end_ms? - self.start_ms));
        speaker.say(keys::PERIOD_ELECTING, typed_args![node, text])
    }
}

impl Wording {
    fn say(&self, speaker: &Speaker, frame: Key, count: usize) -> Option<RichText> {
        match self.text {
            Text::Sentence(sentence) => speaker.say(sentence, &self.args),
            Text::Awaited(phrase) => {
                let text = speaker.say_plainly(phrase, &self.args)?;
                speaker.say(frame, typed_args![count, text])
            }
        }
    }

    fn of_waits(speaker: &Speaker, waits: &[Wait]) -> Self {
        use Text::{Awaited, Sentence};
        let (mut nodes, mut links) = (BTreeSet::new(), BTreeSet::new());
        for wait in waits {
            match *wait {
                Wait::Disk { node, .. }
                | Wait::Window(node)
                | Wait::Transfer(node)
                | Wait::Client(node, _)
                | Wait::Repair(node) => nodes.extend([node]),
                Wait::Delay(link) | Wait::Loss(link) => links.extend([link]),
                Wait::Outage(_) | Wait::Unclear => {}
            }
        }
        let (text, label) = match waits[0] {
            Wait::Disk { state: DiskState::Stalled, .. } => {
                (Awaited(keys::PERIOD_STALLED_DISK), keys::PERIOD_LABEL_STALLED)
            }
            Wait::Disk { state: DiskState::Queued, .. } => {
                (Awaited(keys::PERIOD_APPEND_THREAD), keys::PERIOD_LABEL_APPEND_THREAD)
            }
            Wait::Disk { is_leader: true, .. } if nodes.len() == 1 => {
                (Awaited(keys::PERIOD_LEADERS_DISK), keys::PERIOD_LABEL_DISK)
            }
            Wait::Disk { .. } => (Awaited(keys::PERIOD_DISK), keys::PERIOD_LABEL_DISK),
            Wait::Delay(_) => (Awaited(keys::PERIOD_DELAY), keys::PERIOD_LABEL_DELAY),
            Wait::Loss(_) => (Sentence(keys::PERIOD_LOSS), keys::PERIOD_LABEL_LOSS),
            Wait::Window(_) => (Awaited(keys::PERIOD_WINDOW), keys::PERIOD_LABEL_WINDOW),
            Wait::Transfer(_) => (Sentence(keys::PERIOD_TRANSFER), keys::PERIOD_LABEL_TRANSFER),
            Wait::Client(_, trouble) => (Sentence(sentence_of(trouble)), keys::PERIOD_LABEL_CLIENT),
            Wait::Repair(_) => (Awaited(keys::PERIOD_REPAIR), keys::PERIOD_LABEL_UNCLEAR),
            Wait::Outage(_) | Wait::Unclear => {
                (Sentence(keys::PERIOD_UNCLEAR), keys::PERIOD_LABEL_UNCLEAR)
            }
        };
        let (count, nodes, values) =
            (links.len(), Vec::from_iter(nodes), names_of(speaker, &links));
        Wording { text, label, args: typed_args![nodes, count, values].to_vec() }
    }

    fn of_trigger(leader: u64, trigger: &Trigger) -> Self {
        use Text::{Awaited, Sentence};
        let election = keys::PERIOD_LABEL_ELECTION;
        let no_quorum = keys::PERIOD_LABEL_NO_QUORUM;
        let (text, label, nodes) = match trigger.clone() {
            Trigger::NoLeader => (Sentence(keys::PERIOD_NO_LEADER), election, vec![]),
            Trigger::Crash => (Sentence(keys::PERIOD_CRASH), keys::PERIOD_LABEL_CRASH, vec![]),
            Trigger::Pause => (Sentence(keys::PERIOD_PAUSE), keys::PERIOD_LABEL_PAUSE, vec![]),
            Trigger::Stall(nodes) => {
                (Awaited(keys::PERIOD_STALLED_DISK), keys::PERIOD_LABEL_STALLED, nodes)
            }
            Trigger::Stopped(nodes) => (Sentence(keys::PERIOD_STOPPED), no_quorum, nodes),
            Trigger::Deaf => (Sentence(keys::PERIOD_DEAF), keys::PERIOD_LABEL_CUT_OFF, vec![]),
            Trigger::CutOff => (Sentence(keys::PERIOD_CUT_OFF), keys::PERIOD_LABEL_CUT_OFF, vec![]),
            Trigger::Timeout(node) => (Sentence(keys::PERIOD_TIMEOUT), election, vec![node]),
            Trigger::Return(node) => {
                (Sentence(keys::PERIOD_RETURN), keys::PERIOD_LABEL_RETURN, vec![node])
            }
            Trigger::Transfer(node) => {
                (Sentence(keys::PERIOD_TRANSFER), keys::PERIOD_LABEL_TRANSFER, vec![node])
            }
            Trigger::SteppedDown => (Sentence(keys::PERIOD_STEPPED_DOWN), election, vec![]),
        };
        Wording { text, label, args: typed_args![leader, nodes].to_vec() }
    }
}

fn sentence_of(trouble: Trouble) -> Key {
    match trouble {
        Trouble::Down => keys::PERIOD_CLIENT_DOWN,
        Trouble::Paused => keys::PERIOD_CLIENT_PAUSED,
        Trouble::CutOff => keys::PERIOD_CLIENT_CUT_OFF,
        Trouble::Leaderless => keys::PERIOD_CLIENT_LEADERLESS,
        Trouble::Behind => keys::PERIOD_CLIENT_BEHIND,
        Trouble::NotForwarding => keys::PERIOD_CLIENT_NOT_FORWARDING,
    }
}

fn names_of(speaker: &Speaker, links: &BTreeSet<Link>) -> String {
    if links.len() > MAX_NAMED_LINKS {
        return speaker.locale.format(keys::PERIOD_LINKS, i18n::args![count = links.len()]);
    }
    let names = Vec::from_iter(links.iter().map(|(from, to)| format!("n{from}→n{to}")));
    names.join(&speaker.locale.get(keys::WORD_LIST))
}

/// Formats a duration to a tenth of a second, such as `0.7 s`.
fn duration(ms: u64) -> String {
    let tenths = ((ms + 50) / 100).max(1);
    format!("{}.{} s", tenths / 10, tenths % 10)
}
