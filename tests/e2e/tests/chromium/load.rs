//! Tests a cluster that runs by itself: the switches, the chart and the comparison.

use crate::app::App;
use e2e::{Result, Size};
use serde_json::json;

const LAPTOP: Size = Size::new(1366, 768);
const FIGURES: &str = "[data-name=chart-figures]";
const STEP: &str = "Number(document.querySelector('.timeline').ariaValueNow)";

/// Waits for an element of the app or of an embed. Returns an expression that finds it.
async fn find(app: &App, css: &str) -> Result<String> {
    let root = "(document.querySelector('raft-glass')?.shadowRoot ?? document)";
    let element = format!("{root}.querySelector('{css}')");
    app.page.until(&format!("!!{element}")).await?;
    Ok(element)
}

async fn choose(app: &App, name: &str, label: &str) -> Result {
    let list = find(app, &format!("[data-name={name}]")).await?;
    let script = format!(
        "const list = {list};
        list.value = [...list.options].find((it) => it.text === '{label}').value;
        list.dispatchEvent(new Event('change', {{ bubbles: true }}))"
    );
    app.page.js(&script).await.map(drop)
}

/// Presses the mouse at one fraction of an element's width, and releases it at another.
async fn drag(app: &App, css: &str, from: f64, to: f64) -> Result {
    let script = &format!(
        "const box = document.querySelector('{css}').getBoundingClientRect(); return [box.x, box.width, box.y + box.height / 2]"
    );
    let [left, width, y]: [f64; 3] = app.page.read(script).await?;
    for (kind, at) in [("mousePressed", from), ("mouseMoved", to), ("mouseReleased", to)] {
        let event = json!({ "type": kind, "x": left + at * width, "y": y, "button": "left", "clickCount": 1 });
        app.page.cdp("Input.dispatchMouseEvent", event).await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_crash_under_load_is_charted_survives_a_reload_and_is_compared() -> Result {
    let app = App::open(LAPTOP, "").await?;
    app.click("start-run").await?;
    app.page.wait_for_text(FIGURES, "median").await?;
    app.click("crash").await?;
    app.click("play").await?;
    app.click("skip-ahead").await?;
    app.page.wait_for_text(FIGURES, "1 election").await?;
    app.page.wait_for_text("[data-name=skip-ahead]", "Skip").await?;
    app.page.wait_for_text("[data-name=tab-panel]", "crashed at step").await?;
    app.page.expect_accessible().await?;
    let figures = app.page.eval_on(FIGURES, "textContent").await?;
    app.page.reload().await?;
    app.page
        .until(&format!("document.querySelector('{FIGURES}')?.textContent === {figures}"))
        .await?;

    let end: u64 = app.page.read(&format!("return {STEP}")).await?;
    drag(&app, FIGURES, 0.3, 0.3).await?;
    app.page.eval_on(".chart-fault", "focus()").await?;
    app.page
        .until("getComputedStyle(document.querySelector('.chart-fault__tip')).display !== 'none'")
        .await?;
    app.page.expect(STEP, end).await?;
    drag(&app, ".timeline", 0.8, 0.8).await?;
    app.page.until(&format!("{STEP} < {end}")).await?;

    app.click("tab-history").await?;
    app.click_css("[data-name=history-lists] button:last-child").await?;
    app.wait_for_label(".chart-pointer .chart", "1 election").await?;
    drag(&app, ".chart-pointer", 0.7, 0.8).await?;
    app.wait_for_label(".chart-pointer .chart", "0 elections").await?;

    app.click("compare-run").await?;
    choose(&app, "compare-setting", "Loss 40%").await?;
    app.page.wait_for_text("[data-name=compared-figures]", "Loss 40%").await?;
    app.page.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn a_setting_can_be_typed_while_the_run_plays() -> Result {
    let app = App::open(LAPTOP, "").await?;
    app.click("start-run").await?;
    app.page.wait_for_text(FIGURES, "median").await?;
    app.click("more").await?;
    app.page.click("[data-name^=set-fsync-]").await?;
    app.page.keys("3 0 0").await?;
    let typed_at: u64 = app.page.read(&format!("return {STEP}")).await?;
    app.page.until(&format!("{STEP} > {typed_at} + 200")).await?;
    let text: String = app.page.read("return document.activeElement.value").await?;
    assert_eq!(text, "300");
    app.finish().await
}

#[tokio::test]
async fn an_embed_a_presentation_and_a_phone_have_both_switches_and_the_chart() -> Result {
    let surfaces = [
        (Size::new(688, 640), "embed.html?locale=en&nodes=3"),
        (Size::PROJECTOR, "?nodes=3&present=1"),
        (Size::PHONE, "?nodes=3"),
    ];
    for (size, address) in surfaces {
        let app = App::open(size, address).await?;
        if size.touch {
            app.click("more").await?;
        }
        choose(&app, "load", "10/s").await?;
        if address.contains("present") {
            app.click("toggle-chart").await?;
        }
        find(&app, ".chart__dot").await?;
        if size.touch {
            app.click("more").await?;
        }
        let faults = find(&app, "[data-name=random-faults]").await?;
        app.page.js(&format!("{faults}.click()")).await?;
        find(&app, ".chart__fault").await?;
        app.finish().await?;
    }
    Ok(())
}
