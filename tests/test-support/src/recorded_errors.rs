//! Snapshot testing for files that list invalid inputs, each followed by its errors.
use expect_test::ExpectFile;
use std::fmt::Display;

/// The prefix of each line that holds an error.
const ERROR_PREFIX: &str = "=> ";

/// Asserts that `errors` returns the recorded errors for each block of `file`. Blocks are separated
/// by blank lines. Run with `UPDATE_EXPECT=1` to record the errors again.
pub fn check<E: Display>(file: &ExpectFile, errors: impl Fn(&str) -> Vec<E>) {
    let with_errors = |block: &str| {
        let text = block.lines().take_while(|line| !line.starts_with(ERROR_PREFIX));
        let text: String = text.map(|line| format!("{line}\n")).collect();
        let errors = errors(&text).into_iter();
        let errors: String = errors.map(|error| format!("{ERROR_PREFIX}{error}\n")).collect();
        text + &errors
    };
    let blocks: Vec<String> = file.data().split("\n\n").map(with_errors).collect();
    file.assert_eq(&blocks.join("\n"));
}
