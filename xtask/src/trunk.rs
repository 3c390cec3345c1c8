//! The hook that builds the site for `trunk serve` and `trunk build`. See `Trunk.toml`.

use std::{env, fs, path::PathBuf};

use anyhow::{Context, Result};

use crate::{
    dist,
    page::{self, Profile},
    process::Binaries,
};

/// Replaces the placeholder in trunk's staging directory with the site. `trunk build --release`
/// gets the same files as `cargo xtask build`.
pub(crate) fn run_hook() -> Result<()> {
    let dir = env::var_os("TRUNK_STAGING_DIR")
        .map(PathBuf::from)
        .context("TRUNK_STAGING_DIR is not set: run `trunk serve` or `trunk build` instead")?;
    let profile = match env::var("TRUNK_PROFILE").as_deref() {
        Ok("release") => Profile::Page,
        _ => Profile::Serve,
    };
    let placeholder = dir.join("index.html");
    let html = fs::read_to_string(&placeholder)?;
    fs::remove_file(placeholder)?;
    println!("cargo xtask compiles the Rust code for trunk. The first build takes a few minutes.");
    match (profile, reload_script(&html)) {
        (Profile::Page, None) => dist::build(Some(dir), Binaries::BuildOnDemand).map(drop),
        // A published build cannot reload: its policy forbids trunk's inline script, and its
        // service worker would keep serving the previous build.
        (_, script) => {
            page::ensure_target()?;
            page::build_unpublished(profile, &dir, script.unwrap_or_default())
        }
    }
}

/// Returns the script element that `trunk serve` adds to the placeholder to reload the page.
fn reload_script(html: &str) -> Option<&str> {
    html.get(html.find("<script")?..html.rfind("</body>")?)
}

#[cfg(test)]
mod tests {
    use super::*;

    const PLACEHOLDER: &str = include_str!("../trunk/index.html");

    #[test]
    fn only_a_served_placeholder_has_a_reload_script() {
        assert_eq!(reload_script(PLACEHOLDER), None);
        let script = "<script>new Client(url).start()</script>";
        let served = PLACEHOLDER.replace("</body>", &format!("{script}</body>"));
        assert_eq!(reload_script(&served), Some(script));
    }

    #[test]
    fn trunk_watches_the_same_sources_as_xtask_serve() {
        let config = include_str!("../../Trunk.toml");
        let (_, rest) = config.split_once("watch = [").expect("a watch list");
        let (list, _) = rest.split_once(']').expect("the list ends");
        let watched: Vec<&str> = list.split('"').skip(1).step_by(2).collect();
        assert_eq!(watched, site_sources::PATHS);
        for path in watched {
            assert!(crate::workspace::root().join(path).exists(), "{path}");
        }
    }
}
