//! Markdown for the exported picture, with its link and the text of its card.
use super::PICTURE_FILE;
use super::handout::{SlideTextVm, card_text};
use crate::store::Store;
use crate::view_model::lecture::{place, title_slide};
use crate::view_model::lesson::{Block, Inline, without_key_hints};
use crate::view_model::text::summary;

/// The characters that have a meaning inside a line of Markdown.
const SYNTAX: &str = "\\`*_[]>";
/// More of those, before which MkDocs would print a backslash.
const ENTITIES: &str = "<&|~$";

/// Returns the picture and its caption as links to `url`, followed by the text of the card. In a
/// lecture, they open the pictured slide. A title slide has no picture.
pub(super) fn markdown(store: &Store, url: &str) -> String {
    let url = &match (place(store), url.split_at(url.find('#').unwrap_or(url.len()))) {
        (Some(slide), (query, fragment)) => format!("{query}&slide={}{fragment}", slide.number),
        (None, _) => url.to_owned(),
    };
    if let Some(slide) = title_slide(store) {
        return link(&escape(&slide.heading), url);
    }
    let caption = escape(&summary(store));
    let mut parts = vec![link(&format!("![{caption}]({PICTURE_FILE})"), url), link(&caption, url)];
    parts.extend(card_text(store).iter().flat_map(card));
    parts.join("\n\n")
}

fn card(text: &SlideTextVm) -> Vec<String> {
    let mut parts = Vec::from_iter(text.body.iter().map(block));
    if !text.options.is_empty() {
        parts.push(list(true, text.options.iter().map(|option| escape(option))));
    }
    if let Some(answer) = &text.answer {
        parts.push(format!("**{}**", escape(&answer.verdict)));
        parts.extend(answer.explanation.iter().map(block));
    }
    parts
}

fn block(block: &Block) -> String {
    let line = |spans: &Vec<Inline>| String::from_iter(spans.iter().map(inline));
    match block {
        Block::Paragraph(spans) => line(spans),
        Block::List { numbered, items } => list(*numbered, items.iter().map(line)),
        Block::Code(code) => format!("```\n{}\n```", code.trim_end()),
    }
}

fn list(is_numbered: bool, items: impl Iterator<Item = String>) -> String {
    let item = |(number, text)| {
        if is_numbered { format!("{number}. {text}") } else { format!("- {text}") }
    };
    Vec::from_iter((1..).zip(items).map(item)).join("\n")
}

fn inline(span: &Inline) -> String {
    match span {
        Inline::Text(text) => escape(&without_key_hints(text)).replace('\n', "  \n"),
        Inline::Emphasis(text) => format!("*{}*", escape(text)),
        // Bold text keeps the backticks of the code in it.
        Inline::Strong(text) => format!("**{}**", escape(&text.replace('`', ""))),
        Inline::Code(text) if text.contains('`') => escape(text),
        Inline::Code(text) => format!("`{text}`"),
        Inline::Link { text, to } if to.contains("://") => link(&escape(text), to),
        // A relative link would lead nowhere from another site.
        Inline::Link { text, .. } => escape(text),
    }
}

fn link(markdown: &str, url: &str) -> String {
    format!("[{markdown}]({})", url.replace('(', "%28").replace(')', "%29"))
}

fn escape(text: &str) -> String {
    let mut escaped = String::new();
    for character in text.chars() {
        if ENTITIES.contains(character) {
            escaped.push_str(&format!("&#{};", u32::from(character)));
        } else {
            escaped.extend(SYNTAX.contains(character).then_some('\\'));
            escaped.push(character);
        }
    }
    escaped
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Lecture, Study};
    use crate::store::fixture::lesson_files;
    use crate::view_model::text::caption;

    #[test]
    fn a_lecture_links_to_the_pictured_slide() {
        for (slide, has_picture) in [(2, false), (3, true)] {
            let mut store = Store::with_options(&[("path", "lecture-1"), ("slide", "1")]);
            store.fetch_lecture_steps();
            store.reduce(Lecture::Show(slide - 1));
            let text = markdown(&store, "?path=a#l1.b");
            assert!(text.contains(&format!("](?path=a&slide={slide}#l1.b)")), "{text}");
            assert_eq!(text.contains(PICTURE_FILE), has_picture);
        }
    }

    #[test]
    fn a_card_has_its_text_and_its_options_but_gives_no_answer_away() {
        let mut store = Store::with_options(&[("path", "07:takes")]);
        store.reduce(Study::Start(Box::new(lesson_files("07-when-logs-disagree"))));
        let asked = markdown(&store, "url");
        for part in ["`prevLogIndex`", "**consistency check**", "\n\n1. ", "\n2. "] {
            assert!(asked.contains(part), "{part}: {asked}");
        }
        assert!(!caption(&store)[0].contains("Seed"));
        store.reduce(Study::ShowSolution);
        assert!(markdown(&store, "url").starts_with(&format!("{asked}\n\n**Answer: ")));
    }
}
