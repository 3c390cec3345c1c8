//! Tests presentation mode with the mouse.

use crate::app::App;
use e2e::{Result, Size};

/// The smallest font size, in pixels, which is that of a diagram at the scale 1.5.
const MIN_LABEL_SIZE: f64 = 18.0;

/// Waits until the presenter's controls have this opacity.
async fn wait_for_controls(app: &App, opacity: u8) -> Result {
    let controls = "document.querySelector('[data-name=presenter-controls]')";
    let condition = format!("getComputedStyle({controls}).opacity === '{opacity}'");
    app.page.until(&condition).await.map(drop)
}

#[tokio::test]
async fn five_nodes_use_the_whole_width_with_large_labels() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=5").await?;
    for depth in ["etcd", "paper"] {
        app.visit(&format!("?nodes=5&depth={depth}")).await?;
        app.click("propose").await?;
        app.click("step").await?;
        app.click("present").await?;
        app.page.wait_for_layout().await?;
        let pane = app.page.find(".logs-pane").await?.rect().await?;
        assert!(pane.width > 1_200.0, "{depth}: {pane:?}");
        let mut labels = app.page.label_sizes(".logs").await?;
        assert!(labels.len() > 20, "{depth}: {labels:?}");
        labels.retain(|(_, size)| *size < MIN_LABEL_SIZE - 0.05);
        assert_eq!(labels, [], "{depth}");
        assert_eq!(app.page.label_problems().await?, [""; 0], "{depth}");
    }
    app.finish().await
}

#[tokio::test]
async fn free_play_has_the_actions_and_the_speed_of_the_app() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=5&depth=etcd&present").await?;
    let view = app.until(|view| view.has("cause-rejection")).await?;
    for name in ["nodes", "isolate", "more", "propose", "speed", "position", "exit-presentation"] {
        assert!(view.has(name), "{name}");
    }
    app.expect_accessible().await?;
    let leader = view.leader().expect("there is a leader");
    app.click("crash").await?;
    app.until(|view| view.lanes.iter().any(|lane| lane.role == "Candidate")).await?;
    app.click("undo").await?;
    app.until(|view| view.leader() == Some(leader)).await?;
    app.finish().await
}

#[tokio::test]
async fn on_a_card_moving_the_mouse_shows_the_controls_for_a_moment() -> Result {
    let app = App::open(Size::PROJECTOR, "?lesson=01&step=2").await?;
    app.until(|view| view.has("lesson")).await?;
    app.click("present").await?;
    wait_for_controls(&app, 0).await?;
    app.page.move_mouse(640, 200).await?;
    wait_for_controls(&app, 1).await?;
    assert!(app.view().await?.has("play"));
    app.page.move_mouse(640, 200).await?;
    wait_for_controls(&app, 0).await?;
    app.click("exit-presentation").await?;
    app.until(|view| view.has("menu")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_narration_replaces_a_card_until_the_lecturer_returns() -> Result {
    let app = App::open(Size::PROJECTOR, "?lesson=01&step=2").await?;
    app.until(|view| view.has("lesson")).await?;
    app.click("present").await?;
    let card = app.until(|view| view.has("presenter-controls")).await?;
    assert!(card.has("lesson") && !card.has("return-to-card"));
    app.click("propose").await?;
    let left = app.until(|view| view.has("return-to-card")).await?;
    assert!(!left.has("lesson") && left.headline_contains("x="), "{left:?}");
    app.click("return-to-card").await?;
    let back = app.until(|view| view.has("lesson")).await?;
    assert_eq!(back.text("lesson"), card.text("lesson"));
    assert_eq!(back.lanes, card.lanes);
    app.finish().await
}
