//! Handles the actions on lectures, and returns the slide that the store must show next.
use super::Lectures;
use super::editor::{Editor, Outcome, Place};
use super::saved::SaveRequests;
use crate::action::{EditedText, Lecture, Panel};
use crate::i18n::{Key, Locale, keys};
use crate::mode::{Offers, SlideListPlace};
use crate::store::base::notice::{Args, Notices, Offer};
use crate::store::run::RunState;
use crate::store::run::undo::ChangeCounter;
use crate::store::study::StudyState;
use activity::lecture::WordedSlide;

/// The parts of the store that the actions on lectures need.
pub(in crate::store) struct LectureActions<'a> {
    pub offers: Offers,
    pub study: &'a mut StudyState,
    pub lectures: &'a mut Lectures,
    pub panel: &'a mut Option<Panel>,
    pub notices: &'a mut Notices,
    pub run: &'a mut RunState,
    pub changes: &'a mut ChangeCounter,
    pub saves: &'a mut dyn SaveRequests,
    pub locale: Locale,
    /// Whether a lesson or script is being fetched, which would replace the slide on screen.
    pub is_fetching: bool,
}

/// The work left for the store after an action, because showing a slide can open another run.
#[derive(Default)]
#[must_use]
pub(in crate::store) struct Response {
    pub destination: Option<Destination>,
    /// A notice to show after the slide has opened, because opening a run removes notices.
    pub notice: Option<(Key, Args, Offer)>,
    /// The second button of that notice.
    pub second_offer: Option<Offer>,
}

/// The index of a slide or card to show.
pub(in crate::store) enum Destination {
    Slide(usize),
    /// A slide that a URL names, and that might not exist.
    LinkedSlide(usize),
    /// A card of the open lesson.
    Card(usize),
}

impl LectureActions<'_> {
    pub(in crate::store) fn reduce(&mut self, action: Lecture) -> Response {
        let (locale, is_frozen) = (self.locale, self.offers.lecture.is_frozen);
        let lectures = &mut *self.lectures;
        let mut destination = None;
        match action {
            Lecture::Show(index) => destination = self.jump_to_slide(index),
            Lecture::ShowCard(index) => destination = self.jump_to_card(index),
            Lecture::OpenSaved(id, index) => {
                *self.panel = Some(Panel::SlideList);
                return self.edit(&|editor| editor.open(id, index));
            }
            Lecture::New => return self.create(),
            Lecture::Delete => return self.edit(&|editor| editor.delete()),
            // These two actions need the screen's state, so the store handles them.
            Lecture::Add(_) | Lecture::Share => {}
            Lecture::Pick(index) => {
                if let Some(card) = self.study.lesson.as_ref().and_then(|it| it.slide(index)) {
                    lectures.toggle_card(card);
                }
            }
            Lecture::Fold(index) => lectures.change_list(&|list| list.toggle_section(index)),
            Lecture::OpenForm(text) => destination = self.open_form(text),
            Lecture::Type(field, text) => lectures.typed = Some((field, text)),
            Lecture::Edit(edit) => return self.edit(&|editor| editor.edit(&edit)),
            Lecture::Undo(direction) => return self.edit(&|editor| editor.undo(direction)),
            Lecture::Stored(stored) => {
                return self.edit(&|editor| {
                    editor.take_stored(stored.clone(), is_frozen);
                    Some(())
                });
            }
            Lecture::Fetched(request, files) => {
                let awaited = lectures.take_files(
                    request,
                    *files,
                    locale,
                    &mut self.study.own_slide,
                    self.notices,
                );
                destination = awaited.map(Destination::LinkedSlide);
            }
        }
        Response { destination, ..Response::default() }
    }

    /// Opens the slide list at the current slide or card, or closes it.
    pub(in crate::store) fn toggle_slide_list(&mut self) {
        if self.panel.take() == Some(Panel::SlideList) {
            return;
        }
        self.lectures.list_slides(self.current_index().unwrap_or(0));
        self.lectures.picked_cards = self.offers.lecture.lists_cards.then(Vec::new);
        *self.panel = Some(Panel::SlideList);
    }

    /// Updates the open lecture and the slide list after the language or the run has changed.
    pub(in crate::store) fn refresh(&mut self) {
        if !self.offers.lecture.lists_cards {
            self.lectures.picked_cards = None;
        }
        let settled = if self.is_fetching { None } else { self.current_index() };
        let Lectures { open, files, picked_cards, .. } = &mut *self.lectures;
        let Some(lecture) = open else {
            if picked_cards.is_none() {
                self.panel.take_if(|panel| *panel == Panel::SlideList);
            }
            return;
        };
        if lecture.locale != self.locale {
            lecture.number_slides(files, self.locale);
        }
        if let Some(index) = settled {
            lecture.offer_newer(index, self.offers.lecture.is_frozen, self.notices);
        }
    }

    fn current_index(&self) -> Option<usize> {
        self.lectures.current_slide(self.study, self.run).map(|(_, index)| index)
    }

    /// Expires the notices, and closes the slide list unless it is shown as a side panel.
    fn prepare_jump(&mut self) {
        if self.offers.lecture.slide_list != SlideListPlace::SidePanel {
            self.panel.take_if(|panel| *panel == Panel::SlideList);
        }
        self.notices.expire();
    }

    fn jump_to_slide(&mut self, index: usize) -> Option<Destination> {
        if self.is_fetching {
            return None;
        }
        self.prepare_jump();
        Some(Destination::Slide(index))
    }

    fn jump_to_card(&mut self, index: usize) -> Option<Destination> {
        if !self.study.lesson.as_ref().is_some_and(|lesson| lesson.may_open(index)) {
            self.notices.inform(keys::LECTURE_CARD_LOCKED, Vec::new());
            return None;
        }
        self.prepare_jump();
        Some(Destination::Card(index))
    }

    /// Opens or closes an edit form. Returns the edited slide if the store has to move to it.
    fn open_form(&mut self, text: Option<EditedText>) -> Option<Destination> {
        self.lectures.change_list(&|list| list.open_form(text));
        let Some(EditedText::Slide(index)) = text else {
            return None;
        };
        let must_move = !self.is_fetching && self.current_index() != Some(index);
        must_move.then_some(Destination::Slide(index))
    }

    /// Saves an empty lecture, and asks for its name.
    fn create(&mut self) -> Response {
        let id = self.lectures.collection.unused_id();
        let response = self.edit(&|editor| {
            editor.create(id)?;
            editor.open(id, 0)
        });
        *self.panel = Some(Panel::SlideList);
        self.lectures.change_list(&|list| list.open_form(Some(EditedText::Name)));
        response
    }

    pub(in crate::store) fn add(&mut self, slides: &[WordedSlide]) -> Response {
        *self.panel = None;
        self.edit(&|editor| editor.add(slides))
    }

    /// Calls `change` with an `Editor`, and returns the slide and notice to show. `change` returns
    /// `None` if it is not possible.
    fn edit(&mut self, change: &dyn Fn(&mut Editor) -> Option<()>) -> Response {
        if !self.offers.lecture.has_saved_lectures {
            return Response::default();
        }
        let mut editor = Editor {
            current: self.current_index(),
            lectures: self.lectures,
            own_slide: &mut self.study.own_slide,
            changes: self.changes,
            run: self.run,
            notices: self.notices,
            saves: self.saves,
            locale: self.locale,
            outcome: Outcome::default(),
        };
        change(&mut editor);
        let Outcome { place, notice, second_offer } = editor.outcome;
        let destination = match place {
            Some(Place::Same(index)) => self.stay_on_slide(index),
            Some(Place::Other(index)) => Some(Destination::Slide(index)),
            None => None,
        };
        Response { destination, notice, second_offer }
    }

    /// Returns the current slide so that it is shown again after an edit. Returns `None` if that
    /// would lose the user's position in a script, or in a run that has moved on from the slide.
    fn stay_on_slide(&mut self, index: usize) -> Option<Destination> {
        let is_exploring =
            self.study.shows_what_if(self.run) || self.run.origin.path_span.is_some();
        if is_exploring {
            self.lectures.move_to_edited_path(self.study, index);
        }
        let must_show = !is_exploring || self.current_index() != Some(index);
        must_show.then_some(Destination::Slide(index))
    }
}
