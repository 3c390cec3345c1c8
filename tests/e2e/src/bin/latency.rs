//! Measures the time from a key or a click to the next paint, on a processor that is four times
//! slower. `cargo xtask bench` runs it. Given the directory of another built site, it measures
//! stepping and seeking there too.

#![forbid(unsafe_code)]

use std::{env, path::Path};

use e2e::{Page, Result, Site, Size};
use serde_json::{Value, json};

/// A script with seven nodes, long logs and forty messages in flight.
const BUSY: &str = include_str!("busy.raft");

/// The minimum number of steps in the long run.
const LONG_STEPS: usize = 100_000;

/// Defines `measure(act, isDone)`. It returns the longest time in ms for which `act` keeps the page
/// from painting until `isDone` holds, and the time until then.
const HELPERS: &str = "
  const find = (css) => document.querySelector(css);
  const painted = () => new Promise((done) => requestAnimationFrame(() => {
    const channel = new MessageChannel();
    channel.port1.onmessage = done;
    channel.port2.postMessage(0);
  }));
  const measure = async (act, isDone = () => true) => {
    do await painted(); while (!find('[data-name=play][aria-label=Play]'));
    // Transitions of the previous redraw would count as this interaction's work.
    await new Promise((done) => setTimeout(done, 400));
    await painted();
    const start = performance.now();
    let [last, longest] = [start, 0];
    act();
    do {
      await painted();
      longest = Math.max(longest, performance.now() - last);
      last = performance.now();
    } while (!isDone());
    return [longest, last - start];
  };
  const send = (target, Type, type, init) => target.dispatchEvent(new Type(type, { bubbles: true, ...init }));
  const press = (key) => send(find('.raftglass'), KeyboardEvent, 'keydown', { key });
  const seek = (round) => {
    const fraction = (round * 0.37 + 0.2) % 1;
    const timeline = find('.timeline'), box = timeline.getBoundingClientRect();
    const place = { clientX: box.left + 40 + (box.width - 60) * fraction, clientY: box.top + 9 };
    send(timeline, PointerEvent, 'pointerdown', { ...place, pointerId: 1, buttons: 1 });
  };";

/// Something that a user does, as the body of a function of `round` that returns a measurement.
struct Interaction {
    name: &'static str,
    rounds: usize,
    script: &'static str,
}

/// The interactions that every release has. They start from the same positions on every site.
const MOVES: [Interaction; 4] = [
    Interaction {
        name: "step back",
        rounds: 15,
        script: "seek(round); return measure(() => press('ArrowLeft'))",
    },
    Interaction {
        name: "step forward",
        rounds: 15,
        script: "seek(round); return measure(() => press('ArrowRight'))",
    },
    Interaction {
        name: "step past the end",
        rounds: 3,
        script: "press('End'); return measure(() => press('ArrowRight'))",
    },
    Interaction {
        name: "seek",
        rounds: 11,
        script: "return measure(() => seek(round))",
    },
];

const QUESTIONS: [Interaction; 2] = [
    Interaction {
        name: "why",
        rounds: 11,
        script: "const values = document.querySelectorAll('[data-why]');
          const ask = () => send(values[(round * 7) % values.length], MouseEvent, 'click');
          return measure(ask, () => find('[data-name=why]') && !find('[data-name=why-progress]'))",
    },
    Interaction {
        name: "search",
        rounds: 3,
        script: "await measure(() => press('/'));
          const field = find('[data-name=search]');
          field.value = ['maybeAppend', 'send n3 MsgApp', 'readyc'][round];
          const end = performance.now() + 2_000;
          const isDone = () => performance.now() > end || !find('[data-name=search-results]').textContent.includes('+');
          return measure(() => send(field, Event, 'input'), isDone)",
    },
];

#[tokio::main]
async fn main() -> Result {
    let baseline = match env::args_os().nth(1) {
        Some(directory) => Some(Site::built(Path::new(&directory), "/").await?),
        None => None,
    };
    let current = Site::dist("/").await?;
    println!("from key or click to paint, processor 1/4, ms: median, worst; worst until complete");
    for (run, script, steps) in [("busy", BUSY, 0), ("long", &long_script(), LONG_STEPS)] {
        if let Some(baseline) = &baseline {
            let page = open(baseline, script, steps).await?;
            report(&page, &format!("{run} run, baseline"), &MOVES).await?;
            page.close().await?;
        }
        let page = open(&current, script, steps).await?;
        report(&page, &format!("{run} run"), &MOVES).await?;
        report(&page, &format!("{run} run"), &QUESTIONS).await?;
        page.close().await?;
    }
    Ok(())
}

/// Returns a script in which seven nodes get one proposal per second.
fn long_script() -> String {
    let start = "cluster nodes=7 seed=4\ncampaign 1\nrun until leader == 1\n";
    let proposals = (0..200).map(|number| format!("propose 1 x={number}\nrun 1s\n"));
    format!("{start}{}", String::from_iter(proposals))
}

/// Opens a script that has at least `steps` steps at its end, and slows down the processor.
async fn open(site: &Site, script: &str, steps: usize) -> Result<Page> {
    let page = Page::open(Size::DESKTOP).await?;
    page.add_init_script("localStorage.clear()").await?;
    page.visit(&site.url("?locale=en&depth=etcd")).await?;
    page.keys("o").await?;
    let text = Value::from(script);
    page.js(&format!(
        "{HELPERS} const field = find('[data-name=script-text]');
         field.value = {text}; send(field, Event, 'input')"
    ))
    .await?;
    page.click("[data-name=open-script]").await?;
    page.wait_for_lanes(7).await?;
    page.keys("End").await?;
    page.until(&format!(
        "document.querySelector('.timeline').ariaValueNow > {steps}"
    ))
    .await?;
    page.emulate("setCPUThrottlingRate", json!({ "rate": 4 }))
        .await?;
    Ok(page)
}

async fn report(page: &Page, title: &str, interactions: &[Interaction]) -> Result {
    for Interaction {
        name,
        rounds,
        script,
    } in interactions
    {
        let (mut pauses, mut complete) = (Vec::new(), 0.0_f64);
        for round in 0..*rounds {
            let body = format!("{HELPERS} const round = {round}; {script}");
            let (pause, total): (f64, f64) = page.read(&body).await?;
            pauses.push(pause);
            complete = complete.max(total);
        }
        pauses.sort_by(f64::total_cmp);
        let (median, worst) = (pauses[rounds / 2], pauses[rounds - 1]);
        println!("  {title}, {name}: {median:.0}, {worst:.0}; {complete:.0}");
    }
    Ok(())
}
