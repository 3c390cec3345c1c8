//! Tests in Firefox and WebKit: the page, a lesson, elements and frames in a host page, the page offline and as a single file.
//! If a browser is missing, its tests are skipped, and the output says what to install (docs/browsers.md).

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

use crate::report_skipped;

const TIMEOUT: Duration = Duration::from_secs(60);

/// A child process that is killed when dropped.
struct Program(Child);

impl Drop for Program {
    fn drop(&mut self) {
        let _ = self.0.kill();
        let _ = self.0.wait();
    }
}

/// A browser with its driver and other processes, which are killed when dropped.
struct Browser {
    driver: WebDriver,
    _programs: Vec<Program>,
}

/// Whether a program is installed; reports it if not.
fn is_installed(program: &str, advice: &str) -> bool {
    let found = Command::new(program).arg("--version").output();
    if found.is_err() {
        report_skipped(&format!("no {program}; {advice}"));
    }
    found.is_ok()
}

/// Starts a headless Firefox; `None` if it or geckodriver is missing.
async fn firefox() -> Result<Option<Browser>> {
    if !is_installed("geckodriver", "`cargo install geckodriver` has it") {
        return Ok(None);
    }
    if !["firefox", "firefox-esr"]
        .iter()
        .any(|name| Command::new(name).arg("--version").output().is_ok())
    {
        report_skipped("no firefox; `apt-get install firefox-esr` has it");
        return Ok(None);
    }
    let driver = Command::new("geckodriver");
    let mut wanted = DesiredCapabilities::firefox();
    wanted.set_headless()?;
    open(driver, wanted.into(), Vec::new()).await.map(Some)
}

/// Starts WebKitGTK on a virtual screen; `None` if a part of it is missing.
async fn webkit() -> Result<Option<Browser>> {
    let advice = "`apt-get install webkit2gtk-driver xvfb` has it";
    if !is_installed("WebKitWebDriver", advice) {
        return Ok(None);
    }
    let Some(browser) = mini_browser() else {
        report_skipped(&format!("no MiniBrowser; {advice}"));
        return Ok(None);
    };
    // It chooses a free display and prints its number.
    let screen = Command::new("Xvfb")
        .args(["-displayfd", "1", "-screen", "0", "1440x900x24"])
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn();
    let Ok(mut screen) = screen.map(Program) else {
        report_skipped(&format!("no Xvfb; {advice}"));
        return Ok(None);
    };
    let mut display = String::new();
    if let Some(out) = screen.0.stdout.take() {
        BufReader::new(out)
            .read_line(&mut display)
            .map_err(Error::io("Xvfb"))?;
    }
    let mut driver = Command::new("WebKitWebDriver");
    driver
        .env("DISPLAY", format!(":{}", display.trim()))
        .env("LIBGL_ALWAYS_SOFTWARE", "1")
        // The sandbox does not work in containers, and the browser opens only our page.
        .env("WEBKIT_DISABLE_SANDBOX_THIS_IS_DANGEROUS", "1");
    let mut wanted = Capabilities::new();
    let options = json!({ "binary": browser, "args": ["--automation"] });
    wanted.set("webkitgtk:browserOptions", options)?;
    open(driver, wanted, vec![screen]).await.map(Some)
}

/// WebKitGTK's browser for automation on Debian: `/usr/lib/<machine>/webkit2gtk-4.1/MiniBrowser`.
fn mini_browser() -> Option<PathBuf> {
    let below = |folder: PathBuf| {
        let entries = fs::read_dir(folder).into_iter().flatten().flatten();
        entries.map(|entry| entry.path())
    };
    below("/usr/lib".into())
        .filter(|folder| folder.to_string_lossy().contains("-linux-"))
        .flat_map(below)
        .filter(|folder| folder.to_string_lossy().contains("/webkit"))
        .map(|folder| folder.join("MiniBrowser"))
        .filter(|file| file.is_file())
        .max()
}

/// Starts a driver on a free port, and a browser with it.
async fn open(
    mut driver: Command,
    wanted: Capabilities,
    mut programs: Vec<Program>,
) -> Result<Browser> {
    let free = TcpListener::bind("127.0.0.1:0").and_then(|listener| listener.local_addr());
    let port = free.map_err(Error::io("127.0.0.1:0"))?.port();
    driver.arg(format!("--port={port}"));
    let child = driver.stdout(Stdio::null()).stderr(Stdio::null()).spawn();
    programs.push(Program(child.map_err(Error::io("the driver"))?));
    let start = Instant::now();
    loop {
        match WebDriver::new(format!("http://127.0.0.1:{port}"), wanted.clone()).await {
            Ok(driver) => {
                return Ok(Browser {
                    driver,
                    _programs: programs,
                });
            }
            Err(error) if start.elapsed() > TIMEOUT => return Err(error.into()),
            Err(_) => tokio::time::sleep(Duration::from_millis(200)).await,
        }
    }
}

impl Browser {
    async fn opens_everything(&self, name: &str) -> Result {
        self.opens_the_page_and_a_lesson().await?;
        self.opens_an_element_and_a_frame().await?;
        self.opens_the_single_file(&format!("alone-{name}")).await?;
        self.works_offline_after_one_visit().await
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

    async fn opens_three_logs(&self, page: &str) -> Result {
        self.driver.goto(format!("{page}?locale=en")).await?;
        self.until("document.querySelectorAll('.lane').length === 3")
            .await
    }

    async fn opens_a_lesson_in_chinese(&self, page: &str) -> Result {
        let lesson = format!("{page}?locale=zh&lesson=02-an-election");
        self.driver.goto(lesson).await?;
        self.until(CHINESE_LESSON).await
    }

    async fn js(&self, script: &str) -> Result {
        self.driver.execute(script, Vec::new()).await?;
        Ok(())
    }

    /// Steps the page, and opens a lesson in Chinese.
    async fn opens_the_page_and_a_lesson(&self) -> Result {
        let site = Site::dist("/courses/x/").await?;
        self.opens_three_logs(&site.url("")).await?;
        let position = "document.querySelector('[data-name=position]').textContent";
        self.js(&format!(
            "window.before = {position}; document.querySelector('[data-name=step]').click()"
        ))
        .await?;
        self.until(&format!("{position} !== before")).await?;
        self.opens_a_lesson_in_chinese(&site.url("")).await
    }

    /// The element and the frame render, and react to attributes and calls.
    async fn opens_an_element_and_a_frame(&self) -> Result {
        let pages = Path::new(env!("CARGO_MANIFEST_DIR")).join("pages");
        let site = Site::course(&pages, true).await?;
        self.driver.goto(site.url("course.html")).await?;
        self.until("window.put").await?;
        self.js("window.el = put('raft-glass', { scenario: 'figure-8', mark: 'c' })")
            .await?;
        self.until("el.shadowRoot?.querySelectorAll('.lane').length === 5")
            .await?;
        self.js("el.glass(1).seek('c').then(() => el.glass(1).step()).then(({ ok }) => { window.stepped = ok; })")
            .await?;
        self.until("window.stepped").await?;
        self.js("window.frame = put('iframe', { src: 'raftglass/embed.html?lesson=07', width: 900, height: 480 })")
            .await?;
        self.until("frame.contentDocument?.querySelector('raft-glass')?.shadowRoot?.querySelectorAll('.lane').length === 7")
            .await?;
        self.js("ask(frame, 'state').then(({ ok }) => { window.answered = ok; })")
            .await?;
        self.until("window.answered").await?;
        self.js("el.remove(); window.gone = true").await
    }

    /// The single-file page, copied to a folder of its own, because an automated Firefox lets pages read other files in their
    /// folder.
    async fn opens_the_single_file(&self, folder: &str) -> Result {
        let built = single_file_url()?;
        let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(folder);
        let alone = folder.join("raftglass.html");
        fs::create_dir_all(&folder)
            .and_then(|()| fs::copy(built.trim_start_matches("file://"), &alone))
            .map_err(Error::io(alone.display()))?;
        let file = format!("file://{}", alone.display());
        self.opens_three_logs(&file).await?;
        self.opens_a_lesson_in_chinese(&file).await
    }

    async fn works_offline_after_one_visit(&self) -> Result {
        let network = Runtime::new().map_err(Error::io("a runtime of its own"))?;
        let site = network
            .spawn(async { Site::folder(&e2e::dist_dir(), "/courses/x/").await })
            .await
            .expect("it does not panic")?;
        let visit = async || {
            self.driver.goto(site.url("?locale=en")).await?;
            self.until("navigator.serviceWorker.controller").await
        };
        let visited = visit().await;
        network.shutdown_background(); // in any case: dropping it here would panic
        visited?;
        self.opens_a_lesson_in_chinese(&site.url("")).await?;
        // The site is really gone.
        self.js("fetch('not-of-the-build').then(({ status }) => { window.asked = status; }, () => { window.asked = 'gone'; })")
            .await?;
        self.until("window.asked === 'gone'").await
    }
}

const CHINESE_LESSON: &str = "document.querySelectorAll('.lane').length > 0 \
    && document.querySelector('[data-name=lesson]')?.textContent.includes('领导者')";

/// Ends the browser whatever the test found: dropping it waits for minutes.
async fn check(browser: Option<Browser>, name: &str) -> Result {
    let Some(browser) = browser else {
        return Ok(());
    };
    let found = browser.opens_everything(name).await;
    let ended = browser.driver.clone().quit().await;
    found?;
    Ok(ended?)
}

#[tokio::test]
async fn everything_works_in_firefox() -> Result {
    check(firefox().await?, "firefox").await
}

#[tokio::test]
async fn everything_works_in_webkit() -> Result {
    check(webkit().await?, "webkit").await
}
