//! The download size of a first visit.

use std::process::Command;

use e2e::{Page, Result, Site, Size, dist_dir};

use crate::report_skipped;

/// Maximum size of a first visit, bytes.
const LIMIT: u64 = 750_000;

/// Compresses files with Brotli, and prints the sum of their sizes.
const PACK: &str = "
  const { readFileSync } = require('node:fs');
  const { brotliCompressSync } = require('node:zlib');
  console.log(process.argv.slice(1).reduce((sum, file) => sum + brotliCompressSync(readFileSync(file)).length, 0));";

/// The files that the page has requested so far.
const FETCHED: &str = "return [performance.getEntriesByType('navigation')[0], ...performance.getEntriesByType('resource')]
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
    ] {
        let page = Page::open(Size::DESKTOP).await?;
        page.visit(&site.url(query)).await?;
        let files: Vec<String> = page.read(FETCHED).await?;
        page.close().await?;
        assert!(
            files.iter().any(|name| name.ends_with(".wasm")),
            "{query}: {files:?}"
        );
        let paths = files.iter().map(|name| dist_dir().join(name));
        let paths = paths.filter(|file| file.is_file());
        let Ok(packed) = Command::new("node").args(["-e", PACK]).args(paths).output() else {
            report_skipped("the weight of the page: no node");
            return Ok(());
        };
        let packed = String::from_utf8_lossy(&packed.stdout);
        let size: u64 = packed.trim().parse().expect("node prints a number");
        println!("{query:?}: {size} bytes");
        assert!(
            size <= LIMIT,
            "{query:?} costs {size} bytes, at most {LIMIT}"
        );
    }
    Ok(())
}
