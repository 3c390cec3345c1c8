//! Builds the page for publication: with a Content-Security-Policy, posters, and a service worker for offline use.

use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, bail};
use base64::{Engine, prelude::BASE64_STANDARD};

use crate::{
    output_dir,
    page::{self, APP, Profile, files_in, root},
    process::{built, run},
};

/// The policy of the page. The browser tests send the same text as a header.
const CSP: &str = include_str!("../csp.txt").trim_ascii();

/// The policy is inserted after this element, before anything that it governs.
const CHARSET: &str = "<meta charset=\"utf-8\">";

/// Makes `boot.js` register the service worker. `embed.html` does not have it, because embedded pages are not cached.
const OFFLINE: &str = "\n  <meta name=\"offline\" content=\"sw.js\">";

/// The line of the worker to replace with the list of files.
const BUILD: &str = "const BUILD = null;";

/// Compiles the modules of the page, one by one: compiled together, cargo would unify the features of their common dependencies.
pub(crate) fn compile() -> Result<[PathBuf; 2]> {
    page::ensure_target()?;
    Ok([
        page::compile(Profile::Page, page::MODULE)?,
        page::compile(Profile::Page, page::LOGS)?,
    ])
}

/// Builds the page from scratch, by default in `dist/`, and returns its folder.
pub(crate) fn build(to: Option<PathBuf>) -> Result<PathBuf> {
    let folder = to.unwrap_or_else(|| root().join("dist"));
    // Report a wrong directory now, not after minutes of compiling.
    output_dir::check(&folder)?;
    let modules = compile()?;
    output_dir::clear(&folder)?;
    for module in modules {
        page::bind(&module, &folder)?;
    }
    page::copy_static(&folder)?;
    page::copy_index(&folder)?;
    for name in files_in(&folder)? {
        let file = folder.join(&name);
        let pack: fn(&str) -> Result<String> = match name.rsplit_once('.') {
            Some((_, "css")) => |css| Ok(without_comments(css)),
            Some((_, "js")) => |js| Ok(without_comment_lines(js)),
            Some((_, "json")) => {
                |json| Ok(serde_json::from_str::<serde_json::Value>(json)?.to_string())
            }
            _ => continue,
        };
        let text = fs::read_to_string(&file)?;
        fs::write(&file, pack(&text).with_context(|| name)?)?;
    }
    run(built("posters")?.arg(folder.join(APP).join("posters")))?;
    for (page, offline) in [
        ("index.html", OFFLINE),
        ("logs.html", ""),
        ("embed.html", ""),
    ] {
        let policy = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{CSP}\">");
        let head = format!("{CHARSET}\n  {policy}{offline}");
        replace(&folder.join(page), CHARSET, &head)?;
    }
    name_after_content(&folder)?;
    let list = list_of_files(&folder)?;
    // Jupyter Book adds all scripts to its pages: there, the worker does nothing and defines no names.
    let worker = fs::read_to_string(folder.join("sw.js"))?;
    let worker = format!("if ('ServiceWorkerGlobalScope' in globalThis) {{\n{worker}}}\n");
    fs::write(folder.join("sw.js"), &worker)?;
    // The id changes with any file and with the worker.
    let id = short_hash(&format!("{worker}{list}"));
    let build = format!("const BUILD = {{ id: '{id}', files: {{\n{list}}} }};");
    replace(&folder.join("sw.js"), BUILD, &build)?;
    println!("The page is in {}.", folder.display());
    Ok(folder)
}

/// Puts a hash into the name of the folder [`APP`], so that no page that a browser has kept loads a file of another build.
fn name_after_content(folder: &Path) -> Result<()> {
    let app = folder.join(APP);
    let mut hashes = String::new();
    for name in files_in(&app)? {
        hashes += &format!("{name} {}\n", integrity(&fs::read(app.join(&name))?));
    }
    let name = format!("{APP}-{}", short_hash(&hashes));
    fs::rename(app, folder.join(&name))?;
    for entry in files_in(folder)? {
        let is_entry = !entry.contains('/') && (entry.ends_with(".html") || entry.ends_with(".js"));
        if is_entry {
            let file = folder.join(&entry);
            let text = fs::read_to_string(&file)?.replace(&format!("{APP}/"), &format!("{name}/"));
            fs::write(file, text)?;
        }
    }
    Ok(())
}

/// The name of the folder [`APP`] in a built page.
pub(crate) fn app(dist: &Path) -> Result<String> {
    let names = files_in(dist)?;
    let app = names.iter().find_map(|name| name.strip_suffix("/boot.js"));
    Ok(app.context("a built page has boot.js")?.to_owned())
}

/// A hash for names, 16 digits.
fn short_hash(text: &str) -> String {
    hmac_sha256::Hash::hash(text.as_bytes())[..8]
        .iter()
        .map(|byte| format!("{byte:02x}"))
        .collect()
}

/// Removes the comments and the indentation of a style sheet.
fn without_comments(css: &str) -> String {
    let mut parts = css.split("/*");
    let start = parts.next().unwrap_or_default().to_owned();
    let after_comment = |part: &str| part.split_once("*/").map(|(_, rest)| rest.to_owned());
    let css = start + &parts.filter_map(after_comment).collect::<String>();
    css.lines()
        .map(|line| line.trim().to_owned() + "\n")
        .collect()
}

/// Removes the indentation of a script, and the lines that are nothing but a comment.
fn without_comment_lines(js: &str) -> String {
    let (mut code, mut in_comment) = (String::new(), false);
    for line in js.lines() {
        let text = line.trim();
        in_comment |= text.starts_with("/*");
        if !in_comment && !text.starts_with("//") {
            code += text;
            code.push('\n');
        }
        in_comment &= !text.ends_with("*/");
    }
    code
}

/// Replaces a text that has to occur exactly once in a file.
fn replace(file: &Path, old: &str, new: &str) -> Result<()> {
    let before = fs::read_to_string(file).with_context(|| file.display().to_string())?;
    if before.matches(old).count() != 1 {
        bail!("{}: expected {old:?} once", file.display());
    }
    Ok(fs::write(file, before.replace(old, new))?)
}

/// The files that the worker caches, as lines of JavaScript with their hashes. Posters are only needed before the page is
/// cached.
fn list_of_files(folder: &Path) -> Result<String> {
    let mut list = String::new();
    for name in files_in(folder)? {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
        if !name.chars().all(is_plain) {
            bail!(
                "{name}: a name that becomes part of an address has only letters, digits and ._-"
            );
        }
        if name != "sw.js" && !name.contains("/posters/") {
            let hash = integrity(&fs::read(folder.join(&name))?);
            list += &format!("  '{name}': '{hash}',\n");
        }
    }
    Ok(list)
}

/// The hash of a file in the format of subresource integrity.
pub(crate) fn integrity(bytes: &[u8]) -> String {
    let hash = BASE64_STANDARD.encode(hmac_sha256::Hash::hash(bytes));
    format!("sha256-{hash}")
}

#[cfg(test)]
mod tests {
    use super::*;

    /// `npm pack` in `dist/` uses the version in `package.json`.
    #[test]
    fn the_package_has_the_version_of_the_workspace() {
        let package = include_str!("../../static/package.json");
        let version = format!("\"version\": \"{}\"", env!("CARGO_PKG_VERSION"));
        assert!(package.contains(&version), "{version}");
    }

    #[test]
    fn the_container_has_the_policy_of_the_page() {
        let nginx = include_str!("../../hosting/nginx.conf");
        assert!(nginx.contains(&format!("default \"{CSP}\";")), "{CSP}");
    }
}
