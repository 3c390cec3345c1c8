//! Arranges the components: the logs with the selected node, the narration or lesson card, and the
//! timeline.
//!
//! An open panel replaces the tabs under the narration. The library replaces everything below the
//! header.

mod card_pane;
mod embedded;
mod footer;
mod lecture;
mod main_pane;
mod network;
mod panels;
mod presentation;
#[cfg(test)]
mod record;
mod side_panel;
mod source;
mod toolbar;

use crate::components::inspect::field_row;
use crate::components::menu::puzzle;
use crate::components::page::live_region::LiveRegion;
use crate::components::page::restore_progress::restore_progress;
use crate::components::page::{header, notices, start};
use crate::components::toolbar::node_menu::{self, NodeMenu};
use crate::components::toolbar::{node, undo};
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::deferred::{Part, Redraw};
use crate::components::widgets::focus::{Reveal, RevealTarget};
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::memo::memo;
use crate::components::widgets::props::Props;
use crate::effects::dropped::Dropped;
use crate::effects::{self};
use diagram::Marks;
use diagram::request::look::Diagram;
use model::action::{Action, Panel, Study, View};
use model::i18n::{Locale, keys};
use model::mode::{Offers, PageLayout};
use model::store::Store;
use model::store::base::prefs::Depth;
use model::store::screen::network::NetworkPlace;
use model::store::screen::sizes::MeasuredPane;
use model::view_model;
use model::view_model::learn::lesson::{self, CardVm};
use model::view_model::narration::NarrationVm;
use model::view_model::page::announcement;
use std::rc::Rc;
use yew::prelude::*;

/// The inputs and view models that several parts of the layout share. Other view models are built
/// where they are rendered.
struct Layout<'a> {
    store: &'a Store,
    offers: Offers,
    diagram: Marks,
    network_place: Option<NetworkPlace>,
    narration: Rc<NarrationVm>,
    card: Option<Rc<CardVm>>,
    dispatch: &'a Callback<Action>,
    dropped: &'a Callback<Dropped>,
    locale: Locale,
    redraw: Redraw,
}

/// Renders the whole app. `diagram` must belong to the current step of `store`.
pub(crate) fn render(
    store: &Store,
    diagram: Marks,
    redraw: Redraw,
    dispatch: &Callback<Action>,
    root: &NodeRef,
    dropped: Callback<Dropped>,
) -> Html {
    let prefs = store.view.prefs;
    let layout = Layout {
        store,
        offers: store.offers(),
        diagram,
        network_place: store.screen().network_place(),
        narration: Rc::new(view_model::narration::narration(
            store.scene(),
            store.screen(),
            &store.playback,
            &store.selection,
        )),
        card: lesson::card(store).map(Rc::new),
        dispatch,
        dropped: &dropped,
        locale: prefs.locale,
        redraw,
    };
    let topics = announcement::topics(store, layout.card.as_deref(), &layout.narration);
    let title = view_model::page::header::title(store.scene(), &store.study);
    let (scene, screen) = (store.scene(), store.screen());
    let menu = view_model::toolbar::node::node_menu(scene, screen, &store.selection, &store.client);
    let open_menu = view_model::toolbar::node::offers_menu(screen)
        .then(|| filter_map_event(dispatch, node_menu::open));
    let (drop, drag_over) = drop_handlers(&dropped);
    html! {
        <div ref={root} class={layout.classes()} ondrop={drop} oncontextmenu={open_menu} ondragover={drag_over} data-theme={prefs.theme.as_str()} data-lanes={layout.lane_count().to_string()} lang={prefs.locale.lang()}
            role="group" aria-label={store.fill(keys::APP_LABEL, &[("title", title)])} tabindex="-1">
            <Measured pane={MeasuredPane::Page} class="measured-page" dispatch={dispatch.clone()} />
            if let Some(restore) = &store.pending_restore {
                { restore_progress(&layout.props(restore.percent())) }
            } else {
                if !layout.is_covered_by_slide_list() { { layout.content() } }
                { for layout.slide_list_sheet() }
            }
            if let Some(vm) = menu { <NodeMenu ..layout.props(vm) /> }
            // A figure announces its stops by itself.
            if !store.is_figure() { { redraw.part(Part::Text, html! { <LiveRegion {topics} /> }) } }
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
        Props { vm: vm.clone(), locale: self.locale, dispatch: self.dispatch.clone() }
    }

    /// Returns the CSS classes of the root element.
    fn classes(&self) -> Classes {
        let (view, screen) = (&self.store.view, self.store.screen());
        let of_state = classes!(
            "raftglass",
            self.has_slide_column().then_some("has-slide-column"),
            self.has_top_bar().then_some("has-top-bar"),
            (self.network_place == Some(NetworkPlace::Main)).then_some("shows-network"),
            self.store.is_figure().then_some("is-figure"),
            view.prefs.large_text.then_some("big"),
            self.has_card_below().then_some("card-below"),
            view.prefs.ignores_characters.then_some("no-character-keys"),
            self.is_etcd_view().then_some("etcd-view"),
            (screen.diagram().diagram == Diagram::Storage).then_some("shows-storage"),
            self.has_panel().then_some("has-panel"),
            self.store.lab().rules().off().next().map(|_| "has-rule-off"),
            self.has_only_caption().then_some("caption-only"),
            screen.is_at_start_page().then_some("at-start"),
            screen.has_chart_as_timeline().then_some("chart-time"),
            screen.has_steady_writes().then_some("has-steady-writes"),
            screen.puts_text_first().then_some("text-first"),
            screen.puts_question_first().then_some("question-first"),
            self.has_lesson_layout().then_some("in-lesson"),
            self.has_slide_list_sheet().then_some("has-slide-sheet"),
            self.is_covered_by_slide_list().then_some("only-slide-list"),
            screen.source_layout().map(|_| "has-source"),
            screen.has_card_pane().then_some("has-card-pane"),
            (self.network_place == Some(NetworkPlace::UnderLogs))
                .then_some("has-network-under-logs"),
            self.store.pending.is_some().then_some("is-loading"),
        );
        classes!(of_state, Classes::from_iter(self.store.mode().style_classes()))
    }

    /// Returns the number of nodes that the style sheets make room for. It includes the nodes that
    /// start later in the run, so that the logs keep their height from step to step.
    fn lane_count(&self) -> usize {
        let drawn = self.diagram.lanes().map_or(0, |it| it.lanes.len());
        self.store.run.timeline.chronicle().nodes().count().max(drawn)
    }

    /// Returns whether a panel is open. An embedded card shows the selected message as one.
    fn has_panel(&self) -> bool {
        let (view, message) = (&self.store.view, self.store.selection.message);
        let is_in_card = self.offers.study.is_message_in_card && self.card.is_some();
        view.panel.is_some() || is_in_card && message.is_some() && !self.store.screen().shows_tabs()
    }

    /// Returns whether the narration is one caption, which leaves the room to the open tab.
    fn has_only_caption(&self) -> bool {
        self.store.run.tells_transitions() && self.narration.is_authored
    }

    /// Returns whether a card is below the logs although the page is not narrow.
    fn has_card_below(&self) -> bool {
        self.card.is_some() && self.offers.study.is_card_below
    }

    /// Renders a figure, or the presentation, embed or full layout.
    fn content(&self) -> Html {
        match self.offers.page.layout {
            _ if self.store.is_figure() => html! { <>{ self.notices() }{ for self.figure() }</> },
            PageLayout::TitleSlide => self.title_slide_alone(),
            PageLayout::Presentation => self.presentation(),
            PageLayout::Embed => self.embedded(),
            PageLayout::Full => html! {
                <>
                    { self.header() }
                    if self.store.view.panel == Some(Panel::Library) {
                        { self.library() }
                    } else {
                        { self.source_page().unwrap_or_else(|| self.bench()) }
                        if self.offers.time.has_bar { { self.redraw.part(Part::Timeline, self.footer()) } }
                    }
                </>
            },
        }
    }

    fn header(&self) -> Html {
        let store = self.store;
        let vm = view_model::page::header::header(store.scene(), &store.study, &store.view);
        let switch = self.switch_of_row();
        memo((self.props(vm), switch), |(props, switch)| header::header(props, switch.as_ref()))
    }

    /// Renders the logs and the side panel.
    fn bench(&self) -> Html {
        let title_slide = self.title_slide();
        let has_column = title_slide.is_none() || self.store.view.panel.is_some();
        html! {
            <div key="bench" class="bench">
                { self.scroll_reset() }
                { title_slide.unwrap_or_else(|| self.logs_section()) }
                if has_column { { self.redraw.part(Part::Text, self.side_column()) } }
            </div>
        }
    }

    /// Scrolls a narrow page back to the logs when the side panel changes, so that the effect of a
    /// button further down is visible.
    fn scroll_reset(&self) -> Html {
        let view = &self.store.view;
        if !self.offers.page.scrolls_to_changes {
            return html! {};
        }
        let subject = RevealTarget::SidePanel {
            panel: view.panel,
            is_told_by_marks: self.store.run.origin.telling.is_told_by_marks,
            is_start_page: view_model::page::start::start(
                self.store.scene(),
                self.store.screen(),
                &self.store.study,
                &self.store.saved_runs,
            )
            .is_some(),
        };
        html! { <Reveal {subject} /> }
    }

    fn disabled_rules_warning(&self) -> Html {
        let warning = view_model::menu::settings::disabled_rules_warning(self.store.scene());
        header::disabled_rules_warning(warning.as_deref(), self.locale)
    }

    fn impossible_logs_warning(&self) -> Html {
        let warning = view_model::menu::puzzle::warning(
            self.store.scene(),
            &self.store.study,
            &self.store.view,
        );
        warning.map_or_else(Html::default, |vm| puzzle::warning(vm, self.locale))
    }

    /// Returns the button that returns to the card of a lesson or a question.
    fn return_to_card(&self) -> Button {
        let label = self.store.text(keys::PRESENT_RETURN);
        Button::new("return-to-card", label, "", Study::ReturnToCard)
    }

    /// Renders that button while the run is away from a question of Predict.
    fn return_to_question(&self) -> Html {
        html! { if self.store.has_left_question() { <div class="card-return">{ self.return_to_card().primary(true).render(self.dispatch) }</div> } }
    }

    fn notices(&self) -> Html {
        let vm = view_model::page::notices::notices(self.store.scene(), &self.store.view);
        memo(self.props(vm), notices::notices)
    }

    /// Renders the selected node and its commands.
    fn node(&self) -> Html {
        memo(
            self.props(view_model::toolbar::node::node(self.store.scene(), self.store.screen())),
            node::node,
        )
    }

    /// Renders Undo, if the run accepts input.
    fn undo(&self) -> Html {
        let vm = view_model::toolbar::undo::undo(self.store);
        vm.map(|vm| memo(self.props(vm), undo::undo)).unwrap_or_default()
    }

    /// Renders the logs with the toolbar above them.
    fn logs_section(&self) -> Html {
        let has_toolbar = self.offers.actions.has_toolbar;
        let class = classes!("sheet", has_toolbar.then_some("has-toolbar"));
        html! {
            <section {class} aria-label={self.store.text(keys::APP_LOGS)}>
                if has_toolbar { { self.toolbar() } }
                { self.impossible_logs_warning() }
                { self.main_pane() }
                { self.node_actions() }
                { self.pane_under_diagram() }
            </section>
        }
    }

    /// Renders the actions for the selected node below the logs, unless a toolbar has them.
    /// The result is always one node, or Yew would rebuild the logs and they would lose the focus.
    fn node_actions(&self) -> Html {
        html! {
            if self.store.screen().shows_node_actions() {
                <div class="node-actions">{ self.node() }{ self.undo() }</div>
            }
        }
    }

    /// Returns whether the current lesson card is the task.
    fn is_on_goal_card(&self) -> bool {
        let lesson = self.store.study.lesson.as_ref();
        lesson.is_some_and(|lesson| lesson.is_on_goal_card())
    }

    /// Renders the row of the field that the card names.
    fn field_row(&self) -> Option<Html> {
        let vm =
            view_model::inspect::node_tree::field_row(self.store.scene(), self.store.screen())?;
        Some(memo(vm, field_row::field_row))
    }

    /// Renders the start page, if it is shown.
    fn start_page(&self) -> Option<Html> {
        if !self.offers.page.has_start_page {
            return None;
        }
        let store = self.store;
        let vm = view_model::page::start::start(
            store.scene(),
            store.screen(),
            &store.study,
            &store.saved_runs,
        )?;
        Some(start::page(&self.props(vm)))
    }

    fn is_etcd_view(&self) -> bool {
        self.store.screen().depth() == Depth::Etcd
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::action::Run;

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
            store.reduce(Run::ScriptLoaded { text: script.to_owned(), open_now: true });
            assert!(store.lab().is_script());
            while store.run.timeline.step() {
                let nodes = store.lab().nodes();
                let is_inconsistent = nodes.iter().any(|node| node.log.committed > node.log.last);
                if is_inconsistent || store.position().is_multiple_of(16) {
                    store.selection.node = nodes.first().map(|node| node.id);
                    store.selection.follower = nodes.last().map(|node| node.id);
                    for tab in model::store::base::prefs::Tab::ALL {
                        store.view.prefs.tabs.choose(tab);
                        let _ = render(
                            &store,
                            view_model::page::main_pane::main_pane(&store, store.view.sizes.logs),
                            Redraw::AtOnce,
                            &Callback::noop(),
                            &NodeRef::default(),
                            Callback::noop(),
                        );
                    }
                    view_model::share::text::describe_state(
                        store.scene(),
                        &store.study,
                        &store.view,
                    );
                }
            }
            assert!(store.run.timeline.len() > 100);
        }
    }
}
