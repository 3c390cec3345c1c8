//! Finds the whole lecture for a URL. No URL that the app writes has the speaker notes, and the
//! lecture can also be too long, or have been edited while the page was being left.
use super::arrival::Arrival;
use super::{Storage, lectures};
use crate::store::base::options::Options;
use crate::store::lectures::saved::{SavedLecture, referenced_version, version};
use activity::lecture::LectureLink;
use sorting::SortWithKey;

/// The `sessionStorage` key for the lecture's digests before and after the last typed edit.
const TYPED_KEY: &str = "raftglass.typed.1";

/// The `sessionStorage` key for the link of the lecture in the address bar, with its notes.
const SHOWN_KEY: &str = "raftglass.shown-lecture.1";

/// Keeps the notes of the lecture in the address bar for a reload. Another person's lecture is not
/// among the saved ones.
pub(super) fn record_shown(session: &impl Storage, link: &LectureLink) {
    // If this write fails, the notes are still in the saved lecture or in the link that was opened.
    let _ = session.set(SHOWN_KEY, &link.to_url(""));
}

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

/// On page load, replaces the lecture link in `options` with the whole lecture's current link, if
/// the URL lacks the notes or the last typed edit, or has only a digest.
pub fn restore<S: Storage>(options: &mut Options, local: &S, session: &S, arrival: Arrival) {
    let Some(link) = &mut options.path else {
        return;
    };
    let mut saved = lectures::load_all(local);
    saved.sort_with_key(|it| std::cmp::Reverse(it.last_use()));
    let shown = session.get(SHOWN_KEY).filter(|_| arrival == Arrival::Return);
    let shown = shown.as_deref().map(LectureLink::parse);
    let mut known = shown.into_iter().chain(saved.iter().map(SavedLecture::link));
    if let Some(whole) = known.find(|it| it.path == link.path && it.without_notes() == *link) {
        *link = whole;
    }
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
