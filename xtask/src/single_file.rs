//! `cargo xtask single-file`: writes the web app as one HTML file that opens without a server.
//!
//! A page from `file://` may neither fetch nor import other files, so everything is embedded. Its
//! policy allows only the embedded scripts and styles, by hash.

use crate::workspace::root;
use std::{
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, bail, ensure};
use base64::{Engine, prelude::BASE64_STANDARD};

use crate::{
    dist::{self, integrity},
    licenses,
    page::{MODULE, files_in},
};

/// A script that serves the embedded files in place of the network, and defines what `boot.js`
/// imports.
const EMBEDDED_FILES: &str = include_str!("inside.js");

/// The only import of `boot.js`.
const IMPORT: &str =
    "import { BASE, cacheLater, keepKeys, lessonTitle, load, poster, trouble } from './load.js';\n";

/// The files that a downloaded figure contains.
const OF_FIGURES: [&str; 3] = ["tokens.css", "figure.css", "figure-player.js"];

/// Writes the site in `dist` as one HTML file at `to`, by default `raftglass.html` in `dist`.
pub(crate) fn write(dist: &Path, to: Option<PathBuf>) -> Result<()> {
    let to = to.unwrap_or_else(|| dist.join("raftglass.html"));
    let read = |name: &str| {
        let text = fs::read_to_string(dist.join(name)).with_context(|| name.to_owned())?;
        // Browsers hash the parsed text, with normalized line ends.
        Ok(text.replace("\r\n", "\n"))
    };
    let app = dist::app_dir_name(dist)?;
    let script =
        join_scripts(&read(&format!("{app}/{MODULE}.js"))?, &read(&format!("{app}/boot.js"))?)?;
    let mut texts = serde_json::Map::new();
    for name in files_in(&dist.join(&app))? {
        let dirs = ["lessons/", "challenges/", "scenarios/", "locales/", "inspector/"];
        if dirs.iter().any(|dir| name.starts_with(dir)) || OF_FIGURES.contains(&&*name) {
            texts.insert(name.clone(), read(&format!("{app}/{name}"))?.into());
        }
    }
    // An exported picture includes these rules.
    texts.insert("fonts.css".to_owned(), embed_fonts(&read(&format!("{app}/fonts.css"))?)?.into());
    // A `</script>` in the texts would end their element.
    let texts = serde_json::to_string(&texts)?.replace('<', "\\u003c");
    let module = BASE64_STANDARD.encode(fs::read(dist.join(format!("{app}/{MODULE}_bg.wasm")))?);
    let mut notices = String::new();
    for name in licenses::FILES {
        notices += &format!("\n{name}\n\n{}", read(name)?);
    }
    ensure!(!notices.contains("-->"), "--> in a licence text would end its HTML comment");
    let page = format!(
        "{}<body>\n  <main id=\"app\"></main>\n  \
         <script type=\"application/json\" id=\"raftglass-files\">{texts}</script>\n  \
         <script type=\"text/plain\" id=\"raftglass-module\">{module}</script>\n  \
         <script type=\"module\">{script}</script>\n</body>\n</html>\n<!--{notices}-->\n",
        embedded_head(&read("index.html")?, &integrity(script.as_bytes()), read)?
    );
    fs::write(&to, page).with_context(|| format!("cannot write {}", to.display()))?;
    println!("The single-file web app is at {}.", to.display());
    Ok(())
}

/// Returns the head of the page with the style sheets and the icon embedded, and other links and
/// scripts removed. Its policy allows only those styles and the script with the hash `script_hash`.
fn embedded_head(
    html: &str,
    script_hash: &str,
    read: impl Fn(&str) -> Result<String>,
) -> Result<String> {
    let (mut head, mut hashes) = (String::new(), String::new());
    for line in html.lines().take_while(|line| !line.starts_with("<body")) {
        let target = line.split("href=\"").nth(1).and_then(|rest| rest.split('"').next());
        match target {
            Some(sheet) if line.contains("rel=\"stylesheet\"") => {
                let css = embed_fonts(&read(sheet)?)?;
                ensure!(
                    !css.contains("url(\"fonts/"),
                    "{sheet}: the single-file build must embed every font"
                );
                hashes += &format!(" '{}'", integrity(css.as_bytes()));
                head += &format!("  <style>{css}</style>\n");
            }
            Some(icon) if line.contains("rel=\"icon\"") => {
                let icon = BASE64_STANDARD.encode(read(icon)?);
                head +=
                    &format!("  <link rel=\"icon\" href=\"data:image/svg+xml;base64,{icon}\">\n");
            }
            Some(_) => {}
            None if line.contains("<script") || line.contains("name=\"offline\"") => {}
            None if line.contains("Content-Security-Policy") => head += "{{policy}}\n",
            None => head += &format!("{line}\n"),
        }
    }
    let policy = format!(
        "  <meta http-equiv=\"Content-Security-Policy\" content=\"default-src 'none'; \
         script-src '{script_hash}' 'wasm-unsafe-eval'; style-src{hashes}; img-src data:; font-src data:; \
         base-uri 'none'; form-action 'none'; require-trusted-types-for 'script'\">"
    );
    Ok(head.replace("{{policy}}", &policy))
}

/// Returns a style sheet with its fonts embedded as data URLs.
fn embed_fonts(css: &str) -> Result<String> {
    let mut parts = css.split("url(\"fonts/");
    let mut inside = parts.next().unwrap_or_default().to_owned();
    for part in parts {
        let (name, rest) = part.split_once("\")").context("a style sheet has an unclosed url(")?;
        let font = fs::read(root().join("static/fonts").join(name))?;
        let font = BASE64_STANDARD.encode(font);
        inside += &format!("url(\"data:font/woff2;base64,{font}\"){rest}");
    }
    Ok(inside)
}

/// Joins the JavaScript of the module with `boot.js`, which gets its own scope.
fn join_scripts(engine: &str, boot: &str) -> Result<String> {
    let Some((before, after)) = boot.split_once(IMPORT) else {
        bail!("boot.js: expected {IMPORT:?}");
    };
    let script = format!("\n{engine}\n{{\n{before}{EMBEDDED_FILES}\n{after}}}\n");
    let imports = |line: &str| line.starts_with("import ");
    ensure!(!script.lines().any(imports), "the single-file build cannot import other files");
    ensure!(
        !script.contains("</script"),
        "the script contains </script, which would end its element in the single-file build"
    );
    Ok(script)
}
