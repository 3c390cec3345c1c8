//! Tests that the web app does what `docs/getting-started.md` says.

use crate::app::App;
use e2e::tour::{STEPS, Step};
use e2e::{Result, Size};

const TOUR: &str = include_str!("../../../../docs/getting-started.md");

#[tokio::test]
async fn every_step_of_the_tour_works_and_its_link_opens_the_last_step() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    for step in STEPS {
        step.perform(&app.page).await?;
    }
    let shared = app.view().await?;
    app.page.goto("about:blank").await?;
    app.page.visit(shared.text("share-link")).await?;
    app.page.wait_for_lanes(3).await?;
    app.wait_for_text("headline", shared.text("headline"))
        .await?;
    assert_eq!(app.view().await?.position(), shared.position());
    app.finish().await
}

#[test]
fn the_page_has_the_labels_narration_and_images_of_the_steps_in_order() {
    let text = Vec::from_iter(TOUR.split_whitespace()).join(" ");
    let mut rest = text.as_str();
    for step in STEPS {
        let expected = match step {
            Step::Click(_, label) => format!("**{label}**"),
            Step::Forward(headline) | Step::Back(headline) => format!("*{headline}"),
            Step::Screenshot(name, _) => format!("(images/{name}.webp)"),
            _ => continue,
        };
        match rest.split_once(&expected) {
            Some((_, after)) => rest = after,
            None => panic!("getting-started.md lacks {expected:?}, or has it too early"),
        }
    }
}
