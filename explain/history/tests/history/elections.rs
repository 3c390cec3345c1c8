//! The stops of an election.

use narration::format::Depth;
use narration::i18n::Locale;
use stops::{Outline, Shown, Transcript};
use timeline::Timeline;

fn play(commands: &str) -> Timeline {
    let source = format!("cluster seed=1 {commands}\nrun 900ms");
    let mut run = script::open(&source, &Default::default()).expect("the script runs");
    run.seek(0);
    run
}

/// Returns the headline of each stop that tells an event.
fn stops(run: &Timeline) -> Vec<String> {
    let (mut outline, mut cursor, mut headlines) = (Outline::default(), run.clone(), Vec::new());
    for position in 1..=run.len() {
        cursor.step();
        let step = narration::describe_step(cursor.lab(), cursor.events(), Depth::Paper);
        if outline.of(run, Shown::logs(Depth::Paper)).at(position).is_some() && step.is_event {
            headlines.push(step.headline_text(Locale::EN));
        }
    }
    headlines
}

fn splits(headlines: &[String]) -> Vec<&str> {
    headlines.iter().filter_map(|it| it.strip_prefix("Split vote: ")).collect()
}

#[test]
fn a_split_vote_is_one_stop_and_one_line_and_no_count_is_told_twice() {
    let mut run = play("nodes=5\nrun 1416ms\ncrash 3\ncampaign 1\ncampaign 4");
    let headlines = stops(&run);
    let expected =
        "n1 and n4 have 2 votes each but need 3, so a random timeout starts the next term.";
    assert_eq!(splits(&headlines), [expected]);
    let counts = headlines.iter().filter(|it| it.starts_with("n1 has 2 of 5 votes"));
    assert_eq!(counts.count(), 1, "{headlines:#?}");

    let mut transcript = Transcript::new(Locale::EN, Depth::Paper);
    while run.position() < run.len() && run.step() {
        transcript.add_step(&run);
    }
    let lines = transcript.lines().iter().map(|line| line.report.headline_text(Locale::EN));
    assert_eq!(splits(&Vec::from_iter(lines)), [expected]);
}

#[test]
fn three_candidates_that_only_vote_for_themselves_split_the_vote() {
    let headlines = stops(&play("nodes=3\ncampaign 1\ncampaign 2\ncampaign 3"));
    let splits = splits(&headlines);
    assert!(matches!(splits[..], [it] if it.contains("n1 (1), n2 (1), n3 (1)")), "{headlines:#?}");
}

#[test]
fn candidates_in_a_minority_do_not_split_the_vote() {
    let headlines = stops(&play("nodes=4\npartition (1,2) (3,4)\ncampaign 1\ncampaign 3"));
    assert_eq!(splits(&headlines), [""; 0]);
    assert!(headlines.iter().any(|it| it.starts_with("n1 has 2 of 4 votes")), "{headlines:#?}");
}
