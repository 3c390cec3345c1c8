//! Lectures: paths that are numbered throughout, and that can have slides of their own.
//!
//! A lecture's link is `?path=@1,02-an-election:start..back,@2:1..5#l1.…`. Lesson cards are named
//! in the path. `@1` and `@2` are the [`Item`]s in the fragment.
mod deck;
mod link;
pub mod markdown;
#[cfg(test)]
mod tests;
mod words;
mod write;

pub use deck::{Deck, WordedSlide};
pub use link::{Contents, LectureLink, LectureLinkError};
pub use words::{StoredWords, Words};

use crate::path::{self, PathStep};
use std::rc::Rc;

/// Maximum number of slides in a lecture.
pub(crate) const SLIDE_LIMIT: usize = 1_000;

/// One slide of a lecture.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Slide {
    /// Starts a section.
    Title(Title),
    /// A lesson card.
    Card {
        /// The ID of a built-in lesson, or the URL of a custom one.
        lesson: String,
        /// The card's current name.
        name: String,
    },
    /// A captioned step of a run.
    Step(Rc<Run>, Mark),
    /// A path step whose cards are not known: a script, or a lesson that has not been fetched.
    Source(PathStep),
    /// Keeps the number of a slide that cannot be found. It has the part of the path that names it.
    Missing(String),
}

/// The text of a title slide.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Title {
    /// The name of the section.
    pub heading: String,
    /// The text under the heading, which can be empty.
    pub line: String,
}

/// A run of which a lecture shows some steps.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Run {
    /// The script that reproduces it.
    pub script: String,
    /// The number of the simulator version that recorded it.
    pub simulator: u64,
    /// Whether it is shown in the etcd view instead of the Paper view.
    pub is_etcd_view: bool,
}

/// A captioned position in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mark {
    /// The number of inputs up to the step.
    pub position: usize,
    /// Plain text.
    pub caption: String,
    /// What the diagram showed when the step was added, in parts that the web app reads. Without
    /// any, the diagram sums up the steps since the previous mark.
    pub picture: Vec<String>,
}

/// What a part such as `@1` refers to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Item {
    /// A title slide.
    Title(Title),
    /// A run and its marks, which a path selects by their numbers, counted from 1.
    Run(Rc<Run>, Vec<Mark>),
}

/// The lessons that a lecture can refer to.
pub trait Lessons {
    /// Returns the ID of the built-in lesson or challenge with an ID or a two-digit number.
    fn built_in(&self, name: &str) -> Option<&'static str>;
    /// Returns the names of the cards of a lesson, given its ID or its URL.
    fn cards(&self, target: &str) -> Option<Vec<&str>>;
}

/// A part of a path that does not select the slides that it names.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Mistake {
    /// The step shows its whole lesson instead.
    WholeLesson(String),
    /// The reversed range adds no card to the others of its step.
    Reversed(String),
    /// A placeholder keeps the slide's number.
    Missing(String),
}

/// The slides of a lecture, and where they are on the path that presents its lessons and scripts.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Outline {
    /// All slides in order.
    pub slides: Vec<Slide>,
    /// A valid path, unless the lecture has only slides of its own. An attempt refers to it.
    pub path: String,
    /// For each slide, the index of the step of `path` that shows it.
    pub steps: Vec<Option<usize>>,
    /// What to tell the user when the lecture opens.
    pub mistakes: Vec<Mistake>,
}

impl Outline {
    /// Numbers a prepared lecture or a plain path. Each step shows the cards that it is graded on,
    /// even if it is mistyped. `item` resolves the name after an `@`.
    pub fn of_path(path: &str, item: &dyn Fn(&str) -> Option<Item>, lessons: &dyn Lessons) -> Self {
        let mut outline = Outline { path: path.to_owned(), ..Outline::default() };
        let mut step_count = 0;
        for part in path::parts(path, &|name| lessons.built_in(name)) {
            let step = part.item().is_none().then_some(step_count);
            step_count += usize::from(step.is_some());
            match (part.item(), lessons.cards(&part.target)) {
                (Some(name), _) => outline.add_item(&part, item(name).as_ref()),
                (None, Some(names)) => outline.add_graded_cards(&part, &names),
                (None, None) => outline.slides.push(Slide::Source(part)),
            }
            outline.steps.resize(outline.slides.len(), step);
        }
        outline
    }

    /// Numbers a lecture that somebody has put together. Its cards keep the order in which `path`
    /// names them, and whatever cannot be found becomes a placeholder.
    pub fn of_link(path: &str, items: &[Item], lessons: &dyn Lessons) -> Self {
        let mut outline = Outline::default();
        let numbered = |name: &str| items.get(name.parse::<usize>().ok()?.checked_sub(1)?);
        for part in path::parts(path, &|name| lessons.built_in(name)) {
            match (part.item(), lessons.cards(&part.target)) {
                (Some(name), _) => outline.add_item(&part, numbered(name)),
                (None, Some(names)) => outline.add_named_cards(&part, &names),
                _ if path::is_url(&part.target) => outline.slides.push(Slide::Source(part)),
                (None, None) => outline.add_missing(part.to_string()),
            }
            outline.slides.truncate(SLIDE_LIMIT);
        }
        (outline.path, outline.steps) = write::steps(&outline.slides, lessons);
        outline
    }

    fn add_card(&mut self, part: &PathStep, name: &str) {
        self.slides.push(Slide::Card { lesson: part.target.clone(), name: name.to_owned() });
    }

    fn add_missing(&mut self, part: String) {
        if self.slides.len() < SLIDE_LIMIT {
            self.slides.push(Slide::Missing(part.clone()));
            self.mistakes.push(Mistake::Missing(part));
        }
    }

    fn add_graded_cards(&mut self, part: &PathStep, names: &[&str]) {
        let id = part.lesson_id().unwrap_or_default();
        let selects = |range: &String| path::card_range(id, names, range).map(|it| !it.is_empty());
        let shown = part.shown_cards(id, names);
        let is_whole = shown.is_err() || part.cards.iter().all(|it| selects(it) == Ok(false));
        for range in part.cards.iter().filter(|range| selects(range) != Ok(true)) {
            let mistake = if is_whole { Mistake::WholeLesson } else { Mistake::Reversed };
            self.mistakes.push(mistake(format!("{}:{range}", part.target)));
        }
        for (name, is_shown) in names.iter().zip(shown.unwrap_or(vec![true; names.len()])) {
            if is_shown {
                self.add_card(part, name);
            }
        }
    }

    fn add_named_cards(&mut self, part: &PathStep, names: &[&str]) {
        let id = part.lesson_id().unwrap_or_default();
        let all = part.cards.is_empty().then_some("..");
        for range in part.cards.iter().map(String::as_str).chain(all) {
            match path::card_range(id, names, range).ok().and_then(|it| names.get(it)) {
                Some([]) | None => self.add_missing(format!("{}:{range}", part.target)),
                Some(cards) => cards.iter().for_each(|name| self.add_card(part, name)),
            }
        }
    }

    /// Adds the slides of an item. Marks have numbers instead of names, so that the other slides
    /// keep their numbers even if the fragment is lost.
    fn add_item(&mut self, part: &PathStep, item: Option<&Item>) {
        match item {
            Some(Item::Title(title)) => return self.slides.push(Slide::Title(title.clone())),
            Some(Item::Run(run, marks)) if part.cards.is_empty() => {
                let steps = marks.iter().map(|mark| Slide::Step(run.clone(), mark.clone()));
                return self.slides.extend(steps);
            }
            None if part.cards.is_empty() => return self.add_missing(part.target.clone()),
            Some(Item::Run(..)) | None => {}
        }
        for range in &part.cards {
            let (first, last) = range.split_once("..").unwrap_or((range, range));
            let [first, last] = [first, last].map(|number| number.parse().unwrap_or(0_usize));
            let room = SLIDE_LIMIT.saturating_sub(self.slides.len());
            for number in (first..=last.max(first)).take(room) {
                match item {
                    Some(Item::Run(run, marks)) if (1..=marks.len()).contains(&number) => {
                        self.slides.push(Slide::Step(run.clone(), marks[number - 1].clone()));
                    }
                    _ => self.add_missing(format!("{}:{number}", part.target)),
                }
            }
        }
    }
}
