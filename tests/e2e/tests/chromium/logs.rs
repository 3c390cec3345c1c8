//! Tests the logs page: dropping etcd logs, reading the findings, and replaying them.

use crate::app::App;
use e2e::{Result, Size, workspace};

/// A script that drops two logs of the built-in example on the app.
const DROP_LOGS: &str = "
  const dataTransfer = new DataTransfer();
  const { BASE } = await import(document.querySelector('[href$=\"load.js\"]').href);
  for (const name of ['m1', 'm3']) {
    const file = await (await fetch(`${BASE}logs-example/${name}.bin`)).blob();
    dataTransfer.items.add(new File([file], `${name}.log`));
  }
  const event = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
  document.querySelector('.raftglass').dispatchEvent(event);";

const TIME: &str = "[data-name=time]";

/// Navigates to the URL in an attribute of an element.
async fn follow_link(app: &App, css: &str, attribute: &str) -> Result {
    let link = app.page.attr(css, attribute).await?.expect("a link");
    let url = app.site.url(link.trim_start_matches("./"));
    app.page.visit(&url).await
}

#[tokio::test]
async fn logs_dropped_on_the_main_page_are_explained_with_their_lines() -> Result {
    let app = App::open(Size::DESKTOP, "?").await?;
    let page = &app.page;
    page.js(DROP_LOGS).await?;
    page.wait_for_element("[data-name=finding]").await?;
    let found = page.text("[data-name=finding]").await?;
    assert!(found.contains("m1 was unresponsive for 4.1 s."), "{found}");
    assert!(page.js("return location.pathname").await? == "/courses/x/logs.html");

    // The chart, the findings and the log lines share one cursor.
    let before = page.attr(TIME, "aria-valuetext").await?;
    page.keys("ArrowLeft").await?;
    page.wait_for_text("[data-name=events] [aria-current]", "m1.log, line").await?;
    assert_ne!(page.attr(TIME, "aria-valuetext").await?, before);
    page.click("[data-name=proof] summary").await?;
    page.click("[data-name=proof] button").await?;
    page.wait_for_text("[data-name=proof]", "leader failed to send out heartbeat on time").await?;
    page.until("document.querySelector('.logs-events').open").await?;
    assert_eq!(page.attr(TIME, "aria-valuetext").await?, before);
    app.expect_accessible().await?;
    app.finish().await
}

/// Chooses a file of the recordings in the file picker with this `data-name`.
async fn choose(app: &App, picker: &str, file: &str) -> Result {
    let input = format!("[data-name={picker}] input");
    app.page.wait_for_element(&input).await?;
    let path = workspace().join("tests/recordings").join(file);
    Ok(app.page.find(&input).await?.send_keys(path.display().to_string()).await?)
}

#[tokio::test]
async fn logs_are_added_to_the_earlier_ones_until_other_files_are_asked_for() -> Result {
    let app = App::open_page(Size::PHONE, "logs.html?locale=en").await?;
    let page = &app.page;
    let findings = "[data-name=findings]";
    choose(&app, "choose", "logs/faults/paused/m2.log.gz").await?;
    page.wait_for_text(findings, "Missing logs: m1, m3").await?;
    app.expect_accessible().await?;
    page.js(DROP_LOGS).await?;
    page.wait_for_text(".header", "3 files").await?;
    page.wait_for_text(findings, "m1 was unresponsive for 4.1 s.").await?;

    app.click("other-files").await?;
    choose(&app, "choose", "logs/faults/paused/m3.log.gz").await?;
    page.wait_for_text(findings, "Missing logs: m1, m2").await?;
    choose(&app, "add-files", "logs/faults/paused/m1.log.gz").await?;
    page.wait_for_text(findings, "Missing logs: m2").await?;
    app.finish().await
}

#[tokio::test]
async fn dropped_files_replace_the_example() -> Result {
    let app = App::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &app.page;
    app.click("example").await?;
    page.wait_for_text(".header", "Example cluster · 3 files").await?;
    page.js(DROP_LOGS).await?;
    page.wait_for_text(".header", "Your cluster · 2 files").await?;
    app.finish().await
}

#[tokio::test]
async fn data_directories_are_added_to_the_earlier_ones() -> Result {
    let app = App::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let wal = |name| format!("wal/faults/split/{name}/member/wal/{0:016x}-{0:016x}.wal", 0);
    choose(&app, "choose", &wal("m1")).await?;
    choose(&app, "add-files", &wal("m2")).await?;
    app.page.wait_for_text(".logs-members", "m1 has three entries").await?;
    app.finish().await
}

#[tokio::test]
async fn the_example_is_replayed_in_the_simulator() -> Result {
    let app = App::open_page(Size::PHONE, "logs.html?locale=zh").await?;
    let page = &app.page;
    app.expect_accessible().await?;
    app.click("example").await?;
    page.wait_for_text("[data-name=finding]", "无响应").await?;
    app.expect_accessible().await?;
    // The link opens a new tab. Follow it in this tab instead.
    follow_link(&app, "[data-name=replay]", "href").await?;
    page.wait_for_lanes(3).await?;
    app.finish().await
}

#[tokio::test]
async fn typed_lines_are_read_after_a_pause() -> Result {
    let app = App::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &app.page;
    let line = "2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7";
    page.fill("[data-name=paste]", line).await?;
    page.wait_for_text(".logs-totals", "term 7").await?;
    app.finish().await
}

/// PowerShell writes `kubectl logs > m1.log` as UTF-16. The page must find the lines in the decoded
/// text.
#[tokio::test]
async fn lines_of_a_utf16_file_are_shown() -> Result {
    let app = App::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &app.page;
    page.wait_for_element("[data-name=choose] input").await?;
    page.js("const line = '2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7\\n';
        const letters = Uint16Array.from(`\\ufeff${line}`, (letter) => letter.charCodeAt(0));
        const files = new DataTransfer();
        files.items.add(new File([letters], 'm1.log'));
        const input = document.querySelector('[data-name=choose] input');
        input.files = files.files;
        input.dispatchEvent(new Event('change', { bubbles: true }));")
        .await?;
    page.wait_for_text(".logs-totals", "term 7").await?;
    page.click(".logs-events summary").await?;
    page.wait_for_text("[data-name=events]", "a1 became leader at term 7").await?;
    app.finish().await
}

/// Selects the WAL files of a cluster as a file dialog would.
#[tokio::test]
async fn data_directories_are_compared_and_simulated() -> Result {
    let app = App::open_page(Size::PROJECTOR, "logs.html?locale=en").await?;
    let page = &app.page;
    let recording = workspace().join("tests/recordings/wal/faults/split");
    let log = "member/wal/0000000000000000-0000000000000000.wal";
    let files = ["m1", "m2", "m3"].map(|name| recording.join(name).join(log).display().to_string());
    let field = page.find("[data-name=choose] input").await?;
    field.send_keys(files.join("\n")).await?;
    page.wait_for_element(".logs-members").await?;
    let found = page.text(".logs-members").await?;
    assert!(found.starts_with("m2 and m3 have the newest log. m1 has three entries"), "{found}");
    assert!(found.contains("2 put lost1") && !found.contains("lost1=x"), "{found}");
    page.until(
        "document.querySelector('raft-glass')?.shadowRoot?.querySelectorAll('.lane').length === 3",
    )
    .await?;
    // The Play button is in view without scrolling.
    page.until(
        "document.querySelector('raft-glass').shadowRoot.querySelector('[data-name=play]')\
         ?.getBoundingClientRect().bottom <= innerHeight",
    )
    .await?;
    page.click("[data-act=values]").await?;
    page.wait_for_text(".logs-members", "2 put lost1=x").await?;
    app.expect_accessible().await?;
    // axe copies the element with its style, which the policy forbids.
    page.console().await?;
    // The link opens the simulator with the members' logs.
    follow_link(&app, "[data-name=copy-link]", "data-copy").await?;
    page.wait_for_text("[data-name=caption]", "m1 has three entries").await?;
    app.finish().await
}

#[tokio::test]
async fn an_example_that_cannot_be_fetched_is_reported() -> Result {
    let app = App::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &app.page;
    page.js("window.original = fetch").await?;
    let missing = "The server does not have this file";
    for (response, expected) in [
        ("new Response('Not found', { status: 404 })", missing),
        ("Promise.reject(new TypeError())", "Could not download"),
        ("new Response('<p>', { headers: { 'content-type': 'text/html' } })", missing),
    ] {
        page.js(&format!("window.fetch = async () => {response}")).await?;
        app.click("example").await?;
        page.wait_for_text(".problem[role=alert]", expected).await?;
    }
    page.js("window.fetch = original").await?;
    app.click("example").await?;
    page.wait_for_element("[data-name=finding]").await?;
    app.finish().await
}
