//! Tests the drawing of the network: its clicks, its motion and its places.

use crate::app::App;
use e2e::{Result, Size};
use serde_json::json;

const LAPTOP: Size = Size::new(1366, 768);

/// Defines `painted()`, which returns the places of the canvas's pixels that have the colour of the
/// first term, in CSS pixels.
const PAINTED: &str = "window.painted = () => {
    const canvas = document.querySelector('.ring canvas');
    if (!canvas?.width) return [];
    // The browser warns if the page's own canvas is read repeatedly.
    const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext('2d');
    copy.drawImage(canvas, 0, 0);
    const { data, width } = copy.getImageData(0, 0, canvas.width, canvas.height);
    const { left, top } = canvas.getBoundingClientRect();
    const places = [];
    for (let at = 0; at < data.length; at += 4) {
      const isBlue = data[at] === 0x2d && data[at + 2] === 0xcb && data[at + 3] === 255;
      if (isBlue) places.push([left + (at / 4) % width, top + Math.floor(at / 4 / width)]);
    }
    return places;
  }";

/// Clicks a point of the window with the mouse.
async fn click_at(app: &App, [x, y]: [f64; 2]) -> Result {
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        app.page.cdp("Input.dispatchMouseEvent", event).await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_click_on_a_link_cuts_and_slows_one_direction() -> Result {
    let app = App::open(LAPTOP, "?nodes=3&depth=etcd&tab=network").await?;
    app.page.wait_for_layout().await?;
    app.click_css("[data-link='1-2']").await?;
    app.click("cut-2-1").await?;
    app.page.wait_for_element("[data-link='1-2'] .cross__disc").await?;
    app.page.fill("[data-name=set-delay-1-2]", "3oo").await?;
    app.keys("Enter").await?;
    app.wait_for_notice("3oo").await?;
    app.page.fill("[data-name=set-delay-1-2]", "300").await?;
    app.keys("Enter").await?;
    app.wait_for_label(".ring", "300 ms").await?;
    app.expect_accessible().await?;
    app.click("link-all").await?;
    app.page.fill("[data-name=set-loss]", "20").await?;
    app.keys("Enter").await?;
    app.wait_for_label(".ring", "20% loss").await?;
    app.click("more").await?;
    app.page.fill("[data-name^=set-fsync-]", "300").await?;
    app.keys("Enter").await?;
    app.wait_for_text("headline", "300").await?;
    app.finish().await
}

#[tokio::test]
async fn a_chip_moves_during_playback_and_a_click_on_it_pauses() -> Result {
    let script =
        "cluster nodes=2 delay=400ms election=30\ncampaign 1\nrun 3s\npropose 1 x=1\nrun 150ms";
    let app = App::open_page(LAPTOP, "?locale=en&depth=etcd&theme=light").await?;
    app.page.wait_for_lanes(3).await?;
    app.drop_files(&[("slow.raft", script)]).await?;
    app.page.until("document.querySelector('.script-text')?.value").await?;
    app.click("open-script").await?;
    app.wait_for_label(".message-chip", "x=1").await?;
    let centre = "const { x, y, width, height } = document.querySelector('.message-chip.term-1').getBoundingClientRect();
        return [x + width / 2, y + height / 2]";
    let [start, y]: [f64; 2] = app.page.read(centre).await?;
    app.page.js(PAINTED).await?;
    app.keys("- - Space").await?;
    // The tip of the arrow is the last painted point, and the chip is about 35 px behind it.
    let tip = "Math.max(...painted().map(([x]) => x))";
    app.page.until(&format!("{tip} > {start} + 42")).await?;
    let tip: f64 = app.page.read(&format!("return {tip}")).await?;
    click_at(&app, [tip - 28.0, y]).await?;
    app.wait_for_text("inspector", "MsgApp n1 → n2").await?;
    app.page
        .until("!document.querySelector('.ring canvas') && document.querySelector('.chip__halo')")
        .await?;
    app.click("drop").await?;
    app.wait_for_label(".message-chip", "lost").await?;
    app.finish().await
}

#[tokio::test]
async fn a_presentation_remembers_the_network_and_draws_it_once_in_large_type() -> Result {
    let app = App::open(Size::PROJECTOR, "?nodes=5&depth=etcd&present").await?;
    assert_eq!(app.page.count(".ring").await?, 0);
    app.keys("0").await?;
    app.page.wait_for_element(".is-beside-logs .ring").await?;
    app.page.reload().await?;
    app.page.wait_for_element(".is-beside-logs .ring").await?;
    app.keys("n").await?;
    app.page.wait_for_element(".partition-side").await?;
    assert_eq!(app.page.count(".ring").await?, 1);
    let smallest = "Math.min(...[...document.querySelectorAll('.ring text')]
        .map((it) => parseFloat(getComputedStyle(it).fontSize) * it.getScreenCTM().a))";
    app.page.expect(&format!("{smallest} > 17.9"), true).await?;
    app.expect_accessible().await?;
    app.keys("Escape 0").await?;
    app.page.until("!document.querySelector('.ring')").await?;
    app.finish().await
}

#[tokio::test]
async fn a_card_of_the_lesson_on_elections_shows_the_network_diagram() -> Result {
    let app = App::open(LAPTOP, "?lesson=02-an-election&mark=asks").await?;
    app.wait_for_label(".logs-pane .message-chip", "vote?").await?;
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn the_network_diagram_plays_a_split_vote_and_tells_screen_readers_the_votes() -> Result {
    let app = App::open(LAPTOP, "?nodes=3&diagram=network").await?;
    app.click("cause-split-vote").await?;
    app.wait_for_text("headline", "Split vote").await?;
    app.page.wait_for_element(".ring [role=option][aria-label*='1 vote, needs 2']").await?;
    app.expect_accessible().await?;
    app.finish().await
}
