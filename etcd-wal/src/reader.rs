//! Finds the files of members among others, packed or not.
use crate::cluster::{Cluster, Words};
use crate::entry::name_at;
use crate::member::{Member, Segment};
use crate::protobuf::fields;
use crate::unpack;
use raft_core::Snapshot;
use std::collections::BTreeMap;
use std::io::{self, Read};

/// More do not fit into the laboratory.
const MAX_MEMBERS: usize = 9;

/// What files were read, in any order.
#[derive(Debug, Default)]
pub struct Reader {
    with_values: bool,
    /// By the folder that holds `member`, or just files.
    folders: BTreeMap<String, (Vec<Segment>, Vec<Snapshot>)>,
    names: BTreeMap<u64, String>,
    unread: Vec<Words>,
}

impl Reader {
    /// Keys are always kept, the values only `with_values`.
    pub fn new(with_values: bool) -> Self {
        Self {
            with_values,
            ..Self::default()
        }
    }

    pub fn has_values(&self) -> bool {
        self.with_values
    }

    /// Whether no file of a member was found.
    pub fn is_empty(&self) -> bool {
        self.folders
            .values()
            .all(|(segments, _)| segments.is_empty())
    }

    /// Reads a file of a member, or an archive; others are left alone. `path` tells what it is, and whose. What cannot be read to its
    /// end is named among the notes.
    pub fn add(&mut self, path: &str, from: &mut dyn Read) {
        let path = &path.replace('\\', "/");
        if let Err(why) = unpack::files(path, from, 0, &mut |path, from| self.add_plain(path, from))
        {
            self.unread.push([
                format!(
                    "{path} cannot be read to its end: {why}. Copy it again, or unpack it first."
                ),
                format!("{path} 无法读完（{why}）。请重新复制，或先解压。"),
            ]);
        }
    }

    fn add_plain(&mut self, path: &str, from: &mut dyn Read) -> io::Result<()> {
        let (folder, file) = path.rsplit_once('/').unwrap_or(("", path));
        // What macOS writes beside each file, in archives too.
        if file.starts_with("._") {
            return Ok(());
        }
        if file.ends_with(".wal") {
            let number = file
                .get(..16)
                .and_then(|hex| u64::from_str_radix(hex, 16).ok());
            let segment = Segment::read(path, number.unwrap_or(0), from, self.with_values);
            self.names.extend(segment.names.clone());
            let folder = self.folders.entry(owner(folder, "wal").to_owned());
            folder.or_default().0.push(segment);
        } else if file.ends_with(".snap") {
            let mut bytes = Vec::new();
            from.read_to_end(&mut bytes)?;
            if let Some(snapshot) = snapshot(&bytes) {
                self.names.extend(names(&snapshot));
                let folder = self.folders.entry(owner(folder, "snap").to_owned());
                folder.or_default().1.push(snapshot);
            }
        }
        Ok(())
    }

    /// The members, in order of name.
    ///
    /// # Errors
    /// What is missing, or why these members are no cluster.
    pub fn finish(mut self) -> Result<Cluster, Words> {
        let mut members = Vec::new();
        for (folder, (segments, saved)) in self.folders {
            // The beginning of a damaged file may not say whose it is.
            let ids = segments.iter().map(|segment| segment.ids[0]);
            let known = ids.filter(|id| *id != 0).min().unwrap_or(0);
            let mut by_id: BTreeMap<u64, Vec<Segment>> = BTreeMap::new();
            for segment in segments {
                let id = Some(segment.ids[0]).filter(|id| *id != 0);
                by_id.entry(id.unwrap_or(known)).or_default().push(segment);
            }
            let is_alone = by_id.len() == 1;
            for (id, segments) in by_id {
                if id == 0 {
                    let file = &segments[0].file;
                    self.unread.push([
                        format!("{file} is empty, or damaged in its first bytes: etcd does not start from it."),
                        format!("{file} 是空的，或开头已损坏：etcd 无法由此启动。"),
                    ]);
                    continue;
                }
                let file = segments[0].file.trim_end_matches(".wal");
                let path = if is_alone && !folder.is_empty() {
                    &folder
                } else {
                    file
                };
                let name = path.rsplit('/').next().unwrap_or_default();
                let name = [".zip", ".tgz", ".tar", ".etcd"]
                    .into_iter()
                    .fold(name, str::trim_end_matches);
                let says_nothing =
                    name.is_empty() || name.starts_with('.') || name.starts_with("0000");
                let name = if says_nothing {
                    format!("{id:x}")
                } else {
                    name.to_owned()
                };
                members.push(Member::new(name, segments, &saved));
            }
        }
        if members.is_empty() {
            let path = "m1/member/wal/0000000000000000-0000000000000000.wal";
            return Err(self.unread.pop().unwrap_or([
                format!("no log of an etcd member; expected files such as {path}"),
                format!("没有 etcd 成员的日志；需要 {path} 这样的文件"),
            ]));
        }
        if members.len() > MAX_MEMBERS {
            let found = members.len();
            return Err([
                format!("{found} members, expected at most {MAX_MEMBERS}"),
                format!("有 {found} 个成员，最多 {MAX_MEMBERS} 个"),
            ]);
        }
        Cluster::new(members, self.names, self.unread)
    }
}

/// The folder of a member, without `member/wal` or `member/snap`.
fn owner<'a>(folder: &'a str, kind: &str) -> &'a str {
    let up = |folder: &'a str, name: &str| match folder.strip_suffix(name) {
        Some(rest) if rest.is_empty() || rest.ends_with('/') => rest.trim_end_matches('/'),
        _ => folder,
    };
    up(up(folder, kind), "member").trim_end_matches("/.")
}

/// A `.snap` file: a checksum, and the snapshot.
fn snapshot(file: &[u8]) -> Option<Snapshot> {
    let file = fields(file)?;
    let (sum, data) = (file.number(1), file.bytes(2));
    Snapshot::decode(data)
        .ok()
        .filter(|_| u64::from(crc32c::crc32c(data)) == sum)
}

/// The names of the members in the old store, which is JSON within JSON.
fn names(snapshot: &Snapshot) -> BTreeMap<u64, String> {
    let text = String::from_utf8_lossy(snapshot.data.as_slice()).replace("\\\"", "\"");
    let members = text.split("\"/0/members/").filter_map(|member| {
        let (id, rest) = member.split_once("/attributes\"")?;
        name_at(&format!("/0/members/{id}/attributes"), rest)
    });
    members.collect()
}
