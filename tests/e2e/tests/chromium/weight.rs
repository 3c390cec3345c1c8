//! The download size of a first visit.

use std::{collections::BTreeMap, fs, io::Write};

use e2e::{Page, Result, Site, Size, app_dir_name, dist_dir, workspace};
use flate2::{Compression, write::GzEncoder};

/// The maximum size of a first visit with gzip, in bytes.
const LIMIT: usize = 1_988_000;

/// A script that returns the files that the page has requested so far.
const REQUESTED_FILES: &str = "return [performance.getEntriesByType('navigation')[0], ...performance.getEntriesByType('resource')]
  .map(({ name }) => new URL(name).pathname.slice(1) || 'index.html')";

/// Returns the size of a file of the site, compressed with gzip at the default level.
fn gzip_size(name: &str) -> usize {
    let content = fs::read(dist_dir().join(name));
    let content = content.unwrap_or_else(|error| panic!("cannot measure {name}: {error}"));
    let mut encoder = GzEncoder::new(Vec::new(), Compression::default());
    encoder.write_all(&content).expect("a Vec accepts all bytes");
    encoder.finish().expect("a Vec accepts all bytes").len()
}

#[tokio::test]
async fn first_visits_stay_below_their_size_limit() -> Result {
    let site = Site::dist("/").await?;
    let (mut sizes, mut largest) = (BTreeMap::new(), (0, ""));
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
        assert!(files.iter().any(|name| name.ends_with(".wasm")), "{query}: {files:?}");
        let size_of = |name: String| *sizes.entry(name).or_insert_with_key(|name| gzip_size(name));
        let size: usize = files.into_iter().map(size_of).sum();
        println!("{query:?}: {size} bytes");
        largest = largest.max((size, query));
    }
    let (size, query) = largest;
    assert!(size <= LIMIT, "{query:?} costs {size} bytes, at most {LIMIT}");
    Ok(())
}

#[test]
fn the_module_has_neither_the_keys_of_the_texts_nor_the_titles_of_the_lessons() {
    let module = fs::read(dist_dir().join(app_dir_name()).join("raftglass-web_bg.wasm")).unwrap();
    let module = String::from_utf8_lossy(&module);
    let lesson = fs::read_to_string(workspace().join("lessons/07-when-logs-disagree/zh.md"));
    let lesson = lesson.unwrap();
    let title = lesson.lines().find_map(|line| line.strip_prefix("# ")).unwrap();
    assert!(module.contains("07-when-logs-disagree"));
    for data in ["setting_help.async_writes", title] {
        assert!(!module.contains(data), "{data}");
    }
}
