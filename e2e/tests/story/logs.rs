//! Logs of etcd: dropped on the page, explained, and replayed.

use crate::glass::Glass;
use e2e::{Result, Size, workspace};

/// Drops logs of the built-in example.
const DROP: &str = "
  const dataTransfer = new DataTransfer();
  const { BASE } = await import(document.querySelector('[href$=\"load.js\"]').href);
  for (const name of ['m1.log', 'm3.log']) {
    const file = await (await fetch(`${BASE}logs-example/${name}`)).blob();
    dataTransfer.items.add(new File([file], name));
  }
  const event = new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true });
  document.querySelector('.raftglass').dispatchEvent(event);";

const TIME: &str = "[data-name=time]";

/// Opens the address in an attribute of an element.
async fn follow(glass: &Glass, css: &str, attribute: &str) -> Result {
    let link = glass.page.attr(css, attribute).await?.expect("a link");
    let url = glass.site.url(link.trim_start_matches("./"));
    glass.page.visit(&url).await
}

#[tokio::test]
async fn logs_dropped_on_the_main_page_are_explained_with_their_lines() -> Result {
    let glass = Glass::open(Size::DESKTOP, "?").await?;
    let page = &glass.page;
    page.js(DROP).await?;
    page.shows("[data-name=finding]").await?;
    let found = page.text("[data-name=finding]").await?;
    assert!(found.contains("m1 did nothing for 4.1 s."), "{found}");
    assert!(page.js("return location.pathname").await? == "/courses/x/logs.html");

    // The picture, the sentences and the lines share one cursor.
    let before = page.attr(TIME, "aria-valuetext").await?;
    page.keys("ArrowLeft").await?;
    page.says("[data-name=events] [aria-current]", "m1.log, line")
        .await?;
    assert_ne!(page.attr(TIME, "aria-valuetext").await?, before);
    page.click("[data-name=proof] summary").await?;
    page.click("[data-name=proof] button").await?;
    page.says(
        "[data-name=proof]",
        "leader failed to send out heartbeat on time",
    )
    .await?;
    page.until("document.querySelector('.logs-events').open")
        .await?;
    assert_eq!(page.attr(TIME, "aria-valuetext").await?, before);
    glass.is_accessible().await?;
    glass.finish().await
}

#[tokio::test]
async fn the_example_is_replayed_in_the_laboratory() -> Result {
    let glass = Glass::open_page(Size::PHONE, "logs.html?locale=zh").await?;
    let page = &glass.page;
    glass.is_accessible().await?;
    glass.press("example").await?;
    page.says("[data-name=finding]", "停住了").await?;
    glass.is_accessible().await?;
    // It opens in a new tab, which this test does without.
    follow(&glass, "[data-name=replay]", "href").await?;
    page.shows_lanes(3).await?;
    glass.finish().await
}

#[tokio::test]
async fn typed_lines_are_read_after_a_pause() -> Result {
    let glass = Glass::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &glass.page;
    let line = "2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7";
    page.fill("[data-name=paste]", line).await?;
    page.says(".sums", "term 7").await?;
    glass.finish().await
}

/// As `kubectl logs > m1.log` writes it in PowerShell. The page finds the lines in the unpacked text.
#[tokio::test]
async fn lines_of_a_file_that_is_no_plain_text_are_shown() -> Result {
    let glass = Glass::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &glass.page;
    page.shows("[data-name=choose] input").await?;
    page.js(
        "const line = '2026-03-04 05:06:07.891234 I | raft: a1 became leader at term 7\\n';
        const letters = Uint16Array.from(`\\ufeff${line}`, (letter) => letter.charCodeAt(0));
        const files = new DataTransfer();
        files.items.add(new File([letters], 'm1.log'));
        const input = document.querySelector('[data-name=choose] input');
        input.files = files.files;
        input.dispatchEvent(new Event('change', { bubbles: true }));",
    )
    .await?;
    page.says(".sums", "term 7").await?;
    page.click(".logs-events summary").await?;
    page.says("[data-name=events]", "a1 became leader at term 7")
        .await?;
    glass.finish().await
}

/// The data folders of a cluster, as the page gets them from a file dialog.
#[tokio::test]
async fn data_folders_are_compared_and_raft_starts_from_them() -> Result {
    let glass = Glass::open_page(Size::DESKTOP, "logs.html?locale=en").await?;
    let page = &glass.page;
    let recording = workspace().join("etcd-wal/tests/recordings/split");
    let log = "member/wal/0000000000000000-0000000000000000.wal";
    let files = ["m1", "m2", "m3"].map(|name| recording.join(name).join(log).display().to_string());
    let field = page.find("[data-name=choose] input").await?;
    field.send_keys(files.join("\n")).await?;
    page.shows(".logs-members").await?;
    let found = page.text(".logs-members").await?;
    assert!(
        found.starts_with("m2 and m3 have the newest log. m1 has three entries"),
        "{found}"
    );
    assert!(
        found.contains("2 put lost1") && !found.contains("lost1=x"),
        "{found}"
    );
    page.until(
        "document.querySelector('raft-glass').shadowRoot.querySelectorAll('.lane').length === 3",
    )
    .await?;
    page.click("[data-act=values]").await?;
    page.says(".logs-members", "2 put lost1=x").await?;
    glass.is_accessible().await?;
    // axe copies the element with its style, which the policy forbids.
    page.console().await?;
    // The link opens the laboratory, which comes to one log.
    follow(&glass, "[data-name=copy-link]", "data-copy").await?;
    page.says("[data-name=why]", "m1 has three entries").await?;
    glass.finish().await
}
