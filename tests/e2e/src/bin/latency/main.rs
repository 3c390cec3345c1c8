//! Measures the time from a key or a click to the paints that follow, on a processor that is four
//! times slower. `cargo xtask bench` runs it. Given the directory of another built site, it
//! measures stepping and seeking there too, alternating between the two sites.
//!
//! It first measures the processor time of a step. With `--processor-time`, it stops after that.
//! With `--load`, it measures only a cluster under steady writes, and with `--keys` only
//! several keys in a row.

#![forbid(unsafe_code)]

mod load;
mod processor_time;

use std::{env, path::Path};

use e2e::{Page, Result, Site, Size};
use serde_json::{Value, json};

/// A script with seven nodes, long logs and forty messages in flight.
const BUSY: &str = include_str!("../busy.raft");

/// The minimum number of steps in the long run.
const LONG_STEPS: usize = 100_000;

/// Defines `measure(act, isDone)`. It returns three times in ms: until the first paint of a change
/// that `act` causes, until the last one, and the longest time without a frame until `isDone`.
const HELPERS: &str = "
  const find = (css) => document.querySelector(css);
  // A resize observer runs after all animation callbacks of its frame, and the task after the
  // paint has to overtake the timer with which Yew continues.
  const painted = () => new Promise((done) => new ResizeObserver((_, observer) => {
    observer.disconnect();
    scheduler.postTask(() => done(performance.now()), { priority: 'user-blocking' });
  }).observe(document.body));
  const isPaused = () => find('[data-name=play][aria-label=Play]');
  const settle = async () => {
    do await painted(); while (!isPaused());
    // Transitions belong to the interaction that started them.
    await new Promise((done) => setTimeout(done, 400));
    await painted();
  };
  const measure = async (act, isDone = () => true) => {
    // Yew yields after 16 ms of work, so the next frame does not always show a change.
    const paints = [];
    const isVisible = ({ target }) => !(target.closest ? target : target.parentElement)?.closest('.hidden');
    const observer = new MutationObserver((changes) => changes.some(isVisible) && paints.push(painted()));
    observer.observe(document.body, { subtree: true, childList: true, attributes: true, characterData: true });
    const start = performance.now();
    let [last, longest, isMeasuring] = [start, 0, true];
    act();
    const pauses = (async () => {
      while (isMeasuring) {
        const now = await painted();
        [last, longest] = [now, Math.max(longest, now - last)];
      }
    })();
    do await painted(); while (!isDone());
    await settle();
    observer.disconnect();
    isMeasuring = false;
    await pauses;
    return [(await paints[0] ?? start) - start, (await paints.at(-1) ?? start) - start, longest];
  };
  const send = (target, Type, type, init) => target.dispatchEvent(new Type(type, { bubbles: true, ...init }));
  const press = (key) => send(find('.raftglass'), KeyboardEvent, 'keydown', { key });
  // The overview under the lanes spans the whole run, so a round always seeks to the same step.
  const seek = (round) => {
    const fraction = (round * 0.37 + 0.2) % 1;
    const timeline = find('.timeline'), box = timeline.getBoundingClientRect();
    const place = { clientX: box.left + 50 + (box.width - 70) * fraction, clientY: box.bottom - 2 };
    send(timeline, PointerEvent, 'pointerdown', { ...place, pointerType: 'mouse', pointerId: 1, buttons: 1 });
  };";

/// Something that a user does. Both scripts are bodies of functions of `round`.
struct Interaction {
    name: &'static str,
    rounds: usize,
    /// Prepares the page, and is not measured.
    setup: &'static str,
    /// Returns the result of `measure`.
    script: &'static str,
}

/// What one try of an interaction took, in ms.
struct Times {
    first_paint: f64,
    last_paint: f64,
    longest_pause: f64,
    style_and_layout: f64,
}

const BACK: Interaction = Interaction {
    name: "step back",
    rounds: 15,
    setup: "seek(round)",
    script: "return measure(() => press('ArrowLeft'))",
};

const FORWARD: Interaction = Interaction {
    name: "step forward",
    script: "return measure(() => press('ArrowRight'))",
    ..BACK
};

/// The other interactions that every release has.
const MOVES: [Interaction; 2] = [
    Interaction { name: "step past the end", rounds: 3, setup: "press('End')", ..FORWARD },
    Interaction {
        name: "seek",
        rounds: 11,
        setup: "",
        script: "return measure(() => seek(round))",
    },
];

/// A step after another one can need more of the run than a step after a seek.
const KEYS_IN_A_ROW: [Interaction; 2] = [
    Interaction {
        name: "steps in a row",
        rounds: 16,
        setup: "",
        script: "return measure(() => press(round < 6 ? 'ArrowLeft' : 'ArrowRight'))",
    },
    Interaction {
        name: "other keys",
        rounds: 6,
        setup: "",
        script: "return measure(() => press(['Home', 'End', 'p', 'c', 'z', 'z'][round]))",
    },
];

/// Selecting a call must cost no more than a step. Both need the source, which the search opens.
const IN_SOURCE: [Interaction; 2] = [
    Interaction {
        name: "step beside the source",
        rounds: 11,
        setup: "find('[data-name=search]').blur(); seek(round)",
        ..BACK
    },
    Interaction {
        name: "select a call",
        rounds: 11,
        setup: "while (!find('[data-call][aria-selected=false]')) { press('ArrowLeft'); await settle(); }",
        script: "const rows = document.querySelectorAll('[data-call][aria-selected=false]');
          return measure(() => send(rows[rows.length >> 1], MouseEvent, 'click'))",
    },
];

const QUESTIONS: [Interaction; 2] = [
    Interaction {
        name: "why",
        rounds: 11,
        setup: "",
        script: "const values = document.querySelectorAll('[data-why]');
          const ask = () => send(values[(round * 7) % values.length], MouseEvent, 'click');
          return measure(ask, () => find('[data-name=why]') && !find('[data-name=why-progress]'))",
    },
    Interaction {
        name: "search",
        rounds: 3,
        setup: "press('/')",
        script: "const field = find('[data-name=search]');
          field.value = ['maybeAppend', 'send n3 MsgApp', 'readyc'][round];
          const end = performance.now() + 2_000;
          const isDone = () => performance.now() > end || !find('[data-name=search-results]').textContent.includes('+');
          return measure(() => send(field, Event, 'input'), isDone)",
    },
];

#[tokio::main]
async fn main() -> Result {
    let (flags, directories): (Vec<_>, Vec<_>) =
        env::args_os().skip(1).partition(|argument| argument.to_string_lossy().starts_with("--"));
    let mut sites = vec![("current", Site::dist("/").await?)];
    if let Some(directory) = directories.first() {
        sites.push(("baseline", Site::built(Path::new(directory), "/").await?));
    }
    if flags == ["--load"] {
        return load::report(&sites[0].1).await;
    }
    if flags == ["--keys"] {
        return report_keys_in_a_row(&sites).await;
    }
    processor_time::report(&sites).await?;
    if flags.is_empty() {
        report_latency(&sites).await?;
        report_keys_in_a_row(&sites).await?;
        load::report(&sites[0].1).await?;
    }
    Ok(())
}

/// Prints the times to the paints of every interaction, in a busy run and in a long one.
async fn report_latency(sites: &[(&str, Site)]) -> Result {
    println!("after a key or a click, processor 1/4, median ms:");
    println!(
        "first paint, last paint, longest time without a frame; style and layout; slowest first paint"
    );
    for (run, script, steps) in [("busy", BUSY, 0), ("long", &long_script(), LONG_STEPS)] {
        println!("  {run} run");
        let mut pages = Vec::new();
        for (name, site) in sites {
            pages.push((*name, open(site, script, steps).await?));
        }
        let first_paints = report(&pages, &[BACK, FORWARD]).await?;
        let (back, forward) = first_paints.split_at(pages.len());
        for (((name, _), back), forward) in pages.iter().zip(back).zip(forward) {
            let ratio = back / forward;
            println!("    first paint back / forward, {name}: {ratio:.2}");
        }
        report(&pages, &MOVES).await?;
        // The search opens the source, whose picture can have no values to ask about.
        for question in QUESTIONS {
            report(&pages[..1], &[question]).await?;
        }
        report(&pages[..1], &IN_SOURCE).await?;
        for (_, page) in pages {
            page.close().await?;
        }
    }
    Ok(())
}

/// Prints the times of keys in a row. It opens new pages, which know nothing of the busy run yet.
async fn report_keys_in_a_row(sites: &[(&str, Site)]) -> Result {
    println!("  busy run, just opened");
    let mut pages = Vec::new();
    for (name, site) in sites {
        pages.push((*name, open(site, BUSY, 0).await?));
    }
    for interaction in KEYS_IN_A_ROW {
        report(&pages, &[interaction]).await?;
    }
    for (_, page) in pages {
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

/// Opens a script that has at least `steps` steps at its end.
async fn open(site: &Site, script: &str, steps: usize) -> Result<Page> {
    let page = Page::open_fresh(Size::DESKTOP).await?;
    page.add_init_script(load::KEEP_MEMORY).await?;
    page.visit(&site.url("?locale=en&depth=etcd")).await?;
    page.keys("o").await?;
    let text = Value::from(script);
    page.js(&format!(
        "{HELPERS} const field = find('[data-name=script-text]');
         field.value = {text}; send(field, Event, 'input')"
    ))
    .await?;
    page.click("[data-name=open-script]").await?;
    page.until("document.querySelectorAll('.lane').length >= 5").await?;
    page.keys("End").await?;
    page.until(&format!("document.querySelector('.timeline').ariaValueNow > {steps}")).await?;
    page.cdp("Performance.enable", json!({})).await?;
    Ok(page)
}

/// Tries each interaction on each page in turn, so that a change in the load of the machine affects
/// all alike. Prints a line for each of these pairs, and returns their times to the first paint.
async fn report(pages: &[(&str, Page)], interactions: &[Interaction]) -> Result<Vec<f64>> {
    let mut series = Vec::new();
    for interaction in interactions {
        series.extend(pages.iter().map(|page| (interaction, page, Vec::new())));
    }
    let rounds = interactions.iter().map(|it| it.rounds).max();
    for round in 0..rounds.unwrap_or(0) {
        for (interaction, (_, page), tries) in &mut series {
            if round < interaction.rounds {
                tries.push(measure(page, interaction, round).await?);
            }
        }
    }
    let mut first_paints = Vec::new();
    for (interaction, (site, _), tries) in series {
        let median = |figure: fn(&Times) -> f64| {
            let mut values = Vec::from_iter(tries.iter().map(figure));
            values.sort_by(f64::total_cmp);
            values[values.len() / 2]
        };
        let first_paint = median(|it| it.first_paint);
        println!(
            "    {}, {site}: {first_paint:.0}, {:.0}, {:.0}; {:.0}; {:.0}",
            interaction.name,
            median(|it| it.last_paint),
            median(|it| it.longest_pause),
            median(|it| it.style_and_layout),
            tries.iter().map(|it| it.first_paint).fold(0.0, f64::max),
        );
        first_paints.push(first_paint);
    }
    Ok(first_paints)
}

/// Slows down the processor only during the try, because a slowed page uses a core even when idle.
async fn measure(page: &Page, interaction: &Interaction, round: usize) -> Result<Times> {
    let Interaction { setup, script, .. } = interaction;
    let start = format!("{HELPERS} const round = {round};");
    page.js(&format!("{start} {setup}; await settle()")).await?;
    let slow_down = |rate: u32| page.emulate("setCPUThrottlingRate", json!({ "rate": rate }));
    let before = style_and_layout_ms(page).await?;
    slow_down(4).await?;
    let (first_paint, last_paint, longest_pause) = page.read(&format!("{start} {script}")).await?;
    slow_down(1).await?;
    Ok(Times {
        first_paint,
        last_paint,
        longest_pause,
        style_and_layout: style_and_layout_ms(page).await? - before,
    })
}

/// Returns how long the page has spent on style and layout so far.
async fn style_and_layout_ms(page: &Page) -> Result<f64> {
    metrics_ms(page, &["RecalcStyleDuration", "LayoutDuration"]).await
}

/// Returns the sum of the browser's metrics with these names, which must be durations.
async fn metrics_ms(page: &Page, names: &[&str]) -> Result<f64> {
    let reply = page.cdp("Performance.getMetrics", json!({})).await?;
    let metrics = reply["metrics"].as_array().into_iter().flatten();
    let seconds = metrics
        .filter(|it| names.iter().any(|name| it["name"] == *name))
        .filter_map(|it| it["value"].as_f64());
    Ok(seconds.sum::<f64>() * 1_000.0)
}
