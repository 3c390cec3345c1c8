//! Tests the `posters` binary.

use std::{fs, path::Path, process::Command};

#[test]
fn every_lesson_challenge_and_scenario_has_a_poster() {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join("posters");
    let _ = fs::remove_dir_all(&folder);
    let program = Command::new(env!("CARGO_BIN_EXE_posters"))
        .arg(&folder)
        .status();
    assert!(program.expect("it starts").success());
    let poster = |name: &str| {
        let file = folder.join(format!("{name}.svg"));
        fs::read_to_string(file).unwrap_or_else(|_| panic!("{name} has a poster"))
    };
    assert_eq!(poster("07"), poster("07-when-logs-disagree"));
    assert!(poster("07").contains(">n7</text>"));
    assert!(poster("01-two-leaders").contains(">n3</text>"));
    assert!(poster("first-light").contains(r#"class="leader"#));
    // A visit loads a poster first, so posters must stay small.
    for file in fs::read_dir(&folder).expect("it exists").flatten() {
        let size = file.metadata().expect("it is a file").len();
        assert!(size < 24_000, "{:?} has {size} bytes", file.file_name());
    }
}
