//! Tests the function under the diagram of a card, and Step through.

use crate::app::App;
use crate::frames::{pane, show, test_each_screen};
use e2e::{Result, Size};
use serde::Deserialize;
use test_support::panes::Screen;
use test_support::sweep;

const MEASURE: &str = include_str!("source_cards.js");
const LAPTOP: Size = Size::new(1366, 768);
const SEARCH_CARD: &str = "lesson=07-when-logs-disagree&mark=hint";

/// A function as the browser has drawn it.
#[derive(Debug, Deserialize)]
#[serde(rename_all = "camelCase")]
struct Source {
    /// The texts that cross the left or right edge.
    clipped: Vec<String>,
    /// The number of lines that are completely in view.
    lines: usize,
    is_whole: bool,
    shows_cursor: bool,
    font_size: f64,
}

impl Source {
    fn is_readable_on(&self, screen: Screen) -> bool {
        let is_large_enough = match screen {
            Screen::Presentation => self.font_size >= 18.0 && (self.is_whole || self.lines >= 3),
            _ => self.is_whole || self.lines >= 8,
        };
        self.clipped.is_empty() && self.shows_cursor && is_large_enough
    }
}

async fn measure(app: &App) -> Result<Source> {
    app.page.read(&format!("{MEASURE} return await measureSource();")).await
}

/// Returns the query of the first card after each `look` that shows a function.
fn source_cards() -> Vec<String> {
    let mut queries = Vec::new();
    for entry in std::fs::read_dir(e2e::workspace().join("lessons")).expect("it exists").flatten() {
        let script = std::fs::read_to_string(entry.path().join("lesson.raft")).unwrap_or_default();
        let mut has_function = false;
        for line in script.lines() {
            let words = Vec::from_iter(line.split(' '));
            if words[0] == "look" && (line.contains(" call=") || line.contains(" field=")) {
                let hides_lines = line.contains(" tab=") || words.contains(&"field=host");
                has_function = line.contains(" call=") && !hides_lines;
            } else if matches!(words[0], "mark" | "ask") && std::mem::take(&mut has_function) {
                queries.push(format!("lesson={}&mark={}", entry.file_name().display(), words[1]));
            }
        }
    }
    queries.sort();
    queries
}

test_each_screen!(every_card_shows_enough_of_its_function_and_clips_none_of_it);

async fn every_card_shows_enough_of_its_function_and_clips_none_of_it(screen: Screen) -> Result {
    let cards = source_cards();
    assert!(cards.len() >= 20, "{cards:?}");
    let app = App::open(LAPTOP, "?nodes=3").await?;
    let mut faults = Vec::new();
    for card in sweep::sample(&cards) {
        show(&app, screen, card, ".excerpt").await?;
        let source = measure(&app).await?;
        if !source.is_readable_on(screen) {
            faults.push(format!("{card}: {source:?}"));
        }
    }
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    app.finish().await
}

#[tokio::test]
async fn the_check_finds_code_that_does_not_wrap() -> Result {
    let app = App::open(Size::PHONE, &format!("?{SEARCH_CARD}")).await?;
    assert!(measure(&app).await?.clipped.is_empty());
    let lines = "document.querySelectorAll('.excerpt code')";
    app.page.js(&format!("for (const it of {lines}) it.style.whiteSpace = 'pre';")).await?;
    assert!(!measure(&app).await?.clipped.is_empty());
    app.finish().await
}

#[tokio::test]
async fn a_function_of_fifteen_lines_is_whole_and_the_card_keeps_its_place() -> Result {
    let app = App::open(LAPTOP, &format!("?{SEARCH_CARD}")).await?;
    let source = measure(&app).await?;
    assert!(source.is_whole && source.lines == 15, "{source:?}");
    app.expect_accessible().await?;
    let before = app.page.find(".card").await?.rect().await?;
    app.click("card-next").await?;
    app.until(|view| !view.has("excerpt")).await?;
    let after = app.page.find(".card").await?.rect().await?;
    assert_eq!([before.x, before.width, before.height], [after.x, after.width, after.height]);
    app.finish().await
}

#[tokio::test]
async fn step_through_opens_the_source_layout_and_close_returns_to_the_card() -> Result {
    const FIND: &str =
        "(document.querySelector('raft-glass')?.shadowRoot ?? document).querySelector";
    let app = App::open(LAPTOP, "?nodes=3").await?;
    for screen in Screen::ALL {
        show(&app, screen, SEARCH_CARD, ".excerpt .is-cursor").await?;
        let before = pane(&app).await?;
        app.page.js(&format!("{FIND}('[data-name=step-through]').click()")).await?;
        app.page.until(&format!("!!{FIND}('.source .is-cursor') && !{FIND}('.card')")).await?;
        let source = measure(&app).await?;
        assert!(source.is_readable_on(screen), "{screen:?}: {source:?}");
        app.page.js(&format!("{FIND}('[data-name=close-source]').click()")).await?;
        app.page.until(&format!("!!{FIND}('.excerpt .is-cursor') && !!{FIND}('.card')")).await?;
        assert_eq!(pane(&app).await?, before, "{screen:?}");
    }
    app.finish().await
}

#[tokio::test]
async fn the_keyboard_steps_out_of_the_cards_step_and_escape_returns_to_it() -> Result {
    let app = App::open(LAPTOP, &format!("?{SEARCH_CARD}")).await?;
    app.page.wait_for_element(".excerpt .is-cursor").await?;
    app.focus("step-through").await?;
    app.keys("Enter").await?;
    app.page.wait_for_text(".source .is-cursor", "our_term <= term").await?;
    app.expect_accessible().await?;
    let is_at_card = "document.querySelector('[data-call=MaybeDecrTo]') !== null";
    app.page.until(is_at_card).await?;
    for _ in 0..8 {
        app.click("out-back").await?;
    }
    app.page.until(&format!("!({is_at_card})")).await?;
    app.keys("Escape").await?;
    app.until(|view| view.has("excerpt")).await?;
    app.page.wait_for_text(".logs", "skips 6–").await?;
    app.wait_for_text("card-title", "Skipping whole terms").await?;
    app.finish().await
}

#[tokio::test]
async fn the_source_layout_of_free_play_clips_no_code() -> Result {
    let app = App::open(LAPTOP, "?nodes=3").await?;
    for screen in Screen::ALL {
        for call in ["maybeSendAppend", "serveChannels"] {
            let query = format!("scenario=life-of-an-entry&call={call}");
            show(&app, screen, &query, ".source").await?;
            assert_eq!(measure(&app).await?.clipped, [""; 0], "{screen:?} {call}");
        }
    }
    app.finish().await
}
