//! Orders items so that each one resembles those just before it. A compressor then refers to recent
//! bytes, which takes fewer bits than a reference to distant ones.

use std::collections::HashMap;

/// What an item can have in common with others, without duplicates.
pub(crate) type Features = Vec<u64>;

/// A feature that more items than this have says little about which of them are similar.
const MAX_SHARING_ITEMS: usize = 300;

/// How much the resemblance to an item still counts once another item has followed it.
const DECAY: f32 = 0.7;

/// A score below this is forgotten, so that each step looks at few candidates.
const NEGLIGIBLE: f32 = 0.002;

/// Returns the indexes of `items`. Each next item is the one that shares the most features with the
/// latest items, relative to their sizes.
pub(crate) fn of(items: &[Features]) -> Vec<usize> {
    let groups = sharing_items(items);
    let mut groups_of = vec![Vec::new(); items.len()];
    for group in &groups {
        for &item in group {
            groups_of[item].push(group);
        }
    }

    let mut order = Vec::new();
    let mut is_placed = vec![false; items.len()];
    let mut scores = vec![0.0_f32; items.len()];
    let mut candidates: Vec<usize> = Vec::new();
    let mut in_original_order = 0..items.len();
    loop {
        let best = (candidates.iter().copied()).max_by(|&a, &b| scores[a].total_cmp(&scores[b]));
        let Some(next) = best.or_else(|| in_original_order.find(|&item| !is_placed[item])) else {
            return order;
        };
        order.push(next);
        is_placed[next] = true;
        candidates.retain(|&item| {
            let stays = !is_placed[item] && scores[item] >= NEGLIGIBLE;
            scores[item] *= if stays { DECAY } else { 0.0 };
            stays
        });
        for &item in groups_of[next].iter().copied().flatten() {
            if is_placed[item] {
                continue;
            }
            if scores[item] == 0.0 {
                candidates.push(item);
            }
            scores[item] += 1.0 / (items[item].len() + items[next].len()) as f32;
        }
    }
}

/// Returns the items that have each distinctive feature. The order depends only on the input, so
/// that a build is reproducible.
fn sharing_items(items: &[Features]) -> Vec<Vec<usize>> {
    let mut numbers = HashMap::new();
    let mut groups: Vec<Vec<usize>> = Vec::new();
    for (item, features) in items.iter().enumerate() {
        for feature in features {
            let number = *numbers.entry(feature).or_insert_with(|| {
                groups.push(Vec::new());
                groups.len() - 1
            });
            groups[number].push(item);
        }
    }
    groups.retain(|group| (2..=MAX_SHARING_ITEMS).contains(&group.len()));
    groups
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_item_appears_once_and_follows_the_one_it_resembles() {
        let items = [
            vec![1, 2, 3],
            vec![],
            vec![7, 8],
            vec![3, 4, 5],
            vec![1, 2, 4],
            vec![9],
            vec![8],
        ];
        assert_eq!(of(&items), [0, 4, 3, 1, 2, 6, 5]);
    }
}
