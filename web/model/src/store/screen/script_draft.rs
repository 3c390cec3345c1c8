//! The text of the script panel.

use crate::store::base::saving::SaveState;
use script::ScriptError;
use std::rc::Rc;

/// The contents of the script panel.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScriptDraft {
    pub text: String,
    /// The error from the last attempt to open the text.
    pub error: Option<ScriptError>,
    /// Whether the user has edited the text, so that discarding it would lose work.
    pub is_edited: bool,
    /// The entry of the saved work that further edits of the text update.
    pub(in crate::store) save_state: Rc<SaveState>,
    /// The edited texts that a file or a run has replaced, oldest first.
    replaced: Vec<(String, Rc<SaveState>)>,
}

impl ScriptDraft {
    /// Takes the text that the user has typed. After the panel was emptied, that is another script.
    pub(in crate::store) fn edit(&mut self, text: String) {
        if text.is_empty() {
            self.save_state = Rc::default();
        }
        (self.is_edited, self.text, self.error) = (!text.is_empty(), text, None);
    }

    /// Takes the text of a file or a run. An edited text is kept for [`Self::restore`].
    pub(in crate::store) fn replace(&mut self, text: String) {
        let previous = self.take();
        self.replaced.extend(previous);
        self.text = text;
    }

    pub fn can_restore(&self) -> bool {
        !self.replaced.is_empty()
    }

    /// Brings back the text that was replaced last. If the user has edited its replacement, that
    /// is kept too, and is restored after all the others.
    pub(in crate::store) fn restore(&mut self) {
        let Some((text, save_state)) = self.replaced.pop() else {
            return;
        };
        if let Some(current) = self.take() {
            self.replaced.insert(0, current);
        }
        self.save_state = save_state;
        self.edit(text);
    }

    /// Empties the panel, and returns its text if the user had edited it.
    fn take(&mut self) -> Option<(String, Rc<SaveState>)> {
        let taken = (std::mem::take(&mut self.text), std::mem::take(&mut self.save_state));
        self.error = None;
        std::mem::take(&mut self.is_edited).then_some(taken)
    }

    /// Returns the link if that is all of the text. Mail programs add brackets, and browsers hide
    /// the scheme.
    pub(crate) fn link(&self) -> Option<&str> {
        let word = self.text.trim().trim_matches(['<', '>', '"', '“', '”']);
        let has_url_syntax = word.contains("://") || word.contains(['?', '#']);
        (has_url_syntax && !word.contains(char::is_whitespace)).then_some(word)
    }
}
