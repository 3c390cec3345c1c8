//! Recomputes the chart from the events and the nodes' views, and reads the English rows and states
//! of steady writes. It knows a write only by its text, and goes through time by the millisecond.

use crate::words;
use cluster::event::{ClientEvent, Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, NodeView};
use history::measurements::{Figures, NodeState, Response, Write};
use history::{History, Row};
use i18n::Locale;
use i18n::rich_text::plain;
use narration::format::Depth;
use raft_core::{ProgressState, StateType};
use std::collections::BTreeMap;
use timeline::Timeline;

/// Returns whether a node's log up to `last` has every committed entry, and one of the leader's
/// term.
fn has_caught_up(run: &Timeline, node: u64, last: u64) -> bool {
    let (nodes, entry) = (run.lab().nodes(), run.lab().entries(node, last..=last).pop());
    let term = entry.map(|it| it.term);
    nodes.iter().any(|it| it.role == StateType::Leader && Some(it.term) == term)
        && nodes.iter().all(|it| it.log.committed <= last)
}

#[derive(Default)]
struct Seen {
    text: String,
    node: u64,
    sent_ms: u64,
    end_ms: Option<u64>,
    has_succeeded: bool,
    /// The time and the term of its first commit.
    commit: Option<(u64, u64)>,
}

impl Seen {
    fn is_steady(&self) -> bool {
        !self.text.starts_with("x=")
    }

    fn response_ms(&self) -> Option<u64> {
        self.has_succeeded.then(|| self.end_ms.unwrap() - self.sent_ms)
    }
}

#[derive(Default)]
struct Record {
    writes: Vec<Seen>,
    /// The times at which a node has voted for itself.
    elections: Vec<u64>,
    now_ms: u64,
    /// The rate of the load from each time on.
    rates: BTreeMap<u64, u64>,
    /// After each step from the first write on: the time, and each node's state and backlog.
    samples: Vec<(u64, Vec<(NodeState, u64)>)>,
    committed: u64,
    applied: BTreeMap<u64, u64>,
}

pub(super) fn assert_true(name: &str, recorded: &Timeline, history: &History) {
    let (mut run, mut record) = (recorded.clone(), Record::default());
    let steps = words::Record::of(recorded, Depth::Etcd);
    words::assert_true(name, &steps, recorded, words::Texts::Rows);
    run.seek(0);
    while run.position() < run.len() && run.step() {
        record.read(&run);
        if run.position().is_multiple_of(23) {
            record.check_state(&run, history, &steps);
        }
    }
    record.check_dots(history);
    record.check_slices(history);
    record.check_rows(&run, history);
    let end_ms = run.lab().now_ms();
    for period in [(0, end_ms), (1_234, 3_456), (end_ms / 3, end_ms), (end_ms, end_ms)] {
        assert_eq!(history.measurements.figures(period), record.figures(period), "{period:?}");
    }
}

impl Record {
    fn read(&mut self, run: &Timeline) {
        let now = run.lab().now_ms();
        self.now_ms = now;
        if let Some(cluster::input::Input::Load { rate, .. }) = run.last_input() {
            self.rates.insert(now, rate);
        }
        for event in run.events() {
            match event {
                Event::Client(ClientEvent::RequestSent { node, text, .. })
                    if !text.starts_with("get ") =>
                {
                    self.writes.push(Seen {
                        text: text.to_string(),
                        node: *node,
                        sent_ms: now,
                        ..Seen::default()
                    });
                }
                Event::Client(
                    end @ (ClientEvent::RequestAnswered { text, .. }
                    | ClientEvent::RequestFailed { text, .. }
                    | ClientEvent::RequestUnknown { text, .. }),
                ) => {
                    if let Some(write) = self.writes.iter_mut().find(|it| *it.text == **text) {
                        write.end_ms = Some(now);
                        write.has_succeeded = matches!(end, ClientEvent::RequestAnswered { .. });
                    }
                }
                Event::Log(LogEvent::Committed { node, from, to }) => {
                    self.committed = self.committed.max(*to);
                    for entry in run.lab().entries(*node, from + 1..=*to) {
                        if let Some(write) =
                            self.writes.iter_mut().find(|it| *it.text == *entry.text)
                        {
                            write.commit.get_or_insert((now, entry.term));
                        }
                    }
                }
                Event::Node(NodeEvent::VoteCast { node, candidate, .. }) if node == candidate => {
                    self.elections.push(now);
                }
                _ => {}
            }
        }
        let nodes = run.lab().node_summaries();
        let mut sample = Vec::new();
        for node in &nodes {
            let applied = self.applied.entry(node.id).or_default();
            *applied = node.log.machine.max(*applied);
            sample.push((state(node, &nodes), self.committed - *applied));
        }
        if !self.writes.is_empty() {
            self.samples.push((now, sample));
        }
    }

    fn rate_at(&self, ms: u64) -> u64 {
        self.rates.range(..=ms).next_back().map_or(0, |(_, rate)| *rate)
    }

    fn figures(&self, (from, to): (u64, u64)) -> Figures {
        let writes =
            Vec::from_iter(self.writes.iter().filter(|it| from <= it.sent_ms && it.sent_ms <= to));
        let times = Vec::from_iter(writes.iter().filter_map(|it| it.response_ms()));
        let open = writes.iter().filter(|it| it.end_ms.is_none());
        let waits = Vec::from_iter(open.map(|it| self.now_ms - it.sent_ms));
        let covers_most = |ms: &u64| 2 * times.iter().filter(|it| *it <= ms).count() > times.len();
        let is_counted = |ms: &&u64| (from.max(self.writes[0].sent_ms)..=to).contains(ms);
        Figures {
            succeeded: times.len(),
            failed: writes.iter().filter(|it| it.end_ms.is_some()).count() - times.len(),
            waiting: writes.iter().filter(|it| it.end_ms.is_none()).count(),
            slow: times.iter().chain(&waits).filter(|ms| **ms >= 501).count(),
            median_ms: times.iter().copied().filter(covers_most).min(),
            elections: self.elections.iter().filter(is_counted).count(),
        }
    }

    fn check_dots(&self, history: &History) {
        assert_eq!(history.measurements.writes.len(), self.writes.len());
        for (dot, seen) in history.measurements.writes.iter().zip(&self.writes) {
            let response = match (seen.response_ms(), seen.end_ms) {
                (Some(after_ms), _) => Response::Success { after_ms, term: seen.commit.unwrap().1 },
                (None, Some(_)) => Response::Failure,
                (None, None) => Response::Awaited,
            };
            let Seen { sent_ms, node, .. } = *seen;
            assert_eq!(*dot, Write { sent_ms, node, response, period: dot.period });
            let is_bad = seen.is_steady() && seen.response_ms().is_none_or(|ms| ms > 500);
            assert_eq!(dot.period.is_some(), is_bad, "{}", seen.text);
        }
    }

    fn check_slices(&self, history: &History) {
        let slices = &history.measurements.slices;
        let mut from = self.samples[0].0;
        for slice in &slices.readings {
            let [first, end] = [from, from + slices.width_ms]
                .map(|ms| self.samples.partition_point(|it| it.0 < ms));
            assert_eq!(slice.len(), self.applied.len());
            for (row, reading) in slice.iter().enumerate() {
                // The state of the step before lasts into the slice.
                let own = || self.samples[first.saturating_sub(1)..end].iter().map(|it| it.1[row]);
                assert_eq!(Some(reading.state), own().map(|it| it.0).max(), "row {row} at {from}");
                assert_eq!(
                    Some(reading.unapplied),
                    own().map(|it| it.1).max(),
                    "row {row} at {from}"
                );
            }
            from += slices.width_ms;
        }
        assert!((from - slices.width_ms..from).contains(&self.samples.last().unwrap().0));
    }

    /// The oracle of the words reads all else in the rows.
    fn check_rows(&self, run: &Timeline, history: &History) {
        let view = history.view(run, Locale::EN, Depth::Etcd);
        let mut period_count = 0;
        for (_, row) in view.rows(0..history.rows_until(run.len()), run.len()) {
            if row.times.is_some() {
                self.check_period(&row, period_count, history, run);
                period_count += 1;
            }
        }
        Self::check_rejections(run, history);
        let periods = history.measurements.writes.iter().filter_map(|it| it.period);
        assert_eq!(periods.max().map_or(0, |last| last + 1), period_count);
    }

    /// Compares a row with the writes that the chart has in its period.
    fn check_period(&self, row: &Row, number: usize, history: &History, run: &Timeline) {
        let dots = history.measurements.writes.iter().zip(&self.writes);
        let own = Vec::from_iter(dots.filter(|it| it.0.period == Some(number)).map(|it| it.1));
        let (first, last) = (own[0].sent_ms, own[own.len() - 1].sent_ms);
        assert!(own.windows(2).all(|it| it[1].sent_ms - it[0].sent_ms <= 1_000), "{row:?}");
        assert_eq!(run.summary_at(row.target).at_ms, first, "{row:?}");
        let seconds = numbers(row.times.as_ref().unwrap());
        let ends = [(seconds[0], first), (seconds[seconds.len() - 1], last)];
        assert!(ends.iter().all(|(told, ms)| ms.abs_diff(told * 1_000) <= 500), "{row:?}");
    }

    /// The rows count every rejection after which its follower has persisted the committed entries.
    fn check_rejections(run: &Timeline, history: &History) {
        let view = history.view(run, Locale::EN, Depth::Etcd);
        let mut told = 0;
        for (_, row) in view.rows(0..history.rows_until(run.len()), run.len()) {
            if let Some((nodes, count)) = row.text.split_once(" after ")
                && count.contains("rejection")
            {
                let followers = nodes.split(' ').take_while(|it| it.starts_with('n')).count();
                let times = if count.ends_with("each") { followers as u64 } else { 1 };
                told += times * numbers(count)[0];
            }
        }
        let (mut past, mut open, mut ended) = (run.clone(), BTreeMap::new(), 0);
        past.seek(0);
        while past.position() < run.len() && past.step() {
            for event in past.events() {
                match *event {
                    Event::Log(LogEvent::AppRejected { follower, .. }) => {
                        *open.entry(follower).or_insert(0) += 1;
                    }
                    Event::Node(NodeEvent::RoleChanged { node, to: StateType::Leader, .. }) => {
                        open.remove(&node);
                    }
                    Event::Node(NodeEvent::StageDone {
                        node,
                        stage: HostStage::WalSync,
                        ref work,
                    }) if work
                        .entries
                        .is_some_and(|(_, last)| has_caught_up(&past, node, last)) =>
                    {
                        ended += open.remove(&node).unwrap_or(0);
                    }
                    _ => {}
                }
            }
        }
        let most = ended + open.values().sum::<u64>();
        assert!((ended..=most).contains(&told), "{told} of {ended} to {most} rejections");
    }

    /// A cause can be that of any write of the last two seconds.
    fn check_state(&self, run: &Timeline, history: &History, steps: &words::Record) {
        let (now, nodes, cuts) = (run.lab().now_ms(), run.lab().node_summaries(), run.lab().cuts());
        let state = history.view(run, Locale::EN, Depth::Etcd).load_state();
        assert_eq!(state.is_some(), self.rate_at(now) > 0);
        let Some(state) = state else { return };
        let text = plain(&state.headline);
        let runs = |id: u64| nodes[id as usize - 1].up && !nodes[id as usize - 1].paused;
        let talks = |a, b| runs(a) && runs(b) && !cuts.contains(&(a, b)) && !cuts.contains(&(b, a));
        let has_majority =
            |id| 2 * nodes.iter().filter(|it| talks(id, it.id)).count() > nodes.len();
        let leads = |id: u64| nodes[id as usize - 1].role == StateType::Leader && has_majority(id);
        let recent =
            || self.writes.iter().filter(|it| it.end_ms.is_none_or(|end| end + 2_200 >= now));
        let is_slow = recent().any(|it| it.end_ms.unwrap_or(now) > it.sent_ms + 500);
        let is_true = match (&*text.replace(char::is_numeric, ""), &numbers(&text)[..]) {
            ("Nothing commits until a leader is elected.", _) => {
                nodes.iter().all(|it| it.role != StateType::Leader)
            }
            ("n is the leader, and has a quorum for the writes.", &[id]) => leads(id),
            ("Writes commit, with n as the leader.", &[id]) => {
                leads(id) && recent().any(|it| it.has_succeeded)
            }
            (
                "Writes wait, because the client’s node, n, cannot work with the leader, n.",
                &[own, id],
            ) => leads(id) && !talks(own, id),
            (shape, _) => {
                words::has_held(steps, &text, run.position(), 2_200)
                    && (is_slow || !shape.starts_with("Writes wait for"))
            }
        };
        assert!(is_true, "{text} at step {} of\n{}", run.position(), script::write(run));
    }
}

pub(crate) fn numbers(text: &str) -> Vec<u64> {
    text.split(|it: char| !it.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

fn state(node: &NodeView, nodes: &[NodeView]) -> NodeState {
    let leader = nodes.iter().filter(|it| !it.progress.is_empty()).max_by_key(|it| it.term);
    match leader.map(|it| &it.progress[node.id as usize - 1]) {
        _ if !node.up => NodeState::Down,
        _ if node.role == StateType::Leader => NodeState::Leader,
        _ if node.role != StateType::Follower => NodeState::Candidate,
        None => NodeState::Follower,
        Some(row) if row.pending_snapshot > 0 => NodeState::Snapshot,
        Some(row) if row.state == ProgressState::Probe => NodeState::Probe,
        Some(row) if row.inflights.slots.len() as u64 == row.inflights.limit => {
            NodeState::InflightsFull
        }
        Some(_) => NodeState::Replicate,
    }
}
