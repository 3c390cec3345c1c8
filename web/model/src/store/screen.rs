//! What is on screen, and what the user may do there. These answers depend on several parts of the
//! store at once, so they are derived here instead of being stored.
use super::embedding::{Controls, Pane};
use super::lesson::{CardCall, Lesson, StudyState, Tool};
use super::predict::Practice;
use super::prefs::{Depth, StopAt, Tab};
use super::run::RunState;
use super::selection::Selection;
use super::setup::{DEFAULT_SCENARIO, Source};
use super::view::ViewState;
use crate::action::Panel;
use crate::subject::{Layer, Layers, Subject};
use analysis::why::Answer;

/// The minimum width at which an embed shows the network next to the logs.
const MIN_NETWORK_WIDTH: f64 = 740.0;

/// The minimum width at which the source is beside the diagram and the tabs.
const MIN_SOURCE_COLUMNS_WIDTH: f64 = 1000.0;

/// Where the source is shown.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum SourceLayout {
    /// Beside a compact diagram and the tabs.
    Columns,
    /// Under the short tree, filling a small page or an embedded lesson.
    Page,
    /// Below the panes of an embed.
    Below,
}

/// Answers questions about the screen, without giving access to the state behind them.
#[derive(Clone, Copy)]
pub struct Screen<'a> {
    pub(super) run: &'a RunState,
    pub(super) selection: &'a Selection,
    pub(super) study: &'a StudyState,
    pub(super) view: &'a ViewState,
}

impl<'a> Screen<'a> {
    /// Returns whether the author's caption is the headline at a mark.
    pub(crate) fn heads_marks_with_captions(&self) -> bool {
        let is_coarse =
            self.view.presentation.presenting || self.view.prefs.stop == StopAt::KeyStep;
        // An embed has no other place for an author's own captions.
        let is_own = matches!(self.run.setup.source, Source::Custom(_));
        let is_wanted = is_coarse || is_own && self.view.embed.is_embedded;
        is_wanted && self.study.lesson.is_none() && !self.run.can_start_tour()
    }

    /// Returns whether the user has turned off the single-character shortcuts.
    pub(crate) fn ignores_characters(&self) -> bool {
        self.view.prefs.ignores_characters
    }

    /// Returns whether the user may send inputs to the simulator.
    pub fn accepts_input(&self) -> bool {
        self.run.lab().is_interactive() && !self.view.embed.readonly && self.run.practice.is_none()
    }

    /// Returns whether the card of a question or of a practice set's result takes the place of the
    /// narration and the tabs.
    pub fn shows_predict_card(&self) -> bool {
        self.run.shown_question().is_some()
            || self.run.practice.as_ref().is_some_and(Practice::is_finished)
    }

    /// Returns whether a question or its feedback takes the height that it needs, and the diagram
    /// above it only the rest.
    pub fn puts_question_first(&self) -> bool {
        self.has_small_question_pane() && self.view.is_narrow()
    }

    /// Returns whether a question or its feedback shares a phone or an embed with its diagram.
    pub(crate) fn has_small_question_pane(&self) -> bool {
        let has_question = self.run.shown_question().is_some()
            || self.lesson_of_card().is_some_and(|lesson| lesson.question().is_some());
        let view = self.view;
        let is_small = view.is_narrow() || view.embed.is_embedded;
        has_question && is_small && !view.reflows() && !view.presentation.presenting
    }

    /// Returns whether the page must not foretell a decision, because Predict can ask about it.
    pub fn holds_back_answers(&self) -> bool {
        match self.run.shown_question() {
            Some(card) => card.reply.is_none(),
            None => self.predict_toggle() == Some(true) && !self.run.has_left_question(),
        }
    }

    /// Returns whether the playback bar is shown. A practice set moves only through its card.
    pub fn shows_playback_bar(&self) -> bool {
        self.run.practice.is_none() || self.run.has_left_question()
    }

    /// Returns whether Predict is on, or `None` if it has no toggle. Lessons and practice sets have
    /// their own questions, and only a simulated cluster has any.
    pub fn predict_toggle(&self) -> Option<bool> {
        let has_toggle = self.run.lab().is_interactive() && !self.is_studying();
        has_toggle.then_some(self.study.predict.is_on)
    }

    /// Returns whether a lesson or a practice set is open.
    pub fn is_studying(&self) -> bool {
        self.study.lesson.is_some() || self.run.practice.is_some()
    }

    /// Returns whether a lecture shows a title slide, a placeholder or a captioned step.
    pub fn is_on_own_slide(&self) -> bool {
        self.study.lectures.own_slide().is_some()
    }

    /// Returns whether the tabs are on screen.
    pub fn shows_tabs(&self) -> bool {
        let view = &self.view;
        match &self.study.lesson {
            _ if self.is_on_own_slide() => false,
            _ if self.answer().is_some() || self.shows_predict_card() => false,
            Some(_) if self.source_layout().is_some() => true,
            Some(lesson) => lesson.shows_tabs && view.panel.is_none(),
            None if view.presentation.presenting => false,
            None if view.embed.is_embedded => view.shows_embedded_tabs,
            None => view.panel.is_none() && !self.is_on_start_page(),
        }
    }

    /// Returns the lesson, if its card is what the diagram illustrates.
    fn lesson_of_card(&self) -> Option<&'a Lesson> {
        if self.is_on_own_slide() || self.source_layout().is_some() {
            return None;
        }
        self.study.lesson.as_ref()
    }

    /// Returns the field whose row is on the card.
    pub(crate) fn card_field(&self) -> Option<&'a str> {
        self.lesson_of_card()?.named_field()
    }

    /// Returns the call that is under the card's diagram.
    pub(crate) fn card_call(&self) -> Option<&'a CardCall> {
        let lesson = self.lesson_of_card()?;
        // A slide has no room for a function that only the next card discusses.
        if self.view.presentation.presenting && lesson.leaves_call_to_outcome() {
            return None;
        }
        lesson.call.as_ref()
    }

    /// Returns whether the tabs are under the card's diagram.
    pub fn has_card_tabs(&self) -> bool {
        self.lesson_of_card().is_some() && self.shows_tabs()
    }

    /// Returns whether a function or the tabs are under the card's diagram.
    pub fn has_card_pane(&self) -> bool {
        self.card_call().is_some() || self.has_card_tabs()
    }

    /// Returns what the card or the question of Predict is about.
    pub fn subject(&self) -> Subject {
        let card =
            self.study.lesson.as_ref().and_then(|it| it.current_subject(self.view.prefs.locale));
        match (card, self.run.shown_question()) {
            (Some(subject), _) => subject.clone(),
            (_, Some(card)) => crate::subject::of_question(&card.question, card.reply.is_some()),
            _ => Subject::default(),
        }
    }

    /// Returns the layers and controls that are shown. Only a lesson holds any back.
    pub(crate) fn shown_layers(&self) -> Layers {
        let lesson = self.study.lesson.as_ref();
        let mut layers = lesson.map_or(Layers::ALL, Lesson::shown_layers);
        // A learner who has moved away from the card sees what they are doing.
        if lesson.is_some_and(|it| it.query(&self.run.timeline).is_none()) {
            layers =
                layers.union(Layers::from_iter([Layer::Ready, Layer::Clients, Layer::Traffic]));
        }
        // A keyboard shortcut can open the sequence diagram at any time.
        if self.view.presentation.tall_timeline {
            layers.insert(Layer::Timeline);
            layers.insert(Layer::SequenceDiagram);
        }
        layers
    }

    pub fn shows(&self, layer: Layer) -> bool {
        self.shown_layers().has(layer)
    }

    /// Returns whether the full app shows the default scenario, accepts input, and the user has not
    /// moved in the run yet.
    pub(crate) fn is_first_visit(&self) -> bool {
        let opening = self.run.setup.source == Source::BuiltIn(DEFAULT_SCENARIO.to_owned());
        opening
            && !self.run.has_user_moved
            && self.view.embed.has_start_page()
            && self.accepts_input()
    }

    /// Returns whether the start page takes the place of the narration and the tabs.
    pub fn is_on_start_page(&self) -> bool {
        let has_start_page =
            (self.has_start_actions() && !self.run.has_user_moved) || self.is_first_visit();
        has_start_page && self.selection.message.is_none() && !self.is_on_own_slide()
    }

    /// Returns the level of detail: the one that the slide, lesson or practice set needs, else the
    /// etcd view if the `panes` option selects the Progress pane, else the preferred one.
    pub fn depth(&self) -> Depth {
        if let Some(practice) = &self.run.practice {
            return practice.set.view;
        }
        if let Some(depth) = self.study.lectures.own_slide().and_then(|own| own.depth) {
            return depth;
        }
        match &self.study.lesson {
            Some(lesson) => lesson.depth(),
            // The Paper view has nothing to show in the Progress pane.
            None if self.view.embed.panes.contains(&Pane::Progress) => Depth::Etcd,
            None => self.view.prefs.depth,
        }
    }

    /// Returns whether the network diagram is visible. It is if the `panes` option selects it and
    /// there is room, or if the full app has the network panel open.
    pub fn shows_network(&self) -> bool {
        let view = &self.view;
        let has_room = view.sizes.page.width >= MIN_NETWORK_WIDTH || !view.embed.shows(Pane::Logs);
        let is_wanted = view.embed.panes.contains(&Pane::Network) && !view.presentation.presenting;
        let is_in_panel = view.panel == Some(Panel::Network) && !view.embed.is_embedded;
        (is_wanted && has_room) || is_in_panel
    }

    /// Returns whether a toolbar above the logs shows the selected node's commands. Otherwise they
    /// appear only when the user selects a node.
    pub fn has_node_toolbar(&self) -> bool {
        if self.view.embed.is_embedded {
            return self.has_embedded_toolbar();
        }
        let lesson = self.study.lesson.as_ref();
        let is_exploring = lesson.is_none_or(|lesson| lesson.is_on_goal_card());
        let has_place = !self.view.presentation.presenting || self.presents_free_play();
        is_exploring && has_place && self.run.practice.is_none()
    }

    /// Returns whether a notice would cover the logs or the sentence, so that routine ones are left
    /// out.
    pub(super) fn has_covering_notices(&self) -> bool {
        self.view.presentation.presenting || self.has_embedded_toolbar()
    }

    /// Returns whether a presentation has the toolbar and the panels of free play.
    pub fn presents_free_play(&self) -> bool {
        let view = self.view;
        let is_free = !self.is_studying() && self.study.current_slide(self.run).is_none();
        view.presentation.presenting && is_free && !view.embed.is_embedded && !view.is_small()
    }

    /// Returns whether the toolbar has a field for the value to propose.
    pub(crate) fn has_proposal_field(&self) -> bool {
        let is_full_app = !self.view.presentation.presenting && !self.view.embed.is_embedded;
        self.has_node_toolbar() && self.accepts_input() && is_full_app
    }

    /// Returns where the source is, or `None` if it is not on screen.
    pub fn source_layout(&self) -> Option<SourceLayout> {
        let view = self.view;
        if !self.selection.source.is_open || view.panel.is_some() {
            return None;
        }
        if view.embed.is_embedded && self.in_lesson() {
            return Some(SourceLayout::Page);
        }
        if view.embed.is_embedded && !view.presentation.presenting {
            return view.shows_embedded_tabs.then_some(SourceLayout::Below);
        }
        let is_wide = view.sizes.page.width >= MIN_SOURCE_COLUMNS_WIDTH && !view.is_short();
        Some(if is_wide { SourceLayout::Columns } else { SourceLayout::Page })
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
            _ if self.run.shown_question().is_some() => Some(position),
            Some(lesson) => Some(position.max(lesson.pictured().position).min(len)),
            None => None,
        }
    }

    /// Returns whether the built-in scenarios can be opened. A package leaves them out.
    pub(crate) fn has_scenarios(&self) -> bool {
        !self.view.embed.is_packaged
    }

    /// Returns whether the user can search for a function.
    pub fn has_search(&self) -> bool {
        let (view, lesson) = (self.view, self.study.lesson.as_ref());
        !view.embed.is_embedded
            && !view.presentation.presenting
            && (lesson.is_none() || self.has_card_pane() || self.source_layout().is_some())
            && !self.shows_predict_card()
            && self.run.lab().recording().is_none()
    }

    /// Returns whether a click on a value in the diagram asks why. While a lesson's question takes
    /// its answer from the diagram, it does not.
    pub fn offers_why(&self) -> bool {
        let (view, lesson) = (self.view, self.study.lesson.as_ref());
        !view.presentation.presenting
            && (!view.embed.is_embedded || view.embed.controls == Controls::Full)
            && !self.shows_predict_card()
            && !lesson.is_some_and(|lesson| lesson.asks_for_node() || lesson.asks_for_index())
    }

    /// Returns the answer of the Why panel, if that is on screen.
    pub fn answer(&self) -> Option<&'a Answer> {
        let view = self.view;
        let is_covered =
            view.panel.is_some() || view.presentation.presenting || self.selection.source.is_open;
        self.run.why.as_ref().filter(|_| !is_covered)
    }

    /// Returns whether the Calls tab is on screen.
    pub(crate) fn shows_calls(&self) -> bool {
        self.shows_tabs() && self.view.prefs.tab == Tab::Calls
    }

    /// Returns the node that the user or a lesson has selected, to which the Node tab then keeps.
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
    /// highlighted only while a bar shows its commands.
    pub fn highlighted_node(&self) -> Option<u64> {
        let is_asked = self.run.shown_question().is_some();
        let has_bar = self.has_node_toolbar() || self.is_on_embedded_goal();
        let is_highlighted = self.selection.is_user_selected || has_bar || is_asked;
        self.selection.node.filter(|_| is_highlighted)
    }

    /// Returns whether the selected node's commands appear although there is no toolbar.
    pub fn shows_node_actions(&self) -> bool {
        let has_node = self.selection.is_user_selected && self.selection.node.is_some();
        (has_node || self.is_on_embedded_goal()) && self.accepts_input() && !self.has_node_toolbar()
    }

    /// Returns whether an embed shows a goal card together with the actions that reach the goal.
    fn is_on_embedded_goal(&self) -> bool {
        self.view.embed.is_embedded && self.has_action_panels() && self.goal_tools().is_some()
    }

    /// Returns whether the panels that change the cluster can be opened.
    pub(crate) fn has_action_panels(&self) -> bool {
        let has_place = !self.view.presentation.presenting || self.presents_free_play();
        self.accepts_input() && self.view.embed.has_actions() && has_place
    }

    /// Returns the controls that the goal needs, if its card is shown.
    pub(crate) fn goal_tools(&self) -> Option<&'a [Tool]> {
        let lesson = self.study.lesson.as_ref()?;
        lesson.is_on_goal_card().then_some(&lesson.tools)
    }

    /// Returns whether an embed, which has no menu, has a button for `panel`.
    pub fn embed_offers(&self, panel: Panel) -> bool {
        let mut tools = self.goal_tools().into_iter().flatten();
        let is_in_node_bar = matches!(panel, Panel::Node | Panel::Network)
            || panel == Panel::Legend && self.has_embedded_toolbar();
        self.has_action_panels() && (is_in_node_bar || tools.any(|it| it.panel() == Some(panel)))
    }

    pub(crate) fn has_manual(self) -> bool {
        self.view.has_manual()
    }

    /// Returns whether the start page's actions are available.
    pub fn has_start_actions(&self) -> bool {
        self.run.is_start_run() && self.view.embed.has_start_page() && self.accepts_input()
    }

    /// Returns whether to offer the command. In a lesson it would do the learner's task.
    pub fn can_cause_rejection(&self) -> bool {
        self.accepts_input() && self.study.lesson.is_none()
    }
}
