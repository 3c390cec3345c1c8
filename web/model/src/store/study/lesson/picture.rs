//! What the open lesson shows beside its card: the card's picture, or the outcome of its question.
use super::subjects::{Cues, Stretch};
use super::{Lesson, in_language};
use crate::i18n::Locale;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::prefs::{Depth, Tab};
use crate::subject::{Layers, Subject};
use causes::evidence::Query;
use course::lesson::{CardAnchor, LEAVES_OUT};
use diagram::Demand;
use diagram::request::details::Details;
use diagram::request::room::Anchor;
use script::InspectorCue;
use timeline::Timeline;

impl Lesson {
    /// Returns the anchor that the diagram shows: the current card's, or that of its question's
    /// outcome.
    pub(crate) fn pictured(&self) -> &CardAnchor {
        self.picture().map_or(self.anchor(), |cues| &cues.anchor)
    }

    fn picture(&self) -> Option<&Cues> {
        match self.outcome() {
            Some(outcome) if self.shows_outcome => Some(outcome),
            _ => self.cues_of(self.anchor()),
        }
    }

    /// Returns the outcome of the current question, once it is answered.
    pub(super) fn outcome(&self) -> Option<&Cues> {
        if self.has_open_question() {
            return None;
        }
        self.cues_of(self.anchor())?.outcome.as_deref()
    }

    /// Returns whether the diagram shows the state at which the current question was asked. It does
    /// until the question is answered, and always for a hypothetical one (`about=supposition`).
    pub(crate) fn shows_premise(&self) -> bool {
        self.question().is_some() && self.outcome().is_none()
    }

    /// Returns whether the diagram shows the outcome of the current question, and the right answer
    /// is true in that state.
    pub(crate) fn shows_answer(&self, timeline: &Timeline) -> bool {
        self.query(timeline).is_some() && self.picture().is_some_and(|cues| cues.shows_answer)
    }

    /// Returns what the current picture is about.
    pub(crate) fn current_subject(&self, locale: Locale) -> Option<&Subject> {
        let mut cards = in_language(&self.subjects, locale)?.iter();
        let card = cards.find(|it| it.card == self.anchor().name)?;
        Some(if self.shows_outcome { &card.answered } else { &card.asked })
    }

    /// Returns the diagram and the focus that the author has chosen for the current picture.
    pub(crate) fn diagram(&self) -> Option<&DiagramChoice> {
        self.picture().map(|cues| &cues.choice)
    }

    pub(super) fn cues_of(&self, anchor: &CardAnchor) -> Option<&Cues> {
        self.cues.iter().find(|cues| cues.anchor.name == anchor.name)
    }

    /// Returns the layers that the current card shows.
    pub(crate) fn shown_layers(&self) -> Layers {
        self.picture().map_or(Layers::ALL, Cues::shown_layers)
    }

    /// Returns the stretch (the cards that share one scale) of the current card. If `on_the_way` is
    /// set and the run is playing to another card, returns that card's stretch instead.
    pub(crate) fn stretch(&self, on_the_way: bool) -> Stretch {
        let card = match self.pending_card {
            Some(next) if on_the_way => &self.anchors[next],
            _ => self.anchor(),
        };
        self.cues_of(card).map(|cues| cues.stretch.clone()).unwrap_or_default()
    }

    /// Returns whether the picture uses the etcd view only because the card shows a field of a node
    /// (`look field=`).
    pub(crate) fn is_for_field(&self) -> bool {
        !self.is_on_goal_card() && self.picture().is_some_and(|cues| cues.view.is_for_field)
    }

    /// Returns what the diagram needs room for in the current picture.
    pub(crate) fn demand(&self) -> Option<&Demand> {
        self.picture()?.demand.as_ref()
    }

    /// Returns the nodes and the log length that determine the diagram's layout, if the current
    /// card is the goal.
    pub(crate) fn pictured_goal(&self) -> Option<&Anchor> {
        self.picture()?.goal.as_ref()
    }

    /// Returns what the diagram needs room for on the card that the run is playing to.
    pub(crate) fn destination(&self) -> Option<&Demand> {
        let next = self.anchors.get(self.pending_card?)?;
        let cues = if self.is_playing_outcome() { self.outcome() } else { self.cues_of(next) };
        cues?.demand.as_ref()
    }

    /// Returns the query for the current card's evidence, unless the run has left the card.
    pub(crate) fn query(&self, timeline: &Timeline) -> Option<&Query> {
        let anchor = self.pictured();
        let is_at_card =
            timeline.position() == anchor.position && *timeline.branch_name() == self.branch;
        if is_at_card { Some(&self.picture()?.query) } else { None }
    }

    /// Returns the last `look` command before a card that selects a tab, call or field. Returns
    /// `None` for the summary card.
    pub(super) fn inspector_cue(&self, anchor: &CardAnchor) -> Option<&InspectorCue> {
        if anchor.name == LEAVES_OUT {
            return None;
        }
        let mut cues = self.inspector_cues.iter();
        cues.rfind(|cue| cue.line < anchor.line)
    }

    /// Returns the field that the current card names.
    pub(crate) fn named_field(&self) -> Option<&str> {
        self.inspector_cue(self.pictured())?.field.as_deref()
    }

    /// Returns the tab that the current card names.
    pub(crate) fn named_tab(&self) -> Option<Tab> {
        let cue = self.inspector_cue(self.pictured()).filter(|cue| cue.is_tab_named)?;
        Tab::from_name(cue.tab?)
    }

    /// Returns the view of the current card.
    pub fn depth(&self) -> Depth {
        self.picture().map_or(Depth::Paper, |cues| cues.view.depth)
    }
}

/// Returns the details of a lesson's pictures. Its text introduces things one by one, can refer to
/// the column of an election, and chooses the delays of the links only for its timing.
pub(crate) fn details_in_lesson(is_about_subject: bool) -> Details {
    Details {
        is_about_subject,
        focus_only_opens: is_about_subject,
        keeps_elections: true,
        notes_snapshots: true,
        has_unknown_commits: true,
        has_full_legend: true,
        hides_link_settings: true,
        hides_paper_progress: true,
        ignores_full_window: true,
        hides_still_heartbeats: true,
        ..Details::default()
    }
}
