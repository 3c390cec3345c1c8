//! A sort whose code all element and key types share.
//!
//! The standard sorts are compiled again for each type, which costs the web app's module about 4 kB
//! each time.
use std::cmp::Ordering;

/// Sorts a slice with code that all element types share.
pub trait SortWithKey<T> {
    /// Works like `sort_by_cached_key`, so equal items keep their order.
    fn sort_with_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K);
}

impl<T> SortWithKey<T> for [T] {
    fn sort_with_key<K: Ord>(&mut self, key: impl FnMut(&T) -> K) {
        let keys = Vec::from_iter(self.iter().map(key));
        let swaps = sorting_swaps(keys.len(), &|a, b| keys[a].cmp(&keys[b]));
        for (place, other) in swaps.into_iter().enumerate() {
            self.swap(place, other);
        }
    }
}

/// Returns for each place in turn the place to swap it with. `compare` takes the original places.
fn sorting_swaps(len: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut swaps = Vec::from_iter(0..len);
    swaps.sort_unstable_by(|a, b| compare(*a, *b).then(a.cmp(b)));
    for place in 0..len {
        // An item from an earlier place has been swapped away, possibly several times.
        while swaps[place] < place {
            swaps[place] = swaps[swaps[place]];
        }
    }
    swaps
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_agrees_with_the_stable_sort() {
        for len in 0..100 {
            let mut items =
                Vec::from_iter((0..len).map(|place| ((place * place + 7 * len) % 11, place)));
            let mut expected = items.clone();
            expected.sort_by_key(|it| it.0);
            items.sort_with_key(|it| it.0);
            assert_eq!(items, expected);
        }
    }
}
