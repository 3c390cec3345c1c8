//! The notices, which report errors and the results of commands to the user.
use crate::action::Action;
use crate::store::Store;

/// A notice.
#[derive(Clone, Debug, PartialEq)]
pub struct NoticeVm {
    pub id: u32,
    pub text: String,
    /// The label and the action of an optional button.
    pub offer: Option<(String, Action)>,
}

/// Returns the current notices, oldest first.
pub fn notices(store: &Store) -> Vec<NoticeVm> {
    let notices = store.view.notices.list().iter();
    let vms = notices.map(|notice| {
        let mut text = store.fill(notice.key, &notice.args);
        for extra in &notice.extra_texts {
            text.push_str(" · ");
            text.push_str(&store.fill(extra.key, &extra.args));
        }
        if notice.count > 1 {
            text.push_str(&format!(" (×{})", notice.count));
        }
        let offer = notice.offer.clone();
        NoticeVm {
            id: notice.id,
            text,
            offer: offer.map(|offer| (store.text(offer.label_key), offer.action)),
        }
    });
    vms.collect()
}
