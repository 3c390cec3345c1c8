//! Passes the actions on lectures to their part of the store, and shows the result.
use crate::action::{Action, EditedText, Lecture, Panel};
use crate::store::Store;
use crate::store::lecture::{Editor, OpenLecture, Outcome, Place, SlideMove, StepRequest};
use crate::store::storage::Storage;
use crate::store::storage::lectures::{self, LectureId};

impl Store {
    pub(crate) fn current_slide(&self) -> Option<(&OpenLecture, usize)> {
        self.study.current_slide(&self.run)
    }

    /// Returns whether this instance reads and writes lectures. An embed or a package never does.
    pub fn has_my_lecture(&self) -> bool {
        self.view.is_standalone && !self.view.embed.is_embedded && !self.view.embed.is_packaged
    }

    /// Returns whether the slide list would show the cards of a lesson instead of a lecture.
    pub(crate) fn can_list_cards(&self) -> bool {
        self.has_my_lecture() && self.study.lesson.is_some() && self.current_slide().is_none()
    }

    /// Returns the action that delivers the stored lectures, if they have changed. The store needs
    /// it before each action and after each write.
    pub fn changed_lectures(&self, storage: &impl Storage) -> Option<Lecture> {
        let stored = self.has_my_lecture().then(|| lectures::load_all(storage))?;
        (stored != self.study.lectures.shelf.stored).then_some(Lecture::Stored(stored))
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
        if !self.has_my_lecture() {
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
        self.study.lectures.picked_cards = self.can_list_cards().then(Vec::new);
        self.view.panel = Some(Panel::SlideList);
    }

    /// Updates what the open lecture derives from the language, the run and playback.
    pub(in crate::store) fn refresh_lecture(&mut self) {
        if !self.can_list_cards() {
            self.study.lectures.picked_cards = None;
        }
        let current = self.current_slide().map(|(_, index)| index);
        let settled = if self.pending.is_none() { current } else { None };
        self.study.lectures.refresh(settled, self.playback.has_target(), &mut self.view);
    }
}
