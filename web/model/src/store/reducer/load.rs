//! Sets the page up for a cluster that runs by itself.

#[cfg(test)]
mod tests;

use crate::action::Command;
use crate::store::Store;

/// The cluster of *Let it run*. It survives two faults at once.
const NODES: u64 = 5;
const RATE: u64 = 5;
/// An empty chart would not show what it is for.
const HEAD_START_MS: f64 = 3_000.0;

impl Store {
    pub(super) fn let_it_run(&mut self) {
        self.open_default_cluster(NODES);
        self.switch(Command::Load(RATE));
        self.player().run_ahead(HEAD_START_MS);
    }

    /// Applies the switch of the steady writes or of the random faults. Turning one on starts
    /// playback, because nothing would happen otherwise.
    pub(super) fn switch(&mut self, command: Command) {
        let (had_load, had_faults) = (self.run.is_under_load(), self.run.random_faults.is_on);
        self.commands().reduce(command);
        let starts_load = self.run.is_under_load() && !had_load;
        if starts_load {
            self.view.panel = None;
            self.view.prefs.tabs.follow_run();
            self.reveal_tabs();
        }
        if starts_load || self.run.random_faults.is_on && !had_faults {
            self.player().start_clock();
            self.playback.play();
            if !starts_load {
                self.player().hold();
            }
        }
    }
}
