//! Opens the scenarios that Learn lists, and a rule's story with the rule on.
#[cfg(test)]
mod tests;

use crate::store::Store;
use crate::store::base::{scenarios, stories};
use crate::store::run::setup::Source;

impl Store {
    pub(super) fn open_at_first_caption(&mut self, id: &str) {
        let source = Source::BuiltIn(id.to_owned());
        self.view.panel = None;
        self.restart(&|setup| {
            setup.source = source.clone();
            setup.seed = scenarios::seed(id).unwrap_or(setup.seed);
        });
        if self.run.setup.source != source {
            return;
        }
        self.run.origin.is_in_url = true;
        if self.run.has_captions() {
            self.player().start_tour();
        }
    }

    /// The run opens at its end, which is what the user compares with the end of the story.
    pub(super) fn turn_rule_on(&mut self) {
        let (story, rule) = (&self.run.setup.notes.text, self.run.setup.story());
        let Some(script) = rule.and_then(|rule| stories::with_rule_on(story, rule)) else {
            return;
        };
        self.restart(&|setup| setup.source = Source::Custom(script.clone()));
        let run = &mut self.run;
        (run.origin.is_user_script, run.user.has_moved, run.origin.is_told_by_marks) =
            (true, true, true);
    }
}
