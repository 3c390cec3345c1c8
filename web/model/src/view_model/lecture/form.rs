//! The forms for the name of a lecture, and for the heading, text and note of a slide.
use super::entry;
use crate::action::{Lecture, SlideEdit, TextField};
use crate::i18n::{Key, args, keys};
use crate::store::Store;
use crate::store::lectures::OpenLecture;
use crate::store::lectures::stored_view::TabDrawing;
use crate::view_model::labels::Choice;
use activity::lecture::{Slide, markdown};

/// The numbers of characters above which a field shows a warning.
const LONG_HEADING: usize = 300;
pub(crate) const LONG_TEXT: usize = 2_000;

#[derive(Clone, Debug, PartialEq)]
pub struct FormVm {
    pub fields: Vec<FieldVm>,
    /// Restores the original heading and text of a card that the lecturer has edited.
    pub restore: Option<SlideEdit>,
    /// The checkbox that gives a step of a run the drawing of the network, unless it has another.
    pub network: Option<Choice>,
    /// The index of the slide, and the label of the field that moves it to another position.
    pub mover: Option<(usize, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct FieldVm {
    pub field: TextField,
    pub label: String,
    pub text: String,
    pub warning: Option<String>,
}

impl FieldVm {
    fn new(store: &Store, field: TextField, label: Key, text: String) -> Self {
        let limit = if field == TextField::Heading { LONG_HEADING } else { LONG_TEXT };
        let is_long = text.chars().count() > limit;
        let warning = is_long.then(|| store.fill(keys::LECTURE_FIELD_TOO_LONG, args![limit]));
        FieldVm { field, label: store.text(label), text, warning }
    }
}

pub(super) fn name_form(store: &Store, lecture: &OpenLecture) -> FormVm {
    let name = lecture.deck.name.clone();
    FormVm {
        fields: vec![FieldVm::new(store, TextField::Heading, keys::LECTURE_NAME, name)],
        restore: None,
        network: None,
        mover: None,
    }
}

pub(super) fn slide_form(store: &Store, lecture: &OpenLecture, index: usize) -> FormVm {
    let (slide, words) = (&lecture.slides()[index], lecture.words(index));
    let field = |field, key, text| FieldVm::new(store, field, key, text);
    let original = || markdown::write(&store.lectures.original_text(slide));
    let has_original = !matches!(slide, Slide::Title(_) | Slide::Step(..));
    let is_section = lecture.row_slides(index).is_some_and(|slides| slides.len() > 1);
    let move_label = if is_section { keys::LECTURE_MOVE_SECTION_TO } else { keys::LECTURE_MOVE_TO };
    FormVm {
        fields: vec![
            field(TextField::Heading, keys::LECTURE_HEADING, entry(store, lecture, index).title),
            field(TextField::Text, keys::LECTURE_TEXT, words.text.clone().unwrap_or_else(original)),
            field(TextField::Note, keys::LECTURE_NOTE, words.note.clone()),
        ],
        restore: (has_original && words.rewords()).then_some(SlideEdit::Restore(index)),
        network: network_choice(store, lecture, index),
        mover: Some((index, store.text(move_label))),
    }
}

fn network_choice(store: &Store, lecture: &OpenLecture, index: usize) -> Option<Choice> {
    let selected = match (&lecture.slides()[index], lecture.tab_drawing(index)) {
        (Slide::Step(..), None) => false,
        (_, Some(TabDrawing::Network)) => true,
        _ => return None,
    };
    let action = Lecture::Edit(SlideEdit::ToggleNetwork(index)).into();
    Some(Choice { label: store.text(keys::LECTURE_SHOW_NETWORK), selected, action })
}
