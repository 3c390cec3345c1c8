//! The steps of `docs/getting-started.md`. A browser test checks them, and `cargo xtask doc-images`
//! performs them to take the screenshots of that page.

use crate::{Error, Page, Result};
use Step::{Ask, Back, Click, Finish, Forward, InLane, Keys, Screenshot, Select, ShowLogs, Shows};

/// One instruction of the tour, or one claim about what the reader sees.
#[derive(Clone, Copy, Debug)]
pub enum Step {
    /// Clicks the control with this `data-name`, after checking that it has this label. In a list,
    /// it chooses the option with the label.
    Click(&'static str, &'static str),
    /// Clicks the node with this ID in the diagram.
    Select(u32),
    /// Chooses Logs in the switch for the diagram.
    ShowLogs,
    /// Clicks the label of a value in the diagram, which is named as in its `data-why`.
    Ask(&'static str),
    /// Presses keys, as [`Page::keys`] does.
    Keys(&'static str),
    /// Steps forward until the narration starts with this text.
    Forward(&'static str),
    /// Steps back until the narration starts with this text.
    Back(&'static str),
    /// Plays an action of the start page to its end, at the highest speed.
    Finish,
    /// The first element that matches this selector must contain this text.
    Shows(&'static str, &'static str),
    /// The lane of the node with this ID must contain all of these texts.
    InLane(u32, &'static [&'static str]),
    /// Marks the state for the image with this name, cropped to the element with this selector.
    Screenshot(&'static str, &'static str),
}

/// The maximum number of key presses for [`Step::Forward`] and [`Step::Back`].
const MAX_PRESSES: usize = 30;

const HEADLINE: &str = "[data-name=headline]";
/// The headline, once the step has finished playing.
const NARRATED: &str = "body:has([data-name=play][aria-label=Play]) [data-name=headline]";
const OUTCOME: &str = ".narration.is-result";
const TAB: &str = "[data-name=tab-panel]";
const FIGURES: &str = "[data-name=chart-figures]";
const SELECTED_CALL: &str = "[data-name=call-tree] [aria-selected=true]";
const WHY: &str = "[data-name=why]";
const CURSOR: &str = ".source__line.is-cursor";
const TWO_LEADERS: &str = "Two leaders: n1 is in term 6";

/// Used wherever the tour counts the key presses, because [`Step::Forward`] allows any number.
const ONE_STEP: Step = Keys("ArrowRight");

/// The steps in order, beginning on the start page.
pub const STEPS: &[Step] = &[
    // The first screen
    InLane(1, &["Leader", "term 4", "unstable from 7"]),
    InLane(2, &["Replicate", "Match 6", "Inflights"]),
    InLane(3, &["partitioned", "Storage 1–4", "Committed up to 2"]),
    // Follow an entry
    ONE_STEP,
    Shows(NARRATED, "n1 appends x=1 to Storage"),
    InLane(1, &["x=1, fsynced, but still in unstable"]),
    ONE_STEP,
    Shows(NARRATED, "n1 sends x=1 to n2"),
    InLane(1, &["Storage 1–7"]),
    ONE_STEP,
    Shows(NARRATED, "x=1 leaves n1’s unstable"),
    ONE_STEP,
    Shows(NARRATED, "n2 appends x=1 in memory"),
    InLane(2, &["unstable from 7"]),
    ONE_STEP,
    Shows(NARRATED, "x=1 is on a quorum of disks"),
    InLane(1, &["Committed up to 6"]),
    ONE_STEP,
    Shows(NARRATED, "n2 appends x=1 to Storage"),
    ONE_STEP,
    Shows(NARRATED, "x=1 leaves n2’s unstable"),
    ONE_STEP,
    Shows(NARRATED, "n1 knows that x=1 is committed"),
    InLane(1, &["Committed up to 7. Applied up to 6"]),
    InLane(2, &["Match 7", "Committed up to 6"]),
    Screenshot("tour-commit", ".sheet"),
    ONE_STEP,
    Shows(NARRATED, "n1 moves applied to 7"),
    Shows(".machine", "x=1"),
    ONE_STEP,
    Shows(NARRATED, "n2 learns that x=1 is committed"),
    InLane(1, &["Applied up to 7"]),
    ONE_STEP,
    Shows(NARRATED, "n2 moves applied to 7"),
    // Propose a value
    Shows("[data-name=actions-wait]", "Paused: press"),
    Click("propose", "Propose to n1"),
    Shows(HEADLINE, "n1 appends x=2 to its log as entry 8"),
    Forward("The client receives the response"),
    Shows(TAB, "x=2 is committed"),
    Screenshot("tour-propose", ".bench"),
    // Watch a rejection and the backoff
    Click("home-page", "Raftglass"),
    Click("start-reject", "Reconnect n3"),
    Finish,
    Shows(OUTCOME, "n3 has discarded entries 3–4 and caught up"),
    Back("n1 sends MsgApp to n3"),
    Shows(HEADLINE, "Index 5 and LogTerm 3"),
    ONE_STEP,
    Shows(NARRATED, "n3 rejects the MsgApp"),
    Shows(HEADLINE, "its log ends at index 4"),
    ONE_STEP,
    Shows(NARRATED, "n3 responds with MsgAppResp"),
    Shows(HEADLINE, "RejectHint 4, LogTerm 2"),
    ONE_STEP,
    Shows(NARRATED, "n3 rejected the MsgApp, so n1 moves Next back from 6 to 3"),
    InLane(1, &["skips 3–4"]),
    Screenshot("tour-backoff", ".bench"),
    Shows("[data-name=compare-rejection]", "Compare probe strategies"),
    // Ask why
    Ask("1 Next(3)"),
    Shows(WHY, "Why is Next 3?"),
    Click("why-chain", "Causes and code"),
    Shows(WHY, "self.next = max(next, self.matched + 1);"),
    Shows(WHY, "All links are restored"),
    Shows("[data-name=why-next]", "0.467"),
    Screenshot("tour-why", ".bench"),
    Ask("2 Applied"),
    Shows(WHY, "n1 appends x=1 to its log as entry 7"),
    Click("close-why", "Close"),
    // Step through the source
    Click("tab-inspect", "Inspect"),
    Click("inspector-tab", "Calls"),
    Shows(SELECTED_CALL, "MaybeDecrTo"),
    Click("show-source", "Show the source of MaybeDecrTo"),
    Shows(CURSOR, "6 → 3"),
    Shows("[data-name=go-source]", "progress.go"),
    Click("out-next", "Out"),
    Shows(SELECTED_CALL, "handle_append_rejection"),
    Shows(".source__code", "find_conflict_by_term"),
    Screenshot("tour-calls", ".bench"),
    Click("close-source", "Close"),
    Click("inspector-tab", "Node"),
    ONE_STEP,
    Shows(NARRATED, "n1 sends"),
    ONE_STEP,
    Shows(NARRATED, "n3 discards entries 3–4"),
    Shows("[data-field='raftLog.unstable.offset']", "5 → 3"),
    Shows("[data-field='raftLog.Storage']", "[1–4]"),
    Screenshot("tour-node", TAB),
    // Crash the leader
    Click("home-page", "Raftglass"),
    Click("start-crash", "Crash the leader"),
    Finish,
    Shows(OUTCOME, "x=1 was lost with n1"),
    InLane(1, &["Down", "Storage none", "WAL 1–6"]),
    InLane(2, &["Leader", "term 5"]),
    Screenshot("tour-crash", ".sheet"),
    ShowLogs,
    Keys("ArrowLeft"),
    ONE_STEP,
    Shows(OUTCOME, "x=1 was lost with n1"),
    Shows("[data-name=actions-wait]", "Paused: press"),
    Click("restart", "Restart"),
    Forward("n2 moves n3’s Progress from Probe to Replicate"),
    // Partition the network
    Click("tab-network", "Network"),
    Select(2),
    Click("isolate", "Isolate"),
    Click("propose", "Propose to n2"),
    Shows(HEADLINE, "n2 appends x=2 as entry 8"),
    Forward(TWO_LEADERS),
    Shows(HEADLINE, "n2 is still in term 5"),
    Shows(".column", "1 undecided"),
    InLane(2, &["index 8: term 5, x=2", "Committed up to 7"]),
    Screenshot("tour-partition", ".bench"),
    Click("heal", "Heal network"),
    Forward("n2 steps down"),
    InLane(2, &["Follower", "index 8: term 6"]),
    // Rewind and branch
    Back(TWO_LEADERS),
    Select(1),
    Click("crash", "Crash"),
    Shows(HEADLINE, "loses the no-op entry of term 6"),
    Shows("[data-name=notice]", "You started a new branch"),
    Click("heal", "Heal network"),
    Forward("n2 knows that entries 8–9 are committed"),
    InLane(2, &["Leader", "index 8: term 5, x=2"]),
    Click("sequence-diagram", "Sequence diagram"),
    Shows(".timeline-pane", ": reconnection"),
    Screenshot("tour-branch", ".raftglass"),
    Shows("[data-name=undo]", "Undo reconnection"),
    // Share a step
    Click("share", "Share"),
    Shows("[data-name=share-dialog]", "Embed the app in a page"),
    // Run an experiment
    Keys("Escape Escape"),
    Click("home-page", "Raftglass"),
    Shows("[data-name=start-crash]", "Crash the leader"),
    ONE_STEP,
    Shows(NARRATED, "n1 appends x=1 to Storage"),
    ONE_STEP,
    Shows(NARRATED, "n1 sends x=1 to n2"),
    Click("propose", "Propose to n1"),
    Click("crash", "Crash"),
    Click("heal", "Heal network"),
    Click("restart", "Restart"),
    Click("tab-history", "History"),
    Keys("Space"),
    Finish,
    Keys("Space"),
    Shows(NARRATED, "x=2 was lost with n1, but x=1 survived"),
    Shows(TAB, "x=2 can never commit"),
    Shows(TAB, "x=1 is committed in term 5"),
    Screenshot("tour-history", ".bench"),
    // Let it run
    Click("home-page", "Raftglass"),
    Click("start-run", "Let it run"),
    Shows(FIGURES, "median"),
    Click("skip-ahead", "Skip 10 s"),
    Shows("[data-name=skip-ahead]", "Skip"),
    Shows(FIGURES, "0 elections"),
    Click("crash", "Crash"),
    Keys("Space"),
    Click("skip-ahead", "Skip 10 s"),
    Shows(FIGURES, "1 election"),
    Shows(TAB, "crashed at step"),
    Shows("[data-name=skip-ahead]", "Skip"),
    Shows("[data-name=compare-run]", "Compare"),
    Screenshot("tour-chart", "html"),
];

/// Returns the selector of a node's lane in the diagram.
pub fn lane(node: u32) -> String {
    format!(".lane:has([data-node='{node}'])")
}

impl Step {
    /// Performs this step. Fails if the page does not show what the step expects.
    pub async fn perform(self, page: &Page) -> Result {
        match self {
            Click(name, label) => {
                let control = format!("[data-name={name}]");
                page.wait_for_text(&control, label).await?;
                if page.count(&format!("select{control}")).await? == 0 {
                    return page.click(&control).await;
                }
                let index = format!("[...list].findIndex((it) => it.text === {label:?})");
                choose(page, name, &index).await.map(drop)
            }
            Select(node) => page.click(&format!("[data-node='{node}']")).await,
            ShowLogs => page.click("[data-name=diagram] > button").await,
            Ask(value) => page.click(&format!("[data-why='{value}'] text")).await,
            Keys(keys) => page.keys(keys).await,
            Forward(headline) => press_until(page, "ArrowRight", headline).await,
            Back(headline) => press_until(page, "ArrowLeft", headline).await,
            Finish => {
                let speed = choose(page, "speed", "list.length - 1").await?;
                page.wait_for_element(OUTCOME).await?;
                choose(page, "speed", &speed.to_string()).await.map(drop)
            }
            Shows(css, text) => page.wait_for_text(css, text).await,
            InLane(node, texts) => {
                for text in texts {
                    page.wait_for_text(&lane(node), text).await?;
                }
                Ok(())
            }
            Screenshot(..) => Ok(()),
        }
    }
}

/// Presses a key until the narration starts with `headline`, and lets each step finish playing.
async fn press_until(page: &Page, key: &str, headline: &str) -> Result {
    let mut seen = Vec::new();
    for _ in 0..MAX_PRESSES {
        page.keys(key).await?;
        page.wait_for_element("[data-name=play][aria-label=Play]").await?;
        let text = page.text(HEADLINE).await?;
        if text.starts_with(headline) {
            return Ok(());
        }
        seen.push(text);
    }
    Err(Error(format!("expected the narration {headline:?}, found {seen:#?}")))
}

/// Selects the option at `index`, a JavaScript expression, in the list with this `data-name`.
/// Returns the previous index.
async fn choose(page: &Page, name: &str, index: &str) -> Result<usize> {
    page.read(&format!(
        "const list = document.querySelector('select[data-name={name}]');
         const before = list.selectedIndex;
         list.selectedIndex = {index};
         list.dispatchEvent(new Event('change', {{ bubbles: true }}));
         return before;"
    ))
    .await
}
