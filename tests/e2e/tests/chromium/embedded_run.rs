//! Tests an embed of a run in the text column of a course page, and on a phone.

use crate::frames::{FIND, PHONE_EMBED};
use crate::host_page::{add_element, open_host_page, wait_inside};
use e2e::{Page, Result, Site, Size};
use serde_json::{Value, json};

const STALE_TAIL: &str = "{ scenario: 'stale-tail', mark: 'opening', depth: 'etcd' }";

/// Opens a page with an element of this CSS size.
async fn open(attributes: &str, width: u32, height: &str) -> Result<(Site, Page)> {
    let (site, page) = open_host_page().await?;
    // axe also checks the host page, which needs a main landmark.
    page.js("const parts = [...document.body.children]; put('main', {}, document.body).append(...parts)").await?;
    add_element(&page, attributes).await?;
    resize(&page, width, height).await?;
    Ok((site, page))
}

async fn resize(page: &Page, width: u32, height: &str) -> Result {
    page.js(&format!(
        "el.style.cssText = 'width: {width}px; height: {height}'; el.scrollIntoView()"
    ))
    .await?;
    page.wait_for_layout().await
}

/// Evaluates an expression, which can use `root` and `find`.
async fn value(page: &Page, expression: &str) -> Result<Value> {
    page.js(&format!("{FIND} return {expression};")).await
}

async fn centre(page: &Page, css: &str) -> Result<(f64, f64)> {
    wait_inside(page, css).await?;
    let read = format!("const {{ x, y, width, height }} = find('{css}').getBoundingClientRect();");
    page.read(&format!("{FIND} {read} return [x + width / 2, y + height / 2];")).await
}

/// Clicks where a button is, so that nothing happens if it is covered or out of view.
async fn click(page: &Page, name: &str) -> Result {
    let (x, y) = centre(page, &format!("[data-name={name}]")).await?;
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        page.cdp("Input.dispatchMouseEvent", event).await?;
    }
    page.js("await el.glass(1).pause()").await?;
    page.wait_for_layout().await
}

/// Moves a finger from the centre of the timeline by this distance.
async fn swipe(page: &Page, (right, down): (f64, f64)) -> Result {
    let (x, y) = centre(page, ".timeline").await?;
    let touch = |kind, points| json!({ "type": kind, "touchPoints": points });
    for step in 0..=5 {
        let share = f64::from(step) / 5.0;
        let point = json!({ "x": x + right * share, "y": y + down * share });
        let kind = if step == 0 { "touchStart" } else { "touchMove" };
        page.cdp("Input.dispatchTouchEvent", touch(kind, vec![point])).await?;
    }
    page.cdp("Input.dispatchTouchEvent", touch("touchEnd", Vec::new())).await?;
    page.wait_for_layout().await
}

#[tokio::test]
async fn each_action_changes_the_run_and_moves_no_lane() -> Result {
    const ROWS: &str = "[...root.querySelectorAll('.sheet-bar, .lane, .sentence, .time')]
        .map((it) => it.getBoundingClientRect()).map((box) => [box.top, box.height, box.width])";
    const RUN: &str = "(await el.glass(1).link()).value";
    for (width, actions) in [
        (664, "heal propose crash restart isolate reconnect undo cause-rejection reset-embed"),
        (358, "heal propose crash restart more isolate undo cause-rejection reset-embed"),
    ] {
        let (_site, page) = open(STALE_TAIL, width, "auto").await?;
        page.until("el.offsetHeight === 640").await?;
        let (rows, opening) = (value(&page, ROWS).await?, value(&page, RUN).await?);
        for action in actions.split(' ') {
            let before = value(&page, RUN).await?;
            click(&page, action).await?;
            assert_eq!(value(&page, RUN).await? == before, action == "more", "{width} {action}");
            let mut now = value(&page, ROWS).await?;
            // In a narrow embed, a repair gets the room of the idle follower.
            if (width, action) == (358, "cause-rejection") {
                assert_eq!(value(&page, "root.querySelectorAll('.lane').length").await?, 3);
                (1..=3).for_each(|lane| now[lane] = rows[lane].clone());
            }
            assert_eq!(now, rows, "{width} {action}");
        }
        assert_eq!(value(&page, RUN).await?, opening);
        // axe adds inline styles, which the host page's policy reports, so the console comes first.
        page.expect_clean_console().await?;
        page.expect_accessible().await?;
        page.close().await?;
    }
    Ok(())
}

#[tokio::test]
async fn every_control_is_in_reach_and_no_sentence_is_cut_at_any_size() -> Result {
    const FAULTS: &str = "[...root.querySelectorAll(':is(.sheet-bar, .sentence, .time) button, .sentence__text')].filter((it) => {
        const { left, right, top, height } = it.getBoundingClientRect();
        const isHit = (x) => it.contains(root.elementFromPoint(x, top + height / 2));
        return !isHit(left + 2) || !isHit(right - 2) || it.scrollHeight > it.clientHeight;
    }).map((it) => it.textContent)";
    let (_site, page) = open(STALE_TAIL, 664, "640px").await?;
    for locale in ["en", "zh"] {
        page.js(&format!("el.setAttribute('locale', '{locale}')")).await?;
        wait_inside(&page, &format!(".raftglass[lang^={locale}]")).await?;
        // In the middle five, a control only just fits.
        for width in [328, 358, 420, 472, 482, 562, 652, 742, 800] {
            for height in [420, 580, 640] {
                resize(&page, width, &format!("{height}px")).await?;
                let case = format!("{locale} {width}×{height}");
                assert_eq!(value(&page, FAULTS).await?, json!([]), "{case}");
                let explains = value(&page, "/[.。]\\s*$/.test(find('.why').innerText)").await?;
                let has_two_columns = width >= 562;
                assert_eq!(explains, height == 640 || height == 580 && has_two_columns, "{case}");
            }
        }
    }
    page.finish().await
}

#[tokio::test]
async fn the_element_grows_until_every_lane_is_in_view_with_its_commands() -> Result {
    const IS_WHOLE: &str = "(() => { const pane = el.shadowRoot.querySelector('.logs-pane');
        const lanes = [...pane.querySelectorAll('.lane')];
        return pane.scrollHeight <= pane.clientHeight && lanes.every((it) => it.querySelector('.cell__text')); })()";
    for (nodes, width, is_usual_height) in [(5, 688, true), (9, 688, false), (7, 328, false)] {
        let (_site, page) =
            open(&format!("{{ nodes: {nodes}, depth: 'etcd' }}"), width, "auto").await?;
        page.resize(Size::new(1440, 2000)).await?;
        page.until(&format!("{IS_WHOLE} && (el.offsetHeight === 640) === {is_usual_height}"))
            .await?;
        page.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn a_vertical_swipe_on_the_timeline_scrolls_the_page_and_only_other_touches_seek() -> Result {
    const POSITION: &str = "Number(find('.timeline').ariaValueNow)";
    // Five nodes have the plain slider.
    for nodes in [3, 5] {
        let (_site, page) = open(&format!("{{ nodes: {nodes} }}"), 664, "640px").await?;
        page.resize(Size { width: 820, height: 900, ..PHONE_EMBED }).await?;
        page.js("document.body.style.minHeight = '4000px'; el.scrollIntoView()").await?;
        let position = async || page.read::<u64>(&format!("{FIND} return {POSITION};")).await;
        let end = position().await?;
        swipe(&page, (0.0, 0.0)).await?;
        let tapped = position().await?;
        swipe(&page, (-80.0, 5.0)).await?;
        let dragged = position().await?;
        assert!(dragged < tapped && tapped < end, "{dragged} {tapped} {end}");
        let scrolled: f64 = page.read("return scrollY").await?;
        swipe(&page, (20.0, -150.0)).await?;
        page.until(&format!("scrollY > {scrolled} + 50")).await?;
        assert_eq!(position().await?, dragged);
        page.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn the_warning_about_a_rule_covers_no_other_part() -> Result {
    const OVERLAPS: &str = "[...root.querySelectorAll('.sheet-bar, .bench, .sentence, .time')]
        .filter((part) => {
            const [own, other] = [find('.modified'), part].map((it) => it.getBoundingClientRect());
            return own.top < other.bottom && other.top < own.bottom;
        })
        .map((part) => part.className)";
    let story = "{ scenario: 'without-quorum-size', tab: 'safety' }";
    let (_site, page) = open(story, 688, "640px").await?;
    wait_inside(&page, ".modified").await?;
    for (width, height) in [(688, "640px"), (360, "640px"), (688, "300px")] {
        resize(&page, width, height).await?;
        assert_eq!(value(&page, OVERLAPS).await?, json!([]), "{width} px by {height}");
    }
    page.finish().await
}
