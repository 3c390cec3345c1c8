//! Words the content of a box, and chooses the longest wording that fits on its one line.

use super::contents::Content;
use super::{Part, Status};
use crate::i18n::{args, keys};
use crate::view_model::{Scene, labels};
use cluster::view::MessageFields;
use diagram::Font;
use raft_core::{HardState, Index, MessageType, NodeId, Term};

/// The room for a line of a box, in the units of the drawing.
pub(super) const TEXT_WIDTH: i32 = 107;
/// The room for a title in the Ready's column, which fits `MsgStorageAppend`.
pub(super) const WIDE_TEXT_WIDTH: i32 = 116;
/// The space after a cell.
pub(super) const CELL_GAP: i32 = 3;
const CELL_PADDING: i32 = 3;
const STORAGE_APPEND: &str = "MsgStorageAppend";

/// The content of a box as it is drawn: some cells, and then a text.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct LineVm {
    pub cells: Vec<CellVm>,
    pub text: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct CellVm {
    pub index: Index,
    pub term: Term,
    pub width: i32,
}

/// A bare number in a cell is a term in the log diagram, so an index gets a sign.
pub(super) fn cell_label(index: Index) -> String {
    format!("#{index}")
}

impl LineVm {
    fn fits(&self) -> bool {
        let cells: i32 = self.cells.iter().map(|cell| cell.width + CELL_GAP).sum();
        cells + Font::BOLD.width(&self.text) <= TEXT_WIDTH
    }
}

pub(super) fn title(scene: Scene, part: Part, content: &Content) -> String {
    let name = match (part, content) {
        (_, Content::Indexes { committed, .. }) => {
            let title = format!("committed {committed}");
            let fits = Font::BOLD.width(&title) <= TEXT_WIDTH;
            return if fits { title } else { format!("commit {committed}") };
        }
        (Part::ToApply, _) => return scene.text(keys::INSIDE_TO_APPLY),
        (Part::SnapshotFile, _) => return scene.text(keys::INSIDE_SNAPSHOT_FILE),
        (Part::AppendThread, _) => return thread(scene.text(keys::NODE_THREAD_APPEND), content),
        (Part::ApplyThread, _) => return thread(scene.text(keys::NODE_THREAD_APPLY), content),
        (Part::Applyc, _) => "applyc",
        (Part::Vote, _) => "raft",
        (Part::Tracker, _) => "trk",
        (Part::Indexes, _) => "raftLog",
        (Part::Unstable, _) => "unstable",
        (Part::Msgs, _) => "msgs",
        (Part::MsgsAfterAppend, _) => "msgsAfterAppend",
        (Part::ConfirmedReads, _) => "readStates",
        (Part::StepsOnAdvance, _) => "stepsOnAdvance",
        (Part::HardState, _) => "HardState",
        (Part::SoftState, _) => "SoftState",
        (Part::Snapshot, _) => "Snapshot",
        (Part::StorageAppend, _) => STORAGE_APPEND,
        (Part::ReadStates, _) => "ReadStates",
        (Part::Entries, _) => "Entries",
        (Part::Messages, _) => "Messages",
        (Part::CommittedEntries, _) => "CommittedEntries",
        (Part::Wal, _) => "WAL",
        (Part::Storage, _) => "Storage",
        (Part::Transport, _) => "transport",
        (Part::StateMachine, _) => "kvstore",
        (Part::Advance, _) => "Advance",
    };
    name.to_owned()
}

/// Adds the number of a thread's jobs to its name, if it has several and there is room.
fn thread(name: String, content: &Content) -> String {
    let Content::Jobs(count @ 2.., _) = content else {
        return name;
    };
    let counted = format!("{name} ×{count}");
    if Font::PLAIN.width(&counted) <= TEXT_WIDTH { counted } else { name }
}

/// Returns the type of the messages that a storage thread is working on.
pub(super) fn subtitle(part: Part, content: &Content) -> Option<&'static str> {
    match (part, content) {
        (Part::AppendThread, Content::Jobs(..)) => Some(STORAGE_APPEND),
        (Part::ApplyThread, Content::Jobs(..)) => Some("MsgStorageApply"),
        _ => None,
    }
}

/// Returns the wordings of a content, the most detailed first. An empty box has none. `earlier` is
/// the content before the shown calls.
pub(super) fn wordings(scene: Scene, content: &Content, earlier: &Content) -> Vec<String> {
    let or_written = |text| vec![text, scene.text(keys::INSIDE_NOT_FSYNCED)];
    let or_fsynced = |text| vec![text, scene.text(keys::NODE_FSYNCED)];
    match *content {
        Content::Empty => Vec::new(),
        Content::Indexes { applied, .. } => vec![format!("applied {applied}")],
        Content::Log { snapshot, span, .. } => log(scene, snapshot, span),
        Content::Messages(ref list) => messages(scene, list),
        Content::Vote { term, vote } => {
            let vote = narration::format::node_or_none(vote);
            vec![
                format!("Term {term}, Vote {vote}"),
                format!("Term {term}, {vote}"),
                format!("Term {term}"),
            ]
        }
        Content::Matches(ref rows) => matches(rows, earlier),
        Content::Granted(ref voters) => {
            let counted = scene.fill(keys::INSIDE_GRANTED_COUNT, args![count = voters.len()]);
            let named = scene
                .fill(keys::INSIDE_GRANTED, args![nodes = labels::nodes(scene.locale, voters)]);
            if voters.is_empty() { vec![counted] } else { vec![named, counted] }
        }
        Content::SoftState(role) => vec![cluster::view::role_name(role).to_owned()],
        Content::HardState { state, is_of_election } => hard_state(state, is_of_election),
        Content::Reads(ref indexes) => {
            let listed = Vec::from_iter(indexes.iter().map(Index::to_string)).join(", ");
            vec![
                format!("Index {listed}"),
                scene.fill(keys::INSIDE_READS, args![count = indexes.len()]),
            ]
        }
        Content::SnapshotRecord(index) => vec![
            scene.fill(keys::INSIDE_SNAPSHOT_RECORD, args![index]),
            scene.text(keys::INSIDE_SNAPSHOT_RECORD_SHORT),
        ],
        Content::WrittenEntries { last } => {
            or_written(scene.fill(keys::INSIDE_WRITTEN_TO, args![last]))
        }
        Content::WrittenCommit(commit) => vec![
            scene.fill(keys::INSIDE_WRITTEN, args![what = format!("Commit {commit}")]),
            scene.fill(keys::INSIDE_WRITTEN, args![what = "Commit"]),
        ],
        Content::WrittenHardState => {
            or_written(scene.fill(keys::INSIDE_WRITTEN, args![what = "HardState"]))
        }
        Content::Fsynced { last } => or_fsynced(scene.fill(keys::INSIDE_FSYNCED_TO, args![last])),
        Content::FsyncedHardState => or_fsynced(scene.text(keys::INSIDE_HARD_STATE_FSYNCED)),
        Content::Applied { last, ref values } => {
            let applied = scene.fill(keys::INSIDE_APPLIED_TO, args![last]);
            if values.is_empty() { vec![applied] } else { vec![values.clone(), applied] }
        }
        Content::Append(span, ref responses) => {
            let entries = format!("#{}", labels::range(span));
            let responses = wordings(scene, responses, earlier).into_iter();
            let both = Vec::from_iter(responses.map(|it| format!("{entries} + {it}")));
            [both, vec![entries]].concat()
        }
        Content::Jobs(_, ref carried) => wordings(scene, carried, earlier),
    }
}

fn log(scene: Scene, snapshot: Option<Index>, span: Option<(Index, Index)>) -> Vec<String> {
    let named = |index: Index| scene.fill(keys::INSIDE_SNAPSHOT, args![index]);
    let Some((first, last)) = span else {
        return Vec::from_iter(snapshot.map(named));
    };
    let (entries, range) =
        (labels::entries(scene.locale, first, last), labels::range((first, last)));
    match snapshot {
        None => vec![entries, range],
        Some(index) => vec![
            format!("{} + {entries}", named(index)),
            format!("{} + {range}", named(index)),
            format!("snap {index} + {range}"),
            format!("snap + {range}"),
            range,
        ],
    }
}

/// Names every `Match`, or else the one that has changed or that all members have. A list of bare
/// numbers would not say whose they are, so the last wording only names the field.
fn matches(rows: &[(NodeId, Index)], earlier: &Content) -> Vec<String> {
    let named = |(node, index): &(NodeId, Index)| format!("{}={index}", labels::node(*node));
    let changed = match earlier {
        Content::Matches(old) => Vec::from_iter(rows.iter().filter(|row| !old.contains(row))),
        _ => Vec::new(),
    };
    let mut wordings = vec![format!("Match {}", Vec::from_iter(rows.iter().map(named)).join(", "))];
    if let [only] = changed[..] {
        wordings.push(format!("Match {}", named(only)));
    } else if let [(_, index), others @ ..] = rows
        && others.iter().all(|(_, it)| it == index)
    {
        wordings.push(format!("Match[*] = {index}"));
    }
    wordings.push("trk.Progress".to_owned());
    wordings
}

fn hard_state(HardState { term, vote, commit }: HardState, is_of_election: bool) -> Vec<String> {
    let election = format!("Term {term}, Vote {}", narration::format::node_or_none(vote));
    let all = format!("{election}, Commit {commit}");
    if is_of_election {
        vec![all, election, format!("Term {term}")]
    } else {
        vec![all, format!("Commit {commit}")]
    }
}

fn messages(scene: Scene, list: &[MessageFields]) -> Vec<String> {
    let (count, kind) = (list.len(), list[0].kind);
    let mut wordings = Vec::new();
    if let Some(call) = call_for(&list[0]) {
        wordings.push(if count == 1 { call } else { format!("{call} +{}", count - 1) });
    } else if list.iter().all(|message| message.kind == kind) {
        let receivers = Vec::from_iter(list.iter().map(|message| labels::node(message.to)));
        wordings.push(format!("{kind}→{}", receivers.join(", ")));
        let counted = if count == 1 { kind.to_string() } else { format!("{count} {kind}") };
        let short = counted.replace("Msg", "");
        wordings.extend([counted, short]);
    } else {
        wordings.push(format!("{kind} +{}", count - 1));
    }
    wordings.push(scene.fill(keys::INSIDE_MESSAGES, args![count]));
    wordings
}

/// Names a storage thread's response by the call that it leads to, because its type does not fit.
fn call_for(message: &MessageFields) -> Option<String> {
    Some(match (message.kind, message.entries) {
        (MessageType::MsgStorageAppendResp, _) if message.index == 0 => "appliedSnap()".to_owned(),
        (MessageType::MsgStorageAppendResp, _) => format!("stableTo({})", message.index),
        (MessageType::MsgStorageApplyResp, Some((_, last))) => format!("appliedTo({last})"),
        _ => return None,
    })
}

pub(super) fn line(content: &Content, wordings: &[String]) -> LineVm {
    if let Content::Jobs(_, carried) = content {
        return line(carried, wordings);
    }
    let mut lines = Vec::new();
    if let Content::Log { snapshot: None, span: Some((first, _)), entries } = content
        && !entries.is_empty()
    {
        let cells = Vec::from_iter((*first..).zip(entries).map(|(index, &(term, _))| CellVm {
            index,
            term,
            width: Font::BOLD.width(&cell_label(index)) + 2 * CELL_PADDING,
        }));
        if let [(_, command)] = &entries[..] {
            lines.push(LineVm { cells: cells.clone(), text: command.to_string() });
        }
        lines.push(LineVm { cells, text: String::new() });
    }
    let text = |text: &str| LineVm { cells: Vec::new(), text: text.to_owned() };
    lines.extend(wordings.iter().map(|it| text(it)));
    let fallback = if lines.is_empty() { "–" } else { "…" };
    lines.into_iter().find(LineVm::fits).unwrap_or_else(|| text(fallback))
}

pub(super) fn description(
    scene: Scene,
    title: &str,
    content: Option<&String>,
    status: Status,
    has_changed: bool,
) -> String {
    let status = match status {
        Status::Plain => None,
        Status::Done => Some(keys::NODE_STAGE_DONE),
        Status::NotNeeded => Some(keys::NODE_STAGE_SKIPPED),
        Status::Stalled => Some(keys::FOLD_STALLED),
    };
    let remarks = status.into_iter().chain(has_changed.then_some(keys::INSIDE_CHANGED));
    let mut parts = vec![title.to_owned()];
    parts.extend(content.cloned());
    parts.extend(remarks.map(|key| scene.text(key)));
    parts.join(" · ")
}
