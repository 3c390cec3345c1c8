//! Tests Predict with the keyboard, the mouse, a clicker and in an embed.

use crate::app::App;
use crate::cards::MEASURE;
use crate::frames::{PHONE_EMBED, until};
use crate::host_page::{open_host_page_with, wait_inside};
use e2e::{Result, Size};
use serde_json::json;

/// Steps through the start scenario's repair until n3 has to choose its `RejectHint`.
async fn open_at_hint(options: &str, key: &str) -> Result<App> {
    let query = format!("?scenario=stale-tail&depth=etcd&predict=hint{options}");
    let app = App::open(Size::DESKTOP, &query).await?;
    app.page.keys("h").await?;
    for _ in 0..60 {
        if app.view().await?.has("card-facts") {
            return Ok(app);
        }
        app.page.keys(key).await?;
    }
    panic!("no question is asked")
}

#[tokio::test]
async fn an_index_is_typed_and_nothing_gives_it_away() -> Result {
    let app = open_at_hint("", "ArrowRight").await?;
    let texts = "const page = document.querySelector('.raftglass');
        const labels = [...page.querySelectorAll('[title], [aria-label], [aria-valuetext]')];
        return page.textContent + labels.map((it) => [it.title, it.ariaLabel, it.ariaValueText]);";
    let texts: String = app.page.read(texts).await?;
    assert!(!texts.contains("RejectHint 4") && !texts.contains("n3 rejects"), "{texts}");
    app.expect_accessible().await?;
    app.page.keys("4 Enter").await?;
    app.wait_for_text("card-title", "Correct").await?;
    app.page.keys("Enter").await?;
    app.wait_for_text("headline", "n3 rejects").await?;
    app.finish().await
}

#[tokio::test]
async fn a_click_on_a_cell_answers_with_its_index() -> Result {
    let app = open_at_hint("", "ArrowRight").await?;
    app.page.click(".lane:has([data-node='3']) .cell").await?;
    app.wait_for_text("question", "RejectHint 1").await?;
    app.click("compare-strategies").await?;
    app.page.wait_for_element("[data-name=return-to-card]").await?;
    app.click("return-to-card").await?;
    app.wait_for_text("card-title", "Not quite").await?;
    app.finish().await
}

#[tokio::test]
async fn a_clicker_is_enough_in_a_lecture() -> Result {
    let app = open_at_hint("&present", "PageDown").await?;
    assert_eq!(app.page.texts(".answer .letter").await?[..2], ["A", "B"]);
    let places = "return [...document.querySelectorAll('.answer, .answer__label, .logs-pane')]
        .map((it) => JSON.stringify(it.getBoundingClientRect())).join();";
    let before: String = app.page.read(places).await?;
    app.page.keys("PageDown").await?;
    app.wait_for_text("lesson-verdict", "so the hint is 4").await?;
    assert_eq!(app.page.read::<String>(places).await?, before);
    app.expect_accessible().await?;
    app.page.keys("PageDown").await?;
    app.page.wait_for_text(".caption", "n3 rejects").await?;
    app.finish().await
}

#[tokio::test]
async fn an_embedded_practice_set_reports_each_answer_by_its_kind() -> Result {
    let (_site, page) = open_host_page_with("{ practice: '1', predict: 'vote' }").await?;
    wait_inside(&page, "[data-answer=grant]").await?;
    page.js("el.addEventListener('raftglass-answer', ({ detail }) => { window.answer = detail; });
        el.shadowRoot.querySelector('[data-answer=grant]').click();")
        .await?;
    let answer = page.until("window.answer").await?;
    let reported = ["lesson", "card", "given"].map(|name| answer[name].clone());
    assert_eq!(reported, [json!("practice"), json!("vote"), json!("grant")]);
    page.finish().await
}

#[tokio::test]
async fn a_phone_shows_each_question_of_a_practice_set_with_its_options() -> Result {
    let app = App::open(Size::PHONE, "?").await?;
    for (size, page) in [(Size::PHONE, "?practice=7"), (PHONE_EMBED, "embed.html?practice=8")] {
        app.page.resize(size).await?;
        app.page.visit(&app.site.url(&format!("{page}&v=2&locale=en"))).await?;
        until(&app, "find('.narrow .is-asking')").await?;
        let walk =
            format!("{MEASURE} return (await measureCards()).map((it) => it.questionFault);");
        let faults: Vec<Option<String>> = app.page.read(&walk).await?;
        assert!(faults.len() > 10 && faults.iter().all(Option::is_none), "{page}: {faults:?}");
    }
    app.finish().await
}

#[tokio::test]
async fn a_phone_keeps_the_buttons_in_view_through_a_whole_set() -> Result {
    let app = App::open(Size::PHONE, "?practice=55570&v=2&predict=vote,append,commit").await?;
    let is_in_view = |css: &str| {
        format!(
            "const element = document.querySelector('{css}');
            const {{ x, y, width, height }} = element.getBoundingClientRect();
            return element.contains(document.elementFromPoint(x + width / 2, y + height / 2));"
        )
    };
    for number in 1..=11 {
        app.wait_for_text("lesson-step", &format!("{number} of 11")).await?;
        assert!(app.page.read::<bool>(&is_in_view("[data-name=solution]")).await?);
        app.click("solution").await?;
        app.page.wait_for_element("[data-name=card-next]").await?;
        assert!(app.page.read::<bool>(&is_in_view("[data-name=card-next]")).await?);
        app.click("card-next").await?;
    }
    app.wait_for_text("misses", "Question 11").await?;
    app.expect_accessible().await?;
    app.click("retry").await?;
    app.wait_for_text("lesson-step", "Retry 1 of 11").await?;
    app.finish().await
}
