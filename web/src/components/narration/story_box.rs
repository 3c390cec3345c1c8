//! The narration in the side panel. It has a fixed height, so that nothing below it moves.

use crate::components::narration;
use crate::components::widgets::measured::keep_fitted;
use crate::components::widgets::rich_text::rich_text;
use model::action::Action;
use model::i18n::{Locale, keys};
use model::view_model::narration::{NarrationVm, Offer};
use model::view_model::page::start::NextVm;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use web_sys::{Element, HtmlElement};
use yew::prelude::*;

/// The parts to hide if the text is too long, least important first. Of the matches of one
/// selector, the last goes first.
const OPTIONAL_PARTS: [&str; 6] = [
    ".try, .next-input",
    ".scenario-caption",
    ".narration span + span",
    ".is-cause > span",
    "[data-name=why] > span",
    "[data-name=also] > span",
];

#[derive(Clone, PartialEq, Properties)]
pub(crate) struct Props {
    pub narration: Rc<NarrationVm>,
    pub offer: Option<Offer>,
    pub demonstrations: Option<NextVm>,
    pub locale: Locale,
    pub dispatch: Callback<Action>,
}

/// Renders as many whole sentences as fit. *More about this step* opens the rest over the tabs.
#[component]
pub(crate) fn StoryBox(props: &Props) -> Html {
    let (Props { narration: vm, locale, dispatch, .. }, story) = (props, use_node_ref());
    use_effect_with(props.clone(), {
        let story = story.clone();
        move |_| {
            let watchers = story.cast().and_then(|it| {
                keep_fitted(&[it], |story| {
                    fit(story);
                })
            });
            move || drop(watchers)
        }
    });
    let replaced = (!vm.parts.is_empty()).then_some(&vm.explanation);
    let more =
        replaced.into_iter().chain(&vm.more).chain([&vm.rules]).filter(|text| !text.is_empty());
    html! {
        <div class={classes!("story-box", props.demonstrations.is_some().then_some("has-demonstrations"))}>
            <div ref={story} class="story scrolls" role="group" aria-label={locale.get(keys::STORY_TITLE).into_owned()}>
                { narration::narration(vm, *locale, props.offer.is_none()) }
            </div>
            { for props.demonstrations.iter().map(|it| crate::components::page::start::next_buttons(it, dispatch)) }
            <div class="story-actions">
                { for props.offer.map(|offer| narration::offer(offer, *locale, dispatch)) }
                if let (None, Some(report)) = (props.offer, &vm.report) {
                    <a class="report" data-name="report" href={report.url} target="_blank" rel="noreferrer">{ report.label.clone() }</a>
                }
                <details class="story-more" data-name="more-of-step" onfocusout={|event| { close_if_left(&event); }}>
                    <summary>{ locale.get(keys::STORY_MORE).into_owned() }</summary>
                    <div class="story-more__sheet scrolls" tabindex="0">
                        <div class="story-more__rest" />
                        { for more.map(|text| html! { <p>{ rich_text(text) }</p> }) }
                    </div>
                </details>
            </div>
        </div>
    }
}

/// Hides parts until the rest fits, and repeats their paragraphs in the disclosure. Only the
/// browser knows how the lines wrap.
fn fit(story: &Element) -> Option<()> {
    let overflows = || story.scroll_height() > story.client_height();
    let disclosure = story.parent_element()?.query_selector(".story-more").ok()??;
    let rest = disclosure.query_selector(".story-more__rest").ok()??;
    rest.set_text_content(None);
    find_all(story, "[hidden]").iter().for_each(|part| part.set_hidden(false));

    let parts = OPTIONAL_PARTS.iter().flat_map(|it| find_all(story, it).into_iter().rev());
    for part in parts {
        if !overflows() {
            break;
        }
        part.set_hidden(true);
    }
    for paragraph in find_all(story, "p") {
        if paragraph.hidden() || !find_all(&paragraph, "[hidden]").is_empty() {
            let copy = story.owner_document()?.create_element("p").ok()?;
            copy.set_text_content(paragraph.text_content().as_deref());
            rest.append_child(&copy).ok()?;
        }
    }
    disclosure.unchecked_ref::<HtmlElement>().set_hidden(find_all(&disclosure, "p").is_empty());
    // An author's headline can be too long by itself, and the keyboard must then scroll it.
    story.unchecked_ref::<HtmlElement>().set_tab_index(if overflows() { 0 } else { -1 });
    Some(())
}

fn find_all(parent: &Element, selector: &str) -> Vec<HtmlElement> {
    let Ok(list) = parent.query_selector_all(selector) else {
        return Vec::new();
    };
    (0..list.length()).filter_map(|at| list.get(at)).map(JsCast::unchecked_into).collect()
}

/// The open disclosure must not cover the control that gets the focus.
fn close_if_left(event: &FocusEvent) -> Option<()> {
    let disclosure = event.target_dyn_into::<Element>()?.closest("details").ok()??;
    if !disclosure.contains(event.related_target()?.dyn_ref()) {
        disclosure.remove_attribute("open").ok()?;
    }
    Some(())
}
