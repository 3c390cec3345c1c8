//! The History tab: the actions with their outcomes, or the requests with their fates.

pub mod chart;
mod requests;
#[cfg(test)]
mod tests;

pub use requests::RequestsRowVm;

use super::Scene;
use super::labels::Choice;
use crate::action::{Action, View};
use crate::i18n::{args, keys};
use crate::store::base::prefs::Tab;
use chart::ChartVm;
use diagram::palette::Palette;
use diagram::style::{Hue, Tone, hue};
use history::periods::{BadPeriod, PeriodText};
use history::{History, Row, RowKind};
use sentences::speaker::Speaker;
use std::ops::Range;
use std::rc::Rc;

/// The tab lists three pages of this many items: that of the current step, and its neighbours.
const PAGE: usize = 20;
const RECENT_ROWS: usize = 6;

#[derive(Clone, Debug, Default, PartialEq)]
pub struct HistoryVm {
    /// The number of writes with each fate that occurs, at the current step.
    pub counts: Vec<(Tone, String)>,
    /// The switch between the events, the requests and the chart.
    pub lists: Vec<Choice>,
    pub rows: Vec<RowVm>,
    pub requests: Vec<RequestsRowVm>,
    /// It takes the place of the list.
    pub chart: Option<Rc<ChartVm>>,
    /// The actions that list the items before and after the listed ones, if there are any.
    pub earlier: Option<Action>,
    pub later: Option<Action>,
    /// Says why the list is empty, or what it does not show.
    pub note: Option<String>,
    pub is_playing: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RowVm {
    /// Its place among all rows.
    pub number: usize,
    pub position: usize,
    /// The virtual times of a bad period, which it shows in place of its step.
    pub times: Option<String>,
    /// The step to which a click leads.
    pub target: usize,
    /// A symbol, or the term of a new leader.
    pub symbol: String,
    /// The colour of that term.
    pub hue: Option<Hue>,
    pub tone: Tone,
    pub text: String,
    pub reason: Option<String>,
    pub is_action: bool,
    /// Whether no row is closer to the current step without being after it.
    pub is_current: bool,
    pub is_later: bool,
}

/// What the Network tab has below its drawing: the tally and the newest rows, or else the newest
/// bad periods of steady writes.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RecentVm {
    pub counts: Vec<(Tone, String)>,
    /// Oldest first. Only a bad period has its reason.
    pub rows: Vec<RowVm>,
    /// What to try while there are no rows. A run that accepts no input has no hint.
    pub hint: Option<String>,
}

pub(crate) fn recent(scene: Scene) -> RecentVm {
    if scene.reveals_outcomes && scene.run.includes_load() {
        let rows = scene.run.with_history(scene.depth, |history| latest_periods(scene, history));
        let hint = rows.as_ref().map(|_| scene.text(keys::CHART_NO_PERIODS));
        return RecentVm { counts: Vec::new(), rows: rows.unwrap_or_default(), hint };
    }
    let content = scene.run.with_history(scene.depth, |history| {
        let past = history.rows_until(scene.position());
        let numbers = past.saturating_sub(RECENT_ROWS)..past;
        let mut rows = rows(scene, history, numbers, scene.position(), true);
        rows.iter_mut().for_each(|row| row.reason = None);
        RecentVm { counts: counts(scene, history), rows, hint: None }
    });
    let hint = scene.accepts_input.then(|| scene.text(keys::NETWORK_NO_ROWS));
    RecentVm { hint, ..content.unwrap_or_default() }
}

/// Lists the periods up to the current one, or else up to the newest of the whole run. A short list
/// has room only for its last rows.
fn latest_periods(scene: Scene, history: &History) -> Vec<RowVm> {
    let (speaker, now_ms) =
        (Speaker::new(scene.lab(), scene.locale, scene.depth), scene.lab().now_ms());
    let periods = Vec::from_iter(history.measurements.periods.all());
    // Periods can overlap, and a click on one leads to its start.
    let current = (periods.iter().position(|it| it.start == scene.position()))
        .or_else(|| periods.iter().rposition(|it| (it.sent.0..=it.sent.1).contains(&now_ms)));
    let row = |(number, period): (usize, &&BadPeriod)| {
        let PeriodText { times, harm, cause } = period.text(&speaker);
        RowVm {
            number,
            position: period.start,
            times: Some(times),
            target: period.start,
            symbol: RowKind::BadPeriod.symbol().to_string(),
            hue: None,
            tone: Tone::Bad,
            text: harm,
            reason: cause,
            is_action: false,
            is_current: current == Some(number),
            is_later: false,
        }
    };
    let end = current.map_or(periods.len(), |number| number + 1);
    periods.iter().enumerate().take(end).skip(end.saturating_sub(RECENT_ROWS)).map(row).collect()
}

/// Builds the tab. `Tab::Clients` stands for its requests.
pub fn history(scene: Scene, open: Tab, is_playing: bool) -> HistoryVm {
    let choice = |(tab, label)| Choice {
        label: scene.text(label),
        selected: tab == open,
        action: View::OpenTab(tab).into(),
    };
    let lists = [
        (Tab::History, keys::HISTORY_EVENTS),
        (Tab::Clients, keys::HISTORY_REQUESTS),
        (Tab::Chart, keys::CHART_TITLE),
    ];
    let content = scene.run.with_history(scene.depth, |history| {
        let mut vm = match open {
            // The chart has its own figures.
            Tab::Chart => return HistoryVm::default(),
            Tab::Clients => requests::list(scene, history),
            _ => events(scene, history),
        };
        vm.counts = counts(scene, history);
        vm
    });
    let reading =
        || HistoryVm { note: Some(scene.text(keys::HISTORY_READING)), ..HistoryVm::default() };
    HistoryVm { lists: lists.map(choice).into(), is_playing, ..content.unwrap_or_else(reading) }
}

fn counts(scene: Scene, history: &History) -> Vec<(Tone, String)> {
    if !scene.reveals_outcomes {
        return Vec::new();
    }
    let counts = history.counts_at(scene.position());
    let all = [
        (RowKind::Committed, keys::HISTORY_COUNT_COMMITTED, counts.committed),
        (RowKind::Never, keys::HISTORY_COUNT_NEVER, counts.never),
        (RowKind::Never, keys::HISTORY_COUNT_LOST, counts.revoked),
        (RowKind::Undecided, keys::HISTORY_COUNT_UNDECIDED, counts.undecided),
    ];
    let occurring = all.into_iter().filter(|(.., count)| *count > 0);
    occurring.map(|(kind, key, count)| (tone(kind), scene.fill(key, args![count]))).collect()
}

/// Chooses which of `total` items to list, if `past` of them have happened. Also returns a view
/// model with the ways to the others.
fn window(scene: Scene, past: usize, total: usize) -> (Range<usize>, HistoryVm) {
    let page = scene.run.panels.history_anchor.unwrap_or(past).min(total) / PAGE;
    let start = page.saturating_sub(1) * PAGE;
    let end = total.min(start + 3 * PAGE);
    let vm = HistoryVm {
        earlier: way_before(start),
        later: (end < total).then(|| View::AnchorHistory(end).into()),
        ..HistoryVm::default()
    };
    (start..end, vm)
}

/// Returns the action that lists the items before `first`, if there are any.
fn way_before(first: usize) -> Option<Action> {
    Some(View::AnchorHistory(first.checked_sub(1)?).into())
}

/// Returns the last position whose rows may be listed.
fn horizon(scene: Scene) -> usize {
    if scene.reveals_outcomes { scene.run.timeline.len() } else { scene.position() }
}

fn events(scene: Scene, history: &History) -> HistoryVm {
    let (past, total) = (history.rows_until(scene.position()), history.rows_until(horizon(scene)));
    let (numbers, vm) = window(scene, past, total);
    let has_current = past <= numbers.end;
    let note = (total == 0).then(|| scene.text(keys::HISTORY_EMPTY));
    HistoryVm { rows: rows(scene, history, numbers, horizon(scene), has_current), note, ..vm }
}

fn rows(
    scene: Scene,
    history: &History,
    numbers: Range<usize>,
    until: usize,
    has_current: bool,
) -> Vec<RowVm> {
    let here = scene.position();
    let mut rows =
        history.view(&scene.run.timeline, scene.locale, scene.depth).rows(numbers, until);
    rows.retain(|(_, row)| scene.reveals_outcomes || !row.kind.is_fate());

    let latest = rows.iter().map(|(_, row)| row.position).filter(|it| *it <= here).max();
    let palette = Palette::of_lab(scene.lab());
    let row = |(number, Row { position, target, kind, text, reason, times })| {
        let (symbol, hue) = match kind {
            RowKind::Leader(term) => {
                (term.to_string(), Some(palette.chosen_hue(term).unwrap_or(hue(term))))
            }
            _ => (kind.symbol().to_string(), None),
        };
        RowVm {
            number,
            position,
            times,
            target,
            symbol,
            hue,
            tone: tone(kind),
            text,
            reason,
            is_action: kind == RowKind::Action,
            is_current: has_current && Some(position) == latest,
            is_later: position > here,
        }
    };
    rows.into_iter().map(row).collect()
}

fn tone(kind: RowKind) -> Tone {
    match kind {
        RowKind::Committed => Tone::Good,
        RowKind::Never | RowKind::BadPeriod | RowKind::Alarm => Tone::Bad,
        _ => Tone::Neutral,
    }
}
