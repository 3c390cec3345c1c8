//! Measures the main thread's processor time for a step in the busy run, at full speed and with
//! motion on. Unlike a wall time, it hardly depends on the load of the machine.

use e2e::{Page, Result, Site};

use super::{BUSY, HELPERS, metrics_ms, open};

/// The number of steps in each direction. They are the last steps of the run, which the keyboard
/// reaches on every site, whereas a click on the timeline depends on the site's layout.
const STEPS: u32 = 15;

/// The name of each direction with its key. The steps forward retrace the steps back.
const DIRECTIONS: [(&str, &str); 2] = [("step back", "ArrowLeft"), ("step forward", "ArrowRight")];

/// Waits until a step and its transitions have ended. Unlike `settle`, it requests no frames, whose
/// cost would count as that of the step.
const WAIT: &str = "
  const sleep = (ms) => new Promise((done) => setTimeout(done, ms));
  do await sleep(100); while (!isPaused());
  await sleep(400);";

/// Prints the mean time of a step on each site. If there is a baseline, which comes second, also
/// prints the current time as a share of it.
pub(super) async fn report(sites: &[(&str, Site)]) -> Result {
    let mut pages = Vec::new();
    for (_, site) in sites {
        let page = open(site, BUSY, 0).await?;
        page.emulate_media(&[("prefers-reduced-motion", "no-preference")]).await?;
        page.js(&format!("{HELPERS} {WAIT}")).await?;
        pages.push(page);
    }
    println!("processor time of the main thread, busy run, mean ms of {STEPS} steps");
    for (direction, key) in DIRECTIONS {
        let means = mean_times(&pages, key).await?;
        for ((site, _), mean) in sites.iter().zip(&means) {
            println!("  {direction}, {site}: {mean:.0}");
        }
        if let [current, baseline] = means[..] {
            println!("  {direction}, current / baseline: {:.0}%", current / baseline * 100.0);
        }
    }
    for page in pages {
        page.close().await?;
    }
    Ok(())
}

/// Returns the mean time of [`STEPS`] presses of a key on each page. The pages take turns, so that
/// a change in the speed of the machine affects all alike.
async fn mean_times(pages: &[Page], key: &str) -> Result<Vec<f64>> {
    let mut means = vec![0.0; pages.len()];
    for _ in 0..STEPS {
        for (page, mean) in pages.iter().zip(&mut means) {
            *mean += time_step(page, key).await? / f64::from(STEPS);
        }
    }
    Ok(means)
}

/// Returns the processor time of one step in ms. Fails if the key does not move the run.
async fn time_step(page: &Page, key: &str) -> Result<f64> {
    let script = format!(
        "{HELPERS} const start = find('.timeline').ariaValueNow;
         press('{key}'); {WAIT}
         if (find('.timeline').ariaValueNow === start) throw new Error(`{key} stays at ${{start}}`);"
    );
    let before = metrics_ms(page, &["ThreadTime"]).await?;
    page.js(&script).await?;
    Ok(metrics_ms(page, &["ThreadTime"]).await? - before)
}
