//! A lecturer's own text, and the text of a printed page.
use crate::components::widgets::rich_text::styled;
use model::view_model::learn::lesson::Inline;
use model::view_model::lecture::{ListItem, TextBlock};
use yew::prelude::*;

pub(crate) fn slide_text(blocks: &[TextBlock]) -> Html {
    blocks.iter().map(block).collect()
}

fn block(block: &TextBlock) -> Html {
    let item = |it: &ListItem| {
        html! { <li data-sign={it.sign.map(String::from)}>{ line(&it.spans) }{ slide_text(&it.nested) }</li> }
    };
    match block {
        TextBlock::Paragraph(spans) => html! { <p>{ line(spans) }</p> },
        TextBlock::Code(code) => html! { <pre>{ code.clone() }</pre> },
        TextBlock::List { start, items } => {
            let last_number = start.map(|first| first + items.len() - 1);
            let class = last_number.is_some_and(|it| it > 9).then_some("has-long-numbers");
            let items: Html = items.iter().map(item).collect();
            match start {
                Some(start) => html! { <ol {class} start={start.to_string()}>{ items }</ol> },
                None => html! { <ul>{ items }</ul> },
            }
        }
    }
}

/// Hides no key hints, because a lecturer's `(C)` is not a key.
fn line(spans: &[Inline]) -> Html {
    spans.iter().map(|span| styled(span, |text| Html::from(text))).collect()
}
