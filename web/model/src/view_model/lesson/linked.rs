//! What a card shows of a result from a link, which might be somebody else's.
use super::CardVm;
use crate::i18n::keys;
use crate::store::Store;

/// Marks a card as part of a result from a link.
#[derive(Clone, Debug, PartialEq)]
pub struct LinkedResultVm {
    pub note: String,
    /// The label of the button that opens the user's own work on the activity.
    pub start_label: String,
}

/// Returns `card` without the parts that call the result the user's own.
pub(super) fn card(store: &Store, card: CardVm) -> CardVm {
    CardVm {
        title: if card.score.is_some() {
            store.text(keys::LESSON_LINKED_TITLE)
        } else {
            card.title
        },
        linked: Some(LinkedResultVm {
            note: store.text(keys::LESSON_LINKED),
            start_label: store.text(keys::LESSON_LINKED_START),
        }),
        earlier_result: None,
        offers: Vec::new(),
        result_link: None,
        ..card
    }
}
