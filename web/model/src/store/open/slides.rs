//! Opens the lesson, script or run that a slide of a lecture shows.
use crate::i18n::keys;
use crate::store::embedding::Start;
use crate::store::lecture::{OwnSlide, pinned_script};
use crate::store::notice::{NoticeKind, NoticeText};
use crate::store::prefs::Depth;
use crate::store::setup::{Setup, Source};
use crate::store::{PendingStart, Store};
use activity::lecture::{Mark, Run, Slide};
use timeline::Timeline;

impl Store {
    /// Shows a slide at the user's request.
    pub(in crate::store) fn jump_to_slide(&mut self, index: usize) {
        // The lesson that is being fetched would replace the slide.
        if self.pending.is_some() {
            return;
        }
        self.view.prepare_jump();
        self.show_slide(index);
    }

    pub(in crate::store) fn jump_to_card(&mut self, index: usize) {
        if self.study.lesson.as_ref().is_some_and(|lesson| lesson.may_open(index)) {
            self.view.prepare_jump();
            self.lessons().show_card(index);
        } else {
            self.view.notices.inform(keys::LECTURE_CARD_LOCKED, Vec::new());
        }
    }

    /// Shows the slide on screen as it is after an edit, unless that would end a what-if.
    pub(in crate::store) fn stay_on_slide(&mut self, index: usize) {
        let is_exploring = self.screen().shows_what_if() || self.run.path_span.is_some();
        if is_exploring {
            self.study.move_to_edited_path(index);
        }
        if !is_exploring || self.current_slide().is_none_or(|(_, shown)| shown != index) {
            self.show_slide(index);
        }
    }

    /// Shows the slide that a URL names, or else the first one together with a notice.
    pub(in crate::store) fn show_linked_slide(&mut self, index: usize) {
        let lectures = &mut self.study.lectures;
        let Some(lecture) = &mut lectures.open else {
            return;
        };
        let mut earlier = lecture.slides().iter().take(index);
        let is_awaited = earlier.any(|slide| lectures.files.will_expand(slide));
        lecture.awaited_slide = is_awaited.then_some(index);
        let count = lecture.slides().len();
        let is_unknown = index >= count && !is_awaited;
        self.show_slide(if is_unknown || is_awaited { 0 } else { index });
        if is_unknown {
            let args = vec![("number", (index + 1).to_string()), ("count", count.to_string())];
            let text = NoticeText::new(NoticeKind::InvalidOption, keys::LECTURE_NO_SLIDE, args);
            self.view.notices.show_combined(vec![text]);
        }
    }

    /// Goes back to the slides before the first card, if a path has just opened at that card.
    pub(in crate::store) fn show_opening_slide(&mut self) {
        if let Some((lecture, index @ 1..)) = self.current_slide()
            && lecture.outline.steps[..index].iter().all(Option::is_none)
        {
            self.show_slide(0);
        }
    }

    /// Shows a slide of the open lecture, or starts to fetch it. Does nothing if there is none.
    pub(crate) fn show_slide(&mut self, index: usize) {
        let Some(lecture) = &self.study.lectures.open else {
            return;
        };
        let Some(slide) = lecture.slides().get(index).cloned() else {
            return;
        };
        let (path, step) = (lecture.outline.path.clone(), lecture.outline.steps[index]);
        match (slide, step) {
            (Slide::Card { name, .. }, Some(step)) => self.show_path_step(&path, step, Some(name)),
            (_, Some(step)) => self.show_path_step(&path, step, None),
            (Slide::Step(run, mark), None) => self.show_captioned_step(index, &run, &mark),
            (_, None) => self.cover_run(index),
        }
    }

    fn show_path_step(&mut self, path: &str, step: usize, card: Option<String>) {
        let lesson = self.study.lesson.as_ref().filter(|lesson| {
            let position = lesson.path_position.as_ref();
            position.is_some_and(|it| it.path == path && it.step_index == step)
        });
        if let Some(card) = lesson.and_then(|lesson| lesson.find_card(card.as_ref()?)) {
            return self.lessons().show_card(card);
        }
        let start = card.map(Start::Mark);
        self.pending = Some(PendingStart { start, is_slide: true, ..PendingStart::default() });
        let request = self.paths().open(path, Some(step));
        self.forward(request);
    }

    /// Shows a slide that has no diagram. The run stays, so that its attempt and result do too.
    fn cover_run(&mut self, index: usize) {
        // This ends an animation, which would go on to show its card.
        if let Some(card) = self.study.lesson.as_ref().map(|lesson| lesson.card_index) {
            self.lessons().show_card(card);
        }
        self.playback.pause();
        self.selection.source.is_open = false;
        self.study.lectures.set_own_slide(OwnSlide { index, ..OwnSlide::default() });
    }

    /// Shows a step of a run. From the slide before it, the steps in between are animated.
    fn show_captioned_step(&mut self, index: usize, run: &Run, mark: &Mark) {
        let source = Source::Custom(pinned_script(run));
        let is_open = self.study.lesson.is_none()
            && self.run.setup.source == source
            && !self.run.has_user_input
            && self.run.reaches(mark.position);
        let follows = |own: OwnSlide| own.index + 1 == index && own.position.is_some();
        let is_arriving = is_open
            && self.study.lectures.own_slide().is_some_and(follows)
            && self.run.position() < mark.position;
        if !is_open {
            let mut setup = Setup { source, uses_script_seed: true, ..self.run.setup.clone() };
            match setup.start() {
                Ok(timeline) => self.open_lecture_run(setup, timeline),
                Err(error) => {
                    let args = vec![("why", error.to_string())];
                    let notices = &mut self.view.notices;
                    notices.report(NoticeKind::StartFailed, keys::NOTICE_CANNOT_START, args);
                    return self.cover_run(index);
                }
            }
        }
        let slides = self.study.lectures.open.iter().flat_map(|lecture| lecture.slides());
        let marks = slides.filter_map(|slide| match slide {
            Slide::Step(other, mark) if **other == *run => Some(mark),
            _ => None,
        });
        self.run.replace_marks(marks.map(|mark| (mark.position, &*mark.caption)).collect());
        self.selection.is_user_selected = false;
        self.player().go_to_mark(mark.position, is_arriving);
        let depth = Some(if run.is_etcd_view { Depth::Etcd } else { Depth::Paper });
        let position = Some(self.playback.target_position().unwrap_or(self.position()));
        self.study.lectures.set_own_slide(OwnSlide { index, position, depth, is_arriving });
    }

    fn open_lecture_run(&mut self, setup: Setup, timeline: Timeline) {
        if let (Some(lesson), Some(lecture)) = (&self.study.lesson, &mut self.study.lectures.open) {
            lecture.attempt.clone_from(&lesson.attempt);
        }
        self.replace_run(setup, timeline);
    }
}
