//! `cargo xtask serve`: serves the web app locally, and rebuilds and reloads it when a file
//! changes.

use crate::workspace::root;
use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Condvar, Mutex, OnceLock},
    thread,
    time::{Duration, SystemTime},
};

use anyhow::{Result, anyhow};
use tiny_http::{Request, Response, Server};
use walkdir::{DirEntry, WalkDir};

use crate::page::{self, Profile, modified, target_dir};

/// The default for `--port`.
pub(crate) const PORT: u16 = 8080;

/// A script that reloads the page after the next build, when the server responds to `changed`. It
/// also reloads after the server restarts.
const RELOAD: &str = "\
const wait = () => fetch('changed').then(({ ok }) => ok && location.reload(), () => setTimeout(wait, 1000));
wait();
";

/// The element that loads [`RELOAD`].
const RELOAD_ELEMENT: &str = "<script type=\"module\" src=\"reload.js\"></script>";

/// The pages whose modules are compiled while the main app is already being served.
const DEFERRED: [(&str, &str); 2] = [("logs.html", page::LOGS), ("puzzle.html", page::PUZZLE)];

/// The state of the builds, which some requests wait for.
#[derive(Default)]
struct Builds {
    /// Set when the first build of the [`DEFERRED`] modules has ended.
    deferred: OnceLock<()>,
    /// The number of finished rebuilds.
    count: Mutex<u64>,
    /// Signals that `count` has changed.
    rebuilt: Condvar,
}

/// The time between two looks at the sources. Each look takes a few milliseconds.
const POLL_INTERVAL: Duration = Duration::from_secs(1);

/// Files and directories with their modification times. Adding or removing a file changes the time
/// of its directory, so noticing a change needs no walk.
struct Sources(Vec<(PathBuf, Option<SystemTime>)>);

impl Sources {
    /// Lists `paths` and everything below them, except tests and system files, which are not part
    /// of the site.
    fn scan(dir: &Path, paths: &[&str]) -> Self {
        let walks = paths.iter().flat_map(|path| {
            let walk = WalkDir::new(dir.join(path)).follow_links(true).into_iter();
            walk.filter_entry(|entry| {
                let name = entry.file_name();
                name != "tests" && !user_files::is_system_file(name)
            })
        });
        let with_time = |entry: DirEntry| (entry.path().to_owned(), modified(entry.path()));
        Self(walks.flatten().map(with_time).collect())
    }

    fn have_changed(&self) -> bool {
        self.0.iter().any(|(path, time)| modified(path) != *time)
    }
}

/// Builds the web app, serves it, and watches its sources.
pub(crate) fn serve(port: u16) -> Result<()> {
    let other = port.checked_add(1).unwrap_or(PORT);
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        anyhow!("cannot use port {port} ({error}); try another: cargo xtask serve --port {other}")
    })?;
    println!("Building the web app. The first build takes a few minutes; later ones are faster.");
    let dir = target_dir().join("served");
    page::ensure_target()?;
    let seen = Sources::scan(&root(), site_sources::PATHS);
    page::add_module(Profile::Serve, page::MODULE, &dir)?;
    page::add_pages(&dir, RELOAD_ELEMENT)?;
    fs::write(dir.join("reload.js"), RELOAD)?;
    println!("\n  Raftglass is at  http://127.0.0.1:{port}/\n  Press Ctrl-C to stop.\n");
    let builds = Arc::new(Builds::default());
    let watched = builds.clone();
    let served = dir.clone();
    thread::spawn(move || {
        build_deferred(&served, &watched);
        watch(&served, &watched, seen);
    });
    for request in server.incoming_requests() {
        let (dir, builds) = (dir.clone(), builds.clone());
        // Ignore errors of closed connections.
        thread::spawn(move || respond(request, &dir, &builds).ok());
    }
    Ok(())
}

/// Adds the [`DEFERRED`] modules to the site in `dir`, and releases the waiting requests.
fn build_deferred(dir: &Path, builds: &Builds) {
    let add = |(_, module)| page::add_module(Profile::Serve, module, dir);
    match DEFERRED.into_iter().try_for_each(add) {
        Ok(()) => println!("The logs page and the puzzle page are ready too."),
        Err(error) => eprintln!("{error:#}\nWaiting for the next change."),
    }
    builds.deferred.get_or_init(|| ());
}

/// Whether the file `name` is one of the [`DEFERRED`] pages, or the module or script of one.
fn is_deferred(name: &str) -> bool {
    DEFERRED
        .iter()
        .any(|(html, module)| name == *html || name.starts_with(&format!("{}/{module}", page::APP)))
}

/// Polls the sources forever, and rebuilds the site in `dir` whenever they differ from `seen`.
fn watch(dir: &Path, builds: &Builds, mut seen: Sources) {
    loop {
        thread::sleep(POLL_INTERVAL);
        if !seen.have_changed() {
            continue;
        }
        seen = Sources::scan(&root(), site_sources::PATHS);
        match page::build_unpublished(Profile::Serve, dir, RELOAD_ELEMENT) {
            Ok(()) => {
                println!("The web app was rebuilt.");
                *builds.count.lock().expect("the lock is not poisoned") += 1;
                builds.rebuilt.notify_all();
            }
            Err(error) => eprintln!("{error:#}\nWaiting for the next change."),
        }
    }
}

/// Responds with a file from `dir`. A request for `changed` blocks until the next build, and a
/// request for a deferred file blocks until that file is built.
fn respond(request: Request, dir: &Path, builds: &Builds) -> std::io::Result<()> {
    if request.url() == "/changed" {
        let count = builds.count.lock().expect("the lock is not poisoned");
        let before = *count;
        let next = builds.rebuilt.wait_while(count, |count| *count == before);
        drop(next);
        return request.respond(Response::empty(204));
    }
    file_server::respond(request, |name| {
        if is_deferred(name) {
            builds.deferred.wait();
        }
        fs::read(dir.join(name)).ok()
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[cfg(unix)]
    fn editing_adding_or_removing_a_source_is_a_change() -> Result<()> {
        let dir = std::env::temp_dir().join(format!("raftglass-watch-{}", std::process::id()));
        fs::create_dir_all(dir.join("web/tests"))?;
        fs::write(dir.join("web/old.rs"), "")?;
        let is_change = |change: &dyn Fn() -> std::io::Result<()>| -> Result<bool> {
            // Two changes in quick succession can get the same time.
            for (path, _) in Sources::scan(&dir, &["web"]).0 {
                fs::File::open(path)?.set_modified(SystemTime::UNIX_EPOCH)?;
            }
            let seen = Sources::scan(&dir, &["web"]);
            change()?;
            Ok(seen.have_changed())
        };
        assert!(!is_change(&|| fs::write(dir.join("web/tests/new.rs"), ""))?);
        assert!(is_change(&|| fs::write(dir.join("web/old.rs"), "edited"))?);
        assert!(is_change(&|| fs::write(dir.join("web/new.rs"), ""))?);
        assert!(is_change(&|| fs::remove_file(dir.join("web/old.rs")))?);
        Ok(fs::remove_dir_all(dir)?)
    }

    #[test]
    fn only_the_logs_page_and_the_puzzle_page_wait_for_their_modules() {
        for name in
            ["logs.html", "puzzle.html", "app/raftglass-logs.js", "app/raftglass-puzzle_bg.wasm"]
        {
            assert!(is_deferred(name), "{name}");
        }
        for name in ["index.html", "embed.html", "app/raftglass-web_bg.wasm", "app/logs.css"] {
            assert!(!is_deferred(name), "{name}");
        }
    }

    #[test]
    fn every_crate_of_the_site_is_watched() -> anyhow::Result<()> {
        use crate::page::{LOGS, MODULE, PUZZLE};
        use crate::process::{cargo, output};
        use crate::workspace::root;

        let mut tree = cargo();
        tree.args(["tree", "--edges=normal,build", "--prefix=none"]);
        tree.args([MODULE, LOGS, PUZZLE].map(|name| format!("--package={name}")));
        let tree = output(&mut tree)?;
        let root = root().canonicalize()?;
        // Cargo prints the directory of a local crate in parentheses.
        let dirs = tree.split(['(', ')']).map(std::path::Path::new);
        let dirs: Vec<_> = dirs.filter(|dir| dir.is_absolute()).collect();
        assert!(dirs.len() > 3, "{tree}");
        for dir in dirs {
            let source = dir.canonicalize()?.join("src");
            let mut watched = site_sources::PATHS.iter().map(|path| root.join(path));
            assert!(watched.any(|path| source.starts_with(path)), "{dir:?}");
        }
        Ok(())
    }
}
