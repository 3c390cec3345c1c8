//! Checks that the puzzle and exercise links of earlier releases still open the same logs.
use crate::state::State;
use std::fs;
use std::path::Path;

/// Opens a link and formats its logs as in `1,1,2/1,1/1`.
fn logs_of(url: &str) -> String {
    let state = State::open(&url[url.find('#').expect("the link has a fragment")..]);
    let logs = state.puzzle().nodes.iter().map(|node| {
        let terms: Vec<_> = node.log.iter().map(ToString::to_string).collect();
        terms.join(",")
    });
    logs.collect::<Vec<_>>().join("/")
}

#[test]
fn links_of_earlier_releases_open_the_same_logs() {
    let releases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/released");
    let releases = fs::read_dir(releases)
        .expect("the directory exists")
        .flatten();
    let files =
        releases.filter_map(|release| fs::read_to_string(release.path().join("puzzles.txt")).ok());
    let lines: String = files.collect();
    assert!(!lines.is_empty(), "no release has puzzle links");
    for line in lines.lines() {
        let (url, expected) = line.split_once(' ').expect("a link and its logs");
        assert_eq!(logs_of(url), expected, "{url}");
    }
}
