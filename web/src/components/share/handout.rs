//! The printed pages of a lecture.
use crate::components::inspect::inside::inside;
use crate::components::lecture::slide_drawing::slide_drawing;
use crate::components::lecture::slide_text::slide_text;
use crate::components::lecture::title_slide;
use crate::components::page::main_pane;
use model::i18n::Locale;
use model::view_model::share::handout::{PageContent, PageVm, SlideTextVm};
use yew::prelude::*;

/// Renders a page under a root element of its own, so that the layout of the app does not affect
/// it.
pub(crate) fn page(vm: &PageVm) -> Html {
    let (class, content) = match &vm.content {
        PageContent::Title(slide) => {
            let content = title_slide::content(slide, vm.locale, NodeRef::default());
            (None, html! { <div class="title-slide__page">{ content }</div> })
        }
        PageContent::Inside { text, drawing } => (
            Some("etcd-view"),
            step(text, vm.locale, inside(drawing, vm.locale, &Callback::noop())),
        ),
        PageContent::Step { text, diagram, is_etcd_view } => (
            is_etcd_view.then_some("etcd-view"),
            step(text, vm.locale, main_pane::still(diagram, vm.locale)),
        ),
    };
    html! {
        <div class={classes!("raftglass", "presenting", class)} data-theme="light" lang={vm.locale.lang()}>
            <section class="handout-page">
                { content }
                <footer>
                    <span>{ vm.footer.clone() }</span><a href={(!vm.url.is_empty()).then(|| vm.url.clone())}>{ vm.link_text.clone() }</a><b>{ vm.place.text.clone() }</b>
                </footer>
            </section>
        </div>
    }
}

fn step(text: &SlideTextVm, locale: Locale, logs: Html) -> Html {
    html! {
        <div class={classes!("handout-page__body", (!text.has_body()).then_some("is-caption"))}>
            <div class="handout-page__text">
                <h2>{ text.title.clone() }</h2>
                if let Some(warning) = &text.warning { <p><strong>{ warning.clone() }</strong></p> }
                { slide_text(&text.body) }
                { for text.drawing.iter().map(|drawing| slide_drawing(drawing, locale)) }
                if !text.options.is_empty() {
                    <ol class="handout-page__options">{ for text.options.iter().map(|option| html! { <li>{ option.clone() }</li> }) }</ol>
                }
                if let Some(answer) = &text.answer {
                    <div class="handout-page__answer"><p><strong>{ answer.verdict.clone() }</strong></p>{ slide_text(&answer.explanation) }</div>
                }
            </div>
            <div class="handout-page__logs">{ logs }</div>
        </div>
    }
}
