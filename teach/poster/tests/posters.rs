//! Tests the `posters` binary.

use std::{fs, path::Path, process::Command};

#[test]
#[ignore = "takes long: cargo xtask test"]
fn small_posters_are_written_for_lessons_challenges_and_scenarios() {
    let directory = Path::new(env!("CARGO_TARGET_TMPDIR")).join("posters");
    let _ = fs::remove_dir_all(&directory);
    let status = Command::new(env!("CARGO_BIN_EXE_posters")).arg(&directory).status();
    assert!(status.expect("the binary should start").success());
    let poster = |name: &str| {
        let file = directory.join(format!("{name}.svg"));
        fs::read_to_string(file).unwrap_or_else(|_| panic!("{name} has a poster"))
    };
    assert_eq!(poster("07"), poster("07-when-logs-disagree"));
    assert!(poster("07").contains(">n3</text>"));
    assert!(poster("08").contains(">n5</text>"));
    assert!(poster("01-two-leaders").contains(">n3</text>"));
    assert!(poster("first-light").contains("is-leader"));
    assert!(poster("without-quorum-size").contains(">n2</text>"));
    // The first card of lesson 1 hides the commit index, and lesson 5 has the etcd view.
    assert!(!poster("01").contains("commit") && poster("first-light").contains(">commitIndex "));
    assert!(poster("05").contains(">committed "));
    // A visit loads a poster first, so its compressed download must stay small.
    for file in fs::read_dir(&directory).expect("the directory should exist").flatten() {
        let poster = fs::read(file.path()).expect("the poster should be readable");
        let size = miniz_oxide::deflate::compress_to_vec(&poster, 6).len();
        assert!(size < 4_000, "{:?} has {size} bytes", file.file_name());
    }
}
