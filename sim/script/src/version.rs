//! Converts the scripts in links and saved runs of the first releases, so that they replay exactly.

/// The argument of `cluster` that selects version 1 of the simulator.
pub(super) const V1_ARGUMENT: &str = " simulator=1";

/// Returns a scenario with `simulator=1` added to its `cluster` command, unless that line already
/// names a version. Any other kind of script is returned unchanged.
pub fn pin_to_v1(source: &str) -> String {
    const CLUSTER: &str = "cluster";
    let mut pinned = source.to_owned();
    let mut end = 0;
    for line in source.split_inclusive('\n') {
        end += line.len();
        if let Some(arguments) = line.trim_start().strip_prefix(CLUSTER) {
            if crate::is_scenario(source) && !arguments.contains(" simulator=") {
                pinned.insert_str(end - arguments.len(), V1_ARGUMENT);
            }
            break;
        }
    }
    pinned
}
