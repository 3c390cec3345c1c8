//! Opens URLs and stored data in a store, and performs its effects as the browser would.
use super::{file_names, read, repository_root};
use crate::action::{Action, Study};
use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::effect::Effect;
use crate::store::study::lesson::LessonFiles;
use crate::store::study::lesson_progress::LessonProgress;
use course::lesson::Kind;
use std::path::Path;

/// What a visitor has kept from an earlier visit.
#[derive(Default)]
pub(super) struct Stored<'a> {
    /// The lesson progress in `localStorage`.
    pub progress: &'a str,
    /// The text in `sessionStorage` that a reload restores.
    pub tab: Option<&'a str>,
    /// The `state` that a host page or an LMS passes back.
    pub host_state: Option<&'a str>,
}

/// Returns the options in the query and the fragment of a URL.
pub(super) fn parameters(url: &str) -> impl Iterator<Item = (String, String)> {
    let (page, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let query = page.split_once('?').map_or("", |(_, query)| query);
    let parameters = query.split_terminator('&').map(|parameter| {
        let (name, value) = parameter.split_once('=').unwrap_or((parameter, ""));
        (name.to_owned(), value.replace('+', " "))
    });
    let link = (!fragment.is_empty()).then(|| ("link".to_owned(), fragment.to_owned()));
    parameters.chain(link)
}

/// Opens the web app at a URL, of which only the query and the fragment matter.
pub(super) fn visit(url: &str, stored: &Stored) -> Store {
    let state = stored.host_state.map(|state| ("state".to_owned(), state.to_owned()));
    let options = Options::parse(parameters(url).chain(state));
    let mut store = Store::new(options, Prefs::default(), Motion::Reduced).with_saved_state(
        LessonProgress::parse(stored.progress),
        Vec::new(),
        stored.tab.map(str::to_owned),
    );
    load_pending_lessons(&mut store);
    store
}

/// Opens a URL. Fails on any notice except the one about renumbered lessons.
pub(super) fn open(url: &str) -> Result<Store, String> {
    open_with_progress(url, "")
}

/// Like [`open`], for a visitor with stored progress.
pub(super) fn open_with_progress(url: &str, progress: &str) -> Result<Store, String> {
    let stored = Stored { progress, ..Stored::default() };
    let store = visit(url, &stored);
    let notices = store.view.notices.list().iter();
    let about_age = [keys::NOTICE_EARLIER_LESSON, keys::NOTICE_EARLIER_VERSION];
    let mut unexpected = notices.filter(|notice| !about_age.contains(&notice.key));
    match unexpected.next() {
        None => Ok(store),
        Some(notice) => Err(format!("{url}: {:?} {:?}", notice.key, notice.args)),
    }
}

/// Resumes a saved run. If the run was saved for one tab, its first line is the page's URL.
pub(super) fn resume_run(text: &str) -> Result<Store, String> {
    let (url, rest) = text.split_once('\n').unwrap_or_default();
    let text = if url.contains("://") { rest } else { text };
    let mut store = Store::new(Options::default(), Prefs::default(), Motion::Reduced);
    if !store.resume(text) {
        return Err("the saved run cannot be read".to_owned());
    }
    load_pending_lessons(&mut store);
    // A long run is replayed between frames.
    while let Some(work) = store.background_work() {
        store.reduce(work);
    }
    Ok(store)
}

/// Applies an action, and loads the lessons that it requests.
pub(super) fn act(store: &mut Store, action: impl Into<Action>) {
    let effects = store.reduce(action);
    load_lessons(store, effects);
}

pub(super) fn load_pending_lessons(store: &mut Store) {
    let effects = store.take_effects();
    load_lessons(store, effects);
}

fn load_lessons(store: &mut Store, effects: Vec<Effect>) {
    for effect in effects {
        match effect {
            Effect::FetchLesson(location) => {
                let directory = repository_root().join(location.directory).join(location.id);
                let files = lesson_files(location.id, location.kind, &directory);
                act(store, Study::Start(Box::new(files)));
            }
            Effect::StartLesson(files) => act(store, Study::Start(files)),
            _ => {}
        }
    }
}

/// Reads the files of a lesson or a challenge.
pub(super) fn lesson_files(id: &str, kind: Kind, directory: &Path) -> LessonFiles {
    let texts = file_names(directory).into_iter().filter_map(|name| {
        let tag = name.strip_suffix(".md")?.to_owned();
        Some((tag, read(&directory.join(name))))
    });
    LessonFiles {
        id: id.to_owned(),
        kind,
        script: read(&directory.join(kind.script())),
        texts: texts.collect(),
        is_built_in: true,
    }
}
