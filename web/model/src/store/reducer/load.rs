//! Sets the page up for a cluster that runs by itself.

#[cfg(test)]
mod tests;

use crate::action::{Command, Run};
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::store::base::speed::Speed;
use crate::store::run::RunState;

/// The cluster of *Let it run*. It survives two faults at once.
const NODES: u64 = 5;
const RATE: u64 = 5;

impl Store {
    pub(super) fn let_it_run(&mut self) {
        self.dispatch(Run::SetNodes(NODES).into());
        self.switch(Command::Load(RATE));
    }

    /// Applies the switch of the steady writes or of the random faults. Turning one on starts
    /// playback, because nothing would happen otherwise.
    pub(super) fn switch(&mut self, command: Command) {
        let (had_load, had_faults) = (self.run.is_under_load(), self.run.random_faults.is_on);
        self.commands().reduce(command);
        let starts_load = self.run.is_under_load() && !had_load;
        if starts_load {
            self.view.panel = None;
            self.view.prefs.tab = Tab::Chart;
            self.reveal_tabs();
        }
        if starts_load || self.run.random_faults.is_on && !had_faults {
            if self.playback.speed == Speed::default() {
                self.playback.speed = Speed::LIVELY;
            }
            self.player().start_clock();
            self.playback.play();
            if !starts_load {
                self.player().hold();
            }
        }
    }

    /// Takes back the faster speed of a run that ran by itself, so that the narration of the next
    /// run can be read.
    pub(super) fn fit_speed_to_run(&mut self, previous: &RunState) {
        let runs_by_itself = |run: &RunState| run.includes_load() || run.random_faults.is_on;
        let is_lively = self.playback.speed == Speed::LIVELY;
        if is_lively && runs_by_itself(previous) && !runs_by_itself(&self.run) {
            self.playback.speed = Speed::default();
        }
    }

    /// Opens the chart for a run with steady writes, and closes it for any other. The tab is a
    /// preference, so an empty chart would otherwise hide the network of later runs.
    pub(in crate::store) fn fit_chart_to_run(&mut self) {
        let has_load = self.run.includes_load();
        match self.view.prefs.tab {
            Tab::Network if has_load => self.view.prefs.tab = Tab::Chart,
            Tab::Chart if !has_load => self.view.prefs.tab = Tab::Network,
            _ => {}
        }
    }
}
