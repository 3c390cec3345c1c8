//! What could be said of a step, before its claims are checked.

use crate::arg::{Arg, IntoArg, facts};
use crate::moment::Count;

/// Keys of texts. Of each list the first one is said whose claims hold.
#[derive(Default)]
pub(crate) struct Draft {
    pub headline: &'static str,
    pub why: Vec<Vec<&'static str>>,
    /// What to try, and whether that is a step forward.
    pub next: Vec<(&'static str, bool)>,
    pub args: Vec<(&'static str, Arg)>,
    pub bad: bool,
    /// The draft whose place this one takes if its headline does not hold.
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

    /// Begins anew with the same arguments, in case the headline so far does not hold.
    pub fn otherwise(self, headline: &'static str) -> Self {
        let mut other = Draft::new(headline, &self.args);
        other.preferred = Some(Box::new(self));
        other
    }

    pub fn why(self, key: &'static str) -> Self {
        self.why_of(&[key])
    }

    pub fn why_of(mut self, keys: &[&'static str]) -> Self {
        self.why.push(keys.to_vec());
        self
    }

    pub fn why_if(self, condition: bool, key: &'static str) -> Self {
        if condition { self.why(key) } else { self }
    }

    pub fn next(mut self, key: &'static str) -> Self {
        self.next.push((key, false));
        self
    }

    pub fn forward(mut self, key: &'static str) -> Self {
        self.next.push((key, true));
        self
    }

    /// More arguments; they hide earlier ones of the same name.
    pub fn with(mut self, args: &[(&'static str, Arg)]) -> Self {
        self.args = [args, &self.args].concat();
        self
    }

    pub fn count(self, count: Count) -> Self {
        let needed = Arg::Needed(count.needed, count.needed_of_old);
        self.with(facts![have = count.have, all = count.all, needed])
    }
}
