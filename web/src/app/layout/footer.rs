//! The footer: the playback controls, and the timeline or the chart.

use super::Layout;
use crate::components::history::chart;
use crate::components::playback::{controls, timeline};
use crate::components::widgets::measured::Measured;
use crate::components::widgets::memo::memo;
use model::i18n::keys;
use model::store::screen::sizes::MeasuredPane;
use model::subject::Layer;
use model::view_model;
use model::view_model::history::chart::timeline::chart_timeline;
use model::view_model::playback::controls::{ControlOptions, PaceVm};
use model::view_model::playback::timeline::tracks;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the footer with the playback controls and the timeline.
    pub(super) fn footer(&self) -> Html {
        let has_chart = self.store.screen().has_chart_as_timeline();
        html! {
            <footer class="time" aria-label={self.store.text(keys::APP_TIME)}>
                { self.playback_controls() }
                if self.offers.actions.is_heal_in_footer { { for self.heal() } }
                if self.has_undo_in_footer() {
                    { self.undo() }
                } else if has_chart {
                    { self.chart_as_timeline() }
                } else if !self.offers.time.is_timeline_in_menu {
                    { memo(self.props(self.pace()), controls::pace) }
                    { self.timeline() }
                }
            </footer>
        }
    }

    /// Renders the figures, the chart, and the controls that go with it.
    fn chart_as_timeline(&self) -> Html {
        let props = chart_timeline(self.store).map(|vm| self.props(vm));
        html! {
            <>
                { for props.iter().map(|it| chart::timeline::figures(&it.vm)) }
                <div class="chart-place">
                    <Measured pane={MeasuredPane::Timeline} class="chart-pane" dispatch={self.dispatch.clone()}>
                        if let Some(props) = &props {
                            { chart::timeline::pane(props) }
                        } else {
                            <p class="note">{ self.store.text(keys::HISTORY_READING) }</p>
                        }
                    </Measured>
                </div>
                <div class="pace-controls">
                    { memo(self.props(self.pace()), controls::speed) }
                    { for props.iter().map(chart::timeline::buttons) }
                </div>
            </>
        }
    }

    /// Returns whether Undo is beside the playback controls. A card has its own buttons there.
    pub(super) fn has_undo_in_footer(&self) -> bool {
        self.offers.time.is_timeline_in_menu && !self.has_lesson_layout()
            || self.offers.actions.is_undo_in_footer
    }

    /// Renders the speed and the timeline for the menu, if the footer has left them out.
    pub(super) fn timeline_in_menu(&self) -> Html {
        let screen = self.store.screen();
        if !self.offers.time.has_bar || !self.offers.time.is_timeline_in_menu {
            return html! {};
        }
        // The menu has its own switch for Predict.
        let pace = PaceVm { is_predicting: false, ..self.pace() };
        html! {
            <div class="menu-time">
                if screen.shows(Layer::Timeline) { { self.timeline() } }
                { memo(self.props(pace), controls::pace) }
            </div>
        }
    }

    pub(super) fn pace(&self) -> PaceVm {
        let store = self.store;
        view_model::playback::controls::pace(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.view,
        )
    }

    pub(super) fn playback_controls(&self) -> Html {
        let has_counter = self.offers.time.has_counter;
        let options = ControlOptions {
            shows_counter: has_counter || self.has_top_bar(),
            actions_wait: self.store.actions_wait(),
            step_is_primary: has_counter
                && self.card.is_none()
                && self.narration.suggests_step
                && !self.store.playback.is_playing_on()
                && !self.offers.page.has_start_page,
        };
        let vm = view_model::playback::controls::playback_controls(
            self.store.scene(),
            self.store.screen(),
            &self.store.playback,
            options,
        );
        memo(self.props(vm), controls::playback_controls)
    }

    /// Renders the timeline.
    pub(super) fn timeline(&self) -> Html {
        // The empty pane keeps its place, so that nothing moves when the timeline appears.
        if !self.store.screen().shows(Layer::Timeline) {
            return html! { <div class="timeline-pane"></div> };
        }
        let size = self.store.view.sizes.timeline;
        let vm = view_model::playback::timeline::timeline(
            self.store.scene(),
            &self.store.playback,
            &self.store.selection,
            &self.store.study,
            &self.store.view,
            size.width,
            size.height,
        );
        let tracks = tracks::tracks(self.store.scene(), &self.store.view, &vm.drawing);
        html! {
            <Measured pane={MeasuredPane::Timeline} class="timeline-pane" dispatch={self.dispatch.clone()}>
                { memo(self.props(vm), timeline::pane) }
                if let Some(vm) = tracks {
                    { memo(self.props(vm), timeline::tracks) }
                }
                if self.store.view.presentation.tall_timeline { { timeline::zoom(self.locale, self.dispatch) } }
            </Measured>
        }
    }
}
