//! A pool of browser processes. Tests reuse browsers, because starting a browser takes longer than
//! most tests.

use std::{
    env,
    io::{self, BufRead, BufReader, Read},
    process::{Child, Command, Stdio},
    sync::{Mutex, MutexGuard, PoisonError},
    thread,
};

use crate::{Error, Result};

/// A shell script that runs the browser with a temporary profile. `--remote-debugging-pipe` makes
/// the browser exit when the pipe closes, so it never outlives the test process.
const START_SCRIPT: &str = r#"
profile=$(mktemp -d)
"$0" "$@" --user-data-dir="$profile" --remote-debugging-port=0 --remote-debugging-pipe about:blank 3<&0 4>/dev/null
rm -rf "$profile""#;

const FLAGS: [&str; 9] = [
    "--headless=new",
    "--no-sandbox", // the sandbox does not work for root, as in most containers
    "--disable-gpu",
    "--disable-dev-shm-usage",
    "--disable-background-networking",
    "--disable-component-update",
    "--hide-scrollbars",
    "--force-color-profile=srgb",
    "--font-render-hinting=none", // otherwise the headless shell rounds the width of every glyph
];

/// Keeps all pages of a browser in one renderer process. A page then finds the WebAssembly module
/// that an earlier page has compiled, and starts in about half the time.
const ONE_RENDERER: [&str; 2] = ["--renderer-process-limit=1", "--disable-site-isolation-trials"];

/// The browsers that finished tests have released.
static IDLE: Mutex<Vec<Browser>> = Mutex::new(Vec::new());

/// A running browser. Dropping it closes the pipe, which makes the browser exit.
#[derive(Debug)]
pub(crate) struct Browser {
    /// Host and port to which a driver connects.
    pub(crate) address: String,
    is_pooled: bool,
    _process: Child,
}

impl Browser {
    /// Returns an idle browser, or starts one if there is none.
    pub(crate) fn acquire() -> Result<Self> {
        let idle = lock_idle_browsers().pop();
        match idle {
            Some(browser) => Ok(browser),
            None => Ok(Self { is_pooled: true, ..Self::start(&ONE_RENDERER)? }),
        }
    }

    /// Starts a browser that has the processes of a user's browser, and nothing in its caches.
    pub(crate) fn fresh() -> Result<Self> {
        Self::start(&[])
    }

    /// Returns a browser of the pool for the next test, and ends any other.
    pub(crate) fn release(self) {
        if self.is_pooled {
            lock_idle_browsers().push(self);
        }
    }

    fn start(more_flags: &[&str]) -> Result<Self> {
        let program = env::var("CHROME").unwrap_or_else(|_| "chromium".to_owned());
        let mut process = Command::new("sh")
            .args(["-c", START_SCRIPT, &program])
            .args(FLAGS)
            .args(more_flags)
            .stdin(Stdio::piped())
            .stdout(Stdio::null())
            .stderr(Stdio::piped())
            .spawn()
            .map_err(Error::io("sh"))?;
        let mut output = BufReader::new(process.stderr.take().expect("the stream is piped"));
        let mut lines = output.by_ref().lines().map_while(io::Result::ok);
        let address = lines.find_map(|line| address_in(&line));
        // A full pipe would block the browser.
        thread::spawn(move || io::copy(&mut output, &mut io::sink()));
        let advice = format!("cannot start {program}; install Chromium or set CHROME to its path");
        Ok(Self { address: address.ok_or(Error(advice))?, is_pooled: false, _process: process })
    }
}

fn lock_idle_browsers() -> MutexGuard<'static, Vec<Browser>> {
    IDLE.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Extracts host and port from `DevTools listening on ws://127.0.0.1:41235/devtools/browser/…`.
fn address_in(line: &str) -> Option<String> {
    let (_, rest) = line.split_once("listening on ws://")?;
    rest.split('/').next().map(str::to_owned)
}
