//! Checks the layers of this crate, which the compiler does not enforce.
use crate::test_support::{impl_type, sources};
use std::path::{Path, PathBuf};

/// The parts of the store. Each uses only those before it, and there is no exception.
const PARTS: [&str; 9] =
    ["base", "run", "inspector", "study", "lectures", "screen", "storage", "effect", "reducer"];

fn src() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("src")
}

/// Returns the path below `store/` and the code of each file of a part, without tests and comments.
fn files(part: &str) -> Vec<(PathBuf, String)> {
    let store = src().join("store");
    let folder = Some(store.join(part)).filter(|it| it.is_dir());
    let roots = [Some(store.join(part).with_extension("rs")), folder];
    let code = |(path, text): (PathBuf, String)| {
        let lines = text.lines().take_while(|line| *line != "mod tests {");
        let code = Vec::from_iter(lines.filter(|line| !line.trim_start().starts_with("//")));
        (path.strip_prefix(&store).expect("the file is in the store").to_owned(), code.join("\n"))
    };
    roots.iter().flatten().flat_map(|root| sources(root)).map(code).collect()
}

/// Returns the forbidden paths, such as `store::study`, that occur in `code`. The file belongs to
/// `PARTS[index]`.
fn violations(index: usize, path: &Path, code: &str) -> Vec<String> {
    let mut forbidden = Vec::from_iter(PARTS[index + 1..].iter().map(|it| format!("store::{it}")));
    if index + 1 < PARTS.len() {
        forbidden.push("store::Store".to_owned());
        // A grouped import or a chain of `super::` could reach a later part without spelling
        // `store::<part>`.
        forbidden.push("store::{".to_owned());
        forbidden.push("super::".repeat(path.components().count()));
    }
    forbidden.retain(|text| code.contains(text));
    forbidden
}

#[test]
fn each_part_of_the_store_uses_only_those_before_it() {
    for (index, part) in PARTS.into_iter().enumerate() {
        for (path, code) in files(part) {
            assert_eq!(violations(index, &path, &code), [""; 0], "{}", path.display());
        }
    }
}

#[test]
fn a_use_of_a_later_part_is_found_however_it_is_written() {
    for (path, code) in [
        ("run/player.rs", "use crate::store::study::StudyState;"),
        ("run/player.rs", "use crate::store::{base, study};"),
        ("run/player.rs", "fn check(store: &crate::store::Store) {}"),
        ("run/player.rs", "use super::super::study;"),
        ("run.rs", "use super::StudyState;"),
    ] {
        assert!(!violations(1, Path::new(path), code).is_empty(), "{code}");
    }
}

#[test]
fn every_file_of_the_store_belongs_to_a_part() {
    for path in user_files::list(src().join("store")).expect("the directory is readable") {
        let name = path.file_stem().and_then(|it| it.to_str()).expect("the name is text");
        assert!(PARTS.contains(&name) || ["fixture", "tests"].contains(&name), "{name}");
    }
}

#[test]
fn a_type_has_its_methods_in_the_part_that_defines_it() {
    for part in PARTS {
        let code = String::from_iter(files(part).into_iter().map(|(_, code)| code + "\n"));
        let words = Vec::from_iter(code.split(|it: char| !it.is_alphanumeric()));
        for name in code.lines().filter(|line| line.starts_with("impl")).filter_map(impl_type) {
            let is_defined =
                words.windows(2).any(|it| matches!(it, ["struct" | "enum", it] if *it == name));
            assert!(is_defined || (part, name) == ("reducer", "Store"), "{part} extends {name}");
        }
    }
}

#[test]
fn the_table_of_modes_knows_nothing_of_the_store() {
    for (path, code) in
        [src().join("mode.rs"), src().join("mode")].iter().flat_map(|it| sources(it))
    {
        assert!(!code.contains("crate::store"), "{}", path.display());
    }
}

#[test]
fn the_store_uses_neither_assets_nor_keyboard_nor_view_models() {
    for below in ["action.rs", "store.rs", "store"] {
        for (path, code) in sources(&src().join(below)) {
            for above in ["crate::assets", "crate::keyboard", "crate::view_model"] {
                assert!(!code.contains(above), "{}: {above}", path.display());
            }
        }
    }
}
