//! Tests iframes in `pages/splice.html`, a parent page that speaks SPLICE and `lti.frameResize`.

use e2e::{Page, Result, Site, workspace};
use serde_json::{Value, json};

const EXAM: &str = "raftglass/embed.html?locale=en&lesson=exam-heart";

async fn serve() -> Result<Site> {
    Site::course(&workspace().join("tests/e2e/pages"), false).await
}

async fn open_parent() -> Result<(Site, Page)> {
    let site = serve().await?;
    let page = Page::open_url("about:blank").await?;
    page.emulate_media(&[("prefers-reduced-motion", "reduce")]).await?;
    page.goto(&site.url("splice.html")).await?;
    page.until("!!window.visit").await?;
    Ok((site, page))
}

/// Waits until the parent has recorded this many correct answers of the exam.
async fn wait_for_score(page: &Page, correct: u32) -> Result {
    let condition = format!("Math.round(system.record.score * 12) === {correct}");
    page.until(&condition).await.map(drop)
}

#[tokio::test]
async fn a_slow_parent_restores_and_records_an_exam() -> Result {
    let (_site, page) = open_parent().await?;
    page.js(&format!("await (await visit('{EXAM}')).answer('5')")).await?;
    wait_for_score(&page, 1).await?;
    page.expect("document.querySelector('iframe').height > 200", true).await?;
    page.expect("localStorage.length", 0).await?;

    // The exam opens before the state arrives, which must not record a score of 0.
    page.js(&format!(
        "system.database = new Promise((resolve) => {{ window.reply = resolve; }});
        system.messages = [];
        const student = await visit('{EXAM}');
        await until(() => system.messages.some(({{ name }}) => name === 'result'));
        reply();
        await until(() => student.text('card-title') === 'Correct');
        await student.answer('3,4,5');"
    ))
    .await?;
    wait_for_score(&page, 2).await?;
    page.expect("system.messages.some(({ score }) => score === 0)", false).await?;
    page.finish().await
}

#[tokio::test]
async fn a_parent_that_never_replies_gets_the_score() -> Result {
    let (_site, page) = open_parent().await?;
    page.js(&format!(
        "system.database = new Promise(() => {{}});
        await (await visit('{EXAM}')).answer('5');"
    ))
    .await?;
    wait_for_score(&page, 1).await?;
    page.finish().await
}

#[tokio::test]
async fn an_invalid_state_starts_over() -> Result {
    let (_site, page) = open_parent().await?;
    for state in [json!(7), json!({ "raftglass": [] }), json!({ "raftglass": "x" })] {
        page.js(&format!(
            "system.record = {{ state: {state} }};
            await (await visit('{EXAM}')).answer('5');"
        ))
        .await?;
        wait_for_score(&page, 1).await?;
    }
    page.finish().await
}

#[tokio::test]
async fn an_exercise_is_restored_and_cannot_be_checked_twice() -> Result {
    let (_site, page) = open_parent().await?;
    let visit = "await visit('raftglass/puzzle.html?embed&locale=en#exercise=2&level=easy')";
    let script = format!(
        "let student = {visit};
        await student.click('[data-name=ask-reachable] label:last-child');
        await student.click('[data-name=submit]');
        await until(() => system.record.state?.raftglass.includes('reachable=no'));
        sessionStorage.clear();
        student = {visit};
        await until(() => student.find('grade'));
        await until(() => document.querySelector('iframe').height > 200);
        return ['submit', 'another', 'new-puzzle'].filter((name) => student.find(name));"
    );
    assert_eq!(page.js(&script).await?, json!([]));
    page.finish().await
}

/// The browser logs each message that it withholds, so this test does not check the console.
#[tokio::test]
async fn a_parent_of_another_origin_gets_scores_only_if_the_iframe_names_it() -> Result {
    let (site, page) = open_parent().await?;
    let other = serve().await?;
    let named = format!("&origin={}", site.url(""));
    for (origin, gets_scores) in [("", false), (&*named, true)] {
        let url = other.url(&format!("{EXAM}{origin}"));
        page.js(&format!("system.messages = []; show('{url}')")).await?;
        page.find("iframe").await?.enter_frame().await?;
        page.until("document.querySelector('raft-glass')?.shadowRoot.querySelector('.card')")
            .await?;
        // Messages arrive in order, so the parent has all others once it has the last one.
        page.js("const { Student } = await import('/student.js');
            const element = document.querySelector('raft-glass');
            const scored = new Promise((resolve) => element.addEventListener('raftglass-result',
                ({ detail }) => detail.score && resolve()));
            await new Student(element.shadowRoot).answer('5');
            await scored;
            parent.postMessage({ subject: 'last' }, '*');")
            .await?;
        page.driver().enter_default_frame().await?;
        page.until("system.messages.some(({ subject }) => subject === 'last')").await?;
        let kinds = "return system.messages.map((it) => it.subject ?? it.name ?? it.type)";
        let mut kinds: Vec<Value> = page.read(kinds).await?;
        kinds.retain(|kind| !["last", "resize", "lti.frameResize"].iter().any(|it| kind == it));
        if gets_scores {
            wait_for_score(&page, 1).await?;
            assert!(kinds.contains(&json!("result")), "{kinds:?}");
        } else {
            assert!(kinds.is_empty(), "{kinds:?}");
        }
    }
    page.close().await
}

/// Checks the height that docs/publishing.md recommends for a parent that does not resize iframes.
#[tokio::test]
async fn the_documented_height_shows_the_logs_and_answers_of_an_exam() -> Result {
    let (_site, page) = open_parent().await?;
    for exam in test_support::sweep::one_in(3, ["exam-heart", "exam-etcd", "exam-wrong"]) {
        let script = format!(
            "system.record = {{ state: null }};
            const student = await visit('raftglass/embed.html?locale=en&lesson={exam}');
            document.querySelector('iframe').style.height = '640px';
            const bottom = (css) => [...student.root.querySelectorAll(css)].at(-1).getBoundingClientRect().bottom;
            const cutOff = [];
            for (let question = 1; question <= 12; question += 1) {{
                while (!student.isAsked()) await student.turnCard();
                await new Promise((resolve) => requestAnimationFrame(() => requestAnimationFrame(resolve)));
                const parts = [['.question', '.card-text'], ['.card-actions', '.bench'], ['.lane', '.logs-pane']];
                for (const [part, pane] of parts) if (bottom(part) > bottom(pane) + 1) cutOff.push([question, part, bottom(part) - bottom(pane)]);
                await student.answer(null);
            }}
            return cutOff;"
        );
        assert_eq!(page.js(&script).await?, json!([]), "{exam}");
    }
    page.finish().await
}
