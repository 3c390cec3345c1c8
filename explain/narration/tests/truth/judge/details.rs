//! Judges the sentences of the detail view, which describe one event each.
//!
//! The oracle reads the English text as a user does: it finds the template that the text fills, and
//! compares the values in it with the states before and after the step.

mod checks;
mod facts;

use super::{Check, Judge, Verdict, numbers_in};
use crate::oracle::Oracle;
use cluster::event::Event;
use narration::events::describe_event;
use narration::i18n::Locale;

/// The values of a template's placeholders.
type Args = Vec<(&'static str, String)>;

/// The text of a sentence, split at its placeholders.
struct Template {
    prefix: &'static str,
    /// Each placeholder with the text that follows it.
    parts: Vec<(&'static str, &'static str)>,
    check: Check,
}

impl Template {
    fn new(text: &'static str, check: Check) -> Self {
        let mut pieces = text.split("%{");
        let prefix = pieces.next().unwrap_or_default();
        let parts = pieces.filter_map(|piece| piece.split_once('}')).collect();
        Template { prefix, parts, check }
    }

    /// Returns the values with which the template gives `text`, if there are any.
    fn parse(&self, text: &str) -> Option<Args> {
        let mut rest = text.strip_prefix(self.prefix)?;
        let Some(((last_name, suffix), parts)) = self.parts.split_last() else {
            return rest.is_empty().then(Vec::new);
        };
        rest = rest.strip_suffix(suffix)?;
        let mut args = Vec::new();
        for (name, separator) in parts {
            let (value, after) = rest.split_once(separator)?;
            args.push((*name, value.to_owned()));
            rest = after;
        }
        args.push((last_name, rest.to_owned()));
        Some(args)
    }
}

/// Reads the sentences of the detail view. Templates move to the front as they are used.
pub(crate) struct Reader(Vec<Template>);

impl Default for Reader {
    fn default() -> Self {
        let mut templates = Vec::new();
        for (keys, check) in checks::CHECKS {
            let texts = keys.iter().map(|key| &Locale::EN.texts()[key.as_str()]);
            templates.extend(texts.map(|text| Template::new(text, *check)));
        }
        Reader(templates)
    }
}

impl Reader {
    /// Returns the fault in the description of `event`, if it is false or cannot be judged.
    pub(crate) fn fault(&mut self, oracle: &Oracle, event: &Event) -> Option<String> {
        let text = describe_event(Locale::EN, event).text;
        let is_true = |template: &Template| {
            template.parse(&text).is_some_and(|args| {
                let judge = Judge::new(oracle, &args);
                judge.run(&[template.check]) == Verdict::True
                    || judge.is_batch() && quotes_event(&text, event)
            })
        };
        let Some(at) = self.0.iter().position(is_true) else {
            let is_known = self.0.iter().any(|template| template.parse(&text).is_some());
            let verdict = if is_known { Verdict::False } else { Verdict::Unjudged };
            let shape = text.replace(|c: char| c.is_ascii_digit(), "");
            return Some(format!("{verdict:?} detail: {shape}"));
        };
        self.0[..=at].rotate_right(1);
        None
    }
}

/// Returns whether every number in `text` is a value of `event` or is next to one. This is all that
/// can be checked in a batch, whose intermediate states are not visible.
fn quotes_event(text: &str, event: &Event) -> bool {
    let values = numbers_in(&format!("{event:?} {event}"));
    let is_quoted = |number: &u64| values.iter().any(|value| value.abs_diff(*number) <= 1);
    numbers_in(text).iter().all(is_quoted)
}
