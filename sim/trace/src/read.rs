//! Parses a trace from JSON Lines, as written by `raftglass trace --format jsonl` or by another
//! Raft implementation. `docs/your-raft.md` defines the format.
mod assemble;

use super::fields::{RECORD_KINDS, ROLES, parse_node_id, parse_record_kind};
use super::json::{Object, UnknownField};
use super::objects::{FoundObject, Objects, find_object_start};
use super::runs::{Part, Run};
use super::{NodeAtStart, Record, RecordKind, Trace, VERSION};
use etcd_scripts::{ERROR_LIMIT, ScriptError, closest_match, suggest};
use raft_core::StateType;
use serde_json::Value;
use sorting::SortWithKey;
use std::cell::RefCell;
use std::sync::Arc;

/// An example of a trace's header line, for error messages.
const HEADER_EXAMPLE: &str = r#"`{"trace":"raftglass","version":1,"nodes":[{"node":1},…]}`"#;

/// The maximum number of records in a trace.
pub(crate) const RECORD_LIMIT: usize = 200_000;

/// How far the time of a record can be before that of the previous record. A thread can read the
/// clock and then wait for its turn to write.
const CLOCK_SLACK_MS: u64 = 1_000;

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
    let mut before = text.lines().take_while(|line| !line.starts_with("cluster "));
    let names = [r#""trace""#, r#""what""#, r#"\"what\""#];
    let is_event = |line: &str| {
        find_object_start(line).is_some() && names.iter().any(|name| line.contains(name))
    };
    text.starts_with(['{', '[']) || before.any(is_event)
}

/// Parses a trace. If the text holds several runs, their records follow each other, and the nodes
/// are those of the first run.
///
/// # Errors
/// Returns at least one and at most [`ERROR_LIMIT`] errors if the text is not a valid trace.
pub fn read(text: &str) -> Result<ParsedTrace, Vec<ScriptError>> {
    read_runs(text).map(|(parsed, _)| parsed)
}

/// Parses a trace like [`read`], and also returns its runs, of which there is at least one.
pub(crate) fn read_runs(text: &str) -> Result<(ParsedTrace, Vec<Run>), Vec<ScriptError>> {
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
    nodes.sort_with_key(|node| node.node);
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
    /// One part per header line. Their ranges of records end where they start until `finish`.
    parts: Vec<Part>,
    records: Vec<Record>,
    lines: Vec<usize>,
    texts: Vec<Arc<str>>,
    errors: Vec<ScriptError>,
    /// Whether any record lacks a time.
    has_untimed_record: bool,
    /// Whether any record has a position.
    has_positions: bool,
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
        let text = suggest(&format!("{} is unknown", self.description), self.suggestion.as_deref());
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
            if self.parts.is_empty() && !self.records.is_empty() {
                self.parts.push(Part::default());
            }
            self.parts.push(Part {
                nodes,
                records: self.records.len()..self.records.len(),
                ..Part::default()
            });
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
            None => self.unknown.push(UnknownName { description, suggestion, line, count: 1 }),
        }
    }

    /// Returns the parsed trace, or the errors if there were any. `ignored_lines` are the numbers
    /// of the lines that do not belong to the trace.
    fn finish(
        mut self,
        ignored_lines: &[usize],
    ) -> Result<(ParsedTrace, Vec<Run>), Vec<ScriptError>> {
        if self.parts.is_empty() && self.records.is_empty() && self.errors.is_empty() {
            let reason =
                format!("expected a trace: {HEADER_EXAMPLE} followed by one line per event");
            self.errors.push(ScriptError::new(1, reason));
        }
        if !self.errors.is_empty() {
            return Err(self.errors);
        }
        let mut warnings: Vec<_> = self.unknown.iter().map(UnknownName::warning).collect();
        if let Some((first, more)) = ignored_lines.split_first() {
            let reason = match more.len() {
                0 => "skipped this line because it is not an event".to_owned(),
                more => format!("skipped this line and {more} more because they are not events"),
            };
            warnings.push(ScriptError::new(*first, reason));
        }
        if self.parts.is_empty() {
            self.parts.push(Part::default());
            let reason =
                format!("{HEADER_EXAMPLE} is missing, so every node starts with an empty log");
            warnings.push(ScriptError::new(1, reason));
        }
        let mut parsed = ParsedTrace {
            timed: !self.has_untimed_record && !self.records.is_empty(),
            trace: Trace { nodes: Vec::new(), records: Vec::new() },
            lines: Vec::new(),
            texts: Vec::new(),
            remarks: warnings,
            is_doubtful: self.has_likely_typos,
        };
        let runs = self.merge_runs(&mut parsed).map_err(|error| vec![error])?;
        parsed.trace.nodes = runs[0].nodes.clone();
        parsed.remarks.sort_with_key(|it| it.line);
        Ok((parsed, runs))
    }

    /// Parses a record, and sets `has_untimed_record` if it has no time. Returns `None` if its kind
    /// is unknown. Fails if a field is invalid, or if the time or position is lower than in the
    /// previous record.
    fn parse_record(&mut self, line: &Object<'_>) -> Result<Option<Record>, String> {
        let Some(what) = parse_record_kind(line.string("what")?, line)? else {
            return Ok(None);
        };
        let without_node = matches!(what, RecordKind::Violated { .. });
        let node =
            if without_node { line.integer_or("node", 0)? } else { parse_node_id(line, "node")? };
        let term = if without_node { line.integer_or("term", 0)? } else { line.integer("term")? };
        let trace_start = self.parts.last().map_or(0, |part| part.records.start);
        let last = self.records[trace_start..].last();
        let (last_ms, last_position) = last.map_or((0, 0), |last| (last.ms, last.position));
        let time = line.time_ms("ms")?;
        self.has_untimed_record |= time.is_none();
        let ms = time.unwrap_or(last_ms);
        if ms + CLOCK_SLACK_MS < last_ms {
            return Err(format!("`ms`: time goes backwards from {last_ms} to {ms}"));
        }
        self.has_positions |= line.get("position").is_some();
        let position = line.integer_or("position", last_position as u64 + 1)? as usize;
        if position < last_position {
            return Err(format!("`position`: decreases from {last_position} to {position}"));
        }
        Ok(Some(Record { position, ms: ms.max(last_ms), node, term, what }))
    }
}
