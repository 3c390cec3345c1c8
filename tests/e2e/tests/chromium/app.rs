//! Drives the web app through the `data-name` attributes of its elements.

use e2e::{Page, Result, Site, Size};
use serde::Deserialize;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::panic::Location;

/// The maximum number of repetitions in [`App::keys_until`].
const MAX_REPETITIONS: usize = 400;

/// The style of an entry, which shows its durability.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
pub(crate) enum EntryStyle {
    /// Hatched: the entry is only in `unstable`.
    Unstable,
    /// Dashed: the entry is written but not fsynced.
    Written,
    /// Solid: the entry is fsynced.
    Stored,
}

/// The log of a node as displayed.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct Lane {
    /// The role, such as `Leader`, in the page's language.
    pub(crate) role: String,
    pub(crate) selected: bool,
    /// The value and style of each entry.
    pub(crate) entries: Vec<(String, EntryStyle)>,
    pub(crate) committed: u64,
    pub(crate) applied: u64,
}

impl Lane {
    /// Returns the style of the entry with this value, or `None` if the log does not show it.
    pub(crate) fn entry_style(&self, value: &str) -> Option<EntryStyle> {
        let found = self.entries.iter().find(|(text, _)| text == value);
        found.map(|(_, entry_style)| *entry_style)
    }
}

/// The visible content of the page.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub(crate) struct View {
    pub(crate) lanes: Vec<Lane>,
    has_network_diagram: bool,
    /// The text or value of every visible element that has a `data-name`.
    #[serde(rename = "parts")]
    pub(crate) elements: BTreeMap<String, String>,
    pub(crate) notices: Vec<String>,
}

impl View {
    /// Whether an element with this name is visible.
    pub(crate) fn has(&self, name: &str) -> bool {
        self.elements.contains_key(name)
    }

    /// Returns the text of the element with this name, or an empty string if it is not visible.
    pub(crate) fn text(&self, name: &str) -> &str {
        self.elements.get(name).map_or("", String::as_str)
    }

    pub(crate) fn text_contains(&self, name: &str, text: &str) -> bool {
        self.text(name).contains(text)
    }

    pub(crate) fn headline_contains(&self, text: &str) -> bool {
        self.text_contains("headline", text)
    }

    pub(crate) fn has_notice(&self, text: &str) -> bool {
        self.notices.iter().any(|notice| notice.contains(text))
    }

    /// Returns the ID of the first leader. The page must be in English.
    pub(crate) fn leader(&self) -> Option<usize> {
        let at = self.lanes.iter().position(|lane| lane.role == "Leader");
        at.map(|at| at + 1)
    }

    /// Returns the lane of a node, counting from 1.
    pub(crate) fn lane(&self, node: usize) -> &Lane {
        &self.lanes[node - 1]
    }

    /// Returns the number of the current step.
    pub(crate) fn position(&self) -> u64 {
        let mut digits = self.text("position").to_owned();
        digits.retain(|letter| letter.is_ascii_digit());
        digits.parse().expect("the page shows the position")
    }
}

/// Returns the CSS selector of the element with this name.
fn selector(name: &str) -> String {
    format!("[data-name={name:?}]")
}

/// The built web app, served locally and open in a browser.
pub(crate) struct App {
    pub(crate) page: Page,
    pub(crate) site: Site,
}

impl App {
    /// Opens the app with a query and reduced motion, by default in English, and waits for the
    /// logs.
    pub(crate) async fn open(size: Size, query: &str) -> Result<Self> {
        let site = Site::dist("/courses/x/").await?;
        let page = Page::open(size).await?;
        // Without animations, tests are faster, and several browsers can share the processor.
        page.emulate_media(&[("prefers-reduced-motion", "reduce")]).await?;
        let app = App { page, site };
        app.visit(query).await?;
        Ok(app)
    }

    /// Opens any page of the site as a visitor sees it: with animations, and in the browser's
    /// language.
    pub(crate) async fn open_page(size: Size, rest: &str) -> Result<Self> {
        let site = Site::dist("/courses/x/").await?;
        let page = Page::open(size).await?;
        page.visit(&site.url(rest)).await?;
        Ok(App { page, site })
    }

    /// Navigates to the app with a query, by default in English, and waits for its picture.
    pub(crate) async fn visit(&self, query: &str) -> Result {
        let query = if query.contains("locale=") {
            query.to_owned()
        } else {
            format!("?locale=en&{}", query.trim_start_matches('?'))
        };
        self.page.visit(&self.site.url(&query)).await?;
        let has_picture = |view: &View| {
            !view.lanes.is_empty() || view.has_network_diagram || view.has("inside-drawing")
        };
        self.until(has_picture).await.map(drop)
    }

    /// Returns what the page shows now.
    pub(crate) async fn view(&self) -> Result<View> {
        self.page.read(include_str!("glass.js")).await
    }

    /// Returns the visible labels inside the elements that match `css`, separated by spaces. Text
    /// that only screen readers get is left out.
    pub(crate) async fn labels(&self, css: &str) -> Result<String> {
        let labels = self.page.label_sizes(css).await?;
        let texts: Vec<String> = labels.into_iter().map(|(text, _)| text).collect();
        Ok(texts.join(" "))
    }

    /// Waits until the visible labels inside `css` contain `text`, and returns them.
    pub(crate) async fn wait_for_label(&self, css: &str, text: &str) -> Result<String> {
        let name = format!("{css} shows {text:?}");
        let poll = async || self.labels(css).await;
        let has_text = |labels: &String| labels.contains(text);
        self.page.wait_for(&name, poll, has_text).await
    }

    /// Waits until the view meets a condition, and returns that view.
    #[track_caller]
    pub(crate) fn until<F: Fn(&View) -> bool>(
        &self,
        condition: F,
    ) -> impl Future<Output = Result<View>> {
        let name = format!("the condition at {}", Location::caller());
        async move { self.wait_for(&name, condition).await }
    }

    /// Waits until the element with this name contains `text`.
    pub(crate) async fn wait_for_text(&self, name: &str, text: &str) -> Result<View> {
        let has_text = |view: &View| view.text_contains(name, text);
        self.wait_for(&format!("{name} says {text:?}"), has_text).await
    }

    /// Waits for a notice that contains `text`.
    pub(crate) async fn wait_for_notice(&self, text: &str) -> Result<View> {
        let name = format!("a notice says {text:?}");
        self.wait_for(&name, |view| view.has_notice(text)).await
    }

    /// Presses keys repeatedly until the view meets a condition.
    #[track_caller]
    pub(crate) fn keys_until<F: Fn(&View) -> bool>(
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

    /// Waits until the view meets a condition. `name` describes the condition in the timeout error.
    async fn wait_for(&self, name: &str, condition: impl Fn(&View) -> bool) -> Result<View> {
        let poll = async || self.view().await;
        self.page.wait_for(name, poll, condition).await
    }

    pub(crate) async fn keys(&self, keys: &str) -> Result {
        self.page.keys(keys).await
    }

    /// Clicks the element with this name, or taps it on a touch screen.
    pub(crate) async fn click(&self, name: &str) -> Result {
        self.click_css(&selector(name)).await
    }

    /// Clicks the first element that matches `css`, or taps it on a touch screen.
    pub(crate) async fn click_css(&self, css: &str) -> Result {
        let has_touch = "return matchMedia('(pointer: coarse)').matches";
        if self.page.read(has_touch).await? {
            self.page.tap(css).await
        } else {
            self.page.click(css).await
        }
    }

    pub(crate) async fn focus(&self, name: &str) -> Result {
        self.page.eval_on(&selector(name), "focus()").await.map(drop)
    }

    /// Selects the option that starts with `text` in the `<select>` named `list`.
    pub(crate) async fn choose(&self, list: &str, text: &str) -> Result {
        let text = Value::from(text);
        self.page
            .js(&format!(
                "const list = document.querySelector('select[data-name={list}]');
                 list.value = [...list.options].find((option) => option.textContent.trim().startsWith({text})).value;
                 list.dispatchEvent(new Event('change', {{ bubbles: true }}));"
            ))
            .await
            .map(drop)
    }

    /// Opens one of the tabs that Inspect holds, by its English label.
    pub(crate) async fn inspect(&self, label: &str) -> Result {
        self.click("tab-inspect").await?;
        self.choose("inspector-tab", label).await?;
        self.page.wait_for_layout().await
    }

    /// Types into a text field, then moves the focus away to commit the value.
    pub(crate) async fn fill(&self, field: &str, text: &str) -> Result {
        self.page.fill(&selector(field), text).await?;
        self.page.keys("Tab").await
    }

    /// Drops files on the app. Each file is a name and its content.
    pub(crate) async fn drop_files(&self, files: &[(&str, &str)]) -> Result {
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

    pub(crate) async fn expect_accessible(&self) -> Result {
        self.page.expect_accessible().await
    }

    /// Closes the page. Fails if the console has an error or a warning, or if another host was
    /// contacted.
    pub(crate) async fn finish(self) -> Result {
        self.page.expect_only_requests_to(&self.site).await?;
        self.page.finish().await
    }
}
