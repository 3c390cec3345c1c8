//! The parts of a `look` command that open a tab of the web app, select a call or a field, and say
//! what the diagram shows.
use crate::command::{self, Command};
use crate::scope::Scope;
use crate::{Run, SubjectCues};
use raft_core::NodeId;
use std::fmt;
use std::sync::Arc;

/// One call of a step. It is written as `send` for the first call of that function, and as `send:2`
/// for the second.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallSelector {
    /// The function's name in etcd or, for a part of an etcd function, in Rust.
    pub function: String,
    /// The number of calls of that function that precede this one in the step.
    pub occurrence: usize,
}

impl CallSelector {
    /// Parses a selector. Returns `None` if the name is empty or the number is not 1 or more.
    pub fn parse(text: &str) -> Option<Self> {
        let (function, number) = text.split_once(':').unwrap_or((text, "1"));
        let occurrence = number.parse::<usize>().ok()?.checked_sub(1)?;
        (!function.is_empty()).then(|| Self { function: function.to_owned(), occurrence })
    }
}

impl fmt::Display for CallSelector {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.occurrence {
            0 => f.write_str(&self.function),
            earlier => write!(f, "{}:{}", self.function, earlier + 1),
        }
    }
}

/// A `look` command with `tab`, `call` or `field`. It applies until the next such command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct InspectorCue {
    /// The 1-based line of the command.
    pub line: usize,
    /// The timeline position at which the command ran.
    pub position: usize,
    /// The node that this or the latest earlier `look` names, if any does.
    pub node: Option<NodeId>,
    /// The name of the tab that `tab` names or that has the call or the field. It is `None` for
    /// `tab=none`.
    pub tab: Option<&'static str>,
    /// Whether the command has `tab`. Otherwise a card shows the call and the field without a tab.
    pub is_tab_named: bool,
    /// The call to select in the step that led to `position`.
    pub call: Option<CallSelector>,
    /// The text of `line`, which quotes a piece of a line of the called function.
    pub quote: Option<String>,
    /// The dotted path of the field to select.
    pub field: Option<String>,
}

/// Returns the inspector cues of a scenario in script order. `run` must be the run of `source`.
pub fn inspector_cues(source: &str, run: &Run) -> Vec<InspectorCue> {
    SubjectCues::read(source, run).inspector
}

/// A `look` command with `diagram`, `focus-nodes`, `show`, `hide` or `since`. It applies to the
/// next card.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DiagramCue {
    /// The 1-based line of the command.
    pub line: usize,
    /// The name of the diagram.
    pub diagram: Option<&'static str>,
    /// The nodes of `focus-nodes`.
    pub focus: Vec<NodeId>,
    /// The words of `show`.
    pub shown: Vec<&'static str>,
    /// The words of `hide`.
    pub hidden: Vec<&'static str>,
    /// The name of an earlier mark or question.
    pub since: Option<Arc<str>>,
}

/// Returns the diagram cues of a scenario in script order. `run` must be the run of `source`.
pub fn diagram_cues(source: &str, run: &Run) -> Vec<DiagramCue> {
    SubjectCues::read(source, run).diagram
}

/// Returns the `look` in a command. Its cues have no line, position or node yet.
pub(crate) fn look_in(command: &Command) -> Option<Command> {
    /// Stands in for `leader`. The node of the cue comes from the run instead.
    const ANY_NODE: NodeId = 1;
    match command {
        Command::Look { .. } => Some(command.clone()),
        Command::Sequence(commands) => commands.iter().rev().find_map(look_in),
        Command::NeedsLeader { statement, nodes } => {
            let statement = statement.resolve_leader(ANY_NODE);
            look_in(&command::compile(&statement, &Scope::new(*nodes)).ok()?)
        }
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::OpenOptions;

    const ELECTED: &str = "cluster nodes=3 clock=off\ncampaign 2\nstabilize\n";

    fn cues(commands: &str) -> Vec<InspectorCue> {
        let source = format!("{ELECTED}{commands}");
        let run = crate::play(&source, &OpenOptions::default()).expect("the script runs");
        inspector_cues(&source, &run)
    }

    #[test]
    fn show_storage_and_diagram_storage_are_the_same_cue() {
        let cues = |look: &str| {
            let source = format!("{ELECTED}look {look}");
            crate::play(&source, &OpenOptions::default()).map(|run| diagram_cues(&source, &run))
        };
        assert_eq!(cues("diagram=storage").unwrap()[0].diagram, Some("storage"));
        assert_eq!(cues("diagram=storage"), cues("show=(storage)"));
        assert_eq!(cues("focus-nodes=(1,3)").unwrap()[0].focus, [1, 3]);
        assert!(cues("diagram=network show=(storage)").is_err());
        assert!(cues("focus-nodes=(1,4)").is_err());
    }

    #[test]
    fn a_call_or_a_field_implies_its_tab() {
        let found = cues(
            "look call=send:2\nlook 3\nlook field=raft.msgs\nlook leader tab=node call=Step\n\
             look tab=none",
        );
        let summary = |cue: &InspectorCue| (cue.line, cue.node, cue.tab);
        assert_eq!(
            found.iter().map(summary).collect::<Vec<_>>(),
            [
                (4, None, Some("calls")),
                (6, Some(3), Some("node")),
                (7, Some(2), Some("node")),
                (8, Some(2), None),
            ]
        );
        assert_eq!(found[0].call.as_ref().map(|call| call.occurrence), Some(1));
        assert_eq!(found[1].field.as_deref(), Some("raft.msgs"));
        let named = Vec::from_iter(found.iter().map(|cue| cue.is_tab_named));
        assert_eq!(named, [false, false, true, true]);
    }

    #[test]
    fn a_line_quotes_the_source_of_its_call() {
        let found = cues("look call=send line=\"m.term == 0 {\"\nlook call=send");
        let quotes = Vec::from_iter(found.iter().map(|cue| cue.quote.as_deref()));
        assert_eq!(quotes, [Some("m.term == 0 {"), None]);
    }

    #[test]
    fn a_cue_has_the_position_of_its_command() {
        let found = cues("look tab=calls\npropose 2 x=1\nlook call=appendEntry");
        assert_eq!(found[1].position, found[0].position + 1);
    }

    #[test]
    fn layers_are_shown_without_opening_a_tab() {
        let commands = "look show=(voters,applied)\nlook leader show=(timeline)";
        let source = format!("{ELECTED}{commands}");
        let run = crate::play(&source, &OpenOptions::default()).expect("the script runs");
        let shown = diagram_cues(&source, &run).into_iter().map(|cue| (cue.line, cue.shown));
        assert_eq!(Vec::from_iter(shown), [(4, vec!["voters", "applied"]), (5, vec!["timeline"])]);
        assert_eq!(cues(commands), []);
    }

    #[test]
    fn a_cue_shows_and_hides_evidence_since_an_earlier_card() {
        let source = format!("{ELECTED}mark a\nlook show=(votes) hide=(timers,stored) since=a");
        let run = crate::play(&source, &OpenOptions::default()).expect("the script runs");
        let (shown, hidden) = (vec!["votes"], vec!["timers", "stored"]);
        let expected =
            DiagramCue { line: 5, shown, hidden, since: Some("a".into()), ..DiagramCue::default() };
        assert_eq!(diagram_cues(&source, &run), [expected]);
    }

    #[test]
    fn inconsistent_arguments_are_errors() {
        for (command, expected) in [
            ("look", "a node id"),
            ("look follower=2", "a node id"),
            ("look call=send index=1", "a node id"),
            ("look call=send:0", "a function such as"),
            ("look call=:2", "a function such as"),
            ("look 1 line=\"return\"", "`call=`"),
            ("look call=send line=\" \"", "a piece of a line"),
            ("look tab=none field=raft", "another tab"),
            ("look show=(ballots)", "some of (committed,"),
            ("look hide=(ballots)", "some of (committed,"),
            ("look show=(votes) hide=(votes)", "that `show` does not have"),
            ("look since=later\nmark later", "no earlier mark or question"),
            ("look tab=cals", "did you mean `calls`"),
        ] {
            let errors = crate::play(&format!("{ELECTED}{command}"), &OpenOptions::default());
            let error = errors.expect_err(command)[0].to_string();
            assert!(error.contains(expected), "{command}: {error}");
        }
    }

    #[test]
    fn a_selector_is_printed_as_it_is_written() {
        for text in ["send", "send:2", "raftLog.maybeCommit"] {
            let selector = CallSelector::parse(text).expect("it is valid");
            assert_eq!(selector.to_string(), text);
        }
    }
}
