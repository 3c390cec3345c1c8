//! Checks that the calls and fields that a lesson selects exist in its run.
use super::{CardAnchor, Problem, ViewRule, anchor_after_answer, card_anchors};
use etcd_map::{catalogue, fields};
use i18n::Depth;
use script::{CallSelector, InspectorCue, Run, SubjectCues, closest_match};
use sorting::SortWithKey;
use timeline::Timeline;

/// Returns a problem for each call that does not run in its step, each field that its node does not
/// have, and each cue that no card shows. `file` is the name of the script, and `view` is the view
/// that the lesson chooses.
pub(super) fn check(file: &str, script: &str, run: &Run, view: Option<ViewRule>) -> Vec<Problem> {
    let mut anchors = card_anchors(run);
    let subjects = SubjectCues::read(script, run);
    anchors.extend(subjects.looks.iter().filter_map(|look| anchor_after_answer(run, look)));
    anchors.sort_with_key(|anchor| anchor.line);
    let view = match view {
        Some(ViewRule::Always(Depth::Paper)) => Depth::Paper,
        Some(ViewRule::Always(Depth::Etcd) | ViewRule::PerCard) | None => Depth::Etcd,
    };
    let cues = subjects.inspector;
    let mut timeline = run.timeline.clone();
    let mut problems = Vec::new();
    for (index, cue) in cues.iter().enumerate() {
        let mut report = |message| problems.push(Problem::new(file, cue.line, message));
        let end = cues.get(index + 1).map_or(usize::MAX, |next| next.line);
        let card = anchors.iter().find(|card| (cue.line + 1..=end).contains(&card.line));
        let Some(card) = card else {
            report("no card shows this `look`: expected a `mark`, `ask` or `goal` after it".into());
            continue;
        };
        timeline.seek(card.position);
        if let Some(Err(message)) = cue.call.as_ref().map(|call| check_call(call, cue, &timeline)) {
            report(message);
        }
        if let Some(Err(message)) =
            cue.field.as_ref().map(|path| check_field(path, view, card, &timeline))
        {
            report(message);
        }
    }
    problems
}

/// Checks that the step of the card, at which `timeline` is positioned, makes the call.
fn check_call(call: &CallSelector, cue: &InspectorCue, timeline: &Timeline) -> Result<(), String> {
    let name = &call.function;
    if catalogue::find(name).is_none() {
        let known = catalogue::FUNCTIONS.iter().map(|function| function.name);
        return Err(format!("there is no function `{name}`{}", hint(name, known)));
    }
    if cue.position != timeline.position() {
        return Err(format!(
            "the next card is at a later step than `{call}`: move `look` right above the card"
        ));
    }
    let calls = timeline.calls();
    let names = Vec::from_iter(calls.iter().map(etcd_map::text::name));
    let count = names.iter().filter(|other| *other == name).count();
    match count {
        _ if count > call.occurrence => Ok(()),
        0 if names.is_empty() => Err(format!("`{name}` does not run: this step has no calls")),
        0 => Err(format!("`{name}` does not run in this step, which calls {}", names.join(", "))),
        _ => {
            Err(format!("there is no call `{call}`: the last one in this step is `{name}:{count}`"))
        }
    }
}

/// Checks that the card's node has the field.
fn check_field(
    path: &str,
    view: Depth,
    card: &CardAnchor,
    timeline: &Timeline,
) -> Result<(), String> {
    let Some(node) = card.look.map(|look| look.node) else {
        return Err(format!("`{path}` needs a node: expected `look NODE field={path}`"));
    };
    let paths = fields::paths(timeline.lab(), node, view);
    if paths.iter().any(|known| known == path) {
        return Ok(());
    }
    let hint = hint(path, paths.iter().map(String::as_str));
    Err(format!("n{node} has no field `{path}` at this step{hint}"))
}

/// Returns a suggestion to append to an error, or an empty string if no known name is similar.
fn hint<'a>(written: &str, known: impl Iterator<Item = &'a str>) -> String {
    let similar = closest_match(written, known);
    similar.map_or_else(String::new, |name| format!(" (did you mean `{name}`?)"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lesson::run;

    fn problems(commands: &str) -> String {
        let script = format!("cluster clock=off\ncampaign 1\nstabilize\npropose 1 x=1\n{commands}");
        let run = run(&script).expect("the script runs");
        let found = check("lesson.raft", &script, &run, None);
        Vec::from_iter(found.iter().map(Problem::to_string)).join("\n")
    }

    #[test]
    fn a_call_that_runs_and_a_field_that_exists_are_accepted() {
        let commands = "look 1 call=maybeSendAppend:2 field=raftLog.unstable.offset\nmark a";
        assert_eq!(problems(commands), "");
        let outcome =
            "ask a number answer=1\nlook outcome=a call=appendEntry\nlook tab=none\nmark b";
        assert_eq!(problems(outcome), "");
    }

    #[test]
    fn each_mistake_is_reported_at_the_look() {
        for (commands, expected) in [
            ("look call=MaybeDecrTo\nmark a", "does not run in this step"),
            ("look call=apendEntry\nmark a", "did you mean `appendEntry`"),
            ("look call=appendEntry:2\nmark a", "is `appendEntry:1`"),
            ("look call=appendEntry\nstage 1\nmark a", "at a later step"),
            ("look field=raftLog\nmark a", "needs a node"),
            ("look 1 field=raftLog.comitted\nmark a", "`raftLog.committed`"),
            ("look 2 field=trk.Progress.9\nmark a", "n2 has no field"),
            ("look tab=node\nlook tab=calls\nmark a", "no card shows"),
        ] {
            let found = problems(commands);
            assert!(found.starts_with("lesson.raft:5: "), "{commands}: {found}");
            assert!(found.contains(expected), "{commands}: {found}");
        }
    }
}
