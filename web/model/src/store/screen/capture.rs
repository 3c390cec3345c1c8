//! Turns what is on screen into slides.
use super::Screen;
use crate::action::Addition;
use crate::i18n::Locale;
use crate::mode::Tabs;
use crate::store::base::prefs::{Depth, Tab};
use crate::store::lectures::stored_view::{Illustrated, TabDrawing, UNLISTED};
use crate::store::run::playback::Playback;
use crate::subject::Layers;
use activity::lecture::markdown::{self, TextBlock};
use activity::lecture::{Mark, Run, Slide, WordedSlide, Words};
use causes::evidence::Kind;
use cluster::event::{Event, LossReason, NetworkEvent};
use cluster::input::{Input, Setting};
use course::lesson::Inline;
use diagram::request::composition::Composition;
use narration::rich_text::{RichText, Segment};
use narration::{Matter, StepReports};
use script::Caption;
use std::rc::Rc;
use timeline::Timeline;

impl Screen<'_> {
    /// Returns the number of slides that adding every captioned mark of the run would give.
    pub(crate) fn addable_mark_count(&self) -> usize {
        let is_free_run = self.study.lesson.is_none() && !self.is_on_own_slide();
        if is_free_run { self.run.captioned_marks().count() } else { 0 }
    }

    pub(in crate::store) fn slides_to_add(
        &self,
        addition: Addition,
        playback: &Playback,
    ) -> Vec<WordedSlide> {
        let of_screen = |composition| {
            vec![self.existing_slide().unwrap_or_else(|| self.step(playback, composition))]
        };
        match addition {
            Addition::Screen => of_screen(None),
            Addition::Drawn(composition) => of_screen(Some(composition)),
            Addition::Marks => {
                let run = self.recorded_run();
                let mut at_mark = self.run.timeline.clone();
                let step = |(position, caption)| {
                    at_mark.seek(position);
                    let picture = Vec::from_iter(self.tab_drawing(&at_mark).map(TabDrawing::line));
                    let mark = Mark { position, caption: self.one_line(caption), picture };
                    Slide::Step(run.clone(), mark).into()
                };
                self.run.captioned_marks().map(step).collect()
            }
            Addition::PickedCards => {
                let lesson = self.study.lesson.iter();
                let cards =
                    lesson.flat_map(|it| (0..it.card_count()).filter_map(|at| it.slide(at)));
                cards.filter(|card| self.lectures.is_picked(card)).map(Into::into).collect()
            }
        }
    }

    /// Returns the current slide of the lecture, or else the current built-in card as a slide.
    /// Returns `None` if the run has left that slide or card.
    fn existing_slide(&self) -> Option<WordedSlide> {
        if self.study.shows_what_if(self.run) {
            return None;
        }
        match self.current_slide().map(|(it, index)| &it.deck.slides[index]) {
            Some(WordedSlide { slide: Slide::Source(_), .. }) | None => {
                let lesson = self.study.lesson.as_ref()?;
                Some(lesson.slide(lesson.card_index)?.into())
            }
            Some(slide) => Some(slide.clone()),
        }
    }

    fn step(&self, playback: &Playback, composition: Option<Composition>) -> WordedSlide {
        let (locale, position) = (self.view.prefs.locale, self.run.position());
        let card = self.study.lesson.as_ref().and_then(|lesson| lesson.card(locale));
        let step = self.run.explain_step(self.shown());
        let step = self.description_of_calls(playback, &step).unwrap_or(step);
        let mark = self.run.captioned_marks().find(|(at, _)| *at == position);
        let (caption, paragraphs) = match (card, mark) {
            (Some(card), _) if !self.study.shows_what_if(self.run) => {
                (card.title.clone(), Vec::new())
            }
            _ if let Some(shown) = self.stepped_backoff() => {
                let (headline, explanation) = self.teller(&shown).headline_and_explanation();
                (narration::rich_text::plain(&headline), explanation)
            }
            (_, Some((_, caption))) => heading_and_text(&self.one_line(caption)),
            _ => match self.conclusion(playback, &step) {
                Some(result) => {
                    (narration::rich_text::plain(&result.headline), vec![result.explanation])
                }
                None => (step.headline_text(locale), explanation(&step, locale)),
            },
        };
        // Predict hides an explanation that would give its next answer away.
        let text = if self.holds_back_answers() { None } else { as_own_text(&paragraphs) };
        let picture = self.picture_parts(playback, composition);
        WordedSlide {
            slide: Slide::Step(self.recorded_run(), Mark { position, caption, picture }),
            words: Words { text, ..Words::default() },
        }
    }

    /// Returns the lines of the screen's state, as a slide stores them.
    fn picture_parts(&self, playback: &Playback, composition: Option<Composition>) -> Vec<String> {
        let picture = self.illustration();
        let query = picture.evidence_query(playback);
        let is_card = self.in_lesson() && query.is_summary;
        // While a panel covers the network, the lanes have its votes and its messages.
        let is_in_view =
            |it: &TabDrawing| !matches!(it, TabDrawing::Network) || self.network_place().is_some();
        let mut state = self.state_to_share(playback);
        state.illustrated = Some(Illustrated {
            since: Some(query.since),
            is_summary: query.is_summary,
            follows_headline: picture.follows_headline() && !is_card,
            has_voters: query.shown.contains(&Kind::Voters),
            entry: query.entry,
            lesson: self.in_lesson().then(|| (self.introduced_layers(), picture.subject())),
            drawing: self.tab_drawing(&self.run.timeline).filter(is_in_view),
            composition,
        });
        state.choices.close_side_panel();
        state.choices.selection.node = self.highlighted_node();
        let mut choice = self.diagram();
        // A slide has neither the marks nor the demonstration of its run.
        let mut withheld = Layers::SWITCHABLE.without(self.introduced_layers());
        if self.in_lesson() {
            withheld = withheld.intersection(Layers::of(UNLISTED));
        }
        choice.hidden = choice.hidden.union(withheld);
        state.choices.selection.diagram = Some(choice);
        state.to_lines()
    }

    /// Returns the drawing that is in view, although Share covers it while a slide is added. The
    /// network is the default tab, so a slide has it only if the step of `run` needs it.
    fn tab_drawing(&self, run: &Timeline) -> Option<TabDrawing> {
        let has_tabs = self.offers.page.tabs == Tabs::Always;
        let is_in_view = self.presents_network()
            || has_tabs && matches!(self.tab(), Tab::Network | Tab::Message);
        if is_in_view && is_about_election_or_link(run, self.depth()) {
            return Some(TabDrawing::Network);
        }
        match self.tab() {
            _ if !has_tabs => None,
            Tab::Chart => Some(TabDrawing::Chart),
            _ if self.depth() != Depth::Etcd => None,
            Tab::Progress => {
                let leader = self.run.leader()?;
                Some(TabDrawing::States(self.selection.node.unwrap_or(leader)))
            }
            Tab::Node if self.run.lab().is_interactive() => {
                self.inspected_node().map(TabDrawing::Inside)
            }
            _ => None,
        }
    }

    fn one_line(&self, caption: &Caption) -> String {
        caption.text_in(self.view.prefs.locale.tag()).replace('\n', " ")
    }

    fn recorded_run(&self) -> Rc<Run> {
        Rc::new(Run {
            script: self.run.to_bare_script(),
            simulator: self.run.lab().version() as u64,
            is_etcd_view: self.depth() == Depth::Etcd,
        })
    }
}

/// Returns whether a step's headline tells of an election or of a link's fault, or describes a
/// cluster that has such a fault or no leader.
fn is_about_election_or_link(run: &Timeline, depth: Depth) -> bool {
    let step = narration::describe_step(run.lab(), run.events(), depth);
    let subject = &step.subject;
    if matches!(subject.matter, Matter::Election { .. }) || subject.new_role.is_some() {
        return true;
    }
    if !step.is_event {
        let has_leader = status::leader(&run.lab().node_summaries()).is_some();
        return !has_leader || !run.lab().network_faults().is_empty();
    }
    let is_about_link = |event: &Event| match event {
        Event::Network(NetworkEvent::Lost { reason, .. }) => *reason == LossReason::Cut,
        Event::Network(_) => narration::message_of(event).is_none(),
        _ => false,
    };
    let sets_link = matches!(run.last_input(), Some(Input::Set(Setting::Link { .. })));
    sets_link || step.covered.iter().any(|at| is_about_link(&run.events()[*at]))
}

/// Returns the paragraphs that explain a step: the reasons for its headline, then the narration of
/// its other events. If the only reasons are rules that an earlier step has stated, repeats those
/// rules.
fn explanation(step: &StepReports, locale: Locale) -> Vec<RichText> {
    let reasons = step.render_reasons(locale);
    let reasons = if reasons.is_empty() { step.render_omitted_rules(locale) } else { reasons };
    let (before, after) = step.before_and_after();
    let others = before.iter().chain(after).map(|report| report.render_report(locale));
    [reasons].into_iter().chain(others).collect()
}

/// Splits a caption after its first sentence.
fn heading_and_text(caption: &str) -> (String, Vec<RichText>) {
    let ends = [". ", "。"].into_iter().filter_map(|end| Some(caption.find(end)? + end.len()));
    let (heading, rest) = caption.split_at(ends.min().unwrap_or(caption.len()));
    let text = (!rest.is_empty()).then(|| vec![Segment::Plain(rest.to_owned())]);
    (heading.trim_end().to_owned(), Vec::from_iter(text))
}

fn as_own_text(paragraphs: &[RichText]) -> Option<String> {
    let span = |segment: &Segment| match segment {
        Segment::Code(text) => Inline::Code(text.clone()),
        Segment::Plain(text) | Segment::Strong(text) | Segment::Key(text) => {
            Inline::Text(text.clone())
        }
    };
    let paragraph = |text: &RichText| TextBlock::Paragraph(text.iter().map(span).collect());
    let blocks = Vec::from_iter(paragraphs.iter().filter(|it| !it.is_empty()).map(paragraph));
    (!blocks.is_empty()).then(|| markdown::write(&blocks))
}
