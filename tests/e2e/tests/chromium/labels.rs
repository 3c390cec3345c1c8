//! Checks that no two labels overlap and that none is clipped or covered.

use crate::app::App;
use e2e::moments::{self, LOCALES, THEMES};
use e2e::{Result, Size};
use test_support::sweep;

/// Visits every moment at every size, with three, five and seven nodes unless a scenario defines
/// its cluster. Alternates themes and languages. Checks only a sample unless the sweep is full.
#[tokio::test]
async fn labels_do_not_overlap_and_are_not_clipped() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    let variants = moments::variants().into_iter().enumerate();
    let mut problems = Vec::new();
    for (number, (moment, variant)) in sweep::one_in(17, variants) {
        let theme = THEMES[(number + number / THEMES.len()) % THEMES.len()];
        let locale = LOCALES[number / 2 % LOCALES.len()];
        let options = format!("{variant}&theme={theme}&locale={locale}");
        app.page.resize(Size::DESKTOP).await?;
        if let Err(error) = moment.visit(&app.page, &app.site, &options).await {
            problems.push(format!("{}{options}\n  {error}", moment.name));
            continue;
        }
        for size @ Size { width, height, .. } in Size::ALL {
            app.page.resize(size).await?;
            app.page.wait_for_layout().await?;
            let found = app.page.label_problems().await?;
            if !found.is_empty() {
                let case = format!("{}{options}-{width}x{height}", moment.name);
                app.page.screenshot(&format!("labels/{case}")).await?;
                problems.push(format!("{case}\n  {}", found.join("\n  ")));
            }
        }
    }
    assert!(problems.is_empty(), "see target/screenshots/labels\n{}", problems.join("\n"));
    app.finish().await
}

/// A script that replaces the app with an empty one, and defines `add`, which adds an HTML or SVG
/// element, and `svg`, a picture of 200 by 100 pixels.
const EMPTY_APP: &str = "
  const app = Object.assign(document.createElement('div'), { className: 'raftglass' });
  document.body.replaceChildren(app);
  const add = (parent, tag, css, text = '') => {
    const isSvg = ['svg', 'text', 'rect'].includes(tag);
    const element = isSvg ? document.createElementNS('http://www.w3.org/2000/svg', tag) : document.createElement(tag);
    element.style.cssText = css;
    element.textContent = text;
    return parent.appendChild(element);
  };
  const svg = add(app, 'svg', 'position: fixed; left: 0; top: 300px; width: 200px; height: 100px');
  add(svg, 'text', 'translate: 20px 50px', 'committed 6');";

/// Scripts that add to [`EMPTY_APP`], each with the problem that it causes, if any.
const LAYOUTS: [(&str, Option<&str>); 10] = [
    ("add(svg, 'text', 'translate: 20px 64px', 'applied 6')", None),
    ("add(svg, 'text', 'translate: 60px 54px', 'applied 6')", Some("overlaps “applied 6”")),
    ("add(app, 'p', 'position: fixed; left: 30px; top: 336px', 'Match')", Some("overlaps “Match”")),
    ("add(svg, 'text', 'translate: 180px 20px', 'applied 6')", Some("is clipped by")),
    (
        "add(add(app, 'div', 'width: 20px; overflow: hidden'), 'p', '', 'Inflights')",
        Some("is clipped by"),
    ),
    ("add(add(app, 'div', 'width: 20px; overflow: auto'), 'p', '', 'Inflights')", None),
    (
        "add(app, 'p', 'position: fixed; right: -20px', 'Inflights')",
        Some("is clipped by the viewport"),
    ),
    (
        "add(svg, 'rect', 'width: 40px; height: 90px; fill: red; pointer-events: none')",
        Some("is covered by"),
    ),
    ("add(app, 'div', 'position: fixed; inset: 0; background: red')", Some("is covered by")),
    ("svg.prepend(add(svg, 'rect', 'width: 40px; height: 90px; fill: red'))", None),
];

#[tokio::test]
async fn the_label_check_finds_each_kind_of_problem() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    for (script, expected) in LAYOUTS {
        app.page.js(&format!("{EMPTY_APP}{script}")).await?;
        let found = app.page.label_problems().await?;
        let is_expected = match (expected, found.as_slice()) {
            (None, []) => true,
            (Some(expected), [problem]) => problem.contains(expected),
            _ => false,
        };
        assert!(is_expected, "{script}: {found:?}");
    }
    app.page.close().await
}
