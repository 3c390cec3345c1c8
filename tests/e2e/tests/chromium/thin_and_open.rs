//! Opens thin lines, and opens a node into its three rows.

use crate::app::App;
use e2e::{Result, Size};

const THIN_LINES: &str = "document.querySelectorAll('.lane.is-thin').length";

#[tokio::test]
async fn a_click_or_a_digit_opens_a_thin_line() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=07-when-logs-disagree&mark=hint").await?;
    app.page.wait_for_text(".lane.is-thin", "n2–n6").await?;
    app.expect_accessible().await?;
    app.click_css(".lane.is-thin [role=option]").await?;
    app.page.wait_for_lanes(7).await?;
    app.keys("1").await?;
    app.page.until(&format!("{THIN_LINES} === 1")).await?;
    app.keys("4").await?;
    app.page.until(&format!("{THIN_LINES} === 0")).await?;
    app.finish().await
}

#[tokio::test]
async fn more_opens_the_selected_node_into_three_rows_and_closes_it() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("2").await?;
    app.click("more").await?;
    app.click("toggle-storage").await?;
    app.page.wait_for_text("[data-lane='2'] .lane__log", "WAL 1–1").await?;
    app.expect_accessible().await?;
    app.click("toggle-storage").await?;
    app.page.until("!document.querySelector('.disk')").await?;
    app.finish().await
}
