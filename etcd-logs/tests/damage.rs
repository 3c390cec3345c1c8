//! Torn, reordered, duplicated and foreign lines cause neither a panic nor a false leader.
mod support;

use etcd_logs::{Language, Reader, Story};
use proptest::prelude::*;
use proptest::sample::Index;
use std::collections::BTreeSet;
use std::sync::LazyLock;
use support::{read, recording, texts};

const NAMES: [&str; 3] = ["paused", "killed-5-old", "removed"];

/// The lines of a recording, and its leaders as (term, id).
struct Recording {
    lines: Vec<Vec<u8>>,
    leaders: BTreeSet<(u64, u64)>,
}

fn leaders(story: &Story) -> BTreeSet<(u64, u64)> {
    let leads = story.leaders.iter();
    leads
        .map(|lead| (lead.term, story.members[lead.leader].id))
        .collect()
}

static RECORDINGS: LazyLock<[Recording; 3]> = LazyLock::new(|| {
    NAMES.map(recording).map(|files| Recording {
        lines: texts(&files).concat().lines().map(Vec::from).collect(),
        leaders: leaders(&read(&files).story()),
    })
});

#[derive(Clone, Debug)]
enum Edit {
    CutEnd(Index, Index),
    CutStart(Index, Index),
    Join(Index),
    Duplicate(Index),
    Swap(Index, Index),
    Drop(Index),
    Insert(Index, Vec<u8>),
}

fn edit() -> impl Strategy<Value = Edit> {
    let at = any::<Index>;
    prop_oneof![
        (at(), at()).prop_map(|(line, byte)| Edit::CutEnd(line, byte)),
        (at(), at()).prop_map(|(line, byte)| Edit::CutStart(line, byte)),
        at().prop_map(Edit::Join),
        at().prop_map(Edit::Duplicate),
        (at(), at()).prop_map(|(one, other)| Edit::Swap(one, other)),
        at().prop_map(Edit::Drop),
        (at(), prop::collection::vec(any::<u8>(), 0..60))
            .prop_map(|(line, bytes)| Edit::Insert(line, bytes)),
    ]
}

fn apply(lines: &mut Vec<Vec<u8>>, edit: Edit) {
    let count = lines.len();
    match edit {
        Edit::CutEnd(line, byte) => {
            let line = &mut lines[line.index(count)];
            let length = byte.index(line.len() + 1);
            line.truncate(length);
        }
        Edit::CutStart(line, byte) => {
            let line = &mut lines[line.index(count)];
            let length = byte.index(line.len() + 1);
            line.drain(..length);
        }
        Edit::Join(line) => {
            let at = line.index(count);
            let joined = lines.remove(at);
            let before = at.saturating_sub(1);
            lines[before].extend(joined);
        }
        Edit::Duplicate(line) => {
            let copy = lines[line.index(count)].clone();
            lines.push(copy);
        }
        Edit::Swap(one, other) => lines.swap(one.index(count), other.index(count)),
        Edit::Drop(line) => {
            lines.remove(line.index(count));
        }
        Edit::Insert(line, bytes) => lines.insert(line.index(count), bytes),
    }
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(200))]

    #[test]
    fn damaged_logs_show_no_false_leader(which in 0..NAMES.len(), edits in prop::collection::vec(edit(), 1..200), piece in 1_usize..5_000) {
        let recording = &RECORDINGS[which];
        let mut lines = recording.lines.clone();
        for edit in edits {
            apply(&mut lines, edit);
        }
        let mut reader = Reader::default();
        reader.open("all.log", Some(1_797_620_000_000));
        for piece in lines.join(&b'\n').chunks(piece) {
            reader.push(piece);
        }
        reader.close();
        let story = reader.story();
        let found = leaders(&story);
        let invented: Vec<_> = found.difference(&recording.leaders).collect();
        prop_assert!(invented.is_empty(), "{invented:x?}");
        for finding in &story.findings {
            story.say(finding, Language::Chinese);
            story.scenario(finding);
        }
    }

    #[test]
    fn reads_arbitrary_bytes(bytes in prop::collection::vec(any::<u8>(), 0..3_000)) {
        let mut reader = Reader::default();
        reader.push(&bytes);
        reader.close();
        reader.story();
    }
}
