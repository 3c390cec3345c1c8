//! Measures the built web app: frame times during playback, and first visits and figures over a
//! slow network. `cargo xtask bench` runs it. Given the directory of another built site, it
//! compares the frame times of the two sites instead.

#![forbid(unsafe_code)]

use std::{env, path::Path};

use e2e::{Page, Result, Site, Size, dist_dir, figure};
use serde_json::{Value, json};

/// A script with seven nodes, long logs and forty messages in flight.
const BUSY: &str = include_str!("busy.raft");

/// The "Fast 3G" preset of browser developer tools: bytes per second down and up, and latency in
/// ms.
const FAST_3G: [u32; 3] = [200_000, 93_750, 150];

/// Measures for six seconds how long each animation frame occupies the main thread, from its first
/// callback to the next task. Returns the median, p99 and mean in ms, and the frames per second.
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
  const mean = took.reduce((sum, ms) => sum + ms) / took.length;
  return [took[took.length >> 1], took[Math.floor(took.length * 0.99)], mean, took.length / 6];";

/// Records when the poster and the logs first appear. Runs before any script of the page.
const RECORD_LOAD_TIMES: &str = "const look = () => {
  const root = document.querySelector('raft-glass')?.shadowRoot ?? document;
  const poster = root.querySelector('.boot img, .raftglass-poster img');
  if (poster?.complete && poster.naturalWidth) window.posterAt ??= performance.now();
  if (root.querySelector('.logs .lane, .figure.is-live')) window.readyAt ??= performance.now();
  if (!window.readyAt) setTimeout(look, 10);
};
look();";

/// The options of a figure with the most stops that one can have.
const LONG_FIGURE: &str = "scenario=figure-7&depth=etcd&figure=0..586";

/// The values of the `depth` option: the etcd view and the Paper view.
const VIEWS: [&str; 2] = ["etcd", "paper"];

/// The factors by which the processor is slowed down: not at all, and to that of a cheap phone.
const RATES: [u32; 2] = [1, 4];

/// How often a comparison measures each site in each view. It is odd, so there is a middle value.
const ROUNDS: usize = 5;

/// The cost of animation frames during one measurement. Times are in ms.
#[derive(Clone, Copy, Debug)]
struct Frames {
    median: f64,
    p99: f64,
    /// Most frames only move messages, so the mean reflects the cost of rendering better than the
    /// median.
    mean: f64,
    per_second: f64,
}

#[tokio::main]
async fn main() -> Result {
    if let Some(baseline) = env::args_os().nth(1) {
        return compare_frames(Path::new(&baseline)).await;
    }
    let site = Site::dist("/").await?;
    println!("frames while time runs, ms: median, p99; frames per second");
    for view in VIEWS {
        for rate in RATES {
            let frames = measure_frames(&site, view, rate).await?;
            println!(
                "  {view} view, processor 1/{rate}: {:.1}, {:.1}; {:.0}",
                frames.median, frames.p99, frames.per_second
            );
        }
    }
    measure_first_visits().await?;
    measure_figures().await
}

/// Measures the site in `baseline` and the current site alternately, so that a change in the load
/// of the machine affects both. Prints the middle value of all rounds for each figure, at full
/// speed and on a slow processor.
async fn compare_frames(baseline: &Path) -> Result {
    let sites = [Site::built(baseline, "/").await?, Site::dist("/").await?];
    println!("frames while time runs, middle of {ROUNDS} rounds: baseline, current, change");
    for (view, rate) in RATES.into_iter().flat_map(|rate| VIEWS.map(|view| (view, rate))) {
        let mut rounds = [Vec::new(), Vec::new()];
        for round in 0..ROUNDS {
            // The sites take turns at going first.
            for at in [round % 2, 1 - round % 2] {
                rounds[at].push(measure_frames(&sites[at], view, rate).await?);
            }
        }
        let print = |name: &str, figure: fn(&Frames) -> f64| {
            let [old, new] = rounds.each_ref().map(|frames| middle(frames, figure));
            let change = (new / old - 1.0) * 100.0;
            println!(
                "  {view} view, processor 1/{rate}, {name}: {old:.2}, {new:.2}, {change:+.0}%"
            );
        };
        print("median ms", |frames| frames.median);
        print("mean ms", |frames| frames.mean);
        print("p99 ms", |frames| frames.p99);
        print("frames per second", |frames| frames.per_second);
    }
    Ok(())
}

/// Returns the median of one figure over several measurements.
fn middle(rounds: &[Frames], figure: fn(&Frames) -> f64) -> f64 {
    let mut values: Vec<f64> = rounds.iter().map(figure).collect();
    values.sort_by(f64::total_cmp);
    values[values.len() / 2]
}

/// Plays the busy scenario in a view, on a processor that is `rate` times slower.
async fn measure_frames(site: &Site, view: &str, rate: u32) -> Result<Frames> {
    let page = Page::open_fresh(Size::DESKTOP).await?;
    page.visit(&site.url(&format!("?locale=en&nodes=3&depth={view}"))).await?;
    play_busy_scenario(&page).await?;
    slow_down(&page, rate).await?;
    let [median, p99, mean, per_second] = numbers(page.js(MEASURE_FRAMES).await?);
    page.close().await?;
    Ok(Frames { median, p99, mean, per_second })
}

/// Prints how long first visits take over a slow network.
async fn measure_first_visits() -> Result {
    let site = Site::compressed(&dist_dir()).await?;
    println!("first visits over fast 3G, processor 1/4, ms: something to look at, ready");
    for query in [
        "?locale=en",
        "?locale=en&lesson=07",
        "?locale=en&scenario=figure-7",
        "embed.html?lesson=07",
    ] {
        let [poster, ready] = visit_slowly(&site.url(query)).await?;
        println!("  {query}: {poster:.0}, {ready:.0}");
    }
    Ok(())
}

/// Prints what a short and a long figure cost their author and their readers.
async fn measure_figures() -> Result {
    let app = Site::compressed(&dist_dir()).await?;
    println!("figures, ms: download; on fast 3G with processor 1/4: the file, the embed is ready");
    for options in [figure::REPAIR, LONG_FIGURE] {
        let page = figure::open(&app, options).await?;
        let timed = format!(
            "const start = performance.now();
             const file = await {};
             const ms = performance.now() - start;
             const packed = new Blob([file]).stream().pipeThrough(new CompressionStream('gzip'));
             return [file, ms, (await new Response(packed).blob()).size];",
            figure::EXPORT
        );
        let (file, download, bytes): (String, f64, u64) = page.read(&timed).await?;
        page.close().await?;
        let host = Site::compressed(&figure::save("bench", &file)?).await?;
        let [_, of_file] = visit_slowly(&host.url("figure.html")).await?;
        let [_, of_embed] = visit_slowly(&app.url(&format!("embed.html?{options}"))).await?;
        let stops = file.matches("<li ").count();
        println!(
            "  {stops} stops, {bytes} bytes with gzip: {download:.0}; {of_file:.0}, {of_embed:.0}"
        );
    }
    Ok(())
}

/// Returns the times in ms at which a page has a poster and is ready, on a slow network and
/// processor.
async fn visit_slowly(url: &str) -> Result<[f64; 2]> {
    let page = Page::open_fresh(Size::DESKTOP).await?;
    page.cdp("Network.enable", json!({})).await?;
    let [down, up, latency] = FAST_3G;
    let network = json!({ "offline": false, "latency": latency, "downloadThroughput": down, "uploadThroughput": up });
    page.cdp("Network.emulateNetworkConditions", network).await?;
    slow_down(&page, 4).await?;
    page.add_init_script(RECORD_LOAD_TIMES).await?;
    page.goto(url).await?;
    page.until("window.readyAt").await?;
    let times = numbers(page.js("return [window.posterAt, readyAt]").await?);
    page.close().await?;
    Ok(times)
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
    page.wait_for_lanes(7).await?;
    page.keys("End").await?;
    // The timeline shows that time runs, because a baseline draws its messages with other markup.
    let step = "document.querySelector('.timeline').ariaValueNow";
    page.until(&format!("{step} == document.querySelector('.timeline').ariaValueMax")).await?;
    let end: String = page.read(&format!("return {step}")).await?;
    page.click("[data-name=play]").await?;
    page.until(&format!("{step} > {end}")).await.map(drop)
}

/// Slows down the processor for this page by a factor.
async fn slow_down(page: &Page, rate: u32) -> Result {
    page.emulate("setCPUThrottlingRate", json!({ "rate": rate })).await
}

/// Converts a JSON array to numbers. A missing item becomes NaN.
fn numbers<const N: usize>(list: Value) -> [f64; N] {
    std::array::from_fn(|at| list[at].as_f64().unwrap_or(f64::NAN))
}
