//! Applies the options to a run that has opened: where it starts, and what is inspected there.

use crate::i18n::keys;
use crate::store::Store;
use crate::store::base::lines::Lines;
use crate::store::base::notice;
use crate::store::base::notice::NoticeKind;
use crate::store::base::options::{Inspection, Options, Start};
use crate::store::base::pending::PendingStart;
use crate::store::base::prefs::Tab;
use crate::store::effect::Effect;
use activity::ResultLink;
use activity::lecture::LectureLink;

impl Store {
    /// Restores a saved lesson if `pending` has one. Otherwise seeks to the requested start,
    /// prepares a path's script, opens the requested tab, and begins playback if autoplay is on and
    /// motion is not reduced.
    pub(in crate::store) fn apply_start(&mut self, pending: PendingStart) {
        if let Some(saved) = pending.saved_text {
            return self.resume_lesson(&saved);
        }
        if let Some(start) = pending.start {
            self.seek_to_start(&start);
        } else if pending.may_open_presentation {
            self.open_presentation();
            if self.lectures.follows_opening_slides(&self.study, &self.run) {
                self.show_slide(0);
            }
        }
        match (&self.study.lesson, pending.offset_in_step) {
            (Some(lesson), Some(card)) => {
                let card = card.min(lesson.card_count() - 1);
                self.lessons().show_card(card);
            }
            (None, position) if pending.is_path_script => self.paths().begin_script(position),
            _ => {}
        }
        self.select_for_toolbar(None);
        self.read_choices(Lines(&pending.screen));
        if pending.opens_inspection {
            self.apply_diagram_options(self.view.requested_picture.clone());
            self.open_inspection(self.view.requested_inspection.clone());
        }
        self.select_for_toolbar(self.selection.node);
        self.remember_opening();
        self.apply_figure_options();
        let wants_playback = pending.autoplay && !self.is_figure();
        if wants_playback && !self.playback.has_reduced_motion() && !self.playback.is_playing() {
            let has_user_moved = self.run.user.has_moved;
            self.player().toggle_play();
            self.run.user.has_moved = has_user_moved;
        }
    }

    /// Opens the lecture named in the options. Returns `None` if this has already opened a slide.
    /// Otherwise returns the lecture's path, which the caller must open at the step that the other
    /// options or an earlier attempt select.
    pub(in crate::store) fn open_linked_lecture(
        &mut self,
        link: LectureLink,
        slide: Option<usize>,
        state: &Option<ResultLink>,
    ) -> Option<String> {
        let (is_composed, mut path) = (link.is_composed(), link.path.clone());
        if is_composed {
            self.lectures.open_link(link, self.view.prefs.locale, &mut self.view.notices);
        } else {
            self.paths().open_as_lecture(&path);
        }
        if let Some(lecture) = &mut self.lectures.open {
            lecture.is_in_url = true;
            path.clone_from(&lecture.outline.path);
            if (is_composed || slide.is_some()) && state.is_none() {
                self.show_linked_slide(slide.unwrap_or(0));
                return None;
            }
        }
        Some(path)
    }

    /// Jumps to the first key step of a scenario, if it is being presented.
    pub(super) fn open_presentation(&mut self) {
        let is_scenario = self.study.lesson.is_none() && self.study.path_position.is_none();
        if self.offers().lecture.opens_as_slides && is_scenario {
            self.player().start_at_first_mark();
        }
    }

    /// Applies the pending start after a fetch has succeeded or failed.
    pub(super) fn finish_fetch(&mut self) {
        if let Some(pending) = self.pending.take() {
            self.apply_start(pending);
        }
    }

    /// Seeks to a position or lesson card. Shows a notice if the mark or card does not exist.
    pub fn seek_to_start(&mut self, start: &Start) {
        let found = match (start, &self.study.lesson) {
            (Start::Mark(name), Some(lesson)) => lesson.find_card(name),
            (Start::Step(number), Some(lesson)) => {
                number.checked_sub(1).filter(|at| *at < lesson.card_count())
            }
            (Start::Mark(name), None) => self.run.timeline.named(name),
            (Start::Step(position), None) => Some(*position),
        };
        match (found, self.study.lesson.is_some()) {
            (Some(card), true) => self.lessons().show_card(card),
            (Some(position), false) => self.player().start_at(position),
            (None, _) => {
                let value = match start {
                    Start::Mark(name) => notice::excerpt(name),
                    Start::Step(number) => number.to_string(),
                };
                self.view.notices.report(
                    NoticeKind::InvalidOption,
                    keys::OPTION_START,
                    vec![("value", value)],
                );
            }
        }
    }

    /// Applies new options from the host page. If `is_new_run` is set, replaces the whole store,
    /// including the undo history, but keeps the lesson progress and the measured sizes. Otherwise
    /// changes only the appearance, the speed, the diagram, the figure and what is inspected.
    pub(super) fn set_options(&mut self, options: Options, is_new_run: bool) {
        let stored = self.view.prefs_without_options();
        if !is_new_run {
            self.view.set_appearance(&options, stored);
            self.playback.chosen_speed = options.speed.or(self.playback.chosen_speed);
            // If these options are unchanged, keep whatever the reader has opened in the meantime.
            if self.view.requested_inspection != options.inspection {
                self.view.requested_inspection = options.inspection;
                self.open_inspection(self.view.requested_inspection.clone());
            }
            if self.view.requested_picture != options.picture {
                self.view.requested_picture = options.picture.clone();
                self.selection.diagram = None;
                self.apply_diagram_options(options.picture);
            }
            self.view.requested_figure = options.figure;
            self.apply_figure_options();
            return;
        }
        let before = std::mem::replace(self, Store::new(options, stored, self.playback.motion));
        self.effects.extend(before.work().run_to_save().map(Effect::SavePrevious));
        if self.offers().study.stores_progress {
            self.study.lesson_progress = before.study.lesson_progress;
            self.resume_practice();
        }
        self.lectures.collection = before.lectures.collection;
        self.lectures.identify_open();
        self.view.sizes = before.view.sizes;
        self.view.is_standalone = before.view.is_standalone;
        self.view.has_packager = before.view.has_packager;
        self.revision = before.revision;
    }

    /// Opens the tab and selects the call and the field that a link asks for. Shows a warning
    /// for a call or a field that does not exist.
    pub(super) fn open_inspection(&mut self, inspection: Inspection) {
        let Some(tab) = inspection.open_tab() else {
            return;
        };
        let may_move = !inspection.has_position && self.study.lesson.is_none();
        let call = inspection.call.map(|call| self.inspector().open_call(&call, may_move));
        if let (Some(Ok(())), Some(line)) = (&call, inspection.line) {
            self.inspector().move_cursor_to(line);
        }
        let shown_node = self.screen().inspected_node();
        // Opening it again would pin a node that the link's choices leave unpinned.
        let is_shown =
            self.screen().tab() == Tab::Node && inspection.field == self.screen().shown_field();
        let field = inspection.field.filter(|_| !is_shown);
        let field = field.map(|field| self.inspector().open_field(&field, shown_node));
        let warnings = [call, field].into_iter().filter_map(|result| result?.err());
        for warning in warnings {
            self.view.notices.show_combined(vec![warning]);
        }
        self.lessons().move_call_to_card();
        self.view.prefs.tabs.choose(tab);
        self.reveal_tabs();
    }

    /// Shows the tabs in the layouts that hide them at first.
    pub(super) fn reveal_tabs(&mut self) {
        // This dismisses the start page, which has no tabs.
        self.run.user.has_moved |= self.offers().page.has_start_page;
        let is_on_request = self.offers().page.hides_tabs_at_first;
        match &mut self.study.lesson {
            Some(lesson) => {
                lesson.shows_tabs = lesson.needs_panel_for(self.view.prefs.tabs.chosen())
            }
            None => self.view.shows_embedded_tabs = is_on_request,
        }
    }
}
