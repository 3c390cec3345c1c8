//! The route of a message, from its queue to `Step`.

use crate::components::widgets::button::on_click;
use model::action::Action;
use model::i18n::{Locale, keys};
use model::view_model::network::route::{RouteVm, StopVm};
use yew::prelude::*;

pub(crate) fn route(stops: &RouteVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let stop = |StopVm { name, time, action }: &StopVm| {
        html! {
            <li>
                <button type="button" disabled={action.is_none()} onclick={action.clone().map(|action| on_click(dispatch, action))}>
                    <code>{ name.clone() }</code>{ " " }<span>{ time.clone() }</span>
                </button>
            </li>
        }
    };
    html! {
        <ol class="route" data-name="route" aria-label={locale.get(keys::ROUTE_LABEL).into_owned()}>{ for stops.iter().map(stop) }</ol>
    }
}
