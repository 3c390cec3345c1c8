//! Writes the manual into the site: `docs/README.md`, every page that it links to, their Chinese
//! translations, and the example files that they link to. The pages have no script, and all of
//! their links to each other are relative.

mod examples;
mod frame;
mod links;
mod render;
mod tables;
#[cfg(test)]
mod tests;

use crate::workspace::root;
use std::collections::{BTreeMap, BTreeSet};
use std::{env, fs, path::Path};

use anyhow::{Context, Result, ensure};

use links::{Links, file_name, image_name, translation};
use render::Body;

/// The directory of the manual in the site.
pub(crate) const DIR: &str = "manual";
/// Lists the files of the manual, so that the next build knows which ones it may delete.
const LIST: &str = "manual/files.txt";
const FRONT_PAGE: &str = "docs/README.md";
/// The environment variable with the URL of the repository that the site is built from.
const REPOSITORY: &str = "RAFTGLASS_REPOSITORY";
/// The manual has its own copies, because the app's are in a directory whose name changes.
const STYLE_SHEETS: [&str; 3] =
    ["static/fonts.css", "static/tokens.css", "xtask/src/manual/manual.css"];
const FONTS: [&str; 3] = ["fonts/inter.woff2", "fonts/jetbrains-mono.woff2", "fonts/OFL.txt"];

/// A page, with the path of its source in the repository.
struct Page {
    source: String,
    body: Body,
}

/// The content of each file of the manual.
#[derive(Default)]
struct Files(BTreeMap<String, Vec<u8>>);

impl Files {
    /// Names are shortened, so two sources can have the same one.
    fn add(&mut self, name: String, content: impl Into<Vec<u8>>) -> Result<()> {
        let content = content.into();
        let is_free = self.0.get(&name).is_none_or(|known| *known == content);
        ensure!(is_free, "two files of the manual would be named {name}; rename one of them");
        self.0.insert(name, content);
        Ok(())
    }
}

/// Writes the manual into the site `dir`.
pub(crate) fn write(dir: &Path) -> Result<()> {
    let repository = env::var(REPOSITORY).ok().filter(|it| !it.is_empty());
    write_for(dir, repository.as_deref())
}

fn write_for(dir: &Path, repository: Option<&str>) -> Result<()> {
    if let Some(url) = repository {
        let is_valid = url.starts_with("https://") && !url.contains([' ', '"', '?', '#']);
        ensure!(is_valid, "{REPOSITORY}: expected a URL like https://host/owner/name, found {url}");
    }
    let links = Links { pages: sources()?, repository };
    let mut pages = Vec::new();
    for source in &links.pages {
        pages.push(Page { source: source.clone(), body: body(source, &links)? });
    }
    let mut files = Files::default();
    for Page { source, body } in &pages {
        files.add(file_name(source), frame::document(source, body, &pages, repository))?;
        for image in &body.images {
            let content =
                fs::read(root().join(image)).with_context(|| format!("{source}: {image}"))?;
            files.add(image_name(image), content)?;
        }
    }
    for example in BTreeSet::from_iter(pages.iter().flat_map(|it| &it.body.examples)) {
        let body = examples::body(example, &mut files)?;
        files.add(
            examples::page_name(example),
            frame::document(example, &body, &pages, repository),
        )?;
    }
    let style = STYLE_SHEETS.into_iter().map(read).collect::<Result<String>>()?;
    files.add("manual.css".to_owned(), style)?;
    for font in FONTS {
        files.add(font.to_owned(), fs::read(root().join("static").join(font))?)?;
    }
    let mut written = vec![LIST.to_owned()];
    for (name, content) in files.0 {
        let file = dir.join(DIR).join(&name);
        fs::create_dir_all(file.parent().unwrap_or(dir))?;
        fs::write(file, content)?;
        written.push(format!("{DIR}/{name}"));
    }
    Ok(fs::write(dir.join(LIST), written.join("\n"))?)
}

/// Returns the paths of the pages: the English ones in the order of the front page, each followed
/// by its translation if it has one.
fn sources() -> Result<Vec<String>> {
    let linked = links::linked_pages(FRONT_PAGE, &read(FRONT_PAGE)?);
    let mut sources = Vec::new();
    for source in [FRONT_PAGE.to_owned()].into_iter().chain(linked) {
        if links::original(&source).is_none() && !sources.contains(&source) {
            let chinese = Some(translation(&source)).filter(|it| root().join(it).is_file());
            sources.extend([source].into_iter().chain(chinese));
        }
    }
    Ok(sources)
}

/// Renders a page. A translation also has the anchors of its original, which the app links to.
fn body(source: &str, links: &Links) -> Result<Body> {
    let original = links::original(source).map(|it| body(&it, links)).transpose()?;
    let anchors = original.map_or(Vec::new(), |it| it.anchors());
    render::body(source, &read(source)?, links, &anchors)
}

/// Returns the files that [`write()`] has put into the site `dir`, relative to it.
pub(crate) fn files(dir: &Path) -> BTreeSet<String> {
    let list = fs::read_to_string(dir.join(LIST)).unwrap_or_default();
    list.lines().map(str::to_owned).collect()
}

fn read(path: &str) -> Result<String> {
    fs::read_to_string(root().join(path)).with_context(|| format!("cannot read {path}"))
}
