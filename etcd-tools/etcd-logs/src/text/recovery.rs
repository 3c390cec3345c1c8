//! Says how a finding was resolved, and how the logs end after a recovery.
use crate::analysis::Analysis;
use crate::event::EventKind;
use crate::finding::{Finding, FindingKind, Gap};
use crate::placeholder::Placeholder;
use bilingual::{Args, Language, Localized};
use catalogues::logs::recovery as templates;
use catalogues::procedure::{CONNECT, START_ADDED_MEMBER, paragraph};

/// A started member normally has a leader within this many election timeouts.
const STARTUP_TIMEOUTS: i64 = 10;

/// The sentence that each placeholder adds to a finding.
const OUTCOMES: [(Placeholder, Localized); 6] = [
    (Placeholder::NeverJoined, templates::NEVER_JOINED),
    (Placeholder::RestoredAt, templates::RESTORED),
    (Placeholder::RecreatedAt, templates::RECREATED),
    (Placeholder::ForcedAt, templates::FORCED),
    (Placeholder::ReplacementId, templates::REPLACED),
    (Placeholder::Disarmed, templates::DISARMED),
];

/// The advice after each kind of recovery.
const FOLLOW_UPS: [(Placeholder, Localized); 5] = [
    (Placeholder::RestoredAt, templates::AFTER_RESTORE),
    (Placeholder::RecreatedAt, templates::AFTER_RECREATION),
    (Placeholder::ForcedAt, templates::AFTER_FORCED_START),
    (Placeholder::ReplacementId, templates::AFTER_REPLACEMENT),
    (Placeholder::Disarmed, templates::AFTER_DISARM),
];

/// Formats the templates whose placeholder the finding has.
fn sentences(
    table: &[(Placeholder, Localized)],
    finding: &Finding,
    args: &Args,
    language: Language,
) -> Vec<String> {
    let present = table.iter().filter(|(key, _)| finding.value(*key).is_some());
    present.map(|(_, template)| template.format(language, args)).collect()
}

/// Completes an explanation with the finding's outcome, and with the setup that the commands in the
/// resulting `remedy` need.
pub(super) fn add_outcome(
    explanation: &mut super::Explanation,
    finding: &Finding,
    args: &Args,
    language: Language,
) {
    describe_outcome(explanation, finding, args, language);
    let setup = paragraph(&[CONNECT]);
    let (remedy, setup) = (&mut explanation.remedy, setup.get(language));
    if remedy.contains("`etcdctl ") && !remedy.contains(setup) {
        remedy.extend([language.sentence_separator(), setup]);
    }
}

/// Appends to a finding's `why` how it was resolved, and replaces a `remedy` that is out of date.
fn describe_outcome(
    explanation: &mut super::Explanation,
    finding: &Finding,
    args: &Args,
    language: Language,
) {
    let separator = language.sentence_separator();
    let has = |placeholder| finding.value(placeholder).is_some();
    let outcomes = sentences(&OUTCOMES, finding, args, language);
    let advice = sentences(&FOLLOW_UPS, finding, args, language);
    if finding.is_recovery() {
        explanation.headline = outcomes.join(separator);
        explanation.why = templates::WHY_RECOVERY_MATTERS.format(language, args);
        explanation.unlike.clear();
        explanation.remedy = advice.join(separator);
        return;
    }
    let is_resolved = has(Placeholder::Superseded)
        || has(Placeholder::ReplacementId)
        || has(Placeholder::Disarmed);
    if is_resolved && advice.is_empty() {
        explanation.remedy = templates::SUPERSEDED.format(language, args);
    } else if is_resolved {
        explanation.remedy = advice.join(separator);
    } else if has(Placeholder::NeverJoined) {
        let steps = paragraph(&[START_ADDED_MEMBER, &[templates::ADDED_MEMBER_RESTORES_QUORUM]]);
        explanation.remedy.clone_from(steps.get(language));
    }
    for outcome in outcomes {
        explanation.why += separator;
        explanation.why += &outcome;
    }
}

impl Analysis {
    /// Returns the sentences that end the summary if an operator intervened: what was done, and
    /// which member is the leader in the end.
    pub(super) fn describe_ending(&self, language: Language) -> Vec<String> {
        let mut findings: Vec<&Finding> = Vec::new();
        for finding in &self.findings {
            findings.insert(findings.partition_point(|it| it.from <= finding.from), finding);
        }
        let mut ending: Vec<String> = Vec::new();
        for finding in findings {
            let args = self.template_args(finding, language);
            for sentence in sentences(&OUTCOMES, finding, &args, language) {
                if !ending.contains(&sentence) {
                    ending.push(sentence);
                }
            }
        }
        let Some(last) = self.leaders.last().filter(|_| !ending.is_empty()) else {
            return ending;
        };
        let is_shutdown = |gap: &Gap| {
            gap.cause == FindingKind::EverybodyStopped
                && gap.until.is_none()
                && !self.is_restarted(gap)
        };
        let args = Args::new().text("leader", self.members[last.leader].label());
        if last.until.is_none() {
            ending.push(templates::ENDS_WITH_LEADER.format(language, &args));
        } else if self.gaps.iter().any(is_shutdown) {
            ending.push(templates::ENDS_WITH_SHUTDOWN.format(language, &args));
        }
        ending
    }

    /// Returns whether a gap is a clean shutdown after which the members were started again, but
    /// failed or did not elect a leader.
    pub(super) fn is_failed_restart(&self, gap: &Gap) -> bool {
        if gap.cause != FindingKind::EverybodyStopped || gap.until.is_some() {
            return false;
        }
        let later = self.cluster_events().filter(|event| event.at > gap.from);
        let mut restarted = later.skip_while(|event| event.kind != EventKind::ProcessStarted);
        let Some(start) = restarted.next() else {
            return false;
        };
        let last = self.cluster_events().next_back().unwrap_or(start);
        last.at.since(start.at) > STARTUP_TIMEOUTS.saturating_mul(self.timers.0)
            || restarted.any(|event| matches!(event.kind, EventKind::ProcessFailed(_)))
    }

    /// Returns whether a process of the cluster started after the beginning of a gap.
    fn is_restarted(&self, gap: &Gap) -> bool {
        let mut later = self.cluster_events().filter(|event| event.at > gap.from);
        later.any(|event| event.kind == EventKind::ProcessStarted)
    }
}
