//! The strip of time, which is also a slider: a lane for each node with its roles, the messages between the lanes, and marks for important
//! events. The unit of its axis is the event; quiet steps take no space.
mod axis;
mod paint;
mod requests;
#[cfg(test)]
mod tests;
pub mod tracks;

use super::mark::{Hue, RoleMark};
use crate::i18n::{Locale, args};
use crate::store::Store;
use axis::Axis;
use std::rc::Rc;
use timeline::{Kind, Timeline};

#[derive(Clone, Debug, PartialEq)]
pub struct StripVm {
    /// Changes only when the run grows or the window moves.
    pub painting: Rc<PaintingVm>,
    /// The x coordinate of the current moment.
    pub cursor: i32,
    /// In a lesson: where the future begins, which is hidden.
    pub future: Option<i32>,
    /// The current position.
    pub now: usize,
    /// The last position that can be selected.
    pub end: usize,
    /// `event 12 of 40, 1,234 ms`.
    pub value: String,
    /// The label of the slider.
    pub label: String,
}

/// The drawing, in pixels.
#[derive(Clone, Debug, PartialEq)]
pub struct PaintingVm {
    pub width: i32,
    pub height: i32,
    /// In order of id.
    pub lanes: Vec<LaneVm>,
    /// Messages as paths: class and path data.
    pub flights: Vec<(&'static str, String)>,
    /// Labels of messages, if there is room: x, y, text.
    pub names: Vec<(i32, i32, &'static str)>,
    /// Requests of clients as paths: class and path data.
    pub requests: Vec<(&'static str, String)>,
    /// The name of the lane of requests and its centre.
    pub client: Option<(String, i32)>,
    /// Marks as paths: class and path data.
    pub marks: Vec<(&'static str, String)>,
    /// Leaders in the overview: from, to, hue.
    pub overview_bands: Vec<(i32, i32, Hue)>,
    /// A remark if messages are left out.
    pub thinned: Option<String>,
    pub axis: Axis,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LaneVm {
    /// The vertical centre.
    pub y: i32,
    /// The height of a band.
    pub height: i32,
    /// `n1`.
    pub name: String,
    /// Bands: from, to, role, hue.
    pub bands: Vec<(i32, i32, RoleMark, Hue)>,
}

/// The strip of a page in `width` × `height` pixels.
pub fn strip(store: &Store, width: f64, height: f64) -> StripVm {
    let presentation = &store.view.presentation;
    let look = Look {
        zoom: presentation.time_zoom,
        event_filter: store.playback.event_filter,
        tall: presentation.time_big,
        visible_to: store.study.lesson.as_ref().map(|lesson| {
            let position = store.position();
            position.max(lesson.place().position)
        }),
    };
    let height = height as i32 - tracks::height(store);
    let size = (width as i32, height.max(MIN_HEIGHT));
    of_timeline(&store.run.timeline, size, store.locale(), look)
}

/// Minimum height of the strip, however many branches there are.
const MIN_HEIGHT: i32 = 40;

/// Options of the strip.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Look {
    /// The zoom, as a power of two.
    pub zoom: i8,
    /// `None`: everything is shown.
    pub event_filter: Option<Kind>,
    /// Whether there is room for names and for requests.
    pub tall: bool,
    /// The last visible position; `None`: all.
    pub visible_to: Option<usize>,
}

pub fn of_timeline(timeline: &Timeline, size: (i32, i32), locale: Locale, look: Look) -> StripVm {
    let axis = Axis::new(timeline, size, look);
    let mark = timeline.mark_at(timeline.position());
    let all = timeline.mark_at(timeline.len()).ordinal;
    let value = args![event = mark.ordinal, all, ms = mark.at_ms];
    let hidden_after = look.visible_to.filter(|last| *last < timeline.len());
    StripVm {
        cursor: axis.x(timeline.position()),
        now: timeline.position(),
        end: hidden_after.unwrap_or(timeline.len()),
        future: hidden_after.map(|last| axis.x(last)),
        value: locale.fill("picture.strip.value", value),
        label: locale.text("picture.strip.label").into_owned(),
        painting: Rc::new(paint::paint(timeline, &axis, size, (locale, look))),
    }
}
