//! Draws the numbered callouts of `overview.webp`, and the names in `diagram-parts.webp`.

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

/// A script that points a name at the first element that matches each selector in `parts`.
const NAME_PARTS: &str = "
  const font = getComputedStyle(document.querySelector('.raftglass')).fontFamily;
  const add = (text, x, y, style) => {
    const element = document.body.appendChild(document.createElement('div'));
    element.className = 'doc-callout';
    element.textContent = text;
    element.style.cssText = `position: fixed; z-index: 1000; left: ${x}px; top: ${y}px;
      background: #d6006e; ${style}`;
  };
  for (const [name, css, [across, down], [dx, dy]] of parts) {
    const part = document.querySelector(css);
    if (!part) throw new Error(`${name}: nothing matches ${css}`);
    const { left, top, width, height } = part.getBoundingClientRect();
    const [x, y] = [left + across * width, top + down * height];
    add('', x, y - 1, `width: ${Math.hypot(dx, dy)}px; height: 2px; transform-origin: 0 50%;
      transform: rotate(${Math.atan2(dy, dx)}rad)`);
    add(name, x + dx, y + dy, `transform: translate(-50%, -50%); padding: 0 7px; color: white;
      border-radius: 10px; font: 700 14px/20px ${font}; white-space: nowrap`);
  }";

/// Names the parts of the diagram at the tour's backoff. Each part has the point that its line
/// touches, as shares of its width and height, and the offset of the name from there in pixels.
pub(crate) async fn name_parts(page: &Page) -> Result {
    let of = |node, css: &str| format!("{} {css}", lane(node));
    let parts = json!([
        ["ruler", ".ruler__index", [0.0, 0.7], [-150, 22]],
        ["lane of n1", of(1, ".lane__selection"), [1.0, 0.25], [62, 0]],
        ["head", of(1, ".badge"), [0.9, 0.95], [22, 30]],
        ["values", of(2, ".log-value"), [0.4, 0.0], [14, -18]],
        ["cell", of(2, ".cell"), [0.5, 0.0], [0, -15]],
        ["shelf", of(2, ".shelf"), [1.0, 0.8], [44, -8]],
        ["bars", of(2, ".prefix-bar"), [1.0, 0.5], [46, 10]],
        ["strip", of(2, ".strip"), [0.5, 0.0], [0, -18]],
        ["caret", of(2, ".caret"), [0.5, 0.0], [0, -22]],
        ["label", ".message-label", [0.3, 0.0], [-24, -20]],
        ["backoff", of(3, ".backoff__arc"), [0.7, 0.0], [40, -20]],
        ["caption", of(3, ".lane-caption"), [1.0, 0.5], [54, 4]],
        ["gutter", ".route--narrated", [0.1, 0.22], [44, 0]],
        ["Ready line", of(1, ".pending-ready"), [1.0, 0.5], [64, 0]],
        ["side panel", ".machine", [0.5, 1.0], [0, 30]],
    ]);
    page.js(&format!("const parts = {parts};{NAME_PARTS}")).await.map(drop)
}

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
