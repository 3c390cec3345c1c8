//! Handles the actions on lectures, and says which slide the store has to show afterwards.
use super::editor::{Editor, Outcome, Place};
use crate::action::{Addition, EditedText, Lecture, Panel};
use crate::i18n::{Key, keys};
use crate::mode::{Offers, SlideListPlace};
use crate::store::effect::Effect;
use crate::store::history::History;
use crate::store::notice::{Args, Offer};
use crate::store::playback::Playback;
use crate::store::screen::Screen;
use crate::store::selection::Selection;
use crate::store::{RunState, StudyState, ViewState};

/// The parts of the store that the actions on lectures need.
pub(in crate::store) struct LectureActions<'a> {
    pub offers: Offers,
    pub study: &'a mut StudyState,
    pub view: &'a mut ViewState,
    pub run: &'a mut RunState,
    pub history: &'a mut History,
    pub effects: &'a mut Vec<Effect>,
    pub selection: &'a Selection,
    pub playback: &'a Playback,
    /// Whether a lesson or script is being fetched, which would replace the slide on screen.
    pub is_fetching: bool,
}

/// What an action leaves to the store, because showing a slide can open another run.
#[derive(Default)]
#[must_use]
pub(in crate::store) struct Response {
    pub destination: Option<Destination>,
    /// It comes after the slide, because a new run removes the notices.
    pub notice: Option<(Key, Args, Offer)>,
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
        let (locale, is_frozen) = (self.view.prefs.locale, self.offers.lecture.is_frozen);
        let lectures = &mut self.study.lectures;
        let mut destination = None;
        match action {
            Lecture::Show(index) => destination = self.jump_to_slide(index),
            Lecture::ShowCard(index) => destination = self.jump_to_card(index),
            Lecture::OpenSaved(id, index) => {
                self.view.panel = Some(Panel::SlideList);
                return self.edit(&|editor| editor.open(id, index));
            }
            Lecture::New => return self.create(),
            Lecture::Delete => return self.edit(&|editor| editor.delete()),
            Lecture::Add(addition) => return self.add(addition),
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
            Lecture::Share => self.view.show_panel(Panel::Share, self.offers.panels),
            Lecture::Stored(stored) => {
                return self.edit(&|editor| {
                    editor.take_stored(stored.clone(), is_frozen);
                    Some(())
                });
            }
            Lecture::Fetched(request, files) => {
                let awaited = lectures.take_files(request, *files, locale, &mut self.view.notices);
                destination = awaited.map(Destination::LinkedSlide);
            }
        }
        Response { destination, notice: None }
    }

    /// Opens the slide list at the current slide or card, or closes it.
    pub(in crate::store) fn toggle_slide_list(&mut self) {
        if self.view.panel.take() == Some(Panel::SlideList) {
            return;
        }
        self.study.lectures.list_slides(self.current_index().unwrap_or(0));
        self.study.lectures.picked_cards = self.offers.lecture.lists_cards.then(Vec::new);
        self.view.panel = Some(Panel::SlideList);
    }

    /// Updates what the open lecture derives from the language, the run and playback.
    pub(in crate::store) fn refresh(&mut self) {
        if !self.offers.lecture.lists_cards {
            self.study.lectures.picked_cards = None;
        }
        let settled = if self.is_fetching { None } else { self.current_index() };
        let (is_moving, is_frozen) = (self.playback.has_target(), self.offers.lecture.is_frozen);
        self.study.lectures.refresh(settled, is_moving, is_frozen, self.view);
    }

    fn screen(&self) -> Screen<'_> {
        Screen {
            offers: self.offers,
            run: self.run,
            selection: self.selection,
            study: self.study,
            view: self.view,
        }
    }

    fn current_index(&self) -> Option<usize> {
        self.study.current_slide(self.run).map(|(_, index)| index)
    }

    /// Expires the notices, and closes the slide list unless it has room of its own.
    fn prepare_jump(&mut self) {
        if self.offers.lecture.slide_list != SlideListPlace::SidePanel {
            self.view.panel.take_if(|panel| *panel == Panel::SlideList);
        }
        self.view.notices.expire();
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
            self.view.notices.inform(keys::LECTURE_CARD_LOCKED, Vec::new());
            return None;
        }
        self.prepare_jump();
        Some(Destination::Card(index))
    }

    /// Opens or closes a form. The picture follows the slide that is edited.
    fn open_form(&mut self, text: Option<EditedText>) -> Option<Destination> {
        self.study.lectures.change_list(&|list| list.open_form(text));
        let Some(EditedText::Slide(index)) = text else {
            return None;
        };
        let must_move = !self.is_fetching && self.current_index() != Some(index);
        must_move.then_some(Destination::Slide(index))
    }

    /// Saves an empty lecture, and asks for its name.
    fn create(&mut self) -> Response {
        let id = self.study.lectures.shelf.unused_id();
        let response = self.edit(&|editor| {
            editor.create(id)?;
            editor.open(id, 0)
        });
        self.view.panel = Some(Panel::SlideList);
        self.study.lectures.change_list(&|list| list.open_form(Some(EditedText::Name)));
        response
    }

    fn add(&mut self, addition: Addition) -> Response {
        let slides = self.screen().slides_to_add(addition, self.playback);
        self.view.panel = None;
        self.edit(&|editor| editor.add(&slides))
    }

    /// Lets the editor make a change, which returns `None` if it is not possible.
    fn edit(&mut self, change: &dyn Fn(&mut Editor) -> Option<()>) -> Response {
        if !self.offers.lecture.has_saved_lectures {
            return Response::default();
        }
        let mut editor = Editor {
            current: self.current_index(),
            lectures: &mut self.study.lectures,
            history: self.history,
            run: self.run,
            notices: &mut self.view.notices,
            effects: self.effects,
            locale: self.view.prefs.locale,
            outcome: Outcome::default(),
        };
        change(&mut editor);
        let Outcome { place, notice } = editor.outcome;
        let destination = match place {
            Some(Place::Same(index)) => self.stay_on_slide(index),
            Some(Place::Other(index)) => Some(Destination::Slide(index)),
            None => None,
        };
        Response { destination, notice }
    }

    /// Shows the slide on screen as it is after an edit, unless that would end a what-if.
    fn stay_on_slide(&mut self, index: usize) -> Option<Destination> {
        let is_exploring = self.screen().shows_what_if() || self.run.path_span.is_some();
        if is_exploring {
            self.study.move_to_edited_path(index);
        }
        let must_show = !is_exploring || self.current_index() != Some(index);
        must_show.then_some(Destination::Slide(index))
    }
}
