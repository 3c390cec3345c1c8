//! The main pane with the chosen diagram, and the bar of the switch above it.

use super::Layout;
use crate::components::inspect::inside;
use crate::components::log_diagram;
use crate::components::log_diagram::legend::LegendLink;
use crate::components::log_diagram::marker_actions::MarkerActions;
use crate::components::network::drawing::NetworkDiagram;
use crate::components::page::main_pane;
use crate::components::widgets::deferred::Part;
use crate::components::widgets::focus::RevealLane;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::memo::memo;
use diagram::DiagramVm;
use model::store::screen::sizes::MeasuredPane;
use model::view_model as vm;
use model::view_model::inspect::inside::InsideVm;
use model::view_model::inspect::progress::states::told_follower;
use model::view_model::page::main_pane::MainPaneVm;
use std::rc::Rc;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the switch, unless a presentation has it in its toolbar. The result is always one
    /// node, or Yew would rebuild the diagram.
    pub(super) fn diagram_bar(&self) -> Html {
        html! {
            if self.has_diagram_bar() {
                <div class="diagram-bar">{ memo(self.props(vm::page::main_pane::switch(self.store)), main_pane::switch) }</div>
            }
        }
    }

    pub(super) fn has_diagram_bar(&self) -> bool {
        self.offers.actions.chooses_diagram && !self.offers.page.has_top_bar
    }

    pub(super) fn main_pane(&self) -> Html {
        let dispatch = self.dispatch.clone();
        if let Some(vm) = self.inside_in_place_of_logs() {
            return html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane has-inside" scrolls={false} {dispatch}>
                    <div class="logs">{ memo(self.props(vm), inside::drawing) }</div>
                </Measured>
            };
        }
        match &self.diagram {
            MainPaneVm::Lanes(lanes) => html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane" scrolls={lanes.scrolls} {dispatch}>{ self.lanes(lanes) }</Measured>
            },
            MainPaneVm::Network(network) => html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane has-ring" scrolls={false} {dispatch}>
                    { self.redraw.part(Part::Network, html! { <NetworkDiagram ..self.shared_props(network) /> }) }
                </Measured>
            },
        }
    }

    fn lanes(&self, lanes: &Rc<DiagramVm>) -> Html {
        let props = (self.shared_props(lanes), vm::page::main_pane::focus(self.store), self.redraw);
        html! {
            <>
                { self.redraw.part(Part::State, memo(props, |(props, focus, redraw)| log_diagram::pane(props, focus.as_ref(), *redraw))) }
                if let Some(area) = lanes.legend_link { <LegendLink ..self.props((area, lanes.scale)) /> }
                if let Some(vm) = vm::network::messages::marker_actions(self.store, lanes) { <MarkerActions ..self.props(vm) /> }
                if lanes.scrolls { <RevealLane nodes={self.lanes_to_reveal(lanes)} height={self.store.view.sizes.logs.height} /> }
            </>
        }
    }

    pub(super) fn inside_in_place_of_logs(&self) -> Option<InsideVm> {
        let store = self.store;
        vm::inspect::inside::in_place_of_logs(store.scene(), store.screen(), &store.playback)
    }

    /// Returns the nodes of the card, the follower of a caption, or else those of the sentence.
    fn lanes_to_reveal(&self, lanes: &DiagramVm) -> Vec<u64> {
        if self.card.is_some() {
            lanes.subjects.clone()
        } else if self.has_only_caption() {
            Vec::from_iter(told_follower(self.store.scene(), &self.store.selection))
        } else {
            self.narration.nodes.clone()
        }
    }
}
