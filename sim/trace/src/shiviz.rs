//! Exports a trace for ShiViz (<https://bestchai.bitbucket.io/shiviz/>), which needs each event
//! with the vector clock of its host.
use super::{Record, RecordKind, Trace};
use cluster::input::MessageId;
use cluster::view::role_name;
use litemap::LiteMap;
use raft_core::NodeId;
use std::collections::BTreeMap;
use std::fmt::Write;

/// The regular expression with which ShiViz parses the log. It is the first line of the file.
const PARSER_REGEX: &str =
    r"(?<ms>\d+)ms step (?<step>\d+): (?<event>.*)\n(?<host>\S+) (?<clock>\{.*\})";

/// The number of events of each node that are known to have happened before.
type VectorClock = LiteMap<NodeId, u64>;

/// Formats a trace as a ShiViz log.
///
/// The first line is the regular expression that parses the log. The second line is empty because
/// there is only one execution. Lost messages are omitted because a loss is not an event of a host.
pub fn shiviz(trace: &Trace) -> String {
    let mut text = format!("{PARSER_REGEX}\n\n");
    let mut clocks: LiteMap<NodeId, VectorClock> = LiteMap::new();
    let mut sent: BTreeMap<MessageId, VectorClock> = BTreeMap::new();
    for record in &trace.records {
        if let RecordKind::Duplicate { message, of } = &record.what {
            // A duplicate has the same clock as the original message.
            if let Some(clock) = sent.get(of).cloned() {
                sent.insert(message.id, clock);
            }
            continue;
        }
        let Some(event) = describe(record) else {
            continue;
        };
        let clock = clocks.entry(record.node).or_default();
        if let RecordKind::Receive { message } = &record.what {
            for (node, count) in sent.get(&message.id).into_iter().flatten() {
                let known = clock.entry(*node).or_default();
                *known = (*known).max(*count);
            }
        }
        *clock.entry(record.node).or_default() += 1;
        if let RecordKind::Send { message } = &record.what {
            sent.insert(message.id, clock.clone());
        }
        // Writing to a string cannot fail.
        let _ = writeln!(
            text,
            "{}ms step {}: {event}\nn{} {}",
            record.ms,
            record.position,
            record.node,
            format_clock(clock)
        );
    }
    text
}

/// Formats a vector clock as a JSON object: `{"n1":2,"n2":1}`.
fn format_clock(clock: &VectorClock) -> String {
    let counts: Vec<_> = clock.iter().map(|(node, count)| format!("\"n{node}\":{count}")).collect();
    format!("{{{}}}", counts.join(","))
}

/// Describes a record in one line. Returns `None` for records that are not events of a host.
fn describe(record: &Record) -> Option<String> {
    let term = record.term;
    Some(match &record.what {
        RecordKind::Start { commit, last, .. } => {
            format!("starts at term {term}, commit {commit}, last {last}")
        }
        RecordKind::Crash => "crashes".to_string(),
        RecordKind::Term => format!("updates its term to {term}"),
        RecordKind::Role { role } => format!("becomes {} at term {term}", role_name(*role)),
        RecordKind::Vote { candidate } => format!("votes for n{candidate} at term {term}"),
        RecordKind::Append { entries } => {
            let ids: Vec<_> =
                entries.iter().map(|entry| format!("{}/{}", entry.index, entry.term)).collect();
            format!("appends {}", ids.join(" "))
        }
        RecordKind::Truncate { first, last } => format!("loses entries {first} to {last}"),
        RecordKind::Commit { index } => format!("commits up to {index}"),
        RecordKind::Apply { index, data } => format!("applies {index} {data:?}"),
        RecordKind::Send { message } => format!("sends {}", message.text),
        RecordKind::Receive { message } => format!("receives {}", message.text),
        RecordKind::Snapshot { index, log_term } => {
            format!("takes a snapshot at {index}/{log_term}")
        }
        RecordKind::Restore { index, log_term } => {
            format!("replaces its log with a snapshot at {index}/{log_term}")
        }
        RecordKind::Install { index, log_term } => {
            format!("installs a snapshot at {index}/{log_term}")
        }
        RecordKind::Compact { first, last } => format!("compacts entries {first} to {last}"),
        RecordKind::Config { index, config } => {
            format!("applies the configuration at {index}: voters {:?}", config.voters)
        }
        RecordKind::Lose { .. } | RecordKind::Duplicate { .. } | RecordKind::Violated { .. } => {
            return None;
        }
    })
    .map(|text| text.replace('\n', " "))
}
