//! Tests that the controls of free play do what they say, and stay where they are.

use crate::app::App;
use e2e::{Result, Size};

/// Returns the left edge and the width of each button of the toolbar.
async fn button_places(app: &App) -> Result<Vec<(i32, i32)>> {
    app.page.wait_for_layout().await?;
    let script = "return [...document.querySelectorAll('.sheet-bar button')]
        .map((it) => it.getBoundingClientRect())
        .map((it) => [Math.round(it.left), Math.round(it.width)])";
    app.page.read(script).await
}

#[tokio::test]
async fn no_button_moves_and_undo_names_what_it_takes_back() -> Result {
    for (locale, undo_restart) in [("en", "Undo restart"), ("zh", "撤销重启")] {
        let app = App::open(Size::DESKTOP, &format!("?locale={locale}&nodes=3&depth=etcd")).await?;
        let places = button_places(&app).await?;
        for (button, successor) in [("isolate", "reconnect"), ("crash", "restart")] {
            app.click(button).await?;
            app.until(|view| view.has(successor)).await?;
            assert_eq!(button_places(&app).await?, places, "{locale}: {button}");
        }
        app.click("restart").await?;
        app.wait_for_text("undo", undo_restart).await?;
        app.click("undo").await?;
        app.until(|view| view.has("restart")).await?;
        assert_eq!(button_places(&app).await?, places, "{locale}");
        app.click("offer").await?;
        app.until(|view| view.has("crash")).await?;
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn another_size_and_starting_over_keep_the_view_also_after_a_reload() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.choose("nodes", "5").await?;
    let opening = app.until(|view| view.lanes.len() == 5).await?;
    app.click("crash").await?;
    app.until(|view| view.position() > opening.position()).await?;
    app.page.until("sessionStorage.getItem('raftglass.here.1')").await?;
    app.page.reload().await?;
    app.wait_for_notice("restored").await?;
    app.click("menu").await?;
    app.click("fresh").await?;
    app.until(|view| view.position() == opening.position() && view.lanes == opening.lanes).await?;
    app.wait_for_label(".logs", "unstable none").await?;
    app.finish().await
}

#[tokio::test]
async fn a_message_is_delayed_duplicated_and_dropped_beside_its_marker() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("p").await?;
    app.keys_until("ArrowRight", |view| view.headline_contains("sends x=1")).await?;
    app.click_css(".message-marker[title^='MsgApp ']").await?;
    app.until(|view| view.has("drop-here")).await?;
    app.expect_accessible().await?;
    for (button, result) in
        [("delay-here", "delayed"), ("duplicate-here", "duplicated"), ("drop-here", "lost")]
    {
        app.click(button).await?;
        app.wait_for_label(".message-label", result).await?;
    }
    app.finish().await
}

#[tokio::test]
async fn a_key_plays_a_step_makes_actions_wait_and_a_number_goes_to_its_step() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    app.keys("p").await?;
    app.page.wait_for_element("[data-name=play][aria-label=Pause]").await?;
    app.keys("ArrowLeft").await?;
    app.wait_for_text("actions-wait", "Paused: press").await?;
    app.click("position").await?;
    app.page.fill("[data-name=step-number]", "12x").await?;
    app.keys("Enter").await?;
    app.wait_for_notice("has no step “12x”").await?;
    app.expect_accessible().await?;
    app.keys("Backspace Enter").await?;
    app.until(|view| view.position() == 12).await?;
    app.finish().await
}

/// Forty writes, of which 32 are answered in the last step.
const FORTY_WRITES: &str = "cluster nodes=3 seed=1\nrun 1415ms\ncrash 2\nrepeat 40 put 3 x={n}
run 168ms\nrestart 2\nrun until answered(40)";

#[tokio::test]
async fn after_forty_writes_the_narration_leaves_room_for_share() -> Result {
    let is_uncovered = |name: &str| {
        format!(
            "(() => {{ const it = document.querySelector('[data-name={name}]');
            it.scrollIntoView({{ block: 'nearest' }});
            const {{ x, y, width, height }} = it.getBoundingClientRect();
            return it.contains(document.elementFromPoint(x + width / 2, y + height / 2)); }})()"
        )
    };
    // The last size is a laptop at 200% zoom.
    let sizes =
        [(Size::new(1366, 768), "en"), (Size::new(1280, 585), "zh"), (Size::new(683, 384), "zh")];
    for (size, locale) in sizes {
        let app = App::open(size, &format!("?depth=etcd&locale={locale}")).await?;
        app.drop_files(&[("writes.raft", FORTY_WRITES)]).await?;
        app.page.until("document.querySelector('.script-text')?.value").await?;
        app.click("open-script").await?;
        app.until(|view| view.headline_contains("x=40")).await?;
        app.click_css("[data-name=more-of-step] summary").await?;
        app.page.until(&is_uncovered("play")).await?;
        app.expect_accessible().await?;
        if !app.view().await?.has("share") {
            app.click("menu").await?;
        }
        app.click("share").await?;
        app.page.wait_for_element("[data-name=share-note]").await?;
        app.page.until(&is_uncovered("share-note")).await?;
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_phone_shows_five_lanes_and_heal_after_a_partition() -> Result {
    let app = App::open(Size::new(390, 664), "?nodes=5&depth=etcd").await?;
    let is_above_bar = |css: &str| {
        format!(
            "document.querySelector('{css}').getBoundingClientRect().bottom
             <= document.querySelector('footer.time').getBoundingClientRect().top + 1"
        )
    };
    app.click("more").await?;
    app.click_css("[data-name=node-dialog] [data-name=partition]").await?;
    app.page.wait_for_element("[data-name=divide]").await?;
    app.expect_accessible().await?;
    app.click("divide").await?;
    app.page.until("!document.querySelector('.open-panel, .logs-pane[tabindex]')").await?;
    app.page.until(&is_above_bar(".logs")).await?;
    assert_eq!(app.page.count(".log-value").await?, 20);
    app.click_css("footer [data-name=heal]").await?;
    app.until(|view| !view.has("heal")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_click_on_a_badge_changes_the_side_and_the_cut_closes_the_editor() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=5&locale=en").await?;
    app.keys("n").await?;
    app.click_css(".partition-side[data-ring-node='4']").await?;
    app.wait_for_text("divide", "cut 4 links").await?;
    app.click("divide").await?;
    app.page.until("!document.querySelector('.partition-side, .partition-editor')").await?;
    app.page.wait_for_element(".ring .side-shade").await?;
    app.finish().await
}
