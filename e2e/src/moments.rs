//! Twelve named states of the web app, used for screenshots and for accessibility and layout
//! checks.

use crate::{Page, Result, Site};

/// A state of the web app and the keys that lead to it.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// The name used on the command line and in file names.
    pub name: &'static str,
    /// The URL query that selects the scenario and its options.
    pub query: &'static str,
    /// Keys to press first.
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

const LOGS_ARE_SHOWN: &str = "document.querySelectorAll('.lane').length > 0";

/// The state right after the page opens.
const OPENING: Moment = Moment {
    name: "opening",
    query: "nodes=3",
    first: "",
    step: "",
    condition: LOGS_ARE_SHOWN,
    last: "",
};

/// All moments, in the order of their screenshots.
pub const ALL: [Moment; 12] = [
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
        first: "p",
        step: "ArrowRight",
        condition: "document.querySelector('.cell--unstable')",
        ..OPENING
    },
    Moment {
        name: "figure-7-probing",
        query: "scenario=figure-7&depth=etcd",
        step: "]",
        condition: "document.querySelector('.search')",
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
        condition: "/majorities|两个多数派/.test(document.querySelector('[data-name=headline]')?.textContent)",
        ..OPENING
    },
    Moment {
        name: "requests",
        query: "scenario=stale-read",
        last: "q",
        ..OPENING
    },
    Moment {
        name: "space-time",
        query: "nodes=5",
        first: "p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight [ [ 2 c ArrowRight ArrowRight ArrowRight z",
        condition: "document.querySelector('.track')",
        last: ">",
        ..OPENING
    },
    Moment {
        name: "settings",
        query: "nodes=5",
        last: "s",
        ..OPENING
    },
];

impl Moment {
    /// Opens the web app and presses the keys that lead to this moment. `options` is appended to
    /// the query, such as `&theme=dark`. Fails on a browser error, or if the moment is not reached.
    pub async fn visit(&self, page: &Page, site: &Site, options: &str) -> Result {
        page.visit(&site.url(&format!("?{}{options}", self.query)))
            .await?;
        page.until(LOGS_ARE_SHOWN).await?;
        page.keys(self.first).await?;
        let holds = format!("return !!({})", self.condition);
        for _ in 0..MAX_STEPS {
            if self.step.is_empty() || page.read(&holds).await? {
                break;
            }
            page.keys(self.step).await?;
        }
        page.until(self.condition).await?;
        page.keys(self.last).await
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
    if (!box.checkVisibility() || box.closest('svg, .hidden, .lane__head, pre, .problem-lines, .scroll-x')) continue;
    const style = getComputedStyle(box);
    const hides = style.overflowX === 'hidden' || style.overflowX === 'clip';
    if (hides && style.textOverflow !== 'ellipsis' && box.scrollWidth > box.clientWidth + 1 && box.clientWidth > 1)
      found.push(`${box.tagName}.${box.className}: ${box.textContent.slice(0, 40)}`);
    const pane = box.closest('.column, .network-pane');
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
    let cut: Vec<String> = page.read(FIND_CLIPPED).await?;
    let found = page.axe().await?.into_iter().chain(cut);
    Ok(found
        .map(|problem| format!("{}{options}: {problem}", moment.name))
        .collect())
}
