//! Fills the facts of a sentence into its text.

use crate::arg::Arg;
use crate::fact::{self, Args};
use crate::format::Depth;
use crate::properties::{self, Plural};
use crate::set;
use crate::step_context::StepContext;
use i18n::Locale;
use i18n::keys::{Key, WORD_QUORUM, WORD_SMALL_QUORUM};
use i18n::rich_text::{self, OptionalParts, RichText, ValueKind};
use raft_core::Rule;

/// What the wording depends on, besides the facts and the language.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Style {
    depth: Depth,
    /// Whether Raft's guarantees hold, so that the texts may mention them.
    guarantees_hold: bool,
    /// Whether a quorum is a majority, which it is unless the rule `quorum-size` is off.
    is_quorum_majority: bool,
}

impl Style {
    pub fn of(step: &StepContext) -> Self {
        Style {
            depth: step.depth,
            guarantees_hold: step.guarantees_hold(),
            is_quorum_majority: step.is_rule_enabled(Rule::QuorumSize),
        }
    }

    pub fn render(self, locale: Locale, sentence: Key, args: &Args) -> RichText {
        let plural = fact::values.get(args).and_then(|_| Plural::of(sentence));
        let key = plural.map_or(sentence, |it| it.wording);
        let key = properties::wording_in_view(key, self.depth);
        let key = properties::wording_with_details(key, args);
        self.render_template(locale, &locale.get(properties::wording(key, args)), args)
    }

    /// Renders a text with markup and placeholders.
    pub fn render_template(self, locale: Locale, template: &str, args: &Args) -> RichText {
        // A set has several styles, which the value of a placeholder cannot have.
        for fact in [fact::values, fact::other_values] {
            if let Some(Arg::Set(members)) = fact.get(args)
                && let Some((before, after)) =
                    template.split_once(&format!("%{{{}}}", fact.placeholder))
            {
                let [before, after] =
                    [before, after].map(|part| self.render_template(locale, part, args));
                return [before, set::words(members, locale, self.depth), after].concat();
            }
        }
        self.fill(locale, template, args)
    }

    fn fill(self, locale: Locale, template: &str, args: &Args) -> RichText {
        let Style { depth, guarantees_hold, is_quorum_majority } = self;
        let parts = OptionalParts { details: depth == Depth::Etcd, guarantees: guarantees_hold };
        let kind_of = |placeholder: &str| {
            let arg = args.iter().find(|(name, _)| *name == placeholder);
            arg.map_or(ValueKind::Literal, |(_, arg)| arg.kind())
        };
        let values = self.values(locale, args);
        let mut template = template.to_owned();
        if !is_quorum_majority {
            // The usual Chinese word for a quorum means "majority".
            let [usual, small] = [WORD_QUORUM, WORD_SMALL_QUORUM];
            template = template.replace(&*locale.get(usual), &locale.get(small));
        }
        for ((name, arg), (_, text)) in args.iter().zip(&values) {
            if matches!(arg, Arg::Localized(_) | Arg::QuorumSize { .. }) {
                template = rich_text::close_up(&template, name, text);
            }
        }
        rich_text::render_template(locale, parts, &template, &values, &kind_of)
    }

    /// Returns each placeholder with its text in a language.
    pub fn values(self, locale: Locale, args: &Args) -> Vec<(&'static str, String)> {
        args.iter().map(|(name, arg)| (*name, arg.text(locale, self.depth))).collect()
    }
}
