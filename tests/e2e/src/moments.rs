//! Named states of the web app, used for screenshots and for accessibility and layout
//! checks.

use crate::{Page, Result, Site};

/// A state of the web app and the keys that lead to it.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// The name used on the command line and in file names.
    pub name: &'static str,
    /// The URL query that selects the scenario and its options. If it sets `nodes`, the moment can
    /// be reached with any of [`NODE_COUNTS`].
    pub query: &'static str,
    /// Keys to press first. `@name` clicks the control with that `data-name`.
    pub first: &'static str,
    /// The key to press until `condition` holds; at most [`MAX_STEPS`] times.
    pub step: &'static str,
    /// A JavaScript expression that is truthy at the moment, in any language.
    pub condition: &'static str,
    /// Keys to press last.
    pub last: &'static str,
}

/// Maximum number of times that [`Moment::step`] is pressed.
pub const MAX_STEPS: usize = 150;

/// The cluster sizes that the checks cover.
pub const NODE_COUNTS: [usize; 3] = [3, 5, 7];

const LOGS_ARE_SHOWN: &str = "document.querySelectorAll('.lane').length > 0";

/// A new cluster that has just elected its leader.
const OPENING: Moment = Moment {
    name: "opening",
    query: "nodes=3",
    first: "",
    step: "",
    condition: LOGS_ARE_SHOWN,
    last: "",
};

/// The first stop of a rejection: the `MsgApp` is in flight. The other three stops follow it.
const REJECTION: Moment = Moment {
    name: "rejection-1-append",
    query: "nodes=3&depth=etcd",
    // The command starts playback, and the space bar pauses it.
    first: "@cause-rejection Space",
    step: "ArrowRight",
    condition: "document.querySelector('[data-name=compare-rejection]')",
    ..OPENING
};

/// A question of Predict about a proposal.
const PREDICT: Moment = Moment {
    name: "predict",
    query: "nodes=3&depth=etcd&predict",
    first: "p",
    condition: "document.querySelector('[data-name=card-facts]')",
    ..OPENING
};

/// All moments, in the order of their screenshots.
pub const ALL: [Moment; 23] = [
    Moment {
        name: "start-page",
        query: "",
        condition: "document.querySelector('[data-name=start-reject]')",
        ..OPENING
    },
    OPENING,
    Moment {
        name: "election",
        query: "scenario=election",
        first: "Home Home",
        step: "ArrowRight",
        condition: "document.querySelector('.lane.is-candidate')",
        last: "m",
    },
    Moment {
        name: "life-of-an-entry",
        query: "nodes=3",
        first: "p Space",
        step: "ArrowRight",
        condition: "document.querySelector('.cell--unstable')",
        ..OPENING
    },
    Moment {
        name: "figure-7-probing",
        query: "scenario=figure-7&depth=etcd",
        step: "]",
        condition: "document.querySelector('.log-search')",
        ..OPENING
    },
    Moment {
        name: "full-window",
        query: "scenario=inflights&depth=etcd",
        first: "Home Home",
        step: "ArrowRight",
        condition: "document.querySelector('.cell--unstable')",
        ..OPENING
    },
    Moment {
        name: "figure-8",
        query: "scenario=figure-8",
        step: "[",
        condition: "document.querySelector('.lane.is-down')",
        ..OPENING
    },
    Moment {
        name: "snapshot",
        query: "scenario=follower-into-snapshot",
        first: "Home Home",
        step: "]",
        condition: "document.querySelector('.lane .snapshot')",
        ..OPENING
    },
    Moment {
        name: "divided-network",
        query: "scenario=two-leaders",
        step: "[",
        condition: "document.querySelector('.logs__divider')",
        last: "n",
        ..OPENING
    },
    Moment {
        name: "joint-consensus",
        query: "scenario=membership",
        step: "[",
        condition: "/(index|索引) 5.*(is committed|已提交|quorum of disks|不会再丢失)/.test(document.querySelector('[data-name=headline]')?.textContent)",
        ..OPENING
    },
    Moment { name: "requests", query: "scenario=stale-read", last: "q", ..OPENING },
    Moment {
        name: "space-time",
        query: "nodes=5",
        first: "p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight [ [ 2 c ArrowRight ArrowRight ArrowRight z",
        condition: "document.querySelector('.track')",
        last: ">",
        ..OPENING
    },
    Moment { name: "settings", query: "nodes=5", last: "s", ..OPENING },
    REJECTION,
    Moment { name: "rejection-2-search", last: "ArrowRight", ..REJECTION },
    Moment { name: "rejection-3-hint", last: "ArrowRight ArrowRight", ..REJECTION },
    Moment { name: "rejection-4-backoff", last: "ArrowRight ArrowRight ArrowRight", ..REJECTION },
    Moment {
        name: "three-way-partition",
        query: "nodes=7",
        // The panel starts with a majority on side A and the other nodes on side B.
        first: "n @divide 4 x p ArrowRight",
        condition: "document.querySelectorAll('.logs__divider').length >= 2",
        ..OPENING
    },
    Moment {
        name: "leader-crash",
        query: "nodes=5",
        first: "p ArrowRight c",
        step: "ArrowRight",
        condition: "document.querySelector('.lane.is-candidate') && document.querySelector('.message-chip')",
        ..OPENING
    },
    PREDICT,
    Moment { name: "predict-feedback", last: "@solution", ..PREDICT },
    Moment {
        name: "practice",
        query: "practice=4711",
        condition: "document.querySelector('[data-name=solution]')",
        ..OPENING
    },
    Moment {
        name: "presenting",
        query: "nodes=5",
        first: "p Space f",
        step: "ArrowRight",
        condition: "document.querySelector('.presenting .message-marker')",
        ..OPENING
    },
];

/// Returns every moment with the options of each variant that the checks cover: the etcd view with
/// each of [`NODE_COUNTS`] and the Paper view, as far as the moment's query leaves them open.
pub fn variants() -> Vec<(Moment, String)> {
    let mut variants = Vec::new();
    for moment in ALL {
        let has_view = moment.query.is_empty() || moment.query.contains("depth=");
        let etcd = if has_view { "" } else { "&depth=etcd" };
        if moment.query.contains("nodes=") {
            // Of two parameters with the same name, the page uses the later one.
            variants.extend(NODE_COUNTS.map(|count| (moment, format!("&nodes={count}{etcd}"))));
        } else {
            variants.push((moment, etcd.to_owned()));
        }
        if !has_view {
            variants.push((moment, "&depth=paper".to_owned()));
        }
    }
    variants
}

/// Presses keys, and clicks the controls that are named as `@name`.
async fn perform(page: &Page, inputs: &str) -> Result {
    for input in inputs.split_whitespace() {
        match input.strip_prefix('@') {
            Some(name) => click(page, name).await?,
            None => page.keys(input).await?,
        }
    }
    Ok(())
}

/// Clicks the control with this `data-name`. A narrow toolbar has some of them under *More*.
async fn click(page: &Page, name: &str) -> Result {
    let control = format!("[data-name={name}]");
    page.wait_for_element(&format!("{control}, [data-name=more]")).await?;
    // The toolbar takes its size once the app has measured the pane.
    page.wait_for_layout().await?;
    let is_shown = format!("return !!document.querySelector('{control}')?.checkVisibility()");
    if page.read(&is_shown).await? {
        return page.click(&control).await;
    }
    page.click("[data-name=more]").await?;
    page.click(&format!("[data-name={name}-in-panel]")).await
}

impl Moment {
    /// Opens the web app and presses the keys that lead to this moment. `options` is appended to
    /// the query, such as `&theme=dark`. Fails on a browser error, or if the moment is not reached.
    pub async fn visit(&self, page: &Page, site: &Site, options: &str) -> Result {
        // Forget the run and the preferences of the previous moment. The app saves them when it
        // closes, so this must happen in another document of the same site.
        page.goto(&site.url("speaker.html")).await?;
        page.js("localStorage.clear(); sessionStorage.clear()").await?;
        page.visit(&site.url(&format!("?{}{options}", self.query))).await?;
        page.until(LOGS_ARE_SHOWN).await?;
        perform(page, self.first).await?;
        let holds = format!("return !!({})", self.condition);
        for _ in 0..MAX_STEPS {
            if self.step.is_empty() || page.read(&holds).await? {
                break;
            }
            page.keys(self.step).await?;
        }
        page.until(self.condition).await?;
        perform(page, self.last).await
    }
}

/// The values of the `theme` option that the checks cover.
pub const THEMES: [&str; 3] = ["light", "dark", "projector"];
/// The values of the `locale` option that the checks cover.
pub const LOCALES: [&str; 2] = ["en", "zh"];

/// A script that finds clipped text, and elements that are wider than their pane or the page. It
/// allows text with an ellipsis and code that scrolls.
const FIND_CLIPPED: &str = "
  const found = [];
  const root = document.querySelector('.raftglass');
  if (root.scrollWidth > innerWidth + 1) found.push(`the page is ${root.scrollWidth} wide`);
  for (const box of root.querySelectorAll('button, h2, h3, p, dt, dd, li, label, th, td')) {
    if (!box.checkVisibility() || box.closest('svg, .hidden, .lane__head, pre, .problem-lines')) continue;
    const style = getComputedStyle(box);
    const hides = style.overflowX === 'hidden' || style.overflowX === 'clip';
    if (hides && style.textOverflow !== 'ellipsis' && box.scrollWidth > box.clientWidth + 1 && box.clientWidth > 1)
      found.push(`${box.tagName}.${box.className}: ${box.textContent.slice(0, 40)}`);
    const pane = box.closest('.column');
    if (pane && box.getBoundingClientRect().right > pane.getBoundingClientRect().right + 1)
      found.push(`out of its pane: ${box.tagName}.${box.className}: ${box.textContent.slice(0, 40)}`);
  }
  return found;";

/// Opens the page at a moment and returns its accessibility and layout problems.
///
/// # Errors
/// Fails on a browser error, or if the moment is not reached.
pub async fn problems(
    page: &Page,
    site: &Site,
    moment: &Moment,
    options: &str,
) -> Result<Vec<String>> {
    moment.visit(page, site, options).await?;
    // axe goes first, because the layout settles only after the app has measured its panes.
    let mut found = page.axe().await?;
    found.extend(page.read::<Vec<String>>(FIND_CLIPPED).await?);
    Ok(found.into_iter().map(|problem| format!("{}{options}: {problem}", moment.name)).collect())
}
