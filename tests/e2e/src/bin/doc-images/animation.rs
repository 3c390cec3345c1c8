//! Records the animation of a rejection for the README.

use e2e::tour::Step;
use e2e::{Result, Site, Size};

use crate::WHOLE_WINDOW;
use crate::images::{Frame, Images};
use crate::language::Language;

/// A narrow window, so that the text stays readable when the README scales the image down. In a
/// narrower one, the logs would fold and unfold between frames.
const WINDOW: Size = Size::new(1280, 680);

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

/// Steps through the rejection of the start page.
pub(crate) async fn record(images: &mut Images, language: Language) -> Result {
    let site = Site::dist("/").await?;
    let page = crate::open(WINDOW).await?;
    page.visit(&site.url("")).await?;
    for step in [
        Step::Click("start-reject", "Reconnect n3"),
        Step::Finish,
        Step::Back(STOPS[0].0),
        Step::Keys("ArrowLeft"),
    ] {
        step.perform(&page).await?;
    }
    let name = language.image_name("rejection");
    let mut frames = Vec::new();
    for (headline, duration_ms) in STOPS {
        // The step finds its stop by the English narration.
        Language::English.select(&page).await?;
        Step::Forward(headline).perform(&page).await?;
        language.select(&page).await?;
        let png =
            images.screenshot(&page, &format!("{name}-{}", frames.len()), WHOLE_WINDOW).await?;
        if headline == BACKOFF {
            frames.insert(0, Frame { png: png.clone(), duration_ms: PREVIEW_MS });
        }
        frames.push(Frame { png, duration_ms });
    }
    images.encode(&name, &frames)?;
    page.finish().await
}
