//! Saves the text that the user has typed into the fields around a run, but has not used yet.

use super::Work;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::client::ClientState;

/// Returns the name of each field's line, and the field's text.
fn fields<'a>(
    client: &'a mut ClientState,
    embed_title: &'a mut String,
) -> [(&'static str, &'a mut String); 6] {
    [
        ("typed-proposal", &mut client.draft),
        ("typed-key", &mut client.request.key),
        ("typed-value", &mut client.request.value),
        ("typed-expected", &mut client.request.expected),
        ("typed-changes", &mut client.membership_changes),
        ("typed-title", embed_title),
    ]
}

impl Work<'_> {
    /// Returns whether the user has typed text during this run that is still in its field.
    pub(super) fn has_typed_text(&self) -> bool {
        let is_blank =
            *self.client == ClientState::default() && self.view.embed_draft.title.is_empty();
        self.run.user.has_typed && !is_blank
    }
}

pub(super) fn write(work: &Work, lines: &mut LineWriter) {
    if work.has_typed_text() {
        let (mut client, mut title) = (work.client.clone(), work.view.embed_draft.title.clone());
        for (name, text) in fields(&mut client, &mut title) {
            lines.value(name, text);
        }
    }
}

/// Fills the fields with the text in `lines`, and returns whether they have any.
pub(in crate::store) fn read(lines: Lines, client: &mut ClientState, title: &mut String) -> bool {
    let mut has_text = false;
    for (name, field) in fields(client, title) {
        if let Some(text) = lines.text(name) {
            (*field, has_text) = (text, true);
        }
    }
    has_text
}
