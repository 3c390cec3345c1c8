//! The three parts of the crate depend on each other in one direction.
use std::path::Path;

/// Returns whether the module `part`, or one of its submodules, refers to the module `other`.
fn uses(part: &str, other: &str) -> bool {
    fn has(path: &Path, text: &str) -> bool {
        match std::fs::read_dir(path) {
            Ok(entries) => entries.flatten().any(|entry| has(&entry.path(), text)),
            Err(_) => std::fs::read_to_string(path).is_ok_and(|source| source.contains(text)),
        }
    }
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("src").join(part);
    [directory.with_extension("rs"), directory].iter().any(|it| has(it, &format!("{other}::")))
}

#[test]
fn each_part_uses_only_those_before_it() {
    let parts = ["content", "layout", "marks"];
    for (at, part) in parts.into_iter().enumerate() {
        for (other_at, other) in parts.into_iter().enumerate().filter(|(it, _)| *it != at) {
            assert_eq!(uses(part, other), other_at < at, "{part} uses {other}");
        }
    }
}
