//! The diagram of the main pane in an export, and the switch that chooses it on the screen.

use crate::components::log_diagram;
use crate::components::network::drawing::NetworkDiagram;
use crate::components::widgets::deferred::Redraw;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use crate::components::widgets::segmented_control::segmented_control;
use diagram::Marks;
use model::i18n::{Locale, keys};
use model::view_model::page::main_pane::{SwitchForm, SwitchVm};
use yew::prelude::*;

/// Renders a diagram that takes no input.
pub(crate) fn still(vm: &Marks, locale: Locale) -> Html {
    let dispatch = Callback::noop();
    match vm {
        Marks::Lanes(vm) => {
            log_diagram::pane(&Props { vm: vm.clone(), locale, dispatch }, None, Redraw::AtOnce)
        }
        Marks::Network(vm) => html! { <NetworkDiagram vm={vm.clone()} {locale} {dispatch} /> },
    }
}

pub(crate) fn switch(props: &Props<SwitchVm>) -> Html {
    let (label, choices) = (props.text(keys::DIAGRAM_LABEL), &props.vm.choices);
    match props.vm.form {
        SwitchForm::Buttons | SwitchForm::UnderMore => {
            segmented_control("diagram", label, choices, &props.dispatch)
        }
        SwitchForm::List => {
            let list = Picker::new("diagram", label, choices, &props.dispatch);
            picker(Picker { is_label_hidden: true, ..list })
        }
    }
}
