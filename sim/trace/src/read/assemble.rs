//! Puts the records of a file in the order in which they are played: run by run, and merged by
//! time within a run.
use super::{ParsedTrace, Reader};
use crate::json::MAX_NUMBER;
use crate::merge::merged_order;
use crate::runs::{Part, Run, assign_runs};
use crate::{NodeAtStart, Record, RecordKind};
use etcd_scripts::ScriptError;
use raft_core::{NodeId, StateType};
use sorting::SortWithKey;

impl Reader {
    /// Groups the parts into runs, and adds the records of one run after another to `parsed`.
    pub(super) fn merge_runs(&mut self, parsed: &mut ParsedTrace) -> Result<Vec<Run>, ScriptError> {
        let mut end = self.records.len();
        for part in self.parts.iter_mut().rev() {
            part.records.end = std::mem::replace(&mut end, part.records.start);
        }
        assign_runs(&mut self.parts, &self.records);
        let mut parts_by_run: Vec<Vec<&Part>> = Vec::new();
        for part in &self.parts {
            if part.run == parts_by_run.len() {
                parts_by_run.push(Vec::new());
            }
            parts_by_run[part.run].push(part);
        }
        let mut runs = Vec::new();
        for parts in &parts_by_run {
            let first = parsed.lines.len();
            self.add_records(parts, parsed)?;
            let mut nodes: Vec<NodeAtStart> = Vec::new();
            for node in parts.iter().flat_map(|part| &part.nodes) {
                if nodes.iter().all(|known| known.node != node.node) {
                    nodes.push(*node);
                }
            }
            // Raftglass's own traces have positions, and also list learners and nonmembers.
            let lists_voters = !nodes.is_empty() && !self.has_positions;
            if nodes.is_empty() {
                nodes = infer_initial_nodes(&parsed.trace.records[first..]);
            }
            nodes.sort_with_key(|node| node.node);
            let records = first..parsed.lines.len();
            let is_ambiguous = parts.iter().any(|part| part.is_ambiguous);
            runs.push(Run { nodes, records, lists_voters, is_ambiguous });
        }
        if let Some(part) = self.parts.iter().find(|part| part.is_ambiguous) {
            let reason = "this `start` follows a `crash`, so it continues the run despite the \
                header; if a new test starts here, check each test's files separately";
            let line = self.lines[part.records.start];
            parsed.remarks.push(ScriptError::new(line, reason.to_owned()));
        }
        if let Some(second) = runs.get(1) {
            let reason = format!(
                "a new run starts here; the {} runs in this file are checked separately",
                runs.len()
            );
            let line = parsed.lines[second.records.start];
            parsed.remarks.push(ScriptError::new(line, reason));
        }
        Ok(runs)
    }

    /// Merges the parts of one run and appends their records to `parsed`. Time continues from the
    /// previous run and never decreases, and Unix timestamps count from the run's first record.
    /// Fails if a time still exceeds [`MAX_NUMBER`].
    fn add_records(&self, parts: &[&Part], parsed: &mut ParsedTrace) -> Result<(), ScriptError> {
        let order = merged_order(&self.records, parts);
        let records = &mut parsed.trace.records;
        let (start_ms, mut position) = records.last().map_or((0, 0), |r| (r.ms, r.position));
        let first_ms = order.first().map_or(0, |first| self.records[*first].ms);
        let origin_ms = if first_ms > MAX_NUMBER { first_ms } else { 0 };
        let (mut last_ms, mut previous) = (0, None);
        for at in order {
            let mut record = self.records[at].clone();
            last_ms = record.ms.max(last_ms);
            record.ms = start_ms + last_ms - origin_ms;
            if record.ms > MAX_NUMBER {
                let reason = format!(
                    "`ms`: expected at most {MAX_NUMBER} ms since the first event, found {}",
                    record.ms
                );
                return Err(ScriptError::new(self.lines[at], reason));
            }
            if self.parts.len() > 1 {
                // Records stay in one step if they were in one step of the same part.
                let part = parts.partition_point(|part| part.records.start <= at);
                let step = Some((part, record.position));
                position += usize::from(std::mem::replace(&mut previous, step) != step);
                record.position = position;
            }
            records.push(record);
            parsed.lines.push(self.lines[at]);
            parsed.texts.push(self.texts[at].clone());
        }
        Ok(())
    }
}

/// Infers the initial nodes of a trace whose header is missing or lists none. These are all nodes
/// that the records mention, except those that first appear in a `start` record.
fn infer_initial_nodes(records: &[Record]) -> Vec<NodeAtStart> {
    let mut nodes: Vec<(NodeId, bool)> = Vec::new();
    let mut note = |node, is_start| {
        if node > 0 && nodes.iter().all(|(known, _)| *known != node) {
            nodes.push((node, is_start));
        }
    };
    for record in records {
        note(record.node, matches!(record.what, RecordKind::Start { .. }));
        if let Some(message) = record.what.message() {
            note(message.from, false);
            note(message.to, false);
        }
    }
    let nodes = nodes.into_iter().filter(|(_, is_start)| !is_start);
    let empty_node = |(node, _)| NodeAtStart {
        node,
        up: true,
        term: 0,
        vote: 0,
        role: StateType::Follower,
        last: 0,
        commit: 0,
    };
    nodes.map(empty_node).collect()
}
