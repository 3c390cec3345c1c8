//! Passes the actions on lectures to their part of the store, and shows the result.
use crate::action::{Action, EditedText, Lecture, Panel};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::lecture::{Editor, OpenLecture, Outcome, Place, SlideMove, StepRequest};
use crate::store::storage::lectures::LectureId;

impl Store {
    pub(crate) fn current_slide(&self) -> Option<(&OpenLecture, usize)> {
        self.study.current_slide(&self.run)
    }

    /// Returns a step of the open lecture to fetch. The slide that is being fetched comes first.
    pub fn next_step_request(&mut self) -> Option<StepRequest> {
        if self.pending.is_some() {
            return None;
        }
        self.study.lectures.next_request(self.view.prefs.locale)
    }

    /// Handles the actions whose meaning a lecture changes. Returns whether this is one.
    pub(super) fn take_on_slide(&mut self, action: &Action) -> bool {
        let is_predicting = self.screen().is_on_own_slide() && self.player().is_predicting();
        match self.screen().slide_move(action, is_predicting) {
            Some(SlideMove::To(index)) => self.jump_to_slide(index),
            Some(SlideMove::PredictedStep) => self.player().step_by_preference(),
            Some(SlideMove::Stay) => {}
            None => return false,
        }
        true
    }

    pub(in crate::store) fn reduce_lecture(&mut self, action: Lecture) {
        let (locale, is_presenting) = (self.locale(), self.view.presentation.presenting);
        let lectures = &mut self.study.lectures;
        match action {
            Lecture::Show(index) => self.jump_to_slide(index),
            Lecture::ShowCard(index) => self.jump_to_card(index),
            Lecture::OpenSaved(id, index) => self.open_saved_lecture(id, index),
            Lecture::New => {
                let id = lectures.shelf.unused_id();
                self.edit_lectures(&|editor| editor.create(id));
                self.open_saved_lecture(id, 0);
                self.reduce_lecture(Lecture::OpenForm(Some(EditedText::Name)));
            }
            Lecture::Delete => self.edit_lectures(&|editor| editor.delete()),
            Lecture::Add(addition) => {
                let slides = self.screen().slides_to_add(addition, &self.playback);
                self.view.panel = None;
                self.edit_lectures(&|editor| editor.add(&slides));
            }
            Lecture::Pick(index) => {
                if let Some(card) = self.study.lesson.as_ref().and_then(|it| it.slide(index)) {
                    lectures.toggle_card(card);
                }
            }
            Lecture::Fold(index) => lectures.change_list(&|list| list.toggle_section(index)),
            Lecture::OpenForm(text) => {
                lectures.change_list(&|list| list.open_form(text));
                if let Some(EditedText::Slide(index)) = text
                    && self.pending.is_none()
                    && self.current_slide().is_none_or(|(_, shown)| shown != index)
                {
                    self.show_slide(index);
                }
            }
            Lecture::Type(field, text) => lectures.typed = Some((field, text)),
            Lecture::Edit(edit) => self.edit_lectures(&|editor| editor.edit(&edit)),
            Lecture::Share => self.view.show_panel(Panel::Share),
            Lecture::Stored(stored) => self.edit_lectures(&|editor| {
                editor.take_stored(stored.clone(), is_presenting);
                Some(())
            }),
            Lecture::Fetched(request, files) => {
                if let Some(index) =
                    lectures.take_files(request, *files, locale, &mut self.view.notices)
                {
                    self.show_linked_slide(index);
                }
            }
        }
    }

    /// Lets the editor make a change, which returns `None` if it is not possible.
    pub(in crate::store) fn edit_lectures(&mut self, change: &dyn Fn(&mut Editor) -> Option<()>) {
        if !self.screen().has_my_lecture() {
            return;
        }
        let mut editor = self.lecture_editor();
        change(&mut editor);
        let Outcome { place, notice } = editor.outcome;
        match place {
            Some(Place::Same(index)) => self.stay_on_slide(index),
            Some(Place::Other(index)) => self.show_slide(index),
            None => {}
        }
        match notice {
            // A presentation cannot undo an edit, so it has no button for that.
            Some((key, args, _)) if self.view.presentation.presenting => {
                self.view.notices.inform(key, args)
            }
            Some((key, args, offer)) => self.view.notices.inform_and_offer(key, args, offer),
            None => {}
        }
    }

    /// Shows the slide on screen as it is after an edit, unless that would end a what-if.
    fn stay_on_slide(&mut self, index: usize) {
        let is_exploring = self.screen().shows_what_if() || self.run.path_span.is_some();
        if is_exploring {
            self.study.move_to_edited_path(index);
        }
        if !is_exploring || self.current_slide().is_none_or(|(_, shown)| shown != index) {
            self.show_slide(index);
        }
    }

    /// Shows a slide at the user's request.
    fn jump_to_slide(&mut self, index: usize) {
        // The lesson that is being fetched would replace the slide.
        if self.pending.is_some() {
            return;
        }
        self.view.prepare_jump();
        self.show_slide(index);
    }

    fn jump_to_card(&mut self, index: usize) {
        if self.study.lesson.as_ref().is_some_and(|lesson| lesson.may_open(index)) {
            self.view.prepare_jump();
            self.lessons().show_card(index);
        } else {
            self.view.notices.inform(keys::LECTURE_CARD_LOCKED, Vec::new());
        }
    }

    fn open_saved_lecture(&mut self, id: LectureId, index: usize) {
        self.edit_lectures(&|editor| editor.open(id, index));
        self.view.panel = Some(Panel::SlideList);
    }

    /// Opens the slide list at the current slide or card, or closes it.
    pub(in crate::store) fn toggle_slide_list(&mut self) {
        if self.view.panel.take() == Some(Panel::SlideList) {
            return;
        }
        let index = self.current_slide().map_or(0, |(_, index)| index);
        self.study.lectures.list_slides(index);
        self.study.lectures.picked_cards = self.screen().can_list_cards().then(Vec::new);
        self.view.panel = Some(Panel::SlideList);
    }

    /// Updates what the open lecture derives from the language, the run and playback.
    pub(in crate::store) fn refresh_lecture(&mut self) {
        if !self.screen().can_list_cards() {
            self.study.lectures.picked_cards = None;
        }
        let current = self.current_slide().map(|(_, index)| index);
        let settled = if self.pending.is_none() { current } else { None };
        self.study.lectures.refresh(settled, self.playback.has_target(), &mut self.view);
    }
}
