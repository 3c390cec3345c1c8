//! Switches the layers of a diagram in its legend.

use crate::app::App;
use crate::frames::FIND;
use e2e::{Result, Size};

const RUN: &str = "scenario=stale-tail&depth=etcd&locale=en";

async fn wait_until_drawn(app: &App, css: &str, is_drawn: bool) -> Result {
    let condition = format!("(() => {{ {FIND} return !!find({css:?}) === {is_drawn}; }})()");
    app.page.until(&condition).await.map(drop)
}

/// The driver does not reach into the shadow root of an embed, so there a script clicks.
async fn click(app: &App, name: &str) -> Result {
    if app.page.count("raft-glass").await? == 0 {
        return app.click(name).await;
    }
    let css = format!("[data-name={name}]");
    wait_until_drawn(app, &css, true).await?;
    app.page.js(&format!("{FIND} find({css:?}).click();")).await.map(drop)
}

#[tokio::test]
async fn the_legend_switches_layers_in_the_app_a_presentation_an_embed_and_on_a_phone() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for (size, page) in [
        (Size::DESKTOP, "?"),
        (Size::PROJECTOR, "?present&"),
        (Size::new(688, 640), "embed.html?"),
        (Size::PHONE, "?"),
    ] {
        app.page.resize(size).await?;
        app.visit(&format!("{page}{RUN}")).await?;
        click(&app, "legend-link").await?;
        click(&app, "every-layer").await?;
        wait_until_drawn(&app, ".strip-word", true).await?;
        click(&app, "only-subject").await?;
        wait_until_drawn(&app, ".strip-word", false).await?;
        click(&app, "layer-progress").await?;
        wait_until_drawn(&app, ".strip-word", true).await?;
        app.page.js(&format!("{FIND} find('[data-name=layer-progress]').focus();")).await?;
        app.keys("Space").await?;
        wait_until_drawn(&app, ".strip-word", false).await?;
        // axe copies the styles of a shadow root, which the embed's policy forbids.
        if !page.starts_with("embed") {
            app.expect_accessible().await?;
        }
    }
    app.finish().await
}

#[tokio::test]
async fn hidden_layers_are_counted_and_survive_a_reload() -> Result {
    let app = App::open(Size::DESKTOP, &format!("?{RUN}&hide=applied,ready")).await?;
    app.wait_for_text("legend-link", "Legend +2").await?;
    app.keys("l").await?;
    app.click("layer-progress").await?;
    app.wait_for_text("legend-link", "Legend +3").await?;
    app.page.reload().await?;
    app.wait_for_text("legend-link", "Legend +3").await?;
    app.finish().await
}
