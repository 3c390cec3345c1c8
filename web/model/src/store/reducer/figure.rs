//! Opens a figure from the options or in Share, and moves through its stops.

use crate::action::{Action, Direction, FigureAction, Panel, RangeEnd, Time};
use crate::i18n::{Locale, keys};
use crate::store::Store;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::notice::{self, NoticeKind, NoticeText};
use crate::store::base::options::Options;
use crate::store::base::prefs::{Motion, Prefs};
use crate::store::run::selection::calls::SelectedCall;
use crate::store::screen::figure::{Figure, FigureRequest, FigureStop, ShownFigure, StopKind};
use causes::calls::SourceTarget;
use diagram::request::look::Diagram;
use std::ops::RangeInclusive;
use std::rc::Rc;

impl Store {
    /// Creates a store that has nothing but the run and the choices of a figure, to draw its stops.
    pub(crate) fn of_figure(figure: &Figure, locale: Locale) -> Self {
        let options = Options::parse([("controls".to_owned(), "none".to_owned())]);
        let prefs = Prefs { depth: figure.depth, locale, ..Prefs::default() };
        let mut store = Store::new(options, prefs, Motion::Reduced);
        store.run = figure.run();
        store.selection.node = None;
        store.selection.diagram = Some(figure.choice.clone());
        store
    }

    pub(crate) fn go_to_stop(&mut self, stop: FigureStop) {
        self.reduce(Time::Seek(stop.position));
        (self.diagram_choice().probe, self.run.panels.calls.chosen) = match stop.kind {
            StopKind::Step => (None, None),
            StopKind::Probe(probe) => (Some(probe), None),
            StopKind::Line(reach) => (None, Some(SourceTarget::Call(reach.call))),
        };
    }

    /// Returns whether the options have made the whole app a figure.
    pub fn is_figure(&self) -> bool {
        self.view.figure.as_ref().is_some_and(|shown| !shown.is_preview)
    }

    /// Returns whether the run plays, or else the figure.
    pub fn is_playing(&self) -> bool {
        self.view.figure.as_ref().map_or(self.playback.is_playing(), |shown| shown.is_playing)
    }

    /// Returns the figure on the screen with its caption, or else the one that Share would suggest.
    pub(crate) fn current_figure(&self) -> Result<(Rc<Figure>, String), String> {
        match &self.view.figure {
            Some(shown) => Ok((shown.figure.clone(), shown.caption.clone())),
            None => match self.screen().figure(self.figure_request(None, true)) {
                Ok(figure) => Ok((Rc::new(figure), String::new())),
                Err(reason) => Err(self.fill(reason.key, &reason.args)),
            },
        }
    }

    /// Applies the options `figure` and `caption`. If there can be no such figure, a warning says
    /// why, and the embed shows its run.
    pub(super) fn apply_figure_options(&mut self) {
        let (options, earlier) = (self.view.requested_figure.clone(), self.view.figure.take());
        if !options.is_wanted || self.pending.is_some() {
            return;
        }
        match self.screen().figure(self.figure_request(options.steps, false)) {
            Ok(figure) => {
                let same = earlier.filter(|it| it.figure.stops == figure.stops);
                self.view.figure = Some(ShownFigure::new(figure, false, options.caption));
                self.playback.pause();
                self.show_stop(same.map_or(0, |it| it.stop));
            }
            Err(reason) => self.view.notices.show_combined(vec![reason]),
        }
    }

    /// Lets the figure on the screen take an action on time. Returns whether it has.
    pub(super) fn take_in_figure(&mut self, action: &Action) -> bool {
        let (Action::Time(time), Some(shown)) = (action, &mut self.view.figure) else {
            return false;
        };
        let (stops, last) = (&shown.figure.stops, shown.figure.stops.len() - 1);
        let was_playing = std::mem::take(&mut shown.is_playing);
        let stop = match *time {
            Time::Step | Time::Clicker(Direction::Next) => shown.stop + 1,
            Time::Back | Time::Clicker(Direction::Previous) => shown.stop.saturating_sub(1),
            Time::Home => 0,
            Time::End => last,
            Time::Seek(position) => {
                stops.iter().rposition(|it| it.position <= position).unwrap_or(0)
            }
            Time::TogglePlay => {
                shown.is_playing = !was_playing;
                if shown.is_playing && shown.stop == last { 0 } else { shown.stop }
            }
            _ => shown.stop,
        };
        self.show_stop(stop);
        true
    }

    pub(super) fn reduce_figure(&mut self, action: FigureAction) {
        let Some(shown) = &mut self.view.figure else {
            if action == FigureAction::ToggleForm && self.view.panel == Some(Panel::Share) {
                self.open_figure_form();
            }
            return;
        };
        let (figure, stop) = (shown.figure.clone(), shown.stop);
        match action {
            FigureAction::ToggleForm => self.view.figure = None,
            FigureAction::Show(stop) => {
                shown.is_playing = false;
                self.show_stop(stop);
            }
            FigureAction::Continue => self.show_stop(stop + 1),
            FigureAction::Caption(caption) => shown.caption = caption,
            FigureAction::Link(is_wanted) => shown.has_link = is_wanted,
            FigureAction::Type(end, text) => match crate::typed::parse(&text) {
                Some(position) => self.move_end(&figure, end, position),
                None => {
                    let args = vec![("value", notice::excerpt(&text))];
                    shown.problem = Some(NoticeText::info(keys::OPTION_STEP, args));
                }
            },
            FigureAction::Move(end, direction) => {
                let position = end.of(&figure.steps());
                if let Some(next) = figure.adjacent_stop(position, direction == Direction::Next) {
                    self.move_end(&figure, end, next);
                }
            }
            FigureAction::ToggleNode(node) => {
                let mut choice = figure.choice.clone();
                choice.toggle(node, None);
                if !choice.focus.is_empty() {
                    self.change_figure(figure.steps(), choice);
                }
            }
        }
    }

    /// Closes the preview with its panel, and gives it the diagram and the view that the user has
    /// chosen in the meantime.
    pub(super) fn follow_screen_in_preview(&mut self) {
        let Some(ShownFigure { figure, is_preview: true, .. }) = &self.view.figure else { return };
        let (figure, diagram) = (figure.clone(), self.screen().diagram().diagram);
        if self.view.panel != Some(Panel::Share) {
            self.view.figure = None;
        } else if figure.call.is_none()
            && (figure.choice.diagram, figure.depth) != (diagram, self.screen().depth())
        {
            let steps = (figure.has_range() && diagram != Diagram::Backoff).then(|| figure.steps());
            self.show_preview(self.figure_request(steps, true));
        }
    }

    fn figure_request(
        &self,
        steps: Option<RangeInclusive<usize>>,
        is_preview: bool,
    ) -> FigureRequest {
        let of_card = self.screen().card_call().filter(|_| is_preview);
        let of_card = of_card.map(|it| SelectedCall {
            step: it.step.clone(),
            index: it.index,
            is_chosen: true,
        });
        let is_open = self.selection.source.is_open;
        let call = is_open.then(|| self.playback.selected_call(&self.run)).flatten().or(of_card);
        FigureRequest { steps, choice: self.screen().diagram(), call, is_preview }
    }

    fn open_figure_form(&mut self) {
        self.player().pause_here();
        if self.show_preview(self.figure_request(None, true)) {
            self.show_stop(0);
        }
    }

    /// Moves one end of the range, and shows the stop there. If it passes the other end, that
    /// moves too.
    fn move_end(&mut self, figure: &Figure, end: RangeEnd, position: usize) {
        let (first, last) = figure.steps().into_inner();
        let (steps, stop) = match end {
            RangeEnd::First => (position..=last.max(position), 0),
            RangeEnd::Last => (first.min(position)..=position, usize::MAX),
        };
        if self.change_figure(steps, figure.choice.clone()) {
            self.show_stop(stop);
        }
    }

    fn change_figure(&mut self, steps: RangeInclusive<usize>, choice: DiagramChoice) -> bool {
        self.show_preview(FigureRequest { choice, ..self.figure_request(Some(steps), true) })
    }

    /// Returns whether there is such a figure. If not, the earlier preview stays, with the reason.
    fn show_preview(&mut self, request: FigureRequest) -> bool {
        match (self.screen().figure(request), &mut self.view.figure) {
            (Ok(figure), earlier) => {
                let kept = earlier.take().map(|it| (it.caption, it.has_link, it.stop));
                let (caption, has_link, stop) = kept.unwrap_or_default();
                let shown = ShownFigure::new(figure, true, caption);
                *earlier = Some(ShownFigure { has_link, ..shown });
                self.show_stop(stop);
                return true;
            }
            (Err(reason), Some(earlier)) => earlier.problem = Some(reason),
            (Err(reason), None) => {
                self.view.notices.show(NoticeText { kind: NoticeKind::Info, ..reason });
            }
        }
        false
    }

    /// Shows a stop, or else the last. The run of an embed follows, so that its API and its events
    /// have the stop's position.
    fn show_stop(&mut self, stop: usize) {
        let Some(shown) = &mut self.view.figure else { return };
        let last = shown.figure.stops.len() - 1;
        shown.stop = stop.min(last);
        shown.is_playing &= shown.stop < last;
        if !shown.is_preview && shown.figure.has_range() {
            self.run.timeline.play_to(shown.figure.stops[shown.stop].position);
        }
    }
}
