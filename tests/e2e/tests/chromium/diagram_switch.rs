//! Chooses a diagram and its focus, and opens thin lines.

use crate::app::App;
use crate::frames::FIND;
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

/// Counts the matching elements of the app or of an embed.
async fn count(app: &App, css: &str) -> Result<usize> {
    app.page.read(&format!("{FIND} return root.querySelectorAll({css:?}).length;")).await
}

/// Chooses the diagram with this number, in whichever form the switch has.
async fn choose(app: &App, number: usize) -> Result {
    if count(app, "select[data-name=diagram]").await? == 1 {
        let list = "const list = root.querySelector('[data-name=diagram]');";
        let change = "list.dispatchEvent(new Event('change', { bubbles: true, composed: true }));";
        return app
            .page
            .js(&format!("{FIND} {list} list.value = {number} - 1; {change}"))
            .await
            .map(drop);
    }
    if count(app, "[data-name=diagram]").await? == 0 {
        app.click("more").await?;
    }
    app.click_css(&format!("[data-name=diagram] > button:nth-child({number})")).await.map(drop)
}

#[tokio::test]
async fn the_switch_shows_each_diagram_in_the_app_a_presentation_an_embed_and_on_a_phone() -> Result
{
    let app = App::open(Size::DESKTOP, "?").await?;
    for (size, page) in [
        (Size::DESKTOP, "?"),
        (Size::PROJECTOR, "?present&"),
        (Size::new(688, 640), "embed.html?"),
        (Size::new(390, 664), "?"),
    ] {
        app.page.resize(size).await?;
        app.visit(&format!("{page}scenario=figure-7&locale=en")).await?;
        for (number, drawn) in [(2, ".disk"), (3, "[data-lane='1']"), (4, ".ring"), (1, ".lane")] {
            choose(&app, number).await?;
            let is_drawn = format!("(() => {{ {FIND} return !!find(`.logs-pane {drawn}`); }})()");
            app.page.until(&is_drawn).await?;
            assert!(count(&app, ".ring").await? <= 1, "{page} {number}");
            // axe copies the styles of a shadow root, which the embed's policy forbids.
            if !page.starts_with("embed") {
                app.expect_accessible().await?;
            }
        }
    }
    app.finish().await
}

#[tokio::test]
async fn clicks_and_keys_change_the_focus() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd").await?;
    app.keys("1").await?;
    app.click_css("[data-focus='1']").await?;
    app.page.until("document.querySelector(\"[data-lane='2']\").matches('.is-thin')").await?;
    app.click_css("[data-lane='2'] [role=option]").await?;
    app.page.until("!document.querySelector(\"[data-lane='2']\").matches('.is-thin')").await?;
    app.page.until(&format!("{THIN_LINES} === 1")).await?;
    app.keys("@ 1 @").await?;
    app.page.until(&format!("{THIN_LINES} === 0")).await?;
    app.finish().await
}
