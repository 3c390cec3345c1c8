//! Tests that each destructive step appears only when the data directories support it, and that
//! its warning names the writes at risk. `recordings.rs` and `recoveries.rs` describe the input.
use crate::recorded;
use bilingual::Localized;
use etcd_wal::Reader;
use std::fs;

const WAL: &str = "member/wal/0000000000000000-0000000000000000.wal";

// A phrase that identifies each destructive step.
const FORCE: Localized = same("“--force-new-cluster”");
const REPLACE: Localized = same("etcdctl endpoint health");
const RESTORE: Localized = same("snapshot status");

const fn same(text: &'static str) -> Localized {
    Localized { en: text, zh: text }
}

/// The notes about some data directories.
#[derive(Debug)]
struct Notes(Vec<Localized<String>>);

impl Notes {
    fn new(reader: Reader) -> Self {
        Self(reader.into_cluster().expect("it is a cluster").details())
    }

    /// Returns the position of the first note that has `phrase` in both languages.
    fn find(&self, phrase: Localized) -> Option<usize> {
        let position = self.0.iter().position(|note| note.en.contains(phrase.en));
        let chinese = self.0.iter().position(|note| note.zh.contains(phrase.zh));
        assert_eq!(position, chinese, "{phrase:?}: {self:#?}");
        position
    }

    /// Returns whether the notes advise forcing, replacing and restoring.
    fn steps(&self) -> [bool; 3] {
        [FORCE, REPLACE, RESTORE].map(|step| self.find(step).is_some())
    }

    /// Returns the writes that the last note lists.
    fn listed_writes(&self) -> Vec<&str> {
        let Localized { en, zh } = self.0.last().expect("there are notes");
        let (_, list) = en.rsplit_once(": ").expect("the note ends with a list");
        assert!(zh.contains(&list.replace("; ", "；").replace('.', "。")), "{zh}");
        list.trim_end_matches('.').split("; ").collect()
    }
}

fn read(path: &str) -> Vec<u8> {
    fs::read(recorded(path)).expect("the recording is readable")
}

/// Reads members of a recording. Each of `damaged` gets a wrong byte in the value next to its name.
fn members(recording: &str, intact: &[&str], damaged: &[(&str, &str)]) -> Notes {
    let mut reader = Reader::default();
    let damaged = damaged.iter().map(|(name, value)| (name, Some(value)));
    for (name, value) in intact.iter().map(|name| (name, None)).chain(damaged) {
        let mut wal = read(&format!("faults/{recording}/{name}/{WAL}"));
        if let Some(value) = value {
            let at = wal.windows(value.len()).position(|bytes| bytes == value.as_bytes());
            wal[at.expect("the WAL contains the value")] ^= 1;
        }
        reader.add(&format!("{name}/{WAL}"), &mut &wal[..]);
    }
    Notes::new(reader)
}

fn before_recovery(name: &str) -> Notes {
    let mut reader = Reader::default();
    let archive = read(&format!("recoveries/{name}/before.tar.gz"));
    reader.add("before.tar.gz", &mut &archive[..]);
    Notes::new(reader)
}

#[test]
fn an_intact_cluster_gets_no_destructive_step() {
    let notes = members("split", &["m1", "m2", "m3"], &[]);
    assert_eq!(notes.steps(), [false; 3], "{notes:#?}");
    assert_eq!(notes.listed_writes(), ["put city"]);
}

#[test]
fn a_damaged_member_is_replaced_only_if_the_others_are_a_quorum() {
    let notes = members("split", &["m1", "m2"], &[("m3", "plum")]);
    assert_eq!(notes.steps(), [false, true, false], "{notes:#?}");
    let notes = members("split", &["m1"], &[("m3", "plum")]);
    assert_eq!(notes.steps(), [true, false, false], "{notes:#?}");
    let notes = members("split", &[], &[("m3", "plum")]);
    assert_eq!(notes.steps(), [false; 3], "{notes:#?}");
}

/// `fruit` precedes the damage in m3's WAL, and `city` follows the damage in m2's. The last writes
/// of m1 conflict with committed entries, so they were never acknowledged.
#[test]
fn the_warning_before_a_forced_start_names_writes_that_only_other_members_have() {
    let notes = members("split", &["m1"], &[("m2", "plum"), ("m3", "Riga")]);
    assert_eq!(notes.steps(), [true, false, false], "{notes:#?}");
    assert_eq!(notes.listed_writes(), ["put fruit", "put city"]);
}

#[test]
fn the_warning_before_a_forced_start_says_whose_writes_are_unknown() {
    let notes = members("split", &["m1"], &[]);
    let unknown = Localized {
        en: "can lose any writes that only m2 and m3 have",
        zh: "只存在于 m2、m3",
    };
    assert!(notes.find(unknown).is_some(), "{notes:#?}");
    assert_eq!(notes.listed_writes(), ["put lost2", "put lost3", "put lost1"]);
}

/// Restoring the database of this recording lost `key30`, which follows the damage.
#[test]
fn the_only_member_is_backed_up_and_restored_from_its_database() {
    let notes = before_recovery("single-damaged");
    assert_eq!(notes.steps(), [false, false, true], "{notes:#?}");
    let backup = notes.find(Localized { en: "Back up", zh: "请先完整备份" });
    assert!(backup.is_some() && backup < notes.find(RESTORE));
    assert_eq!(notes.listed_writes()[..2], ["put key30", "put key29"]);
}

#[test]
fn starting_an_added_voter_comes_before_forcing() {
    let start = Localized { en: "never joined", zh: "从未加入" };
    let notes = before_recovery("mistaken-add");
    assert!(notes.find(start).is_some() && notes.find(start) < notes.find(FORCE));
    assert_eq!(before_recovery("five-forced").find(start), None);
}

#[test]
fn each_history_of_a_fork_has_its_own_list_of_writes() {
    let notes = members("forced", &["m1", "m2"], &[]);
    for name in ["m1", "m2"] {
        let start = format!("If you discard the history of {name},");
        let note = notes.0.iter().find(|note| note.en.starts_with(&start));
        assert!(note.is_some_and(|note| note.en.contains(": put ")), "{notes:#?}");
    }
}

/// Members that join a forced member can lack writes that only its database has.
#[test]
fn an_earlier_forced_start_calls_for_a_snapshot_before_adding_members() {
    for recording in ["alone", "forced"] {
        let notes = members(recording, &["m1", "m2"], &[]);
        let steps = ["snapshot save", "snapshot restore", "member add"];
        let positions = steps.map(|step| notes.find(same(step)).expect(step));
        assert!(positions.is_sorted(), "{notes:#?}");
    }
}

/// With the token of the old cluster, a restore keeps the cluster ID, so an old member can rejoin.
#[test]
fn every_restore_sets_a_new_token_and_offers_a_revision_bump() {
    for recovery in ["single-damaged", "five-from-db"] {
        let notes = before_recovery(recovery);
        let restore = notes.find(same("snapshot restore")).expect(recovery);
        for flag in ["--initial-cluster-token NEW_TOKEN", "--bump-revision"] {
            assert_eq!(notes.find(same(flag)), Some(restore), "{notes:#?}");
        }
    }
}

/// A leftover member blocks the addition, and a new voter would stall the forced member.
#[test]
fn after_a_forced_start_members_are_removed_and_then_join_as_learners() {
    let notes = members("split", &["m1"], &[]);
    let note = &notes.0[notes.find(same("member add")).expect("members are added")];
    let steps =
        ["member remove", "--learner", "--initial-cluster-state existing", "member promote"];
    assert!(steps.map(|step| note.en.find(step).expect(step)).is_sorted());
}
