//! Lessons and challenges, in every language, by keyboard and by mouse.

use crate::glass::Glass;
use e2e::{Result, Size, some_of};
use std::collections::BTreeSet;
use std::path::Path;

async fn begin(glass: &Glass, lesson: &str) -> Result {
    glass.keys("e").await?;
    glass
        .press_css(&format!("[data-lesson='{lesson}']"))
        .await?;
    glass.until(|view| view.has("lesson")).await.map(drop)
}

/// The lessons or challenges in the library.
async fn listed(glass: &Glass, css: &str) -> Result<Vec<String>> {
    glass.keys("e").await?;
    let mut folders = Vec::new();
    for button in glass
        .page
        .driver()
        .find_all(e2e::thirtyfour::By::Css(css))
        .await?
    {
        folders.extend(button.attr("data-lesson").await?);
    }
    glass.keys("Escape").await?;
    Ok(folders)
}

/// The number of lessons or challenges in the project.
fn count_folders(folder: &str) -> usize {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("..")
        .join(folder);
    let entries = std::fs::read_dir(folder).expect("they are there").flatten();
    entries.filter(|entry| entry.path().is_dir()).count()
}

/// Steps through the cards to the goal, with the last answer to every question. Returns the number of questions.
async fn walk_to_the_goal(glass: &Glass) -> Result<usize> {
    let mut questions = 0;
    for _ in 0..40 {
        let card = glass.view().await?;
        if card.has("goal") {
            return Ok(questions);
        }
        if card.has("question") {
            questions += 1;
            match card.has("answer") {
                true => glass.write("answer", "999").await?,
                false => {
                    glass
                        .press_css(".question li:last-child button, .question button:last-of-type")
                        .await?
                }
            }
            let verdict = glass
                .until(|view| view.text("lesson-verdict").chars().count() > 8)
                .await?;
            assert_ne!(
                verdict.text("card-title"),
                card.text("card-title"),
                "the title contains the verdict"
            );
        }
        let step = card.text("lesson-step").to_owned();
        glass.press("card-next").await?;
        glass.until(|view| view.text("lesson-step") != step).await?;
    }
    panic!("there is no goal")
}

#[tokio::test]
async fn lessons_lead_to_a_goal_that_their_solution_reaches() -> Result {
    for (first, locale) in ["en", "zh"].into_iter().enumerate() {
        let glass = Glass::open(Size::PROJECTOR, &format!("?locale={locale}")).await?;
        let lessons = listed(&glass, ".course [data-lesson]").await?;
        let lessons: Vec<String> = BTreeSet::from_iter(lessons).into_iter().collect();
        assert_eq!(lessons.len(), count_folders("lessons"));
        for lesson in some_of(&lessons[first..], lessons.len()) {
            begin(&glass, &lesson).await?;
            let questions = walk_to_the_goal(&glass).await?;
            assert!(questions >= 2, "{lesson} asks {questions} questions");
            while glass.view().await?.has("hint") {
                glass.press("hint").await?;
            }
            assert!(!glass.view().await?.has("goal-reached"));
            glass.press("solution").await?;
            glass.until(|view| view.has("goal-reached")).await?;
        }
        glass.is_accessible().await?;
        glass.finish().await?;
    }
    Ok(())
}

#[tokio::test]
async fn the_first_lesson_can_be_completed_by_keyboard() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?speed=1").await?;
    begin(&glass, "01-one-leader-one-log").await?;
    glass.keys("Enter Enter Enter").await?;
    glass.until(|view| view.has("question")).await?;
    glass.keys("Enter").await?;
    glass
        .until(|view| view.has_notice("Answer the question"))
        .await?;
    glass.keys("3").await?;
    glass
        .until(|view| view.part_contains("card-title", "n2, not n3"))
        .await?;
    glass.keys("j k").await?;
    glass
        .until(|view| view.part_contains("lesson-step", "4 of 10"))
        .await?;
    glass.keys("j j 1 j j j").await?;
    glass.until(|view| view.has("goal")).await?;
    glass.keys("Escape 3 c p Space").await?;
    glass.until(|view| view.has("goal-reached")).await?;
    glass.finish().await
}

#[tokio::test]
async fn a_lesson_fits_a_phone_and_leaving_it_keeps_the_run() -> Result {
    let glass = Glass::open(Size::PHONE, "?").await?;
    glass.press("begin-learn").await?;
    glass.until(|view| view.has("lesson")).await?;
    for card in 2..=4 {
        glass.press("card-next").await?;
        glass
            .until(|view| view.part_contains("lesson-step", &format!("{card} of")))
            .await?;
    }
    let here = glass.view().await?.lanes;
    glass.press("leave-lesson").await?;
    let left = glass.until(|view| !view.has("lesson")).await?;
    assert_eq!(left.lanes.len(), here.len());
    glass.finish().await
}

/// Opens a challenge from the library at its goal.
async fn begin_challenge(glass: &Glass, challenge: &str) -> Result {
    begin(glass, challenge).await?;
    glass.keys("j").await?;
    glass.until(|view| view.has("goal")).await.map(drop)
}

#[tokio::test]
async fn a_challenge_can_be_solved_by_keyboard_and_its_link_opens_the_run() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    begin_challenge(&glass, "01-two-leaders").await?;
    glass.keys("Escape 2 x").await?;
    glass
        .until(|view| view.text("inputs").starts_with("Inputs so far: 1;"))
        .await?;
    glass
        .keys_until("]", |view| view.has("goal-reached"))
        .await?;
    glass.is_accessible().await?;
    let link = glass
        .page
        .attr("[data-name=result-link]", "href")
        .await?
        .expect("it has an address");
    assert!(link.starts_with("#r1.") && link.len() < 2_000, "{link}");
    glass.keys("e").await?;
    glass
        .until(|view| view.part_contains("library", "✓"))
        .await?;
    glass.visit("?locale=en#top").await?;
    // If only the fragment changes, the page reloads itself.
    glass
        .until(|view| view.has_notice("cannot be opened"))
        .await?;
    glass.visit(&format!("?locale=en{link}")).await?;
    let opened = glass
        .until(|view| view.has_notice("01-two-leaders"))
        .await?;
    assert_eq!(
        opened
            .lanes
            .iter()
            .filter(|lane| lane.role == "Leader")
            .count(),
        2
    );
    glass.keys("e").await?;
    glass.press("forget-learned").await?;
    glass.press("forget-learned").await?;
    glass
        .until(|view| !view.part_contains("library", "✓"))
        .await?;
    glass.finish().await
}

#[tokio::test]
async fn lessons_open_by_name_by_url_and_from_files() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?lesson=03-a-split-vote").await?;
    glass
        .until(|view| view.part_contains("name", "A split vote"))
        .await?;
    glass
        .visit("?locale=zh&src=lessons/02-an-election/")
        .await?;
    glass
        .until(|view| view.part_contains("name", "一次选举"))
        .await?;
    glass
        .visit("?src=lessons/04-the-life-of-an-entry/lesson.raft")
        .await?;
    glass.until(|view| !view.has("lesson")).await?;
    let file = |name: &str| {
        let path = Path::new(env!("CARGO_MANIFEST_DIR"))
            .join("../challenges/01-two-leaders")
            .join(name);
        std::fs::read_to_string(path).expect("the challenge is there")
    };
    glass
        .drop_files(&[
            ("challenge.raft", &file("challenge.raft")),
            ("en.md", &file("en.md")),
        ])
        .await?;
    glass
        .until(|view| view.text("card-title") == "A calm cluster")
        .await?;
    // The field for folders is meant for authors of lessons.
    glass.keys("e").await?;
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("../lessons/03-a-split-vote");
    let folder = folder.canonicalize().expect("the lesson is there");
    let field = glass.page.find("[data-name=lesson-folder]").await?;
    field
        .send_keys(folder.to_str().expect("a path of letters"))
        .await?;
    glass
        .until(|view| view.part_contains("name", "A split vote"))
        .await?;
    glass.finish().await
}

/// The browser reports missing files in its console too, so this test ignores the console.
#[tokio::test]
async fn missing_lessons_are_reported_and_the_run_stays() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    let lanes = glass.view().await?.lanes;
    for (query, missing) in [
        ("?src=lessons/nowhere", "lessons/nowhere"),
        ("?lesson=nothing", "nothing"),
    ] {
        glass.visit(query).await?;
        let view = glass.until(|view| view.has_notice(missing)).await?;
        assert_eq!(view.lanes.len(), lanes.len());
    }
    glass.page.close().await
}

#[tokio::test]
async fn a_number_is_typed_without_pressing_its_field() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?lesson=26-how-many-may-fail").await?;
    glass.keys("j 2 Enter").await?;
    glass.until(|view| view.has("lesson-verdict")).await?;
    glass.finish().await
}

#[tokio::test]
async fn a_question_for_an_index_is_answered_by_clicking_an_entry() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?lesson=04-the-life-of-an-entry").await?;
    glass.keys("j j j").await?;
    glass.until(|view| view.has("question")).await?;
    glass
        .press_css(".lane__log--asks .cell:last-child .cell__box")
        .await?;
    glass.until(|view| view.has("lesson-verdict")).await?;
    assert!(
        glass.page.count(".pin--wrong").await? > 0 && glass.page.count(".pin--right").await? > 0
    );
    glass.is_accessible().await?;
    glass.finish().await
}

#[tokio::test]
async fn the_library_groups_scenarios_by_topic() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    glass.press("learn").await?;
    assert_eq!(glass.page.count(".topic").await?, 9);
    assert_eq!(glass.page.count("[data-scenario]").await?, 40);
    glass.press_css(".topic summary").await?;
    glass.is_accessible().await?;
    glass.press_css("[data-scenario='split-vote']").await?;
    glass
        .until(|view| view.text("name") == "Split vote")
        .await?;
    glass.finish().await
}
