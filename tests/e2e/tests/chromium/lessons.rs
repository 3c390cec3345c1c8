//! Tests lessons and challenges with the keyboard, the mouse and touch.

use crate::app::App;
use crate::host_page::{add_element, open_host_page, wait_inside};
use e2e::{Result, Size};
use std::collections::BTreeSet;
use std::path::Path;
use test_support::sweep;

/// Opens a lesson from the library.
async fn open_lesson(app: &App, lesson: &str) -> Result {
    app.keys("e").await?;
    app.click_css(&format!("[data-lesson='{lesson}']")).await?;
    app.until(|view| view.has("lesson")).await.map(drop)
}

/// Opens the library, returns the IDs of the lessons or challenges that match `css`, and closes it
/// again.
async fn library_ids(app: &App, css: &str) -> Result<Vec<String>> {
    app.keys("e").await?;
    let mut ids = Vec::new();
    for button in app.page.driver().find_all(e2e::thirtyfour::By::Css(css)).await? {
        ids.extend(button.attr("data-lesson").await?);
    }
    app.keys("Escape").await?;
    Ok(ids)
}

/// Returns the number of lessons or challenges in a directory of the repository.
fn count_dirs(dir: &str) -> usize {
    let dir = e2e::workspace().join(dir);
    let entries = std::fs::read_dir(dir).expect("the directory exists").flatten();
    entries.filter(|entry| entry.path().is_dir()).count()
}

/// Steps through the cards until the goal is shown, and returns the number of questions. Answers
/// each question with its last choice, or with 999 if it has an input field, and asserts that the
/// answer changes the card's title.
async fn step_to_goal(app: &App) -> Result<usize> {
    let mut questions = 0;
    for _ in 0..40 {
        let card = app.view().await?;
        if card.has("goal") {
            return Ok(questions);
        }
        if card.has("question") {
            questions += 1;
            if card.has("answer") {
                app.fill("answer", "999").await?;
                app.click("send").await?;
            } else {
                app.click_css(".question li:last-child button, .question button:last-of-type")
                    .await?;
                // A question for a set of nodes has a separate button to submit the selection.
                if card.has("send") {
                    app.click("send").await?;
                }
            }
            let verdict = app.until(|view| view.text("lesson-verdict").chars().count() > 8).await?;
            assert_ne!(
                verdict.text("card-title"),
                card.text("card-title"),
                "answering changes the title of the card"
            );
        }
        let step = card.text("lesson-step").to_owned();
        app.click("card-next").await?;
        app.until(|view| view.text("lesson-step") != step).await?;
    }
    panic!("there is no goal")
}

/// Plays one lesson per language. If the sweep is full, plays every lesson in English, and all
/// but the first in Chinese.
#[tokio::test]
async fn sampled_lessons_lead_to_a_goal_that_their_solution_reaches() -> Result {
    for (first, locale) in ["en", "zh"].into_iter().enumerate() {
        let app = App::open(Size::PROJECTOR, &format!("?locale={locale}")).await?;
        let lessons = library_ids(&app, ".course [data-lesson]").await?;
        let lessons: Vec<String> = BTreeSet::from_iter(lessons).into_iter().collect();
        assert_eq!(lessons.len(), count_dirs("lessons"));
        for lesson in sweep::one_in(lessons.len(), &lessons[first..]) {
            open_lesson(&app, lesson).await?;
            let questions = step_to_goal(&app).await?;
            assert!(questions >= 2, "{lesson} asks {questions} questions");
            while app.view().await?.has("hint") {
                app.click("hint").await?;
            }
            assert!(!app.view().await?.has("goal-reached"));
            app.click("solution").await?;
            app.until(|view| view.has("goal-reached")).await?;
        }
        app.expect_accessible().await?;
        app.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn the_first_lesson_can_be_completed_by_keyboard() -> Result {
    let app = App::open(Size::DESKTOP, "?speed=1").await?;
    open_lesson(&app, "01-one-leader-one-log").await?;
    app.keys("Enter Enter Enter").await?;
    app.until(|view| view.has("question")).await?;
    app.keys("Enter").await?;
    app.until(|view| view.has_notice("Answer the question")).await?;
    app.keys("3").await?;
    app.until(|view| view.text_contains("card-title", "n2, not n3")).await?;
    app.keys("j k").await?;
    app.until(|view| view.text_contains("lesson-step", "4 of 10")).await?;
    app.keys("j j 1 j j j").await?;
    app.until(|view| view.has("goal")).await?;
    app.keys("Escape 3 c p Space").await?;
    app.until(|view| view.has("goal-reached")).await?;
    app.finish().await
}

#[tokio::test]
async fn on_a_phone_cards_advance_and_leaving_the_lesson_keeps_the_node_count() -> Result {
    let app = App::open(Size::PHONE, "?").await?;
    app.click("begin-learn").await?;
    app.until(|view| view.has("lesson")).await?;
    for card in 2..=4 {
        app.click("card-next").await?;
        app.until(|view| view.text_contains("lesson-step", &format!("{card} of"))).await?;
    }
    let here = app.view().await?.lanes;
    app.click("leave-lesson").await?;
    let left = app.until(|view| !view.has("lesson")).await?;
    assert_eq!(left.lanes.len(), here.len());
    app.finish().await
}

/// Opens a challenge from the library at its goal.
async fn open_challenge(app: &App, challenge: &str) -> Result {
    open_lesson(app, challenge).await?;
    app.keys("j").await?;
    app.until(|view| view.has("goal")).await.map(drop)
}

#[tokio::test]
async fn a_challenge_is_solved_by_keyboard_then_links_are_checked_and_progress_is_reset() -> Result
{
    let app = App::open(Size::DESKTOP, "?").await?;
    open_challenge(&app, "01-two-leaders").await?;
    app.keys("Escape 2 x").await?;
    app.until(|view| view.text("inputs").starts_with("Inputs so far: 1.")).await?;
    app.keys_until("]", |view| view.has("goal-reached")).await?;
    app.expect_accessible().await?;
    let link = app.page.attr("[data-name=result-link]", "href").await?.expect("the link has a URL");
    let link = link.trim_start_matches(&app.site.url(""));
    assert!(link.starts_with("#r1.") && link.len() < 2_000, "{link}");
    app.keys("e").await?;
    app.until(|view| view.text_contains("library", "✓")).await?;
    app.visit("?locale=en#top").await?;
    // If only the fragment changes, the page reloads itself.
    app.until(|view| view.has_notice("cannot be opened")).await?;
    app.visit(&format!("?locale=en{link}")).await?;
    let opened =
        app.until(|view| view.text_contains("linked-verdict", "reached with 1 input")).await?;
    assert!(opened.text_contains("name", "Two leaders at once"));
    app.expect_accessible().await?;
    assert_eq!(opened.lanes.iter().filter(|lane| lane.role == "Leader").count(), 2);
    app.keys("e").await?;
    app.click("forget-learned").await?;
    app.click("forget-learned").await?;
    app.until(|view| !view.text_contains("library", "✓")).await?;
    app.finish().await
}

#[tokio::test]
async fn on_a_phone_solving_a_challenge_scrolls_to_its_link() -> Result {
    let app = App::open(Size::PHONE, "?lesson=01-two-leaders&mark=goal").await?;
    app.until(|view| view.has("goal")).await?;
    app.keys("Escape 2 x").await?;
    app.keys_until("]", |view| view.has("goal-reached")).await?;
    app.page
        .until(
            "document.querySelector('[data-name=copy-result]').getBoundingClientRect().bottom
             <= document.querySelector('.card-actions').getBoundingClientRect().top",
        )
        .await?;
    app.finish().await
}

#[tokio::test]
async fn lessons_open_by_name_by_url_and_from_files() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=03-a-split-vote").await?;
    app.until(|view| view.text_contains("name", "A split vote")).await?;
    app.visit("?locale=zh&src=lessons/02-an-election/").await?;
    app.until(|view| view.text_contains("name", "领导者选举")).await?;
    app.visit("?src=lessons/04-the-life-of-an-entry/lesson.raft").await?;
    app.until(|view| !view.has("lesson")).await?;
    let file = |name: &str| {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../../challenges/01-two-leaders")
            .join(name);
        std::fs::read_to_string(path).expect("the challenge is there")
    };
    app.drop_files(&[("challenge.raft", &file("challenge.raft")), ("en.md", &file("en.md"))])
        .await?;
    app.until(|view| view.text("card-title") == "A healthy cluster").await?;
    // Lesson authors open their directory through this file input.
    app.keys("e").await?;
    let dir = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../lessons/03-a-split-vote");
    let dir = dir.canonicalize().expect("the lesson is there");
    let field = app.page.find("[data-name=lesson-folder]").await?;
    field.send_keys(dir.to_str().expect("the path is UTF-8")).await?;
    app.until(|view| view.text_contains("name", "A split vote")).await?;
    app.finish().await
}

/// The browser logs missing files to its console, so this test does not check the console.
#[tokio::test]
async fn missing_lessons_are_reported_and_the_node_count_is_unchanged() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    let lanes = app.view().await?.lanes;
    for (query, missing) in
        [("?src=lessons/nowhere", "lessons/nowhere"), ("?lesson=nothing", "nothing")]
    {
        app.visit(query).await?;
        let view = app.until(|view| view.has_notice(missing)).await?;
        assert_eq!(view.lanes.len(), lanes.len());
    }
    app.page.close().await
}

#[tokio::test]
async fn a_number_can_be_typed_without_clicking_its_field() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=26-how-many-may-fail").await?;
    app.keys("j 2 Enter").await?;
    app.until(|view| view.has("lesson-verdict")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_question_for_an_index_is_answered_by_clicking_an_entry() -> Result {
    let app = App::open(Size::DESKTOP, "?lesson=04-the-life-of-an-entry").await?;
    app.keys("j j j").await?;
    app.until(|view| view.has("question")).await?;
    app.click_css(".cell[data-answer='2']").await?;
    app.until(|view| view.has("lesson-verdict")).await?;
    assert_eq!(app.page.texts(".ruler__index .is-wrong").await?, ["2"]);
    assert_eq!(app.page.texts(".ruler__index:has(.lit)").await?, ["1"]);
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn the_library_groups_scenarios_by_topic() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    app.click("learn").await?;
    assert_eq!(app.page.count(".topic").await?, 11);
    assert_eq!(app.page.count("[data-scenario]").await?, 61);
    app.click_css(".topic summary").await?;
    app.expect_accessible().await?;
    app.click_css("[data-scenario='split-vote']").await?;
    app.until(|view| view.text("name") == "Split vote").await?;
    app.finish().await
}

#[tokio::test]
async fn an_english_lesson_opens_if_missing_files_are_answered_with_a_page() -> Result {
    let (_site, page) = open_host_page().await?;
    let server = r"
        const files = {
          '/mine/lesson.raft?v=2': 'cluster\nmark a',
          '/mine/en.md?v=2': '# Mine\n## a: A\n* Press <Enter>\n* Call **`Step`**',
        };
        const fetchFile = window.fetch;
        window.fetch = async (url, options) => {
          const path = String(url).replace(location.origin, '');
          if (!path.startsWith('/mine/')) return fetchFile(url, options);
          const headers = { 'Content-Type': files[path] ? 'text/plain' : 'text/html' };
          return new Response(files[path] ?? '<!doctype html>', { headers });
        };";
    page.js(server).await?;
    add_element(&page, "{ src: '/mine/?v=2' }").await?;
    wait_inside(&page, ".card-text li strong code").await?;
    let item = "el.shadowRoot.querySelector('.card-text li').textContent";
    page.expect(item, "Press <Enter>").await?;
    page.close().await
}
