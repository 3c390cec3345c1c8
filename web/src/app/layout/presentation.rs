//! Presentation mode. A lesson's card stands beside the diagram. Any other text is in a band below
//! the diagram. Free play has its toolbar on top, and the presenter's controls come last.

use super::Layout;
use crate::components::history::chart;
use crate::components::inspect::progress;
use crate::components::learn::lesson::LessonCard;
use crate::components::lecture::presenter_controls::PresenterControls;
use crate::components::narration;
use crate::components::page::header::{node_count, view_switch};
use crate::components::playback::controls::{predict_toggle, speed};
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::deferred::Part;
use crate::components::widgets::memo::memo;
use model::action::{Client, Command, Panel, View};
use model::i18n::keys;
use model::store::base::prefs::Tab;
use model::store::screen::network::NetworkPlace;
use model::subject::Layer;
use model::view_model;
use model::view_model::menu::script;
use model::view_model::page::header;
use model::view_model::rich_text::plain;
use model::view_model::toolbar::propose;
use yew::prelude::*;

/// The number of letters that fit in the two lines of the band.
const SENTENCE_ROOM: usize = 140;
/// The same, if an explanation stands beside the sentence.
const SHARED_SENTENCE_ROOM: usize = 92;
/// The percentage of that room which the controls of free play leave.
const ROOM_BESIDE_CONTROLS: usize = 66;

impl Layout<'_> {
    /// Renders presentation mode.
    pub(super) fn presentation(&self) -> Html {
        html! {
            <>
                if self.offers.page.has_heading { <h1 class="hidden">{ header::title(self.store.scene(), &self.store.study) }</h1> }
                if self.has_top_bar() { { self.top_bar() } }
                { self.notices() }
                { self.disabled_rules_warning() }
                { self.impossible_logs_warning() }
                if let Some(source) = self.source_page() {
                    { source }
                } else if self.has_slide_column() {
                    <div class="bench">{ self.beside_logs() }{ self.diagram_column() }</div>
                    <div class="slide-column">
                        { self.redraw.part(Part::Text, self.slide_text()) }
                        { for self.panel_or_message() }
                    </div>
                } else {
                    <div class="bench">{ self.beside_logs() }{ self.diagram_column() }{ for self.panel_or_message() }</div>
                    { self.redraw.part(Part::Text, self.slide_text()) }
                }
                <footer class={classes!("time", self.has_only_exit().then_some("only-exit"))}>
                    if self.store.view.presentation.tall_timeline {
                        { self.redraw.part(Part::Timeline, self.timeline()) }
                    } else if !self.has_slide_column() {
                        { for self.field_row() }
                    }
                    if self.has_top_bar() { { self.band_controls() } } else { { self.presenter_controls() } }
                </footer>
            </>
        }
    }

    /// Returns whether a presentation has the toolbar of free play.
    pub(super) fn has_top_bar(&self) -> bool {
        self.offers.page.has_top_bar && self.store.screen().source_layout().is_none()
    }

    fn top_bar(&self) -> Html {
        let store = self.store;
        let header = self.props(header::header(store.scene(), &store.study, &store.view));
        let is_small = self.offers.actions.is_toolbar_tight;
        html! {
            <div class={classes!("sheet-bar", "top-bar", is_small.then_some("is-small"))} role="group" aria-label={store.text(keys::PRESENT_CONTROLS)}>
                { self.switch(self.switch_of_row()) }
                { node_count(&header) }
                { self.actions() }
                { for self.predict() }
                if self.has_chart_toggle() { { self.chart_toggle() } }
                { view_switch(&header) }
                { self.exit().render(self.dispatch) }
            </div>
        }
    }

    /// Renders the network above the chart, as far as the presenter has turned them on.
    fn beside_logs(&self) -> Html {
        let has_chart = self.store.screen().presents_chart();
        let is_empty = !has_chart && self.network_place != Some(NetworkPlace::BesideLogs);
        let chart = || {
            let props = self.props(view_model::history::chart::chart(self.store));
            html! { <>{ chart::buttons(&props) }{ chart::pane(&props) }</> }
        };
        html! {
            <div class="beside-logs" hidden={is_empty}>
                { self.network_in(NetworkPlace::BesideLogs) }
                if has_chart {
                    <section class="presented-chart" aria-label={self.store.text(keys::CHART_TITLE)}>{ self.redraw.part(Part::State, chart()) }</section>
                }
            </div>
        }
    }

    pub(super) fn has_chart_toggle(&self) -> bool {
        let screen = self.store.screen();
        screen.presents_chart() || self.offers.page.keeps_tab_drawing && screen.has_steady_writes()
    }

    /// Renders the button that shows and hides the chart.
    fn chart_toggle(&self) -> Html {
        let is_on = self.store.screen().presents_chart();
        let toggle = View::OpenTab(if is_on { Tab::default() } else { Tab::Chart });
        html! {
            <button type="button" class="button network-toggle" data-name="toggle-chart" aria-pressed={is_on.to_string()}
                onclick={on_click(self.dispatch, toggle)}>{ self.store.text(keys::CHART_TITLE) }</button>
        }
    }

    fn panel_or_message(&self) -> Option<Html> {
        self.offered_panel().or_else(|| self.selected_message()).or_else(|| self.tab_drawing())
    }

    /// Renders the drawing of the selected tab, if it has one.
    fn tab_drawing(&self) -> Option<Html> {
        let store = self.store;
        let (name, label, drawing) = if store.screen().presents_progress() {
            let leaders = view_model::inspect::progress::progress(store.scene(), &store.selection);
            ("close-progress", keys::TAB_PROGRESS, memo(self.props(leaders), progress::panel))
        } else if store.screen().presents_inside() {
            ("close-inside", keys::TAB_NODE, self.inside_drawing())
        } else {
            return None;
        };
        let close =
            Button::new(name, store.text(keys::APP_CLOSE), "", View::OpenTab(Tab::default()));
        Some(html! {
            <section class={classes!("message-pane", "presented-tab", "scrolls", store.screen().presents_inside().then_some("has-inside"))} tabindex="0" aria-label={store.text(label)}>
                { close.render(self.dispatch) }
                { self.redraw.part(Part::State, drawing) }
            </section>
        })
    }

    /// Renders the controls beside the sentence of free play.
    fn band_controls(&self) -> Html {
        html! {
            <div class="band-controls">
                { for self.heal() }
                { self.playback_controls() }
                { memo(self.props(self.pace()), speed) }
            </div>
        }
    }

    pub(super) fn heal(&self) -> Option<Html> {
        let store = self.store;
        let can_heal = self.offers.actions.accepts_input && store.run.has_cut_link();
        let button = Button::new("heal", store.text(keys::DEED_HEAL), "", Command::Heal);
        can_heal.then(|| button.render(self.dispatch))
    }

    fn predict(&self) -> Option<Html> {
        let is_on = self.store.screen().predict_toggle()?;
        Some(predict_toggle(is_on, self.locale, self.dispatch))
    }

    fn exit(&self) -> Button {
        let label = self.store.text(keys::PRESENT_EXIT);
        Button::new("exit-presentation", label, "Esc", View::TogglePresentation)
    }

    /// Returns whether a presentation has its text in a column beside the diagram. A caption
    /// needs the whole width.
    pub(super) fn has_slide_column(&self) -> bool {
        let has_text = self.card.as_ref().is_some_and(|card| !card.is_caption);
        self.offers.lecture.has_slide_column
            && has_text
            && self.store.screen().source_layout().is_none()
    }

    /// Renders the lesson card, or the narration if there is no card or the run has left it.
    fn slide_text(&self) -> Html {
        let store = self.store;
        match &self.card {
            Some(card) if !store.study.has_left_card(&store.run) => {
                let panel = if self.has_slide_column() { self.card_insert() } else { None };
                html! { <LessonCard card={self.shared_props(card)} {panel} /> }
            }
            None if !store.has_left_question() => {
                let vm = &self.narration;
                let caption = script::narrated_caption(store);
                let explanation = if vm.is_authored { None } else { caption };
                let has_backoff = store.screen().offers_backoff();
                self.sentence(
                    explanation,
                    has_backoff.then(|| narration::show_backoff(self.locale)),
                )
            }
            _ => {
                let back = self.return_to_card();
                let explanation =
                    Some(plain(&self.narration.explanation)).filter(|text| !text.is_empty());
                self.sentence(explanation, Some(back))
            }
        }
    }

    fn sentence(&self, explanation: Option<String>, button: Option<Button>) -> Html {
        let room = if explanation.is_some() { SHARED_SENTENCE_ROOM } else { SENTENCE_ROOM };
        let room = if self.has_top_bar() { room * ROOM_BESIDE_CONTROLS / 100 } else { room };
        let room = (room as f64 / self.store.view.type_scale()) as usize;
        narration::caption(&self.narration, room, explanation, button, self.dispatch)
    }

    /// Returns whether the lecturer is acting on the cluster.
    fn is_exploring(&self) -> bool {
        let store = self.store;
        store.screen().shows_node_actions()
            || store.study.has_left_card(&store.run)
            || self.is_on_goal_card()
    }

    /// The field that a card names shares the row of the controls, so that row has to stay.
    fn has_only_exit(&self) -> bool {
        self.offers.lecture.has_only_exit && !self.is_exploring() && self.field_row().is_none()
    }

    /// Renders the controls. They stay visible while the lecturer is acting on the cluster.
    fn presenter_controls(&self) -> Html {
        let store = self.store;
        let has_node = store.screen().shows_node_actions();
        let label = propose::propose_label(store.scene(), &store.selection);
        let propose = Button::new("propose", label, "", Client::ProposeDraft);
        let legend =
            Button::new("legend", store.text(keys::MARKS_ALL), "", View::Open(Panel::Legend));
        let has_legend =
            self.offers.panels.offered.has(Panel::Legend) && store.screen().shows(Layer::Legend);
        let predict = self.predict().filter(|_| self.offers.lecture.has_predict_control);
        html! {
            <PresenterControls label={store.text(keys::PRESENT_CONTROLS)} is_pinned={self.is_exploring()}>
                if !self.has_only_exit() {
                    if has_node { { self.node() }{ self.undo() } }
                    { for self.heal() }
                    if self.offers.time.has_bar { { self.playback_controls() } }
                    { for predict }
                    if has_legend { { legend.render(self.dispatch) } }
                    if self.offers.actions.accepts_input { { propose.render(self.dispatch) } }
                }
                { self.exit().render(self.dispatch) }
            </PresenterControls>
        }
    }
}
