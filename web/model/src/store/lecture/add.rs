//! Adds the current card or step to My lecture.
use super::OpenLecture;
use super::show::pinned_script;
use crate::action::Lecture;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::notice::Offer;
use crate::store::prefs::Depth;
use activity::lecture::{Mark, Run, Slide};
use script::Caption;
use std::rc::Rc;

impl Store {
    /// Returns the number of slides that adding every captioned mark of the run would give.
    pub(crate) fn addable_mark_count(&self) -> usize {
        let is_free_run = self.study.lesson.is_none() && self.study.lectures.own_slide().is_none();
        if is_free_run { self.run.captioned_marks().count() } else { 0 }
    }

    pub(super) fn add_to_my_lecture(&mut self, is_every_mark: bool) {
        if !self.has_my_lecture() {
            return;
        }
        let lectures = &self.study.lectures;
        let mine = OpenLecture::new(lectures.mine.link.clone(), &lectures.files, self.locale());
        let (is_open, current) = (lectures.is_mine_open(), self.current_slide().map(|it| it.1));
        self.view.panel = None;
        // Writing the lecture again would drop the slides that this release cannot read.
        if mine.link_error.is_some() {
            let offer = Offer::new(keys::LECTURE_START_OVER, Lecture::StartOver);
            return self.view.notices.inform_and_offer(keys::LECTURE_UNREADABLE, Vec::new(), offer);
        }
        let mut slides = mine.outline.slides;
        let first = slides.len();
        match self.existing_slide().filter(|_| !is_every_mark) {
            Some(slide) => slides.push(slide),
            None => self.append_steps(&mut slides, is_every_mark),
        }
        if !self.write_my_lecture(&mine.name, &slides, mine.link) {
            return;
        }
        if is_open {
            self.reload_lecture(self.study.lectures.mine.link.clone(), current);
        }
        let is_one = slides.len() == first + 1;
        let key = if is_one { keys::LECTURE_ADDED } else { keys::LECTURE_ADDED_ALL };
        let args = args![first = first + 1, last = slides.len()].to_vec();
        let show = Offer::new(keys::LECTURE_SHOW, Lecture::OpenMine(first));
        self.view.notices.show_offer(key, args, show);
    }

    /// Returns what is on screen as a slide, if it is one already or is a built-in card.
    fn existing_slide(&self) -> Option<Slide> {
        let has_left_step = self.study.has_left_own_slide(&self.run);
        let current = self.current_slide().filter(|_| !has_left_step);
        match current.map(|(lecture, index)| &lecture.slides()[index]) {
            Some(Slide::Source(_)) | None => {
                let lesson = self.study.lesson.as_ref().filter(|it| it.custom_files.is_none())?;
                Some(Slide::Card { lesson: lesson.id.clone(), name: lesson.anchor().name.clone() })
            }
            Some(slide) => Some(slide.clone()),
        }
    }

    fn append_steps(&self, slides: &mut Vec<Slide>, is_every_mark: bool) {
        let run = Rc::new(Run {
            script: self.run.to_bare_script(),
            simulator: self.lab().version() as u64,
            is_etcd_view: self.screen().depth() == Depth::Etcd,
        });
        self.share_script(slides, &run);
        let locale = self.locale();
        let text = |caption: &Caption| caption.text_in(locale.tag()).replace('\n', " ");
        let mut marks = self.run.captioned_marks();
        let step = |position, caption| Slide::Step(run.clone(), Mark { position, caption });
        if is_every_mark {
            return slides.extend(marks.map(|(position, caption)| step(position, text(caption))));
        }
        let caption = match self.study.lesson.as_ref().and_then(|lesson| lesson.card(locale)) {
            Some(card) => Some(card.title.clone()),
            None => marks.find(|(at, _)| *at == self.position()).map(|(_, it)| text(it)),
        };
        let headline = || self.run.describe_step(self.screen().depth()).headline_text(locale);
        slides.push(step(self.position(), caption.unwrap_or_else(headline)));
    }

    /// Moves the steps of the lecture's last run to `run` if that continues it. A lecturer who adds
    /// steps while playing then gets one script, whose slides are animated from one to the next.
    fn share_script(&self, slides: &mut [Slide], run: &Rc<Run>) {
        let mut steps = Vec::from_iter(slides.iter_mut().filter_map(|slide| match slide {
            Slide::Step(run, mark) => Some((run, mark.position)),
            _ => None,
        }));
        let Some(last) = steps.last().map(|(last, _)| Rc::clone(last)) else {
            return;
        };
        let Ok(played) = course::lesson::run(&pinned_script(&last)) else {
            return;
        };
        steps.retain(|(other, _)| **other == last);
        let (earlier, timeline) = (&played.timeline, &self.run.timeline);
        let shared = earlier.inputs().common_prefix(timeline.inputs());
        if last.is_etcd_view == run.is_etcd_view
            && earlier.origin() == timeline.origin()
            && steps.iter().all(|(_, position)| *position <= shared)
        {
            steps.into_iter().for_each(|(other, _)| *other = run.clone());
        }
    }
}
