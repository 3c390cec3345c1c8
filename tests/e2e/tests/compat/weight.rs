//! The download size of a first visit.

use std::process::Command;

use e2e::{Page, Result, Site, Size, dist_dir};

use crate::report_skipped;

/// The maximum size of a first visit with gzip, in bytes.
const LIMIT: u64 = 1_300_000;

/// A Node.js script that compresses files with gzip and prints their total size.
const COMPRESS: &str = "
  const { readFileSync } = require('node:fs');
  const { gzipSync } = require('node:zlib');
  console.log(process.argv.slice(1).reduce((sum, file) => sum + gzipSync(readFileSync(file)).length, 0));";

/// A script that returns the files that the page has requested so far.
const REQUESTED_FILES: &str = "return [performance.getEntriesByType('navigation')[0], ...performance.getEntriesByType('resource')]
  .map(({ name }) => new URL(name).pathname.slice(1) || 'index.html')";

#[tokio::test]
async fn first_visits_stay_below_their_size_limit() -> Result {
    let site = Site::dist("/").await?;
    for query in [
        "",
        "?lesson=07",
        "?scenario=figure-7",
        "embed.html?lesson=07",
        "?locale=zh",
        // The longest lesson, in the language with the larger texts.
        "embed.html?lesson=exam-heart&locale=zh",
    ] {
        let page = Page::open(Size::DESKTOP).await?;
        page.visit(&site.url(query)).await?;
        let files: Vec<String> = page.read(REQUESTED_FILES).await?;
        page.close().await?;
        assert!(
            files.iter().any(|name| name.ends_with(".wasm")),
            "{query}: {files:?}"
        );
        let paths = files.iter().map(|name| dist_dir().join(name));
        let paths = paths.filter(|file| file.is_file());
        let Ok(compressed) = Command::new("node")
            .args(["-e", COMPRESS])
            .args(paths)
            .output()
        else {
            report_skipped("the download size: install Node.js");
            return Ok(());
        };
        let compressed = String::from_utf8_lossy(&compressed.stdout);
        let size: u64 = compressed.trim().parse().expect("node prints a number");
        println!("{query:?}: {size} bytes");
        assert!(
            size <= LIMIT,
            "{query:?} costs {size} bytes, at most {LIMIT}"
        );
    }
    Ok(())
}
