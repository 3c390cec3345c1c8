//! The side panel: the narration or the lesson card on top, and the tabs or an open panel below.

use super::Layout;
use crate::components::history::History;
use crate::components::inspect::node_tree::NodeTree;
use crate::components::inspect::{calls, clients, events, inside, progress, quorum, safety, why};
use crate::components::learn::lesson::{LessonCard, goal_reminder};
use crate::components::menu::{script, trace};
use crate::components::narration::story_box::StoryBox;
use crate::components::network::messages;
use crate::components::page::splitter::Splitter;
use crate::components::page::tabs;
use crate::components::widgets::deferred::Part;
use crate::components::widgets::focus::{Reveal, RevealTarget};
use crate::components::widgets::memo::memo;
use model::action::Panel;
use model::i18n::keys;
use model::mode::{SourceLayout, Tabs};
use model::store::base::prefs::Tab;
use model::view_model as vm;
use model::view_model::inspect::calls::TreeSize;
use model::view_model::inspect::inside::Click;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the side panel with the handle that resizes it.
    pub(super) fn side_column(&self) -> Html {
        let view = &self.store.view;
        let content = match (self.panel(), &self.card) {
            (None, _) if self.store.screen().shows_why() => self.why().unwrap_or_default(),
            (None, Some(card)) => {
                let message = self.selected_message();
                html! {
                    <>
                        if message.is_none() || !self.offers.study.message_replaces_card { <LessonCard card={self.shared_props(card)} panel={self.card_insert()} /> }
                        { for message }
                        { self.pane_after_card() }
                    </>
                }
            }
            (Some(panel), Some(card)) if card.goal.is_some() && self.has_panel_with_actions() => {
                html! { <>{ goal_reminder(card) }{ panel }</> }
            }
            (Some(panel), _) => self.narration_above(panel),
            (None, None) => match self.start_page() {
                Some(start) => {
                    html! { <div class="scrolls">{ start }</div> }
                }
                None if self.offers.page.is_demonstrating => self.narration_above(Html::default()),
                None => self.narration_above(self.tabs()),
            },
        };
        let has_output = self.store.lab().is_script() && view.panel.is_none();
        html! {
            <div class={classes!("column", has_output.then_some("has-output"))}>
                if self.offers.page.has_splitter && !self.has_card_below() { <Splitter ..self.props(view.panel_width()) /> }
                { self.return_to_question() }
                { content }
            </div>
        }
    }

    /// Returns whether the open panel acts on the cluster, as a learner does to reach a goal.
    fn has_panel_with_actions(&self) -> bool {
        use Panel::{Links, Network, Node, Requests, Settings};
        matches!(self.store.view.panel, Some(Node | Network | Links | Requests | Settings))
    }

    /// Renders the narration, and `below` in a place that does not move.
    fn narration_above(&self, below: Html) -> Html {
        // The narration can foretell the answer to a question, and is not about a whole lecture.
        let needs_column = match self.store.view.panel {
            Some(Panel::Legend) => true,
            Some(Panel::Share) => vm::lecture::place(self.store).is_some(),
            panel => panel == Some(Panel::SlideList) || self.store.study.shows_title_slide(),
        };
        if self.offers.study.has_predict_card || needs_column {
            return below;
        }
        let has_tabs = self.store.view.panel.is_none();
        let demonstrations =
            if has_tabs { vm::page::start::next_buttons(self.store.scene()) } else { None };
        html! {
            <>
                <StoryBox narration={self.narration.clone()} offer={self.narration.offer} {demonstrations} locale={self.locale} dispatch={self.dispatch.clone()} />
                if has_tabs && self.has_output() {
                    <div class="story-output scrolls" tabindex="0" role="group" aria-label={self.store.text(keys::STORY_TITLE)}>{ self.output() }</div>
                }
                { below }
            </>
        }
    }

    /// Renders the Why panel, if it is open.
    pub(super) fn why(&self) -> Option<Html> {
        if !self.store.screen().shows_why() {
            return None;
        }
        let (scene, run) = (self.store.scene(), &self.store.run);
        let heading = vm::inspect::why::heading(scene, self.diagram.lanes().map(|it| &**it))?;
        let answer = run.panels.why.as_ref();
        let causes =
            answer.map(|it| memo(self.props(vm::inspect::why::why(scene, it)), why::causes));
        let subject = RevealTarget::Why(answer.map(|it| it.watch), run.panels.defined);
        Some(html! {
            <>
                if self.offers.page.scrolls_to_changes { <Reveal {subject} /> }
                <div key="why" class="why-pane scrolls">{ why::panel(&self.props(heading), causes) }</div>
            </>
        })
    }

    /// Renders the selected message, unless the tabs have it.
    pub(super) fn selected_message(&self) -> Option<Html> {
        if self.store.screen().shows_tabs() {
            return None;
        }
        let message = vm::network::messages::selected(
            self.store.scene(),
            &self.store.playback,
            &self.store.selection,
        )?;
        Some(html! { <>{ self.reveal() }{ memo(self.props(message), messages::selected) }</> })
    }

    /// Scrolls a narrow page to this place when a message is selected or an embed's tabs open,
    /// because either would otherwise happen below the fold.
    fn reveal(&self) -> Html {
        let (view, message) = (&self.store.view, self.store.selection.message);
        let is_wanted =
            self.offers.page.scrolls_to_changes && (message.is_some() || view.shows_embedded_tabs);
        html! { if is_wanted { <Reveal subject={RevealTarget::Message(message)} /> } }
    }

    /// Renders the tab list and the open tab.
    pub(super) fn tabs(&self) -> Html {
        let open = self.store.screen().tab();
        let list = vm::page::tabs::tabs(
            self.store.scene(),
            self.store.screen(),
            self.store.view.prefs.tabs,
        );
        let hides_list =
            !self.offers.page.has_source_tools && self.store.screen().source_layout().is_some();
        // The lists of one tab share their switch, which must keep the focus.
        let key = if self.is_plain_list(open) { open } else { open.listed() }.as_str();
        let is_own = |tab| key == Tab::as_str(tab);
        let class = classes!(
            "tab-panel",
            "scrolls",
            (open == Tab::Calls).then_some("has-calls"),
            is_own(Tab::History).then_some("has-history"),
            is_own(Tab::Network).then_some("has-network")
        );
        let label = list.tabs.iter().find(|tab| tab.is_open).map(|tab| tab.label.clone());
        html! {
            <div class="tabs">
                { self.reveal() }
                if !hides_list { { memo(self.props(list), tabs::tab_list) } }
                <div {key} {class} data-name="tab-panel" role="tabpanel" tabindex="0" aria-label={label}>
                    { memo(self.props(vm::page::tabs::summaries(self.store.scene(), open)), tabs::summaries) }
                    { self.redraw.part(Part::State, self.tab_content(open)) }
                    if open == Tab::Progress && vm::inspect::progress::offers_transitions(self.store.scene()) {
                        { progress::watch_button(self.locale, self.dispatch) }
                    }
                </div>
            </div>
        }
    }

    /// A card that asks for the requests or for a message gets only those.
    fn is_plain_list(&self, tab: Tab) -> bool {
        matches!(tab, Tab::Clients | Tab::Message) && self.offers.page.tabs == Tabs::OfCard
    }

    /// Renders the content of a tab.
    pub(super) fn tab_content(&self, tab: Tab) -> Html {
        let store = self.store;
        match tab {
            Tab::Calls => self.calls_tab(),
            Tab::Message if self.is_plain_list(tab) => memo(
                self.props(vm::network::messages::messages(
                    store.scene(),
                    &store.playback,
                    &store.selection,
                )),
                messages::panel,
            ),
            Tab::Network | Tab::Message => self.network_tab(tab),
            Tab::Progress => memo(
                self.props(vm::inspect::progress::progress(store.scene(), &store.selection)),
                progress::panel,
            ),
            Tab::Node => match vm::inspect::node_tree::node_tree(
                store.scene(),
                store.screen(),
                &store.playback,
                &store.selection,
                &store.view,
            ) {
                Some(node) => html! { <NodeTree ..self.props(node) /> },
                None => html! { <p class="note">{ store.text(keys::TAB_NO_NODE) }</p> },
            },
            Tab::Quorum => {
                memo(self.props(vm::inspect::quorum::quorum(store.scene())), quorum::panel)
            }
            Tab::Clients if self.is_plain_list(tab) => memo(
                self.props(vm::inspect::clients::requests(
                    store.scene(),
                    &store.selection,
                    &store.client,
                )),
                clients::list,
            ),
            Tab::History | Tab::Clients | Tab::Chart => {
                let mut history =
                    vm::history::history(store.scene(), tab, store.playback.is_playing_on());
                history.chart =
                    (tab == Tab::Chart).then(|| vm::history::chart::chart(store).into());
                html! { <History ..self.props(history) /> }
            }
            Tab::Safety => {
                memo(self.props(vm::inspect::safety::checks(store.scene())), safety::checks)
            }
        }
    }

    /// Renders the drawing of the Node tab without its fields.
    pub(super) fn inside_drawing(&self) -> Html {
        let store = self.store;
        let drawing = vm::inspect::inside::of_inspected_node(
            store.scene(),
            store.screen(),
            &store.playback,
            Click::Nothing,
        );
        drawing.map(|vm| memo(self.props(vm), inside::drawing)).unwrap_or_default()
    }

    /// Renders the calls of the step, or its events if it has none.
    fn calls_tab(&self) -> Html {
        let (scene, playback) = (self.store.scene(), &self.store.playback);
        let size = match self.store.screen().source_layout() {
            Some(SourceLayout::Columns | SourceLayout::Below) => TreeSize::Full,
            Some(SourceLayout::Page) | None => TreeSize::Summary,
        };
        let calls = vm::inspect::calls::calls(scene, playback, size);
        // Nobody can read the events of steps that pass this quickly.
        let has_events = calls.is_empty() && !playback.is_playing_freely(scene.run);
        html! {
            <>
                if has_events { { memo(self.props(vm::inspect::events::details(scene)), events::details) } }
                { memo(self.props(calls), calls::calls) }
                if size == TreeSize::Summary && self.store.screen().offers_why() {
                    <p class="note why-hint">{ self.store.text(keys::WHY_HINT) }</p>
                }
                if size == TreeSize::Summary && self.is_etcd_view() && !self.has_output() { { self.output() } }
            </>
        }
    }

    /// Returns whether the run is an etcd test script or a trace. Their output is as important as
    /// the narration, whereas that of a scenario belongs in the Calls tab.
    fn has_output(&self) -> bool {
        self.store.lab().is_script() || self.store.lab().recording().is_some()
    }

    /// Renders the output of the script and the trace panel, if there are any.
    fn output(&self) -> Html {
        html! {
            <>
                if let Some(output) = vm::menu::script::output(self.store.scene()) {
                    { memo(self.props(output), script::output) }
                }
                if let Some(trace) = vm::menu::trace::trace(self.store.scene()) {
                    { memo(self.props(trace), trace::panel) }
                }
            </>
        }
    }
}
