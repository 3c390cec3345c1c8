//! The notices.
use crate::components::widgets::button::on_click;
use crate::components::widgets::rich_text::with_languages;
use model::action::View;
use model::i18n::keys;
use model::view_model::page::notices::NoticeVm;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<Vec<NoticeVm>>;

/// Renders the notices, each with a button that dismisses it.
pub(crate) fn notices(props: &Props) -> Html {
    html! {
        <div class="notices" role="status" aria-label={props.text(keys::NOTICE_LABEL)}>
            { for props.vm.iter().map(|notice| self::notice(notice, props)) }
        </div>
    }
}

fn notice(notice: &NoticeVm, props: &Props) -> Html {
    let id = notice.id;
    let dismiss = on_click(&props.dispatch, View::Dismiss(id));
    html! {
        <div class="notice" key={id} data-name="notice">
            <span>{ with_languages(props.locale, &notice.text) }</span>
            for (name, (label, action)) in ["offer", "second-offer"].into_iter().zip(&notice.offers) {
                <button type="button" class="button" data-name={name} onclick={on_click(&props.dispatch, action.clone())}>{ label.clone() }</button>
            }
            <button type="button" class="button dismiss" aria-label={props.text(keys::NOTICE_DISMISS)} onclick={dismiss}>{ "×" }</button>
        </div>
    }
}
