//! `cargo xtask serve`: serves the page locally, and rebuilds and reloads it when a file changes.

use std::{
    fs,
    path::{Component, Path, PathBuf},
    sync::{Arc, Condvar, Mutex},
    thread,
    time::{Duration, SystemTime},
};

use anyhow::{Result, anyhow};
use tiny_http::{Header, Request, Response, Server};

use crate::page::{self, Profile, files_in, root, target_dir};

/// Where the page is served unless `--port` says otherwise.
pub(crate) const PORT: u16 = 8080;

/// The sources of the page.
const SOURCES: [&str; 11] = [
    "Cargo.toml",
    "index.html",
    "static",
    "lessons",
    "challenges",
    "raft-core/src",
    "sim",
    "web",
    "etcd-logs/src",
    "etcd-wal/src",
    "logs-page",
];

/// Reloads the page after the next build, when the server answers `changed`. Also reloads after a restart of the server.
const RELOAD: &str = "\
const wait = (answer) => fetch('changed').then(() => location.reload(), () => setTimeout(wait, 1000));
wait();
";

/// Number of finished builds.
type Builds = Arc<(Mutex<u64>, Condvar)>;

/// Builds the page, serves it, and watches its sources.
pub(crate) fn serve(port: u16) -> Result<()> {
    let other = port.checked_add(1).unwrap_or(PORT);
    let server = Server::http(("127.0.0.1", port)).map_err(|error| {
        anyhow!(
            "port {port} cannot be used ({error}); take another: cargo xtask serve --port {other}"
        )
    })?;
    println!("Building the page: about three minutes the first time, seconds after a change.");
    let folder = target_dir().join("served");
    let mut build = Build::default();
    page::ensure_target()?;
    build.run(&folder)?;
    println!("\n  Raftglass is at  http://127.0.0.1:{port}/\n  Ctrl-C stops it.\n");
    let builds = Builds::default();
    let watched = builds.clone();
    let served = folder.clone();
    thread::spawn(move || watch(&mut build, &served, &watched));
    for request in server.incoming_requests() {
        let (folder, builds) = (folder.clone(), builds.clone());
        // Ignore errors of closed connections.
        thread::spawn(move || answer(request, &folder, &builds).ok());
    }
    Ok(())
}

#[derive(Default)]
struct Build {
    /// Modification times of the modules at their last `bind`.
    bound: [Option<SystemTime>; 2],
}

impl Build {
    fn run(&mut self, folder: &Path) -> Result<()> {
        for (name, bound) in [page::MODULE, page::LOGS].iter().zip(&mut self.bound) {
            let module = page::compile(Profile::Dev, name)?;
            let compiled = fs::metadata(&module)?.modified()?;
            if *bound != Some(compiled) {
                page::bind(&module, folder)?;
                *bound = Some(compiled);
            }
        }
        page::copy_static(folder)?;
        page::copy_index(folder)?;
        let index = folder.join("index.html");
        let reload = "<script type=\"module\" src=\"reload.js\"></script>\n</head>";
        let html = fs::read_to_string(&index)?.replace("</head>", reload);
        fs::write(index, html)?;
        Ok(fs::write(folder.join("reload.js"), RELOAD)?)
    }
}

fn watch(build: &mut Build, folder: &Path, builds: &Builds) {
    let mut seen = state_of_sources();
    loop {
        thread::sleep(Duration::from_millis(300));
        let now = state_of_sources();
        if now == seen {
            continue;
        }
        seen = now;
        match build.run(folder) {
            Ok(()) => {
                println!("The page is built anew.");
                *builds.0.lock().expect("nobody panics with it") += 1;
                builds.1.notify_all();
            }
            Err(error) => eprintln!("{error:#}\nWaiting for the next change."),
        }
    }
}

/// Number of source files, and the last modification time.
fn state_of_sources() -> (usize, Option<SystemTime>) {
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

fn answer(request: Request, folder: &Path, builds: &Builds) -> std::io::Result<()> {
    let path = request.url().split(['?', '#']).next().unwrap_or_default();
    let name = match path.trim_start_matches('/') {
        "" => "index.html",
        name => name,
    };
    if name == "changed" {
        let count = builds.0.lock().expect("nobody panics with it");
        let before = *count;
        let next = builds.1.wait_while(count, |count| *count == before);
        drop(next);
        return request.respond(Response::empty(204));
    }
    let is_normal = |part: Component| matches!(part, Component::Normal(_));
    let file = folder.join(name);
    match Path::new(name).components().all(is_normal) && file.is_file() {
        true => {
            let kind = mime_guess::from_path(name).first_or_octet_stream();
            let kind = format!("Content-Type: {kind}");
            let header = |text: &str| text.parse::<Header>().expect("a header");
            let response = Response::from_file(fs::File::open(file)?)
                .with_header(header(&kind))
                .with_header(header("Cache-Control: no-cache"));
            request.respond(response)
        }
        false => request.respond(Response::from_string("not here").with_status_code(404)),
    }
}

#[cfg(test)]
mod tests {
    /// Here, and where the program builds the page that it contains.
    #[test]
    fn the_readers_of_the_page_about_logs_are_watched() {
        let manifest = include_str!("../../logs-page/Cargo.toml");
        for line in manifest.lines().filter(|line| line.starts_with("etcd-")) {
            let source = line.replace(".workspace = true", "/src");
            assert!(super::SOURCES.contains(&&*source), "{source}");
            assert!(include_str!("../../cli/build.rs").contains(&source));
        }
    }
}
