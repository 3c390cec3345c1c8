//! Handles the actions on lectures, and shows their slides.

use crate::action::{Lecture, Panel};
use crate::store::Store;
use crate::store::lectures::{Destination, Response, SlideRequest};

impl Store {
    pub(in crate::store) fn reduce_lecture(&mut self, action: Lecture) {
        let Response { destination, notice } = match action {
            Lecture::Share => return self.view.show_panel(Panel::Share, self.offers().panels),
            Lecture::Add(addition) => {
                if self.playback.is_playing_on() {
                    self.player().pause_here();
                }
                let slides = self.screen().slides_to_add(addition, &self.playback);
                self.lecture_actions().add(&slides)
            }
            _ => self.lecture_actions().reduce(action),
        };
        match destination {
            Some(Destination::Slide(index)) => self.show_slide(index),
            Some(Destination::LinkedSlide(index)) => self.show_linked_slide(index),
            Some(Destination::Card(index)) => self.lessons().show_card(index),
            None => {}
        }
        match notice {
            // Omit the notice's button, because edits cannot be undone during a presentation.
            Some((key, args, _)) if self.offers().lecture.is_frozen => {
                self.view.notices.inform(key, args)
            }
            Some((key, args, offer)) => self.view.notices.inform_and_offer(key, args, offer),
            None => {}
        }
    }

    /// Shows a slide of the open lecture, or starts to fetch it. Does nothing if there is none.
    pub(crate) fn show_slide(&mut self, index: usize) {
        match self.slide_navigator().show(index) {
            Some(SlideRequest::PathStep(action)) => self.forward(Some(action)),
            Some(SlideRequest::Run(run)) => {
                let (setup, timeline) = *run;
                self.replace_run(setup, timeline);
                self.slide_navigator().go_to_step(index);
            }
            None => {}
        }
    }

    /// Shows the slide that a URL names. If it does not exist, shows the first slide and a notice.
    pub(super) fn show_linked_slide(&mut self, index: usize) {
        match self.lectures.resolve_linked_slide(index) {
            Ok(index) => self.show_slide(index),
            Err(notice) => {
                self.show_slide(0);
                self.view.notices.show_combined(vec![notice]);
            }
        }
    }
}
