//! Tests the built web app in other browsers and in sites made by generators.
//! `cargo xtask test --all` installs their tools and runs these tests. A missing tool fails its
//! test.

mod browsers;
mod generators;
mod package;
