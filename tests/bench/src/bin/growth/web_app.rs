//! What a user does in the web app, with all the work that follows from it except drawing.
use model::action::{Action, Client, Lecture, Run, SlideEdit, TextField, Time, View};
use model::store::Store;
use model::store::base::prefs::{StopAt, Tab};
use model::store::storage::{NotSaved, Saver, Storage};
use model::view_model::{history, log_diagram, share};
use std::hint::black_box;

/// Storage that accepts every value and keeps none.
struct Discard;

impl Storage for Discard {
    fn keys(&self) -> Vec<String> {
        Vec::new()
    }

    fn get(&self, _: &str) -> Option<String> {
        None
    }

    fn set(&self, _: &str, value: &str) -> Result<(), NotSaved> {
        black_box(value);
        Ok(())
    }

    fn remove(&self, _: &str) {}
}

/// Opens a script, at the end of its run.
pub(crate) fn open(text: String) -> Store {
    let mut store = Store::fresh();
    store.reduce(Run::ScriptLoaded { text, open_now: true });
    assert_eq!(store.view.script.error, None);
    while let Some(work) = store.background_work() {
        store.reduce(work);
    }
    list_history(&store);
    store
}

/// Proposes a value and saves the run, as the app does a second after each change.
pub(crate) fn propose(store: &mut Store) {
    let saver = Saver::new(Discard, Discard, String::new(), store.work(), Default::default());
    store.reduce(Client::ProposeDraft);
    assert!(store.run.user.has_input, "the proposal is accepted");
    assert_eq!(saver.save_current(store.work(), 0), None);
}

/// Finds the evidence of the last step, as the diagram does in each frame.
pub(crate) fn find_evidence(store: &mut Store) {
    const FRAMES: usize = 200;
    for _ in 0..FRAMES {
        black_box(log_diagram::request(store, store.view.sizes.logs).evidence);
    }
}

/// Proposes a value, and steps through its stops in both directions, with History open.
pub(crate) fn step(store: &mut Store) {
    const STOPS: usize = 30;
    store.reduce(View::StepSize(StopAt::Headline));
    store.reduce(Client::ProposeDraft);
    for step in [Time::Step, Time::Back] {
        for _ in 0..STOPS {
            store.reduce(step.clone());
            list_history(store);
        }
    }
}

fn list_history(store: &Store) {
    for tab in [Tab::History, Tab::Clients] {
        black_box(history::history(store.scene(), tab, false));
    }
}

pub(crate) fn share(store: &mut Store) {
    assert!(!share::share(store).rows.is_empty(), "the run fits into a link");
}

/// Writes a lecture with one slide per heading, and leaves the form of the last slide open.
pub(crate) fn write_lecture(headings: &str) -> Store {
    let mut store = Store::with_options(&[("keys", "page")]);
    store.reduce(Lecture::New);
    for heading in headings.lines() {
        store.reduce(Lecture::Edit(SlideEdit::AddTitle));
        for (field, repeats) in [(TextField::Heading, 1), (TextField::Note, 50)] {
            store.reduce(Lecture::Edit(SlideEdit::Write(field, heading.repeat(repeats))));
        }
    }
    assert_eq!(store.lectures.link().path.split(',').count(), headings.lines().count());
    store
}

/// Types without a pause, so the save that follows is not included.
pub(crate) fn type_keys(store: &mut Store) {
    const KEYS: usize = 100_000;
    let revision = store.revision;
    for count in 0..KEYS {
        let key = Action::from(Lecture::Type(TextField::Note, "x".repeat(count % 500)));
        assert_eq!(store.lectures.take_typed(Some(&key)), None);
        assert!(store.reduce(key).is_empty(), "a key has no effect on the browser");
    }
    assert_eq!(store.revision, revision, "a key causes no redraw");
}
