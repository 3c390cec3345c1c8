//! The drawing of a tab on a slide, a printed page or an exported picture.
use crate::components::inspect::inside::inside;
use crate::components::inspect::progress::states::state_diagram;
use crate::components::network::drawing::NetworkDiagram;
use model::i18n::Locale;
use model::view_model::lecture::drawing::SlideDrawingVm;
use yew::prelude::*;

pub(crate) fn slide_drawing(vm: &SlideDrawingVm, locale: Locale) -> Html {
    let drawing = match vm {
        SlideDrawingVm::States(vm) => state_diagram(vm, &Callback::noop()),
        SlideDrawingVm::Inside(vm) => inside(vm, locale, &Callback::noop()),
        SlideDrawingVm::Chart(vm) => crate::components::history::chart::drawing(vm),
        SlideDrawingVm::Network(vm) => {
            html! { <NetworkDiagram vm={vm.clone()} {locale} dispatch={Callback::noop()} /> }
        }
    };
    html! { <div class="slide-drawing">{ drawing }</div> }
}
