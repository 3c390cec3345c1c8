//! Markdown for the exported picture, with its link and the text of its card.
use super::PICTURE_FILE;
use super::handout::{SlideTextVm, card_text};
use crate::store::Store;
use crate::view_model::learn::lesson::Inline;
use crate::view_model::lecture;
use crate::view_model::lecture::place;
use crate::view_model::share::text::summary;
use activity::lecture::markdown::{Dialect, ListItem, TextBlock};

/// Returns Markdown in which the picture and its caption link to `url`, followed by the text of the
/// card. In a lecture, the links open the current slide. A title slide has no picture.
pub(super) fn markdown(store: &Store, url: &str) -> String {
    let url = &match (place(store), url.split_at(url.find('#').unwrap_or(url.len()))) {
        (Some(slide), (query, fragment)) => format!("{query}&slide={}{fragment}", slide.number),
        (None, _) => url.to_owned(),
    };
    if let Some(slide) = lecture::title_slide(store) {
        return followed_by(link(&escape(&slide.heading), url), &slide.text);
    }
    let caption = escape(&summary(store));
    let picture = link(&format!("![{caption}]({PICTURE_FILE})"), url);
    let text = card_text(store).map(card).unwrap_or_default();
    followed_by(format!("{picture}\n\n{}", link(&caption, url)), &text)
}

fn followed_by(links: String, text: &[TextBlock]) -> String {
    if text.is_empty() { links } else { links + "\n\n" + &Dialect::Export.write(text) }
}

fn card(text: SlideTextVm) -> Vec<TextBlock> {
    let mut blocks = text.body;
    if !text.options.is_empty() {
        let item = |option| ListItem::new(vec![Inline::Text(option)]);
        let items = text.options.into_iter().map(item).collect();
        blocks.push(TextBlock::List { start: Some(1), items });
    }
    if let Some(answer) = text.answer {
        blocks.push(TextBlock::Paragraph(vec![Inline::Strong(answer.verdict)]));
        blocks.extend(answer.explanation);
    }
    blocks
}

fn link(markdown: &str, url: &str) -> String {
    format!("[{markdown}]({})", url.replace('(', "%28").replace(')', "%29"))
}

fn escape(text: &str) -> String {
    Dialect::Export.escape(text)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Lecture, Study};
    use crate::store::fixture::lesson_files;
    use crate::view_model::share::text::caption;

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
