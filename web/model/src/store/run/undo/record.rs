//! What has been done in a run, beyond its inputs.

use super::UndoStack;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::compare::variation::Change;
use crate::store::run::demonstrations::Demonstrations;
use crate::store::run::faults::random::RandomFaults;
use crate::store::run::setup::origin::Telling;
use crate::store::run::{RunState, UserActivity};
use cluster::rule::Rule;
use timeline::Timeline;

/// The parts of a [`RunState`] that cannot be derived from its setup and its timeline.
#[derive(Clone, Default)]
pub(in crate::store) struct RunRecord {
    user: UserActivity,
    telling: Telling,
    undo_stack: UndoStack,
    random_faults: RandomFaults,
}

impl RunState {
    pub(in crate::store) fn record(&self) -> RunRecord {
        RunRecord {
            user: self.user.clone(),
            telling: self.origin.telling,
            undo_stack: self.undo_stack.clone(),
            random_faults: self.random_faults.clone(),
        }
    }

    pub(in crate::store) fn set_record(&mut self, record: RunRecord) {
        let RunRecord { user, telling, undo_stack, random_faults } = record;
        (self.user, self.origin.telling) = (user, telling);
        (self.undo_stack, self.random_faults) = (undo_stack, random_faults);
    }

    /// Reads the parts of a record that a slide shows. Its lecture decides the rest.
    pub(in crate::store) fn read_record_of_slide(&mut self, lines: Lines) {
        let RunRecord { user, telling, .. } = RunRecord::read(lines, self.setup.seed);
        self.user.demonstrations = user.demonstrations;
        self.origin.telling.letters_followers = telling.letters_followers;
    }
}

impl RunRecord {
    /// Leaves out the user's own: Undo, and everything on other branches than the current one.
    pub(in crate::store) fn keep_for_others(&mut self, run: &Timeline) {
        self.undo_stack = UndoStack::default();
        self.random_faults.caused.keep_branch(run);
        self.user.demonstrations.prepared_writes.keep_branch(run);
        self.user.is_received = self.user.has_input;
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        let RunRecord { user, telling, undo_stack, random_faults } = self;
        let UserActivity {
            has_moved,
            has_input,
            is_received,
            demonstrations,
            proposal_count,
            has_typed: _,
        } = user;
        lines.value("touched", has_moved);
        lines.value("changed", has_input);
        lines.flag("received", *is_received);
        lines.value("proposals", proposal_count);
        demonstrations.write(lines);

        let Telling {
            is_touring,
            is_told_by_marks,
            letters_followers,
            varied_story,
            changed_setting,
        } = *telling;
        lines.flag("touring", is_touring);
        lines.flag("told-by-marks", is_told_by_marks);
        lines.flag("lettered", letters_followers);
        if let Some(rule) = varied_story {
            lines.value("varied-story", &rule);
        }
        lines.variant("changed-setting", changed_setting);
        undo_stack.write(lines);
        random_faults.write(lines);
    }

    pub(in crate::store) fn is_in(lines: Lines) -> bool {
        lines.value("touched").is_some()
    }

    /// Reads the record of a run that has this `seed`.
    pub(in crate::store) fn read(lines: Lines, seed: u64) -> Self {
        let story = lines.value("varied-story");
        let changes = Change::offered(seed).into_iter().chain([Change::Seed(seed)]);
        RunRecord {
            user: UserActivity {
                // The fields' own lines decide this, which a link does not have.
                has_typed: false,
                // The first releases did not save these two.
                has_moved: lines.value("touched") != Some("false"),
                has_input: lines.value("changed") != Some("false"),
                is_received: lines.flag("received"),
                demonstrations: Demonstrations::read(lines),
                proposal_count: lines.numbers("proposals").pop().unwrap_or(0),
            },
            telling: Telling {
                is_touring: lines.flag("touring"),
                is_told_by_marks: lines.flag("told-by-marks"),
                letters_followers: lines.flag("lettered"),
                varied_story: Rule::ALL.into_iter().find(|rule| Some(rule.name()) == story),
                changed_setting: lines.variant("changed-setting", changes),
            },
            undo_stack: UndoStack::read(lines),
            random_faults: RandomFaults::read(lines),
        }
    }
}
