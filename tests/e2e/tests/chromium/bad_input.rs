//! Tests that markup in a URL or a value is not rendered as HTML, and that binary files are
//! rejected.

use crate::app::App;
use crate::host_page::open_host_page_with;
use e2e::{Result, Size};

const MARKUP: &str = "<img src=x onerror=alert(1)>";

#[tokio::test]
async fn markup_is_shown_as_text() -> Result {
    let query = format!("?depth=etcd&probe={MARKUP}").replace(' ', "%20");
    let app = App::open(Size::DESKTOP, &query).await?;
    assert!(app.view().await?.has_notice(MARKUP));
    app.click_css("[data-name=notice] .dismiss").await?;
    app.until(|view| view.notices.is_empty()).await?;
    app.keys("p").await?;
    app.page.fill("[data-name=value]", &format!("x={MARKUP}")).await?;
    app.keys("Enter Escape").await?;
    app.wait_for_text("headline", "<img src=x").await?;
    for _ in 0..12 {
        app.keys("]").await?;
    }
    assert_eq!(app.page.count("img").await?, 0);
    app.finish().await
}

#[tokio::test]
async fn a_dropped_image_is_rejected() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.drop_files(&[("a.png", "\u{89}PNG\0\0\0\rIHDR")]).await?;
    let view = app.wait_for_notice("is not a plain text").await?;
    assert!(!view.has("script-dialog"));
    app.finish().await
}

#[tokio::test]
async fn an_exported_svg_is_well_formed_whatever_a_value_contains() -> Result {
    let (_site, page) = open_host_page_with("{ nodes: 3, depth: 'etcd' }").await?;
    let commands = r#"'run until leader\npropose leader "\uffff<=1"\nrun until quiet'"#;
    let input = page.js(&format!("return el.glass(1).input({commands})")).await?;
    assert_eq!(input["ok"], true, "{input}");
    let svg = "(await el.glass(1).export('svg')).value";
    page.until(&format!(r"{svg}.includes('\ufffd')")).await?;
    // The browser decodes an SVG image only if it is well-formed XML.
    let decode = format!(
        "const image = new Image();
         image.src = 'data:image/svg+xml,' + encodeURIComponent({svg});
         return image.decode().then(() => true, () => false)"
    );
    assert_eq!(page.js(&decode).await?, true);
    page.close().await
}
