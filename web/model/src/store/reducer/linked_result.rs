//! Handles a result from a link, which is shown but is not the user's work.

use crate::action::Study;
use crate::i18n::keys;
use crate::store::Store;
use activity::{ChallengeRun, ResultLink};

impl Store {
    /// Returns the run of the result link whose challenge is being opened.
    pub(super) fn linked_run(&self) -> Option<&ChallengeRun> {
        match self.pending.as_ref()?.state.as_ref()? {
            ResultLink::Challenge(run) if !self.offers().study.resumes_own_work => Some(run),
            _ => None,
        }
    }

    /// Returns the seed with which the challenge of a result link must start.
    pub(super) fn seed_of_linked_run(&self) -> Option<u64> {
        let played = course::lesson::run(&self.linked_run()?.link.script).ok()?;
        Some(played.timeline.lab().seed())
    }

    /// Shows a linked run and its grade on the goal card of the challenge that has just started. A
    /// run with another start opens without the challenge.
    pub(super) fn show_linked_run(&mut self, run: ChallengeRun) {
        if let Some(lesson) = &mut self.study.lesson {
            lesson.grade_linked_run(&run);
        }
        let link = run.link.clone();
        let Some(timeline) = self.lessons().take_challenge_state(ResultLink::Challenge(run)) else {
            self.open_link(&link);
            self.view.notices.remove(keys::NOTICE_LINK_RESULT);
            return self.view.notices.inform(keys::LESSON_LINKED_OTHER_RUN, Vec::new());
        };
        self.player().replay(&timeline, true);
        self.run.user.has_input = false;
    }

    /// Replaces a result from a link with the same activity, as the library would open it.
    pub(super) fn open_own_attempt(&mut self) {
        if let Some(practice) = &self.study.practice {
            self.open_practice(practice.link.unanswered());
            return self.resume_practice();
        }
        // The next step of a path would otherwise continue the linked attempt.
        if let Some(lecture) = &mut self.lectures.open {
            lecture.attempt = None;
        }
        let Some(lesson) = self.study.lesson.take() else {
            return;
        };
        self.reduce_study(match (lesson.path_position, lesson.custom_files) {
            (Some(position), _) => Study::OpenPath { path: position.path, step: None },
            (None, Some(files)) => Study::OpenLinked(Box::new((*files).clone())),
            (None, None) => Study::Open(lesson.id),
        });
    }
}
