//! Embeds the scripts of the challenges, so that results can be graded without the repository, and in release builds the page.
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// What the page is built from.
const SOURCES: [&str; 11] = [
    "index.html",
    "static",
    "lessons",
    "raft-core/src",
    "sim",
    "web",
    "etcd-logs/src",
    "etcd-wal/src",
    "logs-page",
    "xtask",
    "Cargo.lock",
];

fn main() {
    let root = Path::new(&variable("CARGO_MANIFEST_DIR")).join("..");
    let out = PathBuf::from(variable("OUT_DIR"));
    let write_list = |name: &str, items: Vec<String>| {
        let code = format!("&[{}]", items.join(",\n"));
        fs::write(out.join(name), code).expect("the output folder can be written");
    };
    write_list("challenges.rs", challenges(&root.join("challenges")));
    let has_page = env::var_os("CARGO_FEATURE_PAGE").is_some() && variable("PROFILE") == "release";
    write_list("page.rs", if has_page { page(&root, &out) } else { vec![] });
}

fn variable(name: &str) -> String {
    env::var(name).expect("cargo sets it")
}

fn challenges(folder: &Path) -> Vec<String> {
    println!("cargo:rerun-if-changed={}", folder.display());
    let item = |name: &String| {
        let id = name.strip_suffix("/challenge.raft")?;
        Some(format!("({id:?}, include_str!({:?}))", folder.join(name)))
    };
    files_below(folder).iter().filter_map(item).collect()
}

/// Builds the page as `cargo xtask build` does, in a target folder of its own, because cargo holds a lock on the other.
fn page(root: &Path, out: &Path) -> Vec<String> {
    for source in SOURCES {
        println!("cargo:rerun-if-changed={}", root.join(source).display());
    }
    let folder = out.join("page");
    let mut build = Command::new(variable("CARGO"));
    build
        .args(["run", "--locked", "--package=xtask", "--", "build"])
        .arg(&folder)
        .current_dir(root)
        .env("CARGO_TARGET_DIR", out.join("target"))
        // Set for this build script, and wrong for the page.
        .env_remove("CARGO_ENCODED_RUSTFLAGS")
        .env_remove("RUSTC_WORKSPACE_WRAPPER");
    let status = build.status().expect("cargo can be started");
    assert!(
        status.success(),
        "the page cannot be built, see above; `--no-default-features` leaves it out"
    );
    let item = |name: &String| format!("({name:?}, include_bytes!({:?}))", folder.join(name));
    files_below(&folder).iter().map(item).collect()
}

/// The paths of all files below a folder, relative to it, sorted and with `/`.
fn files_below(folder: &Path) -> Vec<String> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder).expect("it can be read").flatten() {
        let (path, name) = (entry.path(), entry.file_name().display().to_string());
        match path.is_dir() {
            true => names.extend(
                files_below(&path)
                    .iter()
                    .map(|rest| format!("{name}/{rest}")),
            ),
            false => names.push(name),
        }
    }
    names.sort();
    names
}
