//! Writes the manual into the site: `docs/README.md` and every page that it links to. The pages
//! have no script, and all of their links are relative.

mod render;
#[cfg(test)]
mod tests;

use std::{collections::BTreeSet, fs, path::Path};

use anyhow::{Context, Result};
use site_sources::CSP;

use crate::page::root;
use render::{Body, Heading, escape};

/// The directory of the manual in the site.
pub(crate) const DIR: &str = "manual";
/// Lists the files of the manual, so that the next build knows which ones it may delete.
const LIST: &str = "manual/files.txt";
const FRONT_PAGE: &str = "docs/README.md";
/// The manual has its own copies, because the app's are in a directory whose name changes.
const STYLE_SHEETS: [&str; 3] =
    ["static/fonts.css", "static/tokens.css", "xtask/src/manual/manual.css"];
const FONTS: [&str; 3] = ["fonts/inter.woff2", "fonts/jetbrains-mono.woff2", "fonts/OFL.txt"];

/// Writes the manual into the site `dir`.
pub(crate) fn write(dir: &Path) -> Result<()> {
    let mut sources = vec![FRONT_PAGE.to_owned()];
    for linked in render::linked_pages(FRONT_PAGE, &read(FRONT_PAGE)?) {
        if !sources.contains(&linked) {
            sources.push(linked);
        }
    }
    let mut pages = Vec::new();
    for source in &sources {
        pages.push((source.as_str(), render::body(source, &read(source)?, &sources)));
    }
    let mut written = BTreeSet::from([LIST.to_owned()]);
    let mut add = |name: &str, content: &[u8]| {
        let name = format!("{DIR}/{name}");
        let file = dir.join(&name);
        fs::create_dir_all(file.parent().unwrap_or(dir))?;
        written.insert(name);
        fs::write(file, content)
    };
    for (source, body) in &pages {
        add(&file_name(source), document(source, body, &pages).as_bytes())?;
        for image in &body.images {
            let content =
                fs::read(root().join(image)).with_context(|| format!("{source}: {image}"))?;
            add(&image_name(image), &content)?;
        }
    }
    let style = STYLE_SHEETS.into_iter().map(read).collect::<Result<String>>()?;
    add("manual.css", style.as_bytes())?;
    for font in FONTS {
        add(font, &fs::read(root().join("static").join(font))?)?;
    }
    Ok(fs::write(dir.join(LIST), Vec::from_iter(written).join("\n"))?)
}

/// Returns the files that [`write()`] has put into the site `dir`, relative to it.
pub(crate) fn files(dir: &Path) -> BTreeSet<String> {
    let list = fs::read_to_string(dir.join(LIST)).unwrap_or_default();
    list.lines().map(str::to_owned).collect()
}

fn read(path: &str) -> Result<String> {
    fs::read_to_string(root().join(path)).with_context(|| format!("cannot read {path}"))
}

/// Returns the name of the page for a Markdown file. A `README.md` is named after its directory.
fn file_name(source: &str) -> String {
    let path = source.trim_end_matches("/README.md").trim_end_matches(".md");
    let name = if source == FRONT_PAGE { "index" } else { last_segment(path) };
    format!("{}.html", name.to_lowercase())
}

fn image_name(source: &str) -> String {
    format!("images/{}", last_segment(source))
}

fn last_segment(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

fn language(source: &str) -> &'static str {
    if source.ends_with(".zh.md") { "zh-Hans" } else { "en" }
}

fn document(source: &str, body: &Body, pages: &[(&str, Body)]) -> String {
    let (title, content, language) = (escape(body.title()), &body.html, language(source));
    let navigation = String::from_iter(
        pages.iter().map(|(other, body)| navigation_item(other, body, *other == source)),
    );
    format!(
        r##"<!doctype html>
<html lang="{language}" class="raftglass-page">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="{CSP}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{title} · Raftglass</title>
<link rel="icon" href="../icon.svg" type="image/svg+xml">
<link rel="stylesheet" href="manual.css">
</head>
<body>
<header lang="en">
<a class="brand" href="../index.html"><img src="../icon.svg" alt="" width="24" height="24">Raftglass</a>
<a href="index.html">Manual</a>
<a class="to-pages" href="#manual-pages">All pages</a>
<a class="to-app" href="../index.html">Open the app</a>
</header>
<main>
{content}</main>
<nav id="manual-pages" lang="en" aria-label="Pages of the manual"><ul>
{navigation}</ul></nav>
</body>
</html>
"##
    )
}

/// Returns the link to a page. The current page also lists its sections.
fn navigation_item(source: &str, body: &Body, is_current: bool) -> String {
    let section =
        |it: &Heading| format!(r##"<li><a href="#{}">{}</a></li>"##, it.id, escape(&it.text));
    let sections = body.headings.iter().filter(|it| is_current && it.level == 2);
    let sections = match String::from_iter(sections.map(section)) {
        items if items.is_empty() => items,
        items => format!("<ul>{items}</ul>"),
    };
    let current = if is_current { r#" aria-current="page""# } else { "" };
    let (file, title, language) = (file_name(source), escape(body.title()), language(source));
    format!("<li lang=\"{language}\"><a href=\"{file}\"{current}>{title}</a>{sections}</li>\n")
}
