//! Tests the deprecated functions that do more than call their successor.
#![allow(deprecated)]
use cluster::{arrange, gather};
use std::collections::BTreeSet;

#[test]
fn arrange_sorts_and_gather_collects() {
    let mut items = [2, 1];
    arrange(&mut items, |item| *item);
    assert_eq!(items, [1, 2]);
    let set: BTreeSet<_> = gather(items);
    assert!(set.into_iter().eq(items));
}
