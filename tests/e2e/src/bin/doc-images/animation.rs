//! Records `rejection.webp`, the animation in the README.

use std::path::PathBuf;

use e2e::tour::Step;
use e2e::{Page, Result, Site, Size};

use crate::images::{Frame, Images, settle};

/// A narrow window, so that the text stays readable when the README scales the image down.
const WINDOW: Size = Size::new(1200, 740);

/// The narration of the step that moves `Next` back.
const BACKOFF: &str = "n3 rejected the MsgApp";

/// The narration of each step, and the milliseconds for which the animation holds that step.
const STOPS: [(&str, u32); 4] = [
    ("n1 sends MsgApp to n3", 3000),
    ("n3 rejects the MsgApp", 4000),
    ("n3 responds with MsgAppResp", 3000),
    (BACKOFF, 8000),
];

/// The milliseconds for which the animation first previews the backoff. Viewers that do not play
/// animations show only that frame.
const PREVIEW_MS: u32 = 2000;
/// The number of frames for the movement of a message.
const FLIGHT_FRAMES: u32 = 6;
/// The milliseconds for each of those frames.
const FLIGHT_FRAME_MS: u32 = 90;

/// A script that keeps the animations of messages in `flights`. Seeking them afterwards gives the
/// same frames on a slow and on a fast machine.
const KEEP_FLIGHTS: &str = "
  window.flights = [];
  const animate = Element.prototype.animate;
  Element.prototype.animate = function (...args) {
    flights.push(animate.apply(this, args));
    return flights.at(-1);
  };";

/// Steps through the rejection of the start page, in the Source layout.
pub(crate) async fn record(images: &mut Images) -> Result {
    let site = Site::dist("/").await?;
    let page = crate::open(WINDOW, "no-preference").await?;
    page.add_init_script(KEEP_FLIGHTS).await?;
    page.visit(&site.url("")).await?;
    for step in [
        Step::Click("start-reject", "Reconnect n3"),
        Step::Finish,
        Step::Back("n3 follows n1"),
        Step::Click("show-source", "Show"),
    ] {
        step.perform(&page).await?;
    }
    let mut recorder = Recorder { page: &page, images, frames: Vec::new() };
    for (headline, duration_ms) in STOPS {
        Step::Forward(headline).perform(&page).await?;
        page.wait_for_element(".source__lines").await?;
        settle(&page).await?;
        recorder.add_flights().await?;
        let png = recorder.add_frame(duration_ms).await?;
        if headline == BACKOFF {
            let duration_ms = PREVIEW_MS;
            recorder.frames.insert(0, Frame { png, duration_ms });
        }
    }
    let frames = recorder.frames;
    images.encode("rejection", &frames)?;
    page.finish().await
}

/// Collects the frames of the animation.
struct Recorder<'a> {
    page: &'a Page,
    images: &'a Images,
    frames: Vec<Frame>,
}

impl Recorder<'_> {
    /// Adds a screenshot as the next frame, and returns its path.
    async fn add_frame(&mut self, duration_ms: u32) -> Result<PathBuf> {
        let path = self.images.png(&format!("frame-{}", self.frames.len()));
        self.page.screenshot_to(&path).await?;
        let png = path.clone();
        self.frames.push(Frame { png, duration_ms });
        Ok(path)
    }

    /// Replays the movement of the messages that the last step sent, frame by frame.
    async fn add_flights(&mut self) -> Result {
        let has_flights = "flights = flights.filter((it) => it.effect.target.isConnected);
            return flights.length > 0";
        if !self.page.read::<bool>(has_flights).await? {
            return Ok(());
        }
        for frame in 0..FLIGHT_FRAMES {
            let seek = format!(
                "for (const it of flights) {{
                   it.pause();
                   it.currentTime = it.effect.getTiming().duration * {frame} / {FLIGHT_FRAMES};
                 }}"
            );
            self.page.js(&seek).await?;
            self.add_frame(FLIGHT_FRAME_MS).await?;
        }
        let finish = "flights.splice(0).forEach((it) => it.finish())";
        self.page.js(finish).await.map(drop)
    }
}
