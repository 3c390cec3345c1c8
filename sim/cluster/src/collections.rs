//! Collection helpers that compile to little code. The standard library's sort adds about 5 kB to
//! the WebAssembly module for each element type.

/// Collects items into a `BTreeMap` or `BTreeSet` by inserting them one at a time. Unlike `collect`
/// and `from`, this does not pull in the standard library's sort.
pub fn collect_by_insert<All: Default + Extend<Item>, Item>(
    items: impl IntoIterator<Item = Item>,
) -> All {
    let mut all = All::default();
    all.extend(items);
    all
}

/// Sorts a slice with a stable insertion sort. Use it only for slices that are short or nearly
/// sorted.
pub fn insertion_sort_by_key<Item, Key: Ord>(items: &mut [Item], key: impl Fn(&Item) -> Key) {
    for end in 1..items.len() {
        let mut at = end;
        while at > 0 && key(&items[at - 1]) > key(&items[at]) {
            items.swap(at - 1, at);
            at -= 1;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn equal_items_keep_their_order() {
        let mut items = [(3, 'a'), (1, 'b'), (3, 'c'), (2, 'd'), (1, 'e')];
        insertion_sort_by_key(&mut items, |item| item.0);
        assert_eq!(items, [(1, 'b'), (1, 'e'), (2, 'd'), (3, 'a'), (3, 'c')]);
    }
}
