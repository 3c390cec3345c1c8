//! Tests the puzzle page: editing logs, reading the answers, playing proofs, and exercises.

use crate::app::App;
use crate::host_page::open_host_page;
use e2e::{Result, Size};

const TEXT: &str = "[data-name=text]";
const REACHABILITY: &str = "[data-name=reachability]";

#[tokio::test]
async fn logs_typed_into_the_diagram_are_answered_and_played() -> Result {
    let app = App::open_page(Size::DESKTOP, "puzzle.html?locale=en#logs=-/-/-").await?;
    let page = &app.page;
    page.wait_for_element(REACHABILITY).await?;
    page.click("[data-name=cell-1-1]").await?;
    page.type_text("1 1 1 1/1 1 2 2/1 1 3").await?;
    page.wait_for_text(REACHABILITY, "n1 and n2 cannot have voted").await?;
    app.expect_accessible().await?;

    page.keys("Backspace").await?;
    page.wait_for_text("[data-name=order]", "n3 < n1 < n2").await?;
    let logs = "n1: 1 1 1 1\nn2: 1 1 2 2\nn3: 1 1";
    assert_eq!(page.eval_on(TEXT, "value").await?, logs);
    app.expect_accessible().await?;

    page.click("[data-name=play-origin]").await?;
    page.wait_for_lanes(3).await?;
    page.js("history.back()").await?;
    page.wait_for_element(REACHABILITY).await?;
    assert_eq!(page.eval_on(TEXT, "value").await?, logs);
    app.finish().await
}

#[tokio::test]
async fn an_error_names_its_line_and_keeps_the_text() -> Result {
    let app = App::open_page(Size::PHONE, "puzzle.html?locale=zh&embed").await?;
    let page = &app.page;
    page.wait_for_text(REACHABILITY, "不早于任期 4").await?;
    page.click(TEXT).await?;
    page.eval_on(TEXT, "select()").await?;
    // The text is invalid after `term`, and the text field must keep the focus.
    page.type_text("1 term=2/1 x").await?;
    page.wait_for_text("[data-name=reading]", "第 1 行第 12 列").await?;
    assert_eq!(page.eval_on(TEXT, "value").await?, "1 term=2/1 x");
    assert_eq!(page.count(REACHABILITY).await?, 0);
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn an_exercise_shows_its_solution_after_the_answer() -> Result {
    let url = "puzzle.html?locale=en#exercise=7&level=easy";
    let app = App::open_page(Size::DESKTOP, url).await?;
    let page = &app.page;
    page.wait_for_element("[data-name=ask-reachable]").await?;
    assert_eq!(page.count(REACHABILITY).await?, 0);
    app.expect_accessible().await?;

    page.click("[data-name=ask-reachable] label:last-child").await?;
    page.click("[data-name=submit]").await?;
    page.wait_for_element(REACHABILITY).await?;
    let link = page.eval_on("[data-name=hand-in]", "value").await?;
    assert_eq!(link, app.site.url(&format!("{url}&v=1&reachable=no")));
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn unchecked_answers_survive_a_reload_a_new_visit_and_back() -> Result {
    const CHECKED: &str = "document.querySelectorAll('.puzzle-choices :checked').length === 2";
    let url = "puzzle.html?locale=en#exercise=2&level=easy";
    let app = App::open_page(Size::DESKTOP, url).await?;
    let page = &app.page;
    page.wait_for_element("[data-name=ask-reachable]").await?;
    page.click("[data-name=ask-reachable] label").await?;
    page.wait_for_element("[data-name=ask-winners]").await?;
    page.click("[data-name=ask-winners] label").await?;
    page.until("location.hash.includes('draft=y1')").await?;
    page.reload().await?;
    page.until(CHECKED).await?;
    assert_eq!(page.count(REACHABILITY).await?, 0);

    page.goto("about:blank").await?;
    page.visit(&app.site.url(url)).await?;
    page.until(CHECKED).await?;
    page.wait_for_text("[data-name=restored]", "restored").await?;
    app.expect_accessible().await?;

    page.click("[data-name=new-puzzle]").await?;
    page.click("[data-name=preset]").await?;
    page.wait_for_element(REACHABILITY).await?;
    page.js("history.back()").await?;
    page.until(CHECKED).await?;
    app.finish().await
}

#[tokio::test]
async fn full_storage_is_reported_and_the_url_keeps_the_answers() -> Result {
    let url = "puzzle.html?locale=zh#exercise=2&level=easy";
    let app = App::open_page(Size::PHONE, url).await?;
    let page = &app.page;
    page.js("Storage.prototype.setItem = () => { throw new DOMException('full'); }").await?;
    page.wait_for_element("[data-name=ask-reachable]").await?;
    page.click("[data-name=ask-reachable] label").await?;
    page.wait_for_text("[data-name=not-saved]", "存储已满").await?;
    app.expect_accessible().await?;
    page.reload().await?;
    page.wait_for_element("[data-name=ask-winners]").await?;
    app.finish().await
}

#[tokio::test]
async fn a_title_is_skipped_and_unknown_logs_survive_an_edit() -> Result {
    let url = "puzzle.html?locale=en#logs=Quiz+2%0AS1:+1+1+3%0AS2:+1+2%0Anodes=3";
    let app = App::open_page(Size::DESKTOP, url).await?;
    let page = &app.page;
    page.wait_for_text("[data-name=reading]", "was skipped").await?;
    page.wait_for_text(REACHABILITY, "Yes, for some values").await?;
    page.wait_for_text("[data-name=elections]", "depends on the unknown logs").await?;
    app.expect_accessible().await?;

    page.click("[data-name=cell-2-3]").await?;
    page.until("location.hash.includes('S2:+1+2+2')").await?;
    page.reload().await?;
    page.wait_for_element(REACHABILITY).await?;
    let logs = "S1: 1 1 3\nS2: 1 2 2\nS3: ?";
    assert_eq!(page.eval_on(TEXT, "value").await?, logs);
    page.click("[data-name=play-origin]").await?;
    page.wait_for_lanes(3).await?;
    app.finish().await
}

#[tokio::test]
async fn an_embedded_puzzle_reports_the_version_when_it_is_ready() -> Result {
    let (_site, page) = open_host_page().await?;
    let script = "window.el = put('raft-glass', { puzzle: '1 2 / 1 / 1' });
        return el.glass(1).ready";
    let ready = page.js(script).await?;
    assert_eq!(ready["value"]["version"], env!("CARGO_PKG_VERSION"));
    let frame = "el.shadowRoot.querySelector('iframe').contentDocument";
    page.until(&format!("!!{frame}.querySelector('{REACHABILITY}')")).await?;
    page.close().await
}
