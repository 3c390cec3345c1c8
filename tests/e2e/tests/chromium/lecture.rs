//! Tests lecturing with a presentation clicker, and restoring earlier work.

use crate::app::{App, View};
use e2e::thirtyfour::WindowHandle;
use e2e::{Result, Size};
use std::time::Duration;

/// Waits for a window that is not among `known`.
async fn wait_for_new_window(app: &App, known: &[WindowHandle]) -> Result<WindowHandle> {
    loop {
        let windows = app.page.driver().windows().await?;
        if let Some(window) = windows.into_iter().find(|window| !known.contains(window)) {
            return Ok(window);
        }
        tokio::time::sleep(Duration::from_millis(50)).await;
    }
}

/// Returns a condition that holds while the card with this number is shown.
fn shows_card(number: u32) -> impl Fn(&View) -> bool {
    move |view| view.text_contains("lesson-step", &format!("{number} of"))
}

/// Makes Yew's scheduler wait forever. After slow work it continues from a timer, so on a busy
/// machine a page can be unloaded while the scheduler waits.
async fn stall_scheduler(app: &App) -> Result {
    let slow_clock = "let now = Date.now();
        Date.now = () => now += 100;
        window.setTimeout = (_, delay) => { window.isStalled ||= delay === 0; return 0; };";
    app.page.js(slow_clock).await?;
    app.keys("ArrowRight").await?;
    app.page.until("window.isStalled").await.map(drop)
}

#[tokio::test]
async fn a_clicker_steps_through_lessons() -> Result {
    let app = App::open(Size::PROJECTOR, "?lesson=01&present").await?;
    app.until(shows_card(1)).await?;
    app.keys("PageDown PageDown PageDown").await?;
    app.until(|view| shows_card(4)(view) && view.has("question")).await?;
    app.keys("PageDown").await?;
    app.until(|view| view.has("lesson-verdict")).await?;
    app.keys("PageUp").await?;
    app.until(|view| shows_card(4)(view) && !view.has("lesson-verdict")).await?;
    app.keys("PageUp").await?;
    app.until(shows_card(3)).await?;
    app.keys_until("PageDown", shows_card(10)).await?;
    app.keys("PageDown").await?;
    app.until(shows_card(1)).await?;
    app.page.until("document.title.startsWith('Leader election')").await?;
    app.keys("PageUp").await?;
    app.until(shows_card(10)).await?;
    app.finish().await
}

#[tokio::test]
async fn the_first_key_on_a_black_screen_only_restores_the_page() -> Result {
    let app = App::open(Size::PROJECTOR, "?").await?;
    app.keys("ArrowRight").await?;
    let before = app.view().await?;
    for key in ["PageDown", "c", "Space"] {
        app.keys("b").await?;
        app.until(|view| view.has("black-screen")).await?;
        app.keys(key).await?;
        let after = app.until(|view| !view.has("black-screen")).await?;
        assert_eq!((after.position(), &after.lanes), (before.position(), &before.lanes), "{key}");
    }
    app.finish().await
}

#[tokio::test]
async fn a_crash_can_be_undone_redone_and_avoided_in_a_new_branch() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let leader = app.view().await?.leader().expect("there is a leader");
    let is_down = |view: &View| view.lane(leader).role == "Down";
    app.keys("p ArrowRight c").await?;
    app.until(is_down).await?;
    app.keys("Control+z").await?;
    app.until(|view| !is_down(view)).await?;
    app.keys("Control+y").await?;
    app.until(is_down).await?;
    app.keys("PageUp").await?;
    app.until(|view| view.has("part")).await?;
    app.keys("a").await?;
    app.until(|view| !view.has("part")).await?;
    let confirmed = app.keys_until("PageDown", |view| view.lane(leader).applied == 2).await?;
    assert!(!is_down(&confirmed));
    app.finish().await
}

#[tokio::test]
async fn a_lesson_continues_after_a_reload_with_its_answers() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.click("begin-learn").await?;
    app.until(shows_card(1)).await?;
    app.keys("Enter Enter Enter 3").await?;
    let answered = app.until(|view| view.has("lesson-verdict")).await?;
    app.page.reload().await?;
    let again = app.until(|view| view.has("lesson-verdict")).await?;
    assert_eq!(again.text("lesson-verdict"), answered.text("lesson-verdict"));
    assert!(shows_card(4)(&again));
    app.finish().await
}

#[tokio::test]
async fn a_reload_keeps_the_last_input_while_the_scheduler_waits() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let leader = app.view().await?.leader().expect("there is a leader");
    let no_autosave = "const original = setTimeout;
        window.setTimeout = (run, delay) => delay ? 0 : original(run);";
    app.page.js(no_autosave).await?;
    app.keys("c Space").await?;
    app.until(|view| view.lane(leader).role == "Down").await?;
    stall_scheduler(&app).await?;
    app.page.reload().await?;
    let reloaded = app.until(|view| !view.lanes.is_empty()).await?;
    assert_eq!(reloaded.lane(leader).role, "Down");
    app.finish().await
}

#[tokio::test]
async fn runs_in_other_tabs_are_kept_separately() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.keys("p ArrowRight").await?;
    let before = app.view().await?;
    let driver = app.page.driver();
    let first = driver.window().await?;
    driver.new_tab().await?;
    let second = wait_for_new_window(&app, std::slice::from_ref(&first)).await?;
    driver.switch_to_window(second).await?;
    app.visit("?scenario=partition").await?;
    app.keys("p ArrowRight e").await?;
    app.until(|view| view.has("library")).await?;
    let runs = app.page.texts(".runs button b").await?;
    assert!(runs.contains(&"Partition".to_owned()), "{runs:?}");
    driver.close_window().await?;
    driver.switch_to_window(first).await?;
    driver.refresh().await?;
    let after = app.until(|view| !view.lanes.is_empty()).await?;
    assert_eq!(after.position(), before.position());
    // A restored run has the columns of a recording, so it can fold other entries.
    for (after, before) in after.lanes.iter().zip(&before.lanes) {
        assert_eq!((&after.role, after.committed), (&before.role, before.committed));
        assert_eq!(after.entries.last(), before.entries.last());
    }
    app.keys("e").await?;
    app.until(|view| view.has("library")).await?;
    app.click_css(".runs [data-run]:has(svg)").await?;
    app.until(|view| !view.has("library")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_speakers_window_reconnects_to_a_new_tab_and_turns_its_cards_with_an_arrow() -> Result {
    let query = "?lesson=01&present";
    let app = App::open(Size::DESKTOP, query).await?;
    app.until(shows_card(1)).await?;
    let driver = app.page.driver();
    let main = driver.window().await?;
    app.keys("v").await?;
    let window = wait_for_new_window(&app, std::slice::from_ref(&main)).await?;
    driver.switch_to_window(window.clone()).await?;
    app.page.until("document.querySelector('[data-name=remote]')").await?;
    driver.switch_to_window(main.clone()).await?;
    app.page.goto(&app.site.url("logs.html")).await?;
    // Without its `sessionStorage`, the tab is like one that was closed and opened again.
    app.page.js("sessionStorage.clear()").await?;
    app.page.until("localStorage.getItem('raftglass.speaker.1')").await?;
    app.visit(query).await?;
    app.until(shows_card(1)).await?;
    driver.switch_to_window(window).await?;
    app.page.until("!document.querySelector('.is-lost')").await?;
    app.page.keys("ArrowRight").await?;
    app.page.wait_for_text("#notes", "The filled circle is the leader").await?;
    driver.close_window().await?;
    driver.switch_to_window(main).await?;
    app.until(shows_card(2)).await?;
    app.finish().await
}

#[tokio::test]
async fn the_speakers_window_turns_cards_and_survives_reloads() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=01").await?;
    app.until(shows_card(1)).await?;
    app.keys("v").await?;
    let driver = app.page.driver();
    let main = driver.window().await?;
    app.click("speaker").await?;
    let window = wait_for_new_window(&app, std::slice::from_ref(&main)).await?;
    for (turn, notes) in [(2, "The filled circle is the leader"), (3, "Read down the first column")]
    {
        driver.switch_to_window(window.clone()).await?;
        app.page.until("document.querySelector('[data-name=remote]')").await?;
        match turn {
            2 => app.page.keys("PageDown").await?,
            _ => app.page.click("[data-name=remote]").await?,
        }
        app
            .page
            .until(&format!(
                "document.querySelector('#notes').textContent.includes({notes:?}) && document.querySelector('#next li')"
            ))
            .await?;
        app.expect_accessible().await?;
        driver.switch_to_window(main.clone()).await?;
        app.until(shows_card(turn)).await?;
        driver.refresh().await?;
        app.until(shows_card(turn)).await?;
    }
    // The speaker's window notices when the logs page replaces the app, through a link or a dropped
    // log.
    let is_lost = "document.querySelector('.is-lost #now')";
    stall_scheduler(&app).await?;
    app.page.goto(&app.site.url("logs.html")).await?;
    driver.switch_to_window(window.clone()).await?;
    app.page.until(is_lost).await?;
    driver.switch_to_window(main.clone()).await?;
    app.visit("?").await?;
    driver.switch_to_window(window.clone()).await?;
    app.page.until(&format!("!{is_lost}")).await?;
    driver.switch_to_window(main.clone()).await?;
    let line = "2026-03-04 05:06:07.891234 I | etcdserver: starting server";
    app.drop_files(&[("etcd.log", line)]).await?;
    driver.switch_to_window(window).await?;
    app.page.until(is_lost).await?;
    driver.close_window().await?;
    driver.switch_to_window(main).await?;
    app.finish().await
}
