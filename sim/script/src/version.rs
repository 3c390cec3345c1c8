//! Converts the scripts in links and saved runs of earlier releases, so that they replay exactly.

use cluster::SimulatorVersion;

const CLUSTER: &str = "cluster";

/// Returns the argument of `cluster` that selects a version of the simulator, with a leading space.
/// The current version needs none.
pub(super) fn argument(version: SimulatorVersion) -> String {
    if version == SimulatorVersion::default() {
        return String::new();
    }
    format!(" simulator={}", version as u64)
}

/// Works like [`pin_to_version`] for version 1.
pub fn pin_to_v1(source: &str) -> String {
    pin_to_version(source, SimulatorVersion::V1)
}

/// Returns a scenario whose `cluster` command selects a version of the simulator, unless that line
/// already names one. Any other kind of script is returned unchanged.
pub fn pin_to_version(source: &str, version: SimulatorVersion) -> String {
    let mut pinned = source.to_owned();
    let mut end = 0;
    for line in source.split_inclusive('\n') {
        end += line.len();
        if let Some(arguments) = line.trim_start().strip_prefix(CLUSTER) {
            if crate::is_scenario(source) && !arguments.contains(" simulator=") {
                pinned.insert_str(end - arguments.len(), &argument(version));
            }
            break;
        }
    }
    pinned
}

/// Returns a script without the argument that [`pin_to_version`] has added, as its author wrote it.
#[doc(hidden)]
pub fn unpin(source: &str) -> String {
    for version in (1..).map_while(SimulatorVersion::from_number) {
        let unpinned = source.replacen(&format!("{CLUSTER}{}", argument(version)), CLUSTER, 1);
        if pin_to_version(&unpinned, version) == source && unpinned != source {
            return unpinned;
        }
    }
    source.to_owned()
}
