//! The panel behind `⋯`: this run, the look of the page, and links to the rarer panels.

use super::button::{Button, press};
use super::handlers::typed;
use super::picker::{Picker, picker};
use super::props::Props;
use super::segment::segment;
use crate::action::{Action, Dialog, Run, View};
use crate::i18n::Locale;
use crate::view_model::menu::MenuVm;
use yew::prelude::*;

/// Links that a wider page shows elsewhere.
const NARROW: [(&str, &str, &str, Dialog); 3] = [
    ("library-open", "header.learn", "E", Dialog::Library),
    ("sharing", "header.share", "U", Dialog::Share),
    ("pacing", "time.pace", "", Dialog::Pace),
];

/// Rarer panels and their keyboard shortcuts.
const PANELS: [(&str, &str, &str, Dialog); 8] = [
    ("settings", "menu.settings", "S", Dialog::Settings),
    ("compare", "menu.compare", "W", Dialog::Compare),
    ("requests", "menu.requests", "Q", Dialog::Requests),
    ("links", "menu.network", "N", Dialog::Network),
    ("script", "menu.script", "O", Dialog::Script),
    ("presenting", "menu.present", "V", Dialog::Present),
    ("marks-all", "menu.marks", "L", Dialog::Marks),
    ("keys", "menu.keys", "?", Dialog::Keys),
];

pub fn menu(props: &Props<MenuVm>) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let panel = |(name, key, hint, dialog): (&'static str, &str, &'static str, Dialog)| {
        html! {
            <li><button type="button" data-name={name} onclick={press(dispatch, View::Open(dialog))}>{ props.text(key) }<kbd aria-hidden="true">{ hint }</kbd></button></li>
        }
    };
    let narrow = NARROW.iter().filter(|_| !vm.depths.is_empty());
    let nodes = Picker {
        title: vm.nodes_fixed.clone(),
        disabled: vm.nodes_fixed.is_some(),
        ..Picker::new("nodes", props.text("menu.nodes_label"), &vm.nodes, dispatch)
    };
    html! {
        <section class="panel menu" data-name="menu-dialog" aria-label={props.text("menu.title")}>
            { props.head(props.text("menu.title")) }
            <h3>{ props.text("menu.run") }</h3>
            { picker(nodes) }
            { seed(vm.seed, props.locale, dispatch) }
            { picker(Picker::new("probe", props.text("menu.probe"), &vm.probes, dispatch)) }
            <div class="deeds">{ Button::new("fresh", props.text("menu.fresh"), "", Run::Fresh).draw(dispatch) }</div>
            <h3>{ props.text("menu.look") }</h3>
            if !vm.depths.is_empty() { { segment("depth", props.text("depth.label"), &vm.depths, dispatch) } }
            { picker(Picker::new("theme", props.text("menu.theme"), &vm.themes, dispatch)) }
            { segment("locale", props.text("menu.locale"), &vm.locales, dispatch) }
            <h3>{ props.text("menu.more") }</h3>
            <ul class="ways">{ for narrow.chain(&PANELS).copied().map(panel) }</ul>
        </section>
    }
}

fn seed(seed: u64, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let current = seed.to_string();
    let onchange = dispatch.reform(move |event| Run::SeedText(typed(&event, &current)).into());
    html! {
        <label class="picker" title={locale.text("menu.seed_title").into_owned()}>
            <span class="picker-label">{ locale.text("menu.seed").into_owned() }</span>
            <input data-name="seed" inputmode="numeric" autocomplete="off" spellcheck="false" size="6" value={seed.to_string()} {onchange} />
        </label>
    }
}
