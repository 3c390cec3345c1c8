//! Tests where the focus goes when its element can no longer hold it.

use crate::app::App;
use crate::host_page::{open_host_page_with, wait_inside};
use e2e::{Page, Result, Size};

const HEADLINE_HAS_FOCUS: &str = "[data-name=headline]:focus";

/// Opens the list of messages, and clicks a message that the leader has sent.
async fn click_a_message() -> Result<App> {
    let app = App::open(Size::DESKTOP, "?scenario=first-light&depth=etcd&tab=message").await?;
    app.keys("p").await?;
    let step = async || {
        app.keys("Right").await?;
        app.page.count(".message-item").await
    };
    app.page.wait_for("a message is in flight", step, |count| *count > 0).await?;
    app.click_css(".message-item").await?;
    app.until(|view| view.has("drop")).await?;
    Ok(app)
}

/// Focuses an element of the embed.
async fn focus_inside(page: &Page, css: &str) -> Result {
    wait_inside(page, css).await?;
    // The window has no focus of its own until it gets some input.
    page.click("#field").await?;
    page.js(&format!("el.shadowRoot.querySelector({css:?}).focus()")).await.map(drop)
}

/// Runs a statement on the focused element of the embed, which the statement calls `it`.
async fn change_focused(page: &Page, statement: &str) -> Result {
    page.js(&format!("const it = el.shadowRoot.activeElement; {statement}")).await.map(drop)
}

#[tokio::test]
async fn enter_on_drop_moves_the_focus_to_the_headline() -> Result {
    let app = click_a_message().await?;
    app.focus("drop").await?;
    app.keys("Enter").await?;
    app.page.wait_for_element(HEADLINE_HAS_FOCUS).await?;
    app.finish().await
}

#[tokio::test]
async fn a_clicked_button_does_not_pass_the_focus_to_its_neighbour() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3").await?;
    app.keys("1").await?;
    app.click("crash").await?;
    app.until(|view| view.has("restart")).await?;
    app.page.expect("document.activeElement.matches('button')", false).await?;
    app.finish().await
}

#[tokio::test]
async fn the_headline_takes_over_from_a_card_that_leaves_a_presentation() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=03-a-stale-read").await?;
    app.click("present").await?;
    app.page.wait_for_element("[data-name=card-title]:focus").await?;
    app.keys("z p").await?;
    app.page.wait_for_element(HEADLINE_HAS_FOCUS).await?;
    app.finish().await
}

#[tokio::test]
async fn the_call_tree_keeps_the_focus_when_the_source_opens_and_closes() -> Result {
    let app = App::open(Size::DESKTOP, "?scenario=figure-7&depth=etcd&call=MaybeDecrTo").await?;
    app.until(|view| view.has("source")).await?;
    app.focus("call-tree").await?;
    for (key, has_source) in [("Escape", false), ("Enter", true)] {
        app.keys(key).await?;
        app.until(|view| view.has("source") == has_source).await?;
        app.page.wait_for_element("[data-name=call-tree]:focus").await?;
    }
    app.finish().await
}

#[tokio::test]
async fn an_embed_keeps_the_focus_however_its_element_loses_it() -> Result {
    for (css, change) in [
        ("[data-name=step]", "it.remove()"),
        ("[data-name=step]", "it.disabled = true"),
        ("[data-name=step]", "it.style.display = 'none'; it.classList.add('changed')"),
        ("[data-name=step]", "it.style.visibility = 'hidden'; it.classList.add('changed')"),
        ("[data-name=headline]", "it.removeAttribute('tabindex')"),
    ] {
        let (_site, page) = open_host_page_with("{ scenario: 'figure-7' }").await?;
        focus_inside(&page, css).await?;
        change_focused(&page, change).await?;
        let has_moved = format!("el.shadowRoot.activeElement?.matches({css:?}) === false");
        page.until(&format!("{has_moved} /* {change} */")).await?;
        page.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn an_embed_does_not_take_the_focus_back_from_its_host_page() -> Result {
    let (_site, page) = open_host_page_with("{ scenario: 'figure-7' }").await?;
    focus_inside(&page, "[data-name=step]").await?;
    change_focused(&page, "document.querySelector('#field').focus(); it.remove()").await?;
    page.keys("x").await?;
    page.expect("document.activeElement.id", "field").await?;
    page.finish().await
}
