//! Markup in an address or in a value is not rendered as HTML.

use crate::glass::Glass;
use e2e::{Result, Size};

const EVIL: &str = "<img src=x onerror=alert(1)>";

#[tokio::test]
async fn markup_is_shown_as_text() -> Result {
    let query = format!("?depth=etcd&probe={EVIL}").replace(' ', "%20");
    let glass = Glass::open(Size::DESKTOP, &query).await?;
    assert!(glass.view().await?.has_notice(EVIL));
    glass.press_css("[data-name=notice] .dismiss").await?;
    glass.until(|view| view.notices.is_empty()).await?;
    glass.keys("p").await?;
    glass
        .page
        .fill("[data-name=value]", &format!("x={EVIL}"))
        .await?;
    glass.keys("Enter").await?;
    glass.says("headline", "<img src=x").await?;
    for _ in 0..12 {
        glass.keys("]").await?;
    }
    assert_eq!(glass.page.count("img").await?, 0);
    glass.finish().await
}

#[tokio::test]
async fn a_dropped_picture_is_no_script() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass
        .drop_files(&[("a.png", "\u{89}PNG\0\0\0\rIHDR")])
        .await?;
    let view = glass.notice("is no plain text").await?;
    assert!(!view.has("script-dialog"));
    glass.finish().await
}
