//! The Undo button.
use crate::i18n::{args, keys};
use crate::store::Store;

#[derive(Clone, Debug, PartialEq)]
pub struct UndoVm {
    /// For example `Undo crash`, which the toolbar of the app gives only to screen readers. In an
    /// embed it is `Undo`.
    pub label: String,
    /// The tooltip, which also names the node of the action. `None` if there is nothing to undo.
    pub title: Option<String>,
}

/// Builds the button. Returns `None` if the run accepts no input.
pub fn undo(store: &Store) -> Option<UndoVm> {
    let (name, locale) = (store.undo_name(), store.locale());
    let with_verb = |action: String| store.fill(keys::ACTION_UNDO, args![action]);
    store.offers().actions.accepts_input.then(|| UndoVm {
        label: match name {
            Some(name) if store.offers().actions.names_undone_action => {
                with_verb(name.noun(locale))
            }
            _ => store.text(keys::KEYS_UNDO),
        },
        title: name.map(|it| with_verb(it.text(locale))),
    })
}
