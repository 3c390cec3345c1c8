//! The controls of a cluster that runs by itself: steady writes, random faults, its timers and
//! *Skip 10 s*.

use crate::action::{Action, Command};
use crate::i18n::{args, keys};
use crate::store::run::playback::Playback;
use crate::view_model::Scene;
use crate::view_model::labels::Choice;

const RATES: [u64; 6] = [0, 5, 10, 20, 50, 100];

#[derive(Clone, Debug, PartialEq)]
pub struct SwitchesVm {
    pub rates: Vec<Choice>,
    pub has_random_faults: bool,
    pub has_stopped_timers: bool,
    pub toggle_timers: Action,
}

/// Builds the switches, if the mode offers them. The rates include one that a script has set.
pub fn switches(scene: Scene) -> Option<SwitchesVm> {
    let current = scene.lab().cluster()?.load().map_or(0, |(rate, _)| rate);
    let mut rates = RATES.to_vec();
    if let Err(at) = rates.binary_search(&current) {
        rates.insert(at, current);
    }
    let choice = |rate| Choice {
        label: rate_text(scene, rate),
        selected: rate == current,
        action: Command::Load(rate).into(),
    };
    let has_stopped_timers = scene.run.has_stopped_timers();
    scene.offers.actions.offers_load.then(|| SwitchesVm {
        rates: rates.into_iter().map(choice).collect(),
        has_random_faults: scene.run.random_faults.is_on,
        has_stopped_timers,
        toggle_timers: Command::StopTimers(!has_stopped_timers).into(),
    })
}

pub(crate) fn rate_text(scene: Scene, rate: u64) -> String {
    scene.fill(if rate == 0 { keys::LOAD_OFF } else { keys::LOAD_RATE }, args![rate])
}

/// Returns the label of *Skip 10 s*, which shows the progress of a skip.
pub fn skip_label(scene: Scene, playback: &Playback) -> Option<String> {
    scene.offers.actions.offers_load.then(|| match playback.skip {
        Some(skip) => format!("{}%", skip.percent(scene.lab().now_ms())),
        None => scene.text(keys::LOAD_SKIP),
    })
}
