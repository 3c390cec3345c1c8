//! Collects the licence texts and notices that every distributed copy of Raftglass must include.

use crate::workspace::root;
use std::{
    collections::BTreeSet,
    fs,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, bail};
use serde_json::Value;

use crate::{
    page::{LOGS, MODULE, PUZZLE, TARGET},
    process::{cargo, output},
};

/// The names of the licence files. They end in `.txt` so that web servers send them as text.
pub(crate) const FILES: [&str; 3] = ["LICENSE.txt", "NOTICE.txt", "THIRD-PARTY-LICENSES.txt"];

/// A file in a crate's root directory is a licence or a notice if its name starts like this.
const PREFIXES: [&str; 6] = ["LICENSE", "LICENCE", "UNLICENSE", "COPYING", "COPYRIGHT", "NOTICE"];

const FONT_LICENSE: &str = "static/fonts/OFL.txt";

/// Cargo's name for the target that it runs on.
const HOST: &str = "host-tuple";

const INTRODUCTION: &str = "\
Raftglass contains the following third-party software. The crates are unchanged, and the source of
each is available at the URL after its name. The Apache License 2.0 is in LICENSE.txt and is not
repeated here. A crate without a text of its own is used under that licence.
";

/// The product whose dependencies are listed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Product {
    /// The web app.
    Site,
    /// The CLI for this system, which also contains the web app.
    Cli,
}

/// The contents of [`FILES`].
pub(crate) struct Licenses([String; 3]);

impl Licenses {
    /// Reads the licences of Raftglass and of everything that is linked into `product`.
    pub(crate) fn collect(product: Product) -> Result<Self> {
        let own = |name: &str| read(&root().join(name));
        let notice = format!("{}\n{}", own("NOTICE")?, own("raft-core/NOTICE")?);
        let fonts = section("The fonts Inter and JetBrains Mono\n", &own(FONT_LICENSE)?);
        let others = format!("{INTRODUCTION}{fonts}{}", crate_sections(product)?);
        Ok(Self([own("LICENSE")?, notice, others]))
    }

    /// Writes [`FILES`] into `dir`, which is created if it is missing.
    pub(crate) fn write(&self, dir: &Path) -> Result<()> {
        let failure = || format!("cannot write the licences to {}", dir.display());
        fs::create_dir_all(dir).with_context(failure)?;
        for (name, text) in FILES.iter().zip(&self.0) {
            fs::write(dir.join(name), text).with_context(failure)?;
        }
        Ok(())
    }
}

fn read(file: &Path) -> Result<String> {
    let bytes = fs::read(file).with_context(|| format!("cannot read {}", file.display()))?;
    Ok(String::from_utf8_lossy(&bytes).replace("\r\n", "\n"))
}

fn section(heading: &str, text: &str) -> String {
    format!("\n{}\n{heading}\n{text}\n", "=".repeat(80))
}

/// Returns one section for each distinct licence text, headed by the crates that have it.
fn crate_sections(product: Product) -> Result<String> {
    let mut linked = linked_crates(&[MODULE, LOGS, PUZZLE], TARGET)?;
    if product == Product::Cli {
        linked.extend(linked_crates(&["raftglass"], HOST)?);
    }
    let mut metadata = cargo();
    metadata.args(["metadata", "--format-version=1"]);
    metadata.args(["--filter-platform", TARGET, "--filter-platform", HOST]);
    let metadata: Value = serde_json::from_str(&output(&mut metadata)?)?;
    let packages = metadata["packages"].as_array();
    let packages = packages.context("cargo metadata lists no packages")?;
    let mut sections: Vec<(String, String)> = Vec::new();
    for (name, version) in &linked {
        let package = packages
            .iter()
            .find(|package| package["name"] == **name && package["version"] == **version)
            .with_context(|| format!("cargo metadata does not list {name} {version}"))?;
        // The crates of this workspace have no source.
        if package["source"].is_null() {
            continue;
        }
        let field = |name: &str| package[name].as_str().unwrap_or_default();
        let license = field("license");
        let dir = PathBuf::from(field("manifest_path")).with_file_name("");
        let text = license_text(&dir, license)?;
        let line =
            format!("{name} {version} ({license}), https://crates.io/crates/{name}/{version}\n");
        match sections.iter_mut().find(|(_, other)| *other == text) {
            Some((heading, _)) => *heading += &line,
            None => sections.push((line, text)),
        }
    }
    let sections = sections.iter();
    Ok(sections.map(|(names, text)| section(names, text)).collect())
}

/// Returns the name and version of each crate that is linked into `packages` on `target`.
/// `cargo metadata` cannot tell, because it unifies the features of the whole workspace.
fn linked_crates(packages: &[&str], target: &str) -> Result<BTreeSet<(String, String)>> {
    let mut tree = cargo();
    tree.args(["tree", "--edges=normal,no-proc-macro", "--prefix=none"]);
    tree.args(["--color=never", "--target", target]);
    tree.args(packages.iter().map(|name| format!("--package={name}")));
    let parse = |line: &str| {
        let (name, rest) = line.split_once(" v")?;
        Some((name.to_owned(), rest.split(' ').next()?.to_owned()))
    };
    Ok(output(&mut tree)?.lines().filter_map(parse).collect())
}

/// Returns the licence files of the crate in `dir`, without copies of the Apache License. Fails if
/// the crate's `license` expression requires a text that the crate does not have.
fn license_text(dir: &Path, license: &str) -> Result<String> {
    let mut names = BTreeSet::new();
    for entry in fs::read_dir(dir)? {
        names.insert(entry?.file_name().to_string_lossy().into_owned());
    }
    let mut texts = Vec::new();
    for name in names {
        let (file, name) = (dir.join(&name), name.to_uppercase());
        let is_license = PREFIXES.iter().any(|prefix| name.starts_with(prefix));
        if is_license && !name.contains("APACHE") && file.is_file() {
            texts.push(read(&file)?.trim().to_owned());
        }
    }
    let mut choices = license.split(" OR ").flat_map(|part| part.split('/'));
    let allows_apache = !license.contains(" AND ") && choices.any(|id| id.trim() == "Apache-2.0");
    if !texts.is_empty() || allows_apache {
        return Ok(texts.join("\n\n"));
    }
    // Some crates have their licence in the first comment of their source.
    let source = read(&dir.join("src/lib.rs")).unwrap_or_default();
    match source.split_once("*/") {
        Some((header, _)) if header.contains("Permission is hereby granted") => {
            Ok(format!("{header}*/"))
        }
        _ => bail!(
            "{}: expected the text of the licence {license:?}, found none. Raftglass cannot be \
             distributed with this crate until the text is available.",
            dir.display()
        ),
    }
}

#[cfg(test)]
mod tests {
    use std::{env, process};

    use super::*;

    #[test]
    fn each_product_has_the_licences_of_what_it_contains() -> Result<()> {
        let Licenses([license, notice, site]) = Licenses::collect(Product::Site)?;
        assert!(license.contains("TERMS AND CONDITIONS FOR USE"));
        assert!(notice.contains(&read(&root().join("raft-core/NOTICE"))?));
        let Licenses([_, _, cli]) = Licenses::collect(Product::Cli)?;
        for expected in [
            "SIL OPEN FONT LICENSE",
            "Mozilla Public License Version 2.0",
            "https://crates.io/crates/imbl/",
            "Copyright (c) Project Nayuki",
            "\nyew ",
            "\nflate2 ",
        ] {
            assert!(site.contains(expected), "{expected}");
            assert!(cli.contains(expected), "{expected}");
        }
        assert!(cli.contains("\nclap ") && !site.contains("\nclap "));
        assert!(!cli.contains("\naxum "), "only tests use it");
        Ok(())
    }

    #[test]
    fn a_crate_without_a_text_must_allow_the_apache_license() -> Result<()> {
        let dir = env::temp_dir().join(format!("raftglass-licenses-{}", process::id()));
        fs::create_dir_all(&dir)?;
        for license in ["Apache-2.0", "MIT OR Apache-2.0", "Apache-2.0 / MIT"] {
            assert_eq!(license_text(&dir, license)?, "");
        }
        for license in ["", "MIT", "ISC AND MIT OR Apache-2.0"] {
            assert!(license_text(&dir, license).is_err(), "{license}");
        }
        fs::write(dir.join("license-mit"), "Copyright Ada\r\n")?;
        assert_eq!(license_text(&dir, "MIT")?, "Copyright Ada");
        Ok(fs::remove_dir_all(dir)?)
    }
}
