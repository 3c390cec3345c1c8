//! Turns the links of the Markdown files into those of the site.

use pulldown_cmark::{Event, Tag};

use super::{FRONT_PAGE, examples, render};

/// The URL by which the Markdown links to the app, so that its links also work in a clone.
const LOCAL_APP: &str = "http://127.0.0.1:8080/";
const CHINESE: &str = ".zh.md";

/// What a link can lead to.
#[derive(Default)]
pub(super) struct Links<'a> {
    /// The paths of the manual's pages.
    pub pages: Vec<String>,
    /// The URL of the repository, if the publisher has set it.
    pub repository: Option<&'a str>,
}

/// The target of a link in the site.
pub(super) enum Target {
    Url(String),
    /// The path of an example file or directory, which needs a page of its own.
    Example(String),
}

impl Links<'_> {
    /// Returns the target of a link on the page at `source`, or `None` if the site has none.
    pub(super) fn target(&self, source: &str, url: &str) -> Option<Target> {
        if let Some(rest) = url.strip_prefix(LOCAL_APP) {
            // Some hosts, such as an LMS, do not serve a directory's `index.html`.
            let has_file = rest.starts_with(char::is_alphanumeric);
            return Some(Target::Url(format!(
                "../{}{rest}",
                if has_file { "" } else { "index.html" }
            )));
        }
        let (file, anchor) = split_anchor(url);
        if url.contains("://") || file.is_empty() {
            return Some(Target::Url(url.to_owned()));
        }
        let path = resolve(source, file);
        if self.pages.contains(&path) {
            return Some(Target::Url(format!("{}{anchor}", file_name(&path))));
        }
        if examples::is_example(&path) {
            return Some(Target::Example(path));
        }
        let repository = self.repository?.trim_end_matches('/');
        Some(Target::Url(match &*path {
            "" => repository.to_owned(),
            _ => format!("{repository}/blob/HEAD/{path}{anchor}"),
        }))
    }
}

/// Returns the paths of the Markdown files that a page links to, in order.
pub(super) fn linked_pages(source: &str, markdown: &str) -> Vec<String> {
    let target = |event| match event {
        Event::Start(Tag::Link { dest_url, .. }) if !dest_url.contains("://") => {
            Some(resolve(source, split_anchor(&dest_url).0))
        }
        _ => None,
    };
    render::parse(markdown).filter_map(target).filter(|path| path.ends_with(".md")).collect()
}

/// Returns the path that the Chinese version of an English page would have.
pub(super) fn translation(source: &str) -> String {
    format!("{}{CHINESE}", source.trim_end_matches(".md"))
}

/// Returns the path of the English page, if `source` is a translation.
pub(super) fn original(source: &str) -> Option<String> {
    source.strip_suffix(CHINESE).map(|stem| format!("{stem}.md"))
}

/// Returns the name of the page for a Markdown file. A `README.md` is named after its directory.
pub(super) fn file_name(source: &str) -> String {
    if let Some(original) = original(source) {
        return file_name(&original).replace(".html", ".zh.html");
    }
    let path = source.trim_end_matches("/README.md").trim_end_matches(".md");
    let name = if source == FRONT_PAGE { "index" } else { last_segment(path) };
    format!("{}.html", name.to_lowercase())
}

pub(super) fn image_name(source: &str) -> String {
    format!("images/{}", last_segment(source))
}

pub(super) fn last_segment(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

pub(super) fn split_anchor(url: &str) -> (&str, &str) {
    url.split_at(url.find('#').unwrap_or(url.len()))
}

/// Returns the path in the repository of a file that the page at `source` refers to.
pub(super) fn resolve(source: &str, relative: &str) -> String {
    let mut segments = Vec::from_iter(source.split('/'));
    segments.pop();
    for segment in relative.split('/') {
        match segment {
            ".." => drop(segments.pop()),
            "." | "" => {}
            name => segments.push(name),
        }
    }
    segments.join("/")
}
