//! Converts the scripts in links and saved runs of earlier releases, so that they replay exactly.

use super::header::Header;
use super::{OpenOptions, Run, ScriptError, play, play_until_error};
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

/// Returns a scenario that runs under today's version of the simulator, whichever it names.
pub fn with_current_version(source: &str) -> String {
    super::header::without_argument(source, "simulator")
}

/// Plays a script under version 4 of the simulator if it fails under today's. Returns the pinned
/// script and its run, which has today's failure as a warning.
///
/// Returns `None` if the script passes today, has a syntax error, or did not pass then either.
pub fn play_as_written_earlier(source: &str) -> Option<(String, Run)> {
    let options = OpenOptions::default();
    let failure = play_until_error(source, &options).ok()?.1?;
    let pinned = pin_to_version(source, SimulatorVersion::V4);
    let mut run = play(&pinned, &options).ok()?;
    let reason = format!(
        "under today's simulator, {}. The script therefore runs under version 4; add \
         `simulator=4` to `cluster` to keep that",
        failure.reason
    );
    run.remarks.push(ScriptError::new(failure.line, reason));
    Some((pinned, run))
}
