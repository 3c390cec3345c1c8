//! Tests the library's search.

use crate::app::App;
use e2e::{Result, Size};

#[tokio::test]
async fn the_search_loads_on_demand_and_opens_the_card_that_it_found() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.click("learn").await?;
    app.page.wait_for_element("[data-name=library-search]").await?;
    let requests = app.page.requests().await?;
    assert!(!requests.iter().any(|url| url.contains("library.en.json")));
    app.page.fill("[data-name=library-search]", "naming the previous entry").await?;
    app.wait_for_text("library-results", "When logs disagree").await?;
    app.expect_accessible().await?;
    app.page.click("[data-name=library-results] button").await?;
    app.wait_for_text("card-title", "Naming the previous entry").await?;
    app.finish().await
}

#[tokio::test]
async fn a_lecture_is_one_click_from_its_presentation_and_from_its_plan() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for number in 1..=3 {
        app.visit("?").await?;
        app.click("learn").await?;
        app.click_css(&format!(".lectures li:nth-child({number}) [data-name=present-lecture]"))
            .await?;
        app.page.wait_for_element(".presenting [data-name=card-title]").await?;
    }
    app.visit("?").await?;
    app.click("learn").await?;
    app.click_css(".lectures li:last-child [data-name=lecture-plan]").await?;
    app.page.wait_for_text("h2:target", "Lecture 3").await?;
    app.expect_accessible().await?;
    app.page.click("main a[href$='path=lecture-3']").await?;
    app.page.wait_for_element(".presenting [data-name=card-title]").await?;
    app.finish().await
}

#[tokio::test]
async fn help_leads_to_the_manual_which_fits_a_phone() -> Result {
    let app = App::open(Size::PHONE, "?").await?;
    app.click("menu").await?;
    app.click("help").await?;
    app.page.wait_for_text("h1", "Raftglass manual").await?;
    for page in ["getting-started", "glossary", "command-line"] {
        app.page.click(&format!("nav a[href='{page}.html']")).await?;
        app.page.wait_for_element(&format!("[aria-current][href='{page}.html']")).await?;
        app.page.expect("document.documentElement.scrollWidth <= innerWidth", true).await?;
        app.expect_accessible().await?;
    }
    app.finish().await
}
