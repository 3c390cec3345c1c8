//! Tests the share dialog and its links.

use crate::app::App;
use e2e::{Result, Size};

#[tokio::test]
async fn a_shared_link_opens_the_same_state() -> Result {
    let app = App::open_page(Size::DESKTOP, "?locale=en&scenario=figure-8&mark=c").await?;
    let App { page, site } = &app;
    let position = page.text("[data-name=position]").await?;
    page.keys("u").await?;
    page.wait_for_element("[data-name=share-link]").await?;
    page.expect_accessible().await?;
    page.screenshot("share").await?;
    let folded = app.view().await?;
    assert!(folded.has("copy-link") && !folded.has("share-frame") && !folded.has("share-png"));
    app.click("fold-embed").await?;
    app.until(|view| view.has("share-frame")).await?;
    let value = async |name: &str| {
        let script = format!("return document.querySelector('[data-name={name}]').value");
        page.read::<String>(&script).await
    };
    let link = value("share-link").await?;
    assert!(link.starts_with(&site.url("?locale=en&depth=paper#r1.")), "{link}");
    assert!(link.len() < 2_000, "{} characters", link.len());
    let (frame, tag) = (value("share-frame").await?, value("share-tag").await?);
    assert!(frame.contains(&site.url("embed.html?locale=en&amp;depth=paper&amp;title=")));
    assert!(frame.contains(&link[link.find("#r1.").expect("the link has the run")..]));
    assert!(tag.contains("<raft-glass locale=\"en\" depth=\"paper\" link=\"#r1."));
    let has_code = link.len() <= 1_200;
    assert_eq!(page.count(".share-code").await?, usize::from(has_code));
    page.goto("about:blank").await?;
    page.visit(&link).await?;
    assert_eq!(page.text("[data-name=position]").await?, position);
    // In a lesson, the link leads to the card.
    page.goto("about:blank").await?;
    app.visit("?lesson=07&mark=rejected").await?;
    page.wait_for_element("[data-name=lesson]").await?;
    page.keys("u").await?;
    page.wait_for_element("[data-name=share-link]").await?;
    let card = site.url("?locale=en&lesson=07-when-logs-disagree&mark=rejected");
    assert_eq!(value("share-link").await?, card);
    assert_eq!(page.count(".share-code").await?, 1);
    app.finish().await
}
