//! Tests of the evidence that a card shows.
use super::*;
use analysis::evidence::{Evidence, Kind, Query, last_delivery};

const WIDE: PaneSize = PaneSize::new(903.0, 574.0);
const ELECTED: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\nput 1 x=1\nstabilize\n";
const STALE_READ: &str =
    "isolate 1\ncampaign 2\nstabilize\nput 2 x=2\nstabilize\nget 1 x read=local\nstabilize\n";

/// Lays out a card that follows `commands`, in the Paper view.
fn card(commands: &str, shown: &[Kind], has_open_question: bool) -> DiagramVm {
    let mut run = run_to_end(&format!("{ELECTED}mark before\n{commands}"));
    let (since, end) = (run.named("before").expect("the script has the mark"), run.position());
    let message = last_delivery(&mut run, since, end);
    let query =
        Query { since, is_summary: true, shown: shown.to_vec(), message, ..Query::default() };
    let evidence = Evidence::find(&run, &query);
    let context = DiagramContext {
        evidence,
        has_open_question,
        in_lesson: true,
        depth: Depth::Paper,
        ..DiagramContext::of_run(&run)
    };
    let vm = from_context(&context, WIDE);
    assert_no_overlap(&vm);
    vm
}

#[test]
fn a_count_does_not_take_the_column_of_the_entry_that_it_counts() {
    let run = stale_tail();
    let evidence = Evidence::find(&run, &Query { is_summary: true, ..Query::of_step(&run) });
    assert!(evidence.indexes().any(|index| index == 7));
    let subject = Default::default();
    let context =
        DiagramContext { evidence, subject, in_lesson: true, ..DiagramContext::of_run(&run) };
    for width in (340..600).step_by(10) {
        let vm = from_context(&context, PaneSize::new(f64::from(width), 260.0));
        assert!(vm.ruler.ticks.iter().any(|tick| tick.text == "7"), "{width}");
    }
}

#[test]
fn the_counts_at_the_mark_of_a_script_fold_no_entry() {
    let run = figure_7();
    let evidence = Evidence::find(&run, &Query { is_summary: true, ..Query::default() });
    assert!(!evidence.counts.is_empty());
    let cell_counts = |evidence, width: i32| {
        let context =
            DiagramContext { evidence, depth: Depth::Paper, ..DiagramContext::of_run(&run) };
        let vm = from_context(&context, PaneSize::new(f64::from(width), 400.0));
        Vec::from_iter(vm.lanes.iter().map(|lane| lane.cells.len()))
    };
    for width in (340..900).step_by(20) {
        let of_step = Evidence { is_summary: false, ..evidence.clone() };
        assert_eq!(cell_counts(evidence.clone(), width), cell_counts(of_step, width), "{width}");
    }
}

#[test]
fn a_stale_read_is_red_and_has_its_proof_unless_a_question_is_open() {
    let history = |is_open| {
        let vm = card(STALE_READ, &[], is_open);
        assert!(vm.clients.is_empty(), "the history replaces the arrows");
        vm.foot.history.clone().expect("the read is stale")
    };
    let (judged, open) = (history(false), history(true));
    assert_eq!(judged.requests[1].ending, BarEnding::Stale);
    let texts = label_texts(&judged.labels);
    assert!(texts.contains("1, stale") && texts.contains("x is 2 by now"), "{texts}");
    assert_eq!(open.requests[1].ending, BarEnding::Ended);
    let is_neutral = |it: &LabelVm| matches!(it.style, LabelStyle::Strong | LabelStyle::Caption);
    assert!(open.guides.is_empty() && open.labels.iter().all(is_neutral));
}

#[test]
fn a_request_that_ended_before_the_interval_is_not_drawn() {
    assert!(card("crash 3\n", &[], false).clients.is_empty());
    assert_eq!(card("get 1 x\nstabilize\n", &[], false).clients.len(), 1);
}

#[test]
fn two_real_majorities_share_a_highlighted_node() {
    let vm = card("crash 1\ncampaign 3\nstabilize\n", &[Kind::Overlap], false);
    let counts = &vm.side.counts;
    assert!(counts.columns.len() == 2 && counts.columns.iter().all(|it| it.is_joined));
    assert_eq!(label_texts(&counts.labels), "n2 is in both | down | later");
    assert!(counts.shared[0].contains(counts.columns[0].voters[1].at));
}

#[test]
fn example_majorities_appear_only_on_request() {
    let inks = |shown| {
        Vec::from_iter(card("heal\n", shown, false).side.counts.columns.iter().map(|it| it.ink))
    };
    assert_eq!(inks(&[]), []);
    assert_eq!(inks(&[Kind::Example]), [Ink::Example; 2]);
    assert_eq!(inks(&[Kind::Voters]), [Ink::Neutral]);
}

#[test]
fn an_ignored_message_keeps_its_label_at_the_receiver() {
    let commands =
        "tick 1\nstabilize 1\nhold from=1 to=3\ncampaign 2\nstabilize\ndeliver from=1 to=3\nheal\n";
    let vm = card(commands, &[Kind::Message], false);
    let label = vm.messages.narrated.as_ref().expect("the gutter has room");
    assert_eq!(marker_text(label), "Heartbeat n1→n3 leaderCommit 2 ignored: old term");
    assert!(label.track.marker(label.progress).y >= vm.lanes[2].top);
}
