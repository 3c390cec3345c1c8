//! `cargo xtask serve`: serves the web app locally, and rebuilds and reloads it when a file
//! changes.

use std::{
    fs,
    path::{Path, PathBuf},
    sync::{Arc, Condvar, Mutex},
    thread,
    time::{Duration, SystemTime},
};

use anyhow::{Result, anyhow};
use tiny_http::{Request, Response, Server};

use crate::page::{self, Profile, files_in, root, target_dir};

/// The default for `--port`.
pub(crate) const PORT: u16 = 8080;

/// The files and directories that the web app is built from.
pub(crate) const SOURCES: [&str; 15] = [
    "Cargo.toml",
    "index.html",
    "static",
    "lessons",
    "challenges",
    "raft-core/Cargo.toml",
    "raft-core/src",
    "sim",
    "web",
    "etcd-archive/src",
    "etcd-logs/src",
    "etcd-text/src",
    "etcd-wal/src",
    "logs-page",
    "puzzle-page",
];

/// A script that reloads the page after the next build, when the server responds to `changed`. It
/// also reloads after the server restarts.
const RELOAD: &str = "\
const wait = () => fetch('changed').then(({ ok }) => ok && location.reload(), () => setTimeout(wait, 1000));
wait();
";

/// The number of finished builds, and a condition variable that signals the next one.
type Builds = Arc<(Mutex<u64>, Condvar)>;

/// Builds the web app, serves it, and watches its sources.
pub(crate) fn serve(port: u16) -> Result<()> {
    let other = port.checked_add(1).unwrap_or(PORT);
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        anyhow!(
            "port {port} cannot be used ({error}); take another: cargo xtask serve --port {other}"
        )
    })?;
    println!("Building the page: about three minutes the first time, seconds after a change.");
    let dir = target_dir().join("served");
    page::ensure_target()?;
    build(&dir)?;
    println!("\n  Raftglass is at  http://127.0.0.1:{port}/\n  Ctrl-C stops it.\n");
    let builds = Builds::default();
    let watched = builds.clone();
    let served = dir.clone();
    thread::spawn(move || watch(&served, &watched));
    for request in server.incoming_requests() {
        let (dir, builds) = (dir.clone(), builds.clone());
        // Ignore errors of closed connections.
        thread::spawn(move || respond(request, &dir, &builds).ok());
    }
    Ok(())
}

/// Writes the development site into `dir`, with a script that reloads it after each build.
fn build(dir: &Path) -> Result<()> {
    let script = "<script type=\"module\" src=\"reload.js\"></script>";
    page::build_unpublished(Profile::Dev, dir, script)?;
    Ok(fs::write(dir.join("reload.js"), RELOAD)?)
}

/// Polls the sources forever, and rebuilds the site in `dir` after each change.
fn watch(dir: &Path, builds: &Builds) {
    let mut seen = source_fingerprint();
    loop {
        thread::sleep(Duration::from_millis(300));
        let now = source_fingerprint();
        if now == seen {
            continue;
        }
        seen = now;
        match build(dir) {
            Ok(()) => {
                println!("The page was rebuilt.");
                *builds.0.lock().expect("the lock is not poisoned") += 1;
                builds.1.notify_all();
            }
            Err(error) => eprintln!("{error:#}\nWaiting for the next change."),
        }
    }
}

/// Returns the number of source files and their latest modification time, which change whenever a
/// file is added, removed or edited.
fn source_fingerprint() -> (usize, Option<SystemTime>) {
    let mut files: Vec<PathBuf> = Vec::new();
    for source in SOURCES.map(|source| root().join(source)) {
        match files_in(&source) {
            Ok(names) => files.extend(names.iter().map(|name| source.join(name))),
            Err(_) => files.push(source),
        }
    }
    let changed = |file: &PathBuf| fs::metadata(file).and_then(|data| data.modified()).ok();
    (files.len(), files.iter().filter_map(changed).max())
}

/// Responds with a file from `dir`. A request for `changed` blocks until the next build.
fn respond(request: Request, dir: &Path, builds: &Builds) -> std::io::Result<()> {
    if request.url() == "/changed" {
        let count = builds.0.lock().expect("the lock is not poisoned");
        let before = *count;
        let next = builds.1.wait_while(count, |count| *count == before);
        drop(next);
        return request.respond(Response::empty(204));
    }
    file_server::respond(request, |name| fs::read(dir.join(name)).ok())
}

#[cfg(test)]
mod tests {
    /// `cli/build.rs` has its own list, because the CLI embeds the web app.
    #[test]
    fn the_etcd_crates_of_the_logs_page_are_watched() {
        let manifest = include_str!("../../logs-page/Cargo.toml");
        for line in manifest.lines().filter(|line| line.starts_with("etcd-")) {
            let source = line.replace(".workspace = true", "/src");
            assert!(super::SOURCES.contains(&&*source), "{source}");
            assert!(include_str!("../../cli/build.rs").contains(&source));
        }
    }
}
