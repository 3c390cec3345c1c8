//! A headless browser with one page: navigation, queries, waiting, screenshots.

use std::{
    fmt::Debug,
    path::PathBuf,
    time::{Duration, Instant},
};

use serde::de::DeserializeOwned;
use serde_json::{Value, json};
use thirtyfour::{
    ChromeCapabilities, ChromiumLikeCapabilities, LoggingPrefsLogLevel, WebDriver, WebElement,
    prelude::By,
};

use crate::{Error, Result, Size, browser::Browser, chromedriver::Chromedriver, workspace};

/// Timeout of [`Page::wait_for`].
const TIMEOUT: Duration = Duration::from_secs(20);
const POLL: Duration = Duration::from_millis(25);

/// A browser window. End a test with [`Page::finish`], which also checks the console.
#[derive(Debug)]
pub struct Page {
    driver: WebDriver,
    browser: Option<Browser>,
    _chromedriver: Chromedriver,
}

impl Page {
    /// Opens an empty page of the given size.
    pub async fn open(size: Size) -> Result<Self> {
        Self::open_in(Browser::acquire()?, size).await
    }

    /// Opens an empty page in a browser of its own, for a measurement of time.
    pub async fn open_fresh(size: Size) -> Result<Self> {
        Self::open_in(Browser::fresh()?, size).await
    }

    async fn open_in(browser: Browser, size: Size) -> Result<Self> {
        let chromedriver = Chromedriver::start().await?;
        let driver = WebDriver::new(chromedriver.url(), capabilities(&browser)?).await?;
        let page = Self { driver, browser: Some(browser), _chromedriver: chromedriver };
        page.resize(size).await?;
        Ok(page)
    }

    /// Opens a URL at the desktop size and waits for the load event.
    pub async fn open_url(url: &str) -> Result<Self> {
        let page = Self::open(Size::DESKTOP).await?;
        page.goto(url).await?;
        Ok(page)
    }

    /// Returns the WebDriver session, for operations that this type does not wrap.
    pub fn driver(&self) -> &WebDriver {
        &self.driver
    }

    /// Opens a URL and waits for the load event.
    pub async fn goto(&self, url: &str) -> Result {
        Ok(self.driver.goto(url).await?)
    }

    /// Opens a URL and waits until the app has rendered its content or an error.
    pub async fn visit(&self, url: &str) -> Result {
        self.goto(url).await?;
        self.wait_for_app().await
    }

    /// Reloads the page and waits as [`visit`](Self::visit) does.
    pub async fn reload(&self) -> Result {
        self.driver.refresh().await?;
        self.wait_for_app().await
    }

    async fn wait_for_app(&self) -> Result {
        // Ignore the loading screen: keys pressed there would be lost.
        self.until(
            "document.querySelector('#app .raftglass:not(.is-loading), #app > .boot[role=alert]')
             ?? document.querySelector('raft-glass')?.shadowRoot.querySelector('.raftglass:not(.is-loading), [role=alert]')",
        )
            .await?;
        // The app measures its panes in its first frame. A user cannot act before that.
        self.wait_for_frame().await
    }

    /// Sets the viewport size and switches touch emulation on or off.
    pub async fn resize(&self, size: Size) -> Result {
        let metrics = json!({ "width": size.width, "height": size.height, "deviceScaleFactor": 1, "mobile": size.touch });
        self.emulate("setDeviceMetricsOverride", metrics).await?;
        let touch = json!({ "enabled": size.touch });
        self.emulate("setTouchEmulationEnabled", touch).await
    }

    /// Sends a command of the `Emulation` domain of the Chrome DevTools protocol.
    pub async fn emulate(&self, command: &str, params: Value) -> Result {
        self.cdp(&format!("Emulation.{command}"), params).await?;
        Ok(())
    }

    /// Emulates media features such as `("prefers-color-scheme", "dark")`. Replaces the features
    /// that were set before.
    pub async fn emulate_media(&self, features: &[(&str, &str)]) -> Result {
        let features: Vec<Value> =
            features.iter().map(|(name, value)| json!({ "name": name, "value": value })).collect();
        self.emulate("setEmulatedMedia", json!({ "features": features })).await
    }

    /// Sets the preferred languages, such as `zh-CN,zh`, for pages opened from now on.
    pub async fn prefer_languages(&self, languages: &str) -> Result {
        let agent = self.js("return navigator.userAgent").await?;
        let languages = json!({ "userAgent": agent, "acceptLanguage": languages });
        self.emulate("setUserAgentOverride", languages).await
    }

    /// Registers a script that runs before the scripts of every page opened from now on.
    pub async fn add_init_script(&self, source: &str) -> Result {
        let command = "Page.addScriptToEvaluateOnNewDocument";
        self.cdp(command, json!({ "source": source })).await?;
        Ok(())
    }

    /// Blocks requests whose URL matches `pattern`, in which `*` is a wildcard.
    pub async fn block(&self, pattern: &str) -> Result {
        self.cdp("Network.enable", json!({})).await?;
        let urls = json!({ "urls": [pattern] });
        self.cdp("Network.setBlockedURLs", urls).await.map(drop)
    }

    /// Runs the body of an async JavaScript function, and returns its value.
    pub async fn js(&self, body: &str) -> Result<Value> {
        self.read(body).await
    }

    /// Runs the body of an async JavaScript function and deserializes its value.
    pub async fn read<T: DeserializeOwned>(&self, body: &str) -> Result<T> {
        let wrapped = format!("return (async () => {{ {body}\n }})()");
        Ok(self.driver.execute(wrapped, Vec::new()).await?.convert()?)
    }

    /// Reads a property or calls a method, such as `value` or `focus()`, on the first element that
    /// matches `css`.
    pub async fn eval_on(&self, css: &str, member: &str) -> Result<Value> {
        self.js(&format!("return document.querySelector({css:?}).{member}")).await
    }

    /// Panics unless a JavaScript expression has this value now. Does not wait.
    pub async fn expect(&self, expression: &str, expected: impl Into<Value>) -> Result {
        let found = self.js(&format!("return ({expression})")).await?;
        assert_eq!(found, expected.into(), "{expression}");
        Ok(())
    }

    /// Sends a command of the Chrome DevTools protocol.
    pub async fn cdp(&self, command: &str, params: Value) -> Result<Value> {
        Ok(self.driver.cdp().send_raw(command, params).await?)
    }

    /// Waits until a JavaScript expression is truthy, and returns its value.
    pub async fn until(&self, condition: &str) -> Result<Value> {
        let poll = async || self.js(&format!("return ({condition})")).await;
        self.wait_for(condition, poll, is_truthy).await
    }

    /// Waits until an element matches `css`.
    pub async fn wait_for_element(&self, css: &str) -> Result {
        self.wait_for_text(css, "").await
    }

    /// Waits until the first element that matches `css` contains `text`.
    pub async fn wait_for_text(&self, css: &str, text: &str) -> Result {
        let condition = format!("document.querySelector({css:?})?.textContent.includes({text:?})");
        self.until(&condition).await.map(drop)
    }

    /// Waits until the diagram shows the logs of `count` nodes.
    pub async fn wait_for_lanes(&self, count: usize) -> Result {
        let drawn = format!("document.querySelectorAll('.lane').length === {count}");
        self.until(&drawn).await.map(drop)
    }

    /// Waits until the fonts are loaded, and then 250 ms for the layout to settle.
    pub async fn wait_for_layout(&self) -> Result {
        let still =
            "await document.fonts.ready; await new Promise((done) => setTimeout(done, 250));";
        self.js(still).await.map(drop)
    }

    /// Calls `poll` until its value satisfies `is_met`, and returns that value. After a timeout,
    /// fails with a screenshot and the description in `condition`.
    pub async fn wait_for<T: Debug>(
        &self,
        condition: &str,
        poll: impl AsyncFn() -> Result<T>,
        is_met: impl Fn(&T) -> bool,
    ) -> Result<T> {
        let start = Instant::now();
        loop {
            let seen = poll().await?;
            if is_met(&seen) {
                return Ok(seen);
            }
            if start.elapsed() > TIMEOUT {
                let name = format!("never-true-{}", std::process::id());
                let mut text =
                    format!("not true within {TIMEOUT:?}: {condition} (last value: {seen:?})");
                if let Ok(picture) = self.screenshot(&name).await {
                    text += &format!("; screenshot: {}", picture.display());
                }
                return Err(Error(text));
            }
            tokio::time::sleep(POLL).await;
        }
    }

    /// Returns the first element that matches a CSS selector.
    pub async fn find(&self, css: &str) -> Result<WebElement> {
        Ok(self.driver.find(By::Css(css)).await?)
    }

    /// Returns the element that an input is for. Like a user, it waits until the element is there.
    pub(crate) async fn input_target(&self, css: &str) -> Result<WebElement> {
        let matches = async || Ok(self.driver.find_all(By::Css(css)).await?);
        Ok(self.wait_for(css, matches, |found| !found.is_empty()).await?.remove(0))
    }

    /// Returns the number of elements that match a CSS selector.
    pub async fn count(&self, css: &str) -> Result<usize> {
        Ok(self.driver.find_all(By::Css(css)).await?.len())
    }

    /// Returns the visible text of the first element that matches.
    pub async fn text(&self, css: &str) -> Result<String> {
        Ok(self.find(css).await?.text().await?)
    }

    /// Returns the visible text of every element that matches, in document order.
    pub async fn texts(&self, css: &str) -> Result<Vec<String>> {
        let mut texts = Vec::new();
        for element in self.driver.find_all(By::Css(css)).await? {
            texts.push(element.text().await?);
        }
        Ok(texts)
    }

    /// Returns an attribute of the first element that matches, or `None` if the attribute is
    /// absent.
    pub async fn attr(&self, css: &str, name: &str) -> Result<Option<String>> {
        Ok(self.find(css).await?.attr(name).await?)
    }

    /// Takes a screenshot, `target/screenshots/<name>.png`, and returns its path.
    pub async fn screenshot(&self, name: &str) -> Result<PathBuf> {
        let path = workspace().join(format!("target/screenshots/{name}.png"));
        self.screenshot_to(&path).await?;
        Ok(path)
    }

    /// Saves a screenshot at `path`, creating its directory if necessary.
    pub async fn screenshot_to(&self, path: &std::path::Path) -> Result {
        if let Some(dir) = path.parent() {
            std::fs::create_dir_all(dir).map_err(Error::io(dir.display()))?;
        }
        Ok(self.driver.screenshot(path).await?)
    }

    /// Closes the page. Fails if the console contains an error or a warning.
    pub async fn finish(self) -> Result {
        let console = self.expect_clean_console().await;
        self.close().await?;
        console
    }

    /// Closes the page without checking the console, for tests that provoke errors, and returns the
    /// browser to the pool with one empty window. Clears only the storage of `file://`, because
    /// every site has its own port and therefore its own storage.
    pub async fn close(mut self) -> Result {
        let old = self.driver.windows().await?;
        let empty = self.driver.new_tab().await?;
        for window in old {
            self.driver.switch_to_window(window).await?;
            self.driver.close_window().await?;
        }
        self.driver.switch_to_window(empty).await?;
        let files = json!({ "origin": "file://", "storageTypes": "all" });
        self.cdp("Storage.clearDataForOrigin", files).await?;
        self.driver.clone().quit().await?;
        if let Some(browser) = self.browser.take() {
            browser.release();
        }
        Ok(())
    }
}

impl Drop for Page {
    /// Abandons the session of a failed test, because closing it properly would take a minute.
    fn drop(&mut self) {
        let _ = self.driver.clone().leak();
    }
}

/// Returns the capabilities that attach a session to `browser` and record its console and requests.
fn capabilities(browser: &Browser) -> Result<ChromeCapabilities> {
    let mut capabilities = ChromeCapabilities::new();
    capabilities.set_logging_prefs("browser", LoggingPrefsLogLevel::All)?;
    capabilities.set_logging_prefs("performance", LoggingPrefsLogLevel::All)?;
    capabilities.add_experimental_option("debuggerAddress", &browser.address)?;
    Ok(capabilities)
}

fn is_truthy(value: &Value) -> bool {
    match value {
        Value::Null => false,
        Value::Bool(b) => *b,
        Value::Number(n) => n.as_f64() != Some(0.0),
        Value::String(s) => !s.is_empty(),
        Value::Array(_) | Value::Object(_) => true,
    }
}
