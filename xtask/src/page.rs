//! Assembles the site directory. Its top level holds the files with stable URLs. Everything that
//! they load is in [`APP`]: the compiled modules with their JavaScript, styles, translations,
//! scenarios, lessons and challenges.

use crate::workspace::root;
use std::collections::BTreeMap;
use std::{
    env, fs,
    path::{MAIN_SEPARATOR, Path, PathBuf},
    process::Command,
    sync::LazyLock,
    time::SystemTime,
};

use anyhow::{Context, Result, bail, ensure};
use site_sources::{etcd_names, named_texts, traced_functions};
use walkdir::WalkDir;
use wasm_bindgen_cli_support::Bindgen;

use crate::{
    compressible,
    process::{cargo, output, run},
    scorm_files,
};

/// The compilation target of the web app.
pub(crate) const TARGET: &str = "wasm32-unknown-unknown";

/// The package of the main app. Its JavaScript has the same name, and its module ends in
/// `_bg.wasm`.
pub(crate) const MODULE: &str = "raftglass-web";

/// The package of the logs page.
pub(crate) const LOGS: &str = "raftglass-logs";

/// The package of the puzzle page.
pub(crate) const PUZZLE: &str = "raftglass-puzzle";

/// The recording that the logs page offers as its example.
const EXAMPLE: &str = "tests/recordings/logs/faults/paused";

/// The directory of the assets that the pages load.
pub(crate) const APP: &str = "app";

/// The entry script for host pages. It imports all files so that the browser fetches them in
/// parallel.
const ELEMENT: &str = "import './app/content-height.js';\nimport './app/load.js';\nexport * from './app/raft-glass.js';\n";

/// The style sheets of the app in the order of the cascade, each with whether another page loads it
/// too. The app loads them as the one file `app.css`, which compresses better.
const STYLE_SHEETS: [(&str, bool); 18] = [
    ("tokens.css", true),
    ("base.css", true),
    ("components.css", true),
    ("panels.css", true),
    ("history.css", false),
    ("inside.css", false),
    ("calls.css", false),
    ("source.css", false),
    ("card-pane.css", false),
    ("why.css", false),
    ("pictures.css", true),
    ("lessons.css", false),
    ("network.css", false),
    ("chart.css", false),
    ("lecture.css", false),
    ("embedded-run.css", false),
    ("question.css", false),
    ("figure.css", true),
];

/// Compiler options that make a module compress better.
const SIZE_OPTIONS: [&str; 12] = [
    // These optimizations keep values in extra locals, and the browser's compiler redoes them.
    "-Cllvm-args=--disable-machine-licm",
    "-Cllvm-args=--disable-machine-cse",
    "-Cllvm-args=--disable-lsr",
    "-Cllvm-args=--enable-pre=false",
    "-Cllvm-args=--enable-load-pre=false",
    "-Cllvm-args=--disable-licm-promotion",
    "-Cllvm-args=--licm-mssa-optimization-cap=0",
    // Inline only tiny functions without a stack frame, so that the same short offsets recur.
    "-Cllvm-args=--inline-max-stacksize=1",
    "-Cllvm-args=--inline-instr-cost=20",
    // Copy or fill a small struct with one instruction, instead of two for every eight bytes.
    "-Cllvm-args=--max-store-memcpy=1",
    "-Cllvm-args=--max-store-memmove=1",
    "-Cllvm-args=--max-store-memset=2",
];

/// A cargo profile.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Profile {
    /// Fast to build, and optimized only where a step spends its time.
    Serve,
    /// Optimized for size, for publication.
    Page,
}

/// Returns cargo's target directory.
pub(crate) fn target_dir() -> PathBuf {
    // If cargo cannot read the workspace, the next build reports the reason.
    static DIR: LazyLock<PathBuf> = LazyLock::new(|| {
        configured_target_dir(&mut cargo()).unwrap_or_else(|_| root().join("target"))
    });
    DIR.clone()
}

/// Asks `cargo` for its target directory, which variables and configuration files can change.
fn configured_target_dir(cargo: &mut Command) -> Result<PathBuf> {
    let metadata = output(cargo.args(["metadata", "--no-deps", "--format-version=1"]))?;
    let metadata: serde_json::Value = serde_json::from_str(&metadata)?;
    let dir = metadata["target_directory"].as_str();
    Ok(dir.context("cargo reported no target directory")?.into())
}

/// Returns the compiler flags of a published build, which must not contain local paths. They do not
/// deny warnings, because `cargo install` builds the page with the user's compiler.
fn published_flags() -> Vec<String> {
    let dirs = [cargo_home(), Some(root())].into_iter().flatten();
    dirs.map(|dir| format!("--remap-path-prefix={}=", dir.display())).collect()
}

fn cargo_home() -> Option<PathBuf> {
    let home = env::var_os("CARGO_HOME").map(PathBuf::from);
    home.or_else(|| Some(env::home_dir()?.join(".cargo")))
}

/// Installs the WebAssembly target with rustup if it is missing.
pub(crate) fn ensure_target() -> Result<()> {
    let dir = output(Command::new("rustc").args(["--print=target-libdir", "--target", TARGET]))?;
    if Path::new(dir.trim()).is_dir() {
        return Ok(());
    }
    run(Command::new("rustup").args(["target", "add", TARGET])).with_context(|| {
        format!("install the target {TARGET} in the same way as you installed Rust")
    })
}

/// Returns the [`SIZE_OPTIONS`] that this compiler accepts. LLVM does not keep its options stable.
fn supported_size_options() -> impl Iterator<Item = &'static str> {
    SIZE_OPTIONS.into_iter().filter(|option| {
        let mut probe = Command::new("rustc");
        probe.args([option, "--print=cfg", "--target", TARGET]);
        probe.output().is_ok_and(|probe| probe.status.success())
    })
}

/// Compiles a package to WebAssembly and returns the path of the module.
pub(crate) fn compile(profile: Profile, module: &str) -> Result<PathBuf> {
    let name = match profile {
        Profile::Serve => "serve",
        Profile::Page => "page",
    };
    let mut build = cargo();
    build.args([
        "rustc",
        "--package",
        module,
        "--bin",
        module,
        "--target",
        TARGET,
        "--profile",
        name,
    ]);
    if profile == Profile::Page {
        build.env("CARGO_ENCODED_RUSTFLAGS", published_flags().join("\x1f"));
        // The other modules are not part of a first visit, and their speed matters more.
        if module == MODULE {
            build.arg("--").args(supported_size_options());
        }
    }
    run(&mut build)?;
    let file = target_dir().join(TARGET).join(name).join(module);
    Ok(file.with_extension("wasm"))
}

/// Runs wasm-bindgen on `module`, and writes the result and its JavaScript into the site `dir`.
pub(crate) fn bind(profile: Profile, module: &Path, dir: &Path) -> Result<()> {
    let dir = &dir.join(APP);
    let name = module.file_stem().and_then(|name| name.to_str());
    let name = name.context("the module has no file name")?;
    Bindgen::new()
        .input_path(module)
        .web(true)?
        .typescript(false)
        .demangle(false)
        .omit_default_module_path(false)
        .remove_name_section(true)
        .remove_producers_section(true)
        .out_name(name)
        .generate(dir)?;
    let (script, module) = (dir.join(format!("{name}.js")), dir.join(format!("{name}_bg.wasm")));
    let mut text = fs::read_to_string(&script)?;
    // Rewriting a module takes seconds, and the size of a served one does not matter.
    if profile == Profile::Page {
        let renamed;
        (renamed, text) = crate::short_imports::rewrite(&fs::read(&module)?, &text)?;
        fs::write(&module, compressible::rewrite(&renamed)?)?;
    }
    // The progress bar needs the length, which a compressed response does not contain.
    let length = fs::metadata(module)?.len();
    Ok(fs::write(script, format!("{text}export const length = {length};\n"))?)
}

/// Copies the static files, lessons, challenges, scenarios, translations and example logs into the
/// site `dir`, and writes `raft-glass.js` and the source of the traced functions.
pub(crate) fn copy_static(dir: &Path) -> Result<()> {
    copy("static", dir, |name| {
        if needs_stable_url(name) { name.to_owned() } else { format!("{APP}/{name}") }
    })?;
    join_style_sheets(&dir.join(APP))?;
    for name in ["lessons", "challenges", "sim/scenarios"] {
        let (_, last) = name.rsplit_once('/').unwrap_or(("", name));
        copy(name, &dir.join(APP).join(last), |name| name.replace(".md", ".txt"))?;
    }
    // Drop `.gz`: some servers would make the browser decompress the files, so their hashes would
    // not match. Drop `.log`, because many projects have it in their `.gitignore`.
    copy(EXAMPLE, &dir.join(APP).join("logs-example"), |name| name.replace(".log.gz", ".bin"))?;
    let sources = serde_json::to_string(&traced_functions::collect(&root())?)?;
    fs::write(dir.join(APP).join("inspector/source.json"), sources)?;
    let names = serde_json::to_string(&etcd_names::collect(&root())?)?;
    fs::write(dir.join(APP).join("inspector/names.json"), names)?;
    let examples = serde_json::to_string(&site_sources::branch_examples::collect(&root())?)?;
    fs::write(dir.join(APP).join("inspector/examples.json"), examples)?;
    for language in ["en", "zh"] {
        write_locale(language, dir)?;
        let texts = site_sources::library_texts::collect(&root(), language)?;
        let file = format!("inspector/library.{language}.json");
        fs::write(dir.join(APP).join(file), serde_json::to_string(&texts)?)?;
    }
    Ok(fs::write(dir.join("raft-glass.js"), ELEMENT)?)
}

fn join_style_sheets(dir: &Path) -> Result<()> {
    let mut joined = String::new();
    for (name, is_shared) in STYLE_SHEETS {
        joined += &fs::read_to_string(dir.join(name))?;
        if !is_shared {
            fs::remove_file(dir.join(name))?;
        }
    }
    Ok(fs::write(dir.join("app.css"), joined)?)
}

/// Writes the texts of a language in the order of their keys, and then the titles of the lessons. A
/// text that the app finds by its name starts with that name and a tab.
fn write_locale(language: &str, dir: &Path) -> Result<()> {
    let name = format!("locales/{language}.json");
    let json = fs::read_to_string(root().join("text/i18n").join(&name))?;
    let texts: BTreeMap<String, String> = serde_json::from_str(&json).context(name.clone())?;
    let mut list = Vec::new();
    for (key, text) in texts {
        ensure!(!text.contains('\t'), "{name}: the text of {key} contains a tab");
        list.push(if named_texts::is_derived(&key) { format!("{key}\t{text}") } else { text });
    }
    for (key, text) in named_texts::of_lessons(&root(), language)? {
        list.push(format!("{key}\t{text}"));
    }
    let list = serde_json::to_string(&list)?;
    fs::create_dir_all(dir.join(APP).join("locales"))?;
    Ok(fs::write(dir.join(APP).join(name), list)?)
}

/// Whether a file in `static/` needs a stable URL because users or browsers request it directly.
fn needs_stable_url(name: &str) -> bool {
    let endings = [".html", ".d.ts", ".svg", ".png", ".webmanifest"];
    let names = ["package.json", "README.txt", "sw.js"];
    endings.iter().any(|end| name.ends_with(end)) || names.contains(&name)
}

/// Copies `index.html` into the site `dir`.
pub(crate) fn copy_index(dir: &Path) -> Result<()> {
    fs::copy(root().join("index.html"), dir.join("index.html"))?;
    Ok(())
}

/// Writes the site into `dir` without minifying it, and without posters, policy or service worker.
/// Adds the HTML in `reload_script` to the app, the logs page and the puzzle page.
pub(crate) fn build_unpublished(profile: Profile, dir: &Path, reload_script: &str) -> Result<()> {
    for name in [MODULE, LOGS, PUZZLE] {
        add_module(profile, name, dir)?;
    }
    add_pages(dir, reload_script)
}

/// Compiles the package `name`, and copies its module and JavaScript into the site `dir`.
pub(crate) fn add_module(profile: Profile, name: &str, dir: &Path) -> Result<()> {
    fs::create_dir_all(dir.join(APP))?;
    let bound = bind_if_changed(profile, &compile(profile, name)?)?;
    for file in files_in(&bound)? {
        fs::copy(bound.join(&file), dir.join(&file))?;
    }
    Ok(())
}

/// Writes the part of [`build_unpublished`] that needs no compiler.
pub(crate) fn add_pages(dir: &Path, reload_script: &str) -> Result<()> {
    copy_static(dir)?;
    copy_index(dir)?;
    for page in ["index.html", "logs.html", "puzzle.html"].map(|name| dir.join(name)) {
        let html = fs::read_to_string(&page)?;
        fs::write(page, html.replace("</body>", &format!("{reload_script}\n</body>")))?;
    }
    scorm_files::write(dir)?;
    crate::manual::write(dir)
}

/// Returns a directory with the output of [`bind`] for `module`. Reuses the output while neither
/// the module nor xtask has changed, so that editing a style sheet rebuilds the site at once.
fn bind_if_changed(profile: Profile, module: &Path) -> Result<PathBuf> {
    let (dir, stamp) = (module.with_extension("bound"), module.with_extension("stamp"));
    let inputs = format!("{:?}", [modified(module), modified(&env::current_exe()?)]);
    if !dir.is_dir() || fs::read_to_string(&stamp).ok().as_ref() != Some(&inputs) {
        bind(profile, module, &dir)?;
        fs::write(stamp, inputs)?;
    }
    Ok(dir)
}

/// Returns when a file or directory was last modified, or `None` if it does not exist.
pub(crate) fn modified(path: &Path) -> Option<SystemTime> {
    fs::metadata(path).and_then(|data| data.modified()).ok()
}

/// Copies a directory of the repository, mapping each relative file name with `rename`. Inserts an
/// empty line at the start of each Markdown file.
fn copy(from: &str, to: &Path, rename: impl Fn(&str) -> String) -> Result<()> {
    let from = root().join(from);
    for name in files_in(&from)? {
        let target = to.join(rename(&name));
        if let Some(parent) = target.parent() {
            fs::create_dir_all(parent)?;
        }
        let mut content = fs::read(from.join(&name))?;
        if name.ends_with(".md") {
            // Site generators convert `.md` files to pages, and Jekyll converts every file that
            // starts with `---`.
            content.insert(0, b'\n');
        }
        fs::write(&target, content)
            .with_context(|| format!("cannot write {}", target.display()))?;
    }
    Ok(())
}

/// Returns the sorted paths of all files below `dir`, relative to it and separated by `/`. Leaves
/// out system files such as `.DS_Store`, so that they never become part of a site.
pub(crate) fn files_in(dir: &Path) -> Result<Vec<String>> {
    ensure!(dir.is_dir(), "{}: not a directory", dir.display());
    let mut names = Vec::new();
    let walk = WalkDir::new(dir).min_depth(1).follow_links(true).into_iter();
    for entry in walk.filter_entry(|entry| !user_files::is_system_file(entry.file_name())) {
        let entry = entry?;
        let Some(name) = entry.relative_path().to_str() else {
            bail!("{}: the name is not valid UTF-8", entry.path().display());
        };
        if !entry.file_type().is_dir() {
            names.push(name.replace(MAIN_SEPARATOR, "/"));
        }
    }
    names.sort();
    Ok(names)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_target_directory_follows_the_configuration_of_cargo() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-config-{}", std::process::id()));
        fs::create_dir_all(dir.join(".cargo"))?;
        fs::write(dir.join("Cargo.toml"), "[workspace]")?;
        fs::write(dir.join(".cargo/config.toml"), "build.target-dir = 'out'")?;
        let mut cargo = cargo();
        cargo.current_dir(&dir).env_remove("CARGO_TARGET_DIR");
        let found = configured_target_dir(cargo.env_remove("CARGO_BUILD_TARGET_DIR"))?;
        assert!(found.ends_with("out"), "{}", found.display());
        Ok(fs::remove_dir_all(dir)?)
    }

    #[test]
    fn system_files_are_not_part_of_a_site() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-system-{}", std::process::id()));
        fs::create_dir_all(dir.join("lesson"))?;
        for name in [".DS_Store", "lesson/._en.md", "lesson/en.md", "lesson/Thumbs.db"] {
            fs::write(dir.join(name), "")?;
        }
        assert_eq!(files_in(&dir)?, ["lesson/en.md"]);
        Ok(fs::remove_dir_all(dir)?)
    }

    #[test]
    fn a_warning_does_not_fail_a_published_build() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-warning-{}", std::process::id()));
        fs::create_dir_all(&dir)?;
        fs::write(dir.join("unused.rs"), "fn unused() {}")?;
        let mut rustc = Command::new("rustc");
        rustc.args(["--crate-type=lib", "--emit=metadata", "--out-dir"]);
        rustc.args([&dir, &dir.join("unused.rs")]);
        output(rustc.args(published_flags()))?;
        Ok(fs::remove_dir_all(dir)?)
    }

    /// A project that commits its copy of the site must not lose files to the usual `.gitignore` of
    /// Node.js or Python projects.
    #[test]
    fn common_gitignore_patterns_match_no_static_file() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-ignored-{}", std::process::id()));
        copy_static(&dir)?;
        let endings = [".log", ".local", ".gz", ".tgz", ".map", ".tmp", ".manifest"];
        let parts = ["logs", "dist", "build", "lib", "out", "tmp", "target"];
        for name in files_in(&dir)? {
            assert!(!endings.iter().any(|end| name.ends_with(end)), "{name}");
            assert!(!name.split('/').any(|part| parts.contains(&part)), "{name}");
        }
        Ok(fs::remove_dir_all(dir)?)
    }

    /// Course authors copy the site into their own. Site generators convert Markdown and files with
    /// front matter, and skip names that start with `_` or `.`. Jupyter Book runs every script in
    /// its pages, where an ES module harmlessly fails to start.
    #[test]
    fn site_generators_leave_the_static_files_alone() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-static-{}", std::process::id()));
        copy_static(&dir)?;
        let is_module = |text: &str| {
            text.lines().any(|line| line.starts_with("import ") || line.starts_with("export "))
        };
        for name in files_in(&dir)? {
            let content = fs::read(dir.join(&name))?;
            assert!(!name.ends_with(".md") && !content.starts_with(b"---"), "{name}");
            assert!(name.split('/').all(|part| !part.starts_with(['_', '.'])), "{name}");
            // These two scripts are not modules, but they check where they run before doing
            // anything.
            let is_script = name.ends_with(".js") && !["sw.js", "app/frame.js"].contains(&&*name);
            assert!(!is_script || is_module(&String::from_utf8(content)?), "{name}");
        }
        Ok(fs::remove_dir_all(dir)?)
    }
}
