//! What the diagram illustrates: a card, a question, a slide, the steps since the previous mark, or
//! the headline.
use super::Screen;
use crate::i18n::keys;
use crate::store::base::prefs::Tab;
use crate::store::lectures::stored_view::StoredView;
use crate::store::run::playback::Playback;
use crate::store::run::setup::Source;
use crate::subject::{Layer, Subject};
use activity::lecture::Slide;
use causes::evidence::{Decision, Evidence, Kind, Query};
use cluster::view::{RequestOutcome, RequestView};
use narration::Matter;
use sentences::speaker::Speaker;
use timeline::EventKinds;
use timeline::journal::Topic;

/// Where the run is on a slide with a step of the lecturer's own run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum OwnStep {
    Shown,
    /// The presenter has stepped or acted, and the slide's text column is still beside the logs.
    Left,
}

/// Determines the subject of the diagram, and finds the evidence for that subject.
#[derive(Clone, Copy)]
pub(crate) struct Illustration<'a> {
    screen: Screen<'a>,
}

impl<'a> Screen<'a> {
    pub(crate) fn illustration(self) -> Illustration<'a> {
        Illustration { screen: self }
    }
}

impl<'a> Illustration<'a> {
    /// Returns the subject of the lesson's card or of the Predict question.
    pub(crate) fn subject(&self) -> Subject {
        let Screen { study, view, .. } = self.screen;
        let card = study.lesson.as_ref().and_then(|it| it.current_subject(view.prefs.locale));
        match (card, self.screen.shown_question()) {
            (Some(subject), _) => subject.clone(),
            (_, Some(card)) => crate::subject::of_question(&card.question, card.reply.is_some()),
            _ => Subject::default(),
        }
    }

    /// Returns the earlier events that the diagram shows in addition to the current state, such as
    /// a count of votes.
    pub(crate) fn evidence(&self, playback: &Playback) -> Evidence {
        let Some(card) = self.screen.shown_question() else {
            return self.evidence_of_step(playback);
        };
        let mut evidence = card.evidence.clone().unwrap_or_else(|| self.evidence_of_step(playback));
        evidence.counts.retain(|count| is_asked_about(&card.question, count.decision));
        evidence
    }

    fn evidence_of_step(&self, playback: &Playback) -> Evidence {
        // A count would be about a headline that the start page does not show.
        if self.screen.is_first_visit() || self.screen.is_at_start_page() {
            return Evidence::default();
        }
        let query = self.evidence_query(playback);
        let mut evidence = Evidence::find(&self.screen.run.timeline, &query);
        if !evidence.counts.is_empty() && query.shown.is_empty() && !query.is_summary {
            self.drop_counts_beside_result(playback, &mut evidence);
        }
        evidence
    }

    /// The acknowledgements of another entry would seem to be those of the write in a result.
    fn drop_counts_beside_result(&self, playback: &Playback, evidence: &mut Evidence) {
        let step = playback.narrated_step(self.screen.run, self.screen.shown());
        if let Some(result) = self.screen.conclusion(playback, &step) {
            evidence.counts.retain(|count| match count.decision {
                Decision::Commit { entry, .. } => result.waiting_index == Some(entry.index),
                _ => true,
            });
        }
    }

    pub(super) fn evidence_query(&self, playback: &Playback) -> Query {
        let Screen { run, study, .. } = self.screen;
        let (timeline, position) = (&run.timeline, run.position());
        if let Some(picture) = self.stored_view() {
            return picture.query(self.headline_query(playback));
        }
        let of_card = study.lesson.as_ref().and_then(|lesson| lesson.query(timeline));
        let mut query = of_card.cloned().unwrap_or_else(|| self.headline_query(playback));
        if self.is_at_mark() && (self.is_at_authored_mark() || !self.tells_process(&query)) {
            let previous = run.marks().map(|mark| mark.position).rfind(|at| *at < position);
            query.since = previous.unwrap_or(query.since);
            (query.is_summary, query.entry) = (true, None);
            // A story's captions stay with a stale read until the next response.
            let is_stale = |it: &RequestView| {
                matches!(
                    it.ending.as_ref().map(|end| &end.outcome),
                    Some(RequestOutcome::Answered { stale: Some(_), .. })
                )
            };
            if run.setup.story().is_some() && run.lab().finished_requests(1).iter().any(is_stale) {
                let ended = timeline.journal().latest(Topic::RequestEnd, position).unwrap_or(0);
                query.since = query.since.min(ended.saturating_sub(1));
            }
            // The previous mark has shown such a repair, and this one is about a later action.
            let action = timeline.journal().latest(Topic::Action, position).unwrap_or(0);
            let repairs = Evidence::find(timeline, &query).repairs;
            if !repairs.is_empty() && repairs.iter().all(|it| it.is_left_over(query.since, action))
            {
                query.hidden.push(Kind::Rejections);
            }
        }
        query.has_idle_timers = self.screen.shows(Layer::Election);
        if self.screen.tab() == Tab::Quorum && self.screen.shows_tabs() {
            query.shown.push(Kind::Voters);
        }
        query
    }

    /// Returns the query for the subject of the headline on screen.
    fn headline_query(&self, playback: &Playback) -> Query {
        let run = self.screen.run;
        let headline = playback.narrated_step(run, self.screen.shown());
        let mut query = Query::of_step(&run.timeline, &headline.subject);
        query.told_at = playback.narrated_position(run);
        // These count the voters that are left, so a count of votes would seem to contradict them.
        if matches!(headline.headline, keys::TOLD_STUCK | keys::TOLD_TOO_FEW) && !self.is_at_mark()
        {
            query.hidden.push(Kind::Votes);
        }
        query
    }

    /// Returns whether the headline is about a backoff, which the diagram then shows.
    pub(crate) fn tells_backoff(&self, playback: &Playback) -> bool {
        self.has_backoff(&self.headline_query(playback))
    }

    /// Returns the lettered explanation of the backoff in the headline. It is empty unless the side
    /// panel has room for it, and the diagram has its parts.
    pub(crate) fn lettered_backoff(&self, playback: &Playback) -> Vec<(char, String)> {
        let Screen { run, view, offers, .. } = self.screen;
        let (locale, position) = (view.prefs.locale, playback.narrated_position(run));
        let is_covered = view.panel.is_some()
            || self.screen.source_layout().is_some()
            || self.screen.shows_why();
        let has_other_text = self.screen.current_slide().is_some()
            || run.caption_at(position).is_some()
            || self.is_at_authored_mark();
        if !run.timeline.summary_at(position).kinds.contains(EventKinds::REJECT)
            || !offers.page.has_lettered_backoff
            || !self.screen.reveals_outcomes()
            || is_covered
            || self.screen.hides(Layer::Evidence)
            || has_other_text
            || playback.brief_explanation(run, locale).is_some_and(|it| it.is_empty())
        {
            return Vec::new();
        }
        let evidence = self.evidence(playback);
        evidence
            .rejection_handled_at(position)
            .map(|it| it.explanation(&Speaker::new(run.lab(), locale, self.screen.depth())))
            .unwrap_or_default()
    }

    fn has_backoff(&self, query: &Query) -> bool {
        matches!(query.matter, Matter::Log(_))
            && !Evidence::find(&self.screen.run.timeline, query).repairs.is_empty()
    }

    /// Returns whether a headline is about an election or a backoff.
    fn tells_process(&self, query: &Query) -> bool {
        matches!(query.matter, Matter::Election { .. }) || self.has_backoff(query)
    }

    /// Returns whether the highlighted lanes and the message label follow the headline, instead of
    /// an author's mark or slide.
    pub(crate) fn follows_headline(&self) -> bool {
        match self.stored_view() {
            Some(picture) => picture.follows_headline(),
            None => !self.is_at_authored_mark(),
        }
    }

    fn is_at_mark(&self) -> bool {
        let Screen { run, study, .. } = self.screen;
        let is_free = study.lesson.is_none() && self.screen.shown_question().is_none();
        is_free && run.marks().any(|mark| mark.position == run.position())
    }

    /// Returns whether the run is at a mark whose picture an author has chosen: one with a caption,
    /// or one of a built-in scenario.
    fn is_at_authored_mark(&self) -> bool {
        let run = self.screen.run;
        let is_built_in = matches!(run.setup.source, Source::BuiltIn(_));
        self.is_at_mark() && (is_built_in || run.caption_of_mark(run.position()).is_some())
    }

    /// Returns the recorded picture of the slide, while the run is at its step.
    pub(crate) fn stored_view(&self) -> Option<StoredView<'a>> {
        let Screen { run, study, .. } = self.screen;
        let (lecture, index) = self.screen.current_slide()?;
        let Slide::Step(_, mark) = &lecture.slides()[index] else {
            return None;
        };
        let is_there = mark.position == run.position() && !study.has_left_card(run);
        if is_there { StoredView::of(mark) } else { None }
    }

    /// Returns `None` unless the diagram is that of a slide with a step of the lecturer's own run.
    /// It remains so while a presenter acts on the cluster, because the pane stays narrow.
    pub(crate) fn own_step(&self) -> Option<OwnStep> {
        let Screen { run, study, offers, .. } = self.screen;
        study.own_slide?.position?;
        if study.has_left_card(run) {
            offers.lecture.is_projected.then_some(OwnStep::Left)
        } else {
            Some(OwnStep::Shown)
        }
    }
}

/// A count above a question about something else would look like a part of that question.
fn is_asked_about(question: &predict::Question, decision: Decision) -> bool {
    match decision {
        Decision::Commit { leader, .. } => {
            question.kind == predict::Kind::Commit && question.node == leader
        }
        Decision::Election { .. } => question.kind == predict::Kind::Vote,
        _ => false,
    }
}
