//! The current run beside its replay with one setting changed.

use crate::action::Run;
use crate::i18n::{args, keys};
use crate::store::run::compare::variation::{Change, Variation};
use crate::view_model::Scene;
use crate::view_model::history::chart::{self, DrawingVm};
use crate::view_model::labels::Choice;
use cluster::HostKind;
use cluster::units::{millis, millis_range, percent};
use history::measurements::Measurements;
use history::periods::PeriodText;
use raft_core::NO_LIMIT;
use sentences::speaker::Speaker;
use sorting::SortWithKey;
use std::rc::Rc;

/// The number of bad periods that are listed for each run.
const MAX_PERIODS: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub struct SettingVm {
    pub choices: Vec<Choice>,
    /// The progress of the replay, the reason why there is none, or what it had to leave out.
    pub notes: Vec<String>,
    pub result: Option<ResultVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ResultVm {
    /// The names of both runs.
    pub names: [String; 2],
    /// The name of each figure, with its value in both runs.
    pub rows: Vec<[String; 3]>,
    pub drawing: Rc<DrawingVm>,
    /// The worst bad periods of each run, in order.
    pub periods: [Vec<String>; 2],
}

/// Returns `None` unless a client has written, because there would be no figures.
pub(super) fn setting(scene: Scene, width: f64) -> Option<SettingVm> {
    if !scene.reveals_outcomes {
        return None;
    }
    scene.run.with_history(scene.depth, |history| {
        history.measurements.period()?;
        let (notes, result) = match &scene.run.panels.comparison.setting {
            None => (vec![scene.text(keys::COMPARE_SETTING_HELP)], None),
            Some((_, Err(reason))) => (vec![scene.text(*reason)], None),
            Some((change, Ok(variation))) => {
                let compare = |other| result(scene, *change, [&history.measurements, other], width);
                (notes(scene, variation), variation.measurements.as_ref().and_then(compare))
            }
        };
        Some(SettingVm { choices: choices(scene), notes, result })
    })?
}

/// Leaves out the values that the run has from its start to its end.
fn choices(scene: Scene) -> Vec<Choice> {
    let run = &scene.run.timeline;
    let differs = |change: &Change| {
        run.origin().cluster().is_some_and(|origin| {
            let mut actions = run.inputs().interventions();
            change.alters(origin)
                || actions.any(|(_, it)| change.apply_to_input(it.clone(), origin) != *it)
        })
    };
    let chosen = scene.run.panels.comparison.setting.as_ref().map(|(change, _)| *change);
    let choice = |change: Option<Change>| Choice {
        label: change.map_or_else(|| scene.text(keys::COMPARE_CHOOSE), |it| name(scene, it)),
        selected: change == chosen,
        action: Run::CompareSetting(change).into(),
    };
    let changes = Change::offered(run.origin().seed()).into_iter().filter(differs);
    std::iter::once(None).chain(changes.map(Some)).map(choice).collect()
}

pub(in crate::view_model) fn name(scene: Scene, change: Change) -> String {
    let switch = |is_on| scene.text(if is_on { keys::COMPARE_ON } else { keys::COMPARE_OFF });
    let (setting, value) = match change {
        Change::Loss(loss) => (scene.text(keys::COMPARE_LOSS), percent(loss)),
        Change::Delay(ms) => (scene.text(keys::COMPARE_DELAY), millis_range(ms)),
        Change::Fsync(ms) => ("fsync".into(), millis_range(ms)),
        Change::ElectionTick(ticks) => {
            let tick_ms = scene.run.timeline.origin().config().map_or(0, |it| it.tick_ms);
            (scene.text(keys::COMPARE_ELECTION_TIMEOUT), millis(ticks * tick_ms))
        }
        Change::Inflight(count) => ("MaxInflightMsgs".into(), count.to_string()),
        Change::MaxSizePerMsg(NO_LIMIT) => {
            ("MaxSizePerMsg".into(), scene.text(keys::COMPARE_UNLIMITED))
        }
        Change::MaxSizePerMsg(bytes) => ("MaxSizePerMsg".into(), bytes.to_string()),
        Change::PreVote(is_on) => ("PreVote".into(), switch(is_on)),
        Change::CheckQuorum(is_on) => ("CheckQuorum".into(), switch(is_on)),
        Change::AsyncWrites(true) => return scene.text(keys::COMPARE_GROUP_COMMIT),
        Change::AsyncWrites(false) => (scene.text(keys::COMPARE_ASYNC), switch(false)),
        Change::Host(HostKind::EtcdServer) => return scene.text(keys::SETTING_ETCD_SERVER),
        Change::Host(_) => return scene.text(keys::COMPARE_RAFTEXAMPLE),
        Change::Seed(seed) => (scene.text(keys::COMPARE_SEED), seed.to_string()),
    };
    format!("{setting} {value}")
}

fn notes(scene: Scene, variation: &Variation) -> Vec<String> {
    if variation.measurements.is_none() {
        return vec![scene.fill(keys::COMPARE_REPLAYING, args![percent = variation.percent()])];
    }
    let count = variation.skipped_count;
    let notes = [
        (count > 0, keys::COMPARE_SKIPPED),
        (variation.is_cut_short, keys::COMPARE_CUT_SHORT),
        (true, keys::COMPARE_MODEL),
    ];
    notes
        .into_iter()
        .filter(|(applies, _)| *applies)
        .map(|(_, key)| scene.fill(key, args![count]))
        .collect()
}

fn result(scene: Scene, change: Change, runs: [&Measurements; 2], width: f64) -> Option<ResultVm> {
    let names = [scene.text(keys::SCENARIO_OWN), name(scene, change)];
    let [own, other] = runs.map(|it| chart::table(scene, it.figures((0, u64::MAX))));
    let rows = own.into_iter().zip(other).map(|((name, own), (_, other))| [name, own, other]);
    let named = Vec::from_iter(names.clone().into_iter().zip(runs));
    Some(ResultVm {
        names,
        rows: rows.collect(),
        drawing: chart::draw_compared(scene, &named, width)?.into(),
        periods: runs.map(|it| periods(scene, it)),
    })
}

fn periods(scene: Scene, measurements: &Measurements) -> Vec<String> {
    let speaker = Speaker::new(scene.lab(), scene.locale, scene.depth);
    let mut worst = chart::periods::worst(measurements, MAX_PERIODS);
    worst.sort_with_key(|it| it.start);
    let mut lines = Vec::from_iter(worst.iter().map(|period| {
        let PeriodText { times, harm, cause } = period.text(&speaker);
        scene.fill(keys::CHART_PERIOD_LINE, args![times, harm, cause = cause.unwrap_or_default()])
    }));
    match measurements.periods.all().count() - worst.len() {
        _ if worst.is_empty() => lines.push(scene.text(keys::CHART_NO_PERIODS)),
        0 => {}
        count => lines.push(scene.fill(keys::CHART_MORE_PERIODS, args![count])),
    }
    lines
}
