//! Tests the start page with the mouse: what it names, and its three actions.

use crate::app::{App, EntryStyle, View};
use e2e::{Result, Size};

/// Opens the start page, and makes its actions play fast.
async fn open_fast() -> Result<App> {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.keys("+ + + + + + +").await?;
    Ok(app)
}

/// Clicks a start action and waits until its playback has ended.
async fn play(app: &App, action: &str) -> Result<View> {
    app.click(action).await?;
    app.until(|view| view.has("demonstrations")).await
}

#[tokio::test]
async fn the_start_page_names_the_four_values_and_progress_at_every_size() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for size in Size::ALL {
        app.page.resize(size).await?;
        app.page.wait_for_layout().await?;
        let labels = app.labels(".logs").await?;
        for name in [
            "Storage",
            "unstable",
            "committed",
            "applied",
            "Progress",
            "Probe",
            "Replicate",
            "Match",
            "Next",
            "Inflights",
        ] {
            assert!(labels.contains(name), "{size:?}: no {name} in {labels}");
        }
        let view = app.view().await?;
        for control in ["start-follow", "start-reject", "start-crash", "crash", "propose"] {
            assert!(view.has(control), "{size:?}: {control}");
        }
    }
    app.page.resize(Size::DESKTOP).await?;
    app.page.wait_for_layout().await?;
    let leader = app.labels(".lane.is-leader").await?;
    for value in ["Storage 1–6", "unstable from 7", "committed 6", "applied 6"] {
        assert!(leader.contains(value), "no {value} in {leader}");
    }
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn one_click_follows_the_proposal_until_it_is_applied() -> Result {
    let app = open_fast().await?;
    let before = app.view().await?;
    assert_eq!(before.lane(1).entry_style("x=1"), Some(EntryStyle::Unstable));
    let after = play(&app, "start-follow").await?;
    for lane in &after.lanes[..2] {
        assert_eq!(lane.entry_style("x=1"), Some(EntryStyle::Stored));
        assert_eq!((lane.committed, lane.applied), (7, 7));
    }
    assert_eq!(after.lane(3).entries, before.lane(3).entries);
    assert_eq!((after.lane(3).committed, after.lane(3).applied), (2, 2));
    assert_eq!(after.lane(3).role, "Follower, partitioned, term 2");
    app.finish().await
}

#[tokio::test]
async fn one_click_plays_a_rejection_until_the_stale_entries_are_replaced() -> Result {
    let app = open_fast().await?;
    assert!(app.view().await?.lane(3).entry_style("z=9").is_some());
    app.page
        .js("window.seen = '';
             const logs = document.querySelector('.logs-pane');
             new MutationObserver(() => { seen += logs.textContent; })
               .observe(logs, { subtree: true, childList: true, characterData: true });")
        .await?;
    let after = play(&app, "start-reject").await?;
    for label in ["RejectHint 4", "no entry 5", "logs agreed up to 2"] {
        app.page.expect(&format!("seen.includes({label:?})"), true).await?;
    }
    assert_eq!(after.lane(3).entries, after.lane(1).entries);
    app.finish().await
}

#[tokio::test]
async fn one_click_crashes_the_leader_and_loses_its_unstable_entry() -> Result {
    let app = open_fast().await?;
    let after = play(&app, "start-crash").await?;
    assert_eq!(after.lane(1).role, "Down");
    assert_eq!(after.leader(), Some(2), "n3's log is not up to date");
    for lane in &after.lanes {
        assert_eq!(lane.entry_style("x=1"), None);
    }
    app.finish().await
}

#[tokio::test]
async fn released_parameters_keep_their_run_and_the_paper_view() -> Result {
    let app = App::open(Size::DESKTOP, "?theme=dark").await?;
    assert!(app.view().await?.has("start-reject"));
    for query in ["?nodes=3", "?seed=1"] {
        app.visit(query).await?;
        let view = app.view().await?;
        assert!(view.has("begin-propose") && !view.has("start-reject"), "{query}");
        assert!(view.lanes.iter().all(|lane| lane.entries.len() == 1), "{view:?}");
        let labels = app.labels(".logs").await?;
        assert!(!labels.contains("Storage"), "{query}: {labels}");
    }
    app.finish().await
}
