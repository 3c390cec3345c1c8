//! What the site is built from, for xtask, the CLI's build script and tests.
//!
//! It has no external dependencies, so that it delays no build.

pub mod anchors;
pub mod branch_examples;
pub mod etcd_names;
pub mod library_texts;
pub mod named_texts;
pub mod traced_functions;

/// The files and directories that the site is built from, relative to the repository root.
pub const PATHS: &[&str] = &[
    "Cargo.toml",
    "index.html",
    "static",
    "lessons",
    "challenges",
    "docs",
    "CHANGELOG.md",
    "GLOSSARY.md",
    "examples/README.md",
    "examples/lms",
    "examples/plain-html",
    "hosting/nginx.conf",
    "raft-core/Cargo.toml",
    "raft-core/src",
    "raft-core/traced",
    "sim",
    "explain",
    "draw",
    "teach",
    "text",
    "web",
    "etcd-tools/etcd-archive/Cargo.toml",
    "etcd-tools/etcd-archive/src",
    "etcd-tools/etcd-logs/Cargo.toml",
    "etcd-tools/etcd-logs/src",
    "etcd-tools/etcd-wal/Cargo.toml",
    "etcd-tools/etcd-wal/src",
    "etcd-tools/logs-page",
    "hosting/site-sources",
    "hosting/user-files",
];

/// The site's Content-Security-Policy.
pub const CSP: &str = include_str!("../csp.txt").trim_ascii();
