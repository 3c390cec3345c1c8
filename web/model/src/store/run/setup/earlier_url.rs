//! Keeps the step that a scenario's URL from an earlier release has opened.

use super::{Setup, Source};
use crate::store::base::options::{Options, Start};
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::run::RunState;
use cluster::SimulatorVersion;
use timeline::Timeline;

/// The last version whose URLs did not say which simulator they were made with. Later ones have a
/// link as their fragment.
const UNMARKED_VERSION: SimulatorVersion = SimulatorVersion::V4;

impl RunState {
    /// Returns this scenario under the earlier simulator, if the options name a step of it without
    /// a link, and that step differs today.
    pub(in crate::store) fn of_earlier_url(&self, options: &Options) -> Option<Self> {
        let (Some(Start::Step(step)), None) = (&options.start, &options.link) else {
            return None;
        };
        // The default scenario has no proposals, and only its built-in form takes `nodes`.
        options.scenario.as_deref().filter(|id| *id != DEFAULT_SCENARIO)?;
        let script = script::pin_to_version(&self.setup.notes.text, UNMARKED_VERSION);
        let mut setup = Setup { source: Source::Custom(script), ..self.setup.clone() };
        let timeline = setup.start().ok()?;
        let picture = |timeline: &Timeline| {
            let mut timeline = timeline.clone();
            timeline.seek(*step.min(&timeline.len()));
            (timeline.events().to_vec(), timeline.lab().node_summaries())
        };
        (picture(&timeline) != picture(&self.timeline)).then(|| Self::new(setup, timeline))
    }
}
