//! The app's ARIA live region.

use model::view_model::page::announcement::{Announcer, Topics};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub topics: Topics,
}

/// Renders the latest news. It stays until there is more, so that nothing is read twice.
#[component]
pub(crate) fn LiveRegion(props: &Props) -> Html {
    let state = use_mut_ref(|| (Announcer::default(), String::new(), 0_usize));
    let (announcer, text, count) = &mut *state.borrow_mut();
    if let Some(news) = announcer.news(&props.topics) {
        *text = news;
        *count += 1;
    }
    // The key makes a new element, so that the same feedback on the next question is read too.
    html! { <p class="hidden" role="status" aria-live="polite" data-name="live"><span key={*count}>{ text.clone() }</span></p> }
}
