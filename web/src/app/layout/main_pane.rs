//! The main pane with the chosen diagram, and the switch that chooses it.

use super::Layout;
use crate::components::inspect::inside;
use crate::components::log_diagram;
use crate::components::log_diagram::legend::{LegendLink, LinkVm};
use crate::components::log_diagram::marker_actions::MarkerActions;
use crate::components::network::drawing::NetworkDiagram;
use crate::components::page::main_pane;
use crate::components::share::figure::Figure;
use crate::components::widgets::deferred::Part;
use crate::components::widgets::focus::RevealLane;
use crate::components::widgets::measured::Measured;
use crate::components::widgets::memo::memo;
use diagram::{DiagramVm, Marks, Point, Scale};
use model::mode::SwitchForm;
use model::store::screen::sizes::MeasuredPane;
use model::view_model as vm;
use model::view_model::inspect::inside::InsideVm;
use model::view_model::inspect::progress::states::told_follower;
use model::view_model::page::main_pane::SwitchVm;
use std::rc::Rc;
use yew::prelude::*;

/// The place of the link to the legend in a diagram that has no ruler.
const LEGEND_IN_CORNER: Point = Point::new(6, 12);

impl Layout<'_> {
    pub(super) fn switch_under_more(&self) -> Option<SwitchVm> {
        vm::page::main_pane::switch(self.store).filter(|it| it.form == SwitchForm::UnderMore)
    }

    /// Returns the switch of the header, of a presentation's toolbar or of an embed's footer.
    pub(super) fn switch_of_row(&self) -> Option<SwitchVm> {
        let vm = vm::page::main_pane::switch(self.store);
        let mut vm = vm.filter(|it| it.form != SwitchForm::UnderMore)?;
        // The button of the chart needs the room.
        if vm.form == SwitchForm::Buttons && self.has_chart_toggle() {
            vm.form = SwitchForm::List;
        }
        Some(vm)
    }

    pub(super) fn switch(&self, vm: Option<SwitchVm>) -> Html {
        html! { if let Some(vm) = vm { { memo(self.props(vm), main_pane::switch) } } }
    }

    pub(super) fn figure(&self) -> Option<Html> {
        let vm = vm::share::figure::player(self.store)?;
        Some(html! { <Figure ..self.props(vm) /> })
    }

    pub(super) fn main_pane(&self) -> Html {
        let dispatch = self.dispatch.clone();
        if let Some(preview) = self.figure() {
            return html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane has-figure" scrolls=true {dispatch}>{ preview }</Measured>
            };
        }
        if let Some(vm) = self.inside_in_place_of_logs() {
            return html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane has-inside" scrolls={false} {dispatch}>
                    <div class="logs">{ memo(self.props(vm), inside::drawing) }</div>
                </Measured>
            };
        }
        match &self.diagram {
            Marks::Lanes(lanes) => html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane" scrolls={lanes.scrolls} {dispatch}>{ self.lanes(lanes) }</Measured>
            },
            Marks::Network(network) => html! {
                <Measured pane={MeasuredPane::Logs} class="logs-pane has-ring" scrolls={false} {dispatch}>
                    { self.redraw.part(Part::Network, html! { <NetworkDiagram ..self.shared_props(network) /> }) }
                    if self.offers.actions.has_legend_link { { self.legend_link(LEGEND_IN_CORNER, Scale::default()) } }
                </Measured>
            },
        }
    }

    fn lanes(&self, lanes: &Rc<DiagramVm>) -> Html {
        let props = (self.shared_props(lanes), vm::page::main_pane::focus(self.store), self.redraw);
        html! {
            <>
                { self.redraw.part(Part::State, memo(props, |(props, focus, redraw)| log_diagram::pane(props, focus.as_ref(), *redraw))) }
                if let Some(area) = lanes.legend_link { { self.legend_link(Point::new(area.x, area.centre().y), lanes.scale) } }
                if let Some(vm) = vm::network::messages::marker_actions(self.store, lanes) { <MarkerActions ..self.props(vm) /> }
                if lanes.scrolls { <RevealLane nodes={self.lanes_to_reveal(lanes)} height={self.store.view.sizes.logs.height} /> }
            </>
        }
    }

    fn legend_link(&self, start: Point, scale: Scale) -> Html {
        let hidden_count = vm::log_diagram::hidden_layer_count(self.store);
        html! { <LegendLink ..self.props(LinkVm { start, scale, hidden_count }) /> }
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
