//! Property test: however the logs of a recording are cut, a proved finding stays true, and advice
//! discards data only if the complete logs confirm the problem and a working cluster.

use crate::support::{files, read_named, recordings, summary, texts};
use etcd_logs::{Analysis, Certainty, EventKind, Finding, FindingKind, Language};
use proptest::prelude::*;
use proptest::strategy::ValueTree;
use proptest::test_runner::TestRunner;
use test_support::sweep;

const CASES_PER_RECORDING: u64 = 20;

/// How far apart, in microseconds, two analyses may place the same occurrence.
const TOLERANCE: i64 = 3_000_000;

const DESTRUCTIVE_STEPS: [&str; 3] = ["member remove", "empty data directory", "force-new-cluster"];

/// The damage done to one member's log. Positions are percentages of its lines.
#[derive(Clone, Copy, Debug)]
enum Cut {
    Keep,
    Drop,
    Head(usize),
    Tail(usize),
    Middle(usize, usize),
    /// Keeps only warnings and errors, as `--log-level=warn` does.
    Warnings,
}

impl Cut {
    fn apply(self, text: &str) -> String {
        let count = text.lines().count();
        let is_kept = |(at, line): &(usize, &str)| {
            let position = at * 100 / count;
            match self {
                Self::Keep => true,
                Self::Drop => false,
                Self::Head(end) => position < end,
                Self::Tail(start) => position >= start,
                Self::Middle(a, b) => (a.min(b)..a.max(b)).contains(&position),
                Self::Warnings => !["\"level\":\"info\"", " I | ", " N | ", " INFO: "]
                    .iter()
                    .any(|level| line.contains(level)),
            }
        };
        let lines = text.lines().enumerate().filter(is_kept);
        lines.flat_map(|(_, line)| [line, "\n"]).collect()
    }
}

fn cuts() -> impl Strategy<Value = Cut> {
    prop_oneof![
        3 => Just(Cut::Keep),
        1 => Just(Cut::Drop),
        2 => (0..100_usize).prop_map(Cut::Head),
        2 => (0..100_usize).prop_map(Cut::Tail),
        1 => (0..100_usize, 0..100_usize).prop_map(|(a, b)| Cut::Middle(a, b)),
        1 => Just(Cut::Warnings),
    ]
}

fn analyze(logs: &[String]) -> Analysis {
    let names = (1..).map(|number| format!("{number}.log"));
    read_named(names.zip(logs)).analysis()
}

/// Returns whether `truth` may be what the complete logs make of the same occurrence as `claim`.
fn is_compatible(claim: FindingKind, truth: FindingKind) -> bool {
    use FindingKind::*;
    claim == truth
        || match claim {
            Killed => matches!(truth, AllCrashed | QuorumLost | DamagedLog | DiskFull | Failed),
            SlowWrites => truth == SlowDisk,
            // The member really had no leader, and the complete logs show why.
            LostContact => true,
            _ => false,
        }
}

/// Returns whether the complete logs confirm a finding from the cut logs.
fn is_confirmed(full: &Analysis, part: &Analysis, claim: &Finding) -> bool {
    let claimed = claim.member.map(|member| &part.members[member]);
    if claim.kind == FindingKind::Failed && claimed.is_none() {
        // The complete logs may show that only a duplicate process failed, but it did fail.
        let mut events = full.events.iter();
        return events.any(|event| {
            event.at == claim.from && matches!(event.kind, EventKind::ProcessFailed(_))
        });
    }
    if claim.kind == FindingKind::Stopped {
        // Only the stop of a leader becomes a finding, so look for the signal itself.
        let near = full.events.iter().filter(|event| {
            let author = event.member.map(|member| full.members[member].id);
            author == claimed.map(|member| member.id)
                && event.at.0.abs_diff(claim.from.0) < 1_000_000
        });
        let has =
            |is_wanted: fn(&EventKind) -> bool| near.clone().any(|event| is_wanted(&event.kind));
        return has(|kind| *kind == EventKind::StopRequested)
            && !has(|kind| matches!(kind, EventKind::ProcessFailed(_)));
    }
    let is_same_member = |kind, member: Option<usize>| {
        let is_cluster_wide =
            kind == FindingKind::QuorumLost || claim.kind == FindingKind::LostContact;
        let pair = claimed.zip(member.map(|member| &full.members[member]));
        // A foreign member has one id in its own cluster and another in the cluster that lists it.
        let is_alias = kind == FindingKind::WrongCluster && claimed.is_some_and(|a| !a.has_log);
        is_cluster_wide || is_alias || pair.is_none_or(|(a, b)| a.id == b.id || a.name == b.name)
    };
    let gaps = full.gaps.iter();
    let gaps = gaps.map(|gap| (gap.cause, gap.member, gap.from, gap.until));
    let findings = full.findings.iter();
    let findings = findings.map(|found| {
        // A finding gives the times of one occurrence, even if the problem recurs or lingers.
        let mut names = found.values.iter().map(|(name, _)| *name);
        if found.times > 1 || names.any(|name| ["ends", "alone"].contains(&name)) {
            (found.kind, found.member, full.start, None)
        } else {
            (found.kind, found.member, found.from, found.until)
        }
    });
    gaps.chain(findings).any(|(kind, member, from, until)| {
        let overlaps = from.0 - TOLERANCE <= claim.until.unwrap_or(part.end).0
            && claim.from.0 - TOLERANCE <= until.unwrap_or(full.end).0;
        overlaps && is_compatible(claim.kind, kind) && is_same_member(kind, member)
    })
}

/// Describes the first finding that is proved but false, or whose advice is unsafe.
fn find_harm(full: &Analysis, part: &Analysis) -> Option<String> {
    part.findings.iter().find_map(|finding| {
        let is_true = is_confirmed(full, part, finding);
        // Starts, stops and transfers that need no action cannot mislead anybody.
        if finding.sure == Certainty::Proved && !finding.kind.is_harmless() && !is_true {
            return Some(format!("false: {finding:?}"));
        }
        let advice = part.explain(finding, Language::English).remedy;
        let discards_data = DESTRUCTIVE_STEPS.iter().any(|step| advice.contains(step));
        let mut outages = full.gaps.iter();
        let has_outage = outages.any(|gap| {
            let is_current = gap.from < part.end && gap.until.is_none_or(|until| until > part.end);
            is_current && !gap.kept_out && !gap.cause.is_harmless()
        });
        // A rebuild is only for an outage, and replacing a member is only for a working cluster.
        let needs_outage = finding.kind == FindingKind::QuorumLost;
        (discards_data && (has_outage != needs_outage || !is_true))
            .then(|| format!("unsafe: {finding:?}"))
    })
}

#[test]
fn cut_logs_yield_no_false_proof_and_no_unsafe_advice() {
    let mut runner = TestRunner::deterministic();
    let mut failures = String::new();
    for directory in recordings() {
        let logs = texts(&files(&directory));
        let full = analyze(&logs);
        let strategy = proptest::collection::vec(cuts(), logs.len());
        let draw = |_| strategy.new_tree(&mut runner).expect("cuts should be generated").current();
        let found = sweep::map(sweep::seeds(CASES_PER_RECORDING).map(draw), |cuts| {
            let parts: Vec<_> = cuts.iter().zip(&logs).map(|(cut, log)| cut.apply(log)).collect();
            let part = analyze(&parts);
            let harm = find_harm(&full, &part)?;
            let name = directory.file_name().unwrap_or_default().display();
            Some(format!("== {name} {cuts:?}: {harm}\n{}", summary(&part)))
        });
        failures.extend(found.into_iter().flatten());
    }
    assert!(failures.is_empty(), "{failures}");
}
