//! The candidate sentences for a step, before their claims are checked.

use crate::arg::{Arg, IntoArg, facts};
use crate::moment::Count;

/// A headline with its candidate reasons and suggestions.
#[derive(Default)]
pub(crate) struct Draft {
    pub headline: &'static str,
    /// One list of alternatives per reason. The first alternative whose claims hold is used.
    pub why: Vec<Vec<&'static str>>,
    /// Alternatives for what the user could try next. The first applicable one is used.
    pub next: Vec<(&'static str, bool)>,
    /// The placeholder values, which all sentences of the draft share.
    pub args: Vec<(&'static str, Arg)>,
    /// Whether the headline reports a violated invariant.
    pub bad: bool,
    /// A draft that is used instead of this one if its headline's claims hold.
    pub preferred: Option<Box<Draft>>,
}

impl Draft {
    pub fn new(headline: &'static str, args: &[(&'static str, Arg)]) -> Self {
        Draft {
            headline,
            args: args.to_vec(),
            ..Draft::default()
        }
    }

    /// Starts a fallback draft with the same arguments, which is used if the claims of the current
    /// headline do not hold. Later calls change only the fallback.
    pub fn otherwise(self, headline: &'static str) -> Self {
        let mut other = Draft::new(headline, &self.args);
        other.preferred = Some(Box::new(self));
        other
    }

    /// Adds a reason, which is used if its claims hold.
    pub fn why(self, key: &'static str) -> Self {
        self.why_of(&[key])
    }

    /// Adds one reason: the first of `alternatives` whose claims hold.
    pub fn why_of(mut self, keys: &[&'static str]) -> Self {
        self.why.push(keys.to_vec());
        self
    }

    /// Adds a reason only if `condition` is true.
    pub fn why_if(self, condition: bool, key: &'static str) -> Self {
        if condition { self.why(key) } else { self }
    }

    /// Adds a suggestion for something that the user could do.
    pub fn next(mut self, key: &'static str) -> Self {
        self.next.push((key, false));
        self
    }

    /// Adds a suggestion to step forward.
    pub fn forward(mut self, key: &'static str) -> Self {
        self.next.push((key, true));
        self
    }

    /// Adds arguments, which take precedence over earlier ones with the same name.
    pub fn with(mut self, args: &[(&'static str, Arg)]) -> Self {
        self.args = [args, &self.args].concat();
        self
    }

    /// Adds the arguments `have`, `all` and `needed` from a voter count.
    pub fn count(self, count: Count) -> Self {
        let needed = Arg::Needed(count.needed, count.needed_of_old);
        self.with(facts![have = count.have, all = count.all, needed])
    }
}
