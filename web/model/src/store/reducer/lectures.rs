//! Handles the actions on lectures, and shows their slides.

use crate::action::{Lecture, Panel, SlideEdit};
use crate::store::Store;
use crate::store::base::lines::Lines;
use crate::store::base::prefs::Depth;
use crate::store::lectures::{Destination, Response, SlideRequest};
use crate::store::screen::choices::Choices;
use activity::lecture::Slide;

impl Store {
    pub(in crate::store) fn reduce_lecture(&mut self, action: Lecture) {
        let Response { destination, notice, second_offer } = match action {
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
            Some((key, args, offer)) => {
                self.view.notices.inform_and_offer(key, args, offer);
                self.view.notices.set_second_offer(second_offer);
            }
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
        self.restore_slide_state();
    }

    /// Gives the run what a captioned step needs of its stored state. The diagram reads the
    /// selection itself, because a real one would open the node's commands over the slide.
    fn restore_slide_state(&mut self) {
        let slide = self.current_slide().map(|(lecture, index)| &lecture.slides()[index]);
        let Some(Slide::Step(_, mark)) = slide.filter(|_| self.study.own_slide.is_some()) else {
            return;
        };
        let text = mark.picture.join("\n");
        let choices = Choices::read(Lines(&text));
        self.run.read_record_of_slide(Lines(&text));
        self.run.panels.chart_period = choices.chart_period;
        self.selection.follower = choices.selection.follower;
        self.selection.diagram = choices.selection.diagram;
        if choices.has_stopped_stream {
            self.playback.stop_stream(&self.run);
        }
    }

    /// Applies the chosen view to the captioned step on screen. A slide of the user's own lecture
    /// keeps it, unless the run has left that slide.
    pub(super) fn set_view_of_slide(&mut self, depth: Depth) {
        let Some(own) = &mut self.study.own_slide else {
            return;
        };
        own.depth = None;
        let edit = SlideEdit::SetView(own.index, depth);
        let is_saved = self.lectures.open.as_ref().is_some_and(|it| it.saved_id.is_some());
        if is_saved && !self.study.has_left_card(&self.run) {
            self.reduce_lecture(Lecture::Edit(edit));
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
