//! One backoff under all probe strategies: the logs, an arc for each rejection, and the counts.

use crate::i18n::{args, keys};
use crate::store::screen::Screen;
use crate::view_model::Scene;
use crate::view_model::labels::{self, time};
use diagram::style::{Hue, hue};
use raft_core::{Index, Term};
use what_if::strategies::{BackoffComparison, Ending, Replay};

/// The width of each drawing, in SVG units.
pub const WIDTH: u64 = 280;
/// The room for the node's name, left of the first column.
const NAME_WIDTH: u64 = 40;
const MAX_COLUMN_WIDTH: u64 = 60;
/// In narrower columns, adjacent entries of one term merge into a block and arcs have no numbers.
const MIN_LABELLED_WIDTH: u64 = 20;
/// Maximum number of arcs that are drawn for one strategy.
const MAX_ARCS: usize = 100;

/// The section of the comparison panel about probe strategies.
#[derive(Clone, Debug, PartialEq)]
pub struct StrategiesVm {
    /// A sentence that names the compared backoff, or says why there is nothing to compare.
    pub summary: String,
    pub backoff: Option<BackoffVm>,
    /// A remark if all strategies need the same number of rejections.
    pub remark: Option<String>,
    /// Whether to offer *Cause a rejection*, because there is no difference to see.
    pub offers_rejection: bool,
}

/// A backoff that was replayed under each strategy.
#[derive(Clone, Debug, PartialEq)]
pub struct BackoffVm {
    /// The number of replays so far. A change restarts the animation.
    pub replay_count: u32,
    /// The centre and the index of each labelled column.
    pub ruler: Vec<(u64, Index)>,
    pub leader: LogRowVm,
    pub follower: LogRowVm,
    pub strategies: Vec<StrategyVm>,
}

/// The probed part of a node's log.
#[derive(Clone, Debug, PartialEq)]
pub struct LogRowVm {
    pub node: String,
    pub blocks: Vec<BlockVm>,
}

/// An entry, or adjacent entries of one term.
#[derive(Clone, Debug, PartialEq)]
pub struct BlockVm {
    pub span: Span,
    pub hue: Hue,
    /// The term, unless the block is too narrow for it.
    pub term: Option<Term>,
}

/// A horizontal extent, in SVG units.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Span {
    pub x: u64,
    pub width: u64,
}

impl Span {
    pub fn centre(self) -> u64 {
        self.x + self.width / 2
    }
}

/// The backoff under one strategy.
#[derive(Clone, Debug, PartialEq)]
pub struct StrategyVm {
    pub name: String,
    /// Whether the run itself used this strategy.
    pub is_actual: bool,
    pub rejections: usize,
    /// The rejected probes and the accepted one.
    pub round_trips: usize,
    /// The virtual time that the backoff took, or how else it ended.
    pub outcome: String,
    pub arcs: Vec<ArcVm>,
    /// The column of the accepted probe.
    pub accepted: Option<Span>,
}

/// One rejection, drawn as an arc from the old to the new value of `Next`.
#[derive(Clone, Debug, PartialEq)]
pub struct ArcVm {
    /// The column of the entry whose check has failed.
    pub rejected: Span,
    pub from: Span,
    pub to: Span,
    /// The ordinal of the rejection, unless there is no room for it.
    pub number: Option<usize>,
}

/// Maps the probed indexes to columns of equal width.
#[derive(Clone, Copy)]
struct Columns {
    first: Index,
    count: u64,
}

impl Columns {
    /// Returns the extent of the columns from index `first` to `last`.
    fn span(self, first: Index, last: Index) -> Span {
        let total = (WIDTH - NAME_WIDTH).min(self.count * MAX_COLUMN_WIDTH);
        let edge = |index: Index| NAME_WIDTH + (index - self.first) * total / self.count;
        Span { x: edge(first), width: (edge(last + 1) - edge(first)).max(1) }
    }

    fn are_labelled(self) -> bool {
        self.count * MIN_LABELLED_WIDTH <= WIDTH - NAME_WIDTH
    }
}

/// Builds the section from the last comparison.
pub(super) fn strategies(scene: Scene, screen: Screen) -> StrategiesVm {
    let can_cause = screen.offers.actions.can_cause_rejection;
    let Some(comparison) = &scene.run.panels.comparison.backoff else {
        let is_simulated = scene.lab().is_interactive();
        return StrategiesVm {
            summary: scene.text(if is_simulated {
                keys::COMPARE_NOTHING
            } else {
                keys::COMPARE_NOT_SIMULATED
            }),
            backoff: None,
            remark: None,
            offers_rejection: can_cause,
        };
    };
    let replays = &comparison.replays;
    let are_equal = replays.is_sorted_by(|a, b| a.rejections.len() == b.rejections.len());
    let (leader, node) = (labels::node(comparison.leader), labels::node(comparison.follower));
    let agree = replays.is_sorted_by(|a, b| (&a.rejections, a.ending) == (&b.rejections, b.ending));
    let summary = if agree { keys::COMPARE_AGREE } else { keys::COMPARE_BACKOFF };
    let count = replays.first().map_or(0, |it| it.rejections.len());
    StrategiesVm {
        summary: scene.fill(summary, args![leader, node, count]),
        backoff: (!agree).then(|| backoff(scene, comparison)),
        remark: are_equal.then(|| scene.text(keys::COMPARE_NO_DIFFERENCE)),
        offers_rejection: are_equal && can_cause,
    }
}

fn backoff(scene: Scene, comparison: &BackoffComparison) -> BackoffVm {
    let (first, last) = comparison.probed_range;
    let columns = Columns { first, count: last - first + 1 };
    // Leave room for the digits of the longest index.
    let label_width = MIN_LABELLED_WIDTH * u64::from(last.max(1).ilog10() / 2 + 1);
    let stride = (columns.count * label_width).div_ceil(WIDTH - NAME_WIDTH);
    let unlabelled_end = if columns.are_labelled() { 0 } else { stride / 2 };
    let labelled = (first..=last - unlabelled_end).step_by(stride as usize);
    let row = |node, log| LogRowVm { node: labels::node(node), blocks: blocks(log, columns) };
    let strategies = comparison.replays.iter().map(|replay| StrategyVm {
        is_actual: replay.probe == comparison.actual,
        ..strategy(scene, replay, columns)
    });
    BackoffVm {
        replay_count: scene.run.panels.comparison.replay_count,
        ruler: labelled.map(|index| (columns.span(index, index).centre(), index)).collect(),
        leader: row(comparison.leader, &comparison.leader_log),
        follower: row(comparison.follower, &comparison.follower_log),
        strategies: strategies.collect(),
    }
}

fn blocks(log: &[(Index, Term)], columns: Columns) -> Vec<BlockVm> {
    let merges = |a: &(Index, Term), b: &(Index, Term)| a.1 == b.1 && !columns.are_labelled();
    let block = |entries: &[(Index, Term)]| {
        let (first, term) = entries[0];
        let span = columns.span(first, first + entries.len() as Index - 1);
        BlockVm { span, hue: hue(term), term: (span.width >= MIN_LABELLED_WIDTH).then_some(term) }
    };
    log.chunk_by(merges).map(block).collect()
}

fn strategy(scene: Scene, replay: &Replay, columns: Columns) -> StrategyVm {
    let column = |index| columns.span(index, index);
    let arcs = (1..).zip(&replay.rejections).take(MAX_ARCS);
    let arcs = arcs.map(|(number, (rejected, [from, to]))| ArcVm {
        rejected: column((*rejected).max(columns.first)),
        from: column(*from),
        to: column(*to),
        number: (columns.span(*to.min(from), *from).width >= 2 * MIN_LABELLED_WIDTH)
            .then_some(number),
    });
    let is_accepted = matches!(replay.ending, Ending::Accepted { .. });
    let last_probe = replay.rejections.last().map(|(_, [_, next])| column(next - 1));
    StrategyVm {
        name: scene.text(::narration::probe_strategy_key(replay.probe)),
        is_actual: false,
        rejections: replay.rejections.len(),
        round_trips: replay.rejections.len() + usize::from(is_accepted),
        outcome: match replay.ending {
            Ending::Accepted { ms } => time(ms),
            Ending::Snapshot => scene.text(keys::COMPARE_SNAPSHOT),
            Ending::Unfinished => scene.text(keys::COMPARE_UNFINISHED),
        },
        arcs: arcs.collect(),
        accepted: last_probe.filter(|_| is_accepted),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Command, Run, StartAction};
    use crate::store::Store;

    fn compared(store: &mut Store) -> StrategiesVm {
        store.reduce(Run::CompareStrategies);
        strategies(store.scene(), store.screen())
    }

    fn counts(vm: &StrategiesVm) -> Vec<(usize, usize)> {
        let strategies = vm.backoff.iter().flat_map(|backoff| &backoff.strategies);
        strategies.map(|it| (it.rejections, it.round_trips)).collect()
    }

    #[test]
    fn a_run_without_a_rejection_says_so_and_offers_one() {
        let vm = compared(&mut Store::fresh());
        assert!(vm.summary.contains("nothing to compare"), "{}", vm.summary);
        assert!(vm.backoff.is_none() && vm.offers_rejection);
    }

    #[test]
    fn the_start_pages_backoff_has_one_rejection_with_term_hint_and_three_otherwise() {
        let mut store = Store::with_scenario("stale-tail");
        store.reduce(Command::Start(StartAction::Reconnect));
        store.watch_playback();
        let vm = compared(&mut store);
        assert_eq!(counts(&vm), [(3, 4), (3, 4), (1, 2)]);
        let backoff = vm.backoff.expect("n3 has rejected");
        let terms = |row: &LogRowVm| Vec::from_iter(row.blocks.iter().filter_map(|it| it.term));
        assert_eq!(terms(&backoff.leader), [1, 3, 3, 3, 4]);
        assert_eq!(terms(&backoff.follower), [1, 2, 2]);
        let arc = &backoff.strategies[2].arcs[0];
        let index_at =
            |span: Span| backoff.ruler.iter().find(|it| it.0 == span.centre()).unwrap().1;
        assert_eq!([arc.rejected, arc.from, arc.to].map(index_at), [5, 6, 3]);
        let matching = backoff.follower.blocks[0].span;
        assert!(backoff.strategies.iter().all(|it| it.accepted == Some(matching)));
    }

    #[test]
    fn a_long_backoff_stays_within_the_drawing() {
        let mut store = Store::fresh();
        let log = "1: ".repeat(150);
        store.open_script_text(&format!(
            "cluster nodes=3\ndisk 1 {log}\ndisk 2 {log}\ndisk 3 1:\ncampaign 1\nrun until quiet\n"
        ));
        let vm = compared(&mut store);
        assert_eq!(counts(&vm), [(149, 150), (1, 2), (1, 2)]);
        let backoff = vm.backoff.expect("n3 has rejected");
        assert_eq!(backoff.leader.blocks.len(), 2);
        assert!(backoff.ruler.is_sorted_by(|a, b| a.0 + MIN_LABELLED_WIDTH <= b.0));
        let mut arcs = backoff.strategies.iter().flat_map(|it| &it.arcs);
        assert!(arcs.all(|arc| arc.from.centre() <= WIDTH && arc.to.x >= NAME_WIDTH));
    }
}
