//! Merges the traces of several machines whose clocks differ.
use crate::{Record, What};
use std::collections::{BTreeMap, VecDeque};

/// Returns the indexes of `records` in merged order: by time, except that no message arrives before
/// it was sent. Each trace keeps its own order. `trace_starts` holds the index of each trace's
/// first record.
pub(super) fn order(records: &[Record], parts: &[usize]) -> Vec<usize> {
    let key = |record: &Record| {
        let message = record.what.message()?;
        Some(format!("{} {}", message.id.0, message.text))
    };
    let is_sending =
        |record: &Record| matches!(record.what, What::Send { .. } | What::Duplicate { .. });
    let mut sendings: BTreeMap<String, VecDeque<usize>> = BTreeMap::new();
    for (at, record) in records.iter().enumerate() {
        if let Some(key) = key(record).filter(|_| is_sending(record)) {
            sendings.entry(key).or_default().push_back(at);
        }
    }
    // For each delivery or loss, find the record that sent the message.
    let mut sending = |record: &Record| {
        let key = key(record).filter(|_| !is_sending(record))?;
        sendings.get_mut(&key)?.pop_front()
    };
    let sent: Vec<Option<usize>> = records.iter().map(&mut sending).collect();
    let mut next = parts.to_vec();
    let end = |part: usize| parts.get(part + 1).copied().unwrap_or(records.len());
    let (mut order, mut is_done) = (Vec::new(), vec![false; records.len()]);
    while order.len() < records.len() {
        let left = (0..parts.len()).filter(|part| next[*part] < end(*part));
        let part = left.min_by_key(|part| {
            let at = next[*part];
            (sent[at].is_some_and(|sent| !is_done[sent]), records[at].ms)
        });
        let Some(part) = part else { break };
        is_done[next[part]] = true;
        order.push(next[part]);
        next[part] += 1;
    }
    order
}
