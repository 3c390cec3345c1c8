//! Checks when a package records a score, and what it tells the student.

use super::{Course, EXAM_KEY, PREFIX};
use e2e::{Page, Result, Site, workspace};
use serde_json::json;

impl Course {
    pub(super) async fn expect_note(&self, status: &str) -> Result {
        let script = format!("await student.expectNote('{status}')");
        self.page.js(&script).await.map(drop)
    }

    async fn set_offline(&self, offline: bool) -> Result {
        let network = json!({ "offline": offline, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1 });
        let emulated = self.page.cdp("Network.emulateNetworkConditions", network);
        emulated.await.map(drop)
    }
}

#[tokio::test]
async fn the_score_starts_with_the_first_answer_and_survives_being_offline() -> Result {
    let course = Course::with_activity("?lesson=exam-heart", "offline").await?;
    let page = &course.page;
    course.open("ada").await?;
    page.js("await student.turnCard()").await?;
    course.expect_note("unscored").await?;
    course.close(None, "incomplete").await?;

    course.open("ada").await?;
    course.answer(&["3"]).await?;
    course.expect_note("saved").await?;
    page.expect("gradebook.ada.core.score.raw", "0").await?;
    course.answer(&EXAM_KEY[1..11]).await?;

    course.set_offline(true).await?;
    course.answer(&EXAM_KEY[11..]).await?;
    course.expect_note("offline").await?;
    course.set_offline(false).await?;
    course.expect_note("saved").await?;
    page.expect("gradebook.ada.core.score.raw", "91.67").await?;
    page.js("await student.finish()").await?;
    course.expect_note("final").await?;
    course.close(11.0 / 12.0, "completed").await?;

    let mut errors = page.console().await?;
    errors.retain(|line| !line.contains("ERR_INTERNET_DISCONNECTED"));
    assert_eq!(errors, [""; 0]);
    course.finish().await
}

/// Runs `script` in the LMS. `visit()` starts Ada's session, whose statuses go to `statuses`.
pub(super) async fn with_sessions(script: &str) -> Result<serde_json::Value> {
    let site = Site::lms(&workspace().join("static"), PREFIX).await?;
    let page = Page::open_url(&site.url("lms.html")).await?;
    let script = format!(
        "const {{ Session }} = await import('{PREFIX}/scorm-session.js');
        const statuses = [];
        const visit = (id = 'ada') => {{
            startRuntime(id);
            return Session.start((status) => statuses.push(status));
        }};
        {script}
        return [statuses, gradebook.ada.core.score.raw, gradebook.ada.core.lesson_status];"
    );
    let outcome = page.js(&script).await?;
    page.finish().await?;
    Ok(outcome)
}

/// No built-in activity reaches the limit quickly, so this test records the results itself.
#[tokio::test]
async fn a_state_that_does_not_fit_keeps_the_score_and_the_last_position() -> Result {
    let script = "const first = visit();
        await first.record({ score: 0, complete: false, state: 'x'.repeat(4096) });
        await first.record({ score: 1, complete: true, state: 'x'.repeat(4097) });
        await first.record({ score: 1, complete: true, state: '' });
        const second = visit();
        statuses.push(second.state.length);
        await second.record({ score: 0, complete: false, state: second.state });";
    let statuses = json!(["unscored", "too-long", "too-long", 4096, "final"]);
    assert_eq!(with_sessions(script).await?, json!([statuses, "100", "completed"]));
    Ok(())
}

#[tokio::test]
async fn a_run_that_does_not_fit_is_offered_as_a_link() -> Result {
    let course = Course::with_activity("?lesson=01-two-leaders", "long-run").await?;
    let session = walkdir::WalkDir::new(&course.package).into_iter().flatten();
    let mut session = session.filter(|file| file.file_name() == "scorm-session.js");
    let session = session.next().expect("the package has the script").into_path();
    // A run of 4,096 characters would take hundreds of clicks.
    let script = std::fs::read_to_string(&session).expect("it is readable");
    std::fs::write(session, script.replace("4096", "64")).expect("it is writable");

    course.open("ada").await?;
    course.expect_note("too-long").await?;
    let link = "return student.root.querySelector('.scorm-note a').href";
    let link: String = course.page.read(link).await?;
    course.page.visit(&link).await?;
    course.page.wait_for_lanes(5).await?;
    course.finish_with_storage().await
}

#[tokio::test]
async fn the_best_result_waits_while_the_network_leads_nowhere() -> Result {
    let script = "const [session, realFetch] = [visit(), fetch];
        network.isDown = true;
        window.fetch = () => Promise.reject(new TypeError('no route'));
        await session.record({ score: 1, complete: true, state: 'solved' });
        network.isDown = false;
        window.fetch = realFetch;
        await session.record({ score: 0, complete: false, state: 'restarted' });";
    let expected = json!([["offline", "final"], "100", "completed"]);
    assert_eq!(with_sessions(script).await?, expected);
    Ok(())
}

#[tokio::test]
async fn a_score_is_not_reported_as_saved_after_its_commit_failed() -> Result {
    let script = "const session = visit();
        const commit = API.LMSCommit.bind(API);
        API.LMSCommit = () => commit('') && String(!network.isDown);
        for (const isDown of [true, false]) {
            network.isDown = isDown;
            await session.record({ score: 1, complete: false, state: String(isDown) });
        }";
    let outcome = with_sessions(script).await?;
    assert_eq!([&outcome[0], &outcome[1]], [&json!(["failed", "failed"]), &json!("")]);
    Ok(())
}

#[tokio::test]
async fn an_lms_without_the_optional_score_range_has_not_failed() -> Result {
    let course = Course::with_activity("?lesson=exam-heart", "no-range").await?;
    course.page.js("unsupported.add('cmi.core.score.min').add('cmi.core.score.max')").await?;
    course.open("ada").await?;
    course.answer(&EXAM_KEY[..1]).await?;
    course.expect_note("saved").await?;
    let record = "(({ raw, min }) => [raw, min])(gradebook.ada.core.score)";
    course.page.expect(record, json!(["8.33", ""])).await?;
    course.finish().await
}

#[tokio::test]
async fn show_me_ends_a_challenge_only_after_a_confirmation() -> Result {
    let course = Course::with_activity("?lesson=01-two-leaders", "show-me").await?;
    course.open("ada").await?;
    let ask = "while (!student.find('goal')) await student.turnCard();
        await student.click('[data-name=solution]');
        await until(() => student.find('offer'));";
    course.page.js(ask).await?;
    course.close(None, "incomplete").await?;

    course.open("ada").await?;
    course.page.js(&format!("{ask} await student.click('[data-name=offer]')")).await?;
    course.page.until("student.text('goal-reached').includes('score is 0')").await?;
    course.expect_note("final").await?;
    course.close(0.0, "completed").await?;
    course.finish().await
}
