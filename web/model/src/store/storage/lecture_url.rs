//! Finds the saved lecture for a URL that does not contain it, because the lecture is too long or
//! was edited while the page was being left.
use super::tab::Arrival;
use super::{Storage, lectures};
use crate::store::base::options::Options;
use crate::store::lectures::saved::{SavedLecture, referenced_version, version};
use activity::lecture::LectureLink;

/// The `sessionStorage` key for the lecture's digests before and after the last typed edit.
const TYPED_KEY: &str = "raftglass.typed.1";

/// Returns the current link of the lecture that has or had this version.
fn find(saved: &[SavedLecture], wanted: &str) -> Option<LectureLink> {
    let current = saved.iter().map(SavedLecture::link).find(|link| version(link) == wanted);
    current.or_else(|| Some(saved.iter().find(|it| it.had_version(wanted))?.link()))
}

/// Records that typed text has changed a lecture's link. If the text is saved during a reload, the
/// page still loads with the old URL, and `restore` uses this record to find the new link.
pub fn record_typing(session: &impl Storage, before: &LectureLink, after: &LectureLink) {
    // If this write fails, the typed text is still saved, and the user can open it from the
    // library.
    let _ = session.set(TYPED_KEY, &(version(before) + &version(after)));
}

/// On page load, replaces the lecture link in `options` with the saved lecture's current link, if
/// the URL has only a digest or lacks the last typed edit.
pub fn restore<S: Storage>(options: &mut Options, local: &S, session: &S, arrival: Arrival) {
    let Some(link) = &mut options.path else {
        return;
    };
    let saved = lectures::load_all(local);
    let in_url = referenced_version(link).map_or_else(|| version(link), str::to_owned);
    if arrival != Arrival::Return {
        session.remove(TYPED_KEY);
    }
    let typed = session.get(TYPED_KEY).unwrap_or_default();
    let edited = typed.strip_prefix(&in_url).and_then(|after| find(&saved, after));
    if let Some(found) = edited.or_else(|| find(&saved, referenced_version(link)?)) {
        *link = found;
    }
}
