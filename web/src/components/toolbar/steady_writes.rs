//! The switches of the steady writes, the random faults and the timers, and *Skip 10 s*.

use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::picker::{Picker, picker};
use model::action::{Action, Command, Time};
use model::i18n::{Locale, keys};
use model::view_model::toolbar::steady_writes::SwitchesVm;
use yew::prelude::*;

fn rates(vm: &SwitchesVm, locale: Locale, dispatch: &Callback<Action>) -> Picker {
    let title = Some(locale.get(keys::LOAD_HELP).into_owned());
    Picker {
        title,
        ..Picker::new("load", locale.get(keys::LOAD_LABEL).into_owned(), &vm.rates, dispatch)
    }
}

/// Renders the rates for the toolbar, which has no room for their label.
pub(super) fn compact_rates(vm: &SwitchesVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    picker(Picker { is_label_hidden: true, ..rates(vm, locale, dispatch) })
}

pub(super) fn random_faults(vm: &SwitchesVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    html! {
        <button type="button" class="button random-faults" data-name="random-faults" aria-pressed={vm.has_random_faults.to_string()}
            title={locale.get(keys::LOAD_FAULTS_HELP).into_owned()} onclick={on_click(dispatch, Command::ToggleRandomFaults)}>
            { locale.get(keys::LOAD_FAULTS).into_owned() }
        </button>
    }
}

pub(crate) fn skip(label: String, dispatch: &Callback<Action>) -> Html {
    Button::new("skip-ahead", label, "", Time::Skip).render(dispatch)
}

pub(crate) fn switches(vm: &SwitchesVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    html! {
        <>
            { picker(rates(vm, locale, dispatch)) }{ random_faults(vm, locale, dispatch) }
            <button type="button" class="button random-faults" data-name="stop-timers" aria-pressed={vm.has_stopped_timers.to_string()}
                title={locale.get(keys::LOAD_STOP_TIMERS_HELP).into_owned()} onclick={on_click(dispatch, vm.toggle_timers.clone())}>
                { locale.get(keys::LOAD_STOP_TIMERS).into_owned() }
            </button>
        </>
    }
}
