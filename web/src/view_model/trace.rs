//! The trace panel: the position in a recorded trace, and the violations found in the whole trace.
use super::checks;
use crate::action::{Action, Time};
use crate::i18n::{args, keys};
use crate::store::Store;

/// Maximum number of findings, and of skipped lines, that are listed.
const MAX_FINDINGS: usize = 8;
/// Number of shown records of a step.
const MAX_RECORDS: usize = 8;
/// Maximum length of a shown record.
const MAX_CHARS: usize = 240;

/// The content of the trace panel.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TraceVm {
    /// The position, such as `Step 3 of 19`.
    pub location: String,
    /// The line number and the text of each record in the last step.
    pub records: Vec<(usize, String)>,
    /// A note that counts the records that are not listed, or empty.
    pub more_records: String,
    /// The summary of the findings.
    pub verdict: String,
    /// Whether there are no findings, and everything could be checked.
    pub is_clean: bool,
    pub findings: Vec<FindingVm>,
    /// A note that counts the findings that are not listed, or empty.
    pub more: String,
    /// A note for each line of the file that was skipped and therefore not checked.
    pub left_out: Vec<String>,
}

/// A violation of an invariant in the trace.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct FindingVm {
    /// The line in the file, such as `line 18`.
    pub location: String,
    pub text: String,
    /// Whether the violation is in the current step.
    pub is_current: bool,
    /// Seeks to the violation.
    pub action: Action,
}

/// Builds the trace panel. Returns `None` unless a trace is playing.
pub(crate) fn trace(store: &Store) -> Option<TraceVm> {
    let recording = store.lab().recording()?;
    let position = store.position();
    let records = recording.last_step();
    let findings = recording.findings();
    let more_text = |all: usize, shown: usize| {
        if all > shown {
            store.fill(keys::TRACE_MORE, args![count = all - shown])
        } else {
            String::new()
        }
    };
    let verdict = match findings.len() {
        0 if recording.has_likely_typos() => store.text(keys::TRACE_DOUBTFUL),
        0 => store.text(keys::TRACE_SOUND),
        1 => store.text(keys::TRACE_ONE_FINDING),
        count => store.fill(keys::TRACE_FINDINGS, args![count]),
    };
    let location = |line: usize| store.fill(keys::SCRIPT_LINE, args![line]);
    let listed = findings.iter().take(MAX_FINDINGS).map(|finding| FindingVm {
        location: location(finding.line),
        text: checks::describe_violation(store, &finding.violation),
        is_current: finding.position == position,
        action: Time::Seek(finding.position).into(),
    });
    Some(TraceVm {
        location: store.fill(
            keys::TRACE_PLACE,
            args![step = position, steps = recording.steps()],
        ),
        more_records: more_text(records.len(), MAX_RECORDS),
        records: records
            .iter()
            .take(MAX_RECORDS)
            .map(|(line, text)| (*line, text.chars().take(MAX_CHARS).collect()))
            .collect(),
        verdict,
        is_clean: findings.is_empty() && !recording.has_likely_typos(),
        findings: listed.collect(),
        more: more_text(findings.len(), MAX_FINDINGS),
        left_out: recording
            .warnings()
            .iter()
            .take(MAX_FINDINGS)
            .map(|remark| format!("{}: {}", location(remark.line()), remark.reason()))
            .collect(),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Action, Client, Panel, Run, View};
    use crate::view_model::style::Tone;
    use cluster::input::{Input, MessageId, MessageInput, NodeInput};

    /// Returns the first example in `docs/your-raft.md`.
    fn example() -> &'static str {
        let page = include_str!("../../../docs/your-raft.md");
        let (_, from) = page
            .split_once("```jsonl double-vote.jsonl\n")
            .expect("the page has it");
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
        let vm = trace(&store).expect("a trace is played");
        assert!(!vm.is_clean && vm.records.is_empty());
        assert_eq!(vm.findings.len(), 2);
        assert_eq!(vm.findings[0].location, "line 18");
        store.reduce(vm.findings[0].action.clone());
        let vm = trace(&store).expect("a trace is played");
        assert!(vm.findings[0].is_current && !vm.findings[1].is_current);
        assert_eq!(vm.records[0].0, 18);
        assert_eq!(end, 19);
        assert_eq!(checks::checks(&store).violations.len(), 1);
    }

    #[test]
    fn a_finding_late_in_a_long_trace_seeks_to_its_event() {
        let (head, rest) = example().split_once('\n').expect("it has lines");
        let quiet = "{\"node\":3,\"term\":0,\"what\":\"term\"}\n".repeat(21_000);
        let mut store = store_with_trace(&format!("{head}\n{quiet}{rest}"));
        let finding = trace(&store).expect("a trace is played").findings.remove(0);
        store.reduce(finding.action);
        let vm = trace(&store).expect("a trace is played");
        assert!(vm.findings[0].is_current && vm.records[0].0 > 21_000);
        assert_eq!(checks::checks(&store).violations.len(), 1);
    }

    #[test]
    fn a_skipped_line_is_listed_and_makes_the_verdict_doubtful() {
        let misspelt = example().replacen("\"what\":\"vote\"", "\"what\":\"Vote\"", 1);
        let vm = trace(&store_with_trace(&misspelt)).expect("a trace is played");
        assert_eq!(vm.left_out.len(), 1);
        assert!(vm.left_out[0].starts_with("line 3: ") && vm.left_out[0].contains("Vote"));
        assert!(!vm.is_clean);
        let rules = crate::view_model::tabs::summaries(
            &store_with_trace(&misspelt),
            crate::store::prefs::Tab::Safety,
        )
        .pop();
        assert_eq!(rules.map(|rules| rules.tone), Some(Tone::Neutral));
        let complete = trace(&store_with_trace(example())).expect("a trace is played");
        assert!(complete.left_out.is_empty());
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
        store.reduce(Run::ScriptLoaded {
            text: invalid,
            open_now: false,
        });
        assert_eq!(store.view.panel, Some(Panel::Script));
        assert!(store.lab() == &before);
        let problem = store.view.script.error.expect("it cannot be played");
        assert_eq!(problem.line(), 14);
        assert!(problem.reason().contains("found \"King\""), "{problem}");
    }
}
