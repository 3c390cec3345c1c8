//! Every choice that changes the words or the picture of a step.

use super::Screen;
use crate::store::base::find_by_name;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::base::options::parse_call;
use crate::store::base::prefs::{Depth, StopAt, Tab};
use crate::store::run::playback::Playback;
use crate::store::run::selection::event_filter::EVENT_FILTERS;
use crate::store::run::selection::{Selection, SourceView};
use causes::why::{Variable, Watch};
use diagram::meaning::{Meaning, Named};
use history::Period;
use script::CallSelector;
use timeline::EventFilter;

#[derive(Clone, Debug, Default, PartialEq)]
pub(in crate::store) struct Choices {
    pub selection: Selection,
    pub tab: Tab,
    /// The chosen call, and the line of its function to which the cursor has moved.
    pub call: Option<(CallSelector, Option<u32>)>,
    pub why: Option<WhyChoice>,
    /// The value that the Why panel defines.
    pub defined: Option<Named>,
    pub chart_period: Option<Period>,
    pub history_anchor: Option<usize>,
    /// Whether the step size is key steps, at which the caption of a mark is the headline. It is
    /// `None` if the run has no such caption.
    pub has_key_steps: Option<bool>,
    /// Whether steady writes were passing by, so that the picture is about no single step.
    pub has_stopped_stream: bool,
    pub tall_timeline: bool,
    pub timeline_zoom: i8,
    pub event_filter: Option<EventFilter>,
    /// `None` if an option of the URL or of the embed has the view.
    pub depth: Option<Depth>,
    /// Whether the user has stepped, so that an action does not start playback.
    pub is_stepping: bool,
}

/// The question of the Why panel.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(in crate::store) struct WhyChoice {
    pub watch: Watch,
    /// The position that was asked about.
    pub position: usize,
    pub selected_row: usize,
    pub shows_chain: bool,
}

impl Screen<'_> {
    pub(in crate::store) fn choices(&self, playback: &Playback) -> Choices {
        let (run, view) = (self.run, self.view);
        let has_call = run.panels.calls.chosen.is_some();
        let call = has_call.then(|| playback.call_selector(run)).flatten();
        let has_captions = run.captioned_marks().next().is_some();
        Choices {
            selection: self.selection.clone(),
            tab: self.tab(),
            call: call.map(|call| (call, playback.moved_cursor_line(run))),
            why: run.panels.why.as_ref().map(|answer| WhyChoice {
                watch: answer.watch,
                position: answer.position,
                selected_row: answer.selected,
                shows_chain: run.panels.shows_why_chain,
            }),
            defined: run.panels.defined,
            chart_period: run.panels.chart_period,
            history_anchor: run.panels.history_anchor,
            has_key_steps: has_captions.then_some(view.prefs.stop == StopAt::KeyStep),
            has_stopped_stream: playback.has_stopped_stream(run),
            tall_timeline: view.presentation.tall_timeline,
            timeline_zoom: view.presentation.timeline_zoom,
            event_filter: playback.event_filter,
            depth: Some(view.prefs.depth),
            is_stepping: playback.is_stepping(),
        }
    }

    /// Returns whether the user has chosen something that opening the same card or run again would
    /// not show.
    pub(in crate::store) fn has_own_choice(&self) -> bool {
        let (selection, panels) = (self.selection, &self.run.panels);
        let cue = self.study.lesson.as_ref().and_then(|lesson| lesson.pictured().look);
        let of_card = cue.and_then(|cue| cue.follower);
        selection.is_user_selected
            || selection.message.is_some()
            || selection.link.is_some()
            || selection.expanded.is_some()
            || selection.diagram.is_some()
            || selection.follower.is_some_and(|it| Some(it) != of_card && of_card.is_some())
            || panels.why.is_some()
            || panels.defined.is_some()
            || panels.chart_period.is_some()
            || self.view.presentation.tall_timeline
    }
}

impl Choices {
    /// Leaves out what an embed shows only on request, because it would take half of the room.
    pub(super) fn close_side_panel(&mut self) {
        self.selection.source = SourceView::default();
        (self.call, self.why, self.defined) = (None, None, None);
    }

    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        // Every field is named, so that a new one does not compile until it is written.
        let Choices {
            ref selection,
            tab,
            ref call,
            why,
            defined,
            chart_period,
            history_anchor,
            has_key_steps,
            has_stopped_stream,
            tall_timeline,
            timeline_zoom,
            event_filter,
            depth,
            is_stepping,
        } = *self;
        selection.write(lines);
        lines.value("tab", &tab.as_str());
        match call {
            Some((call, Some(line))) => lines.value("call", &format_args!("{call}@{line}")),
            Some((call, None)) => lines.value("call", call),
            None => {}
        }
        if let Some(why) = why {
            why.write(lines);
        }
        if let Some(Named { node, meaning }) = defined {
            lines.variant("defined", Some(meaning));
            lines.numbers("defined-on", &[node]);
        }
        if let Some((from_ms, to_ms)) = chart_period {
            lines.numbers("period", &[from_ms, to_ms]);
        }
        lines.numbers("history-anchor", history_anchor.map(|it| it as u64).as_slice());
        if let Some(has_key_steps) = has_key_steps {
            lines.value("key-steps", &has_key_steps);
        }
        lines.flag("stopped-stream", has_stopped_stream);
        lines.flag("tall-timeline", tall_timeline);
        if timeline_zoom != 0 {
            lines.value("zoom", &timeline_zoom);
        }
        lines.variant("event-filter", event_filter);
        if let Some(depth) = depth {
            lines.value("depth", &depth.as_str());
        }
        lines.flag("stepping", is_stepping);
    }

    pub(in crate::store) fn read(lines: Lines) -> Self {
        let node = lines.numbers("defined-on").pop();
        let period = <[u64; 2]>::try_from(lines.numbers("period")).ok();
        let depth = lines.value("depth");
        Choices {
            selection: Selection::read(lines),
            tab: lines.value("tab").and_then(Tab::from_name).unwrap_or_default(),
            call: lines.value("call").and_then(parse_call),
            why: WhyChoice::read(lines),
            defined: node
                .zip(lines.variant("defined", Meaning::ALL))
                .map(|(node, meaning)| Named { node, meaning }),
            chart_period: period.filter(|[from_ms, to_ms]| from_ms <= to_ms).map(Into::into),
            history_anchor: lines.number("history-anchor"),
            has_key_steps: lines.number("key-steps"),
            has_stopped_stream: lines.flag("stopped-stream"),
            tall_timeline: lines.flag("tall-timeline"),
            timeline_zoom: lines.number("zoom").unwrap_or(0),
            event_filter: lines.variant("event-filter", EVENT_FILTERS.iter().map(|it| it.0)),
            depth: depth.and_then(|name| find_by_name(&Depth::ALL, Depth::as_str, name)),
            is_stepping: lines.flag("stepping"),
        }
    }
}

impl WhyChoice {
    fn write(self, lines: &mut LineWriter) {
        let argument = match self.watch.variable {
            Variable::Entry(index) => index,
            _ => self.watch.follower().unwrap_or(0),
        };
        lines.variant("why", Some(self.watch.variable));
        let (position, row) = (self.position as u64, self.selected_row as u64);
        lines.numbers("why-of", &[self.watch.node, argument, position, row]);
        lines.flag("why-brief", !self.shows_chain);
    }

    fn read(lines: Lines) -> Option<Self> {
        use Variable::{Applied, Committed, Entry, LastApplied, Match, Next, Role, State, Term};
        let [node, argument, position, row] = lines.numbers("why-of").try_into().ok()?;
        let plain = [Role, Term, Committed, Applied, LastApplied];
        let variables = plain.into_iter().chain([Entry, Match, Next, State].map(|it| it(argument)));
        let watch = Watch { node, variable: lines.variant("why", variables)? };
        let (position, selected_row) = (position as usize, row as usize);
        Some(WhyChoice { watch, position, selected_row, shows_chain: !lines.flag("why-brief") })
    }
}
