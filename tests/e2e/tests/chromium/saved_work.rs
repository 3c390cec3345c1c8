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
    app.keys("p Space").await?;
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
        app.page.reload().await?;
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
async fn a_run_is_deleted_from_the_library_after_a_confirmation() -> Result {
    let app = app_with_saved_run().await?;
    app.visit("?seed=3").await?;
    app.click("learn").await?;
    app.click("delete-run").await?;
    app.wait_for_text("delete-run", "permanently").await?;
    app.page.expect(&format!("{RUN_KEYS}.length"), 1).await?;
    app.expect_accessible().await?;
    app.page.js("document.querySelector('[data-name=delete-run]').click()").await?;
    app.until(|view| !view.has("delete-run")).await?;
    app.page.expect(&format!("{RUN_KEYS}.length"), 0).await?;
    app.finish().await
}

#[tokio::test]
async fn a_typed_answer_survives_a_reload_and_can_then_be_sent() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=02-an-election&mark=next-term").await?;
    app.page.fill("[data-name=answer]", "2").await?;
    app.page.reload().await?;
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
    app.wait_for_notice("imported work").await?;
    app.page.reload().await?;
    app.click("learn").await?;
    app.wait_for_text("library", "26 lessons done").await?;
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn the_exported_file_brings_back_a_run_after_the_storage_was_cleared() -> Result {
    let app = app_with_saved_run().await?;
    app.visit("?seed=3").await?;
    app.click("learn").await?;
    let catch_download = "HTMLAnchorElement.prototype.click = () => {};
        const { createObjectURL } = URL;
        URL.createObjectURL = (blob) => createObjectURL(window.exported = blob);";
    app.page.js(catch_download).await?;
    app.click("export-learned").await?;
    app.page.until("!!window.exported").await?;
    let file: String = app.page.read("localStorage.clear(); return exported.text()").await?;

    app.drop_files(&[("raftglass-work.txt", &file)]).await?;
    app.wait_for_notice("imported work").await?;
    app.click("offer").await?;
    app.page.wait_for_element("[data-run]").await?;
    app.finish().await
}

/// Opens a lesson that has one question, whose answer is 2.
async fn open_quiz(app: &App) -> Result {
    let script = "cluster nodes=3\nask sum number answer=2\nmark end\n";
    let text =
        "# Quiz\n\n## sum: Sum\n\n1 + 1?\n\n### other\n\nTwo.\n\n## end: End\n\nThat is all.\n";
    app.drop_files(&[("lesson.raft", script), ("en.md", text)]).await?;
    app.wait_for_text("name", "Quiz").await?;
    Ok(())
}

async fn answer_and_finish(app: &App, answer: &str) -> Result {
    app.page.fill("[data-name=answer]", answer).await?;
    app.click("send").await?;
    app.until(|view| !view.has("answer")).await?;
    app.click("card-next").await?;
    app.until(|view| view.has("result-link")).await?;
    Ok(())
}

#[tokio::test]
async fn a_finished_result_stays_until_the_student_starts_again() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    open_quiz(&app).await?;
    answer_and_finish(&app, "2").await?;
    let link = app.page.attr("[data-name=result-link]", "href").await?;

    app.visit("?seed=3").await?;
    open_quiz(&app).await?;
    app.until(|view| view.has("earlier-result")).await?;
    app.expect_accessible().await?;
    app.click("show-result").await?;
    app.until(|view| view.has("result-link")).await?;
    let shown = app.page.attr("[data-name=result-link]", "href").await?;
    assert_eq!(shown, link);

    app.click("start-again").await?;
    answer_and_finish(&app, "2").await?;
    app.page.wait_for_text("body", "attempt 2 in").await?;
    app.finish().await
}

#[tokio::test]
async fn a_second_tab_cannot_replace_a_first_answer() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    open_quiz(&app).await?;
    let driver = app.page.driver();
    let (first_tab, second_tab) = (driver.window().await?, driver.new_tab().await?);
    driver.switch_to_window(second_tab).await?;
    app.visit("?seed=3").await?;
    open_quiz(&app).await?;
    answer_and_finish(&app, "7").await?;
    let link = app.page.attr("[data-name=result-link]", "href").await?;
    let is_stored = "Object.values(localStorage).some((text) => text.includes(':complete'))";
    app.page.until(is_stored).await?;
    driver.close_window().await?;

    driver.switch_to_window(first_tab).await?;
    app.page.fill("[data-name=answer]", "2").await?;
    app.until(|view| !view.has("answer")).await?;
    app.click("card-next").await?;
    app.until(|view| view.has("result-link")).await?;
    let shown = app.page.attr("[data-name=result-link]", "href").await?;
    assert_eq!(shown, link);
    app.finish().await
}

#[tokio::test]
async fn a_long_run_shows_its_progress_and_survives_cancel() -> Result {
    let app = app_with_saved_run().await?;
    app.visit("?seed=3").await?;
    let lengthen = format!(
        "const [key] = {RUN_KEYS};
        localStorage.setItem(key, localStorage.getItem(key) + 'run 80m\\n');
        return localStorage.getItem(key).replace(/saved \\d+/, '');"
    );
    let saved = app.page.js(&lengthen).await?;
    app.click("learn").await?;
    app.page.wait_for_element("[data-run]").await?;
    app.page.js("document.querySelector('[data-run]').click()").await?;
    app.page
        .until("document.querySelector('[data-name=restore-progress] progress')?.value > 0")
        .await?;
    app.click("cancel-restore").await?;
    app.wait_for_notice("not restored").await?;
    let stored =
        format!("{RUN_KEYS}.map((key) => localStorage.getItem(key).replace(/saved \\d+/, ''))");
    app.page.expect(&stored, vec![saved]).await?;
    app.finish().await
}
