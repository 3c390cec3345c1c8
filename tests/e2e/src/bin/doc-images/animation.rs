//! Makes the README's figure, and records its stops as an animation.

use std::fs;

use e2e::{Error, Result, Site, Size, figure, workspace};

use crate::images::{Frame, Images};
use crate::language::Language;

/// A README is at least this wide, so the animation is shown at its full size.
const WINDOW: Size = Size::new(760, 700);

/// The stop with the backoff. The animation starts there, for viewers that show only one frame.
const BACKOFF: usize = 3;

const BACKOFF_MS: u32 = 6000;
const STOP_MS: u32 = 3000;

pub(crate) async fn record(images: &mut Images, language: Language) -> Result {
    let file = figure::log_repair(&Site::dist("/").await?, language.tag()).await?;
    if matches!(language, Language::English) {
        fs::write(workspace().join(figure::EXAMPLE), &file).map_err(Error::io(figure::EXAMPLE))?;
    }
    let name = language.image_name("rejection");
    let path = figure::save(&name, &file)?.join("figure.html");
    let page = crate::open(WINDOW).await?;
    page.goto(&format!("file://{}", path.display())).await?;
    page.wait_for_element(".figure.is-live").await?;
    let mut frames = Vec::new();
    for stop in 0..page.count("li").await? {
        let png = images.screenshot(&page, &format!("{name}-{stop}"), ".figure").await?;
        frames.push(Frame { png, duration_ms: if stop == BACKOFF { BACKOFF_MS } else { STOP_MS } });
        page.click("[data-name=step]").await?;
    }
    frames.rotate_left(BACKOFF);
    images.encode(&name, &frames)?;
    page.finish().await
}
