//! The pictures of a run: one for each key step, or for each headline, in the chosen range of
//! steps.
use super::Advance;
use crate::action::Time;
use crate::i18n::keys;
use crate::store::Store;
use crate::store::lectures::settled_position;
use crate::store::run::RunState;
use crate::store::screen::presentation::Presentation;
use crate::store::screen::slides::{MAX_PICTURES, Status};
use crate::view_model::menu::puzzle;
use crate::view_model::share::slides::step_picture;
use std::ops::RangeInclusive;

/// Maximum number of steps that one call of [`RunSlides::advance`] replays, so that the page stays
/// responsive in a long run in which nothing happens.
const STEPS_PER_CALL: usize = 200;

pub(super) struct RunSlides {
    part: RangeInclusive<usize>,
    /// The warning that Raft cannot produce these logs. It is kept here because the export's copy
    /// of the store lacks it.
    logs_warning: Option<String>,
    has_every_sentence: bool,
    count: usize,
}

impl RunSlides {
    /// Puts the run of `store` into `copy`. Returns `None` if the export form's range of steps is
    /// invalid.
    pub(super) fn new(store: &Store, copy: &mut Store) -> Option<Self> {
        let mut part = store.screen().chosen_slide_part()?;
        // The sequence diagram would draw the later steps, which a lesson or a question can hide.
        let mut timeline = store.run.until(*part.end()).timeline;
        if store.screen().exports_what_follows() {
            let end = settled_position(&timeline, store.screen().depth()).unwrap_or(*part.end());
            timeline.seek(*part.end());
            while timeline.position() < end && timeline.step() {}
            part = *part.start()..=end;
        }
        copy.run = RunState::new(store.run.setup.clone(), timeline);
        copy.run.user.demonstrations.clone_from(&store.run.user.demonstrations);
        copy.selection.diagram = Some(store.screen().diagram());
        copy.view.presentation = Presentation { presenting: true, ..store.view.presentation };
        copy.reduce(Time::Seek(*part.start()));
        let warning = puzzle::warning(store.scene(), &store.study, &store.view);
        Some(RunSlides {
            part,
            logs_warning: warning.map(|_| store.text(keys::PUZZLE_IMPOSSIBLE)),
            has_every_sentence: store.view.slides.has_every_sentence,
            count: 0,
        })
    }

    /// Moves toward the next picture. The first picture shows the start of the range.
    pub(super) fn advance(&mut self, copy: &mut Store) -> Advance {
        let shown = copy.screen().shown();
        for _ in 0..STEPS_PER_CALL {
            let (run, is_first) = (&mut copy.run, self.count == 0);
            if !is_first && (run.position() >= *self.part.end() || !run.timeline.step()) {
                return self.finish(None);
            }
            let has_picture = if self.has_every_sentence {
                run.stop(shown).is_some() || run.authored_stops().any(|it| it == run.position())
            } else {
                run.is_at_key_step() || run.position() == *self.part.end()
            };
            if is_first || has_picture {
                let position = run.position();
                if self.count == MAX_PICTURES {
                    return self.finish(Some(position));
                }
                self.count += 1;
                copy.reduce(Time::Seek(position));
                let picture = step_picture(copy, self.count, self.logs_warning.clone());
                return Advance::Picture(Box::new(picture));
            }
        }
        Advance::Searching
    }

    /// Returns the progress toward the end of the range or toward `MAX_PICTURES`, whichever is
    /// nearer.
    pub(super) fn progress(&self, copy: &Store) -> Status {
        let (start, end) = (*self.part.start(), *self.part.end());
        let of_part = 100 * (copy.position() - start) / (end - start).max(1);
        Status::Running { count: self.count, percent: of_part.max(100 * self.count / MAX_PICTURES) }
    }

    fn finish(&self, next_step: Option<usize>) -> Advance {
        let count = self.count;
        Advance::Finished(Status::Done { count, next_step })
    }
}
