//! Tests that routine is told briefly, and in the same words however the user reaches a step.

use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;
use narration::{Narrator, StepReports};
use timeline::Timeline;

const TWO_WRITES: &str = "cluster nodes=3\ncampaign 1\nrun until quiet
    put 1 a=1\nrun until quiet\nput 1 b=2\nrun until quiet";

const RULE: &str = "A committed entry survives crashes and leader changes.";

fn narrate(narrator: &mut Narrator, timeline: &mut Timeline, position: usize) -> StepReports {
    timeline.seek(position);
    let step = narration::explain_step(timeline, Depth::Paper);
    narrator.abridge(timeline, Depth::Paper, step)
}

fn open() -> Timeline {
    script::open(TWO_WRITES, &Default::default()).expect("the script runs")
}

#[test]
fn a_rule_is_stated_once_and_stays_available() {
    let (mut narrator, mut timeline) = (Narrator::default(), open());
    let steps = (1..=timeline.len()).map(|at| narrate(&mut narrator, &mut timeline, at));
    let answers = steps.filter(|it| it.headline_text(Locale::EN).contains("receives the response"));
    let mentions = answers.map(|step| {
        let texts = [step.render_reasons(Locale::EN), step.render_omitted_rules(Locale::EN)];
        texts.map(|text| plain(&text).contains(RULE))
    });
    assert_eq!(Vec::from_iter(mentions), [[true, false], [false, true]]);
}

#[test]
fn a_step_reads_the_same_in_any_order() {
    let (mut forward, mut backward, mut timeline) =
        (Narrator::default(), Narrator::default(), open());
    let positions = 1..=timeline.len();
    let expected =
        Vec::from_iter(positions.clone().map(|at| narrate(&mut forward, &mut timeline, at)));
    for at in positions.rev() {
        assert_eq!(narrate(&mut backward, &mut timeline, at), expected[at - 1]);
        assert_eq!(narrate(&mut Narrator::default(), &mut timeline, at), expected[at - 1]);
    }
}

#[test]
fn a_rule_that_only_another_branch_has_stated_is_stated_again() {
    let (mut narrator, mut timeline) = (Narrator::default(), open());
    let end = timeline.len();
    narrate(&mut narrator, &mut timeline, end);
    let later =
        "cluster nodes=3\ncampaign 1\nrun until quiet\nrun 2s\nput 1 b=2\nrun until answered(1)";
    let mut other = script::open(later, &Default::default()).expect("the script runs");
    let end = other.len();
    let step = narrate(&mut narrator, &mut other, end);
    assert!(plain(&step.render_reasons(Locale::EN)).contains(RULE));
}
