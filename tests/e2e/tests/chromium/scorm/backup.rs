//! Checks that a browser loses no first answer that the LMS lacks, and keeps students apart.

use super::grades::with_sessions;
use super::{Course, EXAM_KEY};
use e2e::Result;
use serde_json::json;

#[tokio::test]
async fn first_answers_survive_a_second_window_and_closing_offline() -> Result {
    let course = Course::with_activity("?lesson=exam-heart", "backup").await?;
    let page = &course.page;
    let disconnect = "network.isDown = true;
        student.root.defaultView.fetch = () => Promise.reject(new TypeError('no route'));";
    course.open("ada").await?;
    course.answer(&EXAM_KEY[..1]).await?;
    course.expect_note("saved").await?;
    page.js(disconnect).await?;
    course.answer(&EXAM_KEY[1..2]).await?;

    page.js("window.first = student; network.isDown = false").await?;
    course.open("ada").await?;
    page.js("await first.expectNote('elsewhere')").await?;
    page.expect("first.find('lesson')", json!(null)).await?;
    course.answer(&EXAM_KEY[2..3]).await?;
    page.until("gradebook.ada.core.score.raw === '25'").await?;
    page.expect("(await first.close()).raw", "25").await?;

    page.js(disconnect).await?;
    course.answer(&EXAM_KEY[3..6]).await?;
    course.close(3.0 / 12.0, "incomplete").await?;
    // The package asks before it closes offline. Without a real click, Chromium only logs that.
    let console = page.console().await?;
    assert!(matches!(&console[..], [only] if only.contains("'beforeunload'")), "{console:?}");
    page.js("network.isDown = false").await?;

    course.open("bo").await?;
    course.expect_note("unscored").await?;
    course.close(None, "incomplete").await?;

    course.open("ada").await?;
    course.expect_note("saved").await?;
    course.close(6.0 / 12.0, "incomplete").await?;
    page.expect("localStorage.length", 0).await?;
    course.finish().await
}

#[tokio::test]
async fn a_backup_replaces_only_a_state_that_it_continues() -> Result {
    let script = "await visit().record({ score: 0, complete: false, state: 'sent' });
        const [offline, realFetch] = [visit(), fetch];
        window.fetch = () => Promise.reject(new TypeError('no route'));
        await offline.record({ score: 1, complete: true, state: 'unsent' });
        window.fetch = realFetch;
        statuses.push(visit().state);
        gradebook.ada.suspend_data = 'from another browser';
        const later = visit();
        statuses.push(later.state);
        await later.record({ score: 0.5, complete: false, state: later.state });";
    let statuses = ["unscored", "offline", "unsent", "from another browser", "saved"];
    assert_eq!(with_sessions(script).await?, json!([statuses, "50", "incomplete"]));
    Ok(())
}

#[tokio::test]
async fn a_new_attempt_does_not_resume_from_the_backup() -> Result {
    let script = "await visit().record({ score: 1, complete: true, state: 'solved' });
        delete gradebook.ada;
        const second = visit();
        statuses.push(second.state);
        await second.record({ score: 0, complete: false, state: 'new' });";
    assert_eq!(with_sessions(script).await?, json!([["final", "", "unscored"], "", "incomplete"]));
    Ok(())
}

#[tokio::test]
async fn students_without_an_id_get_no_backup() -> Result {
    let script = "await visit('').record({ score: 0, complete: false, state: 'private' });
        statuses.push(localStorage.length);
        visit();";
    assert_eq!(with_sessions(script).await?[0], json!(["unscored", 0]));
    Ok(())
}
