//! Converts the scripts in links and saved runs of earlier releases, so that they replay exactly.

use super::header::Header;
use cluster::SimulatorVersion;

/// Returns the argument of `cluster` that selects a version of the simulator, with a leading space.
/// The current version needs none.
pub(super) fn argument(version: SimulatorVersion) -> String {
    if version == SimulatorVersion::default() {
        return String::new();
    }
    format!(" simulator={}", version as u64)
}

/// Returns a scenario whose `cluster` command selects a version of the simulator, unless that line
/// already names one. Any other kind of script is returned unchanged.
pub fn pin_to_version(source: &str, version: SimulatorVersion) -> String {
    let mut pinned = source.to_owned();
    let header = Header::read(source).filter(|header| !header.has("simulator"));
    if let Some(offset) = header.and_then(|header| header.end_of_name(source)) {
        pinned.insert_str(offset, &argument(version));
    }
    pinned
}

/// Returns a script without the argument that [`pin_to_version`] has added, as its author wrote it.
pub fn unpin(source: &str) -> String {
    let Some(offset) = Header::read(source).and_then(|header| header.end_of_name(source)) else {
        return source.to_owned();
    };
    let (start, rest) = source.split_at(offset);
    let mut versions = (1..).map_while(SimulatorVersion::from_number);
    let unpinned = versions.find_map(|version| rest.strip_prefix(&argument(version)));
    [start, unpinned.unwrap_or(rest)].concat()
}
