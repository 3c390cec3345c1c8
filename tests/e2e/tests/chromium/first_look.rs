//! Limits how much the page shows at once, at every size.

use crate::app::App;
use e2e::{Result, Size};
use serde::Deserialize;
use test_support::sweep;

#[derive(Debug, Deserialize)]
struct Measured {
    controls: usize,
    /// The number of words outside the diagram.
    words: usize,
    /// The smallest font size, in pixels.
    smallest: f64,
    /// Labels that do not fit into their control.
    cut: Vec<String>,
    scrolling: Vec<String>,
}

/// The limits for each state: its query, the keys to press, and the maximum numbers of controls and
/// words.
const LIMITS: [(&str, &str, usize, usize); 8] = [
    ("?", "", 32, 200),
    ("?seed=1", "", 33, 200),
    ("?seed=1", "p Space", 33, 200),
    ("?scenario=figure-7&theme=projector&seed=1", "", 33, 200),
    ("?lesson=07&seed=1", "", 16, 160),
    ("?lesson=03&step=3&seed=1", "", 16, 160),
    ("?scenario=figure-7&theme=projector&seed=1", "f", 20, 60),
    ("?lesson=07&theme=projector&seed=1", "f", 7, 160),
];

#[tokio::test]
async fn the_page_shows_a_limited_amount_at_every_size() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    let mut problems = Vec::new();
    for (query, keys, controls, max_words) in sweep::one_in(2, LIMITS) {
        app.visit(query).await?;
        app.until(|view| !query.contains("lesson") || view.has("lesson")).await?;
        app.keys(keys).await?;
        for size in Size::ALL.into_iter().chain([Size::new(1366, 768)]) {
            app.page.resize(size).await?;
            app.page.wait_for_layout().await?;
            let measured: Measured = app.page.read(include_str!("first_look.js")).await?;
            // A phone scrolls its text. The one exception also scrolls the seven lanes of Figure 7.
            let scrolls_lanes = query.contains("figure-7") && keys.is_empty();
            let scrolling = if size.touch { 1 + usize::from(scrolls_lanes) } else { 0 };
            let is_within_limits = measured.controls <= controls
                && (3..=max_words).contains(&measured.words)
                && measured.smallest >= 11.0
                && measured.cut.is_empty()
                && measured.scrolling.len() <= scrolling;
            if !is_within_limits {
                problems.push(format!("{size:?} {query} {keys}: {measured:?}"));
            }
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    app.finish().await
}
