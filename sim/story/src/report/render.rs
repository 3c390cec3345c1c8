//! Chooses the wording of a report's sentence, and fills in its facts.

use super::Report;
use crate::arg::Arg;
use crate::format::Depth;
use crate::i18n::Locale;
use crate::rich_text::{self, OptionalParts, RichText, ValueKind};
use crate::sentences::{self, Plural};
use crate::step_context::StepContext;
use crate::{fact, set};
use i18n::keys::{Key, WORD_QUORUM, WORD_SMALL_QUORUM};
use raft_core::Rule;

/// What the wording depends on, besides the facts and the language.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Style {
    depth: Depth,
    /// Whether Raft's guarantees hold, so that the texts may mention them.
    guarantees_hold: bool,
    /// Whether a quorum is a majority, which it is unless the rule `quorum-size` is off.
    is_quorum_majority: bool,
}

impl Style {
    pub(super) fn of(step: &StepContext) -> Self {
        Style {
            depth: step.depth,
            guarantees_hold: step.guarantees_hold(),
            is_quorum_majority: step.is_rule_enabled(Rule::QuorumSize),
        }
    }
}

impl Report {
    pub(crate) fn render(&self, locale: Locale, sentence: Key) -> RichText {
        let plural = fact::values.get(&self.args).and_then(|_| Plural::of(sentence));
        let key = plural.map_or(sentence, |it| it.wording);
        let key = sentences::wording_in_view(key, self.style.depth);
        self.render_template(locale, &locale.get(sentences::wording(key, &self.args)))
    }

    /// Renders a text with markup and placeholders.
    pub(crate) fn render_template(&self, locale: Locale, template: &str) -> RichText {
        // A set has several styles, which the value of a placeholder cannot have.
        if let Some(Arg::Set(members)) = fact::values.get(&self.args)
            && let Some((before, after)) =
                template.split_once(&format!("%{{{}}}", fact::values.placeholder))
        {
            let members = set::words(members, locale, self.style.depth);
            return [self.fill(locale, before), members, self.fill(locale, after)].concat();
        }
        self.fill(locale, template)
    }

    fn fill(&self, locale: Locale, template: &str) -> RichText {
        let Style { depth, guarantees_hold, is_quorum_majority } = self.style;
        let parts = OptionalParts { details: depth == Depth::Etcd, guarantees: guarantees_hold };
        let kind_of = |placeholder: &str| {
            let arg = self.args.iter().find(|(name, _)| *name == placeholder);
            arg.map_or(ValueKind::Literal, |(_, arg)| arg.kind())
        };
        let values = self.values(locale);
        let mut template = template.to_owned();
        if !is_quorum_majority {
            // The usual Chinese word for a quorum means "majority".
            let [usual, small] = [WORD_QUORUM, WORD_SMALL_QUORUM];
            template = template.replace(&*locale.get(usual), &locale.get(small));
        }
        for ((name, arg), (_, text)) in self.args.iter().zip(&values) {
            if matches!(arg, Arg::Localized(_) | Arg::QuorumSize { .. }) {
                template = rich_text::close_up(&template, name, text);
            }
        }
        rich_text::render_template(locale, parts, &template, &values, &kind_of)
    }

    /// Returns each placeholder with its text in a language.
    pub(crate) fn values(&self, locale: Locale) -> Vec<(&'static str, String)> {
        let args = self.args.iter();
        args.map(|(name, arg)| (*name, arg.text(locale, self.style.depth))).collect()
    }
}
