//! Reads the examples of the source's branches, and the scripts that they play.

use std::{collections::BTreeMap, fs, io, path::Path};

/// The directory with the generated table and the scripts.
pub const DIRECTORY: &str = "sim/branches";
/// The table in that directory. Each row has a branch's key, its example or the reason for having
/// none, and its code, separated by tabs.
pub const TABLE: &str = "examples.tsv";

/// Returns the rows of the table without their code, and each script with the key `script NAME`.
pub fn collect(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let table = fs::read_to_string(root.join(DIRECTORY).join(TABLE))?;
    let mut items = BTreeMap::new();
    for row in table.lines() {
        let mut cells = row.split('\t').map(str::to_owned);
        items.extend(cells.next().zip(cells.next()));
    }
    items.extend(scripts(root)?.into_iter().map(|(name, text)| (format!("script {name}"), text)));
    Ok(items)
}

/// Returns the text of each script by its name.
pub fn scripts(root: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut scripts = BTreeMap::new();
    for path in user_files::list(root.join(DIRECTORY))? {
        if path.extension().is_some_and(|it| it == "raft") {
            let name = path.file_stem().unwrap_or_default().to_string_lossy().into_owned();
            scripts.insert(name, fs::read_to_string(&path)?);
        }
    }
    Ok(scripts)
}
