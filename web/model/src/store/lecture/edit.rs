//! Changes My lecture, with undo, and keeps it in step with the other tabs.
use super::list::{section, title_before};
use super::show::adjacent;
use super::{OpenLecture, OwnSlide};
use crate::action::{Direction, EditedText, Panel, SlideEdit};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::effect::Effect;
use activity::lecture::{self, LectureLink, Slide, Title};

/// Maximum number of changes that can be undone.
const MAX_UNDO: usize = 100;

/// The lecture that this browser stores.
#[derive(Clone, Default)]
pub(crate) struct MyLecture {
    /// Empty if there is none.
    pub link: LectureLink,
    /// Whether the storage has rejected `link`.
    pub is_unsaved: bool,
    before: Vec<Version>,
    after: Vec<Version>,
}

/// What undo or redo returns to. The two differ before a lecture is copied to My lecture.
#[derive(Clone)]
struct Version {
    stored: LectureLink,
    shown: LectureLink,
}

impl MyLecture {
    /// Changes the link as one step of undo, which then shows the lecture `shown`.
    fn replace(&mut self, link: LectureLink, shown: LectureLink) {
        self.before.push(Version { stored: std::mem::replace(&mut self.link, link), shown });
        self.after.clear();
        if self.before.len() > MAX_UNDO {
            self.before.remove(0);
        }
    }

    /// Returns whether the lecture has no slide, and so nothing to lose.
    pub(crate) fn is_empty(&self) -> bool {
        self.link.path.is_empty()
    }
}

/// A lecture after an edit.
struct Draft {
    name: String,
    slides: Vec<Slide>,
    /// The index that each slide had before. A new slide has none.
    origins: Vec<Option<usize>>,
    /// The slide whose row gets the focus.
    focused: usize,
}

impl Draft {
    /// Applies an edit to a copy of the lecture. Returns `None` if it is not possible.
    fn new(lecture: &OpenLecture, edit: &SlideEdit, current: usize, title: String) -> Option<Self> {
        let mut draft = Draft {
            name: lecture.name.clone(),
            slides: lecture.slides().to_vec(),
            origins: (0..lecture.slides().len()).map(Some).collect(),
            focused: current,
        };
        match *edit {
            SlideEdit::Move(index, direction) => {
                let is_title = matches!(draft.slides.get(index)?, Slide::Title(_));
                let is_folded = is_title && !lecture.list.unfolded.contains(&index);
                draft.move_slide(index, direction, is_folded)?;
            }
            SlideEdit::Remove(index) => {
                draft.slides.get(index)?;
                draft.slides.remove(index);
                draft.origins.remove(index);
                draft.focused = index.min(draft.slides.len().saturating_sub(1));
            }
            SlideEdit::AddTitle => {
                let title = Title { heading: title, line: String::new() };
                draft.slides.insert(current, Slide::Title(title));
                draft.origins.insert(current, None);
            }
            SlideEdit::Write { target, ref text, ref line } => draft.write(target, text, line)?,
        }
        Some(draft)
    }

    /// Swaps a slide with its neighbour, or a whole section with the adjacent section.
    fn move_slide(&mut self, index: usize, direction: Direction, is_section: bool) -> Option<()> {
        let block =
            |start| if is_section { section(&self.slides, start) } else { start..start + 1 };
        let first = block(match direction {
            Direction::Previous if is_section => title_before(&self.slides, index)?,
            Direction::Previous => adjacent(index, direction)?,
            Direction::Next => index,
        });
        self.slides.get(first.end)?;
        let both = first.start..block(first.end).end;
        self.slides[both.clone()].rotate_left(first.len());
        self.origins[both].rotate_left(first.len());
        self.focused = self.index_of(index)?;
        Some(())
    }

    fn write(&mut self, target: EditedText, text: &str, line: &str) -> Option<()> {
        let (text, line) = (text.trim().to_owned(), line.trim().to_owned());
        let EditedText::Slide(index) = target else {
            self.name = text;
            return Some(());
        };
        match self.slides.get_mut(index).filter(|_| !text.is_empty())? {
            Slide::Title(title) => *title = Title { heading: text, line },
            Slide::Step(_, mark) => mark.caption = text,
            Slide::Card { .. } | Slide::Source(_) | Slide::Missing(_) => return None,
        }
        self.focused = index;
        Some(())
    }

    fn index_of(&self, origin: usize) -> Option<usize> {
        self.origins.iter().position(|it| *it == Some(origin))
    }
}

impl Store {
    /// Returns whether this instance reads and writes My lecture. An embed or a package never does.
    pub fn has_my_lecture(&self) -> bool {
        self.view.is_standalone && !self.view.embed.is_embedded && !self.view.embed.is_packaged
    }

    pub(super) fn open_my_lecture(&mut self, index: usize) {
        let link = self.study.lectures.mine.link.clone();
        self.view.notices.remove_offers();
        self.study.lectures.open_link(link, self.view.prefs.locale, &mut self.view.notices);
        if let Some(lecture) = &mut self.study.lectures.open {
            lecture.is_in_url = true;
        }
        self.show_slide(index);
        self.open_slide_list(index);
    }

    pub(super) fn request_edit(&mut self, edit: SlideEdit) {
        let lectures = &self.study.lectures;
        if lectures.is_mine_open() || lectures.mine.is_empty() {
            return self.apply_edit(&edit);
        }
        self.change_list(&|list| {
            list.waiting_edit = Some(edit.clone());
            list.focus_count += 1;
        });
    }

    pub(super) fn apply_waiting_edit(&mut self) {
        let lecture = self.study.lectures.open.as_mut();
        if let Some(edit) = lecture.and_then(|lecture| lecture.list.waiting_edit.take()) {
            self.apply_edit(&edit);
        }
    }

    fn apply_edit(&mut self, edit: &SlideEdit) {
        let current = self.current_slide().map(|(_, index)| index);
        let Some(lecture) = self.study.lectures.open.as_ref().filter(|_| self.has_my_lecture())
        else {
            return;
        };
        let title = self.text(keys::LECTURE_NEW_TITLE);
        let Some(draft) = Draft::new(lecture, edit, current.unwrap_or(0), title) else {
            return;
        };
        let (shown, mut list) = (lecture.link.clone(), lecture.list.clone());
        if !self.write_my_lecture(&draft.name, &draft.slides, shown) {
            return;
        }
        let is_new_title = *edit == SlideEdit::AddTitle;
        list.unfolded = list.unfolded.iter().filter_map(|title| draft.index_of(*title)).collect();
        list.unfolded.extend(is_new_title.then_some(draft.focused));
        list.open_form(is_new_title.then_some(EditedText::Slide(draft.focused)));
        list.reveal(&draft.slides, draft.focused);
        self.change_list(&|open| open.clone_from(&list));
        let kept = current.filter(|_| !is_new_title).and_then(|index| draft.index_of(index));
        self.reload_lecture(
            self.study.lectures.mine.link.clone(),
            Some(kept.unwrap_or(draft.focused)),
        );
    }

    /// Stores these slides as My lecture. If they exceed a limit, says so and returns `false`.
    pub(super) fn write_my_lecture(
        &mut self,
        name: &str,
        slides: &[Slide],
        shown: LectureLink,
    ) -> bool {
        let Ok(link) = lecture::write(name, slides, &self.study.lectures.files) else {
            self.view.notices.inform(keys::LECTURE_TOO_LONG, Vec::new());
            return false;
        };
        self.study.lectures.mine.replace(link, shown);
        self.save_my_lecture();
        true
    }

    pub(super) fn empty_my_lecture(&mut self) {
        self.view.notices.remove_offers();
        self.write_my_lecture("", &[], self.study.lectures.mine.link.clone());
    }

    fn save_my_lecture(&mut self) {
        let mine = &mut self.study.lectures.mine;
        mine.is_unsaved = false;
        self.view.notices.remove(keys::LECTURE_NOT_SAVED);
        self.effects.push(Effect::SaveLecture(mine.link.to_url("")));
    }

    /// Gives the open lecture another link, and shows its slide with this index.
    pub(super) fn reload_lecture(&mut self, link: LectureLink, index: Option<usize>) {
        let (locale, lectures) = (self.locale(), &mut self.study.lectures);
        let Some(lecture) = &mut lectures.open else {
            return;
        };
        (lecture.link, lecture.is_in_url) = (link, true);
        lecture.number_slides(&lectures.files, locale);
        let last = lecture.slides().len().checked_sub(1);
        let index = index.zip(last).map(|(index, last)| index.min(last));
        // An own slide stays on screen until the next one replaces it, so that no run looks left.
        lecture.own_slide =
            lecture.own_slide.zip(index).map(|(own, index)| OwnSlide { index, ..own });
        if let Some(index) = index {
            self.show_slide(index);
        }
    }

    /// Works like [`Self::reload_lecture`], and stays on the same slide if the lecture still has
    /// it.
    fn follow_link(&mut self, link: LectureLink) {
        let changed = OpenLecture::new(link.clone(), &self.study.lectures.files, self.locale());
        let index = self.current_slide().map(|(lecture, index)| {
            let slide = &lecture.slides()[index];
            let same = (0..changed.slides().len()).filter(|at| changed.slides()[*at] == *slide);
            same.min_by_key(|at| at.abs_diff(index)).unwrap_or(index)
        });
        self.reload_lecture(link, index);
        if self.view.panel == Some(Panel::SlideList) {
            let row = index.unwrap_or(0).min(changed.slides().len().saturating_sub(1));
            self.change_list(&|list| {
                list.open_form(None);
                list.unfolded.clear();
                list.reveal(changed.slides(), row);
            });
        }
    }

    /// Takes over the stored lecture, so that the next change here builds on that of another tab.
    pub(super) fn take_stored_lecture(&mut self, link: LectureLink) {
        let lectures = &mut self.study.lectures;
        if lectures.mine.link == link {
            return;
        }
        // A lecture that is being presented must not change under the lecturer.
        let follows = lectures.is_mine_open() && !self.view.presentation.presenting;
        if lectures.mine.is_empty() {
            lectures.mine.link = link.clone();
        } else {
            lectures.mine.replace(link.clone(), lectures.mine.link.clone());
        }
        lectures.mine.is_unsaved = false;
        if follows {
            self.follow_link(link);
        }
    }

    /// Undoes or redoes a change to My lecture, or says that there is none.
    pub(in crate::store) fn undo_edit(&mut self, direction: Direction) {
        let lectures = &mut self.study.lectures;
        let MyLecture { link, before, after, .. } = &mut lectures.mine;
        let (from, to, nothing) = match direction {
            Direction::Previous => (before, after, keys::NOTICE_NOTHING_TO_UNDO),
            Direction::Next => (after, before, keys::NOTICE_NOTHING_TO_REDO),
        };
        let Some((open, version)) = lectures.open.as_ref().zip(from.pop()) else {
            return self.view.notices.inform(nothing, Vec::new());
        };
        let stored = std::mem::replace(link, version.stored);
        to.push(Version { stored, shown: open.link.clone() });
        self.save_my_lecture();
        self.follow_link(version.shown);
    }
}
