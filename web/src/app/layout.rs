//! Arranges the components: the logs with the selected node, the narration or lesson card, and the
//! timeline.
//!
//! An open panel replaces the narration. The library replaces everything below the header.

mod panels;

use crate::action::{Action, Export, Panel, View};
use crate::components::button::{Button, on_click};
use crate::components::lesson::LessonCard;
use crate::components::measured::Measured;
use crate::components::memo::memo;
use crate::components::props::Props;
use crate::components::segmented_control::segmented_control;
use crate::components::{
    client, header, legend, logs, narration, network_diagram, node, notices, playback_controls,
    start, timeline_pane,
};
use crate::effects::{self, dropped::Dropped};
use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::embedding::{Controls, Pane};
use crate::store::prefs::Depth;
use crate::store::sizes::MeasuredPane;
use crate::store::view::Section;
use crate::view_model::lesson::{self, CardVm};
use crate::view_model::logs::LogsVm;
use crate::view_model::menu;
use crate::view_model::narration::NarrationVm;
use crate::view_model::playback_controls::ControlOptions;
use crate::view_model::rich_text::plain;
use crate::view_model::script;
use crate::view_model::{self, timeline_pane::tracks};
use std::rc::Rc;
use yew::prelude::*;

/// Up to this width in CSS pixels, the app uses tighter spacing.
const COMPACT_WIDTH: f64 = 1100.0;
/// With more nodes than this, the root element gets a class that makes more room for the logs.
const MAX_FULL_SIZE_LANES: usize = 5;

/// The inputs and view models that several parts of the layout share. Other view models are built
/// where they are rendered.
struct Layout<'a> {
    store: &'a Store,
    logs: Rc<LogsVm>,
    narration: Rc<NarrationVm>,
    card: Option<Rc<CardVm>>,
    dispatch: &'a Callback<Action>,
    dropped: &'a Callback<Dropped>,
    locale: Locale,
}

/// Renders the whole app.
pub(crate) fn render(
    store: &Store,
    dispatch: &Callback<Action>,
    root: &NodeRef,
    dropped: Callback<Dropped>,
) -> Html {
    let prefs = store.view.prefs;
    let layout = Layout {
        store,
        logs: Rc::new(view_model::logs::logs(store, store.view.sizes.logs)),
        narration: Rc::new(view_model::narration::narration(store)),
        card: lesson::card(store).map(Rc::new),
        dispatch,
        dropped: &dropped,
        locale: prefs.locale,
    };
    let (drop, drag_over) = drop_handlers(&dropped);
    html! {
        <div ref={root} class={layout.classes()} ondrop={drop} ondragover={drag_over} data-theme={prefs.theme.as_str()} lang={prefs.locale.lang()}
            role="group" aria-label={store.text(keys::APP_LABEL)} tabindex="-1">
            <Measured pane={MeasuredPane::Page} class="measured-page" dispatch={dispatch.clone()} />
            { layout.content() }
            <p class="hidden" role="status" aria-live="polite" data-name="live">{ layout.live_region_text() }</p>
            if store.view.presentation.black_screen {
                <button type="button" class="black-screen" data-name="black-screen" aria-label={store.text(keys::PRESENT_WHITE)}
                    onclick={on_click(dispatch, View::ToggleBlackScreen)}></button>
            }
        </div>
    }
}

/// Returns the `drop` and `dragover` handlers that accept dropped files and folders.
fn drop_handlers(dropped: &Callback<Dropped>) -> (Callback<DragEvent>, Callback<DragEvent>) {
    let dropped = dropped.clone();
    let drop = Callback::from(move |event: DragEvent| {
        let data = event.data_transfer();
        if let Some(content) = data.and_then(|data| effects::dropped::from_data_transfer(&data)) {
            event.prevent_default();
            dropped.emit(content);
        }
    });
    let drag_over = Callback::from(|event: DragEvent| event.prevent_default());
    (drop, drag_over)
}

impl Layout<'_> {
    /// Wraps a view model in component properties.
    fn props<T: PartialEq>(&self, vm: T) -> Props<T> {
        self.shared_props(&Rc::new(vm))
    }

    /// Wraps a shared view model in component properties.
    fn shared_props<T: PartialEq>(&self, vm: &Rc<T>) -> Props<T> {
        Props {
            vm: vm.clone(),
            locale: self.locale,
            dispatch: self.dispatch.clone(),
        }
    }

    /// Returns whether `pane` is enabled. An embed can switch panes off.
    fn shows(&self, pane: Pane) -> bool {
        self.store.view.embed.shows(pane)
    }

    /// Returns the CSS classes of the root element.
    fn classes(&self) -> Classes {
        let view = &self.store.view;
        classes!(
            "raftglass",
            view.presentation.presenting.then_some("presenting"),
            view.presentation.tall_timeline.then_some("tall-timeline"),
            view.prefs.large_text.then_some("big"),
            view.is_narrow().then_some("narrow"),
            view.is_short().then_some("short"),
            (view.sizes.page.width <= COMPACT_WIDTH).then_some("compact"),
            (self.logs.lanes.len() > MAX_FULL_SIZE_LANES).then_some("many-nodes"),
            view.embed.is_embedded.then_some("part"),
            self.store.study.lesson.is_some().then_some("in-lesson"),
            self.store.pending.is_some().then_some("is-loading"),
            (!self.shows(Pane::Logs)).then_some("no-logs"),
        )
    }

    /// Returns the text of the app's only ARIA live region.
    fn live_region_text(&self) -> String {
        let headline = plain(&self.narration.headline);
        match &self.card {
            Some(card) => lesson::announcement(self.store, card, headline),
            None => headline,
        }
    }

    /// Renders the presentation, embed or full layout.
    fn content(&self) -> Html {
        match () {
            () if self.store.view.presentation.presenting => self.presentation(),
            () if self.store.view.embed.is_embedded => self.embedded(),
            () => html! {
                <>
                    { memo(self.props(view_model::header::header(self.store)), header::header) }
                    if self.store.view.panel == Some(Panel::Library) {
                        { self.library() }
                    } else {
                        <div class="bench">{ self.logs_section() }{ self.side_column() }</div>
                        { self.footer() }
                    }
                </>
            },
        }
    }

    /// Renders presentation mode: the logs, the headline or lesson card, and the timeline.
    fn presentation(&self) -> Html {
        html! {
            <>
                { self.notices() }
                { header::disabled_rules_warning(view_model::settings::disabled_rules_warning(self.store).as_deref(), self.locale) }
                { self.logs() }
                if let Some(card) = self.card.as_ref().filter(|_| self.store.study.lesson.is_some()) {
                    <LessonCard ..self.shared_props(card) />
                } else {
                    { narration::caption(&self.narration, script::caption(self.store), None, self.dispatch) }
                }
                <footer class="time">{ self.timeline() }</footer>
            </>
        }
    }

    /// Renders an embed: the selected panes, the headline or lesson card, and one row of controls.
    fn embedded(&self) -> Html {
        let controls = self.store.view.embed.controls;
        let open_full_app = Button::new(
            "open-whole",
            self.store.text(keys::TIME_WHOLE),
            "↗",
            Export::OpenFullApp,
        );
        let can_propose =
            controls == Controls::Full && self.store.accepts_input() && self.shows(Pane::Client);
        let value = can_propose.then(|| self.store.suggested_proposal());
        let propose = value.map(|value| self.locale.format(keys::WELCOME_PROPOSE, args![value]));
        html! {
            <>
                { self.notices() }
                { header::disabled_rules_warning(view_model::settings::disabled_rules_warning(self.store).as_deref(), self.locale) }
                <div class="bench">
                    if let Some(network_diagram) = self.network_diagram() { <section class="network-pane" aria-label={self.store.text(keys::APP_NETWORK)}>{ network_diagram }</section> }
                    if self.shows(Pane::Logs) { { self.logs() } }
                    if let Some(card) = &self.card {
                        <LessonCard ..self.shared_props(card) />
                    }
                    if self.shows(Pane::Progress) && !self.store.view.embed.panes.is_empty() {
                        <div class="beliefs scrolls" tabindex="0">{ for self.section_content(Section::Quorum) }{ for self.section_content(Section::Progress) }</div>
                    }
                </div>
                if self.card.is_none() && (self.shows(Pane::Explain) || propose.is_some()) {
                    { narration::caption(&self.narration, None, propose, self.dispatch) }
                }
                if controls != Controls::None || self.shows(Pane::Time) {
                    <footer class="time">
                        if controls != Controls::None { { self.playback_controls() } }
                        if self.shows(Pane::Time) { { self.timeline() } }
                        if controls != Controls::None { <span class="open-full-page">{ open_full_app.render(self.dispatch) }</span> }
                    </footer>
                }
            </>
        }
    }

    fn notices(&self) -> Html {
        let vm = view_model::notices::notices(self.store);
        memo(self.props(vm), notices::notices)
    }

    /// Renders the network diagram, if it is visible.
    fn network_diagram(&self) -> Option<Html> {
        let (is_shown, size) = (
            self.store.shows_network(),
            self.store.view.sizes.network_diagram,
        );
        let vm =
            is_shown.then(|| view_model::network_diagram::network_diagram(self.store, size))?;
        Some(html! {
            <Measured pane={MeasuredPane::NetworkDiagram} class="ring-pane" dispatch={self.dispatch.clone()}>{ memo(self.props(vm), network_diagram::network_diagram) }</Measured>
        })
    }

    /// Renders the selected node and its commands.
    fn node(&self) -> Html {
        memo(self.props(view_model::node::node(self.store)), node::node)
    }

    /// Renders the logs with the toolbar above them and the legend below.
    fn logs_section(&self) -> Html {
        let in_lesson = self.card.is_some() && !self.is_on_goal_card();
        let view_choices = menu::view_choices(self.store);
        let small = self.store.view.is_small();
        let first = self.store.is_first_visit();
        html! {
            <section class="sheet" aria-label={self.store.text(keys::APP_LOGS)}>
                if !(in_lesson || small && first) {
                    <div class="sheet-bar">
                        if !small { { self.node() } }
                        if !first {
                            { memo(self.props(view_model::client::client(self.store)), client::client) }
                        }
                    </div>
                }
                { self.logs() }
                <div class="marks-line">
                    { memo(self.logs.legend.clone(), legend::line) }
                    if !in_lesson {
                        { segmented_control("depth", self.store.text(keys::DEPTH_LABEL), &view_choices, self.dispatch) }
                        <button type="button" class="legend-button" data-name="all-marks" onclick={on_click(self.dispatch, View::Open(Panel::Legend))}>
                            <u>{ self.store.text(keys::MARKS_ALL) }</u><kbd aria-hidden="true">{ "L" }</kbd>
                        </button>
                    }
                </div>
            </section>
        }
    }

    /// Returns whether the current lesson card is the task.
    fn is_on_goal_card(&self) -> bool {
        let lesson = self.store.study.lesson.as_ref();
        lesson.is_some_and(|lesson| lesson.is_on_goal_card())
    }

    /// Renders the logs pane. If the page has no node toolbar, the actions for the selected node or
    /// message float above the logs.
    fn logs(&self) -> Html {
        html! {
            <Measured pane={MeasuredPane::Logs} class="logs-pane" scrolls={self.logs.scrolls} dispatch={self.dispatch.clone()}>
                { memo(self.shared_props(&self.logs), logs::pane) }
                if !self.store.has_node_toolbar() && self.store.accepts_input() && view_model::node::node(self.store).title.is_some() {
                    <div class="floating-actions">{ self.node() }</div>
                }
            </Measured>
        }
    }

    /// Renders the side column: the open panel, else the lesson card, else the narration.
    fn side_column(&self) -> Html {
        let inner = match (self.panel(), &self.card) {
            (Some(panel), _) => {
                html! { <div key="panel" class="scrolls" tabindex="0" role="group" aria-label={self.store.text(keys::APP_PANEL)}>{ panel }</div> }
            }
            (None, Some(card)) => html! { <LessonCard ..self.shared_props(card) /> },
            (None, None) => self.narration(),
        };
        html! { <div class="column">{ self.notices() }{ inner }</div> }
    }

    /// Renders the narration and its sections, or the welcome text on a first visit.
    fn narration(&self) -> Html {
        if let Some(vm) = view_model::start::start(self.store) {
            return start::page(&self.props(vm));
        }
        html! {
            <div key="story" class="story scrolls" tabindex="0" role="group" aria-label={self.store.text(keys::STORY_TITLE)}>
                { memo(self.shared_props(&self.narration), narration::narration) }
                { self.output() }
                if self.store.view.is_small() { { self.node() } }
                <div class="collapsibles">
                    { for view_model::network::fault_summary(self.store).iter().map(|faults| narration::faults(faults, self.locale, self.dispatch)) }
                    { for self.sections() }
                </div>
            </div>
        }
    }

    /// Renders the footer with the playback controls and the timeline.
    fn footer(&self) -> Html {
        html! {
            <footer class="time" aria-label={self.store.text(keys::APP_TIME)}>
                { self.playback_controls() }
                { self.timeline() }
            </footer>
        }
    }

    fn playback_controls(&self) -> Html {
        let shows_clock = !self.store.view.embed.is_embedded && self.card.is_none();
        let options = ControlOptions {
            shows_clock,
            step_is_primary: shows_clock
                && self.narration.suggests_step
                && view_model::start::start(self.store).is_none(),
        };
        let vm = view_model::playback_controls::playback_controls(self.store, options);
        memo(self.props(vm), playback_controls::playback_controls)
    }

    /// Renders the timeline.
    fn timeline(&self) -> Html {
        let size = self.store.view.sizes.timeline;
        let vm = view_model::timeline_pane::timeline(self.store, size.width, size.height);
        html! {
            <Measured pane={MeasuredPane::Timeline} class="timeline-pane" dispatch={self.dispatch.clone()}>
                { memo(self.props(vm), timeline_pane::pane) }
                if let Some(vm) = tracks::tracks(self.store, size.width) {
                    { memo(self.props(vm), timeline_pane::tracks) }
                }
            </Measured>
        }
    }

    fn is_etcd_view(&self) -> bool {
        self.store.depth() == Depth::Etcd
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Run;

    /// With asynchronous storage writes, a script can leave the storage longer or shorter than Raft
    /// expects.
    #[test]
    fn inconsistent_logs_are_drawn() {
        let scripts = [
            include_str!("../../../sim/tests/testdata/storage_ends_elsewhere.txt"),
            include_str!("../../../sim/tests/testdata/storage_shorter_than_match.txt"),
        ];
        for script in scripts {
            let mut store = Store::fresh();
            store.reduce(Run::ScriptLoaded {
                text: script.to_owned(),
                open_now: true,
            });
            assert!(store.lab().is_script());
            while store.run.timeline.step() {
                let nodes = store.lab().nodes();
                let is_inconsistent = nodes.iter().any(|node| node.log.committed > node.log.last);
                if is_inconsistent || store.position().is_multiple_of(16) {
                    store.selection.node = nodes.first().map(|node| node.id);
                    store.selection.follower = nodes.last().map(|node| node.id);
                    let root = NodeRef::default();
                    let _ = render(&store, &Callback::noop(), &root, Callback::noop());
                    view_model::text::describe_state(&store);
                }
            }
            assert!(store.run.timeline.len() > 100);
        }
    }
}
