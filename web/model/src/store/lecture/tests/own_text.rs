//! What a slide says and shows, on screen and in the exports.
use super::*;
use crate::action::{Client, ShareFormat};
use crate::store::sizes::Size;
use crate::view_model::lecture::{TextBlock, title_slide};
use crate::view_model::log_diagram::context;
use crate::view_model::narration::narration;
use crate::view_model::rich_text::plain;
use crate::view_model::share::slides::{SpanStyle, title_picture};
use diagram::context::{Audience, Hover};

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

#[test]
fn a_cover_lists_every_heading_unless_it_has_its_own_text() {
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
fn consecutive_steps_have_their_explanations_and_one_layout() {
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
    let (mut shared, mut alone) = (Vec::new(), Vec::new());
    for (index, explanation) in explanations.iter().enumerate() {
        tab.act(Lecture::OpenSaved(1, index));
        let card = lesson::card(&tab.store).unwrap();
        let text = String::from_iter(card.own_text.iter().map(TextBlock::text));
        assert!(text.contains(explanation) && !card.is_caption, "{text} lacks {explanation}");
        let mut context = context(&tab.store);
        context.audience = Audience::Room;
        context.selection.hovered = Some(Hover::Cell { node: 1, index: 2 });
        for layouts in [&mut shared, &mut alone] {
            let vm = diagram::from_context(&context, Size::new(860.0, 720.0));
            layouts.push((vm.arrangement, vm.scale, vm.hovered_column));
            layouts.dedup();
            context.lesson.steps = None;
        }
    }
    assert!(shared.len() == 1 && alone.len() > 1, "{shared:?} {alone:?}");
    assert_ne!(shared[0].0.lane, diagram::LaneForm::Narrow);
}
