//! Renders narration text with its emphasis, values and keyboard keys.

use model::view_model::rich_text::Segment;
use yew::prelude::*;

/// Renders each segment as plain text, `<b>`, `<code>` or `<kbd>`.
pub(crate) fn rich_text(segments: &[Segment]) -> Html {
    let segment = |segment: &Segment| match segment {
        Segment::Plain(text) => html! { { text.clone() } },
        Segment::Strong(text) => html! { <b>{ text.clone() }</b> },
        Segment::Code(text) => html! { <code>{ text.clone() }</code> },
        Segment::Key(text) => html! { <kbd>{ text.clone() }</kbd> },
    };
    segments.iter().map(segment).collect()
}
