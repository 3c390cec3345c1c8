//! Checks the one layer of this crate that the compiler does not enforce.
use std::fs;
use walkdir::WalkDir;

#[test]
fn components_do_not_use_the_simulator() {
    let files = WalkDir::new(concat!(env!("CARGO_MANIFEST_DIR"), "/src/components"));
    for file in files {
        let file = file.expect("the directory is readable");
        if file.file_type().is_dir() || file.file_name().to_string_lossy().contains("tests") {
            continue;
        }
        let code = fs::read_to_string(file.path()).expect("the file is readable");
        for library in ["cluster", "course", "script", "timeline", "trace"] {
            let import = format!("use {library}::");
            assert!(!code.contains(&import), "{}", file.path().display());
        }
    }
}
