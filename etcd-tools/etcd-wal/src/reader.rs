//! Groups WAL and snapshot files by data directory, and builds the members from them.
use crate::cluster::Cluster;
use crate::defect::{InputError, SkipReason, SkippedFile};
use crate::entry::Detail;
use crate::files::read_files;
use crate::member::Member;
use crate::segment::Segment;
use crate::snapshot::SnapshotFile;
use bilingual::Localized;
use raft_core::NodeId;
use std::collections::BTreeMap;
use std::io::Read;

/// The most members that the simulator can show.
pub(crate) const MAX_MEMBERS: usize = 9;

/// Collects the files of etcd members, in any order, and builds a [`Cluster`] from them.
#[derive(Debug, Default)]
pub struct Reader {
    detail: Detail,
    /// The files by the path of their data directory.
    directories: BTreeMap<String, DataDirectory>,
    member_names: BTreeMap<NodeId, String>,
    skipped: Vec<SkippedFile>,
}

/// The files of a directory that contains `member/`, or that contains the files directly.
#[derive(Debug, Default)]
struct DataDirectory {
    segments: Vec<Segment>,
    snapshots: Vec<SnapshotFile>,
}

impl Reader {
    /// Creates a reader. Entry descriptions always include keys, and include values only if
    /// `with_values` is set.
    pub fn new(with_values: bool) -> Self {
        Self {
            detail: if with_values { Detail::KeysAndValues } else { Detail::Keys },
            ..Self::default()
        }
    }

    /// Returns whether entry descriptions include values.
    pub fn has_values(&self) -> bool {
        self.detail == Detail::KeysAndValues
    }

    /// Returns whether no WAL file has been found.
    pub fn is_empty(&self) -> bool {
        let mut directories = self.directories.values();
        directories.all(|directory| directory.segments.is_empty())
    }

    /// Reads a `.wal` file, a `.snap` file or an archive of them, and ignores any other file.
    ///
    /// `path` determines the type of the file and the member that it belongs to. A file that cannot
    /// be read to its end is listed in [`Cluster::file_problems`]. If a member's WAL file is added
    /// twice under the same path, the later copy counts.
    pub fn add(&mut self, path: &str, from: &mut dyn Read) {
        let found = read_files(path, from, self.detail);
        self.member_names.extend(found.member_names);
        for segment in found.segments {
            let segments = &mut self.directory(&segment.path, "wal").segments;
            segments.retain(|it| (&it.path, it.member_id) != (&segment.path, segment.member_id));
            segments.push(segment);
        }
        for (path, snapshot) in found.snapshots {
            self.directory(&path, "snap").snapshots.push(snapshot);
        }
        self.skipped.extend(found.skipped);
    }

    /// Returns the data directory of a file, which etcd stores in `member/{subdirectory}`. Adds the
    /// directory if it is new.
    fn directory(&mut self, file_path: &str, subdirectory: &str) -> &mut DataDirectory {
        let (parent, _) = file_path.rsplit_once('/').unwrap_or_default();
        let path = strip_last_component(strip_last_component(parent, subdirectory), "member");
        let path = path.trim_end_matches("/.");
        self.directories.entry(path.to_owned()).or_default()
    }

    /// Builds the cluster from the files that were added.
    ///
    /// # Errors
    /// Returns a message if no member or too many members were found, if a member occurs twice, or
    /// if the members belong to different clusters.
    pub fn into_cluster(self) -> Result<Cluster, Localized<String>> {
        self.build_cluster().map_err(|error| error.text())
    }

    fn build_cluster(mut self) -> Result<Cluster, InputError> {
        let mut members = Vec::new();
        for (path, directory) in self.directories {
            let by_member = group_by_member(directory.segments);
            let has_own_directory = by_member.len() == 1 && !path.is_empty();
            for (id, segments) in by_member {
                let first_file = &segments[0].path;
                if id == 0 {
                    // For an incomplete copy, the archive has been reported instead.
                    if !segments[0].end.is_incomplete_copy() {
                        let (path, reason) = (first_file.clone(), SkipReason::NoMetadata);
                        self.skipped.push(SkippedFile { path, reason });
                    }
                    continue;
                }
                let name = if has_own_directory {
                    name_from_path(&path, id)
                } else {
                    name_from_path(first_file.trim_end_matches(".wal"), id)
                };
                members.push(Member::new(name, segments, &directory.snapshots));
            }
        }
        match members.len() {
            0 => Err(InputError::NoMembers(self.skipped.pop())),
            1..=MAX_MEMBERS => Cluster::new(members, self.member_names, self.skipped),
            found => Err(InputError::TooManyMembers { found, max: MAX_MEMBERS }),
        }
    }
}

/// Groups the segments of one directory by member ID.
///
/// A segment whose start is corrupt has no ID. It goes to the member with the lowest ID, or to the
/// key 0 if no segment has an ID.
fn group_by_member(segments: Vec<Segment>) -> BTreeMap<NodeId, Vec<Segment>> {
    let known_id = |segment: &Segment| Some(segment.member_id).filter(|id| *id != 0);
    let fallback = segments.iter().filter_map(known_id).min().unwrap_or(0);
    let mut groups: BTreeMap<NodeId, Vec<Segment>> = BTreeMap::new();
    for segment in segments {
        let id = known_id(&segment).unwrap_or(fallback);
        groups.entry(id).or_default().push(segment);
    }
    groups
}

/// Derives a member's name from the last component of `path`. Falls back to the hexadecimal `id`
/// if that component is not descriptive.
fn name_from_path(path: &str, id: NodeId) -> String {
    let name = path.rsplit('/').next().unwrap_or_default();
    let name = [".zip", ".tgz", ".tar", ".etcd"].into_iter().fold(name, str::trim_end_matches);
    if name.is_empty() || name.starts_with('.') || name.starts_with("0000") {
        format!("{id:x}")
    } else {
        name.to_owned()
    }
}

/// Removes the last component of `path` if it equals `name`.
fn strip_last_component<'a>(path: &'a str, name: &str) -> &'a str {
    match path.strip_suffix(name) {
        Some(parent) if parent.is_empty() || parent.ends_with('/') => parent.trim_end_matches('/'),
        _ => path,
    }
}
