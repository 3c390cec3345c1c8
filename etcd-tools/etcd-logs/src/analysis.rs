//! Reconstructs a cluster's history: who was the leader when, when there was no leader, and why.
mod alternatives;
mod causes;
mod certainty;
mod clock;
mod clusters;
mod coverage;
mod disruption;
mod event_index;
mod excluded_members;
mod exits;
mod finding_builder;
mod followers;
mod gaps;
mod history;
mod hosts;
mod intervals;
mod leaderless_members;
mod leaders;
mod lifecycle;
mod loss;
mod lost_contact;
mod majority;
mod membership;
mod model;
mod process;
mod recovery;
mod remarks;
mod restores;
mod roster;
mod timeline;

pub use model::{Analysis, ClusterFiles, Leadership, Member, Silence, Span, Vote};

use crate::collector::Collector;
use crate::event::LineLocation;
use crate::finding::{Certainty, Finding, Gap, Value, merge_and_rank};
use crate::placeholder::Placeholder;
use crate::unpack::Unreadable;
use history::History;

/// Runs every analysis step on the collected records. `files` holds the file names.
pub(crate) fn analyze(collector: &Collector, files: &[String]) -> Analysis {
    let mut history = History::new(collector);
    let clusters = history.clusters.choices(files);
    if !clusters.is_empty() {
        return Analysis { files: files.to_vec(), clusters, ..Analysis::default() };
    }
    history.set_processes(lifecycle::find_processes(&history));
    let (leaders, mut findings) = history.without_other_clusters(|history| {
        let mut leaders = leaders::find_leaders(history);
        history.set_leaderships(&leaders);
        let findings = gaps::find_gaps(history, &mut leaders);
        (leaders, findings)
    });
    let mut gaps: Vec<Gap> = findings.iter().map(Finding::to_gap).collect();
    // Copy the leaderships again, now that `find_gaps` has set their ends.
    history.set_leaderships(&leaders);
    let (excluded_gaps, excluded) =
        excluded_members::find_excluded(&history, &collector.mismatches, &gaps);
    gaps.extend(excluded_gaps);
    findings.extend(excluded);
    let spans = timeline::find_spans(&history);
    let leaderless = history.without_other_clusters(|history| {
        leaderless_members::find_leaderless(history, &spans, &gaps, &mut findings)
    });
    gaps.extend(leaderless.iter().map(Finding::to_gap));
    findings.extend(leaderless);
    gaps.sort_by_key(|gap| gap.from);
    findings.extend(remarks::find_remarks(&history, &findings));
    recovery::resolve(&history, collector, &mut findings, &mut gaps);
    certainty::audit(collector, &history, &mut findings, &mut gaps);
    // A line in a mixed file may have been attributed to the wrong member, so it proves nothing.
    let is_mixed =
        |lines: &[LineLocation]| lines.iter().any(|line| history.mixed_files.contains(&line.file));
    let mixed_gaps = gaps.iter_mut().filter(|gap| is_mixed(&gap.lines));
    mixed_gaps.for_each(|gap| gap.sure = Certainty::Likely);
    let mixed_findings = findings.iter_mut().filter(|finding| is_mixed(&finding.lines));
    mixed_findings.for_each(|finding| finding.sure = Certainty::Likely);
    let mut findings = merge_and_rank(findings);
    recovery::record_recoveries(&history, &mut findings, &gaps);
    certainty::add_warnings(collector, &history, &mut findings);
    for finding in &mut findings {
        let size = history.cluster_size(finding) as u64;
        finding.push_value(Placeholder::ClusterSize, Value::Count(size));
    }
    let mut analysis = Analysis {
        files: files.to_vec(),
        other_files: Vec::new(),
        clusters,
        unreadable: history
            .mixed_files
            .iter()
            .map(|file| (files[*file as usize].clone(), Unreadable::MixedMembers))
            .collect(),
        start: history.start(),
        end: history.end(),
        timers: (history.election_timeout, history.heartbeat_interval),
        pre_vote: history.pre_vote,
        findings,
        spans,
        votes: timeline::find_votes(&history),
        silences: timeline::find_silences(&history),
        leaders,
        gaps,
        members: history.members,
        events: history.events,
    };
    if let Some(stride) = history.term_stride {
        restores::lower_terms(&mut analysis, stride);
    }
    analysis
}
