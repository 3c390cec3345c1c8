//! Tests that buttons, warnings and texts are in view without scrolling, and that nothing covers
//! them.

use crate::app::App;
use crate::frames::FIND;
use crate::host_page::open_host_page;
use e2e::{Page, Result, Size};

/// Waits until the top and the bottom of an element are what a click there would hit.
async fn expect_in_view(page: &Page, css: &str) -> Result {
    let condition = format!(
        "(() => {{ {FIND}
            const element = find({css:?}), box = element?.getBoundingClientRect();
            const isHit = (y) => element.contains(root.elementFromPoint(box.x + box.width / 2, y));
            return !!box && isHit(box.top + 3) && isHit(box.bottom - 3);
        }})()"
    );
    page.until(&condition).await.map(drop)
}

#[tokio::test]
async fn the_mistake_of_a_script_file_is_in_view() -> Result {
    let app = App::open(Size::new(1280, 585), "?nodes=3").await?;
    for mistake in ["crash 9", "crush 1"] {
        app.drop_files(&[("run.raft", &format!("cluster nodes=3\n{mistake}\n"))]).await?;
        let has_text =
            format!("document.querySelector('.script-text')?.value.includes({mistake:?})");
        app.page.until(&has_text).await?;
        app.page.js("document.querySelector('.open-panel').scrollTop = 1000").await?;
        app.click("open-script").await?;
        expect_in_view(&app.page, "[data-name=problem] > p").await?;
    }
    app.finish().await
}

#[tokio::test]
async fn the_action_that_ends_a_panel_is_in_view_and_so_is_the_goal() -> Result {
    for size in [Size::new(1366, 768), Size::new(1280, 585), Size::PHONE] {
        for (query, has_goal) in
            [("?nodes=5", false), ("?lesson=09-build-figure-8&mark=goal", true)]
        {
            let app = App::open(size, query).await?;
            for (key, button) in [("n", "divide"), ("q", "ask"), ("o", "open-script")] {
                app.keys(key).await?;
                expect_in_view(&app.page, &format!("[data-name={button}]")).await?;
                if has_goal && key != "o" {
                    expect_in_view(&app.page, "[data-name=goal-reminder] p").await?;
                }
                app.keys("Escape").await?;
            }
            app.click("menu").await?;
            for link in ["script", "settings"] {
                expect_in_view(&app.page, &format!("[data-name={link}]")).await?;
            }
            app.finish().await?;
        }
    }
    Ok(())
}

#[tokio::test]
async fn a_slide_on_a_phone_has_its_text_and_none_of_the_lecturers_controls() -> Result {
    let app = App::open(Size::PHONE, "?present&path=lecture-1&slide=3").await?;
    for name in ["card-title", "card-next", "exit-presentation"] {
        expect_in_view(&app.page, &format!("[data-name={name}]")).await?;
    }
    assert_eq!(app.page.count("[data-name=presenter-controls] button").await?, 1);
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn a_presented_embed_shows_the_warning_about_a_rule() -> Result {
    let url = "embed.html?scenario=without-joint-quorum&present";
    let app = App::open_page(Size::new(688, 640), url).await?;
    expect_in_view(&app.page, "[data-name=modified]").await?;
    app.finish().await
}

#[tokio::test]
async fn a_lesson_on_a_slide_of_another_deck_has_large_text() -> Result {
    let url = "embed.html?lesson=01&theme=projector&controls=mini";
    let app = App::open_page(Size::new(960, 580), url).await?;
    expect_in_view(&app.page, ".card-text > p:last-of-type").await?;
    let size = "parseFloat(getComputedStyle(find('.card-text')).fontSize)";
    crate::frames::until(&app, &format!("{size} >= 20")).await?;
    app.finish().await
}

#[tokio::test]
async fn the_toolbar_is_one_line_on_a_host_page_without_a_doctype() -> Result {
    let (site, page) = open_host_page().await?;
    page.goto(&site.url("no-doctype.html")).await?;
    expect_in_view(&page, "[data-name=propose]").await?;
    let tops =
        "['crash', 'propose'].map((it) => find(`[data-name=${it}]`).getBoundingClientRect().top)";
    let [left, right]: [f64; 2] = page.read(&format!("{FIND} return {tops};")).await?;
    assert!((left - right).abs() < 1.0, "{left} {right}");
    page.finish().await
}
