//! Measures the built web app: frame times during playback, and first visits over a slow network.
//! `cargo xtask bench` runs it.

#![forbid(unsafe_code)]

use e2e::{Page, Result, Site, Size};
use serde_json::{Value, json};

/// A script with seven nodes, long logs and forty messages in flight.
const BUSY: &str = include_str!("busy.raft");

/// The "Fast 3G" preset of browser developer tools: bytes per second down and up, and latency in
/// ms.
const FAST_3G: [u32; 3] = [200_000, 93_750, 150];

/// Measures for six seconds how long each animation frame occupies the main thread, from its first
/// callback to the next task. Returns the median and p99 in ms, and the frames per second.
const MEASURE_FRAMES: &str = "
  const took = [];
  const channel = new MessageChannel();
  let began = 0;
  channel.port1.onmessage = () => took.push(performance.now() - began);
  const end = performance.now() + 6_000;
  await new Promise((done) => requestAnimationFrame(function frame() {
    if (performance.now() > end) return setTimeout(done, 50);
    requestAnimationFrame(frame);
    began = performance.now();
    channel.port2.postMessage(0);
  }));
  took.sort((a, b) => a - b);
  return [took[took.length >> 1], took[Math.floor(took.length * 0.99)], took.length / 6];";

/// Records when the poster and the logs first appear. Runs before any script of the page.
const RECORD_LOAD_TIMES: &str = "const look = () => {
  const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
  const poster = root.querySelector('.boot img, .raftglass-poster img');
  if (poster?.complete && poster.naturalWidth) window.posterAt ??= performance.now();
  if (root.querySelector('.lane')) window.readyAt ??= performance.now();
  if (!window.readyAt) setTimeout(look, 10);
};
look();";

#[tokio::main]
async fn main() -> Result {
    let site = Site::compressed().await?;
    println!("frames while time runs, ms: median, p99; frames per second");
    for rate in [1, 4] {
        let page = Page::open(Size::DESKTOP).await?;
        page.visit(&site.url("?locale=en&nodes=7")).await?;
        play_busy_scenario(&page).await?;
        slow_down(&page, rate).await?;
        let [median, p99, frame_rate] = numbers(page.js(MEASURE_FRAMES).await?);
        println!("  processor 1/{rate}: {median:.1}, {p99:.1}; {frame_rate:.0}");
        page.close().await?;
    }
    println!("first visits over fast 3G, processor 1/4, ms: something to look at, ready");
    for query in [
        "?locale=en",
        "?locale=en&lesson=07",
        "?locale=en&scenario=figure-7",
        "embed.html?lesson=07",
    ] {
        let page = Page::open(Size::DESKTOP).await?;
        page.cdp("Network.enable", json!({})).await?;
        let [down, up, latency] = FAST_3G;
        let network = json!({ "offline": false, "latency": latency, "downloadThroughput": down, "uploadThroughput": up });
        page.cdp("Network.emulateNetworkConditions", network)
            .await?;
        slow_down(&page, 4).await?;
        page.add_init_script(RECORD_LOAD_TIMES).await?;
        page.goto(&site.url(query)).await?;
        page.until("window.readyAt").await?;
        let [poster, ready] = numbers(page.js("return [window.posterAt, readyAt]").await?);
        println!("  {query}: {poster:.0}, {ready:.0}");
        page.close().await?;
    }
    Ok(())
}

/// Opens the busy scenario and starts playback.
async fn play_busy_scenario(page: &Page) -> Result {
    page.keys("o").await?;
    let text = Value::from(BUSY);
    page.js(&format!(
        "const t = document.querySelector('[data-name=script-text]'); t.value = {text}; t.dispatchEvent(new Event('input', {{ bubbles: true }}))"
    ))
    .await?;
    page.click("[data-name=open-script]").await?;
    // Fail if the scenario did not open.
    page.until("document.querySelectorAll('.message-marker').length >= 12")
        .await?;
    page.keys("End").await?;
    page.click("[data-name=play]").await
}

/// Slows down the processor for this page by a factor.
async fn slow_down(page: &Page, rate: u32) -> Result {
    page.emulate("setCPUThrottlingRate", json!({ "rate": rate }))
        .await
}

/// Converts a JSON array to numbers. A missing item becomes NaN.
fn numbers<const N: usize>(list: Value) -> [f64; N] {
    std::array::from_fn(|at| list[at].as_f64().unwrap_or(f64::NAN))
}
