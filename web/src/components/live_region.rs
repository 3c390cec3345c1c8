//! The app's ARIA live region.

use model::view_model::announcement::{Announcer, Topics};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub topics: Topics,
}

/// Renders the latest news. It stays until there is more, so that nothing is read twice.
#[component]
pub(crate) fn LiveRegion(props: &Props) -> Html {
    let state = use_mut_ref(|| (Announcer::default(), String::new()));
    let (announcer, text) = &mut *state.borrow_mut();
    if let Some(news) = announcer.news(&props.topics) {
        *text = news;
    }
    html! { <p class="hidden" role="status" aria-live="polite" data-name="live">{ text.clone() }</p> }
}
