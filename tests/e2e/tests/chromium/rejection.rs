//! Tests *Cause a rejection* and the Backoff diagram with the mouse.

use crate::app::App;
use e2e::moments::NODE_COUNTS;
use e2e::{Result, Size};
use test_support::sweep;

/// The maximum number of steps from the command to the rejected `MsgApp`.
const MAX_STEPS: usize = 20;

/// Whether neither the pane nor the window cuts off the overview that a run of this length has.
const OVERVIEW_HAS_MARGIN: &str = "(() => {
    const bottom = (css) => document.querySelector(css).getBoundingClientRect().bottom;
    return bottom('.overview__window') < bottom('.timeline-pane') && bottom('.timeline-pane') < innerHeight;
  })()";

/// Causes a rejection in a new cluster, and steps to its first stop.
async fn open_rejection(nodes: usize) -> Result<App> {
    let app = App::open(Size::DESKTOP, &format!("?nodes={nodes}&depth=etcd")).await?;
    app.click("cause-rejection").await?;
    app.click("play").await?;
    for _ in 0..MAX_STEPS {
        if app.view().await?.has("compare-rejection") {
            return Ok(app);
        }
        app.click("step").await?;
    }
    panic!("there is no rejection with {nodes} nodes")
}

/// Returns the number that follows the last `name` in `labels`.
fn number_after(labels: &str, name: &str) -> u64 {
    let rest = labels.rsplit_once(name).map_or("", |(_, rest)| rest);
    let number = rest.split([' ', ',']).next().map(str::parse);
    match number {
        Some(Ok(number)) => number,
        _ => panic!("no number after {name:?} in {labels}"),
    }
}

/// Uses three and seven nodes, and five too if the sweep is full.
#[tokio::test]
async fn a_rejection_stops_four_times_and_its_hint_moves_next_back() -> Result {
    for nodes in sweep::one_in(2, NODE_COUNTS) {
        let app = open_rejection(nodes).await?;
        let append = app.wait_for_label(".message-label", "MsgApp ").await?;
        let index = number_after(&append, " Index ");
        assert!(append.contains("LogTerm"), "{append}");

        app.click("step").await?;
        app.wait_for_text("headline", "rejects").await?;

        app.click("step").await?;
        let response = app.wait_for_label(".message-label", "RejectHint").await?;
        let hint = number_after(&response, "RejectHint ");
        assert_eq!(hint, index, "{append}, {response}");
        assert!(number_after(&response, "LogTerm ") < number_after(&append, "LogTerm "));

        app.click("step").await?;
        app.wait_for_text("headline", "moves Next back").await?;
        app.page.wait_for_element(".logs .backoff__arc").await?;
        let changed = app.wait_for_label(".strip-word:has(.lit)", "Next ").await?;
        let next = number_after(&changed, "Next ");
        assert!(next <= hint + 1 && next < index, "Next {} → {next}", index + 1);
        app.wait_for_label(".lane-caption", &format!("RejectHint {hint}")).await?;
        let fits = "((it) => it.scrollHeight <= it.clientHeight)(document.querySelector('.story'))";
        app.page.until(fits).await?;
        app.page.until(OVERVIEW_HAS_MARGIN).await?;
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn the_backoff_diagram_counts_the_rejections_of_each_strategy() -> Result {
    let app = open_rejection(3).await?;
    app.click("compare-rejection").await?;
    app.wait_for_text("position", "probe 5 of 5").await?;
    let counts = async || app.page.texts(".logs .count-result text:first-of-type").await;
    assert_eq!(counts().await?, ["4", "4", "1", "1"]);
    app.click("step").await?;
    app.wait_for_text("position", "probe 1 of 5").await?;
    assert_eq!(counts().await?, ["1"; 4]);
    app.expect_accessible().await?;
    app.finish().await
}
