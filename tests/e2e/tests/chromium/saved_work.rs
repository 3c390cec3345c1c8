//! Tests that work is kept in the browser's real storage, or that the user is told.

use crate::app::App;
use e2e::{Result, Size};

const RUN_KEYS: &str = "Object.keys(localStorage).filter((key) => key.includes('.work.')).sort()";

/// Fills `localStorage` to the last character, as another app on the same site could.
const FILL_STORAGE: &str = "
    let filler = '';
    for (let size = 1 << 23; size > 0; size >>= 1) {
      try {
        localStorage.setItem('other', filler + 'x'.repeat(size));
        filler += 'x'.repeat(size);
      } catch {}
    }";

/// Opens the app and saves one small run.
async fn app_with_saved_run() -> Result<App> {
    let app = App::open(Size::DESKTOP, "?seed=2").await?;
    app.keys("p").await?;
    app.page.until(&format!("{RUN_KEYS}.length === 1")).await?;
    Ok(app)
}

#[tokio::test]
async fn reloads_and_back_keep_a_run_under_its_key_with_its_branches() -> Result {
    let app = app_with_saved_run().await?;
    let keys = app.page.js(&format!("return {RUN_KEYS}")).await?;
    app.keys("ArrowRight Home c").await?;
    app.wait_for_notice("new branch").await?;
    for _ in 0..2 {
        app.page.driver().refresh().await?;
        app.wait_for_notice("restored where you left off").await?;
    }
    app.visit("?seed=3").await?;
    app.keys("ArrowRight").await?;
    app.page.driver().back().await?;
    app.click("position").await?;
    app.until(|view| view.has("branch")).await?;
    app.visit("?seed=4").await?;
    app.page.expect(RUN_KEYS, keys).await?;
    app.finish().await
}

#[tokio::test]
async fn full_storage_deletes_nothing_and_is_reported() -> Result {
    let app = app_with_saved_run().await?;
    app.visit("?scenario=figure-8").await?;
    let keys = app.page.js(&format!("return {RUN_KEYS}")).await?;
    app.page.js(FILL_STORAGE).await?;
    app.keys("p").await?;
    app.wait_for_notice("This run could not be saved").await?;
    app.page.expect(RUN_KEYS, keys).await?;
    app.expect_accessible().await?;
    app.visit("?lesson=01").await?;
    app.click("card-next").await?;
    app.wait_for_notice("progress could not be saved").await?;
    app.finish().await
}

#[tokio::test]
async fn a_typed_answer_survives_a_reload_and_can_then_be_sent() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=02-an-election&mark=next-term").await?;
    app.page.fill("[data-name=answer]", "2").await?;
    app.page.driver().refresh().await?;
    app.until(|view| view.text("answer") == "2").await?;
    app.click("send").await?;
    app.until(|view| !view.has("answer")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_library_imports_exported_progress() -> Result {
    let file = e2e::workspace().join("tests/released/d1e02c7/learned.txt");
    let file = file.canonicalize().expect("the file exists");
    let app = App::open(Size::DESKTOP, "?").await?;
    app.click("learn").await?;
    let field = app.page.find("[data-name=import-learned]").await?;
    field.send_keys(file.display().to_string()).await?;
    app.wait_for_notice("imported progress").await?;
    app.page.driver().refresh().await?;
    app.click("learn").await?;
    app.wait_for_text("library", "25 lessons done").await?;
    app.expect_accessible().await?;
    app.finish().await
}
