//! Limits how much the page shows at once, at every size.

use crate::glass::Glass;
use e2e::{Result, Size};
use serde::Deserialize;

#[derive(Debug, Deserialize)]
struct Measured {
    controls: usize,
    /// Words outside of the picture.
    words: usize,
    /// Smallest font size, pixels.
    smallest: f64,
    /// Labels that do not fit into their control.
    cut: Vec<String>,
    scrolling: Vec<String>,
}

/// Query, keys to press, and the maximum numbers of controls and of words.
const LIMITS: [(&str, &str, usize, usize); 6] = [
    ("?", "", 24, 200),
    ("?", "p", 24, 200),
    ("?scenario=figure-7&theme=projector", "", 24, 200),
    ("?lesson=07", "", 14, 160),
    ("?lesson=03&step=3", "", 14, 160),
    ("?scenario=figure-7&theme=projector", "f", 7, 60),
];

#[tokio::test]
async fn the_page_shows_a_limited_amount_at_every_size() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    let mut problems = Vec::new();
    for (query, keys, controls, words) in LIMITS {
        glass.visit(&format!("{query}&seed=1")).await?;
        glass
            .until(|view| !query.contains("lesson") || view.has("lesson"))
            .await?;
        glass.keys(keys).await?;
        for size in Size::ALL {
            glass.page.resize(size).await?;
            glass.wait_for_layout().await?;
            let measured: Measured = glass.page.read(include_str!("first_look.js")).await?;
            let scrolling = if size.touch { 1 } else { 0 };
            let is_within_limits = measured.controls <= controls
                && (3..=words).contains(&measured.words)
                && measured.smallest >= 11.0
                && measured.cut.is_empty()
                && measured.scrolling.len() <= scrolling;
            if !is_within_limits {
                problems.push(format!("{size:?} {query} {keys}: {measured:?}"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    glass.finish().await
}
