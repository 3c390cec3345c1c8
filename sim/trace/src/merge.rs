//! Merges the traces of several machines whose clocks differ.
use crate::{Record, RecordKind};
use std::collections::{BTreeMap, VecDeque};

/// Returns the indexes of `records` in merged order: by time, except that no message arrives before
/// it was sent. Each trace keeps its own order. `trace_starts` holds the index of each trace's
/// first record.
pub(super) fn merged_order(records: &[Record], trace_starts: &[usize]) -> Vec<usize> {
    let key = |record: &Record| {
        let message = record.what.message()?;
        Some(format!("{} {}", message.id.0, message.text))
    };
    let is_send = |record: &Record| {
        matches!(
            record.what,
            RecordKind::Send { .. } | RecordKind::Duplicate { .. }
        )
    };
    let mut sends: BTreeMap<String, VecDeque<usize>> = BTreeMap::new();
    for (at, record) in records.iter().enumerate() {
        if let Some(key) = key(record).filter(|_| is_send(record)) {
            sends.entry(key).or_default().push_back(at);
        }
    }
    // For each delivery or loss, find the record that sent the message.
    let mut take_send = |record: &Record| {
        let key = key(record).filter(|_| !is_send(record))?;
        sends.get_mut(&key)?.pop_front()
    };
    let send_index: Vec<Option<usize>> = records.iter().map(&mut take_send).collect();
    let mut next = trace_starts.to_vec();
    let end = |trace: usize| {
        trace_starts
            .get(trace + 1)
            .copied()
            .unwrap_or(records.len())
    };
    let (mut order, mut is_done) = (Vec::new(), vec![false; records.len()]);
    while order.len() < records.len() {
        let unfinished = (0..trace_starts.len()).filter(|trace| next[*trace] < end(*trace));
        let trace = unfinished.min_by_key(|trace| {
            let at = next[*trace];
            (
                send_index[at].is_some_and(|send_index| !is_done[send_index]),
                records[at].ms,
            )
        });
        let Some(trace) = trace else { break };
        is_done[next[trace]] = true;
        order.push(next[trace]);
        next[trace] += 1;
    }
    order
}
