//! Finds the saved lecture for a URL that does not contain it, because the lecture is too long or
//! was edited while the page was being left.
use super::tab::Arrival;
use super::{Storage, lectures};
use crate::store::base::options::Options;
use crate::store::lectures::saved::{SavedLecture, referenced_version, version};
use activity::lecture::LectureLink;

/// The key in `sessionStorage` of the versions before and after the text that was typed last.
const TYPED_KEY: &str = "raftglass.typed.1";

/// Returns the current link of the lecture that has or had this version.
fn find(saved: &[SavedLecture], wanted: &str) -> Option<LectureLink> {
    let current = saved.iter().map(SavedLecture::link).find(|link| version(link) == wanted);
    current.or_else(|| Some(saved.iter().find(|it| it.had_version(wanted))?.link()))
}

/// Records that typing has changed a link, because a reload that has begun keeps the old URL.
pub fn record_typing(session: &impl Storage, before: &LectureLink, after: &LectureLink) {
    // Without the record, the text is still saved, and the library opens it.
    let _ = session.set(TYPED_KEY, &(version(before) + &version(after)));
}

/// Gives the options of a page that is loading the saved lecture that they stand for, if any.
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
