//! Turns the comments before a command into its caption.
use super::Caption;
use std::sync::Arc;

/// The last block of comment lines since the previous command.
#[derive(Default)]
pub(super) struct CommentBlock {
    /// The lines that are not translations, each with a line feed.
    original: String,
    /// The language tag and the lines of each translation.
    translations: Vec<(String, String)>,
    /// Whether a blank line has ended the block, so that the next comment starts a new one.
    closed: bool,
}

impl CommentBlock {
    /// Adds a comment. One that starts with a language tag and a colon is a translation.
    pub(super) fn push(&mut self, comment: &str) {
        if self.closed {
            *self = Self::default();
        }
        let (lines, text) = match split_translation(comment) {
            Some((tag, text)) => (self.translation(tag), text),
            None => (&mut self.original, comment),
        };
        lines.push_str(text);
        lines.push('\n');
    }

    pub(super) fn close(&mut self) {
        self.closed = true;
    }

    /// Returns the block as the caption of the command at `line`, and clears it.
    pub(super) fn take_caption(&mut self, line: usize) -> Caption {
        let block = std::mem::take(self);
        let trimmed = |lines: &str| Arc::from(lines.trim_matches('\n'));
        let translated = |(tag, lines): &(String, String)| (Arc::from(&**tag), trimmed(lines));
        Caption {
            line,
            position: 0,
            text: trimmed(&block.original),
            others: block.translations.iter().map(translated).collect(),
        }
    }

    /// Returns the lines of the translation for `tag`, which is added if it is new.
    fn translation(&mut self, tag: &str) -> &mut String {
        let known = self.translations.iter().position(|(it, _)| it == tag);
        let index = known.unwrap_or_else(|| {
            self.translations.push((tag.to_owned(), String::new()));
            self.translations.len() - 1
        });
        &mut self.translations[index].1
    }
}

/// Splits a translated comment such as `zh: 一次选举` into its language tag and text.
fn split_translation(line: &str) -> Option<(&str, &str)> {
    // Chinese input methods produce a full-width colon without a space after it.
    let (tag, text) = match line.split_once('：') {
        Some((tag, text)) if tag.len() < 4 => (tag, text.trim_start()),
        _ => line.split_once(": ")?,
    };
    let is_tag = matches!(tag.len(), 2 | 3) && tag.bytes().all(|byte| byte.is_ascii_lowercase());
    is_tag.then_some((tag, text))
}
