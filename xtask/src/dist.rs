//! Builds the site for publication, with a Content-Security-Policy, posters, and a service worker
//! for offline use.

use crate::workspace::root;
use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, bail};
use base64::{Engine, prelude::BASE64_STANDARD};
use site_sources::CSP;

use crate::{
    licenses::{Licenses, Product},
    manual, output_dir,
    page::{self, APP, Profile, files_in},
    process::{Binaries, run},
    scorm_files,
};

/// The policy is inserted after this element, before anything that it governs.
const CHARSET: &str = "<meta charset=\"utf-8\">";

/// The element that makes a page register the service worker. `embed.html` omits it, because
/// embeds are not cached.
const OFFLINE: &str = "\n  <meta name=\"offline\" content=\"sw.js\">";

/// The line of the service worker that is replaced by the list of files.
const BUILD: &str = "const BUILD = null;";

/// Compiles the modules of the main app, the logs page and the puzzle page, and returns their
/// paths. Installs the WebAssembly target if it is missing. Each module is compiled separately,
/// because cargo would otherwise unify the features of their common dependencies.
pub(crate) fn compile() -> Result<[PathBuf; 3]> {
    page::ensure_target()?;
    Ok([
        page::compile(Profile::Page, page::MODULE)?,
        page::compile(Profile::Page, page::LOGS)?,
        page::compile(Profile::Page, page::PUZZLE)?,
    ])
}

/// Builds the site from scratch in `to`, by default `dist/`, and returns that directory. Deletes an
/// earlier build there, and fails if the directory contains anything else.
pub(crate) fn build(to: Option<PathBuf>, binaries: Binaries) -> Result<PathBuf> {
    let dir = to.unwrap_or_else(|| root().join("dist"));
    // Report a wrong directory now, not after minutes of compiling.
    output_dir::check(&dir)?;
    let modules = compile()?;
    let licenses = Licenses::collect(Product::Site)?;
    output_dir::clear(&dir)?;
    for module in modules {
        page::bind(Profile::Page, &module, &dir)?;
    }
    page::copy_static(&dir)?;
    page::copy_index(&dir)?;
    minify(&dir)?;
    run(binaries.command("posters")?.arg(dir.join(APP).join("posters")))?;
    add_policy(&dir)?;
    licenses.write(&dir)?;
    scorm_files::write(&dir)?;
    add_content_hash(&dir)?;
    complete_service_worker(&dir)?;
    // The manual comes last, so that no package lists it and no first visit caches it.
    manual::write(&dir)?;
    Ok(dir)
}

/// Removes comments and indentation from every style sheet, script and JSON file in `dir`.
fn minify(dir: &Path) -> Result<()> {
    for name in files_in(dir)? {
        let file = dir.join(&name);
        let minify: fn(&str) -> Result<String> = match name.rsplit_once('.') {
            Some((_, "css")) => |css| Ok(minify_css(css)),
            Some((_, "js")) => |js| Ok(minify_js(js)),
            Some((_, "json")) => {
                |json| Ok(serde_json::from_str::<serde_json::Value>(json)?.to_string())
            }
            _ => continue,
        };
        let text = fs::read_to_string(&file)?;
        fs::write(&file, minify(&text).with_context(|| name)?)?;
    }
    Ok(())
}

/// Writes the Content-Security-Policy into each page, because many hosts cannot set headers. Also
/// adds [`OFFLINE`] to the pages that link the manifest.
fn add_policy(dir: &Path) -> Result<()> {
    for (page, offline) in [
        ("index.html", OFFLINE),
        ("logs.html", OFFLINE),
        ("puzzle.html", OFFLINE),
        ("embed.html", ""),
    ] {
        let policy = format!("<meta http-equiv=\"Content-Security-Policy\" content=\"{CSP}\">");
        let head = format!("{CHARSET}\n  {policy}{offline}");
        replace_once(&dir.join(page), CHARSET, &head)?;
    }
    Ok(())
}

/// Writes the list of files and the build ID into the service worker, and wraps its code so that it
/// runs only as a service worker.
fn complete_service_worker(dir: &Path) -> Result<()> {
    let list = cached_file_list(dir)?;
    // Jupyter Book adds every script to its pages, where the worker must not run or define names.
    let worker = fs::read_to_string(dir.join("sw.js"))?;
    let worker = format!("if ('ServiceWorkerGlobalScope' in globalThis) {{\n{worker}}}\n");
    fs::write(dir.join("sw.js"), &worker)?;
    // The ID changes whenever the worker or any file changes.
    let id = short_hash(&format!("{worker}{list}"));
    let build = format!("const BUILD = {{ id: '{id}', files: {{\n{list}}} }};");
    replace_once(&dir.join("sw.js"), BUILD, &build)
}

/// Renames [`APP`] to include a hash of its content, and updates the references in the top-level
/// pages and scripts. A cached page therefore never loads a file of a different build.
fn add_content_hash(dir: &Path) -> Result<()> {
    let app = dir.join(APP);
    let mut hashes = String::new();
    for name in files_in(&app)? {
        hashes += &format!("{name} {}\n", integrity(&fs::read(app.join(&name))?));
    }
    let name = format!("{APP}-{}", short_hash(&hashes));
    fs::rename(app, dir.join(&name))?;
    for entry in files_in(dir)? {
        let is_entry = !entry.contains('/') && (entry.ends_with(".html") || entry.ends_with(".js"));
        if is_entry {
            let file = dir.join(&entry);
            let text = fs::read_to_string(&file)?.replace(&format!("{APP}/"), &format!("{name}/"));
            fs::write(file, text)?;
        }
    }
    Ok(())
}

/// Returns the hashed name of [`APP`] in a built site.
pub(crate) fn app_dir_name(dist: &Path) -> Result<String> {
    let names = files_in(dist)?;
    let app = names.iter().find_map(|name| name.strip_suffix("/boot.js"));
    Ok(app.context("the built site has no boot.js")?.to_owned())
}

/// Returns 16 hexadecimal digits of the SHA-256 hash of `text`.
fn short_hash(text: &str) -> String {
    hmac_sha256::Hash::hash(text.as_bytes())[..8].iter().map(|byte| format!("{byte:02x}")).collect()
}

/// Removes the comments and the indentation of a style sheet, and the spaces after punctuation. No
/// string in our style sheets has such a space.
fn minify_css(css: &str) -> String {
    let mut parts = css.split("/*");
    let start = parts.next().unwrap_or_default().to_owned();
    let after_comment = |part: &str| part.split_once("*/").map(|(_, rest)| rest.to_owned());
    let css = start + &parts.filter_map(after_comment).collect::<String>();
    css.replace(" { ", "{")
        .replace("; }", "}")
        .replace("; ", ";")
        .replace(": ", ":")
        .replace(", ", ",")
        // Older browsers need the space in an empty custom property.
        .replace(":;", ": ;")
        .replace(":}", ": ;}")
        .lines()
        .filter(|line| !line.trim().is_empty())
        .map(|line| line.trim().to_owned() + "\n")
        .collect()
}

/// Removes the indentation of a script, and the lines that are nothing but a comment.
fn minify_js(js: &str) -> String {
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

/// Replaces `old` in a file. Fails unless it occurs exactly once.
fn replace_once(file: &Path, old: &str, new: &str) -> Result<()> {
    let before = fs::read_to_string(file).with_context(|| file.display().to_string())?;
    if before.matches(old).count() != 1 {
        bail!("{}: expected {old:?} once", file.display());
    }
    Ok(fs::write(file, before.replace(old, new))?)
}

/// Returns the files that the service worker caches, with their hashes, as lines of JavaScript.
/// Posters are omitted, because they are needed only before the app is cached.
fn cached_file_list(dir: &Path) -> Result<String> {
    let mut list = String::new();
    for name in files_in(dir)? {
        let is_plain = |c: char| c.is_ascii_alphanumeric() || "._-/".contains(c);
        if !name.chars().all(is_plain) {
            bail!("{name}: this name is used in a URL, so use only letters, digits and ._-");
        }
        if name != "sw.js" && !name.contains("/posters/") {
            let hash = integrity(&fs::read(dir.join(&name))?);
            list += &format!("  '{name}': '{hash}',\n");
        }
    }
    Ok(list)
}

/// Returns the hash of `bytes` in the format of Subresource Integrity.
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
