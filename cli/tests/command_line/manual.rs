//! Checks the links and the commands on every page of the manual. The outputs that a page shows
//! are checked by the tests that call [`crate::docs::regenerate`].
use crate::support::{TestDir, repo_path, stderr};
use pulldown_cmark::{BrokenLink, CodeBlockKind, Event, LinkType, Options, Parser, Tag, TagEnd};
use serde_json::Value;
use site_sources::anchors::anchor;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;
use walkdir::{DirEntry, WalkDir};

/// The directories that contain pages, with the depth to which they do.
const PAGE_DIRS: [(&str, usize); 6] = [
    ("", 1),
    ("docs", 2),
    ("examples", 1),
    ("raft-core", 1),
    ("tests/recordings", 1),
    ("tests/released", 1),
];

/// Domains that their projects have lost, and that now belong to strangers. For trunk's, see
/// trunk-rs/trunk#1069.
const LOST_DOMAINS: [&str; 1] = ["trunkrs.dev"];

/// The parts of a Markdown page that can become outdated.
#[derive(Default)]
struct Page {
    path: PathBuf,
    anchors: Vec<String>,
    links: Vec<String>,
    /// The lines of shell blocks, without prompts and comments.
    commands: Vec<String>,
    code_spans: Vec<String>,
}

impl Page {
    fn read(path: &Path) -> Self {
        let text = fs::read_to_string(path).expect("the page is readable");
        Self::parse(path, &text)
    }

    fn parse(path: &Path, text: &str) -> Self {
        let mut page = Page { path: path.to_owned(), ..Page::default() };
        // An undefined reference becomes a link to a missing file. `[text]` alone is only text.
        let undefined = |link: BrokenLink| {
            let name = format!("undefined reference {}", link.reference);
            (link.link_type != LinkType::Shortcut).then(|| (name.into(), "".into()))
        };
        let mut content = String::new();
        let mut language = String::new();
        let options = Options::ENABLE_TABLES;
        for event in Parser::new_with_broken_link_callback(text, options, Some(undefined)) {
            match event {
                Event::Start(Tag::Link { dest_url, .. } | Tag::Image { dest_url, .. }) => {
                    page.links.push(dest_url.into_string());
                }
                Event::Html(html) => {
                    let sources = html.split("src=\"").skip(1);
                    let sources = sources.filter_map(|rest| rest.split('"').next());
                    page.links.extend(sources.map(String::from));
                }
                Event::Start(Tag::Heading { .. }) => content.clear(),
                Event::End(TagEnd::Heading(_)) => {
                    page.anchors.push(anchor(&content, &page.anchors))
                }
                Event::Start(Tag::CodeBlock(CodeBlockKind::Fenced(info))) => {
                    content.clear();
                    language = info.into_string();
                }
                Event::End(TagEnd::CodeBlock) => {
                    page.commands.extend(commands(&language, &content));
                }
                Event::Text(text) => content.push_str(&text),
                Event::Code(code) => {
                    content.push_str(&code);
                    page.code_spans.push(code.into_string());
                }
                _ => {}
            }
        }
        page
    }

    /// Returns the links to a lost domain, and to a file or a heading that does not exist.
    fn broken_links(&self) -> Vec<&str> {
        let is_broken = |link: &&str| {
            if link.contains("://") {
                return LOST_DOMAINS.iter().any(|domain| link.contains(domain));
            }
            let (file, anchor) = link.split_once('#').unwrap_or((link, ""));
            let has_anchor = |page: &Page| page.anchors.iter().any(|it| it == anchor);
            let target = self.path.with_file_name(file);
            match (file, anchor) {
                ("", _) => !has_anchor(self),
                (_, "") => !target.exists(),
                _ => !(target.is_file() && has_anchor(&Page::read(&target))),
            }
        };
        self.links.iter().map(String::as_str).filter(is_broken).collect()
    }
}

/// Returns the commands in a code block, one for each part of a pipeline.
fn commands(language: &str, block: &str) -> Vec<String> {
    let block = block.replace("\\\n", " ");
    let lines = block.lines().filter_map(|line| match language {
        "" | "sh" => Some(line),
        _ if language.starts_with("console") => line.strip_prefix("$ "),
        _ => None,
    });
    let without_comments = lines.filter_map(|line| line.split(" # ").next());
    let parts = without_comments.flat_map(|line| line.split(" | "));
    parts.map(|part| part.trim().to_owned()).collect()
}

/// Returns the files below a directory of the repository, except hidden and generated ones.
fn files(dir: &str, max_depth: usize) -> impl Iterator<Item = PathBuf> {
    let is_ours = |entry: &DirEntry| {
        let name = entry.file_name().to_string_lossy();
        let is_generated = ["target", "dist", "node_modules"].contains(&&*name);
        let is_hidden = name.starts_with('.') || user_files::is_system_file(&*name);
        entry.depth() == 0 || !(is_hidden || is_generated)
    };
    let entries = WalkDir::new(repo_path(dir)).max_depth(max_depth);
    let entries = entries.into_iter().filter_entry(is_ours);
    let paths = entries.map(|entry| entry.expect("the directory is readable").into_path());
    paths.filter(|path| path.is_file())
}

fn has_extension(path: &Path, extension: &str) -> bool {
    path.extension().is_some_and(|it| it == extension)
}

fn pages() -> Vec<Page> {
    let files = PAGE_DIRS.iter().flat_map(|(dir, depth)| files(dir, *depth));
    let pages = files.filter(|path| has_extension(path, "md"));
    pages.map(|path| Page::read(&path)).collect()
}

/// Asserts that `problems` finds nothing on any page.
#[track_caller]
fn assert_no_page_has(problems: impl Fn(&Page) -> Vec<String>) {
    let mut found = Vec::new();
    for page in pages() {
        let located = |problem| format!("{}: {problem}", page.path.display());
        found.extend(problems(&page).into_iter().map(located));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
}

#[test]
fn no_page_has_a_broken_link() {
    assert_no_page_has(|page| page.broken_links().into_iter().map(Into::into).collect());
}

#[test]
fn missing_files_headings_and_references_are_broken_links() {
    let text = "# Run `it`!\n[a](#run-it) [b](#none) [c](LICENSE) ![d](none.webp) \
                [e](README.md#none) [f](README.md#raftglass) [g][none] [h] [i](https://none)";
    let page = Page::parse(&repo_path("new.md"), text);
    let broken = ["#none", "none.webp", "README.md#none", "undefined reference none"];
    assert_eq!(page.broken_links(), broken);
}

#[test]
fn a_link_to_a_lost_domain_is_broken() {
    let text = "[a](https://trunkrs.dev/guide/) [b](https://github.com/trunk-rs/trunk)";
    let page = Page::parse(&repo_path("new.md"), text);
    assert_eq!(page.broken_links(), ["https://trunkrs.dev/guide/"]);
}

#[test]
fn every_page_and_image_in_docs_is_linked() {
    let pages = pages();
    let targets = pages.iter().flat_map(|page| {
        let files = page.links.iter().filter_map(|link| link.split('#').next());
        files.filter_map(|file| page.path.with_file_name(file).canonicalize().ok())
    });
    let targets: Vec<_> = targets.collect();
    for file in files("docs", 2) {
        let file = file.canonicalize().expect("the file exists");
        assert!(targets.contains(&file), "{}", file.display());
    }
}

#[test]
fn every_image_is_in_the_language_of_its_page() {
    assert_no_page_has(|page| {
        let is_chinese = page.path.to_string_lossy().ends_with(".zh.md");
        let images = page.links.iter().filter(|link| link.ends_with(".webp"));
        images.filter(|image| image.ends_with(".zh.webp") != is_chinese).cloned().collect()
    });
}

/// The Chinese tour has the labels of controls in bold, and quotes the narration in `「」`.
#[test]
fn the_chinese_tour_quotes_the_texts_of_the_app() {
    let tour = include_str!("../../../docs/getting-started.zh.md");
    let texts = include_str!("../../../text/i18n/locales/zh.json");
    for label in tour.split("**").skip(1).step_by(2) {
        let template = label.replace("n1", "%{node}").replace("n2", "%{node}");
        let template = template.replace("跟踪 x=1", "跟踪 %{entry}");
        assert!(texts.contains(&format!(": \"{template}\"")), "{label}");
    }
    for (quote, _) in tour.split('「').filter_map(|rest| rest.split_once('」')) {
        // The narration inserts names and numbers, so only the words between them are compared.
        let words = quote.split(|letter: char| letter.is_ascii() || !letter.is_alphabetic());
        for word in words.flat_map(|words| words.split("条目")) {
            assert!(texts.contains(word), "{word} in {quote}");
        }
    }
}

/// Comments, help texts and error messages refer to the manual by path.
#[test]
fn source_files_name_only_existing_pages() {
    let is_source = |path: &PathBuf| ["rs", "toml"].iter().any(|it| has_extension(path, it));
    for file in files("", usize::MAX).filter(is_source) {
        let text = fs::read_to_string(&file).expect("the file is readable");
        let words = text.split(|c: char| !c.is_ascii_alphanumeric() && !"/.-".contains(c));
        for path in words.map(|word| word.trim_end_matches('.')) {
            // The tests of site generators build sites with `docs` directories of their own.
            if path.starts_with("docs/")
                && path.ends_with(".md")
                && !file.ends_with("generators.rs")
            {
                assert!(repo_path(path).is_file(), "{}: {path}", file.display());
            }
        }
    }
}

#[test]
fn every_raftglass_command_has_valid_arguments() {
    let dir = TestDir::new("manual");
    let problem = |command: &String| {
        let is_cargo_run = command.contains("-p raftglass -- ");
        let arguments = match command.split_once(" -- ") {
            Some((_, arguments)) if is_cargo_run => arguments,
            _ => command.strip_prefix("raftglass ")?,
        };
        let arguments = arguments.split(" > ").next()?.replace('\'', "\"");
        // clap rejects a wrong argument before it reaches `--help`, which stops the command.
        let output = dir.run(&format!("{arguments} --help"));
        (!output.status.success()).then(|| format!("{command}\n{}", stderr(&output)))
    };
    assert!(problem(&"raftglass swarm --none".to_owned()).is_some());
    assert_no_page_has(|page| page.commands.iter().filter_map(problem).collect());
}

#[test]
fn every_cargo_command_names_existing_tasks_packages_and_targets() {
    let help = fs::read_to_string(repo_path("xtask/src/main.rs")).expect("the file exists");
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["metadata", "--no-deps", "--format-version=1"]);
    let metadata = cargo.output().expect("cargo runs").stdout;
    let metadata: Value = serde_json::from_slice(&metadata).expect("cargo prints JSON");
    let packages = metadata["packages"].as_array().expect("a list of packages");
    let targets = packages.iter().filter_map(|it| it["targets"].as_array());
    let targets: Vec<_> = targets.flatten().collect();
    let exists = |words: &[&str]| match *words {
        // A word in capitals is a placeholder.
        [.., name] if !name.contains(char::is_lowercase) => true,
        ["cargo", "xtask", task] => help.contains(&format!("xtask {task} ")),
        [_, "-p", name] => packages.iter().any(|it| it["name"] == name),
        [_, "--bin" | "--test" | "--example", name] => targets.iter().any(|it| it["name"] == name),
        _ => true,
    };
    let is_wrong = |command: &&String| {
        let words: Vec<_> = command.split_whitespace().collect();
        words.contains(&"cargo") && !words.windows(3).all(exists)
    };
    assert!(is_wrong(&&"cargo xtask none".to_owned()));
    assert!(is_wrong(&&"cargo test -p none".to_owned()));
    assert_no_page_has(|page| {
        let commands = page.commands.iter().chain(&page.code_spans);
        commands.filter(is_wrong).cloned().collect()
    });
}
