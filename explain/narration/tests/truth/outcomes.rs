//! Requires an outcome for every command and for every delivered message.

use crate::audit::Report;
use crate::judge::{Judge, Verdict};
use crate::oracle::{Oracle, is_input};
use cluster::event::{Event, NetworkEvent};
use cluster::input::{Input, MessageInput, NodeInput};
use narration::StepReports;

/// Returns the reports of `step` that `tell` prints and that stepping stops at.
pub(crate) fn told(step: &StepReports) -> Vec<Report> {
    let reports = step.reports_in_order().filter(|it| it.is_event);
    reports.filter(|it| it.notable_headline().is_some()).map(Report::new).collect()
}

/// Returns a fault if the last input is a command and nothing is told. Ticks, stages and deliveries
/// are how a script without a clock passes time.
pub(crate) fn of_command(oracle: &Oracle, told: &[Report]) -> Option<String> {
    let passes_time = oracle.input().is_passing_time()
        || matches!(
            oracle.input(),
            Input::Node(_, NodeInput::Tick | NodeInput::Stage | NodeInput::ThreadStage { .. })
                | Input::Message(_, MessageInput::Deliver)
        );
    let first = oracle.events.first().filter(|_| !passes_time && told.is_empty())?;
    Some(format!("No outcome of a command: {}", first.to_string().replace(char::is_numeric, "")))
}

/// Returns a fault for each delivered message that has no report in the details, or that was
/// disturbed and has none by default. A report counts if it names the receiver, and its headline is
/// true of the events of that one delivery.
pub(crate) fn of_deliveries(
    oracle: &mut Oracle,
    by_default: &[Report],
    in_detail: &[Report],
) -> Vec<String> {
    let (events, mut faults) = (std::mem::take(&mut oracle.events), Vec::new());
    for input in events.chunk_by(|_, next| !is_input(next)) {
        let [Event::Network(NetworkEvent::Delivered { message }), ..] = input else {
            continue;
        };
        oracle.events = input.to_vec();
        let receiver = format!("n{}", message.to);
        let is_outcome = |report: &Report| {
            report.args.iter().any(|(_, text)| *text == receiver)
                && Judge::new(oracle, &report.args).verdict(report.sentences[0]) == Verdict::True
        };
        if !in_detail.iter().any(is_outcome) {
            faults.push(format!("No outcome of a {}", message.kind));
        } else if oracle.history.disturbed.contains(&message.id)
            && !by_default.iter().any(is_outcome)
        {
            faults.push(format!("No outcome by default of a disturbed {}", message.kind));
        }
    }
    oracle.events = events;
    faults
}
