//! Changes the saved lectures, and keeps the open lecture in sync with them.
use super::edit::Draft;
use super::saved::SaveRequests;
use super::saved::{LectureId, SavedLecture};
use super::show::pinned_script;
use super::undo::Change;
use super::{Lectures, OpenLecture, saved_name};
use crate::action::{Direction, EditedText, Lecture, Run, SlideEdit};
use crate::i18n::{Key, Locale, args, keys};
use crate::store::base::notice::{Args, Notices, Offer};
use crate::store::run::RunState;
use crate::store::run::undo::ChangeCounter;
use crate::store::study::OwnSlide;
use crate::typed::shorten;
use activity::lecture::{Deck, LectureLink, Slide, WordedSlide};
use std::rc::Rc;
use timeline::Timeline;

/// Maximum number of characters of a heading that a notice quotes.
const MAX_TITLE_CHARS: usize = 60;

/// The parts of the store that a change to a lecture affects. Showing a slide opens a run, so the
/// editor only reports its [`Outcome`].
pub(super) struct Editor<'a> {
    pub lectures: &'a mut Lectures,
    pub own_slide: &'a mut Option<OwnSlide>,
    pub changes: &'a mut ChangeCounter,
    pub run: &'a mut RunState,
    pub notices: &'a mut Notices,
    pub saves: &'a mut dyn SaveRequests,
    pub locale: Locale,
    /// The index of the slide that was on screen before the change.
    pub current: Option<usize>,
    pub outcome: Outcome,
}

/// What has to be shown after a change.
#[derive(Default)]
pub(super) struct Outcome {
    pub place: Option<Place>,
    pub notice: Option<(Key, Args, Offer)>,
    pub second_offer: Option<Offer>,
}

/// The index of the slide to show.
#[derive(Clone, Copy)]
pub(super) enum Place {
    /// The slide is on screen already.
    Same(usize),
    Other(usize),
}

impl Editor<'_> {
    /// Applies an edit to the open lecture if it is saved and editable, or else to a new copy.
    pub(super) fn edit(&mut self, edit: &SlideEdit) -> Option<()> {
        let mut old = self.lectures.open.clone()?;
        let Draft { mut deck, name, index } = old.edited(edit, self.current.unwrap_or(0))?;
        if deck == old.deck {
            return None;
        }
        let own = old.saved_id.and_then(|id| self.editable(id));
        if own.is_none() {
            let is_renamed = deck.name != old.deck.name;
            old.deck.name = self.name_of_copy(old.deck.name);
            if !is_renamed {
                deck.name.clone_from(&old.deck.name);
            }
        }
        let id = own.unwrap_or(self.lectures.collection.unused_id());
        let count = old.deck.slides.len().saturating_sub(deck.slides.len());
        let title = self.title(if count > 0 { &old.deck } else { &deck }, index);
        let is_typing = matches!(edit, SlideEdit::Write(..));
        let change = self.change(id, Some(&old.deck), &deck, name, title.clone())?;
        self.commit(change, is_typing && old.list.is_typing);
        self.lectures.open.as_mut()?.saved_id = Some(id);
        self.save();

        let OpenLecture { list, .. } = self.lectures.open.as_mut()?;
        list.is_typing = is_typing;
        match edit {
            // A title slide with several lines of text joins the previous section, so unfold that.
            SlideEdit::Write(..) | SlideEdit::Restore(_) => list.unfold_around(&deck.slides, index),
            SlideEdit::ToggleNetwork(_) | SlideEdit::SetView(..) => {}
            SlideEdit::AddTitle => {
                list.unfolded.push(index);
                list.open_form(Some(EditedText::Slide(index)));
                self.outcome.place = Some(Place::Other(index));
            }
            SlideEdit::Move(..) | SlideEdit::MoveTo(..) | SlideEdit::Remove(_) => {
                list.open_form(None);
                list.reveal(&deck.slides, index.min(deck.slides.len().saturating_sub(1)));
            }
        }
        if count > 0 {
            let key =
                if count == 1 { keys::LECTURE_REMOVED } else { keys::LECTURE_REMOVED_SECTION };
            self.offer_undo(key, args![title, count]);
        }
        Some(())
    }

    /// Appends slides to the saved lecture on screen. Without such a lecture, uses the most
    /// recently used lecture, or creates a new lecture. Adds nothing if it already ends with these
    /// slides.
    pub(super) fn add(&mut self, slides: &[WordedSlide]) -> Option<()> {
        let Lectures { open, collection, files, .. } = &*self.lectures;
        let shown = self.current.and(open.as_ref()).and_then(|it| self.editable(it.saved_id?));
        let latest = || Some(collection.latest(&|it| it.link().is_fully_readable())?.id);
        let id = shown.or_else(latest).unwrap_or(collection.unused_id());
        let mut deck =
            collection.get(id).map_or_else(Deck::default, |it| Deck::read(&it.link(), files));
        share_script(&mut deck, &slides.first()?.slide, &self.run.timeline);
        let (name, count) = (saved_name(&deck.name, id, self.locale), slides.len());
        let key = if deck.slides.ends_with(slides) {
            self.notices.remove_offers();
            keys::LECTURE_ADDED_BEFORE
        } else {
            deck.slides.extend_from_slice(slides);
            let change = self.change(id, None, &deck, keys::LECTURE_CHANGE_APPEND, name.clone())?;
            self.commit(change, false);
            self.save();
            if count == 1 { keys::LECTURE_ADDED } else { keys::LECTURE_ADDED_ALL }
        };
        let index = deck.slides.len() - count;
        let args = args![name, count, first = index + 1, last = deck.slides.len()].to_vec();
        let show = Offer::new(keys::LECTURE_SHOW, Lecture::OpenSaved(id, index));
        let undo = Offer::new(keys::KEYS_UNDO, Lecture::Undo(Direction::Previous));
        self.outcome.notice = Some((key, args, show));
        self.outcome.second_offer = self.lectures.edits.ends_with_append(id).then_some(undo);
        Some(())
    }

    /// Saves an empty lecture under an unused ID.
    pub(super) fn create(&mut self, id: LectureId) -> Option<()> {
        let (empty, title) = (Deck::default(), saved_name("", id, self.locale));
        let change = self.change(id, None, &empty, keys::LECTURE_CHANGE_ADD, title)?;
        self.commit(change, false);
        self.save();
        Some(())
    }

    /// Deletes the open lecture. It stays on screen, like a lecture from a link.
    pub(super) fn delete(&mut self) -> Option<()> {
        let open = self.lectures.open.as_ref()?;
        let SavedLecture { id, text } = self.lectures.collection.get(open.saved_id?)?.clone();
        let title = saved_name(&open.deck.name, id, self.locale);
        self.offer_undo(keys::LECTURE_DELETED, args![title]);
        let name = keys::LECTURE_CHANGE_REMOVE;
        self.commit(Change { id, before: Some(text), after: None, name, title }, false);
        self.save();
        Some(())
    }

    /// Opens a saved lecture and marks it as most recently used, so that all tabs add slides to it.
    pub(super) fn open(&mut self, id: LectureId, index: usize) -> Option<()> {
        let link = self.lectures.collection.get(id)?.link();
        self.notices.remove_offers();
        *self.own_slide = None;
        self.lectures.open_link(link.clone(), self.locale, self.notices);
        let open = self.lectures.open.as_mut()?;
        (open.saved_id, open.is_in_url) = (Some(id), true);
        let index = index.min(open.slides().len().saturating_sub(1));
        self.lectures.list_slides(index);
        self.outcome.place = Some(Place::Other(index));
        if link.is_fully_readable() && self.lectures.collection.latest(&|_| true)?.id != id {
            self.lectures.collection.set_link(id, &link, false);
            self.save();
        }
        Some(())
    }

    /// Adopts the lectures read from storage, so that the next edit builds on other tabs' changes.
    pub(super) fn take_stored(&mut self, stored: Vec<SavedLecture>, is_frozen: bool) {
        let Lectures { open, collection, .. } = &mut *self.lectures;
        let was_unsaved =
            open.as_ref().and_then(|it| it.saved_id).is_some_and(|id| collection.is_unsaved(id));
        collection.take_stored(stored);
        // Another tab's edits must not change a lecture while it is being presented.
        if !is_frozen && !was_unsaved {
            self.follow_saved();
        }
        self.lectures.identify_open();
    }

    /// Returns `id` if this release can read the whole lecture, so that saving it loses nothing.
    pub(super) fn editable(&self, id: LectureId) -> Option<LectureId> {
        self.lectures.collection.get(id)?.link().is_fully_readable().then_some(id)
    }

    /// Appends "(copy)" to `name` until no saved lecture has that name. An empty name stays empty,
    /// because unnamed lectures are shown with a number.
    fn name_of_copy(&self, mut name: String) -> String {
        let saved = self.lectures.collection.all().iter();
        let taken = Vec::from_iter(saved.filter_map(|it| Some(it.link().contents().ok()?.name)));
        while !name.is_empty() && taken.contains(&name) {
            name = self.locale.format(keys::LECTURE_COPY_NAME, args![name]);
        }
        name
    }

    fn title(&self, deck: &Deck, index: usize) -> String {
        let title = |slide| shorten(&self.lectures.heading(slide, self.locale), MAX_TITLE_CHARS);
        deck.slides.get(index).map_or_else(String::new, title)
    }

    fn offer_undo(&mut self, key: Key, args: &[(&'static str, String)]) {
        self.outcome.notice = Some((key, args.to_vec(), Offer::new(keys::KEYS_UNDO, Run::Undo)));
    }

    /// Builds the `Change` that saves `new`, or shows a notice if `new` is too large. If the
    /// lecture is not saved yet, undo will restore `original`, or delete the lecture if there is no
    /// `original`.
    fn change(
        &mut self,
        id: LectureId,
        original: Option<&Deck>,
        new: &Deck,
        name: Key,
        title: String,
    ) -> Option<Change> {
        let Lectures { collection, files, .. } = &*self.lectures;
        let Ok(after) = new.write(files) else {
            self.notices.inform(keys::LECTURE_TOO_LONG, Vec::new());
            return None;
        };
        let before =
            collection.get(id).map(SavedLecture::link).or_else(|| original?.write(files).ok());
        let text = |link: LectureLink| link.to_url("");
        Some(Change { id, before: before.map(text), after: Some(text(after)), name, title })
    }

    /// Applies a change and records it for undo. The keystrokes in one form count as one change.
    fn commit(&mut self, mut change: Change, continues_typing: bool) {
        let last =
            if continues_typing { self.lectures.edits.take_edit_before(&change) } else { None };
        change.apply(&mut self.lectures.collection, last.is_none());
        if let Some(last) = last {
            change.before = last.before;
        }
        self.lectures.edits.record(self.changes.next(), change);
        self.run.undo_stack.forget_undone();
    }

    /// Asks the browser to store what has changed, and updates the open lecture.
    pub(super) fn save(&mut self) {
        // An earlier notice's Undo button would now undo this change, not the change that it names.
        self.notices.remove_offers();
        self.saves.request(self.lectures.collection.unsaved.clone());
        self.follow_saved();
        self.lectures.identify_open();
    }

    /// Updates the open lecture to its saved version. If slides have moved, adjusts the current
    /// slide's index and the slide list so that they refer to the same slides as before.
    fn follow_saved(&mut self) -> Option<()> {
        let Lectures { open, collection, files, .. } = &mut *self.lectures;
        let open = open.as_mut()?;
        let link = collection.get(open.saved_id?)?.link();
        if link == open.link {
            return None;
        }
        let old = std::mem::take(&mut open.deck);
        (open.link, open.is_in_url) = (link, true);
        open.number_slides(files, self.locale);
        let track = |index| old.track(index, &open.deck);
        open.list.follow(&track);
        let own = self.own_slide.take();
        let last = open.outline.slides.len().checked_sub(1)?;
        let kept = track(self.current?);
        let index = kept.unwrap_or(self.current?.min(last));
        // Keep `own_slide` set until the next slide is shown. Otherwise the slide's run would count
        // as free play, and replacing it could show the notice about a new run.
        *self.own_slide = own.map(|own| OwnSlide { index, ..own });
        self.outcome.place = Some(kept.map_or(Place::Other(index), Place::Same));
        Some(())
    }
}

/// If `timeline` continues the last run in `deck`, makes that run's slides use the run of the
/// `added` slide. Steps that a lecturer adds while playing then share one script, so the app can
/// animate from one slide to the next.
fn share_script(deck: &mut Deck, added: &Slide, timeline: &Timeline) {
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
