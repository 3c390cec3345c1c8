//! Guards the output directory of `cargo xtask build`, so that a build deletes only the files of an
//! earlier build.

use crate::workspace::root;
use std::{collections::BTreeSet, fs, path::Path};

use anyhow::{Context, Result, bail};
use walkdir::WalkDir;

use crate::{
    manual,
    page::{APP, MODULE},
};

/// The top-level files that a build generates instead of copying them from `static/`.
const GENERATED: [&str; 2] = ["index.html", "raftglass.html"];

/// The directory in which trunk assembles a build. It stays behind if that build fails or is
/// interrupted.
const TRUNK_STAGE: &str = ".stage";

/// The file that trunk locks during a build, and always leaves behind.
const TRUNK_LOCK: &str = ".trunk-lock";

/// Succeeds if `dir` is missing, is empty, or contains nothing but an earlier build and system
/// files such as `.DS_Store`.
pub(crate) fn check(dir: &Path) -> Result<()> {
    if !dir.exists() {
        return Ok(());
    }
    let shown = dir.display();
    if !dir.is_dir() {
        bail!("{shown}: expected a directory, found a file");
    }
    let build = EarlierBuild::find(dir);
    let manual = manual::files(dir);
    let staged = EarlierBuild::Unlisted { app_dir: APP.to_owned() };
    for entry in WalkDir::new(dir).min_depth(1).sort_by_file_name() {
        let entry = entry.with_context(|| format!("cannot read {shown}"))?;
        let name = entry.relative_path().to_string_lossy().replace('\\', "/");
        let is_dir = entry.file_type().is_dir();
        let is_built = match name.split_once('/') {
            Some((TRUNK_STAGE, rest)) => {
                rest.split('/').next() == Some(manual::DIR) || staged.contains(rest, is_dir)
            }
            _ if is_dir => name == TRUNK_STAGE || build.contains(&name, is_dir),
            _ => name == TRUNK_LOCK || build.contains(&name, is_dir),
        };
        let is_system_file = !is_dir && user_files::is_system_file(entry.file_name());
        let is_inside = |file: &String| file.starts_with(&format!("{name}/"));
        let is_manual = if is_dir { manual.iter().any(is_inside) } else { manual.contains(&name) };
        if !is_built && !is_manual && !is_system_file {
            bail!(
                "{shown} contains {name}, which is not part of an earlier build. A build replaces \
                 the whole directory, so choose a new or empty one. Nothing was changed."
            );
        }
    }
    Ok(())
}

/// Deletes the earlier build in `dir`. Fails without deleting anything if [`check`] fails.
pub(crate) fn clear(dir: &Path) -> Result<()> {
    check(dir)?;
    if !dir.exists() {
        return Ok(());
    }
    // The directory itself stays, because it may be a mount point or a symbolic link.
    for path in user_files::list(dir)? {
        if fs::symlink_metadata(&path)?.is_dir() {
            fs::remove_dir_all(path)?;
        } else {
            fs::remove_file(path)?;
        }
    }
    Ok(())
}

/// The evidence of an earlier build in a directory.
enum EarlierBuild {
    /// A finished build, with the files that its service worker lists.
    Listed(BTreeSet<String>),
    /// A build without that list, because trunk made it or because it was interrupted.
    Unlisted {
        /// The name of the directory that contains the WebAssembly module.
        app_dir: String,
    },
    Missing,
}

impl EarlierBuild {
    fn find(dir: &Path) -> Self {
        let worker = fs::read_to_string(dir.join("sw.js")).unwrap_or_default();
        let listed: BTreeSet<String> = worker.lines().filter_map(listed_file).collect();
        if listed.iter().any(|name| name.contains(MODULE)) {
            return Self::Listed(listed);
        }
        let entries = fs::read_dir(dir).into_iter().flatten().flatten();
        let module = format!("{MODULE}_bg.wasm");
        entries
            .map(|entry| entry.file_name().to_string_lossy().into_owned())
            .find(|name| name.starts_with(APP) && dir.join(name).join(&module).is_file())
            .map_or(Self::Missing, |app_dir| Self::Unlisted { app_dir })
    }

    /// Whether the build wrote the file or directory `name`, a relative path with `/`.
    fn contains(&self, name: &str, is_dir: bool) -> bool {
        let is_generated = !is_dir && GENERATED.contains(&name);
        match self {
            Self::Listed(files) if is_dir => {
                let prefix = format!("{name}/");
                name.rsplit('/').next() == Some("posters")
                    || files.iter().any(|file| file.starts_with(&prefix))
            }
            Self::Listed(files) => {
                files.contains(name) || is_generated || name == "sw.js" || is_poster(name)
            }
            Self::Unlisted { app_dir } => {
                name.split('/').next() == Some(app_dir)
                    || is_generated
                    || (!is_dir && root().join("static").join(name).is_file())
            }
            Self::Missing => false,
        }
    }
}

/// Returns the file name from a line of the service worker's list: `'name': 'sha256-…',`.
fn listed_file(line: &str) -> Option<String> {
    let (name, _hash) = line.trim().strip_prefix('\'')?.split_once("': 'sha256-")?;
    Some(name.to_owned())
}

/// Whether `name` is a poster. The service worker does not list posters.
fn is_poster(name: &str) -> bool {
    name.ends_with(".svg") && name.rsplit('/').nth(1) == Some("posters")
}

#[cfg(test)]
mod tests {
    use std::{env, path::PathBuf, process};

    use super::*;

    const WORKER: &str = "const BUILD = { id: '1', files: {
  'app-01/raftglass-web_bg.wasm': 'sha256-a',
  'index.html': 'sha256-b',
} };";

    const FINISHED: [&str; 5] = [
        "sw.js",
        "index.html",
        "raftglass.html",
        "app-01/raftglass-web_bg.wasm",
        "app-01/posters/07.svg",
    ];

    const FROM_TRUNK: [&str; 7] = [
        ".stage/index.html",
        ".trunk-lock",
        "index.html",
        "logs.html",
        "embed.html",
        "app/raftglass-web_bg.wasm",
        "app/base.css",
    ];

    /// Creates a directory with these files. A name that ends with `/` is an empty directory.
    fn dir_with(test: &str, names: &[&str]) -> Result<PathBuf> {
        let dir = env::temp_dir().join(format!("raftglass-{test}-{}", process::id()));
        fs::create_dir_all(&dir)?;
        for name in names {
            fs::create_dir_all(dir.join(name.rsplit_once('/').map_or("", |(dir, _)| dir)))?;
            if !name.ends_with('/') {
                fs::write(dir.join(name), if *name == "sw.js" { WORKER } else { "" })?;
            }
        }
        Ok(dir)
    }

    #[test]
    fn an_empty_directory_or_an_earlier_build_is_cleared() -> Result<()> {
        for names in [&[][..], &[".stage/", ".trunk-lock"], &FINISHED, &FROM_TRUNK] {
            let dir = dir_with("cleared", names)?;
            clear(&dir.join("missing"))?;
            clear(&dir)?;
            assert_eq!(fs::read_dir(&dir)?.count(), 0, "{names:?}");
            fs::remove_dir(dir)?;
        }
        Ok(())
    }

    #[test]
    fn system_files_do_not_prevent_a_build() -> Result<()> {
        let system_files = [".DS_Store", "desktop.ini", "app-01/posters/Thumbs.db", "._sw.js"];
        let dir = dir_with("system-files", &[&FINISHED[..], &system_files].concat())?;
        clear(&dir)?;
        assert_eq!(user_files::list(&dir)?, Vec::<PathBuf>::new());
        Ok(fs::remove_dir_all(dir)?)
    }

    #[test]
    fn a_directory_with_any_other_file_is_rejected_and_unchanged() -> Result<()> {
        for (build, other) in [
            (&[][..], "notes.txt"),
            (&[], ".git/"),
            (&[], "index.html"),
            (&[], "app/main.js"),
            (&FINISHED, ".git/HEAD"),
            (&FINISHED, "CNAME"),
            (&FINISHED, "app-01/mine.raft"),
            (&FINISHED, "app-01/posters/notes.txt"),
            (&[], ".stage/notes.txt"),
            (&FROM_TRUNK, "my-lesson/en.md"),
        ] {
            let names = [build, &[other]].concat();
            let dir = dir_with("rejected", &names)?;
            let error = clear(&dir).expect_err(other).to_string();
            let top = other.split('/').next().unwrap_or(other);
            assert!(error.contains(&format!("contains {top}")), "{error}");
            for name in names {
                assert!(dir.join(name).exists(), "{name} was deleted");
            }
            fs::remove_dir_all(dir)?;
        }
        Ok(())
    }

    #[test]
    fn the_checkout_and_a_plain_file_are_rejected() {
        assert!(check(&root()).is_err());
        assert!(check(&root().join("Cargo.toml")).is_err());
    }
}
