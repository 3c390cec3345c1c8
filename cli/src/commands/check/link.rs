//! `raftglass check` for links.
use crate::error::CliError;
use crate::etcd_script::has_recorded_outputs;
use crate::initial_logs;
use crate::script::{describe_unexpected_violation, invariant_warnings, summary};
use course::link::{ENGINE, Link};
use script::{OpenOptions, ScriptError};
use std::path::Path;

/// Whether an argument is a link rather than a path: it looks like a link and no such file exists.
pub(super) fn is_link(text: &str) -> bool {
    let looks_like_one = text.starts_with('#') || text.contains("://") || text.contains("#r");
    looks_like_one && !Path::new(text).exists()
}

/// Whether the content of a file is a single link, such as the output of `raftglass link`.
pub(super) fn is_only_a_link(source: &str) -> bool {
    source.contains("#r1.") && !source.trim().contains(char::is_whitespace)
}

/// Replays a link and returns a report. The report is the error if the link is invalid, its script
/// fails, a goal is not met, or an invariant is violated unexpectedly. A trace or an etcd test
/// script in a link is checked like a file.
pub(super) fn check(text: &str) -> Result<String, CliError> {
    if puzzle::exercise::ExerciseLink::parse(text).is_some() {
        return Err(CliError::Failed(
            "link: this is an exercise; put it into a file and run `check --links FILE`".to_owned(),
        ));
    }
    let link = Link::parse(text).map_err(|error| CliError::Failed(format!("link: {error}")))?;
    if activity::Attempt::from_fields(&link.view).is_some() {
        return Err(CliError::Failed(
            "link: this is the result of a lesson or path; put it into a file and run `check \
             --links FILE`"
                .to_owned(),
        ));
    }
    let mut engine = format!("engine {}", link.engine);
    if !link.is_current_engine() {
        engine += &format!(", replayed with engine {ENGINE}, so the run might differ");
    }
    let describe = |errors: Vec<ScriptError>| {
        let lines = errors.iter().map(|error| format!("\nlink: {error}"));
        CliError::Failed(format!("link: {engine}{}", lines.collect::<String>()))
    };
    let mut run = link.open().map_err(describe)?;
    // Opening a trace or an etcd test script checks nothing.
    let is_etcd_script = !script::is_scenario(&link.script) && has_recorded_outputs(&link.script);
    if trace::is_trace(&link.script) || is_etcd_script {
        let summary = super::check_source(Path::new("link"), &link.script)?;
        return Ok(format!("link: {engine}, {summary}"));
    }
    let steps = run.timeline.len();
    let at = match link.position {
        Some(position) => format!(", opens at step {}", position.min(steps)),
        None => String::new(),
    };
    // The summary describes the whole run, wherever the link opens.
    let opening = run.timeline.position();
    run.timeline.seek(steps);
    let mut lines = vec![format!("link: {engine}, {}{at}", summary(&run))];
    run.timeline.seek(opening);
    lines.extend(initial_logs::warning(&run).map(|text| format!("  warning: {text}")));
    let departures = run.departures.iter();
    lines.extend(departures.map(|error| format!("  the replay diverges: {error}")));
    let plays =
        run.departures.is_empty() || script::play(&link.script, &OpenOptions::default()).is_ok();
    let violation = describe_unexpected_violation(&run);
    lines.extend(invariant_warnings(&run).iter().map(|warning| format!("  {warning}")));
    let mut met = 0;
    for goal in &run.goals {
        lines.push(match goal.first_reached(&mut run.timeline) {
            Some(step) => {
                met += 1;
                format!("  goal met at step {step}: {}", goal.condition)
            }
            None => format!("  goal not met: {}", goal.condition),
        });
    }
    let failed = met < run.goals.len() || violation.is_some() || !plays;
    lines.extend(violation.map(|violation| format!("  {violation}")));
    let text = lines.join("\n");
    if failed { Err(CliError::Failed(text)) } else { Ok(text) }
}
