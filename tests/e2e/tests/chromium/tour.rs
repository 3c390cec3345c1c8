//! Tests that the web app does what `docs/getting-started.md` says.

use crate::app::App;
use e2e::tour::STEPS;
use e2e::{Result, Size};

#[tokio::test]
async fn every_step_of_the_tour_works_and_its_link_opens_the_last_step() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for step in STEPS {
        step.perform(&app.page).await?;
    }
    // A skip keeps the summary as the headline, whereas a link narrates its step, as a key does.
    let end = app.view().await?.position();
    app.keys_until("ArrowLeft", |view| view.position() < end).await?;
    app.click("share").await?;
    let shared = app.until(|view| view.has("share-link")).await?;
    app.page.goto("about:blank").await?;
    app.page.visit(shared.text("share-link")).await?;
    app.page.wait_for_lanes(5).await?;
    app.wait_for_text("headline", shared.text("headline")).await?;
    assert_eq!(app.view().await?.position(), shared.position());
    app.finish().await
}
