//! Stores for tests. They step from event to event and have animations turned off.

#[cfg(test)]
pub(super) mod browser;

use super::Store;
use crate::action::{Action, Command, Lecture, Run, Time};
use crate::i18n::Key;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::lectures::StepFiles;
use crate::store::study::lesson::LessonFiles;
use activity::lecture::Slide;
use analysis::calls::call_name;
use cluster::event::{Event, LogEvent};
use course::lesson::Kind;

/// A lecturer's script with five captioned marks.
pub const CAPTIONED_SCRIPT: &str = "\
cluster nodes=5 seed=1
campaign 1
run until leader == 1
# n1 leads five nodes.
# zh: n1 是五个节点的领导者。
run until quiet
mark start
# The network splits: <b>n1</b> & n2 are the minority.
partition (1,2) (3,4,5)
mark split
# The old leader still accepts x=old.
propose 1 x=old
run 200ms
mark old
# The majority elects its own leader.
run until term(3) > 1 && committed(3) >= 2
mark stale
# The network heals.
heal
run until log(1) == log(3)
mark end
";

impl Store {
    /// Creates a store with default options.
    pub fn fresh() -> Self {
        Store::with_options(&[])
    }

    /// Creates a store from option names and values.
    pub fn with_options(options: &[(&str, &str)]) -> Self {
        let entries = options.iter().map(|(name, value)| ((*name).to_owned(), (*value).to_owned()));
        Store::new(Options::parse(entries), Prefs::stepping_by_event(), Motion::Reduced)
    }

    /// Creates a store that shows a built-in scenario.
    pub fn with_scenario(scenario: &str) -> Self {
        Store::with_options(&[("scenario", scenario)])
    }

    /// Types a script into the script panel and opens it.
    pub fn open_script_text(&mut self, script: &str) {
        self.reduce(Run::ScriptText(script.to_owned()));
        self.reduce(Run::OpenScript);
    }

    /// Applies an action, and then does the work that the app would do between frames.
    pub fn complete(&mut self, action: impl Into<Action>) {
        self.reduce(action);
        while let Some(work) = self.background_work() {
            self.reduce(work);
        }
    }

    /// Applies the same action several times.
    pub fn repeat(&mut self, times: usize, action: impl Into<Action> + Clone) {
        for _ in 0..times {
            self.reduce(action.clone());
        }
    }

    /// Advances real time until playback pauses by itself. Returns the headline at each position
    /// where playback waited, including the final position.
    pub fn watch_playback(&mut self) -> Vec<String> {
        let mut seen: Vec<(usize, String)> = Vec::new();
        for _ in 0..20_000 {
            let is_resting = self.playback.is_holding() || !self.playback.is_playing();
            if is_resting && seen.last().is_none_or(|(at, _)| *at != self.position()) {
                let headline = self
                    .playback
                    .narrated_step(&self.run, self.screen().depth())
                    .headline_text(self.locale());
                seen.push((self.position(), headline));
            }
            if !self.playback.is_playing() {
                return seen.into_iter().map(|(_, headline)| headline).collect();
            }
            self.reduce(Time::Elapsed(100.0));
        }
        panic!("playback does not stop: {seen:#?}");
    }

    /// Reads the built-in lessons of the open lecture from the repository.
    pub fn fetch_lecture_steps(&mut self) {
        while let Some(request) = self.next_step_request() {
            let files = request.location.as_ref().map(|location| lesson_files(location.id));
            let files = files.map_or(StepFiles::Unavailable, StepFiles::Lesson);
            self.apply(Lecture::Fetched(request, Box::new(files)).into());
        }
    }

    /// Returns the index of the open lecture's first captioned step.
    pub fn first_step_slide(&self) -> usize {
        let slides = self.lectures.open.as_ref().expect("a lecture is open").slides();
        slides.iter().position(|it| matches!(it, Slide::Step(..))).expect("it has a step")
    }

    /// Returns the locale keys of the visible notices, oldest first.
    pub fn notice_keys(&self) -> Vec<Key> {
        let notices = self.view.notices.list().iter();
        notices.map(|notice| notice.key).collect()
    }
}

/// Splits a URL's query and fragment into options. Does not decode percent escapes.
pub fn url_options(url: &str) -> Vec<(&str, &str)> {
    let (query, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let pairs = query.trim_start_matches('?').split_terminator('&');
    let options = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
    options.chain((!fragment.is_empty()).then_some(("link", fragment))).collect()
}

/// Reads the script and the English text of a built-in lesson or challenge from the repository.
pub fn lesson_files(id: &str) -> LessonFiles {
    let root = format!("{}/../..", env!("CARGO_MANIFEST_DIR"));
    let (kind, directory) =
        if crate::store::base::catalogue::CHALLENGES.iter().any(|it| it.id == id) {
            (Kind::Challenge, format!("{root}/challenges/{id}"))
        } else {
            (Kind::Lesson, format!("{root}/lessons/{id}"))
        };
    let file = |name| {
        std::fs::read_to_string(format!("{directory}/{name}")).expect("the lesson file exists")
    };
    LessonFiles {
        is_built_in: true,
        id: id.to_owned(),
        kind,
        script: file(kind.script()),
        texts: vec![("en".to_owned(), file("en.md"))],
    }
}

/// Returns a store at the step of the start page's run in which n1 handles n3's rejection.
pub fn at_backoff() -> Store {
    let mut store = Store::with_options(&[("scenario", "stale-tail"), ("depth", "etcd")]);
    store.reduce(Command::Heal);
    let is_backoff = |event: &Event| matches!(event, Event::Log(LogEvent::RejectHandled { .. }));
    for _ in 0..200 {
        store.reduce(Time::Step);
        if store.run.timeline.events().iter().any(is_backoff) {
            return store;
        }
    }
    panic!("n3 rejects no MsgApp");
}

/// Visits every recorded step of the run.
pub fn each_step(store: &mut Store, mut visit: impl FnMut(&Store)) {
    for position in 1..=store.run.timeline.len() {
        store.reduce(Time::Seek(position));
        visit(store);
    }
}

impl Store {
    /// Returns the name of the selected call.
    pub fn selected_name(&self) -> &'static str {
        let selected = self.playback.selected_call(&self.run);
        call_name(selected.expect("a call is selected").call())
    }
}
