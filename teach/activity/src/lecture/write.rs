//! Turns slides into the link of their lecture.
use super::{Contents, Deck, Item, LectureLink, LectureLinkError, Lessons, SLIDE_LIMIT, Slide};
use crate::path::PathStep;

/// Refers to no item, because those are counted from 1.
const NO_ITEM: &str = "@0";

impl Deck {
    /// Returns the link of the lecture, which might not [fit a URL](LectureLink::fits_url).
    ///
    /// # Errors
    /// Fails if the lecture has too many slides.
    pub fn write(&self, lessons: &dyn Lessons) -> Result<LectureLink, LectureLinkError> {
        let slides = Vec::from_iter(self.slides.iter().map(|it| it.slide.clone()));
        let writer = Writer::new(&slides, lessons);
        let path = join(writer.parts.iter());
        if slides.len() > SLIDE_LIMIT {
            return Err(LectureLinkError::TooLong);
        }
        let contents =
            Contents { name: self.name.clone(), items: writer.items, words: self.stored_words() };
        Ok(contents.to_link(path))
    }
}

/// Returns the path of the lessons and scripts among `slides`, and the step of each slide.
pub(super) fn steps(slides: &[Slide], lessons: &dyn Lessons) -> (String, Vec<Option<usize>>) {
    let writer = Writer::new(slides, lessons);
    (join(writer.parts.iter().filter(|part| part.is_step)), writer.steps)
}

fn join<'a>(parts: impl Iterator<Item = &'a Part>) -> String {
    Vec::from_iter(parts.map(|part| part.step.to_string())).join(",")
}

/// A part of the path.
struct Part {
    step: PathStep,
    /// Whether it opens a lesson or a script, as opposed to an item or a placeholder.
    is_step: bool,
    /// The index of its last card or mark, if a later one can join it.
    last: Option<usize>,
}

#[derive(Default)]
struct Writer {
    parts: Vec<Part>,
    items: Vec<Item>,
    steps: Vec<Option<usize>>,
}

impl Writer {
    fn new(slides: &[Slide], lessons: &dyn Lessons) -> Self {
        let mut writer = Writer::default();
        for slide in slides {
            writer.add(slide, lessons);
            let step_count = writer.parts.iter().filter(|part| part.is_step).count();
            let is_step = writer.parts.last().is_some_and(|part| part.is_step);
            writer.steps.push(is_step.then(|| step_count - 1));
        }
        writer
    }

    fn add(&mut self, slide: &Slide, lessons: &dyn Lessons) {
        match slide {
            Slide::Title(title) => {
                self.items.push(Item::Title(title.clone()));
                self.add_whole(format!("@{}", self.items.len()), false);
            }
            Slide::Card { lesson, name } => {
                let index = lessons.cards(lesson).and_then(|it| it.iter().position(|c| c == name));
                self.add_member(lesson, name, index, true);
            }
            Slide::Step(run, mark) => {
                let is_run = |item: &Item| matches!(item, Item::Run(other, _) if other == run);
                let index = self.items.iter().position(is_run).unwrap_or_else(|| {
                    self.items.push(Item::Run(run.clone(), Vec::new()));
                    self.items.len() - 1
                });
                if let Item::Run(_, marks) = &mut self.items[index] {
                    marks.push(mark.clone());
                    let (target, number) = (format!("@{}", index + 1), marks.len());
                    self.add_member(&target, &number.to_string(), Some(number), false);
                }
            }
            Slide::Source(step) => self.add_whole(step.to_string(), true),
            // The items are numbered again, so the old number could refer to another one.
            Slide::Missing(part) if part.starts_with('@') => self.add_whole(NO_ITEM.into(), false),
            Slide::Missing(part) => self.add_whole(part.clone(), false),
        }
    }

    fn add_whole(&mut self, target: String, is_step: bool) {
        self.parts.push(Part { step: PathStep { target, cards: Vec::new() }, is_step, last: None });
    }

    /// Adds a card or a mark. It joins the last part only if it comes later in the same lesson or
    /// run, because a step shows its cards in the order of their lesson.
    fn add_member(&mut self, target: &str, name: &str, index: Option<usize>, is_step: bool) {
        let precedes = |part: &&mut Part| {
            part.step.target == target && part.last.is_some() && part.last < index
        };
        let Some(part) = self.parts.last_mut().filter(precedes) else {
            let step = PathStep { target: target.to_owned(), cards: vec![name.to_owned()] };
            return self.parts.push(Part { step, is_step, last: index });
        };
        let is_adjacent = part.last.map(|last| last + 1) == index;
        match part.step.cards.last_mut().filter(|_| is_adjacent) {
            Some(range) => {
                let first = range.split_once("..").map_or(range.as_str(), |(first, _)| first);
                *range = format!("{first}..{name}");
            }
            None => part.step.cards.push(name.to_owned()),
        }
        part.last = index;
    }
}
