//! The parts of the crate depend on each other in one direction.
use std::path::Path;

/// Returns whether the module `part`, or one of its submodules, contains `text`.
fn has(part: &str, text: &str) -> bool {
    fn contains(path: &Path, text: &str) -> bool {
        match std::fs::read_dir(path) {
            Ok(entries) => entries.flatten().any(|entry| contains(&entry.path(), text)),
            Err(_) => std::fs::read_to_string(path).is_ok_and(|source| source.contains(text)),
        }
    }
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(part);
    let file = directory.with_extension("rs");
    assert!(file.exists(), "{part} is no module");
    [file, directory].iter().any(|it| contains(it, text))
}

#[test]
fn each_part_of_a_diagram_uses_only_those_before_it() {
    let parts = ["content", "layout", "marks"];
    for diagram in ["logs", "backoff", "network"] {
        assert!(has(&format!("{diagram}/marks"), "layout::"), "{diagram}");
        for (at, part) in parts.into_iter().enumerate() {
            for later in &parts[at + 1..] {
                assert!(
                    !has(&format!("{diagram}/{part}"), &format!("{later}::")),
                    "{diagram}/{part} uses {later}"
                );
            }
        }
    }
}

#[test]
fn the_input_and_the_shared_content_know_no_diagram() {
    for part in ["request", "context", "demand", "content"] {
        for diagram in ["logs", "storage", "backoff", "network"] {
            assert!(!has(part, &format!("crate::{diagram}::")), "{part} uses {diagram}");
        }
    }
}
