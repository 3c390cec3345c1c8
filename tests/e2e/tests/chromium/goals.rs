//! Solves lesson goals in a 688×640 embed with the keyboard alone.

use crate::app::App;
use e2e::{Page, Result, Size};

const EMBED: Size = Size::new(688, 640);

/// The shadow root that contains the embed.
const ROOT: &str = "document.querySelector('raft-glass').shadowRoot";

/// More presses of Tab than any screen has controls.
const MAX_TABS: usize = 150;

/// Moves to the control `name` and presses Enter.
async fn activate(page: &Page, document: &str, name: &str) -> Result {
    tab_to(page, document, name).await?;
    page.keys("Enter").await
}

/// Presses Tab until the control `name` has the focus, and checks that nothing hides it.
/// `document` is an expression for the document or shadow root of the app.
async fn tab_to(page: &Page, document: &str, name: &str) -> Result {
    let css = format!("[data-name={name}]");
    page.until(&format!("!!{document}.querySelector('{css}')")).await?;
    let has_focus = format!("return !!{document}.activeElement?.matches('{css}')");
    for _ in 0..MAX_TABS {
        if page.read(&has_focus).await? {
            return expect_in_view(page, document, name).await;
        }
        page.keys("Tab").await?;
    }
    panic!("Tab does not reach {name}");
}

/// Checks that the centre of a control is neither covered nor scrolled away.
async fn expect_in_view(page: &Page, document: &str, name: &str) -> Result {
    let is_on_top = format!(
        "((it) => {{
            const {{ x, y, width, height }} = it.getBoundingClientRect();
            return it.contains({document}.elementFromPoint(x + width / 2, y + height / 2));
        }})({document}.querySelector('[data-name={name}]'))"
    );
    page.until(&is_on_top).await.map(drop)
}

/// Activates the controls in turn, and plays until the goal is reached.
pub(crate) async fn solve(page: &Page, document: &str, controls: &str) -> Result {
    for name in controls.split(' ') {
        activate(page, document, name).await?;
    }
    let find = |name| format!("{document}.querySelector('[data-name={name}]')");
    if page.read(&format!("return !{}.ariaLabel.includes('Pause')", find("play"))).await? {
        activate(page, document, "play").await?;
    }
    // At a lesson's speed, an election timeout takes many seconds.
    page.keys("= = = =").await?;
    page.until(&format!("!!{}", find("goal-reached"))).await.map(drop)
}

/// The controls that cut the links from n1, n2 and n4 to n3, starting from the suggested sides.
pub(crate) const ONE_WAY_PARTITION: &str = "goal-partition side-A-n4 side-A-n5 one-way divide";

async fn open_goal(lesson: &str) -> Result<App> {
    let app = App::open_page(EMBED, &format!("embed.html?lesson={lesson}&mark=goal")).await?;
    app.until(|view| view.has("goal")).await?;
    Ok(app)
}

#[tokio::test]
async fn a_disk_is_stalled_from_the_card_of_lesson_4() -> Result {
    let app = open_goal("04-the-life-of-an-entry").await?;
    app.keys("Tab 3").await?;
    solve(&app.page, ROOT, "goal-more stall-disk propose").await?;
    app.finish().await
}

#[tokio::test]
async fn the_partition_editor_of_lesson_14_is_in_view_with_the_task_and_next() -> Result {
    let app = open_goal("14-a-leader-that-is-cut-off").await?;
    activate(&app.page, ROOT, "partition").await?;
    app.until(|view| view.has("divide")).await?;
    assert_eq!(
        app.page.read::<Vec<String>>(&format!("return [...{ROOT}.querySelectorAll('.partition-side text')].map((it) => it.textContent)")).await?,
        ["A", "A", "B", "B", "A"]
    );
    for name in ["goal-partition", "side-A-n5", "side-B-n1", "direction", "divide", "card-next"] {
        expect_in_view(&app.page, ROOT, name).await?;
    }
    app.keys("Escape").await?;
    solve(&app.page, ROOT, ONE_WAY_PARTITION).await?;
    app.finish().await
}

#[tokio::test]
async fn a_read_is_sent_from_the_card_of_lesson_19() -> Result {
    let app = open_goal("19-reading-the-newest-value").await?;
    activate(&app.page, ROOT, "goal-requests").await?;
    app.until(|view| view.has("operation")).await?;
    // A closed list selects the option that starts with the typed letter.
    for (list, letter) in [("operation", "g"), ("read-mode", "r")] {
        tab_to(&app.page, ROOT, list).await?;
        app.keys(letter).await?;
    }
    solve(&app.page, ROOT, "ask").await?;
    app.finish().await
}

#[tokio::test]
async fn a_goal_card_and_the_partition_editor_are_accessible() -> Result {
    let query = "?lesson=14-a-leader-that-is-cut-off&mark=goal";
    let app = App::open(EMBED, query).await?;
    app.click("goal-partition").await?;
    app.until(|view| view.has("divide")).await?;
    app.expect_accessible().await?;
    app.finish().await
}
