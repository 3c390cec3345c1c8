//! Tests the text and layout of slides, on screen and in the exports.
use super::*;
use crate::action::{Client, ShareFormat};
use crate::slide_export::{Advance, Slides};
use crate::store::screen::slides::Output;
use crate::view_model::lecture::TextBlock;
use crate::view_model::lecture::title_slide;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use crate::view_model::share::handout::PageContent;
use crate::view_model::share::slides::{SpanStyle, title_picture};
use test_support::sweep;

#[test]
fn a_text_slide_is_the_same_in_a_picture_and_in_markdown() {
    let mut tab = composed(&Browser::default());
    write(&mut tab, 0, TextField::Text, "4. **Commit** (C)\n  - 2*f and 2*RTT\nplain");
    let lines = title_picture(&tab.store, 1, &title_slide(&tab.store).unwrap()).caption_lines;
    assert_eq!(
        Vec::from_iter(lines[1..].iter().map(|it| (&*it.text, it.indent > 0))),
        [("4. Commit (C)", false), ("• 2*f and 2*RTT", true), ("plain", false)]
    );
    assert_eq!(lines[1].spans[1], (SpanStyle::Strong, "Commit".to_owned()));
    let mut snippets = share::snippets(&tab.store).unwrap().into_iter();
    let (_, text) = snippets.find(|it| it.0 == ShareFormat::Markdown).unwrap();
    assert!(text.ends_with("\n\n4. **Commit** (C)\n    - 2\\*f and 2\\*RTT\n\nplain"), "{text}");
}

/// Returns a few lines that resemble Markdown. Each word is `word` followed by a unique letter.
fn random_text(rng: &mut Prng) -> String {
    const INDENTS: &[&str] = &["", "", "", " ", "    ", "\t", "\u{3000}"];
    const STARTS: &[&str] = &[
        "", "", "- ", "+ ", "* ", "1. ", "2. ", "1) ", "01. ", "1)\t", "# ", "> ", "| ", "--- ",
        "``` ", "~~~ ", "```` ", "[a]: ",
    ];
    const GAPS: &[&str] =
        &[" ", "  ", " *", "** ", " _", " `", " [", "](x) ", " <", "> ", " \\", " &", "; ", " 和"];
    const ENDS: &[&str] = &["\n", "\n", "\n", "\n\n", "\r\n", "\r", "\\\n", "\n```\n", "\n-\n"];
    let mut pick = |all: &[&'static str]| all[rng.below(all.len() as u64) as usize];
    let line = |[a, b]: [char; 2]| {
        let [indent, start, gap, end] = [INDENTS, STARTS, GAPS, ENDS].map(&mut pick);
        format!("{indent}{start}word{a} {gap}word{b}{end}")
    };
    [['A', 'B'], ['C', 'D'], ['E', 'F'], ['G', 'H']].map(line).concat()
}

fn words_in(text: &str) -> String {
    text.split("word").skip(1).filter_map(|rest| rest.chars().next()).collect()
}

/// Returns the only slide's text in four forms: on screen, as Markdown, as an image and in print.
fn shown_and_exported(store: &mut Store) -> [String; 4] {
    let text = |blocks: &[TextBlock]| String::from_iter(blocks.iter().map(TextBlock::text));
    let shown = title_slide(store).map(|it| it.text);
    let shown = shown.unwrap_or_else(|| lesson::card(store).unwrap().own_text);
    let mut snippets = share::snippets(store).unwrap().into_iter();
    let (_, markdown) = snippets.find(|it| it.0 == ShareFormat::Markdown).unwrap();
    let [picture, page] = [Output::Archive, Output::Print].map(|output| {
        store.view.slides.output = output;
        match Slides::new(store).unwrap().advance() {
            Advance::Picture(it) => it.caption_lines.into_iter().map(|it| it.text).collect(),
            Advance::Page(page) => match &page.content {
                PageContent::Title(slide) => text(&slide.text),
                PageContent::Step { text: slide, .. } | PageContent::Inside { text: slide, .. } => {
                    text(&slide.body)
                }
            },
            other => panic!("{other:?}"),
        }
    });
    // The links before the text contain the lecture in an encoded form.
    let markdown = markdown.rsplit("#l1.").next().unwrap().split_once('\n').unwrap_or_default().1;
    [text(&shown), markdown.to_owned(), picture, page]
}

#[test]
fn every_typed_word_is_shown_and_exported() {
    let mut tabs = [true, false].map(|is_title| {
        let mut tab = open(&Browser::default(), "nodes=1");
        tab.act(ADD);
        tab.act(Lecture::OpenSaved(1, 0));
        if is_title {
            edit(&mut tab, SlideEdit::AddTitle);
            edit(&mut tab, SlideEdit::Remove(1));
        }
        tab
    });
    let known = [
        "wordA:\n1) wordB\n2) wordC",
        "wordA:\n01. wordB",
        "``` wordA wordB\nwordC\n``` wordD",
        "\u{3000}wordA\n\u{3000}```\nwordB",
    ];
    let known = known.into_iter().flat_map(|text| [text.to_owned(), text.to_owned()]);
    let random = sweep::seeds(400).map(|seed| random_text(&mut Prng::new(seed)));
    for (at, typed) in known.chain(random).enumerate() {
        let tab = &mut tabs[at % 2];
        write(tab, 0, TextField::Text, &typed);
        for text in shown_and_exported(&mut tab.store) {
            assert_eq!(words_in(&text), words_in(&typed), "{typed:?} became {text:?}");
        }
    }
}

#[test]
fn a_title_slide_lists_the_following_headings_unless_it_has_its_own_text() {
    let mut tab = open(&Browser::default(), "path=02:start..back");
    edit(&mut tab, SlideEdit::AddTitle);
    let listed = title_slide(&tab.store).unwrap().entries.into_iter().map(|it| it.title);
    assert_eq!(Vec::from_iter(listed), titles(&tab)[1..]);
    write(&mut tab, 0, TextField::Text, "Week 5");
    assert_eq!(title_slide(&tab.store).unwrap().entries, []);
}

#[test]
fn a_prepared_summary_is_a_list() {
    let mut tab = open(&Browser::default(), "present&path=lecture-3");
    tab.act(Time::End);
    let slide = title_slide(&tab.store).unwrap();
    assert!(matches!(slide.text[..], [TextBlock::List { .. }]) && slide.entries.is_empty());
}

#[test]
fn a_lecture_without_questions_has_no_score() {
    let tab = open(&Browser::default(), "path=01:start");
    assert_eq!(lesson::card(&tab.store).unwrap().score, None);
}

#[test]
fn an_added_step_has_its_explanation_in_a_column() {
    let mut tab = open(&Browser::default(), "nodes=3");
    let mut explanations = Vec::new();
    for _ in 0..9 {
        tab.act(Client::ProposeDraft);
        tab.act(Time::Step);
        let store = &tab.store;
        let shown = narration(store.scene(), store.screen(), &store.playback, &store.selection);
        explanations.push(plain(&shown.explanation));
        tab.act(ADD);
    }
    assert!(explanations.iter().any(|it| !it.is_empty()));
    for (index, explanation) in explanations.iter().enumerate() {
        tab.act(Lecture::OpenSaved(1, index));
        let card = lesson::card(&tab.store).unwrap();
        let text = String::from_iter(card.own_text.iter().map(TextBlock::text));
        assert!(text.contains(explanation), "{text} lacks {explanation}");
        assert_eq!(card.is_caption, text.is_empty());
    }
}
