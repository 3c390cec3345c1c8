//! A figure: the picture and the sentence of each stop, and the controls that go through them.

mod drawing;
pub mod file;
mod form;
mod height;
#[cfg(test)]
mod tests;

pub use form::{FigureFormVm, RangeEndVm};
pub(super) use form::{form, snippets};

use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::screen::figure::Figure;
use crate::view_model::inspect::source::figure::CodeVm;
use diagram::Still;
use std::cell::RefCell;
use std::rc::{Rc, Weak};

/// A figure has the wide layout from this width on, in CSS pixels.
const MIN_WIDE_WIDTH: f64 = 640.0;
/// The time for looking at a stop during playback, and for each character of its sentences, in ms.
const READING_MS: (u32, u32) = (1_200, 22);

/// The two layouts of a figure. Its pictures shrink to a narrower figure, but never grow.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Width {
    Wide,
    Narrow,
}

/// All stops of a figure in one layout.
#[derive(Clone, Debug, PartialEq)]
pub struct FigureVm {
    /// Their pictures have the same size.
    pub stops: Vec<StopVm>,
    /// The warning that a safety rule is off.
    pub warning: Option<String>,
    /// The query and the fragment that open the first stop in the app. `None` if the run is too
    /// long, or cannot end at the last stop.
    pub link: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct StopVm {
    pub picture: Still,
    pub code: Option<CodeVm>,
    pub headline: String,
    /// The first sentence of the explanation, or nothing.
    pub reason: String,
}

/// A figure at one of its stops.
#[derive(Clone, Debug, PartialEq)]
pub struct PlayerVm {
    pub figure: Rc<FigureVm>,
    /// The index of the stop.
    pub stop: usize,
    /// Such as `4 of 8`.
    pub counter: String,
    /// During playback, the time until the next stop.
    pub reading_ms: Option<u32>,
    pub caption: String,
    /// The label and the URL of the link to the first stop in the app.
    pub link: Option<(String, String)>,
}

struct Drawn {
    figure: Weak<Figure>,
    locale: Locale,
    width: Width,
    vm: Rc<FigureVm>,
}

thread_local! {
    /// The layouts of the figures that still exist. Drawing all stops is too slow for each step.
    static DRAWN: RefCell<Vec<Drawn>> = RefCell::default();
}

fn drawn(figure: &Rc<Figure>, locale: Locale, width: Width) -> Rc<FigureVm> {
    let weak = Rc::downgrade(figure);
    DRAWN.with_borrow_mut(|all| {
        all.retain(|it| it.figure.strong_count() > 0);
        let is_same =
            |it: &&Drawn| it.figure.ptr_eq(&weak) && (it.locale, it.width) == (locale, width);
        if let Some(known) = all.iter().find(is_same) {
            return known.vm.clone();
        }
        let vm = Rc::new(drawing::draw(figure, locale, width));
        all.push(Drawn { figure: weak, locale, width, vm: vm.clone() });
        vm
    })
}

fn wide_and_narrow(figure: &Rc<Figure>, locale: Locale) -> [Rc<FigureVm>; 2] {
    [Width::Wide, Width::Narrow].map(|width| drawn(figure, locale, width))
}

/// Returns the figure that is the whole page, or the preview in place of the diagram.
pub fn player(store: &Store) -> Option<PlayerVm> {
    let (shown, sizes) = (store.view.figure.as_ref()?, store.view.sizes);
    let room = if shown.is_preview { sizes.logs.width } else { sizes.page.width };
    let width = if room < MIN_WIDE_WIDTH { Width::Narrow } else { Width::Wide };
    let figure = drawn(&shown.figure, store.locale(), width);
    let label = if shown.is_preview { keys::FIGURE_OPEN_RUN } else { keys::FIGURE_OPEN };
    let link = figure.link.as_ref().filter(|_| shown.has_link || !shown.is_preview);
    Some(PlayerVm {
        stop: shown.stop,
        counter: counter(store.locale(), shown.stop, figure.stops.len()),
        reading_ms: shown.is_playing.then(|| figure.stops[shown.stop].reading_ms()),
        caption: shown.caption.trim().to_owned(),
        link: link.map(|link| (store.text(label), format!("{}{link}", store.view.app_url))),
        figure,
    })
}

fn counter(locale: Locale, stop: usize, count: usize) -> String {
    locale.format(keys::FIGURE_COUNTER, args![number = stop + 1, count])
}

impl FigureVm {
    /// Returns whether the controls precede the stops. Below a call's code, they would be too far
    /// from its picture.
    pub fn has_controls_above(&self) -> bool {
        self.stops[0].code.is_some()
    }
}

impl StopVm {
    /// Returns what a screen reader says on arrival: the line of a call, or else the headline.
    pub fn announcement(&self) -> String {
        let line = self.code.iter().flat_map(|code| &code.lines).find(|line| line.is_cursor);
        line.map_or_else(|| self.headline.clone(), |it| format!("{} {}", it.code, it.values))
    }

    fn reading_ms(&self) -> u32 {
        let characters = self.announcement().len() + self.reason.len();
        READING_MS.0 + READING_MS.1 * characters as u32
    }
}
