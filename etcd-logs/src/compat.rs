//! Deprecated aliases for renamed public items.
use crate::unpack::Unreadable;
use etcd_text::Language;

impl Unreadable {
    /// The former name of [`describe`](Self::describe).
    #[deprecated(note = "renamed to `describe`")]
    pub fn say(self, language: Language) -> &'static str {
        self.describe(language)
    }
}
