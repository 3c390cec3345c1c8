//! The names of lectures and the texts of slides. The lecturer's text replaces the default text.
use super::saved::LectureId;
use super::stored_view::TabDrawing;
use super::{Lectures, OpenLecture};
use crate::i18n::{self, Locale, args, keys};
use crate::key_hints::slide_blocks;
use crate::store::base::scenarios::is_built_in_scenario;
use activity::lecture::markdown::{self, TextBlock};
use activity::lecture::{Slide, WordedSlide, Words};
use course::lesson::Card;

/// Returns the name of a saved lecture, or a default name based on its ID if it is unnamed.
pub(crate) fn saved_name(name: &str, id: LectureId, locale: Locale) -> String {
    match (name, id) {
        ("", 1) => locale.get(keys::LECTURE_MINE).into_owned(),
        ("", number) => locale.format(keys::LECTURE_MINE_NUMBERED, args![number]),
        _ => name.to_owned(),
    }
}

impl OpenLecture {
    pub(crate) fn words(&self, index: usize) -> &Words {
        &self.deck.slides[index].words
    }

    pub(crate) fn has_own_text(&self, index: usize) -> bool {
        self.words(index).text.as_ref().is_some_and(|text| !text.trim().is_empty())
    }

    /// Returns whether the slide has a column beside the diagram, and not only a caption below it.
    pub(crate) fn has_text_column(&self, index: usize) -> bool {
        self.has_own_text(index) || self.tab_drawing(index).is_some()
    }

    pub(crate) fn tab_drawing(&self, index: usize) -> Option<TabDrawing> {
        match self.slides().get(index)? {
            Slide::Step(_, mark) => TabDrawing::of(mark),
            _ => None,
        }
    }

    /// Returns the text that the lecturer has written for a slide, if any.
    pub(crate) fn own_text(&self, index: usize) -> Option<Vec<TextBlock>> {
        self.words(index).text.as_deref().map(markdown::read)
    }
}

impl Lectures {
    /// Returns the card of a slide, if its lesson has arrived.
    pub(crate) fn card(&self, slide: &Slide) -> Option<&Card> {
        let Slide::Card { lesson, name } = slide else {
            return None;
        };
        self.files.text(lesson)?.card(name)
    }

    /// Returns the heading of a slide. Until a card's lesson has arrived, uses the card's name.
    pub(crate) fn heading(
        &self,
        WordedSlide { slide, words }: &WordedSlide,
        locale: Locale,
    ) -> String {
        let heading = match slide {
            _ if !words.heading.is_empty() => words.heading.clone(),
            Slide::Title(title) => title.heading.clone(),
            Slide::Step(_, mark) => mark.caption.clone(),
            Slide::Card { name, .. } => self.card(slide).map_or(name, |card| &card.title).clone(),
            Slide::Source(step) => source_title(locale, &step.target),
            Slide::Missing(_) => locale.get(keys::LECTURE_MISSING).into_owned(),
        };
        if heading.is_empty() { locale.get(keys::LECTURE_UNTITLED).into_owned() } else { heading }
    }

    /// Returns a slide's default text, ignoring any text that the lecturer has written.
    pub(crate) fn original_text(&self, slide: &Slide) -> Vec<TextBlock> {
        match slide {
            // Only the summary of a built-in lecture has several lines, which are Markdown. A
            // single line stays plain text, as in earlier releases.
            Slide::Title(title) if title.line.contains('\n') => markdown::read(&title.line),
            Slide::Title(title) if !title.line.is_empty() => {
                vec![TextBlock::plain(title.line.clone())]
            }
            _ => self.card(slide).map_or_else(Vec::new, |card| slide_blocks(&card.body)),
        }
    }
}

/// Returns the title of a built-in scenario, or else the last part of a lesson's or script's URL.
fn source_title(locale: Locale, url: &str) -> String {
    let file = url.trim_end_matches('/').rsplit('/').next().unwrap_or(url);
    match file.trim_end_matches(".raft") {
        id if is_built_in_scenario(id) => i18n::scenario_title(locale, id),
        name => name.to_owned(),
    }
}
