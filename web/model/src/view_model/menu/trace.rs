//! The trace panel: the position in a recorded trace, and the violations found in the whole trace.
use crate::action::{Action, Time};
use crate::i18n::{args, keys};
use crate::view_model::Scene;
use crate::view_model::inspect::safety;
use ::trace::recording::{CHECKED_INVARIANTS, Liveness, Recording};
use diagram::style::Tone;

/// Maximum number of findings, and of skipped lines, that are listed.
const MAX_FINDINGS: usize = 8;
/// Maximum number of a step's records that are shown.
const MAX_RECORDS: usize = 8;
/// Maximum length of a shown record.
const MAX_CHARS: usize = 240;

/// The content of the trace panel.
#[derive(Clone, Debug, PartialEq)]
pub struct TraceVm {
    /// The position, such as `Step 3 of 19`.
    pub location: String,
    /// The line number and the text of each record in the last step.
    pub records: Vec<(usize, String)>,
    /// A note that counts the records that are not listed, or empty.
    pub more_records: String,
    /// The summary of the findings.
    pub verdict: String,
    /// Bad if the trace has violations or seems to have misspelled names. Good if it has none and
    /// commits an entry. Otherwise neutral.
    pub tone: Tone,
    pub findings: Vec<FindingVm>,
    /// A note that counts the findings that are not listed, or empty.
    pub more: String,
    /// Notes that qualify the verdict: a lack of progress, unchecked invariants and skipped lines.
    pub notes: Vec<String>,
}

/// A violation of an invariant in the trace.
#[derive(Clone, Debug, PartialEq)]
pub struct FindingVm {
    /// The line in the file, such as `line 18`.
    pub location: String,
    pub text: String,
    /// Whether the violation is in the current step.
    pub is_current: bool,
    /// Seeks to the violation.
    pub action: Action,
}

/// Builds the trace panel. Returns `None` unless a trace is playing.
pub fn trace(scene: Scene) -> Option<TraceVm> {
    let recording = scene.lab().recording()?;
    let position = scene.position();
    let records = recording.last_step();
    let findings = recording.findings();
    let more_text = |all: usize, shown: usize| {
        if all > shown {
            scene.fill(keys::TRACE_MORE, args![count = all - shown])
        } else {
            String::new()
        }
    };
    let verdict = match findings.len() {
        0 if recording.has_likely_typos() => scene.text(keys::TRACE_DOUBTFUL),
        0 => scene.fill(keys::TRACE_SOUND, args![count = recording.checked_invariants().len()]),
        1 => scene.text(keys::TRACE_ONE_FINDING),
        count => scene.fill(keys::TRACE_FINDINGS, args![count]),
    };
    let location = |line: usize| scene.fill(keys::SCRIPT_LINE, args![line]);
    let listed = findings.iter().take(MAX_FINDINGS).map(|finding| FindingVm {
        location: location(finding.line),
        text: safety::describe_violation(scene, &finding.violation),
        is_current: finding.position == position,
        action: Time::Seek(finding.position).into(),
    });
    let mut notes = scope_notes(scene, recording);
    for warning in recording.warnings().iter().take(MAX_FINDINGS) {
        notes.push(format!("{}: {}", location(warning.line), warning.reason));
    }
    let tone = match recording.liveness() {
        _ if !findings.is_empty() || recording.has_likely_typos() => Tone::Bad,
        Liveness::Live => Tone::Good,
        _ => Tone::Neutral,
    };
    Some(TraceVm {
        location: scene.fill(keys::TRACE_PLACE, args![step = position, steps = recording.steps()]),
        more_records: more_text(records.len(), MAX_RECORDS),
        records: records
            .iter()
            .take(MAX_RECORDS)
            .map(|(line, text)| (*line, text.chars().take(MAX_CHARS).collect()))
            .collect(),
        verdict,
        tone,
        findings: listed.collect(),
        more: more_text(findings.len(), MAX_FINDINGS),
        notes,
    })
}

/// Returns a note if the cluster stalled, and a note that names the unchecked invariants.
fn scope_notes(scene: Scene, recording: &Recording) -> Vec<String> {
    let mut notes = Vec::new();
    match recording.liveness() {
        Liveness::NothingCommitted => notes.push(scene.text(keys::TRACE_NOTHING_COMMITTED)),
        Liveness::Stalled { first_line, last_line, .. } => {
            notes
                .push(scene.fill(keys::TRACE_STALLED, args![first = first_line, last = last_line]));
        }
        _ => {}
    }
    let mut unchecked = Vec::new();
    for name in &CHECKED_INVARIANTS {
        if !recording.checked_invariants().contains(name) {
            unchecked.push(safety::invariant_label(scene, name));
        }
    }
    if !unchecked.is_empty() {
        notes.push(scene.fill(keys::TRACE_UNCHECKED, args![names = unchecked.join("; ")]));
    }
    notes
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Action, Client, Panel, Run, View};
    use crate::store::Store;
    use cluster::input::{Input, MessageId, MessageInput, NodeInput};

    /// Returns the first example in `docs/your-own.md`.
    fn example() -> &'static str {
        let page = include_str!("../../../../../docs/your-own.md");
        let (_, from) = page.split_once("```jsonl double-vote.jsonl\n").expect("the page has it");
        from.split_once("```").expect("it has an end").0
    }

    fn store_with_trace(text: &str) -> Store {
        let mut store = Store::fresh();
        store.reduce(View::Open(Panel::Script));
        store.open_script_text(text);
        store
    }

    #[test]
    fn a_trace_opens_at_its_beginning_and_lists_all_findings() {
        let mut store = store_with_trace(example());
        assert_eq!(store.view.panel, None);
        assert_eq!(store.position(), 0);
        let end = store.run.timeline.len();
        let vm = trace(store.scene()).expect("a trace is played");
        assert!(vm.tone == Tone::Bad && vm.records.is_empty());
        assert_eq!(vm.findings.len(), 2);
        assert_eq!(vm.findings[0].location, "line 18");
        store.reduce(vm.findings[0].action.clone());
        let vm = trace(store.scene()).expect("a trace is played");
        assert!(vm.findings[0].is_current && !vm.findings[1].is_current);
        assert_eq!(vm.records[0].0, 18);
        assert_eq!(end, 19);
        assert_eq!(safety::checks(store.scene()).violations.len(), 1);
    }

    #[test]
    fn a_finding_late_in_a_long_trace_seeks_to_its_event() {
        let (head, rest) = example().split_once('\n').expect("it has lines");
        let quiet = "{\"node\":3,\"term\":0,\"what\":\"term\"}\n".repeat(21_000);
        let mut store = store_with_trace(&format!("{head}\n{quiet}{rest}"));
        let finding = trace(store.scene()).expect("a trace is played").findings.remove(0);
        store.reduce(finding.action);
        let vm = trace(store.scene()).expect("a trace is played");
        assert!(vm.findings[0].is_current && vm.records[0].0 > 21_000);
        assert_eq!(safety::checks(store.scene()).violations.len(), 1);
    }

    #[test]
    fn a_skipped_line_is_listed_and_the_trace_is_not_green() {
        let misspelt = example().replacen("\"what\":\"vote\"", "\"what\":\"Vote\"", 1);
        let vm = trace(store_with_trace(&misspelt).scene()).expect("a trace is played");
        let skipped = vm.notes.last().expect("there is a note");
        assert!(skipped.starts_with("line 3: ") && skipped.contains("Vote"));
        assert_eq!(vm.tone, Tone::Bad);
        let rules = crate::view_model::page::tabs::summaries(
            store_with_trace(&misspelt).scene(),
            crate::store::base::prefs::Tab::Safety,
        )
        .pop();
        assert_eq!(rules.map(|rules| rules.tone), Some(Tone::Neutral));
        let complete = trace(store_with_trace(example()).scene()).expect("a trace is played");
        assert_eq!(complete.notes.len(), vm.notes.len() - 1);
    }

    #[test]
    fn in_a_trace_with_two_runs_the_details_list_only_the_events_of_the_current_run() {
        let run = r#"{"trace":"raftglass","version":1,"nodes":[{"node":1},{"node":2}]}
{"node":1,"term":1,"what":"role","role":"StateCandidate"}
"#;
        let mut store = store_with_trace(&run.repeat(2));
        let [first, second] = [1, 2].map(|position| {
            store.run.timeline.seek(position);
            crate::view_model::inspect::events::details(store.scene()).events
        });
        assert!(!first.is_empty());
        assert_eq!(first, second);
    }

    #[test]
    fn only_a_trace_with_progress_is_green() {
        let tones = |text: &str| {
            let store = store_with_trace(text);
            let vm = trace(store.scene()).expect("a trace is played");
            let tab = crate::store::base::prefs::Tab::Safety;
            let summary = crate::view_model::page::tabs::summaries(store.scene(), tab).pop();
            assert_eq!(summary.map(|summary| summary.tone), Some(vm.tone));
            (vm.tone, vm.notes.join("\n"))
        };
        let elected = example().lines().take(15).collect::<Vec<_>>().join("\n");
        let (tone, notes) = tones(&elected);
        assert_eq!(tone, Tone::Neutral);
        assert!(notes.contains("Nothing was committed") && notes.contains("Leader Completeness"));
        let replica = r#"{"node":3,"term":1,"what":"append","entries":[{"index":1,"term":1}]}"#;
        let commit = r#"{"node":1,"term":1,"what":"commit","index":1}"#;
        let (tone, notes) = tones(&format!("{elected}\n{replica}\n{commit}"));
        assert_eq!(tone, Tone::Good);
        assert!(notes.ends_with(": entries are applied in order."), "{notes}");
    }

    #[test]
    fn a_verdict_without_violations_says_that_no_majority_is_counted() {
        let elected = example().lines().take(15).collect::<Vec<_>>().join("\n");
        let vm = trace(store_with_trace(&elected).scene()).expect("a trace is played");
        assert!(vm.verdict.contains("not counted"), "{}", vm.verdict);
    }

    #[test]
    fn the_node_bar_of_a_trace_does_not_mention_actions() {
        let help = |store: &Store| {
            crate::view_model::toolbar::node::node(store.scene(), store.screen()).help
        };
        assert!(help(&Store::fresh()).contains("actions"));
        assert!(!help(&store_with_trace(example())).contains("actions"));
    }

    #[test]
    fn a_trace_accepts_no_input() {
        let mut store = store_with_trace(example());
        let before = store.lab().clone();
        for action in [
            Action::Client(Client::ProposeDraft),
            Action::from(Input::Node(1, NodeInput::Crash)),
            Action::from(Input::Message(MessageId(1), MessageInput::Deliver)),
        ] {
            store.reduce(action);
            assert_eq!(*store.lab(), before);
        }
    }

    #[test]
    fn an_invalid_trace_shows_its_line_and_keeps_the_run() {
        let mut store = Store::fresh();
        let before = store.lab().clone();
        let invalid = example().replace("StateLeader", "King");
        store.reduce(Run::ScriptLoaded { text: invalid, open_now: false });
        assert_eq!(store.view.panel, Some(Panel::Script));
        assert!(store.lab() == &before);
        let problem = store.view.script.error.expect("it cannot be played");
        assert_eq!(problem.line, 14);
        assert!(problem.reason.to_string().contains("found \"King\""), "{problem}");
    }
}
