//! Gives each example that the manual links to a page, which shows its files and offers them for
//! download. A reader of the site might not have the repository.

use crate::workspace::root;
use std::fmt::Write;

use anyhow::Result;
use bilingual::html::escape;

use super::links::last_segment;
use super::render::Body;
use super::{Files, read};

/// The directories whose files a reader copies or adapts.
const DIRECTORIES: [&str; 6] =
    ["challenges/", "examples/", "hosting/", "lessons/", "sim/scenarios/", "static/"];
/// A file that a tool generates.
const LOCK_FILE: &str = "package-lock.json";

pub(super) fn is_example(path: &str) -> bool {
    DIRECTORIES.iter().any(|it| path.starts_with(it)) && !path.ends_with(".rs")
}

pub(super) fn page_name(path: &str) -> String {
    format!("{}.html", path.replace(['/', '.'], "-"))
}

/// Renders the page of a file or a directory, and adds the files for download.
pub(super) fn body(path: &str, files: &mut Files) -> Result<Body> {
    let mut body = Body::default();
    let id = body.add_heading(1, path.to_owned());
    writeln!(body.html, r#"<h1 id="{id}">{}</h1>"#, escape(path))?;
    for file in paths(path)? {
        // A server must not run or interpret an example, so its URL ends in `.txt`.
        let (name, url, text) = (last_segment(&file), format!("files/{file}.txt"), read(&file)?);
        let (name, code) = (escape(name), escape(&text));
        writeln!(body.html, r#"<p><a href="{url}" download="{name}">Download {name}</a></p>"#)?;
        writeln!(body.html, r#"<pre tabindex="0"><code>{code}</code></pre>"#)?;
        files.add(url, text)?;
    }
    Ok(body)
}

/// Returns the file at `path`, or the files directly in that directory.
fn paths(path: &str) -> Result<Vec<String>> {
    let dir = root().join(path);
    if !dir.is_dir() {
        return Ok(vec![path.to_owned()]);
    }
    let mut names = Vec::new();
    for entry in dir.read_dir()? {
        let entry = entry?;
        let name = entry.file_name().to_string_lossy().into_owned();
        let is_hidden = name.starts_with('.') || user_files::is_system_file(&*name);
        if entry.path().is_file() && !is_hidden && name != LOCK_FILE {
            names.push(format!("{path}/{name}"));
        }
    }
    names.sort();
    Ok(names)
}
