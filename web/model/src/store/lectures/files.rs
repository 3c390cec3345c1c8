//! Fetches all lessons and scripts of a lecture as soon as it is open. The slide list needs their
//! titles, and a presentation then no longer depends on the network.
use super::Lectures;
use crate::action::{Action, Run, Study};
use crate::i18n::{Locale, keys};
use crate::store::base::catalogue;
use crate::store::base::catalogue::LessonLocation;
use crate::store::base::notice::{NoticeKind, Notices};
use crate::store::study::OwnSlide;
use crate::store::study::lesson::LessonFiles;
use activity::lecture::{Lessons, Slide};
use activity::path::is_script_url;
use course::lesson::{self, Kind, LEAVES_OUT, Text};
use std::rc::Rc;

/// A lesson or script to fetch.
#[derive(Clone, Debug, PartialEq)]
pub struct StepRequest {
    /// The ID of a built-in lesson, or a URL.
    pub target: String,
    /// The location of the files, if the target is a built-in lesson.
    pub location: Option<LessonLocation>,
    locale: Locale,
}

/// The result of a [`StepRequest`].
#[derive(Clone, Debug, PartialEq)]
pub enum StepFiles {
    Lesson(LessonFiles),
    Script(String),
    Unavailable,
}

struct FetchedStep {
    target: String,
    files: StepFiles,
    /// A lesson's text in the requested language.
    text: Text,
    /// The card names of a custom lesson. The catalogue has the card names of built-in lessons.
    cards: Option<Vec<String>>,
}

/// The lessons and scripts that have been requested, and those that have arrived.
#[derive(Clone, Default)]
pub(crate) struct FetchedSteps {
    requested: Vec<(String, Locale)>,
    arrived: Vec<Rc<FetchedStep>>,
}

impl FetchedStep {
    fn new(request: StepRequest, files: StepFiles) -> Self {
        let (mut text, mut cards) = (Text::default(), None);
        if let StepFiles::Lesson(files) = &files {
            let own = files.texts.iter().find(|(tag, _)| tag == request.locale.tag());
            let source = own.or(files.texts.first()).map_or("", |(_, source)| source);
            text = lesson::read("", source).unwrap_or_default();
            if !files.is_built_in {
                cards = card_names(&files.script, &text);
            }
        }
        FetchedStep { target: request.target, files, text, cards }
    }
}

fn card_names(script: &str, text: &Text) -> Option<Vec<String>> {
    let names = lesson::card_anchors(&lesson::run(script).ok()?).into_iter().map(|it| it.name);
    Some(names.filter(|name| name != LEAVES_OUT || text.card(name).is_some()).collect())
}

impl FetchedSteps {
    fn get(&self, target: &str) -> Option<&FetchedStep> {
        self.arrived.iter().find(|step| step.target == target).map(|step| &**step)
    }

    /// Returns the text of a lesson that has arrived.
    pub(crate) fn text(&self, target: &str) -> Option<&Text> {
        Some(&self.get(target)?.text)
    }

    /// Returns the action that opens a step at once, if its files have arrived.
    pub(crate) fn opening_action(&self, target: &str) -> Option<Action> {
        match self.get(target)?.files.clone() {
            StepFiles::Lesson(files) => Some(Study::Start(Box::new(files)).into()),
            StepFiles::Script(text) => Some(Run::ScriptLoaded { text, open_now: true }.into()),
            StepFiles::Unavailable => None,
        }
    }

    /// Returns whether a slide is a placeholder for a custom lesson that has not arrived yet.
    pub(super) fn will_expand(&self, slide: &Slide) -> bool {
        matches!(slide, Slide::Source(step)
            if !is_script_url(&step.target) && self.get(&step.target).is_none())
    }

    /// Returns a copy without the requests that have failed or are still in flight.
    pub(super) fn only_arrived(&self) -> Self {
        let mut copy = self.clone();
        copy.arrived.retain(|step| step.files != StepFiles::Unavailable);
        copy.requested.retain(|(target, _)| copy.arrived.iter().any(|it| it.target == *target));
        copy
    }
}

impl Lessons for FetchedSteps {
    fn built_in(&self, name: &str) -> Option<&'static str> {
        Some(catalogue::locate(name)?.id)
    }

    fn cards(&self, target: &str) -> Option<Vec<&str>> {
        let Some(entry) = catalogue::lesson(target) else {
            return Some(self.get(target)?.cards.as_ref()?.iter().map(String::as_str).collect());
        };
        let has_summary = catalogue::locate(target)?.kind == Kind::Lesson;
        let names = entry.cards.iter().map(|(name, _)| *name);
        Some(names.filter(|name| has_summary || *name != LEAVES_OUT).collect())
    }
}

impl Lectures {
    /// Returns a lesson or script of the open lecture that has not been requested in the current
    /// language, and records it as requested.
    pub(in crate::store) fn next_request(&mut self, locale: Locale) -> Option<StepRequest> {
        let requested = &mut self.files.requested;
        let slides = self.open.as_ref()?.slides();
        let mut targets = slides.iter().filter_map(|slide| match slide {
            Slide::Card { lesson, .. } => Some(lesson),
            Slide::Source(step) => Some(&step.target),
            Slide::Title(_) | Slide::Step(..) | Slide::Missing(_) => None,
        });
        let is_new =
            |target: &&String| !requested.iter().any(|it| it.0 == **target && it.1 == locale);
        let target = targets.find(is_new)?.clone();
        requested.retain(|(other, _)| *other != target);
        requested.push((target.clone(), locale));
        let location = catalogue::locate(&target).map(|it| it.in_language(locale));
        Some(StepRequest { target, location, locale })
    }

    /// Stores the fetched files of a lesson or script. If the URL asked for a slide whose index
    /// depended on them, returns that index once all custom lessons have arrived.
    pub(super) fn take_files(
        &mut self,
        request: StepRequest,
        files: StepFiles,
        locale: Locale,
        own_slide: &mut Option<OwnSlide>,
        notices: &mut Notices,
    ) -> Option<usize> {
        let is_url = request.location.is_none();
        if request.locale != locale {
            return None;
        }
        if is_url && files == StepFiles::Unavailable {
            let args = vec![("address", request.target.clone())];
            notices.report(NoticeKind::MissingSource, keys::NOTICE_NO_SOURCE, args);
        }
        let arrived = &mut self.files.arrived;
        arrived.retain(|step| step.target != request.target);
        arrived.push(Rc::new(FetchedStep::new(request, files)));
        if is_url { self.number_custom_cards(locale, own_slide, notices) } else { None }
    }

    /// Renumbers the slides, so that each card of a fetched custom lesson is a separate slide.
    /// Returns the slide that the URL asked for, once all custom lessons have arrived.
    fn number_custom_cards(
        &mut self,
        locale: Locale,
        own_slide: &mut Option<OwnSlide>,
        notices: &mut Notices,
    ) -> Option<usize> {
        let lecture = self.open.as_mut()?;
        let before = std::mem::take(&mut lecture.outline);
        lecture.number_slides(&self.files, locale);
        if let Some(own) = own_slide {
            let slide = before.slides.get(own.index);
            let index = lecture.outline.slides.iter().position(|it| Some(it) == slide);
            own.index = index.unwrap_or(0);
        }
        if lecture.outline.mistakes != before.mistakes {
            lecture.report_problems(notices);
        }
        let is_numbered = !lecture.slides().iter().any(|it| self.files.will_expand(it));
        if is_numbered { lecture.awaited_slide.take() } else { None }
    }
}
