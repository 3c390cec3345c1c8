//! What is on screen: the controls that the mode offers, combined with what the user has opened and
//! selected.

pub(crate) mod backoff;
mod capture;
pub(super) mod choices;
pub(super) mod current_mode;
mod diagram;
pub mod figure;
pub mod illustration;
mod inside;
mod layers;
pub mod network;
pub mod presentation;
pub mod script_draft;
pub mod sizes;
pub mod slides;
pub(crate) mod state;
#[cfg(test)]
mod tests;
pub mod url;
pub mod view;

use crate::action::Panel;
use crate::mode::{Offers, SourceLayout, Tabs};
use crate::store::base::prefs::{Depth, StopAt, Tab};
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::lectures::{Lectures, OpenLecture};
use crate::store::run::RunState;
use crate::store::run::playback::Playback;
use crate::store::run::selection::Selection;
use crate::store::run::setup::Source;
use crate::store::study::StudyState;
use crate::store::study::lesson::{CardCall, Lesson, Tool};
use crate::store::study::predict::QuestionCard;
use crate::subject::Layer;
use causes::why::Answer;
use history::Conclusion;
use narration::StepReports;
use view::ViewState;

/// Read-only queries about what is on screen. It does not expose the underlying state.
#[derive(Clone, Copy)]
pub struct Screen<'a> {
    pub offers: Offers,
    pub(super) run: &'a RunState,
    pub(super) selection: &'a Selection,
    pub(super) study: &'a StudyState,
    pub(super) lectures: &'a Lectures,
    pub(super) view: &'a ViewState,
}

impl<'a> Screen<'a> {
    pub(super) fn shown_question(&self) -> Option<&'a QuestionCard> {
        self.study.shown_question(self.run)
    }

    pub(super) fn current_slide(&self) -> Option<(&'a OpenLecture, usize)> {
        self.lectures.current_slide(self.study, self.run)
    }

    /// Returns whether the author's caption replaces the generated headline when the run is at a
    /// mark.
    pub(crate) fn heads_marks_with_captions(&self) -> bool {
        let is_coarse = self.offers.lecture.prefers_captions
            || self.view.prefs.stop == StopAt::KeyStep
            || self.run.origin.telling.is_told_by_marks;
        let is_own = matches!(self.run.setup.source, Source::Custom(_));
        let is_wanted = is_coarse || is_own && self.offers.lecture.prefers_own_captions;
        let opens_with_summary = self.run.can_start_tour() && self.run.setup.story().is_none();
        is_wanted && self.study.lesson.is_none() && !opens_with_summary
    }

    /// Returns whether an embed shows *Reset*. The button is hidden in Predict and on a path,
    /// because it must never change an answer or a score.
    pub(crate) fn has_reset(&self) -> bool {
        let is_scored = self.study.predict.is_on || self.study.path_position.is_some();
        self.offers.actions.has_reset && !is_scored && self.run.has_opening()
    }

    /// Returns whether the user has turned off the single-character shortcuts.
    pub(crate) fn ignores_characters(&self) -> bool {
        self.view.prefs.ignores_characters
    }

    /// Returns whether a card that has only text gets the height that it needs, and the diagram
    /// only the rest.
    pub fn puts_text_first(&self) -> bool {
        self.offers.study.puts_text_first && !self.is_card_covered()
    }

    /// Returns whether a question or its feedback takes the height that it needs, and the diagram
    /// above it only the rest.
    pub fn puts_question_first(&self) -> bool {
        self.offers.study.puts_question_first && !self.is_card_covered()
    }

    /// Returns whether a question or its feedback must share the small screen of a phone or an
    /// embed with its diagram.
    pub(crate) fn has_small_question_pane(&self) -> bool {
        self.offers.study.has_small_question_pane && !self.is_card_covered()
    }

    fn is_card_covered(&self) -> bool {
        self.in_lesson() && self.source_layout().is_some()
    }

    /// Returns whether the page must hide anything that reveals a node's next decision, because
    /// Predict can ask about that decision.
    pub(crate) fn holds_back_answers(&self) -> bool {
        match self.shown_question() {
            Some(card) => card.reply.is_none(),
            None => self.predict_toggle() == Some(true) && !self.study.has_left_question(self.run),
        }
    }

    /// Returns whether Predict is on, or `None` if its toggle is hidden. It is hidden in lessons
    /// and practice sets, which have their own questions, and if the cluster is not simulated.
    pub fn predict_toggle(&self) -> Option<bool> {
        self.offers.study.has_predict_toggle.then_some(self.study.predict.is_on)
    }

    /// Returns whether the fates of writes and later rows may be shown. In a lesson, a practice set
    /// and Predict, they are answers.
    pub(crate) fn reveals_outcomes(&self) -> bool {
        !self.is_studying() && !self.study.predict.is_on
    }

    /// Returns the result that replaces the headline of `step`, the narration on screen.
    pub(crate) fn conclusion(&self, playback: &Playback, step: &StepReports) -> Option<Conclusion> {
        let is_current = playback.narrated_position(self.run) == self.run.position();
        if !self.reveals_outcomes() || !is_current || self.source_layout().is_some() {
            return None;
        }
        self.run.conclusion(self.view.prefs.locale, self.depth(), step.is_event)
    }

    /// Returns whether a lesson or a practice set is open.
    pub fn is_studying(&self) -> bool {
        self.study.lesson.is_some() || self.study.practice.is_some()
    }

    /// Like [`is_studying`](Self::is_studying), but also for a path's script, a slide, and an
    /// example that has been opened from a lesson.
    pub(super) fn is_in_activity(&self) -> bool {
        let origin = &self.run.origin;
        self.is_studying()
            || self.is_on_own_slide()
            || origin.path_span.is_some()
            || origin.example.is_some_and(|it| it.replaces_lesson)
    }

    /// Returns whether a lecture shows a title slide, a placeholder or a captioned step.
    pub(crate) fn is_on_own_slide(&self) -> bool {
        self.study.own_slide.is_some()
    }

    /// Returns the open tab, even if the tabs are not on screen.
    pub fn tab(&self) -> Tab {
        self.view.prefs.tabs.shown(self.needs_chart_tab())
    }

    /// Returns whether the run has steady writes, and the playback bar no room for their chart. In
    /// a presentation, the chart would take the room of the logs, so it waits for its button.
    pub(crate) fn needs_chart_tab(&self) -> bool {
        !self.offers.time.fits_chart
            && !self.offers.page.keeps_tab_drawing
            && self.run.includes_load()
    }

    /// Returns whether the chart takes the timeline's place.
    pub fn has_chart_as_timeline(&self) -> bool {
        self.offers.time.fits_chart
            && !self.view.presentation.tall_timeline
            && self.reveals_outcomes()
            && self.run.includes_load()
    }

    /// Returns whether a presentation shows the state diagram of `Progress` beside the logs.
    pub fn presents_progress(&self) -> bool {
        self.offers.page.keeps_tab_drawing
            && self.tab() == Tab::Progress
            && self.depth() == Depth::Etcd
    }

    /// Returns whether the chart is the open tab, even if a panel covers it.
    pub(crate) fn has_chart_tab(&self) -> bool {
        self.tab() == Tab::Chart
    }

    /// Returns whether any step of the run has steady writes. The narration then leaves room for
    /// their chart or their bad periods at every step, so that the tabs stay in place.
    pub fn has_steady_writes(&self) -> bool {
        self.run.includes_load()
    }

    /// Returns the width of a chart at the normal type size.
    pub(crate) fn chart_width(&self) -> f64 {
        self.view.sizes.chart.width / self.view.type_scale()
    }

    /// Returns whether a presentation shows the chart beside the logs.
    pub fn presents_chart(&self) -> bool {
        self.offers.page.keeps_tab_drawing && self.has_chart_tab()
    }

    /// Returns whether the tabs are on screen.
    pub fn shows_tabs(&self) -> bool {
        let is_uncovered = self.view.panel.is_none();
        match self.offers.page.tabs {
            _ if self.shows_why() => false,
            Tabs::Never => false,
            Tabs::OfCard => {
                let is_named = self.study.lesson.as_ref().is_some_and(|lesson| lesson.shows_tabs);
                is_named && is_uncovered || self.source_layout().is_some()
            }
            Tabs::OnRequest => self.view.shows_embedded_tabs,
            Tabs::Always => is_uncovered,
        }
    }

    /// Returns the lesson, if its card is what the diagram illustrates.
    fn lesson_of_card(&self) -> Option<&'a Lesson> {
        if self.is_on_own_slide() || self.source_layout().is_some() {
            return None;
        }
        self.study.lesson.as_ref()
    }

    /// Returns the node's field that the card shows (`look field=`).
    pub(crate) fn card_field(&self) -> Option<&'a str> {
        self.lesson_of_card()?.named_field()
    }

    /// Returns the call whose source is shown under the card's diagram.
    pub(crate) fn card_call(&self) -> Option<&'a CardCall> {
        let lesson = self.lesson_of_card()?;
        // A slide has no room for a function that only the next card discusses.
        if self.offers.lecture.is_projected && lesson.leaves_call_to_outcome() {
            return None;
        }
        lesson.call.as_ref().filter(|_| !self.hides(Layer::Code))
    }

    /// Returns whether the tabs are under the card's diagram.
    pub fn has_card_tabs(&self) -> bool {
        self.lesson_of_card().is_some() && self.shows_tabs()
    }

    /// Returns whether a function's source or the tabs are shown under the card's diagram.
    pub fn has_card_pane(&self) -> bool {
        self.card_call().is_some() || self.has_card_tabs()
    }

    /// Returns whether the full app shows the default scenario, accepts input, and the user has not
    /// moved in the run yet.
    pub(crate) fn is_first_visit(&self) -> bool {
        let is_default = self.run.setup.source == Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
        is_default && !self.run.user.has_moved && self.offers.page.has_demonstrations
    }

    /// Returns the view (Paper or etcd): the one that the slide, lesson or practice set needs, else
    /// the etcd view for the Progress pane and for Storage, else the preferred one.
    pub fn depth(&self) -> Depth {
        if let Some(practice) = &self.study.practice {
            return practice.set.view;
        }
        if let Some(depth) = self.study.own_slide.and_then(|own| own.depth) {
            return depth;
        }
        match &self.study.lesson {
            Some(lesson) => lesson.depth(),
            // The Paper view has nothing to show in the Progress pane.
            None if self.offers.page.has_progress_pane => Depth::Etcd,
            None if self.has_chosen_storage() => Depth::Etcd,
            None => self.view.prefs.depth,
        }
    }

    /// Returns where the source view is placed, or `None` if it is not on screen.
    pub fn source_layout(&self) -> Option<SourceLayout> {
        let layout = self.offers.page.source;
        let has_place = layout != SourceLayout::Below || self.view.shows_embedded_tabs;
        let is_shown = self.selection.source.is_open && self.view.panel.is_none() && has_place;
        is_shown.then_some(layout)
    }

    pub(crate) fn panel(&self) -> Option<Panel> {
        self.view.panel
    }

    pub(crate) fn in_lesson(&self) -> bool {
        self.study.lesson.is_some()
    }

    /// Returns the last position that may be shown, if a lesson or a question hides the later ones.
    pub(crate) fn horizon(&self) -> Option<usize> {
        let (position, len) = (self.run.position(), self.run.timeline.len());
        match &self.study.lesson {
            _ if self.shown_question().is_some() => Some(position),
            Some(lesson) => Some(position.max(lesson.pictured().position).min(len)),
            None => None,
        }
    }

    /// Returns whether the user can search for a function.
    pub fn has_search(&self) -> bool {
        let has_code = !self.in_lesson() || self.has_card_pane() || self.source_layout().is_some();
        self.offers.page.has_search && has_code && self.run.lab().recording().is_none()
    }

    /// Returns whether a click on a value in the diagram opens the Why panel. It does not while a
    /// lesson's question expects a click in the diagram as its answer.
    pub fn offers_why(&self) -> bool {
        let asks_for_click = |lesson: &Lesson| lesson.asks_for_node() || lesson.asks_for_index();
        self.offers.page.asks_why && !self.study.lesson.as_ref().is_some_and(asks_for_click)
    }

    /// Returns the answer of the Why panel, if that is on screen.
    pub fn answer(&self) -> Option<&'a Answer> {
        if self.shows_why() { self.run.panels.why.as_ref() } else { None }
    }

    /// Returns whether the Why panel is on screen, with an answer or with only a definition.
    pub fn shows_why(&self) -> bool {
        let is_open = self.run.panels.why.is_some() || self.run.panels.defined.is_some();
        let is_covered = self.view.panel.is_some() || self.selection.source.is_open;
        is_open && self.offers.page.has_why_panel && !is_covered
    }

    pub(crate) fn shows_node_tab(&self) -> bool {
        self.shows_tabs() && self.tab() == Tab::Node
    }

    /// Returns whether the Calls tab is on screen.
    pub(crate) fn shows_calls(&self) -> bool {
        self.shows_tabs() && self.tab() == Tab::Calls
    }

    /// Returns the node that the user or a lesson has selected. The Node tab then stays on that
    /// node instead of following the node that acts.
    pub(crate) fn pinned_node(&self) -> Option<u64> {
        let is_chosen = self.selection.is_user_selected || self.study.lesson.is_some();
        let selected = self.selection.node.filter(|_| is_chosen);
        selected.filter(|id| self.run.node(*id).is_some())
    }

    /// Returns the node that the Node tab shows: the pinned one, or else the one that acted in this
    /// step, the leader or the first node. Returns `None` if there are no nodes.
    pub(crate) fn inspected_node(&self) -> Option<u64> {
        let acted = self.run.timeline.summary_at(self.run.position()).node;
        let nodes = self.run.lab().nodes();
        let existing = |id: u64| nodes.iter().any(|node| node.id == id).then_some(id);
        self.pinned_node()
            .or_else(|| existing(acted))
            .or_else(|| self.run.leader())
            .or_else(|| Some(nodes.first()?.id))
    }

    /// Returns the node that the diagrams highlight as selected. A node that the app selected is
    /// highlighted only while a bar shows its commands or Predict asks a question.
    pub(crate) fn highlighted_node(&self) -> Option<u64> {
        let is_asked = self.shown_question().is_some();
        let has_bar = self.offers.actions.has_toolbar || self.offers.actions.keeps_node_bar;
        let is_highlighted = self.selection.is_user_selected || has_bar || is_asked;
        self.selection.node.filter(|_| is_highlighted)
    }

    /// Returns whether the selected node's commands appear although there is no toolbar.
    pub fn shows_node_actions(&self) -> bool {
        let actions = self.offers.actions;
        let has_node = self.selection.is_user_selected && self.selection.node.is_some();
        (has_node || actions.keeps_node_bar) && actions.accepts_input && !actions.has_toolbar
    }

    /// Returns the controls that the goal needs, if its card is shown.
    pub(crate) fn goal_tools(&self) -> Option<&'a [Tool]> {
        let lesson = self.study.lesson.as_ref()?;
        lesson.is_on_goal_card().then_some(&lesson.tools)
    }

    pub(crate) fn has_manual(self) -> bool {
        self.view.has_manual()
    }

    /// Returns whether the start page shows the start scenario, with only the controls that a first
    /// action needs.
    pub fn is_at_start_page(&self) -> bool {
        self.offers.page.has_start_page && self.run.is_start_run()
    }

    /// Returns whether the start page's actions are available.
    pub(crate) fn has_start_actions(&self) -> bool {
        self.run.is_start_run() && self.offers.page.has_demonstrations
    }
}
