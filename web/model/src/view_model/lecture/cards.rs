//! The list of a lesson's cards, in which the user jumps to a card or adds cards to a lecture.
use super::EntryVm;
use crate::i18n::{args, keys};
use crate::store::Store;

#[derive(Clone, Debug, PartialEq)]
pub struct CardListVm {
    /// The title of the lesson.
    pub name: String,
    pub rows: Vec<CardRowVm>,
    /// The index of the card on screen.
    pub current: usize,
    /// The label of the button that adds the selected cards, if there are any.
    pub add_label: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CardRowVm {
    pub entry: EntryVm,
    pub may_open: bool,
    /// Whether the card is selected for adding to a lecture; `None` if it cannot be added from
    /// here.
    pub is_picked: Option<bool>,
}

/// Builds the list, if it is open for a lesson.
pub fn card_list(store: &Store) -> Option<CardListVm> {
    let picked = store.lectures.picked_cards.as_ref()?;
    let lesson = store.study.lesson.as_ref()?;
    let text = lesson.text(store.locale())?;
    let row = |index: usize| {
        let name = &lesson.anchors[index].name;
        let title = text.card(name).map_or(name, |card| &card.title).clone();
        let is_question = lesson.question_names().any(|it| it == name);
        CardRowVm {
            entry: EntryVm { number: index + 1, title, is_question },
            may_open: lesson.may_open(index),
            is_picked: lesson.slide(index).map(|card| picked.contains(&card)),
        }
    };
    let rows = Vec::from_iter((0..lesson.card_count()).map(row));
    let count = rows.iter().filter(|row| row.is_picked == Some(true)).count();
    let add_label = (count > 0).then(|| store.fill(keys::LECTURE_ADD_PICKED, args![count]));
    Some(CardListVm { name: text.title.clone(), rows, current: lesson.card_index, add_label })
}
