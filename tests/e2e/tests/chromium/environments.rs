//! Tests unusual environments: low windows, print, and embeds in light and dark host pages.

use crate::app::App;
use crate::host_page::{add_element, open_host_page};
use e2e::{Result, Size};
use serde_json::json;

/// A laptop of 1366×768 at 200 % and at 150 %, and two phones held sideways.
const LOW_SIZES: [Size; 4] =
    [Size::new(683, 384), Size::new(911, 512), Size::new(844, 390), Size::new(667, 375)];

/// A script that finds controls that stay covered when scrolled into view, and longer texts of
/// which fewer than three lines are visible.
const FIND_HIDDEN: &str = "const found = [];
    for (const control of document.querySelectorAll('.raftglass :is(button, select, input, a[href])')) {
      control.scrollIntoView({ block: 'center' });
      const box = control.getBoundingClientRect();
      const top = document.elementFromPoint(box.x + box.width / 2, box.y + box.height / 2);
      if (box.width > 0 && !control.contains(top) && !top?.contains(control)) found.push(control.textContent || control.ariaLabel);
    }
    for (const text of document.querySelectorAll('.card-text, .story, .caption .say')) {
      if (text.clientHeight < Math.min(text.scrollHeight, 60)) found.push(`${text.className}: ${text.clientHeight} px`);
    }
    return found";

#[tokio::test]
async fn everything_is_readable_and_clickable_in_a_low_window() -> Result {
    let app = App::open(LOW_SIZES[0], "?").await?;
    for size in LOW_SIZES {
        app.page.resize(size).await?;
        for (query, keys) in
            [("?", ""), ("?", "p Space"), ("?lesson=03&step=3", ""), ("?lesson=03&step=3", "f")]
        {
            app.visit(&format!("{query}&seed=1")).await?;
            app.until(|view| !query.contains("lesson") || view.has("lesson")).await?;
            app.keys(keys).await?;
            app.page.wait_for_layout().await?;
            let hidden = app.page.js(FIND_HIDDEN).await?;
            assert_eq!(hidden, json!([]), "{size:?} {query} {keys}");
        }
    }
    app.finish().await
}

#[tokio::test]
async fn an_embed_follows_the_theme_of_its_host_page() -> Result {
    let (_site, page) = open_host_page().await?;
    page.emulate_media(&[("prefers-color-scheme", "dark")]).await?;
    add_element(&page, "{ scenario: 'first-light' }").await?;
    let theme = async |theme: &str| {
        let is = format!("el.shadowRoot.querySelector('.raftglass').dataset.theme === '{theme}'");
        page.until(&is).await
    };
    theme("light").await?;
    page.js("document.body.style.color = '#eee'").await?;
    theme("dark").await?;
    page.js("document.body.style.color = ''").await?;
    theme("light").await?;
    page.js("document.documentElement.style.colorScheme = 'dark'").await?;
    theme("dark").await?;
    page.js("el.setAttribute('theme', 'projector')").await?;
    theme("projector").await?;
    page.finish().await
}

#[tokio::test]
async fn print_shows_complete_logs_and_no_controls() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07&mark=decrement").await?;
    app.until(|view| view.has("lesson")).await?;
    let (page, paper) = (&app.page, json!({ "media": "print" }));
    page.emulate("setEmulatedMedia", paper).await?;
    let problems = page
        .js("const box = (element) => element.getBoundingClientRect();
             // Browsers lay out a printed page without notifying observers, so this test also
             // allows no redraw before it ends.
             document.querySelector('.raftglass').style.width = '717px';
             const page = box(document.querySelector('.raftglass'));
             const lanes = [...document.querySelectorAll('.lane__log')].filter((lane) => box(lane).right > page.right + 1);
             const controls = [...document.querySelectorAll('.button, .control, .top')].filter((control) => box(control).width > 0);
             return [lanes.length, controls.length]")
        .await?;
    assert_eq!(problems, json!([0, 0]));
    app.finish().await
}

#[tokio::test]
async fn three_buttons_of_a_card_leave_the_playback_controls_free_on_a_small_phone() -> Result {
    let app = App::open(Size::new(360, 640), "?lesson=02-an-election&step=11").await?;
    app.until(|view| view.has("solution") && view.has("card-next")).await?;
    app.page.wait_for_layout().await?;
    let [step, back] = ["step", "card-back"].map(|name| {
        format!("document.querySelector('[data-name={name}]').getBoundingClientRect()")
    });
    app.page.expect(&format!("{step}.right <= {back}.left"), true).await?;
    app.finish().await
}
