//! Completes activities with only the keyboard and the phrases of a simulated screen reader. No
//! test here uses a selector or a single-character shortcut.

use e2e::{Error, Page, Result, Site, node_modules};

/// How often a key is pressed in search of a phrase.
const MAX_PRESSES: usize = 80;

/// The app as a blind student perceives it.
struct Reader {
    page: Page,
    _site: Site,
}

impl Reader {
    async fn open(query: &str) -> Result<Self> {
        let site = Site::course(&node_modules()?, false).await?;
        let page = Page::open(e2e::Size::DESKTOP).await?;
        page.emulate_media(&[("prefers-reduced-motion", "reduce")]).await?;
        page.visit(&site.url(&format!("raftglass/?locale=en&{query}"))).await?;
        page.js("window.reader = (await import('/@guidepup/virtual-screen-reader/lib/esm/index.browser.js')).virtual;
             await reader.start({ container: document.body });")
            .await?;
        Ok(Reader { page, _site: site })
    }

    /// Returns what has been spoken since the last key press, one phrase per line.
    async fn spoken(&self) -> Result<String> {
        let log = "return (await reader.spokenPhraseLog()).join('\\n')";
        self.page.read(log).await
    }

    /// Presses keys, and returns what is spoken at once.
    async fn press(&self, keys: &str) -> Result<String> {
        self.page.js("await reader.clearSpokenPhraseLog()").await?;
        self.page.keys(keys).await?;
        self.spoken().await
    }

    /// Waits until `text` is spoken without being asked for.
    async fn hear(&self, text: &str) -> Result<String> {
        let poll = async || self.spoken().await;
        let has_text = |spoken: &String| spoken.contains(text);
        self.page.wait_for(text, poll, has_text).await
    }

    /// Presses a key repeatedly until `text` is spoken.
    async fn press_until(&self, key: &str, text: &str) -> Result {
        let mut all = String::new();
        for _ in 0..MAX_PRESSES {
            all += &format!("{}\n", self.press(key).await?);
            if all.contains(text) {
                return Ok(());
            }
        }
        Err(Error(format!("{text:?} was not spoken:\n{all}")))
    }

    /// Moves the focus with `key` to the control that is announced as `control`, and activates it.
    async fn activate(&self, key: &str, control: &str) -> Result {
        self.press_until(key, control).await?;
        self.press("Enter").await.map(drop)
    }

    /// Moves the reading cursor to the phrase that starts with `first`, and returns the phrases up
    /// to the one that starts with `last`.
    async fn read(&self, first: &str, last: &str) -> Result<Vec<String>> {
        let script = format!(
            "const phrases = [];
             for (let left = 5000; left > 0; left--) {{
               await reader.next();
               const phrase = await reader.lastSpokenPhrase();
               if (phrases.length > 0 && phrase.startsWith({last:?})) return phrases;
               if (phrases.length > 0 || phrase.startsWith({first:?})) phrases.push(phrase);
             }}
             throw new Error('never spoken: ' + {first:?});"
        );
        self.page.read(&script).await
    }

    /// Reads the card from its heading to its last button.
    async fn card(&self) -> Result<Vec<String>> {
        self.read("separator, Side panel", "end of region").await
    }

    /// Goes to the next card, whose heading must be announced, and returns that announcement.
    async fn next_card(&self) -> Result<String> {
        self.activate("Tab", "button, Next").await?;
        self.hear("heading, ").await
    }

    /// Turns cards until the one with this title is announced.
    async fn turn_to(&self, title: &str) -> Result {
        while !self.next_card().await?.contains(title) {}
        Ok(())
    }

    /// Reads the table of logs. Each row has one cell per node.
    async fn logs(&self) -> Result<Vec<Vec<String>>> {
        let table = self.read("table, Logs by index", "end of table").await?;
        let rows = table.split(|phrase| phrase.starts_with("rowheader"));
        let cell = |phrase: &String| phrase.strip_prefix("cell, ").map(str::to_owned);
        let cells = |row: &[String]| row.iter().filter_map(cell).collect();
        Ok(rows.skip(1).map(cells).collect())
    }

    /// Returns the numbers of the nodes with this role.
    async fn nodes(&self, role: &str) -> Result<Vec<usize>> {
        let list = self.read("listbox, Nodes", "end of listbox").await?;
        let node = |phrase: &String| {
            let (node, rest) = phrase.strip_prefix("option, n")?.split_once(": ")?;
            rest.starts_with(role).then(|| node.parse().ok())?
        };
        Ok(list.iter().filter_map(node).collect())
    }

    /// Selects a node in the diagram. `key` leads there from the focused control.
    async fn select(&self, key: &str, node: usize) -> Result {
        self.press_until(key, "option, n").await?;
        let selected = format!("n{node} is selected");
        let is_above = number_after(&self.spoken().await?, "option, n").cmp(&node);
        match is_above {
            std::cmp::Ordering::Less => self.press_until("Down", &selected).await,
            std::cmp::Ordering::Equal => self.press_until("Enter", &selected).await,
            std::cmp::Ordering::Greater => self.press_until("Up", &selected).await,
        }
    }

    /// Steps forward until the goal is announced.
    async fn step_to_goal(&self) -> Result {
        self.press_until("Tab", "button, Step forward").await?;
        self.press_until("Enter", "Goal reached").await
    }
}

/// Returns the number that follows `label`.
fn number_after(text: &str, label: &str) -> usize {
    let rest = text.split_once(label).map_or("", |(_, rest)| rest);
    let digits = rest.split(|it: char| !it.is_ascii_digit()).next();
    let number = digits.and_then(|digits| digits.parse().ok());
    number.unwrap_or_else(|| panic!("no number after {label:?} in {text:?}"))
}

/// Returns the term and the index of the last entry of a node, which is how Raft compares logs.
fn last_entry(logs: &[Vec<String>], node: usize) -> (usize, usize) {
    let last = logs.iter().rposition(|row| row[node - 1] != "none");
    last.map_or((0, 0), |at| (number_after(&logs[at][node - 1], "term "), at + 1))
}

#[tokio::test]
async fn a_lesson_can_be_completed() -> Result {
    let reader = Reader::open("lesson=01").await?;
    reader.turn_to("A client contacts a follower").await?;
    let leader = reader.nodes("Leader").await?[0];
    reader.activate("Tab", &format!("button, n{leader}")).await?;
    reader.hear("polite: Correct").await?;
    reader.turn_to("Two copies on three nodes").await?;
    let logs = reader.logs().await?;
    assert_eq!(logs[1][leader - 1], "term 1, x=1");
    assert_eq!(logs[1].iter().filter(|entry| *entry == "none").count(), 1);
    reader.activate("Tab", "button, It survives").await?;
    reader.hear("polite: Correct").await?;
    reader.turn_to("Try it").await?;
    let follower = reader.nodes("Follower").await?[0];
    reader.select("Shift+Tab", follower).await?;
    reader.activate("Shift+Tab", "button, Crash").await?;
    reader.hear(&format!("n{follower} crashes")).await?;
    reader.activate("Tab", "button, Propose").await?;
    reader.step_to_goal().await?;
    reader.activate("Shift+Tab", "button, Next").await?;
    reader.hear("heading, What you know now").await?;
    let card = reader.card().await?.join(" ");
    assert!(card.contains("All 2 answers are correct"), "{card}");
    reader.page.finish().await
}

#[tokio::test]
async fn the_election_timers_can_be_compared() -> Result {
    let reader = Reader::open("lesson=02&mark=first").await?;
    let table = reader.read("table, Nodes", "end of table").await?;
    let cells = table.iter().filter(|phrase| phrase.starts_with("cell, "));
    let timers = cells.filter(|cell| cell.contains("election timer"));
    let left = |timer: &String| number_after(timer, " of ") - number_after(timer, " at ");
    let first = (1..).zip(timers).min_by_key(|(_, timer)| left(timer));
    let (node, _) = first.expect("the table has timers");
    reader.activate("Tab", &format!("button, n{node}")).await?;
    reader.hear("polite: Correct").await?;
    reader.page.finish().await
}

#[tokio::test]
async fn an_exam_can_be_completed() -> Result {
    // Each question with its answer: a digit to type, or the names of the buttons to activate.
    let questions: [(&str, &[&str]); 12] = [
        ("How many votes?", &["5"]),
        ("Who can still vote?", &["n3", "n4", "n5", "Answer"]),
        ("What is the leader", &["4"]),
        ("The leader crashes too early", &["Every possible next leader keeps"]),
        ("Crashes between proposals", &["3"]),
        ("Who can win?", &["n1", "n2", "n3", "Answer"]),
        ("In which term?", &["5"]),
        ("Can these logs arise?", &["They cannot arise in any run, even with crashes"]),
        ("What ends up at index 5?", &["4"]),
        ("A message is lost", &["5"]),
        ("What does a commit still need?", &["2"]),
        ("Who could take over?", &["n1", "n2", "n3", "n5", "Answer"]),
    ];
    let reader = Reader::open("lesson=exam-heart").await?;
    for (title, answer) in questions {
        reader.turn_to(title).await?;
        for part in answer {
            if part.len() == 1 {
                reader.press_until("Tab", "textbox").await?;
                reader.press(&format!("{part} Enter")).await?;
            } else {
                reader.activate("Tab", &format!("button, {part}")).await?;
            }
        }
        reader.hear("polite: Correct").await?;
    }
    reader.turn_to("Final task").await?;
    for follower in &reader.nodes("Follower").await?[..2] {
        let key = if *follower == 2 { "Shift+Tab" } else { "Tab" };
        reader.select(key, *follower).await?;
        reader.activate("Shift+Tab", "button, Crash").await?;
    }
    reader.activate("Tab", "button, Propose").await?;
    reader.step_to_goal().await?;
    reader.activate("Shift+Tab", "button, Next").await?;
    let card = reader.card().await?.join(" ");
    assert!(card.contains("All 12 answers are correct"), "{card}");
    reader.page.finish().await
}

#[tokio::test]
async fn a_challenge_can_be_completed() -> Result {
    let reader = Reader::open("lesson=17-save-the-entry").await?;
    reader.turn_to("Get x=1 committed").await?;
    let logs = reader.logs().await?;
    let running = reader.nodes("Follower").await?.into_iter();
    let best = running.max_by_key(|node| last_entry(&logs, *node));
    let best = best.expect("a follower is running");
    assert!(logs[1][best - 1].contains("x=1"), "{logs:?}");
    reader.select("Shift+Tab", best).await?;
    reader.activate("Shift+Tab", "button, Time out").await?;
    reader.hear(&format!("n{best} starts an election")).await?;
    reader.step_to_goal().await?;
    reader.press_until("Shift+Tab", "Copy the link").await?;
    reader.page.finish().await
}

#[tokio::test]
async fn five_votes_can_be_predicted_from_what_is_spoken() -> Result {
    // A practice set has three questions about votes.
    for (set, count) in [(1, 3), (2, 2)] {
        let reader = Reader::open(&format!("practice={set}&predict=vote")).await?;
        for _ in 0..count {
            let mut card = reader.card().await?;
            card.retain(|phrase| !phrase.starts_with("end of") && phrase != "definition");
            let card = card.join(" ");
            let fact = |label| number_after(&card, label);
            let own = last_entry(&reader.logs().await?, fact("You are n"));
            let may_vote = match fact("term term ").cmp(&fact("currentTerm ")) {
                std::cmp::Ordering::Equal => {
                    card.contains("votedFor none") || fact("votedFor n") == fact("from n")
                }
                order => order.is_gt(),
            };
            let grants = may_vote && (fact("lastLogTerm "), fact("lastLogIndex ")) >= own;
            let button = if grants { "button, Grant" } else { "button, Deny" };
            reader.activate("Tab", button).await?;
            reader.hear("polite: Correct").await?;
            reader.next_card().await?;
        }
        reader.page.finish().await?;
    }
    Ok(())
}
