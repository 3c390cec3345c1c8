//! The pages or pictures of a lecture: one for each slide, and a second picture for each answer.
use super::Advance;
use crate::action::Study;
use crate::store::Store;
use crate::store::lectures::OpenLecture;
use crate::store::screen::slides::{MAX_PICTURES, Status};
use crate::view_model::lecture::title_slide_at;
use crate::view_model::share::handout::{SlideTextVm, page, slide_text};
use crate::view_model::share::slides::{SlideVm, slide_picture, title_picture};
use activity::lecture::Slide;

pub(super) struct LectureSlides {
    is_print: bool,
    has_answers: bool,
    /// The index of the next slide.
    index: usize,
    /// The index at which the export ends, if it has only one slide.
    end: Option<usize>,
    /// The picture with the answer to the previous slide. It is returned before the next slide.
    answer: Option<SlideVm>,
    /// The number of pictures so far.
    count: usize,
}

impl LectureSlides {
    /// Puts the open lecture of `store` into `copy`.
    pub(super) fn new(store: &Store, copy: &mut Store) -> Self {
        copy.lectures = store.lectures.for_export();
        copy.view.app_url.clone_from(&store.view.app_url);
        let form = &store.view.slides;
        let only = store.current_slide().map(|it| it.1).filter(|_| form.output.is_one_image());
        let has_answers = match only {
            Some(_) => store.study.lesson.as_ref().is_some_and(|it| !it.has_open_question()),
            None => !form.omits_answers,
        };
        LectureSlides {
            is_print: form.is_print(),
            has_answers,
            index: only.unwrap_or(0),
            end: only.map(|index| index + 1),
            answer: None,
            count: 0,
        }
    }

    /// Returns the next page or picture. Each call consumes a slide, a pending answer or a fetch
    /// request, so the export terminates.
    pub(super) fn advance(&mut self, copy: &mut Store) -> Advance {
        if let Some(request) = copy.next_step_request() {
            return Advance::Fetch(request);
        }
        if let Some(answer) = self.answer.take() {
            self.count += 1;
            return Advance::Picture(Box::new(answer));
        }
        let index = self.index;
        let Some(lecture) =
            copy.lectures.open.clone().filter(|it| index < self.end.unwrap_or(it.slides().len()))
        else {
            return Advance::Finished(Status::Done { count: self.count, next_step: None });
        };
        // There must be room for the picture of an answer too.
        if self.count + 2 > MAX_PICTURES {
            return Advance::Finished(Status::Shortened { count: index });
        }
        self.index += 1;
        let is_unavailable = matches!(&lecture.slides()[index], Slide::Source(step)
            if copy.lectures.files.opening_action(&step.target).is_none());
        if is_unavailable {
            return self.export(copy, &lecture, index, None);
        }
        copy.show_slide(index);
        if copy.current_slide().is_none_or(|(_, shown)| shown != index) {
            return Advance::Finished(Status::Failed);
        }
        let text = (!copy.study.shows_title_slide()).then(|| slide_text(copy, &lecture, index));
        self.export(copy, &lecture, index, text)
    }

    /// Builds the page or the picture of a slide. Without `text`, the slide has no diagram.
    fn export(
        &mut self,
        copy: &mut Store,
        lecture: &OpenLecture,
        index: usize,
        text: Option<SlideTextVm>,
    ) -> Advance {
        let asked = text.clone().map(|text| SlideTextVm { answer: None, ..text });
        let answered = text.filter(|text| self.has_answers && text.answer.is_some());
        if self.is_print {
            return Advance::Page(Box::new(page(copy, lecture, index, answered.or(asked))));
        }
        let number = index + 1;
        let picture = match asked {
            Some(text) => slide_picture(copy, number, &text),
            None => title_picture(copy, number, &title_slide_at(copy, lecture, index)),
        };
        if let Some(text) = answered {
            copy.reduce(Study::ShowSolution);
            let name = format!("{}a", picture.name);
            self.answer = Some(SlideVm { name, ..slide_picture(copy, number, &text) });
            // Close the lesson to forget the answer, because a later slide can ask the same
            // question.
            copy.study.lesson = None;
        }
        self.count += 1;
        Advance::Picture(Box::new(picture))
    }

    /// Returns the share of the slides that are done.
    pub(super) fn progress(&self, copy: &Store) -> Status {
        let all = copy.lectures.open.as_ref().map_or(0, |lecture| lecture.slides().len());
        Status::Running { count: self.count, percent: 100 * self.index / all.max(1) }
    }
}
