//! Moments for tests: of real runs, and of logs too long for a real run.
use super::moment::{Entries, Moment};
use crate::i18n::Locale;
use crate::store::prefs::Depth;
use crate::store::selection::leader_of;
use cluster::event::Event;
use cluster::input::{Input, NodeInput};
use cluster::view::{CellView, Durability};
use raft_core::{Index, NodeId, ProbeStrategy};
use script::{self, OpenOptions, library};
use std::cell::Cell;
use std::ops::RangeInclusive;
use timeline::{Stop, Timeline};

/// The current moment of a run, in English and with all details.
pub fn moment(run: &Timeline) -> Moment<'_> {
    let lab = run.lab();
    Moment {
        nodes: lab.nodes(),
        messages: lab.messages(),
        cuts: lab.cuts(),
        entries: lab,
        events: run.events(),
        display_ms: lab.now_ms() as f64,
        scripted: !lab.is_open(),
        selected: None,
        message: None,
        hovered: None,
        locale: Locale::EN,
        depth: Depth::Etcd,
        big: false,
        presenting: false,
        pins: Default::default(),
    }
}

/// A cluster that has just elected a leader.
pub fn elected(nodes: u64) -> Timeline {
    script::fresh(nodes, 7, ProbeStrategy::TermHint).expect("the opening scenario runs")
}

/// Figure 7 of the paper, n1 just elected.
pub fn figure_7() -> Timeline {
    let source = library::source("figure-7").expect("figure 7 is built in");
    let mut run = script::open(source, &OpenOptions::default()).expect("figure 7 runs");
    run.seek(run.named("elected").expect("the election is marked"));
    run
}

pub fn leader(run: &Timeline) -> NodeId {
    leader_of(&run.lab().nodes()).expect("somebody leads").id
}

pub fn act(run: &mut Timeline, input: Input) {
    run.push(input).expect("the input applies");
}

pub fn propose(run: &mut Timeline, node: NodeId, data: &str) {
    let data = data.into();
    act(run, Input::Node(node, NodeInput::Propose { data }));
}

/// Three nodes whose leader has just got a proposal, and that leader.
pub fn proposed(data: &str) -> (Timeline, NodeId) {
    let mut run = elected(3);
    let node = leader(&run);
    propose(&mut run, node, data);
    (run, node)
}

/// Steps until an event matches.
pub fn step_to(run: &mut Timeline, test: impl Fn(&Event) -> bool) {
    for _ in 0..2_000 {
        assert!(run.step_until(Stop::Input), "the run goes on");
        if run.events().iter().any(&test) {
            return;
        }
    }
    panic!("no such event in 2,000 steps");
}

/// Long logs that count how many of their entries are read.
pub struct LongLogs {
    run: Timeline,
    pub entries_read: Cell<usize>,
}

const LAST: Index = 100_000;

pub fn long_logs() -> LongLogs {
    LongLogs {
        run: elected(3),
        entries_read: Cell::new(0),
    }
}

impl Entries for LongLogs {
    fn cells(&self, node: NodeId, range: RangeInclusive<Index>) -> Vec<CellView> {
        let from = (*range.start()).max(1);
        let to = (*range.end()).min(LAST);
        let cells: Vec<CellView> = (from..=to).map(|index| long_cell(node, index)).collect();
        self.entries_read.set(self.entries_read.get() + cells.len());
        cells
    }
}

/// n2 differs from the others from index 60,000 on.
fn long_cell(node: NodeId, index: Index) -> CellView {
    let term = match index {
        60_000.. if node == 2 => 3,
        60_000.. => 4 + index / 80_000,
        _ => index / 25_000 + 1,
    };
    CellView {
        index,
        term,
        durability: Durability::Stored,
        text: "x=1".into(),
        conf_change: false,
    }
}

/// The moment of three long logs.
pub fn long_moment(logs: &LongLogs) -> Moment<'_> {
    let mut moment = moment(&logs.run);
    (moment.entries, moment.events) = (logs, &[]);
    for node in &mut moment.nodes {
        let log = &mut node.log;
        (log.last, log.unstable_offset) = (LAST, LAST + 1);
        log.last_term = long_cell(node.id, LAST).term;
        (log.committed, log.applying, log.applied) = (59_990, 59_980, 59_980);
        for progress in &mut node.progress {
            (progress.matched, progress.next) = (41_000 + progress.follower, LAST + 1);
        }
    }
    moment
}
