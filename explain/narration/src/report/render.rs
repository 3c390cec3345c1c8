//! Turns a report into words.
use super::Report;
use crate::arg::Arg;
use crate::i18n::Locale;
use crate::keys::Key;
use crate::rich_text::{self, RichText};
use raft_core::NodeId;

impl Report {
    /// Renders a sentence with the facts of this report.
    pub fn render(&self, locale: Locale, sentence: Key) -> RichText {
        self.style.render(locale, sentence, &self.args)
    }

    /// Returns the headline without styles.
    pub fn headline_text(&self, locale: Locale) -> String {
        rich_text::plain(&self.render(locale, self.headline))
    }

    /// Renders each reason by itself.
    pub fn render_each_reason(&self, locale: Locale) -> Vec<RichText> {
        self.reasons.iter().map(|key| self.render(locale, *key)).collect()
    }

    /// Renders all reasons, one after the other.
    pub fn render_reasons(&self, locale: Locale) -> RichText {
        rich_text::join_sentences(locale, self.render_each_reason(locale).into_iter())
    }

    /// Renders the headline, followed by its reasons.
    pub fn render_report(&self, locale: Locale) -> RichText {
        rich_text::join_sentences(locale, self.keys().map(|key| self.render(locale, key)))
    }

    /// Returns the name of each placeholder with its text.
    pub fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        self.style.values(locale, &self.args)
    }

    /// Returns the first node that the suggestion names in a language, if it names any.
    pub fn suggested_node(&self, locale: Locale) -> Option<NodeId> {
        let text = locale.get(self.suggestion_key()?);
        text.split(['{', '}']).find_map(|placeholder| {
            match self.args.iter().find(|(name, _)| *name == placeholder)? {
                (_, Arg::Node(id)) => Some(*id),
                _ => None,
            }
        })
    }
}
