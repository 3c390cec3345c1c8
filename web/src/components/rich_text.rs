//! Renders narration text with its emphasis, values and keyboard keys.

use crate::view_model::prose::Piece;
use yew::prelude::*;

/// Renders each segment as plain text, `<b>`, `<code>` or `<kbd>`.
pub(crate) fn rich_text(segments: &[Piece]) -> Html {
    let segment = |segment: &Piece| match segment {
        Piece::Plain(text) => html! { { text.clone() } },
        Piece::Strong(text) => html! { <b>{ text.clone() }</b> },
        Piece::Code(text) => html! { <code>{ text.clone() }</code> },
        Piece::Key(text) => html! { <kbd>{ text.clone() }</kbd> },
    };
    segments.iter().map(segment).collect()
}
