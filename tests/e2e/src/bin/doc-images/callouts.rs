//! Draws the numbered callouts of `overview.webp` around elements of the start page.

use e2e::{Page, Result, tour::lane};
use serde_json::json;

/// A script that outlines and numbers the elements that match each selector in `callouts`.
const DRAW: &str = "
  const font = getComputedStyle(document.querySelector('.raftglass')).fontFamily;
  const add = (text, style) => {
    const element = document.body.appendChild(document.createElement('div'));
    element.className = 'doc-callout';
    element.textContent = text;
    element.style.cssText = `position: fixed; z-index: 1000; box-sizing: border-box; ${style}`;
  };
  callouts.forEach((css, at) => {
    const rects = [...document.querySelectorAll(css)].map((it) => it.getBoundingClientRect());
    const visible = rects.filter((it) => it.width > 0);
    if (visible.length === 0) throw new Error(`callout ${at + 1}: nothing matches ${css}`);
    const edges = (side) => visible.map((it) => Math.round(it[side]));
    const [left, top] = ['left', 'top'].map((side) => Math.min(...edges(side)) - 5);
    const right = Math.max(...edges('right')) + 5;
    const bottom = Math.min(Math.max(...edges('bottom')) + 5, innerHeight);
    add('', `left: ${left}px; top: ${top}px; width: ${right - left}px; height: ${bottom - top}px;
      border: 2px solid #d6006e; border-radius: 8px`);
    add(at + 1, `left: ${Math.max(left - 21, 2)}px; top: ${Math.max(top - 8, 2)}px; width: 26px;
      border-radius: 50%; background: #d6006e; color: white; font: 700 16px/26px ${font};
      text-align: center`);
  });";

/// Adds the callouts, in the order of the numbered list in `docs/getting-started.md`.
pub(crate) async fn add(page: &Page) -> Result {
    let callouts = json!([
        format!("{} :is(.badge, .head-word)", lane(1)),
        format!("{} :is(.cell, .log-value)", lane(1)),
        format!("{} :is(.picture-key, .strip, .caret)", lane(2)),
        format!("{} :is(.badge, .cell, .log-value)", lane(3)),
        ".sheet-bar :is(.selection-title, button)",
        ".welcome .way",
        "footer.time :is(button, .timeline)",
        "[data-name=depth]",
    ]);
    page.js(&format!("const callouts = {callouts};{DRAW}")).await.map(drop)
}

/// Removes the callouts.
pub(crate) async fn remove(page: &Page) -> Result {
    page.js("document.querySelectorAll('.doc-callout').forEach((it) => it.remove())")
        .await
        .map(drop)
}
