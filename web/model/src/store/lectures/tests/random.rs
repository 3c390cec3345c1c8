//! Random edits, reloads, Back and received links in two tabs, with a storage that fills up.
//!
//! The *work* in a lecture is its slides and their notes. After each action, every stored lecture
//! must still have all its work, unless the acting tab removed that work or undid its own addition
//! of it. Some notes are too long for a link.
use super::*;
use crate::store::lectures::saved::SavedLecture;
use crate::store::lectures::undo::Change;
use crate::store::storage::arrival::Arrival;
use activity::lecture::WordedSlide;
use test_support::sweep;

const SEEDS: u64 = 40;
const STEPS: usize = 120;

type Work = Vec<(LectureId, String)>;

fn work_on(id: LectureId, slides: &[WordedSlide]) -> Work {
    let pieces = slides.iter().flat_map(|it| [format!("{:?}", it.slide), it.words.note.clone()]);
    pieces.filter(|piece| !piece.is_empty()).map(|piece| (id, piece)).collect()
}

fn work_in(lectures: &[SavedLecture]) -> Work {
    let read = |it: &SavedLecture| {
        work_on(it.id, &Deck::read(&it.link(), &FetchedSteps::default()).slides)
    };
    lectures.iter().flat_map(read).collect()
}

/// Removes one copy of each item of `other` from `work`, because a lecture can have equal slides.
fn without(mut work: Work, other: &Work) -> Work {
    for piece in other {
        if let Some(at) = work.iter().position(|it| it == piece) {
            work.remove(at);
        }
    }
    work
}

struct Lecturer {
    tab: Tab,
    visited: Vec<String>,
    /// The work that this tab has added since it was loaded, and so may undo.
    added: Work,
    /// The work that this tab has removed since it last had no unsaved changes.
    removed: Work,
}

impl Lecturer {
    fn new(browser: &Browser) -> Self {
        let visited =
            ["lesson=01", "lesson=02", "path=01:start,02:start"].map(str::to_owned).to_vec();
        Lecturer {
            tab: open(browser, &visited[0]),
            visited,
            added: Work::new(),
            removed: Work::new(),
        }
    }

    fn work(&self) -> Work {
        work_in(self.tab.store.lectures.collection.all())
    }

    fn go(&mut self, url: &str, arrival: Arrival) {
        self.tab.go(&format!("keys=page&{}", url.trim_start_matches('?')), arrival);
        self.added.clear();
    }

    /// Undoes or redoes. Counts work as deliberately removed only if this tab added it in the
    /// change that the undo notice names.
    fn take_back(&mut self, direction: Direction, action: Run) {
        let last = self.tab.store.lectures.edits.stack(direction).last().cloned();
        self.tab.act(action);
        let Some((_, Change { id, before, after, name, title })) = last else {
            return;
        };
        let named = ("action", self.tab.store.fill(name, &[("title", title)]));
        if self.tab.store.view.notices.list().iter().any(|it| it.args.contains(&named)) {
            let work = |text: Option<String>| {
                work_in(text.map(|text| SavedLecture { id, text }).as_slice())
            };
            let changed = without(work(after), &work(before));
            self.removed.extend(changed.into_iter().filter(|piece| self.added.contains(piece)));
        }
    }

    fn step(&mut self, rng: &mut Prng, note: &str) {
        let mut below = |count: usize| rng.below(count.max(1) as u64) as usize;
        self.tab.read_lectures();
        if self.tab.store.current_slide().is_some() {
            self.visited.push(self.tab.address());
        }
        let (before, open) =
            (self.work(), self.tab.store.lectures.open.clone().unwrap_or_default());
        let (id, slides) = (open.saved_id.unwrap_or(0), &open.deck.slides);
        let (index, url) = (below(slides.len()), self.visited[below(self.visited.len())].clone());
        match below(20) {
            0..3 if self.tab.store.study.lesson.is_some() => self.tab.act(ADD),
            3..6 if slides.get(index).is_some_and(|it| it.words.note.is_empty()) => {
                self.tab.act(Lecture::OpenForm(Some(EditedText::Slide(index))));
                self.tab.act(Lecture::Type(TextField::Note, note.to_owned()));
                self.tab.autosave();
                assert!(self.work().iter().any(|(_, piece)| piece == note), "a note is dropped");
            }
            6 => edit(&mut self.tab, SlideEdit::MoveTo(index, below(9))),
            7 => {
                self.removed.extend(work_on(id, &slides[open.row_slides(index).unwrap_or(0..0)]));
                edit(&mut self.tab, SlideEdit::Remove(index));
            }
            8 if below(3) == 0 => {
                self.removed.extend(work_on(id, slides));
                self.tab.act(Lecture::Delete);
            }
            8 => self.tab.act(Lecture::New),
            9..12 if below(3) == 0 => self.take_back(Direction::Next, Run::Redo),
            9..12 => self.take_back(Direction::Previous, Run::Undo),
            12 | 13 => self.tab.act(Lecture::OpenSaved(1 + below(2), index)),
            14 => self.tab.act(View::TogglePresentation),
            15 => return self.go(&self.visited[self.visited.len() - 1].clone(), Arrival::Return),
            16 => return self.go(&url, Arrival::Return),
            17 => return self.go(&url.replace("#l1.", ["#l1.x", "#l2."][below(2)]), Arrival::Link),
            _ => edit(&mut self.tab, SlideEdit::AddTitle),
        }
        self.added.extend(without(self.work(), &before));
    }
}

/// Runs random actions and describes the first loss of work. Calls `meddle` after each action.
fn find_loss(seed: u64, meddle: &dyn Fn(&Browser)) -> Option<String> {
    let (browser, mut rng) = (Browser::default(), Prng::new(seed));
    let mut lecturers = [Lecturer::new(&browser), Lecturer::new(&browser)];
    let stored_work = || work_in(&lectures::load_all(&browser.local));
    for step in 0..STEPS {
        browser.local.limit((rng.below(8) == 0).then_some(0));
        let (lecturer, before) = (&mut lecturers[rng.below(2) as usize], stored_work());
        let padding = if rng.below(20) == 0 { overflowing_text() } else { String::new() };
        lecturer.step(&mut rng, &format!("note {step}{padding}"));
        meddle(&browser);
        let lost = without(without(before, &stored_work()), &lecturer.removed);
        if !lost.is_empty() {
            return Some(format!("seed {seed}, step {step}: {lost:?}"));
        }
        if lecturer.tab.store.lectures.has_unsaved_changes() {
            assert!(lecturer.tab.problems.contains(&SaveProblem::LectureNotSaved), "seed {seed}");
        } else {
            lecturer.removed.clear();
        }
    }
    None
}

#[test]
fn no_saved_slide_or_text_is_gone_without_an_explicit_removal() {
    sweep::for_each(sweep::seeds(SEEDS), |seed| {
        assert_eq!(find_loss(seed, &|_| {}), None);
    });
}

#[test]
fn the_check_notices_a_copy_that_replaces_the_first_lecture() {
    let replace = |browser: &Browser| {
        if let Some(copy) = browser.local.get("raftglass.lecture-extra.2") {
            let _ = browser.local.set(FIRST_KEY, &copy);
        }
    };
    assert!((0..SEEDS).any(|seed| find_loss(seed, &replace).is_some()));
}
