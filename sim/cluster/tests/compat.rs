//! Tests that the former names of public items still compile under their old paths.
#![allow(deprecated)]
use crate::support::stable_cluster;
use cluster::event::Was;
use cluster::input::Refusal::{self, *};
use cluster::invariants::{Checker, Scene, keep_new};
use cluster::kv::{Kv, Tag};
use cluster::log_tail::LogTail;
use cluster::observe::{
    Observer, cell_view, cells, heartbeat_answer, text_of, text_of_bytes, visible,
};
use cluster::units::share;
use cluster::view::{CellView, Durability};
use cluster::{arrange, gather};
use raft_core::{Entry, EntryId, MemoryStorage, Message, RawNode};
use std::collections::BTreeSet;

#[test]
fn former_names_still_work() {
    let (cluster, leader) = stable_cluster(3, 1);
    let entries: Vec<CellView> = cluster.cells(leader, 1..=1);
    assert_eq!(entries, cluster.entries(leader, 1..=1));
    assert!(cluster.checker().ledger().chosen(1).is_some());
    assert_eq!(
        Was {
            term: 2,
            ..Was::default()
        }
        .term,
        2
    );
    assert_eq!(Refusal::ClockOff, ClockOff);

    let mut items = [2, 1];
    arrange(&mut items, |item| *item);
    let set: BTreeSet<_> = gather(items);
    assert!(set.into_iter().eq(items));

    let mut checker = Checker::default();
    checker.lost_disk(2);
    assert!(checker.nodes_without_disk().eq([2]));
    assert_eq!(keep_new(&mut Vec::new(), Vec::new()), []);

    let kv = Kv::after(3);
    assert_eq!(kv.answer(Tag::default()), None);
    assert_eq!(Kv::from_image(&kv.image()), Some(kv));

    let id = EntryId { term: 1, index: 3 };
    let mut log = LogTail::after(id);
    log.cut(3);
    assert_eq!(log.behind(id).before(), id);

    let entry = Entry::normal("x=1");
    assert_eq!(
        cell_view(&entry, Durability::Stored).text,
        text_of(&entry.data)
    );
    assert_eq!(&*visible(text_of_bytes(b"\x1b")), "␛");
    assert_eq!(heartbeat_answer(&Message::default()), None);
    assert_eq!(share(5), "0.5%");

    // These closures only need to compile.
    let _ = |scene: &dyn Scene| checker.follow(scene, 1);
    let _ = |raw: &RawNode<MemoryStorage>| {
        let stored = |_: &Entry| Durability::Stored;
        Observer::new(raw).after(raw, Vec::new(), None, stored, &mut Vec::new());
        cells(raw, 1..=1, stored)
    };
}
