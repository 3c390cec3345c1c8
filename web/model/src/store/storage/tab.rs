//! Saves a tab's state as text in its `sessionStorage`. There is one text per URL, so that the Back
//! button restores the work on each page that the tab has visited.
use super::arrival::Arrival;
use super::saved_run::SavedText;
use super::{NotSaved, Storage, lecture_url};
use crate::store::base::options::Options;
use activity::ResultLink;

/// The key of the text that was saved last, whose first line is its URL. `boot.js` reads it too.
const LATEST_KEY: &str = "raftglass.here.1";
/// The key prefix of the texts of other URLs.
const EARLIER_PREFIX: &str = "raftglass.at.";

/// Returns the text to restore when a page loads, and adjusts its `options` to what is stored.
pub fn open_page<S: Storage>(
    options: &mut Options,
    [local, session]: [&S; 2],
    url: &str,
    arrival: Arrival,
) -> Option<String> {
    lecture_url::restore(options, local, session, arrival);
    let text = open(session, url, arrival)?;
    // The text replaces this run, and a long one would block the page while it is played.
    if SavedText::parse(&text).is_some() {
        options.link.take_if(|link| ResultLink::from(&*link) == ResultLink::Run);
    }
    Some(text)
}

/// Loads the text to restore at `url`. If there is none, deletes any older text for that URL, which
/// a reload would otherwise bring back in place of what the page shows.
pub(super) fn open(storage: &impl Storage, url: &str, arrival: Arrival) -> Option<String> {
    let latest = || latest(storage).and_then(|(at, text)| (at == url).then_some(text));
    let text = match arrival {
        Arrival::Return => latest().or_else(|| storage.get(&earlier_key(url))),
        Arrival::Visit => latest(),
        Arrival::Link => None,
    };
    if text.is_none() {
        delete(storage, url);
    }
    text
}

/// Stores the text for `url`, and keeps the texts of all other URLs.
pub(super) fn save(storage: &impl Storage, url: &str, text: &str) -> Result<(), NotSaved> {
    if let Some((other_url, other_text)) = latest(storage).filter(|(other, _)| other != url) {
        storage.set(&earlier_key(&other_url), &other_text)?;
    }
    storage.set(LATEST_KEY, &format!("{url}\n{text}"))?;
    storage.remove(&earlier_key(url));
    Ok(())
}

pub(super) fn delete(storage: &impl Storage, url: &str) {
    if latest(storage).is_some_and(|(other, _)| other == url) {
        storage.remove(LATEST_KEY);
    }
    storage.remove(&earlier_key(url));
}

/// Returns the URL and the text that were saved last.
fn latest(storage: &impl Storage) -> Option<(String, String)> {
    let value = storage.get(LATEST_KEY)?;
    let (url, text) = value.split_once('\n')?;
    Some((url.to_owned(), text.to_owned()))
}

fn earlier_key(url: &str) -> String {
    format!("{EARLIER_PREFIX}{url}")
}
