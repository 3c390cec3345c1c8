//! Turns what is on screen into slides.
use super::picture::Picture;
use super::show::pinned_script;
use crate::action::Addition;
use crate::i18n::Locale;
use crate::store::lesson::Lesson;
use crate::store::playback::Playback;
use crate::store::prefs::Depth;
use crate::store::screen::Screen;
use activity::lecture::markdown::{self, TextBlock};
use activity::lecture::{Deck, Mark, Run, Slide, WordedSlide, Words};
use course::lesson::Inline;
use script::Caption;
use std::rc::Rc;
use story::StepDescription;
use story::rich_text::{RichText, Segment};
use timeline::Timeline;

impl Lesson {
    /// Returns a card as a slide. A link can name only the cards of a built-in lesson.
    pub(crate) fn slide(&self, index: usize) -> Option<Slide> {
        let name = self.anchors.get(index)?.name.clone();
        self.custom_files.is_none().then(|| Slide::Card { lesson: self.id.clone(), name })
    }
}

impl Screen<'_> {
    /// Returns the number of slides that adding every captioned mark of the run would give.
    pub(crate) fn addable_mark_count(&self) -> usize {
        let is_free_run = self.study.lesson.is_none() && !self.is_on_own_slide();
        if is_free_run { self.run.captioned_marks().count() } else { 0 }
    }

    pub(super) fn slides_to_add(
        &self,
        addition: Addition,
        playback: &Playback,
    ) -> Vec<WordedSlide> {
        match addition {
            Addition::Screen => {
                vec![self.existing_slide().unwrap_or_else(|| self.step(playback))]
            }
            Addition::Marks => {
                let run = self.recorded_run();
                let step = |(position, caption)| {
                    let mark =
                        Mark { position, caption: self.one_line(caption), picture: Vec::new() };
                    Slide::Step(run.clone(), mark).into()
                };
                self.run.captioned_marks().map(step).collect()
            }
            Addition::PickedCards => {
                let lesson = self.study.lesson.iter();
                let cards =
                    lesson.flat_map(|it| (0..it.card_count()).filter_map(|at| it.slide(at)));
                cards.filter(|card| self.study.lectures.is_picked(card)).map(Into::into).collect()
            }
        }
    }

    /// Returns whether the user has moved on from the picture of a card or a slide.
    pub(in crate::store) fn shows_what_if(&self) -> bool {
        let is_solving =
            |it: &Lesson| it.is_on_goal_card() && it.query(&self.run.timeline).is_none();
        self.study.has_left_card(self.run) || self.study.lesson.as_ref().is_some_and(is_solving)
    }

    /// Returns what is on screen as a slide, if it is one already or is a built-in card.
    fn existing_slide(&self) -> Option<WordedSlide> {
        if self.shows_what_if() {
            return None;
        }
        match self.study.current_slide(self.run).map(|(it, index)| &it.deck.slides[index]) {
            Some(WordedSlide { slide: Slide::Source(_), .. }) | None => {
                let lesson = self.study.lesson.as_ref()?;
                Some(lesson.slide(lesson.card_index)?.into())
            }
            Some(slide) => Some(slide.clone()),
        }
    }

    fn step(&self, playback: &Playback) -> WordedSlide {
        let (locale, position) = (self.view.prefs.locale, self.run.position());
        let card = self.study.lesson.as_ref().and_then(|lesson| lesson.card(locale));
        let step = self.run.explain_step(self.depth());
        let mark = self.run.captioned_marks().find(|(at, _)| *at == position);
        let (caption, paragraphs) = match (card, mark) {
            (Some(card), _) if !self.shows_what_if() => (card.title.clone(), Vec::new()),
            (_, Some((_, caption))) => (self.one_line(caption), vec![step.render_report(locale)]),
            _ => (step.headline_text(locale), explanation(&step, locale)),
        };
        // Predict hides an explanation that would give its next answer away.
        let text = if self.holds_back_answers() { None } else { as_own_text(&paragraphs) };
        let picture = Picture::record(*self, playback);
        WordedSlide {
            slide: Slide::Step(self.recorded_run(), Mark { position, caption, picture }),
            words: Words { text, ..Words::default() },
        }
    }

    fn one_line(&self, caption: &Caption) -> String {
        caption.text_in(self.view.prefs.locale.tag()).replace('\n', " ")
    }

    fn recorded_run(&self) -> Rc<Run> {
        Rc::new(Run {
            script: self.run.to_bare_script(),
            simulator: self.run.lab().version() as u64,
            is_etcd_view: self.depth() == Depth::Etcd,
        })
    }
}

/// Returns the reasons for the headline of a step, and then its other reports. If the only reasons
/// are rules that an earlier step has stated, the slide repeats them.
fn explanation(step: &StepDescription, locale: Locale) -> Vec<RichText> {
    let reasons = step.render_reasons(locale);
    let reasons = if reasons.is_empty() { step.render_omitted_rules(locale) } else { reasons };
    let (before, after) = step.before_and_after();
    let others = before.iter().chain(after).map(|report| report.render_report(locale));
    [reasons].into_iter().chain(others).collect()
}

fn as_own_text(paragraphs: &[RichText]) -> Option<String> {
    let span = |segment: &Segment| match segment {
        Segment::Code(text) => Inline::Code(text.clone()),
        Segment::Plain(text) | Segment::Strong(text) | Segment::Key(text) => {
            Inline::Text(text.clone())
        }
    };
    let paragraph = |text: &RichText| TextBlock::Paragraph(text.iter().map(span).collect());
    let blocks = Vec::from_iter(paragraphs.iter().filter(|it| !it.is_empty()).map(paragraph));
    (!blocks.is_empty()).then(|| markdown::write(&blocks))
}

/// Moves the steps of the lecture's last run to that of the `added` slide, if its `timeline`
/// continues it. A lecturer who adds steps while playing then gets one script, whose slides are
/// animated from one to the next.
pub(super) fn share_script(deck: &mut Deck, added: &Slide, timeline: &Timeline) {
    let mut steps = Vec::from_iter(deck.slides.iter_mut().filter_map(|it| match &mut it.slide {
        Slide::Step(run, mark) => Some((run, mark.position)),
        _ => None,
    }));
    let (Some(last), Slide::Step(run, _)) = (steps.last().map(|it| Rc::clone(it.0)), added) else {
        return;
    };
    let Ok(played) = course::lesson::run(&pinned_script(&last)) else {
        return;
    };
    steps.retain(|(other, _)| **other == last);
    let shared = played.timeline.inputs().common_prefix(timeline.inputs());
    if last.is_etcd_view == run.is_etcd_view
        && played.timeline.origin() == timeline.origin()
        && steps.iter().all(|(_, position)| *position <= shared)
    {
        steps.into_iter().for_each(|(other, _)| *other = run.clone());
    }
}
