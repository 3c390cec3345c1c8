//! The page header: the logo, the title of the open lesson or scenario, and navigation buttons.

use super::main_pane;
use super::notices::notices;
use crate::components::widgets::button::on_click;
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use crate::components::widgets::segmented_control::segmented_control;
use model::action::{Panel, Run, Study, View};
use model::i18n::{Key, Locale, keys};
use model::view_model::page::header::HeaderVm;
use model::view_model::page::main_pane::SwitchVm;
use std::rc::Rc;
use yew::prelude::*;

/// Renders the header.
pub(crate) fn header(props: &Props<HeaderVm>, switch: Option<&SwitchVm>) -> Html {
    let Props { vm, dispatch, .. } = props;
    let panel_button = |name: &'static str, key: Key, panel: Panel| {
        let is_open = vm.open_panel == Some(panel);
        let class = classes!("top", is_open.then_some("is-on"));
        let onclick = on_click(dispatch, View::Open(panel));
        html! { <button type="button" {class} data-name={name} aria-expanded={is_open.to_string()} {onclick}>{ props.text(key) }</button> }
    };
    let title_is_size = vm.nodes.iter().flat_map(|it| &it.choices).any(|it| it.selected);
    html! {
        <header class={classes!("header", switch.map(|_| "has-switch"))}>
            if vm.leads_to_site {
                <button type="button" class="logo" data-name="home-page" title={props.text(keys::HEADER_FRESH)} onclick={on_click(dispatch, Run::Reset)}>
                    { logo() }<span>{ props.text(keys::APP_NAME) }</span>
                </button>
            }
            <div class={classes!("run-name", vm.nodes.is_some().then_some("has-sizes"))}>
                <h1 class={classes!("name", title_is_size.then_some("is-size"))} data-name="name">{ vm.title.clone() }
                    if !vm.subtitle.is_empty() {
                        <small>{ " · " }{ vm.subtitle.clone() }</small>
                    }
                </h1>
                { node_count(props) }
            </div>
            { disabled_rules_warning(vm.disabled_rules_warning.as_deref(), props.locale) }
            { notices(&props.with_vm(&Rc::new(vm.notices.clone()))) }
            <nav aria-label={props.text(keys::HEADER_LABEL)}>
                if let Some(switch) = switch { { main_pane::switch(&props.with_vm(&Rc::new(switch.clone()))) } }
                { view_switch(props) }
                if vm.leads_to_site {
                    if let Some(leave) = vm.leave {
                        <button type="button" class="top" data-name="leave-lesson" onclick={on_click(dispatch, Study::Leave)}>{ props.text(leave) }</button>
                    } else {
                        { panel_button("learn", keys::HEADER_LEARN, Panel::Library) }
                    }
                    { panel_button("share", keys::HEADER_SHARE, Panel::Share) }
                }
                <button type="button" class="top" data-name="present" onclick={on_click(dispatch, View::TogglePresentation)}>{ props.text(keys::HEADER_PRESENT) }</button>
                <button type="button" class="top" data-name="language" lang={vm.other_locale.tag()} title={props.text(keys::HEADER_LANGUAGE)}
                    onclick={on_click(dispatch, View::Locale(vm.other_locale))}>{ vm.other_locale.name() }</button>
                <button type="button" class={classes!("top", "dots", (vm.open_panel == Some(Panel::Menu)).then_some("is-on"))} data-name="menu"
                    aria-label={props.text(keys::MENU_TITLE)} aria-expanded={(vm.open_panel == Some(Panel::Menu)).to_string()}
                    onclick={on_click(dispatch, View::Open(Panel::Menu))}>{ "⋯" }</button>
            </nav>
        </header>
    }
}

/// Renders the list that chooses the number of nodes, if there is one.
pub(crate) fn node_count(props: &Props<HeaderVm>) -> Html {
    let Some(vm) = &props.vm.nodes else { return html! {} };
    picker(Picker {
        is_label_hidden: true,
        placeholder: Some(vm.current.clone()),
        title: Some(props.text(keys::HEADER_NODES)),
        ..Picker::new("nodes", props.text(keys::MENU_NODES_LABEL), &vm.choices, &props.dispatch)
    })
}

/// Renders the switch between the Paper view and the etcd view, if there is one.
pub(crate) fn view_switch(props: &Props<HeaderVm>) -> Html {
    let (label, choices) = (props.text(keys::DEPTH_LABEL), &props.vm.view_choices);
    html! { if !choices.is_empty() { { segmented_control("depth", label, choices, &props.dispatch) } } }
}

/// Renders the warning that lists the disabled Raft rules, if there is one.
pub(crate) fn disabled_rules_warning(warning: Option<&str>, locale: Locale) -> Html {
    let title = locale.get(keys::SETTINGS_MODIFIED_TITLE).into_owned();
    warning.map_or_else(
        || html! {},
        |warning| html! { <strong class="modified" data-name="modified" {title}>{ warning }</strong> },
    )
}

fn logo() -> Html {
    html! {
        <svg width="20" height="20" aria-hidden="true">
            <circle cx="10" cy="4" r="3" fill="currentColor" /><circle cx="4" cy="15" r="3" /><circle cx="16" cy="15" r="3" />
            <path d="M8.6 6.6 5.3 12.4M11.4 6.6l3.3 5.8" />
        </svg>
    }
}
