//! Twelve named moments of the page, for screenshots, and for checks of accessibility and layout.

use crate::{Page, Result, Site};

/// A state of the page, and the way to reach it.
#[derive(Clone, Copy, Debug)]
pub struct Moment {
    /// Its name, for files.
    pub name: &'static str,
    /// The scenario and its options.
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

const ANY: &str = "document.querySelectorAll('.lane').length > 0";

/// The page as it opens.
const OPENED: Moment = Moment {
    name: "opening",
    query: "nodes=3",
    first: "",
    step: "",
    condition: ANY,
    last: "",
};

pub const ALL: [Moment; 12] = [
    OPENED,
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
        ..OPENED
    },
    Moment {
        name: "figure-7-probing",
        query: "scenario=figure-7&depth=etcd",
        step: "]",
        condition: "document.querySelector('.search')",
        ..OPENED
    },
    Moment {
        name: "full-window",
        query: "scenario=inflights&depth=etcd",
        first: "Home Home",
        step: "ArrowRight",
        condition: "document.querySelector('.cell--unstable')",
        ..OPENED
    },
    Moment {
        name: "figure-8",
        query: "scenario=figure-8",
        step: "[",
        condition: "document.querySelector('.lane.is-down')",
        ..OPENED
    },
    Moment {
        name: "snapshot",
        query: "scenario=follower-into-snapshot",
        first: "Home Home",
        step: "]",
        condition: "document.querySelector('.lane .snapshot')",
        ..OPENED
    },
    Moment {
        name: "divided-network",
        query: "scenario=two-leaders",
        step: "[",
        condition: "document.querySelector('.logs__cut')",
        last: "n",
        ..OPENED
    },
    Moment {
        name: "joint-consensus",
        query: "scenario=membership",
        step: "[",
        condition: "/majorities|两个多数派/.test(document.querySelector('[data-name=headline]')?.textContent)",
        ..OPENED
    },
    Moment {
        name: "requests",
        query: "scenario=stale-read",
        last: "q",
        ..OPENED
    },
    Moment {
        name: "space-time",
        query: "nodes=5",
        first: "p ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight ArrowRight [ [ 2 c ArrowRight ArrowRight ArrowRight z",
        condition: "document.querySelector('.track')",
        last: ">",
        ..OPENED
    },
    Moment {
        name: "settings",
        query: "nodes=5",
        last: "s",
        ..OPENED
    },
];

impl Moment {
    /// Opens the page at this moment.
    ///
    /// # Errors
    /// Errors of the browser; also if the moment is not reached.
    pub async fn visit(&self, page: &Page, site: &Site, options: &str) -> Result {
        page.visit(&site.url(&format!("?{}{options}", self.query)))
            .await?;
        page.until(ANY).await?;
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

pub const THEMES: [&str; 3] = ["light", "dark", "projector"];
pub const LOCALES: [&str; 2] = ["en", "zh"];

/// Finds texts that are cut off, and elements that are wider than their pane or the page. Texts with an ellipsis and scrolling
/// code are fine.
const CUT_OFF: &str = "
  const found = [];
  const root = document.querySelector('.raftglass');
  if (root.scrollWidth > innerWidth + 1) found.push(`the page is ${root.scrollWidth} wide`);
  for (const box of root.querySelectorAll('button, h2, h3, p, dt, dd, li, label, th, td')) {
    if (!box.checkVisibility() || box.closest('svg, .hidden, .lane__head, pre, .problem-lines, .scroll-x')) continue;
    const style = getComputedStyle(box);
    const hides = style.overflowX === 'hidden' || style.overflowX === 'clip';
    if (hides && style.textOverflow !== 'ellipsis' && box.scrollWidth > box.clientWidth + 1 && box.clientWidth > 1)
      found.push(`${box.tagName}.${box.className}: ${box.textContent.slice(0, 40)}`);
    const pane = box.closest('.column, .net');
    if (pane && box.getBoundingClientRect().right > pane.getBoundingClientRect().right + 1)
      found.push(`out of its pane: ${box.tagName}.${box.className}: ${box.textContent.slice(0, 40)}`);
  }
  return found;";

/// Visits a moment, and returns its problems of accessibility and layout.
///
/// # Errors
/// Errors of the browser; also if the moment is not reached.
pub async fn problems(
    page: &Page,
    site: &Site,
    moment: &Moment,
    options: &str,
) -> Result<Vec<String>> {
    moment.visit(page, site, options).await?;
    let cut: Vec<String> = page.read(CUT_OFF).await?;
    let found = page.axe().await?.into_iter().chain(cut);
    Ok(found
        .map(|problem| format!("{}{options}: {problem}", moment.name))
        .collect())
}
