//! The host page `pages/course.html`, with a strict policy. Scripts know the element in it as `el`.

use e2e::{Page, Result, Site, workspace};

pub async fn course() -> Result<(Site, Page)> {
    let site = Site::course(&workspace().join("e2e/pages"), true).await?;
    let page = Page::at(&site.url("course.html")).await?;
    page.until("!!window.put").await?;
    Ok((site, page))
}

/// The page with an element that has these attributes.
pub async fn course_with(attributes: &str) -> Result<(Site, Page)> {
    let (site, page) = course().await?;
    put(&page, attributes).await?;
    Ok((site, page))
}

/// Adds an element to the page and waits until it is ready.
pub async fn put(page: &Page, attributes: &str) -> Result {
    page.js(&format!("window.el = put('raft-glass', {attributes})"))
        .await?;
    let ready = page.js("return el.glass(1).ready").await?;
    assert_eq!(ready["ok"], true, "{ready}");
    inside(page, ".lane, .raftglass").await
}

/// Waits until something inside the element matches.
pub async fn inside(page: &Page, css: &str) -> Result {
    let found = format!("el.shadowRoot.querySelector({css:?})");
    page.until(&found).await.map(drop)
}
