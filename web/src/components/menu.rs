//! The menu panel (`⋯`), with links to the less common panels, the options of the current run, and
//! the appearance of the page.

pub(crate) mod puzzle;
pub(crate) mod script;
pub(crate) mod settings;
pub(crate) mod shortcuts;
pub(crate) mod trace;

use crate::components::playback::controls::predict_toggle;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::picker::{Picker, picker};
use crate::components::widgets::props::Props;
use crate::components::widgets::segmented_control::segmented_control;
use crate::components::widgets::typed_field::{Target, TypedField};
use model::action::{Action, Panel, Run, View};
use model::i18n::{Key, Locale, keys};
use model::view_model::menu::{MenuVm, manual_page};
use yew::prelude::*;

/// A link from the menu to another panel.
struct PanelLink {
    /// The `data-name` attribute.
    name: &'static str,
    label: Key,
    shortcut: &'static str,
    panel: Panel,
}

impl PanelLink {
    const fn new(name: &'static str, label: Key, shortcut: &'static str, panel: Panel) -> Self {
        Self { name, label, shortcut, panel }
    }
}

/// The links that a wider page shows elsewhere.
const NARROW_PAGE_LINKS: [PanelLink; 2] = [
    PanelLink::new("library-open", keys::HEADER_LEARN, "E", Panel::Library),
    PanelLink::new("sharing", keys::HEADER_SHARE, "U", Panel::Share),
];

/// The links to the less common panels.
const PANEL_LINKS: [PanelLink; 9] = [
    PanelLink::new("script", keys::MENU_SCRIPT, "O", Panel::Script),
    PanelLink::new("settings", keys::MENU_SETTINGS, "S", Panel::Settings),
    PanelLink::new("compare", keys::MENU_COMPARE, "W", Panel::Compare),
    PanelLink::new("requests", keys::MENU_REQUESTS, "Q", Panel::Requests),
    PanelLink::new("links", keys::MENU_NETWORK, "N", Panel::Network),
    PanelLink::new("pacing", keys::TIME_PACE, "", Panel::Playback),
    PanelLink::new("presenting", keys::MENU_PRESENT, "V", Panel::Present),
    PanelLink::new("marks-all", keys::MENU_MARKS, "L", Panel::Legend),
    PanelLink::new("keys", keys::MENU_KEYS, "?", Panel::Keys),
];

/// Renders the menu panel. `timeline` comes first, so that the logs are in view while it is used.
pub(crate) fn menu(props: &Props<MenuVm>, timeline: Html) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let panel = |link: &PanelLink| {
        html! {
            <li><button type="button" data-name={link.name} onclick={on_click(dispatch, View::Open(link.panel))}>{ props.text(link.label) }<kbd aria-hidden="true">{ link.shortcut }</kbd></button></li>
        }
    };
    let header_links = if vm.has_header_links { &NARROW_PAGE_LINKS[..] } else { &[] };
    let links = header_links.iter().chain(&PANEL_LINKS).filter(|link| vm.panels.has(link.panel));
    let body = html! {
        <>
            { timeline }
            <ul class="item-list menu-links">
                { for links.map(panel) }
                if vm.has_manual {
                    <li><a data-name="help" href={manual_page(props.locale, "index")}>{ props.text(keys::MENU_HELP) }</a></li>
                }
            </ul>
            <h3>{ props.text(keys::MENU_RUN) }</h3>
            { seed_field(vm.seed, props.locale, dispatch) }
            { picker(Picker::new("probe", props.text(keys::MENU_PROBE), &vm.probes, dispatch)) }
            <div class="deeds">
                { Button::new("fresh", props.text(keys::MENU_FRESH), "", Run::StartOver).render(dispatch) }
                { for vm.predicts.map(|is_on| predict_toggle(is_on, props.locale, dispatch)) }
            </div>
            <h3>{ props.text(keys::MENU_LOOK) }</h3>
            { picker(Picker::new("theme", props.text(keys::MENU_THEME), &vm.themes, dispatch)) }
            { segmented_control("locale", props.text(keys::MENU_LOCALE), &vm.locales, dispatch) }
        </>
    };
    props.panel("menu", "menu-dialog", keys::MENU_TITLE, body)
}

fn seed_field(seed: u64, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let field = TypedField {
        name: "seed".to_owned(),
        target: Target::Seed,
        value: seed.to_string(),
        placeholder: None,
        dispatch: dispatch.clone(),
    };
    html! {
        <label class="picker" title={locale.get(keys::MENU_SEED_TITLE).into_owned()}>
            <span class="picker-label">{ locale.get(keys::MENU_SEED).into_owned() }</span>
            { field.render() }
        </label>
    }
}
