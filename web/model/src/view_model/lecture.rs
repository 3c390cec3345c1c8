//! The slides of a lecture that are not lesson cards, and the names of all its slides.
pub mod list;

use super::lesson::CardVm;
use crate::i18n::{self, Locale, args, keys};
use crate::store::Store;
use crate::store::lecture::{OpenLecture, section};
use crate::store::lesson::StudyState;
use crate::store::setup::is_built_in_scenario;
use activity::lecture::Slide;

/// Maximum number of slides that a title slide lists.
const MAX_LISTED: usize = 14;

/// A title slide, or the placeholder of a slide that cannot be shown.
#[derive(Clone, Debug, PartialEq)]
pub struct TitleSlideVm {
    pub heading: String,
    /// The text under the heading, which can be empty.
    pub line: String,
    /// The slides of its section. If it has none, as in a summary, the sections of the lecture.
    pub entries: Vec<EntryVm>,
    /// Says how many further slides there are.
    pub more: Option<String>,
}

/// A slide in a list.
#[derive(Clone, Debug, PartialEq)]
pub struct EntryVm {
    /// Counted from 1.
    pub number: usize,
    pub title: String,
    pub is_question: bool,
}

/// The place of the current slide in its lecture.
#[derive(Clone, Debug, PartialEq)]
pub struct SlidePlaceVm {
    /// Counted from 1.
    pub number: usize,
    /// For example `29 of 65`.
    pub text: String,
    pub is_last: bool,
}

impl SlidePlaceVm {
    pub(crate) fn new(lecture: &OpenLecture, index: usize, locale: Locale) -> Self {
        let (at, all) = (index + 1, lecture.slides().len());
        let text = locale.format(keys::LESSON_STEP, args![at, all]);
        SlidePlaceVm { number: at, text, is_last: at == all }
    }
}

/// Returns the place of the slide on screen, if a lecture shows one.
pub fn place(store: &Store) -> Option<SlidePlaceVm> {
    let (lecture, index) = store.current_slide()?;
    Some(SlidePlaceVm::new(lecture, index, store.locale()))
}

/// Returns the name of the open lecture, or else a general one.
pub(crate) fn name(study: &StudyState, locale: Locale) -> String {
    match &study.lectures.open {
        Some(lecture) if !lecture.name.is_empty() => lecture.name.clone(),
        _ if study.lectures.is_mine_open() => locale.get(keys::LECTURE_MINE).into_owned(),
        _ => locale.get(keys::LECTURE_UNNAMED).into_owned(),
    }
}

/// Returns a slide with its title. A card whose lesson has not arrived has its name instead.
pub(crate) fn entry(store: &Store, lecture: &OpenLecture, index: usize) -> EntryVm {
    let mut is_question = false;
    let title = match &lecture.slides()[index] {
        Slide::Title(title) => title.heading.clone(),
        Slide::Step(_, mark) => mark.caption.clone(),
        Slide::Card { lesson, name } => {
            let card = store.study.lectures.files.text(lesson).and_then(|text| text.card(name));
            is_question = card.is_some_and(|card| !card.answers.is_empty());
            card.map_or(name, |card| &card.title).clone()
        }
        Slide::Source(step) => source_title(store.locale(), &step.target),
        Slide::Missing(_) => store.text(keys::LECTURE_MISSING),
    };
    EntryVm { number: index + 1, title, is_question }
}

/// Returns the title of a built-in scenario, or else the last part of a lesson's or script's URL.
fn source_title(locale: Locale, url: &str) -> String {
    let file = url.trim_end_matches('/').rsplit('/').next().unwrap_or(url);
    match file.trim_end_matches(".raft") {
        id if is_built_in_scenario(id) => i18n::scenario_title(locale, id),
        name => name.to_owned(),
    }
}

/// Builds the title slide or the placeholder on screen, if there is one.
pub fn title_slide(store: &Store) -> Option<TitleSlideVm> {
    let (lecture, index) = store.current_slide().filter(|_| store.study.shows_title_slide())?;
    Some(title_slide_at(store, lecture, index))
}

/// Builds the slide with this index as a title slide. Any other kind becomes a placeholder.
pub(crate) fn title_slide_at(store: &Store, lecture: &OpenLecture, index: usize) -> TitleSlideVm {
    let slides = lecture.slides();
    let Slide::Title(title) = &slides[index] else {
        let line = match &slides[index] {
            Slide::Missing(part) if part.starts_with('@') => store.text(keys::LECTURE_MISSING_OWN),
            Slide::Missing(part) => store.fill(keys::LECTURE_MISSING_CARD, args![part]),
            _ => entry(store, lecture, index).title,
        };
        let heading = store.text(keys::LECTURE_MISSING);
        return TitleSlideVm { heading, line, entries: Vec::new(), more: None };
    };
    let mut listed = Vec::from_iter(section(slides, index).skip(1));
    // The title of the card after a question usually states the answer.
    let is_question = |at: usize| entry(store, lecture, at).is_question;
    let is_card = |at: usize| matches!(slides[at], Slide::Card { .. });
    listed.retain(|at| !is_question(at - 1) || is_question(*at) || !is_card(*at));
    if listed.is_empty() {
        let starts_section =
            |at: &usize| matches!(slides[*at], Slide::Title(_)) && section(slides, *at).len() > 1;
        listed.extend((0..slides.len()).filter(starts_section));
    }
    let count = listed.len().saturating_sub(MAX_LISTED);
    TitleSlideVm {
        heading: title.heading.clone(),
        line: title.line.clone(),
        entries: listed.iter().take(MAX_LISTED).map(|at| entry(store, lecture, *at)).collect(),
        more: (count > 0).then(|| store.fill(keys::LECTURE_MORE, args![count])),
    }
}

/// Builds the card of a captioned step, if one is on screen.
pub(super) fn step_card(store: &Store) -> Option<CardVm> {
    let (lecture, index) = store.current_slide().filter(|_| store.screen().is_on_own_slide())?;
    let place = SlidePlaceVm::new(lecture, index, store.locale());
    let card = CardVm {
        lesson: name(&store.study, store.locale()),
        title: entry(store, lecture, index).title,
        is_caption: true,
        next: (!place.is_last).then(|| store.text(keys::LESSON_NEXT)),
        ..CardVm::default()
    };
    Some(card.numbered(place))
}
