//! Measures five nodes under steady writes, at full speed: *Skip 10 s*, and how the costs grow in
//! ten minutes of virtual time.

use super::{HELPERS, metrics_ms, open};
use e2e::{Page, Result, Site};

/// Defines `skip()`, which returns the real time of *Skip 10 s* in ms.
const SKIP: &str = "
    const skip = async () => {
      const [start, step] = [performance.now(), find('.timeline').ariaValueNow];
      find('[data-name=skip-ahead]').click();
      do await painted();
      while (find('.timeline').ariaValueNow === step || find('[data-name=skip-ahead]').textContent.includes('%'));
      return performance.now() - start;
    };";

/// Keeps the memory of the WebAssembly module in `moduleMemory`. Runs before the page's scripts.
pub(super) const KEEP_MEMORY: &str = "
    for (const name of ['instantiate', 'instantiateStreaming']) {
      const original = WebAssembly[name];
      WebAssembly[name] = async (...values) => {
        const result = await original(...values);
        const exported = Object.values((result.instance ?? result).exports);
        window.moduleMemory ??= exported.find((it) => it instanceof WebAssembly.Memory);
        return result;
      };
    }";

const FRAMES: u32 = 300;
const KEYS: u32 = 10;

pub(super) async fn report(site: &Site) -> Result {
    let script =
        |rate| format!("cluster nodes=5 seed=1\ncampaign 1\nrun 500ms\nload {rate}/s\nrun 1s");
    println!("five nodes under steady writes");
    let page = open(site, &script(50), 0).await?;
    println!("  Skip 10 s at 50/s, mean of 3: {:.0} ms", skip(&page, 3).await? / 3.0);
    page.close().await?;

    println!(
        "  at 10/s: real time so far, memory of the module; processor time of a frame, of a key"
    );
    let page = open(site, &script(10), 0).await?;
    page.emulate_media(&[("prefers-reduced-motion", "no-preference")]).await?;
    let (mut done, mut total_ms) = (0, 0.0);
    for seconds in [10, 60, 600] {
        total_ms += skip(&page, (seconds - done) / 10).await?;
        done = seconds;
        let megabytes: f64 = page.read("return moduleMemory.buffer.byteLength / 1e6").await?;
        let frames = format!(
            "find('[data-name=play]').click();
            for (let frame = 0; frame < {FRAMES}; frame++) await new Promise(requestAnimationFrame);
            find('[data-name=play]').click()"
        );
        let frame_ms = processor_ms(&page, &frames).await? / f64::from(FRAMES);
        let keys = format!(
            "for (let key = 0; key < {KEYS}; key++) {{ press('ArrowLeft'); await settle(); }}"
        );
        let key_ms = processor_ms(&page, &keys).await? / f64::from(KEYS);
        println!(
            "    after {seconds} s: {total_ms:.0} ms, {megabytes:.0} MB; {frame_ms:.2} ms, {key_ms:.0} ms"
        );
    }
    page.close().await
}

async fn skip(page: &Page, times: u32) -> Result<f64> {
    let mut total_ms = 0.0;
    for _ in 0..times {
        total_ms += page.read::<f64>(&format!("{HELPERS} {SKIP} return skip()")).await?;
    }
    Ok(total_ms)
}

async fn processor_ms(page: &Page, script: &str) -> Result<f64> {
    let before = metrics_ms(page, &["ThreadTime"]).await?;
    page.js(&format!("{HELPERS} {script}")).await?;
    Ok(metrics_ms(page, &["ThreadTime"]).await? - before)
}
