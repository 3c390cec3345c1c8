//! Moves to a slide of the open lecture, or asks the store for the run that the slide needs.
use super::show::pinned_script;
use super::{Lectures, Paths};
use crate::action::Action;
use crate::i18n::keys;
use crate::store::base::notice::NoticeKind;
use crate::store::base::options::Start;
use crate::store::base::pending::PendingStart;
use crate::store::base::prefs::Depth;
use crate::store::run::setup::{Setup, Source};
use crate::store::study::OwnSlide;
use crate::store::study::lesson::Lessons;
use activity::lecture::{Mark, Run, Slide};
use timeline::Timeline;

/// The parts of the store that showing a slide changes.
pub(in crate::store) struct Navigator<'a> {
    pub lessons: Lessons<'a>,
    pub lectures: &'a mut Lectures,
}

/// What the store must open for a slide.
pub(in crate::store) enum SlideRequest {
    /// This action opens a step of the lecture's path.
    PathStep(Action),
    /// The run of a captioned step. The store opens it and then calls [`Navigator::go_to_step`].
    Run(Box<(Setup, Timeline)>),
}

impl Navigator<'_> {
    /// Shows the slide if it needs no other run, or else returns what the store must open. Does
    /// nothing if there is no such slide.
    #[must_use]
    pub(in crate::store) fn show(&mut self, index: usize) -> Option<SlideRequest> {
        let lecture = self.lectures.open.as_ref()?;
        let slide = lecture.slides().get(index)?.clone();
        let (path, step) = (lecture.outline.path.clone(), lecture.outline.steps[index]);
        match (slide, step) {
            (Slide::Card { name, .. }, Some(step)) => self.show_path_step(&path, step, Some(name)),
            (_, Some(step)) => self.show_path_step(&path, step, None),
            (Slide::Step(run, mark), None) => self.show_captioned_step(index, &run, &mark),
            (_, None) => {
                self.cover_run(index);
                None
            }
        }
    }

    fn show_path_step(
        &mut self,
        path: &str,
        step: usize,
        card: Option<String>,
    ) -> Option<SlideRequest> {
        let Lessons { player, study, pending, .. } = &mut self.lessons;
        let lesson = study.lesson.as_ref().filter(|lesson| {
            let position = lesson.path_position.as_ref();
            position.is_some_and(|it| it.path == path && it.step_index == step)
        });
        if let Some(card) = lesson.and_then(|lesson| lesson.find_card(card.as_ref()?)) {
            self.lessons.show_card(card);
            return None;
        }
        let start = card.map(Start::Mark);
        **pending = Some(PendingStart { start, is_slide: true, ..PendingStart::default() });
        let mut paths =
            Paths { player: player.reborrow(), study, lectures: self.lectures, pending };
        paths.open(path, Some(step)).map(SlideRequest::PathStep)
    }

    /// Shows a slide that has no diagram. The run stays open behind it, so that the lesson's
    /// attempt and result are kept.
    fn cover_run(&mut self, index: usize) {
        // Stop any animation, because it would show its target card when it ends.
        if let Some(lesson) = &self.lessons.study.lesson {
            self.lessons.show_card(lesson.card_index);
        }
        let Lessons { player, study, selection, .. } = &mut self.lessons;
        player.playback.pause();
        selection.source.is_open = false;
        study.own_slide = Some(OwnSlide { index, ..OwnSlide::default() });
    }

    fn show_captioned_step(
        &mut self,
        index: usize,
        wanted: &Run,
        mark: &Mark,
    ) -> Option<SlideRequest> {
        let (run, study) = (&self.lessons.player.run, &self.lessons.study);
        let source = Source::Custom(pinned_script(wanted));
        let is_open = study.lesson.is_none()
            && run.setup.source == source
            && !run.user.has_input
            && run.reaches(mark.position);
        if !is_open {
            return self.start_run(index, source);
        }
        self.go_to_step(index);
        None
    }

    fn start_run(&mut self, index: usize, source: Source) -> Option<SlideRequest> {
        let notices = &mut self.lessons.player.notices;
        let mut setup = Setup::of_script(source);
        match setup.start() {
            Ok(timeline) => {
                if let (Some(lesson), Some(lecture)) =
                    (&self.lessons.study.lesson, &mut self.lectures.open)
                {
                    lecture.attempt.clone_from(&lesson.attempt);
                }
                Some(SlideRequest::Run(Box::new((setup, timeline))))
            }
            Err(error) => {
                let args = vec![("why", error.to_string())];
                notices.report(NoticeKind::StartFailed, keys::NOTICE_CANNOT_START, args);
                self.cover_run(index);
                None
            }
        }
    }

    /// Moves to a captioned step whose run is open. The steps in between are not played, because
    /// the slide's text would be false beside them.
    pub(in crate::store) fn go_to_step(&mut self, index: usize) {
        let Lessons { player, study, selection, .. } = &mut self.lessons;
        let slides = self.lectures.open.as_ref().map(|it| it.slides()).unwrap_or_default();
        let Some(Slide::Step(run, mark)) = slides.get(index).cloned() else {
            return;
        };
        let marks = slides.iter().filter_map(|slide| match slide {
            Slide::Step(other, mark) if *other == run => Some((mark.position, &*mark.caption)),
            _ => None,
        });
        player.run.replace_marks(marks.collect());
        selection.is_user_selected = false;
        player.go_to_mark(mark.position);
        let depth = Some(if run.is_etcd_view { Depth::Etcd } else { Depth::Paper });
        let position = Some(player.run.position());
        study.own_slide = Some(OwnSlide { index, position, depth });
    }
}
