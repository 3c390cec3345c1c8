//! Scripts with a moment at which a picture or a sentence could easily be false.

macro_rules! scripts {
    ($($name:literal)*) => {
        [$(($name, include_str!(concat!("../misleading/", $name, ".raft")))),*]
    };
}

/// Each script with its name.
pub const SCRIPTS: [(&str, &str); 11] = scripts! {
    "applied-before-advance"
    "crash-before-fsync"
    "figure-8-count"
    "folded-hint"
    "forwarded-proposal"
    "long-stale-tail"
    "lost-after-a-rejection"
    "lost-entries-in-a-fold"
    "third-copy"
    "timeout-now"
    "truncation-undone"
};

/// Returns the script with this name. Panics if there is none.
pub fn source(name: &str) -> &'static str {
    let script = SCRIPTS.iter().find(|(own, _)| *own == name);
    script.unwrap_or_else(|| panic!("no script is named {name}")).1
}
