//! Access to the page through names: what is visible, and what can be pressed or filled in.

use e2e::{Page, Result, Site, Size};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::panic::Location;

/// Maximum number of repetitions of [`Glass::keys_until`].
const MAX_REPETITIONS: usize = 400;

/// The style of an entry, which shows its durability.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub enum Ink {
    /// Hatched: in memory only.
    Unstable,
    /// Dashed: on the disk, not fsynced.
    Written,
    /// Solid: fsynced.
    Stored,
}

/// The log of a node as displayed.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct Lane {
    /// `Leader`, in the page's language.
    pub role: String,
    pub selected: bool,
    /// Values with their styles.
    pub entries: Vec<(String, Ink)>,
    pub committed: u64,
    pub applied: u64,
}

impl Lane {
    pub fn ink(&self, value: &str) -> Option<Ink> {
        let found = self.entries.iter().find(|(text, _)| text == value);
        found.map(|(_, ink)| *ink)
    }
}

/// The visible content of the page.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct View {
    pub lanes: Vec<Lane>,
    /// All visible elements with a name, with their text or value.
    pub parts: BTreeMap<String, String>,
    pub notices: Vec<String>,
}

impl View {
    pub fn has(&self, name: &str) -> bool {
        self.parts.contains_key(name)
    }

    /// The text of a part; empty if it does not exist.
    pub fn text(&self, name: &str) -> &str {
        self.parts.get(name).map_or("", String::as_str)
    }

    pub fn part_contains(&self, name: &str, words: &str) -> bool {
        self.text(name).contains(words)
    }

    pub fn headline_contains(&self, words: &str) -> bool {
        self.part_contains("headline", words)
    }

    pub fn has_notice(&self, words: &str) -> bool {
        self.notices.iter().any(|notice| notice.contains(words))
    }

    /// The number of the leader. The page has to be in English.
    pub fn leader(&self) -> Option<usize> {
        let at = self.lanes.iter().position(|lane| lane.role == "Leader");
        at.map(|at| at + 1)
    }

    pub fn lane(&self, node: usize) -> &Lane {
        &self.lanes[node - 1]
    }

    /// The number of the current step.
    pub fn position(&self) -> u64 {
        let mut digits = self.text("position").to_owned();
        digits.retain(|letter| letter.is_ascii_digit());
        digits.parse().expect("the page shows the position")
    }
}

/// The selector of the element with this name.
fn named(name: &str) -> String {
    format!("[data-name={name:?}]")
}

/// The built page in a browser.
pub struct Glass {
    pub page: Page,
    pub site: Site,
}

impl Glass {
    /// Opens the page under a prefix, by default in English, and waits for the logs.
    pub async fn open(size: Size, query: &str) -> Result<Self> {
        let site = Site::dist("/courses/x/").await?;
        let page = Page::open(size).await?;
        // Without animations, tests are faster, and several browsers can share the processor.
        page.emulate_media(&[("prefers-reduced-motion", "reduce")])
            .await?;
        let glass = Glass { page, site };
        glass.visit(query).await?;
        Ok(glass)
    }

    /// Opens any page of the site as a visitor gets it: with animations, and in the language of the browser.
    pub async fn open_page(size: Size, rest: &str) -> Result<Self> {
        let site = Site::dist("/courses/x/").await?;
        let page = Page::open(size).await?;
        page.visit(&site.url(rest)).await?;
        Ok(Glass { page, site })
    }

    pub async fn visit(&self, query: &str) -> Result {
        let query = match query.contains("locale=") {
            true => query.to_owned(),
            false => format!("?locale=en&{}", query.trim_start_matches('?')),
        };
        self.page.visit(&self.site.url(&query)).await?;
        self.until(|view| !view.lanes.is_empty()).await.map(drop)
    }

    pub async fn view(&self) -> Result<View> {
        self.page.read(include_str!("glass.js")).await
    }

    #[track_caller]
    pub fn until<F: Fn(&View) -> bool>(&self, condition: F) -> impl Future<Output = Result<View>> {
        let name = format!("the condition at {}", Location::caller());
        async move { self.wait_for(&name, condition).await }
    }

    /// Waits until the part with this name contains these words.
    pub async fn says(&self, name: &str, words: &str) -> Result<View> {
        let says = |view: &View| view.part_contains(name, words);
        self.wait_for(&format!("{name} says {words:?}"), says).await
    }

    /// Waits for a notice with these words.
    pub async fn notice(&self, words: &str) -> Result<View> {
        let name = format!("a notice says {words:?}");
        self.wait_for(&name, |view| view.has_notice(words)).await
    }

    /// Presses keys repeatedly until the view meets a condition.
    #[track_caller]
    pub fn keys_until<F: Fn(&View) -> bool>(
        &self,
        keys: &str,
        condition: F,
    ) -> impl Future<Output = Result<View>> {
        let name = format!("the condition at {}", Location::caller());
        async move {
            for _ in 0..MAX_REPETITIONS {
                let view = self.view().await?;
                if condition(&view) {
                    return Ok(view);
                }
                self.page.keys(keys).await?;
            }
            self.wait_for(&name, condition).await
        }
    }

    async fn wait_for(&self, name: &str, condition: impl Fn(&View) -> bool) -> Result<View> {
        let look = async || self.view().await;
        self.page.wait_for(name, look, condition).await
    }

    /// Waits until the fonts are loaded and the layout is final.
    pub async fn wait_for_layout(&self) -> Result {
        let still =
            "await document.fonts.ready; await new Promise((done) => setTimeout(done, 250));";
        self.page.js(still).await.map(drop)
    }

    pub async fn keys(&self, keys: &str) -> Result {
        self.page.keys(keys).await
    }

    /// Taps or clicks the element with this name.
    pub async fn press(&self, name: &str) -> Result {
        self.press_css(&named(name)).await
    }

    pub async fn press_css(&self, css: &str) -> Result {
        let has_touch = "return matchMedia('(pointer: coarse)').matches";
        match self.page.read(has_touch).await? {
            true => self.page.tap(css).await,
            false => self.page.click(css).await,
        }
    }

    pub async fn focus(&self, name: &str) -> Result {
        self.page.of(&named(name), "focus()").await.map(drop)
    }

    /// Selects the option of a list that begins with a text.
    pub async fn choose(&self, list: &str, words: &str) -> Result {
        let words = Value::from(words);
        self.page
            .js(&format!(
                "const list = document.querySelector('select[data-name={list}]');
                 list.value = [...list.options].find((option) => option.textContent.trim().startsWith({words})).value;
                 list.dispatchEvent(new Event('change', {{ bubbles: true }}));"
            ))
            .await
            .map(drop)
    }

    /// Fills in a field and leaves it.
    pub async fn write(&self, field: &str, text: &str) -> Result {
        self.page.fill(&named(field), text).await?;
        self.page.keys("Tab").await
    }

    pub async fn drop_files(&self, files: &[(&str, &str)]) -> Result {
        let files = json!(files);
        self.page
            .js(&format!(
                "const dataTransfer = new DataTransfer();
                 for (const [name, text] of {files}) dataTransfer.items.add(new File([text], name));
                 const event = new DragEvent('drop', {{ dataTransfer, bubbles: true, cancelable: true }});
                 document.querySelector('.raftglass').dispatchEvent(event);"
            ))
            .await
            .map(drop)
    }

    pub async fn is_accessible(&self) -> Result {
        self.page.expect_accessible().await
    }

    /// Ends the browser. Fails if the console contains messages or another host was requested.
    pub async fn finish(self) -> Result {
        self.page.expect_only_requests_to(&self.site).await?;
        self.page.finish().await
    }
}
