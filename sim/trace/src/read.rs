//! Parses a trace from JSON Lines, as written by `raftglass trace --format jsonl` or by another
//! Raft implementation. `docs/trace-format.md` defines the format.
use super::fields::{RECORD_KINDS, ROLES, parse_node_id, parse_record_kind};
use super::json::{MAX_NUMBER, Object, UnknownField};
use super::merge::merged_order;
use super::objects::{FoundObject, Objects, find_object_start};
use super::{NodeAtStart, Record, RecordKind, Trace, VERSION};
use cluster::insertion_sort_by_key;
use datadriven::{ERROR_LIMIT, ScriptError, closest_match, suggest};
use raft_core::{NodeId, StateType};
use serde_json::Value;
use std::cell::RefCell;
use std::sync::Arc;

/// An example of a trace's header line, for error messages.
const HEADER_EXAMPLE: &str = r#"`{"trace":"raftglass","version":1,"nodes":[{"node":1},…]}`"#;

/// The maximum number of records in a trace.
pub const RECORD_LIMIT: usize = 200_000;

/// A parsed trace, with the source text of its records and the parser's warnings.
#[derive(Clone, Debug, PartialEq)]
pub struct ParsedTrace {
    /// The header and the records.
    pub trace: Trace,
    /// The line number of each record, from 1.
    pub lines: Vec<usize>,
    /// The source text of each record.
    pub texts: Vec<Arc<str>>,
    /// Whether the trace has records and all of them have a time.
    pub timed: bool,
    /// Warnings about ignored input, such as unknown fields, ordered by line.
    pub remarks: Vec<ScriptError>,
    /// Whether an ignored name is probably a typo, in which case violations can go undetected.
    pub is_doubtful: bool,
}

/// Returns whether a text looks like a trace rather than a script. It does if it starts like JSON,
/// or if a header or record appears before any `cluster` command.
pub fn is_trace(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let mut before = text
        .lines()
        .take_while(|line| !line.starts_with("cluster "));
    let names = [r#""trace""#, r#""what""#, r#"\"what\""#];
    let is_event = |line: &str| {
        find_object_start(line).is_some() && names.iter().any(|name| line.contains(name))
    };
    text.starts_with(['{', '[']) || before.any(is_event)
}

/// Parses a trace.
///
/// # Errors
/// Returns at least one and at most [`ERROR_LIMIT`] errors if the text is not a valid trace.
pub fn read(text: &str) -> Result<ParsedTrace, Vec<ScriptError>> {
    let mut objects = Objects::new(text.trim_start_matches('\u{feff}'));
    let mut reader = Reader::default();
    while let Some(FoundObject { line, text, value }) = objects.next() {
        if reader.lines.len() == RECORD_LIMIT {
            let reason = format!(
                "a trace can have at most {RECORD_LIMIT} events; open an excerpt, which \
                     can start and end anywhere"
            );
            reader.errors.push(ScriptError::new(line, reason));
            break;
        }
        if reader.errors.len() >= ERROR_LIMIT {
            break;
        }
        let belongs_to_trace = value.and_then(|value| reader.read_object(line, text, &value));
        match belongs_to_trace {
            Ok(true) => {}
            Ok(false) => objects.ignored_lines.push(line),
            Err(reason) => reader.errors.push(ScriptError::new(line, reason)),
        }
    }
    reader.finish(&objects.ignored_lines)
}

/// Parses a header line and returns its nodes, ordered by id.
fn parse_header(line: &Object<'_>) -> Result<Vec<NodeAtStart>, String> {
    let kind = line.string("trace")?;
    if kind != "raftglass" {
        return Err(format!("`trace`: expected \"raftglass\", found \"{kind}\""));
    }
    let version = line.integer("version")?;
    if version != u64::from(VERSION) {
        return Err(format!(
            "`version`: expected {VERSION}, the only supported format version, found {version}"
        ));
    }
    line.required("nodes", "the initial nodes")?;
    let mut nodes = Vec::new();
    for (at, value) in line.array("nodes")?.iter().enumerate() {
        let path = format!("nodes[{at}].");
        nodes.push(line.read_nested(value, &path, parse_node_at_start)?);
    }
    cluster::insertion_sort_by_key(&mut nodes, |node| node.node);
    if let Some(duplicate) = nodes.windows(2).find(|pair| pair[0].node == pair[1].node) {
        return Err(format!("`nodes`: n{} is listed twice", duplicate[0].node));
    }
    Ok(nodes)
}

/// Parses one item of the header's `nodes`.
fn parse_node_at_start(object: &Object<'_>) -> Result<NodeAtStart, String> {
    let role = match object.get("role") {
        Some(_) => object.one_of("role", &ROLES)?,
        None => StateType::Follower,
    };
    Ok(NodeAtStart {
        node: parse_node_id(object, "node")?,
        up: object.bool_or("up", true)?,
        term: object.integer_or("term", 0)?,
        vote: object.integer_or("vote", 0)?,
        role,
        last: object.integer_or("last", 0)?,
        commit: object.integer_or("commit", 0)?,
    })
}

/// Collects the records, errors and warnings of a trace while it is parsed.
#[derive(Default)]
struct Reader {
    /// The nodes that the header lines declare.
    nodes: Vec<NodeAtStart>,
    /// The number of records before each header line. There are several header lines if the traces
    /// of several machines were concatenated.
    trace_starts: Vec<usize>,
    records: Vec<Record>,
    lines: Vec<usize>,
    texts: Vec<Arc<str>>,
    errors: Vec<ScriptError>,
    /// Whether any record lacks a time.
    has_untimed_record: bool,
    /// The unknown fields and record kinds found so far.
    unknown: Vec<UnknownName>,
    /// Whether an unknown name is probably a typo.
    has_likely_typos: bool,
    /// The start of an output line that `go test -json` or Docker split over several objects.
    partial_line: String,
}

/// An unknown field or record kind, which the parser ignores.
struct UnknownName {
    /// How the warning refers to the name, such as `the event "lunch"`.
    description: String,
    /// The known name that was probably intended.
    suggestion: Option<String>,
    /// The first line on which the name appears.
    line: usize,
    /// How often the name appears.
    count: usize,
}

impl UnknownName {
    fn warning(&self) -> ScriptError {
        let text = suggest(
            &format!("{} is unknown", self.description),
            self.suggestion.as_deref(),
        );
        let count = match self.count {
            1 => String::new(),
            count => format!(" ({count} times)"),
        };
        ScriptError::new(self.line, format!("{text}: skipped and not checked{count}"))
    }
}

impl Reader {
    /// Parses a JSON object and stores it as a header or a record, or reads it as captured output.
    /// Unknown fields and record kinds are noted for the warnings. Returns whether the object
    /// belongs to the trace.
    fn read_object(&mut self, line: usize, text: &str, value: &Value) -> Result<bool, String> {
        let has = |name: &&str| value.get(name).is_some();
        let unknown = RefCell::default();
        if has(&"trace") {
            let nodes = Object::read(value, "", &unknown, parse_header)?;
            let is_new =
                |node: &NodeAtStart| self.nodes.iter().all(|known| known.node != node.node);
            let new: Vec<_> = nodes.into_iter().filter(is_new).collect();
            self.nodes.extend(new);
            self.trace_starts.push(self.records.len());
        } else if !["what", "node"].iter().any(has) {
            return self.read_captured_output(line, value);
        } else if let Some(record) =
            Object::read(value, "", &unknown, |object| self.parse_record(object))?
        {
            self.lines.push(line);
            self.texts.push(Arc::from(text));
            self.records.push(record);
        } else {
            let kind = value["what"].as_str().unwrap_or_default();
            let suggestion = closest_match(&kind.to_ascii_lowercase(), RECORD_KINDS.into_iter());
            self.has_likely_typos |= !kind.starts_with(|c: char| c.is_ascii_alphabetic());
            self.note_unknown_name(line, format!("the event {kind:?}"), suggestion);
            return Ok(true);
        }
        for UnknownField { path, suggestion } in unknown.into_inner() {
            self.note_unknown_name(line, format!("`{path}`"), suggestion.map(str::to_owned));
        }
        Ok(true)
    }

    /// Parses the program output that `go test -json` or Docker wrapped in a JSON object. Returns
    /// whether the output belongs to the trace. Output without a final line feed is kept in
    /// `partial_line` for the next call, and is assumed to belong to the trace.
    fn read_captured_output(&mut self, line: usize, value: &Value) -> Result<bool, String> {
        let mut texts = ["Output", "log"].iter().map(|name| value[name].as_str());
        let Some(text) = texts.find_map(|text| text) else {
            return Ok(false);
        };
        self.partial_line.push_str(text);
        if !text.ends_with('\n') {
            return Ok(true);
        }
        let mut is_trace = false;
        for FoundObject { text, value, .. } in Objects::new(&std::mem::take(&mut self.partial_line))
        {
            is_trace |= self.read_object(line, text, &value?)?;
        }
        Ok(is_trace)
    }

    /// Counts an occurrence of an unknown name, and sets `has_likely_typos` if there is a
    /// `suggestion`. At most [`ERROR_LIMIT`] different names are kept.
    fn note_unknown_name(&mut self, line: usize, description: String, suggestion: Option<String>) {
        self.has_likely_typos |= suggestion.is_some();
        // Compare only the last part of a path, so that the same field of two entries counts as one
        // name.
        let field_start = |description: &str| description.rfind('.').unwrap_or(0);
        let is_same = |known: &&mut UnknownName| {
            let known_name = &known.description[field_start(&known.description)..];
            let name = &description[field_start(&description)..];
            known.suggestion == suggestion && known_name.trim_matches('`') == name.trim_matches('`')
        };
        let is_full = self.unknown.len() == ERROR_LIMIT;
        match self.unknown.iter_mut().find(is_same) {
            Some(known) => known.count += 1,
            None if is_full => {}
            None => self.unknown.push(UnknownName {
                description,
                suggestion,
                line,
                count: 1,
            }),
        }
    }

    /// Returns the parsed trace, or the errors if there were any. `ignored_lines` are the numbers
    /// of the lines that do not belong to the trace.
    fn finish(mut self, ignored_lines: &[usize]) -> Result<ParsedTrace, Vec<ScriptError>> {
        if self.trace_starts.is_empty() && self.records.is_empty() && self.errors.is_empty() {
            let reason =
                format!("expected a trace: {HEADER_EXAMPLE} followed by one line per event");
            self.errors.push(ScriptError::new(1, reason));
        }
        if !self.errors.is_empty() {
            return Err(self.errors);
        }
        self.merge_traces();
        self.make_times_relative().map_err(|error| vec![error])?;
        let mut warnings: Vec<_> = self.unknown.iter().map(UnknownName::warning).collect();
        if let Some((first, more)) = ignored_lines.split_first() {
            let reason = match more.len() {
                0 => "skipped this line because it is not an event".to_owned(),
                more => format!("skipped this line and {more} more because they are not events"),
            };
            warnings.push(ScriptError::new(*first, reason));
        }
        if self.trace_starts.is_empty() {
            let reason =
                format!("{HEADER_EXAMPLE} is missing, so every node starts with an empty log");
            warnings.push(ScriptError::new(1, reason));
        }
        if self.nodes.is_empty() {
            self.nodes = infer_initial_nodes(&self.records);
        }
        insertion_sort_by_key(&mut self.nodes, |node| node.node);
        insertion_sort_by_key(&mut warnings, ScriptError::line);
        Ok(ParsedTrace {
            timed: !self.has_untimed_record && !self.records.is_empty(),
            trace: Trace {
                nodes: self.nodes,
                records: self.records,
            },
            lines: self.lines,
            texts: self.texts,
            remarks: warnings,
            is_doubtful: self.has_likely_typos,
        })
    }

    /// Merges the records of concatenated traces into one sequence, renumbers their positions, and
    /// raises their times where needed so that time never decreases. Does nothing for a single
    /// trace.
    fn merge_traces(&mut self) {
        if self.trace_starts.len() < 2 {
            return;
        }
        self.trace_starts[0] = 0;
        let order = merged_order(&self.records, &self.trace_starts);
        let sorted = order.iter().map(|at| self.records[*at].clone());
        let mut last_ms = 0;
        let sorted = sorted.zip(1..).map(|(record, position)| {
            last_ms = record.ms.max(last_ms);
            Record {
                position,
                ms: last_ms,
                ..record
            }
        });
        self.records = sorted.collect();
        self.lines = order.iter().map(|at| self.lines[*at]).collect();
        self.texts = order.iter().map(|at| self.texts[*at].clone()).collect();
    }

    /// Makes Unix timestamps relative to the first record. Fails if a time still exceeds
    /// [`MAX_NUMBER`].
    fn make_times_relative(&mut self) -> Result<(), ScriptError> {
        let origin_ms = self.records.first().map_or(0, |first| first.ms);
        let origin_ms = if origin_ms > MAX_NUMBER { origin_ms } else { 0 };
        for (record, line) in self.records.iter_mut().zip(&self.lines) {
            record.ms -= origin_ms;
            if record.ms > MAX_NUMBER {
                let reason = format!(
                    "`ms`: expected at most {MAX_NUMBER} ms since the first event, found {}",
                    record.ms
                );
                return Err(ScriptError::new(*line, reason));
            }
        }
        Ok(())
    }

    /// Parses a record, and sets `has_untimed_record` if it has no time. Returns `None` if its kind
    /// is unknown. Fails if a field is invalid, or if the time or position is lower than in the
    /// previous record.
    fn parse_record(&mut self, line: &Object<'_>) -> Result<Option<Record>, String> {
        let Some(what) = parse_record_kind(line.string("what")?, line)? else {
            return Ok(None);
        };
        let without_node = matches!(what, RecordKind::Violated { .. });
        let node = if without_node {
            line.integer_or("node", 0)?
        } else {
            parse_node_id(line, "node")?
        };
        let term = if without_node {
            line.integer_or("term", 0)?
        } else {
            line.integer("term")?
        };
        let trace_start = self.trace_starts.last().map_or(0, |first| *first);
        let last = self.records[trace_start..].last();
        let (last_ms, last_position) = last.map_or((0, 0), |last| (last.ms, last.position));
        let time = line.time_ms("ms")?;
        self.has_untimed_record |= time.is_none();
        let ms = time.unwrap_or(last_ms);
        if ms < last_ms {
            return Err(format!("`ms`: time goes backwards from {last_ms} to {ms}"));
        }
        let position = line.integer_or("position", last_position as u64 + 1)? as usize;
        if position < last_position {
            return Err(format!(
                "`position`: decreases from {last_position} to {position}"
            ));
        }
        Ok(Some(Record {
            position,
            ms,
            node,
            term,
            what,
        }))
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
