//! The playback controls, and the panel for finding events and branches.
use crate::action::{Action, Time, View};
use crate::i18n::{Key, args, keys};
use crate::store::base::prefs::StopAt;
use crate::store::base::speed::Speed;
use crate::store::run::playback::Playback;
use crate::store::run::selection::event_filter::EVENT_FILTERS;
use crate::store::screen::Screen;
use crate::store::screen::view::ViewState;
use crate::subject::Layer;
use crate::view_model::Scene;
use crate::view_model::labels::{Choice, time};
use diagram::request::backoff::ShownBackoff;
use timeline::EventFilter;

/// The state of the playback controls.
#[derive(Clone, Debug, PartialEq)]
pub struct PlaybackControlsVm {
    pub playing: bool,
    pub can_go_back: bool,
    /// See [`ControlOptions::actions_wait`].
    pub actions_wait: bool,
    /// Whether the step button is the primary one.
    pub step_is_primary: bool,
    /// Whether to show the step counter, which opens the playback panel.
    pub shows_counter: bool,
    /// The number that URLs and the CLI use, such as `step 30`, or else `probe 3 of 8`.
    pub position: String,
    /// The counter's tooltip.
    pub title: String,
}

/// The controls for speed, Predict and the sequence diagram.
#[derive(Clone, Debug, PartialEq)]
pub struct PaceVm {
    pub speeds: Vec<Choice>,
    /// Whether the sequence diagram is open. `None` until a Paper lesson needs it.
    pub shows_sequence_diagram: Option<bool>,
    /// Whether the speed is offered.
    pub has_pace: bool,
    /// Whether Predict is on, so that its switch is needed. The menu has it at all times.
    pub is_predicting: bool,
    /// Whether the controls include a button for the legend. A card needs this button because it
    /// has no toolbar.
    pub has_legend: bool,
}

/// The playback panel, which the step counter opens.
#[derive(Clone, Debug, PartialEq)]
pub struct PlaybackPanelVm {
    /// The virtual time of the current step.
    pub time: String,
    /// The numbers that the step field accepts, such as `0–30`.
    pub steps: String,
    /// The choices for where a step stops.
    pub step_sizes: Vec<Choice>,
    /// The kinds of event that the jump buttons look for and that the timeline shows.
    pub event_filter: Vec<Choice>,
    /// The branches to switch to; empty if the run has none.
    pub branches: Vec<Choice>,
    /// Whether it has the button for the sequence diagram, because the chart has taken its room.
    pub offers_sequence_diagram: bool,
}

/// The parts of the playback controls that depend on the layout around them.
#[derive(Clone, Copy, Debug)]
pub struct ControlOptions {
    /// Whether to show the step counter, which opens the playback panel.
    pub shows_counter: bool,
    /// Whether the step button is the primary one.
    pub step_is_primary: bool,
    /// Whether to show the hint that playback is paused: once the user has stepped manually, the
    /// consequences of an action are not played until the user presses Play.
    pub actions_wait: bool,
}

/// Builds the playback controls.
pub fn playback_controls(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    options: ControlOptions,
) -> PlaybackControlsVm {
    let position = scene.position();
    let of_run = PlaybackControlsVm {
        playing: playback.is_playing(),
        can_go_back: position > 0,
        actions_wait: options.actions_wait,
        step_is_primary: options.step_is_primary,
        shows_counter: options.shows_counter,
        position: scene.fill(keys::TIME_STEP_NUMBER, args![position]),
        title: scene.fill(keys::TIME_STEP_TITLE, args![position]),
    };
    let Some(ShownBackoff { comparison, probe }) = screen.narrated_backoff(playback) else {
        return of_run;
    };
    PlaybackControlsVm {
        can_go_back: probe > 1,
        actions_wait: false,
        position: scene.fill(keys::PROBES_NUMBER, args![probe, count = comparison.probe_count()]),
        title: scene.fill(keys::PROBES_NUMBER_TITLE, args![position]),
        ..of_run
    }
}

/// Builds the controls for speed, Predict and the sequence diagram.
pub fn pace(scene: Scene, screen: Screen, playback: &Playback, view: &ViewState) -> PaceVm {
    let speeds = (Speed::SLOWEST..=Speed::FASTEST).map(Speed::new);
    PaceVm {
        speeds: speeds
            .map(|speed| Choice {
                label: speed.name(scene.locale),
                selected: speed == playback.speed(scene.run),
                action: Action::Time(Time::SetSpeed(speed)),
            })
            .collect(),
        shows_sequence_diagram: screen
            .shows(Layer::SequenceDiagram)
            .then_some(view.presentation.tall_timeline),
        has_pace: screen.shows(Layer::Pace),
        is_predicting: screen.predict_toggle() == Some(true),
        has_legend: screen.offers.time.has_legend_button && screen.shows(Layer::Legend),
    }
}

/// Builds the playback panel.
pub fn playback_panel(
    scene: Scene,
    screen: Screen,
    playback: &Playback,
    step_size: StopAt,
) -> PlaybackPanelVm {
    let choice = |stop| Choice {
        label: scene.text(stop_key(stop)),
        selected: stop == step_size,
        action: Action::View(View::StepSize(stop)),
    };
    PlaybackPanelVm {
        step_sizes: StopAt::ALL.map(choice).into(),
        time: scene.fill(keys::TIME_VIRTUAL, args![time = time(scene.lab().now_ms())]),
        steps: format!("0–{}", scene.run.last_step()),
        event_filter: event_filter_choices(scene, playback),
        branches: crate::view_model::menu::branch_choices(scene),
        offers_sequence_diagram: screen.has_chart_as_timeline(),
    }
}

fn event_filter_choices(scene: Scene, playback: &Playback) -> Vec<Choice> {
    let choice = |filter: Option<EventFilter>, key: Key| Choice {
        label: scene.text(key),
        selected: playback.event_filter == filter,
        action: Action::Time(Time::SetEventFilter(filter)),
    };
    let all = std::iter::once(choice(None, keys::SOUGHT_ALL));
    let filters = EVENT_FILTERS.iter().map(|(filter, key)| choice(Some(*filter), *key));
    all.chain(filters).collect()
}

fn stop_key(stop: StopAt) -> Key {
    match stop {
        StopAt::KeyStep => keys::STOP_KEY,
        StopAt::Headline => keys::STOP_NEWS,
        StopAt::Event => keys::STOP_EVENT,
        StopAt::Message => keys::STOP_MESSAGE,
        StopAt::Stage => keys::STOP_STAGE,
        StopAt::Input => keys::STOP_INPUT,
        StopAt::Command => keys::STOP_COMMAND,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;

    #[test]
    fn the_counter_has_the_step_number_of_the_url_with_every_step_size() {
        let options =
            ControlOptions { shows_counter: true, step_is_primary: false, actions_wait: false };
        let url = [("scenario", "follower-into-snapshot"), ("step", "119")];
        let mut store = Store::with_options(&url);
        for stop in StopAt::ALL {
            store.reduce(View::StepSize(stop));
            let shown = playback_controls(store.scene(), store.screen(), &store.playback, options);
            assert_eq!(shown.position, "step 119");
        }
    }

    #[test]
    fn a_typed_number_goes_to_its_step_and_anything_else_is_only_reported() {
        let mut store = Store::fresh();
        let last = store.position();
        for (text, step) in [("0", 0), (&last.to_string(), last), (" １２ ", 12)] {
            store.reduce(Time::SeekText(text.into()));
            assert_eq!((store.position(), store.notice_keys()), (step, vec![]));
        }
        for text in ["", "x", "-1", "1.5", &(last + 1).to_string(), &"9".repeat(99)] {
            store.reduce(Time::SeekText(text.into()));
            assert_eq!(store.notice_keys(), [keys::TIME_NO_SUCH_STEP], "{text}");
            assert_eq!((store.position(), store.run.last_step()), (12, last));
        }
    }
}
