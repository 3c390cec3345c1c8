//! Tests the Calls tab at a backoff: the tree, the source, the highlights and the keyboard.

use crate::app::App;
use e2e::{Result, Size};

const SELECTED_CALL: &str = "[data-name=call-tree] [aria-selected=true]";
/// The maximum number of steps from healing the partition to the leader's backoff.
const MAX_STEPS: usize = 20;

/// A JavaScript expression that is true if the source is scrolled to the line in focus, and no line
/// is wider than its pane.
const SOURCE_IS_READABLE: &str = "(() => {
    const pane = document.querySelector('.source__lines');
    const [outer, line] = [pane, pane.querySelector('.is-focus')].map((it) => it.getBoundingClientRect());
    return line.top >= outer.top && line.bottom <= outer.bottom && pane.scrollWidth <= pane.clientWidth;
  })()";

#[tokio::test]
async fn a_backoff_shows_the_line_that_moved_next_and_the_keys_visit_other_calls() -> Result {
    let app = App::open(Size::DESKTOP, "?scenario=stale-tail&depth=etcd").await?;
    let page = &app.page;
    app.keys("h").await?;
    for _ in 0..MAX_STEPS {
        if page.count("[data-call=MaybeDecrTo]").await? == 0 {
            app.keys("ArrowRight").await?;
        }
    }
    page.wait_for_text(SELECTED_CALL, "MaybeDecrTo(rejected 5")
        .await?;
    page.wait_for_text(".source__line.has-changed", "6 → 3")
        .await?;
    page.until(SOURCE_IS_READABLE).await?;
    app.wait_for_text("call-explanation", "Moves Next back")
        .await?;
    app.wait_for_label(".label.is-inspected", "Next 6 → 3")
        .await?;
    let link = page.attr("[data-name=go-source]", "href").await?;
    assert!(link.is_some_and(|url| url.ends_with("/tracker/progress.go#L226")));
    app.expect_accessible().await?;

    let backoff = app.view().await?.position();
    app.keys("ArrowUp").await?;
    app.wait_for_text("source", "RaftLog::find_conflict_by_term")
        .await?;
    app.focus("call-tree").await?;
    app.keys("End").await?;
    page.wait_for_text(SELECTED_CALL, "SentEntries").await?;
    assert_eq!(app.view().await?.position(), backoff);
    app.keys("ArrowDown").await?;
    app.until(|view| view.position() > backoff).await?;
    app.finish().await
}
