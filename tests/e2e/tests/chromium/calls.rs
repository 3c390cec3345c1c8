//! Tests the Calls tab, the Source layout and the search.

use crate::app::App;
use e2e::{Result, Size};

const SELECTED_CALL: &str = "[data-name=call-tree] [aria-selected=true]";
const CURSOR: &str = ".source__line.is-cursor";
const LAPTOP: Size = Size::new(1366, 768);
/// The maximum number of steps from healing the partition to the leader's backoff.
const MAX_STEPS: usize = 20;

/// A JavaScript expression for the number of lines that are completely in view and one row high.
const READABLE_LINES: &str = "(() => {
    const pane = document.querySelector('.source__lines').getBoundingClientRect();
    const lines = [...document.querySelectorAll('.source__line code')].map((it) => it.getBoundingClientRect());
    return lines.filter((it) => it.top >= pane.top && it.bottom <= pane.bottom && it.right <= pane.right && it.height < 24).length;
  })()";

#[tokio::test]
async fn a_backoff_opens_the_line_that_moved_next_and_the_cursor_moves_from_there() -> Result {
    let app = App::open(LAPTOP, "?scenario=stale-tail&depth=etcd&tab=calls").await?;
    let page = &app.page;
    app.keys("h").await?;
    for _ in 0..MAX_STEPS {
        if page.count("[data-call=MaybeDecrTo]").await? == 0 {
            app.keys("ArrowRight").await?;
        }
    }
    page.wait_for_text(SELECTED_CALL, "Next 6 → 3").await?;
    let controls = ".column :is(button, a, select, input, [role=tree])";
    assert_eq!(page.count(controls).await?, 7);

    app.click("show-source").await?;
    page.wait_for_text(CURSOR, "6 → 3").await?;
    app.wait_for_text("headline", "Moves Next back").await?;
    let link = page.attr("[data-name=go-source]", "href").await?;
    assert!(link.is_some_and(|url| url.ends_with("/tracker/progress.go#L226")));

    page.wait_for_text(".logs", "Next 6 → 3").await?;
    app.click_css("[data-name=source-picture] [aria-pressed=false]").await?;
    page.wait_for_element("[data-name=inside-drawing]").await?;

    app.click("out-next").await?;
    page.wait_for_text(CURSOR, "pr.maybe_decr_to(").await?;
    page.expect(READABLE_LINES, 24).await?;
    app.expect_accessible().await?;
    app.click_css("[data-callee=findConflictByTerm]").await?;
    app.wait_for_text("source-title", "RaftLog::find_conflict_by_term").await?;

    let backoff = app.view().await?.position();
    app.focus("call-tree").await?;
    app.keys("End").await?;
    page.wait_for_text(SELECTED_CALL, "SentEntries").await?;
    app.keys_until("ArrowDown", |view| view.position() > backoff).await?;
    app.keys("Escape").await?;
    app.until(|view| !view.has("source")).await?;
    app.finish().await
}

#[tokio::test]
async fn a_call_that_the_search_finds_can_be_shared_and_shown_by_a_card() -> Result {
    let app = App::open(Size::DESKTOP, "?nodes=3&depth=etcd&tab=calls").await?;
    app.click("propose").await?;
    app.keys("/").await?;
    app.page.wait_for_element("[data-name=search]:focus").await?;
    app.page.type_text("maybe_append n2 [2]").await?;
    app.wait_for_text("search-results", "Continue to the next call").await?;
    app.expect_accessible().await?;
    app.keys("Enter").await?;
    app.page.wait_for_text(SELECTED_CALL, "maybeAppend").await?;

    app.click("share").await?;
    app.page.wait_for_element("[data-name=share-link]").await?;
    let link = app.page.eval_on("[data-name=share-link]", "value").await?;
    let link = link.as_str().expect("the link is text");
    let query = &link[link.find('?').expect("the link has a query")..];
    assert!(query.contains("&call=maybeAppend#"), "{query}");
    app.visit(query).await?;
    app.wait_for_text("source-title", "RaftLog::maybe_append").await?;

    app.visit("?lesson=28-one-write-through-the-source&mark=leader").await?;
    app.wait_for_text("card-title", "appends the entry").await?;
    app.wait_for_text("callers", "appendEntry").await?;
    app.finish().await
}

#[tokio::test]
async fn a_write_is_followed_across_channels_and_the_ready_loop_fits_a_laptop() -> Result {
    let query = "?scenario=life-of-an-entry&step=62&call=kvstore.Propose";
    let app = App::open(LAPTOP, query).await?;
    let page = &app.page;
    app.wait_for_text("channel", "proposeC").await?;
    app.click("channel").await?;
    app.wait_for_text("source-title", "Node::propose").await?;
    app.click("related").await?;
    page.wait_for_text(CURSOR, "self.node.propose(").await?;
    page.wait_for_text(CURSOR, "raftexample never learns").await?;

    app.keys("/").await?;
    page.wait_for_element("[data-name=search]:focus").await?;
    page.type_text("raftNode").await?;
    app.wait_for_text("search-results", "Its main loop is serveChannels").await?;
    app.expect_accessible().await?;
    app.keys("Enter").await?;
    app.wait_for_text("source-title", "serve_channels").await?;
    page.expect(READABLE_LINES, 20).await?;
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn a_branch_that_did_not_run_opens_its_example_by_keyboard() -> Result {
    let app = App::open(LAPTOP, "?scenario=election&call=truncateAndAppend").await?;
    app.page.wait_for_element("[data-name=example]").await?;
    app.expect_accessible().await?;
    app.focus("example").await?;
    app.keys("Enter").await?;
    app.page.wait_for_text(CURSOR, "self.split_off(self.offset)").await?;
    app.page.expect("document.activeElement.dataset.name", "source-lines").await?;
    app.expect_accessible().await?;
    app.click("leave-example").await?;
    app.page.until("!document.querySelector('[data-name=leave-example]')").await?;
    app.wait_for_text("go-name", "truncateAndAppend").await?;
    app.finish().await
}

#[tokio::test]
async fn the_back_button_returns_from_an_example() -> Result {
    let app = App::open(LAPTOP, "?scenario=election&call=truncateAndAppend").await?;
    app.page.wait_for_element("[data-name=example]").await?;
    app.click("example").await?;
    app.page.wait_for_element("[data-name=leave-example]").await?;
    app.page.js("window.isSamePage = true; history.back()").await?;
    app.page
        .until("window.isSamePage && !document.querySelector('[data-name=leave-example]')")
        .await?;
    app.wait_for_text("go-name", "truncateAndAppend").await?;
    app.finish().await
}

#[tokio::test]
async fn closing_an_example_returns_to_the_embedded_lesson() -> Result {
    let app = App::open_page(Size::new(688, 640), "embed.html?locale=en&lesson=05&step=2").await?;
    let entries: usize = app.page.read("return history.length").await?;
    let clicks = [
        ("step-through", "step-through"),
        ("example", "example"),
        ("leave-example", "close-source"),
    ];
    for (awaited, name) in clicks {
        app.until(|view| view.has(awaited)).await?;
        let root = "document.querySelector('raft-glass').shadowRoot";
        app.page.js(&format!("{root}.querySelector('[data-name={name}]').click()")).await?;
    }
    app.wait_for_text("card-title", "A proposal creates work").await?;
    app.page.expect("history.length", entries).await?;
    app.finish().await
}

#[tokio::test]
async fn the_progress_tab_plays_every_transition() -> Result {
    let app = App::open(LAPTOP, "?tab=progress").await?;
    app.click("watch-transitions").await?;
    app.wait_for_text("headline", "both start in Probe").await?;
    app.wait_for_text("transition", "n2 entered Replicate").await?;
    app.expect_accessible().await?;
    app.finish().await
}

#[tokio::test]
async fn one_button_follows_the_write_of_the_start_page_to_a_followers_store() -> Result {
    let app = App::open(LAPTOP, "").await?;
    app.choose("speed", "8").await?;
    app.click("start-follow").await?;
    app.page.wait_for_element("[data-name=demonstrations]").await?;
    app.click("look-inside").await?;
    app.focus("follow-next").await?;
    app.keys("Enter").await?;
    app.wait_for_text("headline", "1 of 24").await?;
    app.expect_accessible().await?;
    for number in 2..=23 {
        // The focus stays on the button, although opening the source changed the layout.
        app.keys("Enter").await?;
        app.wait_for_text("headline", &format!("{number} of 24")).await?;
    }
    app.wait_for_text("headline", "n2’s store").await?;
    app.page.wait_for_text(CURSOR, "self.map.insert").await?;
    app.click("follow-back").await?;
    app.wait_for_text("source-title", "RaftLog::commit_to").await?;
    app.finish().await
}

#[tokio::test]
async fn the_start_page_and_why_each_lead_to_follow_in_one_click() -> Result {
    let app = App::open(LAPTOP, "").await?;
    app.click("begin-follow").await?;
    app.wait_for_text("go-name", "ServeHTTP").await?;
    app.finish().await?;

    let app = App::open(LAPTOP, "").await?;
    app.choose("speed", "8").await?;
    app.click("start-reject").await?;
    app.page.wait_for_element("[data-name=demonstrations]").await?;
    app.page.click("[data-lane='3'] .cell[data-index='7']").await?;
    app.click("why-follow").await?;
    for name in ["findConflictByTerm", "MaybeDecrTo", "findConflict", "readCommits"] {
        while app.page.text("[data-name=go-name]").await? != name {
            let before = app.page.text("[data-name=headline] b").await?;
            app.click("follow-next").await?;
            let count = "document.querySelector('[data-name=headline] b').textContent";
            app.page.until(&format!("{count} != '{before}'")).await?;
        }
    }
    app.wait_for_text("headline", "n3’s store").await?;
    app.finish().await
}

#[tokio::test]
async fn a_function_collapses_only_as_far_as_its_pane_needs_and_says_what_is_above() -> Result {
    const COLLAPSED: &str = "document.querySelectorAll('[data-collapsed]').length";
    let query = "?scenario=life-of-an-entry&step=62&call=maybeSendAppend";
    let tall = App::open(Size::new(1440, 1400), query).await?;
    tall.page.wait_for_element(".source__range").await?;
    tall.page.expect(COLLAPSED, 0).await?;
    assert_eq!(tall.page.count("[data-name=lines-above]").await?, 0);
    tall.finish().await?;

    let short = App::open(Size::new(1366, 640), query).await?;
    short.page.until(&format!("{COLLAPSED} > 0")).await?;
    short.wait_for_text("lines-above", "lines above").await?;
    short.click("lines-above").await?;
    short.until(|view| !view.has("lines-above")).await?;
    short.click_css("[data-collapsed] [data-name=collapsed]").await?;
    short.page.wait_for_element("[data-expanded]:not([data-collapsed])").await?;
    short.finish().await
}
