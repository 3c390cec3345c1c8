//! Decides whether the diagram follows the headline or sums up an interval, and finds its evidence.
use super::playback::Playback;
use super::prefs::Tab;
use super::screen::Screen;
use super::setup::Source;
use crate::subject::Layer;
use analysis::evidence::{Evidence, Kind, Query};
use story::Matter;

impl Screen<'_> {
    /// Returns what the diagram shows beside the present state.
    pub(crate) fn evidence(&self, playback: &Playback) -> Evidence {
        if let Some(evidence) = self.run.shown_question().and_then(|card| card.evidence.as_ref()) {
            return evidence.clone();
        }
        if self.is_first_visit() {
            return Evidence::default();
        }
        Evidence::find(&self.run.timeline, &self.evidence_query(playback))
    }

    pub(super) fn evidence_query(&self, playback: &Playback) -> Query {
        let (timeline, position) = (&self.run.timeline, self.run.position());
        if let Some(picture) = self.slide_picture() {
            return picture.query(self.headline_query(playback));
        }
        let of_card = self.study.lesson.as_ref().and_then(|lesson| lesson.query(timeline));
        let mut query = of_card.cloned().unwrap_or_else(|| self.headline_query(playback));
        if self.is_at_mark() && (self.is_at_authored_mark() || !self.tells_process(&query)) {
            let previous = self.run.marks().map(|mark| mark.position).rfind(|at| *at < position);
            query.since = previous.unwrap_or(query.since);
            (query.is_summary, query.entry) = (true, None);
        }
        query.has_idle_timers = self.shows(Layer::Election);
        if self.view.prefs.tab == Tab::Quorum && self.shows_tabs() {
            query.shown.push(Kind::Voters);
        }
        query
    }

    /// Returns the query for the subject of the headline on screen.
    fn headline_query(&self, playback: &Playback) -> Query {
        let headline = playback.narrated_step(self.run, self.depth());
        Query {
            told_at: playback.narrated_position(self.run),
            ..Query::of_step(&self.run.timeline, headline.subject())
        }
    }

    /// Returns whether the headline is about a backoff, which the diagram then shows.
    pub(crate) fn tells_backoff(&self, playback: &Playback) -> bool {
        self.has_backoff(&self.headline_query(playback))
    }

    fn has_backoff(&self, query: &Query) -> bool {
        matches!(query.matter, Matter::Log(_))
            && !Evidence::find(&self.run.timeline, query).repairs.is_empty()
    }

    /// Returns whether a headline is about an election or a backoff.
    fn tells_process(&self, query: &Query) -> bool {
        matches!(query.matter, Matter::Election { .. }) || self.has_backoff(query)
    }

    /// Returns whether the headline decides the tint and the label, as opposed to an author.
    pub(crate) fn follows_headline(&self) -> bool {
        match self.slide_picture() {
            Some(picture) => picture.follows_headline(),
            None => !self.is_at_authored_mark(),
        }
    }

    fn is_at_mark(&self) -> bool {
        let is_free = self.study.lesson.is_none() && self.run.shown_question().is_none();
        is_free && self.run.marks().any(|mark| mark.position == self.run.position())
    }

    /// Returns whether the run is at a mark whose picture an author has chosen: one with a caption,
    /// or one of a built-in scenario.
    fn is_at_authored_mark(&self) -> bool {
        let is_built_in = matches!(self.run.setup.source, Source::BuiltIn(_));
        self.is_at_mark()
            && (is_built_in || self.run.caption_of_mark(self.run.position()).is_some())
    }
}
