use super::*;
use crate::test_runs::random_run;
use cluster::event::{Event, NodeEvent};
use cluster::view::HostStage;

fn finished(timeline: &Timeline, query: &str) -> Search {
    let mut search = Search::new(timeline, query, Locale::EN, false);
    while !search.is_finished() {
        search.advance(timeline);
    }
    search
}

/// Returns the positions at which a node takes a Ready, according to the events.
fn taken_readies(timeline: &Timeline, id: u64) -> Vec<usize> {
    let mut lab = timeline.origin().clone();
    let is_taken = |event: &Event| matches!(event, Event::Node(NodeEvent::StageDone { node, stage: HostStage::TakeReady, .. }) if *node == id);
    let steps = (1..).zip(timeline.inputs().iter());
    steps
        .filter_map(|(position, input)| lab.apply(&input).iter().any(is_taken).then_some(position))
        .collect()
}

#[test]
fn the_hits_are_the_same_from_every_position() {
    for seed in 0..3 {
        let mut timeline = random_run(seed);
        let expected = taken_readies(&timeline, 1);
        for position in [0, timeline.len() / 3, timeline.len()] {
            timeline.seek(position);
            let search = finished(&timeline, "readyc n1");
            let tally = &search.tallies()[0];
            let past = expected.partition_point(|at| *at <= position);
            assert_eq!((tally.hits, tally.past_hits), (expected.len(), past));
            let nearest = expected.iter().map(|at| at.abs_diff(position)).min();
            let found = tally.nearest.first();
            assert_eq!(found.map(|it| it.position.abs_diff(position)), nearest);
        }
    }
}

#[test]
fn a_name_is_found_in_either_language_and_in_any_case() {
    let timeline = random_run(0);
    for word in ["MaybeDecrTo", "maybe_decr_to", "Progress::maybe_decr", "DECRTO"] {
        let search = Search::new(&timeline, word, Locale::EN, false);
        assert_eq!(search.names[0].etcd, "MaybeDecrTo", "{word}");
        assert!(!search.are_suggestions, "{word}");
    }
    let misspelled = Search::new(&timeline, "MaybeDecrement", Locale::EN, false);
    assert!(misspelled.are_suggestions);
    assert_eq!(misspelled.names[0].etcd, "MaybeDecrTo");
}

#[test]
fn a_pasted_signature_or_call_finds_its_function() {
    let timeline = random_run(0);
    for (signature, expected) in [
        ("func (pr *Progress) MaybeDecrTo(rejected, matchHint uint64) bool {", "MaybeDecrTo"),
        ("func (l *raftLog) maybeCommit(at entryID) bool", "raftLog.maybeCommit"),
        ("func(r *raft)maybeCommit()", "raft.maybeCommit"),
        ("func stepLeader(r *raft, m pb.Message) error", "stepLeader"),
        ("pub(crate) fn maybe_decr_to(&mut self, rejected: u64)", "MaybeDecrTo"),
        ("r.raftLog.maybeAppend(a, m.Commit)", "maybeAppend"),
    ] {
        let search = Search::new(&timeline, signature, Locale::EN, false);
        assert_eq!(search.names[0].etcd, expected, "{signature}");
        assert!(!search.are_suggestions && !search.has_filter(), "{signature}");
    }
    for unfinished in ["func", "func (", "func (r *raft) ", "function x"] {
        assert_eq!(declared_name(unfinished), None, "{unfinished}");
    }
}

#[test]
fn a_field_is_found_with_its_receiver() {
    let timeline = random_run(0);
    for word in ["r.msgs", "r.readStates", "r.raftLog.committed", "pr.Next", "r.electionElapsed"] {
        let first = Search::new(&timeline, word, Locale::EN, false).names.remove(0);
        assert!(word.ends_with(first.etcd) && matches!(first.kind, Kind::Field(_)), "{first:?}");
    }
}

#[test]
fn a_function_is_found_by_a_chinese_term_or_its_synonym() {
    let timeline = random_run(0);
    for (word, name) in [
        ("心跳", "sendHeartbeat"),
        ("提交", "raft.maybeCommit"),
        ("选主", "tickElection"),
        ("日志项", "MemoryStorage.Append"),
    ] {
        let search = Search::new(&timeline, word, Locale::ZH, false);
        let names = Vec::from_iter(search.names.iter().map(|it| it.etcd));
        assert!(!search.are_suggestions && names.contains(&name), "{word}: {names:?}");
    }
}
