//! Lets a part of the page follow the others by a few animation frames, so that no single frame has
//! to update, lay out and paint the whole page.
use crate::clock::Clock;
use yew::prelude::*;

/// How a redraw reaches the DOM.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Redraw {
    /// All parts change in the same frame, as they do after most actions and on a pause.
    AtOnce,
    /// Each [`Part`] changes in its own frame, as it does during playback.
    InParts,
    /// The narration and the timeline are painted before [`Part::State`], which costs far more.
    TextFirst,
    /// The page is painted before [`Part::Network`], which has to set up its canvas.
    NetworkLast,
}

/// The frames to wait so that the page is painted once. Outside playback a redraw starts between
/// two frames, so the first callback still precedes the paint.
const AFTER_NEXT_PAINT: u8 = 2;

/// A part of the page, with the number of frames by which it follows the logs during playback.
#[derive(Clone, Copy, Debug)]
pub(crate) enum Part {
    /// The logs or the content of the open tab. Playback does not delay them beyond their parent.
    State,
    /// The routes, the side columns, and the election timers, which change in every redraw.
    Overlay,
    Messages,
    /// The narration and the tabs. They come after the diagram, so that it already shows what they
    /// describe.
    Text,
    /// The timeline and the playback controls.
    Timeline,
    /// The table of the logs for screen readers.
    Table,
    /// The drawing of the network. Playback does not delay it beyond its parent.
    Network,
}

impl Redraw {
    /// Renders `content` in the frame that belongs to `part`. Its first rendering is never delayed.
    pub(crate) fn part(self, part: Part, content: Html) -> Html {
        let frames = match (self, part) {
            (Redraw::TextFirst, Part::State) | (Redraw::NetworkLast, Part::Network) => {
                AFTER_NEXT_PAINT
            }
            (_, Part::Network) => 0,
            (Redraw::InParts, _) | (Redraw::TextFirst, Part::Table) => part as u8,
            (Redraw::TextFirst | Redraw::NetworkLast | Redraw::AtOnce, _) => 0,
        };
        html! { <Deferred {frames} {content} /> }
    }
}

#[derive(PartialEq, Properties)]
struct Props {
    frames: u8,
    content: Html,
}

/// Keeps its old content for some frames after its props change, and then shows the latest.
#[derive(Default)]
struct Deferred {
    clock: Clock,
    frames_left: u8,
}

impl Component for Deferred {
    /// The timestamp of an animation frame.
    type Message = f64;
    type Properties = Props;

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn changed(&mut self, ctx: &Context<Self>, _: &Props) -> bool {
        self.wait(ctx, frames_to_wait(self.frames_left, ctx.props().frames))
    }

    fn update(&mut self, ctx: &Context<Self>, _: f64) -> bool {
        self.wait(ctx, self.frames_left.saturating_sub(1))
    }

    fn view(&self, ctx: &Context<Self>) -> Html {
        ctx.props().content.clone()
    }
}

impl Deferred {
    /// Starts to wait for this many frames, and returns whether the content is due now.
    fn wait(&mut self, ctx: &Context<Self>, frames: u8) -> bool {
        self.clock.stop();
        self.frames_left = frames;
        if frames > 0 {
            let link = ctx.link().clone();
            self.clock.request_frame(move |at_ms| link.send_message(at_ms));
        }
        frames == 0
    }
}

/// Returns how long new content waits if older content still has `left` frames to wait. It never
/// extends that wait, because quick redraws could otherwise keep a part from being shown.
fn frames_to_wait(left: u8, frames: u8) -> u8 {
    if left == 0 { frames } else { frames.min(left) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn new_content_can_shorten_a_wait_but_not_extend_it() {
        assert_eq!(frames_to_wait(0, 4), 4);
        assert_eq!(frames_to_wait(1, 4), 1);
        assert_eq!(frames_to_wait(3, 0), 0);
    }
}
