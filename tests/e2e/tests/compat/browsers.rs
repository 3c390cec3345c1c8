//! Tests in Firefox and WebKit: the web app, a lesson, embeds in a host page, offline use and the
//! single file.

use std::{
    fs,
    io::{BufRead, BufReader},
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

use e2e::{
    Error, Result, Site, single_file_url,
    thirtyfour::{Capabilities, DesiredCapabilities, WebDriver},
};
use serde_json::json;
use tokio::runtime::Runtime;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A child process that is killed when dropped.
struct ChildGuard(Child);

impl Drop for ChildGuard {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A browser with its driver and other processes, which are killed when dropped.
struct Browser {
    driver: WebDriver,
    _children: Vec<ChildGuard>,
}

/// Starts a headless Firefox.
async fn start_firefox() -> Result<Browser> {
    let driver = Command::new("geckodriver");
    let mut capabilities = DesiredCapabilities::firefox();
    capabilities.set_headless()?;
    start_session(driver, capabilities.into(), Vec::new()).await
}

/// Starts WebKitGTK on a virtual display.
async fn start_webkit() -> Result<Browser> {
    let browser = mini_browser().expect("install WebKitGTK (Debian and Ubuntu: webkit2gtk-driver)");
    // Xvfb chooses a free display and prints its number.
    let screen = Command::new("Xvfb")
        .args(["-displayfd", "1", "-screen", "0", "1440x900x24"])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn();
    let mut screen = ChildGuard(screen.map_err(Error::io("put Xvfb on PATH"))?);
    let mut display = String::new();
    if let Some(out) = screen.0.stdout.take() {
        BufReader::new(out).read_line(&mut display).map_err(Error::io("Xvfb"))?;
    }
    let mut driver = Command::new("WebKitWebDriver");
    driver
        .env("DISPLAY", format!(":{}", display.trim()))
        .env("LIBGL_ALWAYS_SOFTWARE", "1")
        // The sandbox does not work in containers, and the browser opens only our page.
        .env("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1");
    let mut capabilities = Capabilities::new();
    let options = json!({ "binary": browser, "args": ["--automation"] });
    capabilities.set("webkitgtk:browserOptions", options)?;
    start_session(driver, capabilities, vec![screen]).await
}

/// Finds WebKitGTK's automation browser, which Debian installs as
/// `/usr/lib/<machine>/webkit2gtk-4.1/MiniBrowser`.
fn mini_browser() -> Option<PathBuf> {
    let below = |dir: PathBuf| {
        let entries = fs::read_dir(dir).into_iter().flatten().flatten();
        entries.map(|entry| entry.path())
    };
    below("/usr/lib".into())
        .filter(|dir| dir.to_string_lossy().contains("-linux-"))
        .flat_map(below)
        .filter(|dir| dir.to_string_lossy().contains("/webkit"))
        .map(|dir| dir.join("MiniBrowser"))
        .filter(|file| file.is_file())
        .max()
}

/// Starts a driver on a free port, and a browser with it.
async fn start_session(
    mut driver: Command,
    capabilities: Capabilities,
    mut children: Vec<ChildGuard>,
) -> Result<Browser> {
    let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let port = free.map_err(Error::io("127.0.0.1:0"))?.port();
    driver.arg(format!("--port={port}"));
    let child = driver.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    children.push(ChildGuard(child.map_err(Error::io(format!("cannot start {driver:?}")))?));
    let start = Instant::now();
    loop {
        match WebDriver::new(format!("http://127.0.0.1:{port}"), capabilities.clone()).await {
            Ok(driver) => {
                return Ok(Browser { driver, _children: children });
            }
            Err(error) if start.elapsed() > TIMEOUT => return Err(error.into()),
            Err(_) => tokio::time::sleep(Duration::from_millis(200)).await,
        }
    }
}

impl Browser {
    /// Runs every check. `name` is the browser's name, which keeps its temporary directory
    /// separate.
    async fn check_all(&self, name: &str) -> Result {
        self.check_stepping_and_lesson().await?;
        self.check_embeds().await?;
        self.check_single_file(&format!("alone-{name}")).await?;
        self.check_offline().await
    }

    /// Waits until a JavaScript expression is truthy.
    async fn until(&self, condition: &str) -> Result {
        let start = Instant::now();
        let script = format!("return !!({condition})");
        while self.driver.execute(&script, Vec::new()).await?.json() != true {
            if start.elapsed() > TIMEOUT {
                return Err(Error(format!("not true within {TIMEOUT:?}: {condition}")));
            }
            tokio::time::sleep(Duration::from_millis(50)).await;
        }
        Ok(())
    }

    /// Opens the app at the URL `page`, and waits until it shows three logs.
    async fn check_start_page(&self, page: &str) -> Result {
        self.driver.goto(format!("{page}?locale=en")).await?;
        self.until("document.querySelectorAll('.lane').length === 3").await
    }

    /// Opens a lesson in Chinese in the app at the URL `page`, and waits for its text.
    async fn check_chinese_lesson(&self, page: &str) -> Result {
        let lesson = format!("{page}?locale=zh&lesson=02-an-election");
        self.driver.goto(lesson).await?;
        self.until(CHINESE_LESSON).await
    }

    async fn js(&self, script: &str) -> Result {
        self.driver.execute(script, Vec::new()).await?;
        Ok(())
    }

    /// Steps the page, and opens a lesson in Chinese.
    async fn check_stepping_and_lesson(&self) -> Result {
        let site = Site::dist("/courses/x/").await?;
        self.check_start_page(&site.url("")).await?;
        let position = "document.querySelector('[data-name=position]').textContent";
        self.js(&format!(
            "window.before = {position}; document.querySelector('[data-name=step]').click()"
        ))
        .await?;
        self.until(&format!("{position} !== before")).await?;
        self.check_chinese_lesson(&site.url("")).await
    }

    /// Checks that the element and the iframe render, and respond to attributes and calls.
    async fn check_embeds(&self) -> Result {
        let pages = Path::new(env!("CARGO_MANIFEST_DIR")).join("pages");
        let site = Site::course(&pages, true).await?;
        self.driver.goto(site.url("course.html")).await?;
        self.until("window.put").await?;
        self.js("window.el = put('raft-glass', { scenario: 'figure-8', mark: 'c' })").await?;
        self.until("el.shadowRoot?.querySelectorAll('.lane').length === 5").await?;
        self.js("el.glass(1).seek('c').then(() => el.glass(1).step()).then(({ ok }) => { window.stepped = ok; })")
            .await?;
        self.until("window.stepped").await?;
        self.js("window.frame = put('iframe', { src: 'raftglass/embed.html?lesson=07&mark=decrement', width: 900, height: 480 })")
            .await?;
        // Of the seven nodes, n2 to n4 share a thin line.
        self.until("frame.contentDocument?.querySelector('raft-glass')?.shadowRoot?.querySelectorAll('.lane').length === 5")
            .await?;
        self.js("ask(frame, 'state').then(({ ok }) => { window.answered = ok; })").await?;
        self.until("window.answered").await?;
        self.js("el.remove(); window.gone = true").await
    }

    /// Opens a copy of the single-file page in an otherwise empty directory, because an automated
    /// Firefox lets a page read the other files in its directory.
    async fn check_single_file(&self, dir: &str) -> Result {
        let built = single_file_url()?;
        let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join(dir);
        let copy = dir.join("raftglass.html");
        fs::create_dir_all(&dir)
            .and_then(|()| fs::copy(built.trim_start_matches("file://"), &copy))
            .map_err(Error::io(copy.display()))?;
        let file = format!("file://{}", copy.display());
        self.check_start_page(&file).await?;
        self.check_chinese_lesson(&file).await
    }

    /// Visits the app, stops the server, and checks that a lesson still opens.
    async fn check_offline(&self) -> Result {
        let network = Runtime::new().map_err(Error::io("a separate runtime"))?;
        let site = network
            .spawn(async { Site::directory(&e2e::dist_dir(), "/courses/x/").await })
            .await
            .expect("the server task does not panic")?;
        let visit = async || {
            self.driver.goto(site.url("?locale=en")).await?;
            self.until("navigator.serviceWorker.controller").await
        };
        let visited = visit().await;
        network.shutdown_background(); // Dropping a runtime in async code would panic.
        visited?;
        self.check_chinese_lesson(&site.url("")).await?;
        // Confirm that the server has stopped.
        self.js("fetch('not-of-the-build').then(({ status }) => { window.asked = status; }, () => { window.asked = 'gone'; })")
            .await?;
        self.until("window.asked === 'gone'").await
    }
}

const CHINESE_LESSON: &str = "document.querySelectorAll('.lane').length > 0 \
    && document.querySelector('[data-name=lesson]')?.textContent.includes('领导者')";

/// Runs the checks and quits the browser even if they fail, because dropping the browser blocks for
/// minutes. Passes if `browser` is `None`, which means that it is not installed.
async fn check_and_quit(browser: Browser, name: &str) -> Result {
    let found = browser.check_all(name).await;
    let ended = browser.driver.clone().quit().await;
    found?;
    Ok(ended?)
}

#[tokio::test]
async fn the_app_embeds_single_file_and_offline_use_work_in_firefox() -> Result {
    check_and_quit(start_firefox().await?, "firefox").await
}

#[tokio::test]
async fn the_app_embeds_single_file_and_offline_use_work_in_webkit() -> Result {
    check_and_quit(start_webkit().await?, "webkit").await
}
