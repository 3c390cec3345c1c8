use super::*;
use crate::store::study::part::Part;
use activity::GivenAnswer;

const CARDS: [(&str, bool); 4] = [("start", false), ("who", true), ("why", false), ("end", false)];

fn part(ranges: &[&str]) -> Part<'static> {
    Part::new("01-a", ranges.iter().map(|it| (*it).to_owned()).collect(), &CARDS)
}

fn show(progress: &mut LessonProgress, part: &Part, cards: impl IntoIterator<Item = usize>) {
    cards.into_iter().for_each(|card| progress.record_card(part, card));
}

fn answer(progress: &mut LessonProgress) {
    let mut attempt = Attempt::new(Coursework::Path("any".to_owned()), 1);
    let (lesson, card) = ("01-a".to_owned(), "who".to_owned());
    attempt.record(GivenAnswer { lesson, card, given: None, is_right: false });
    progress.record_attempt(&attempt);
}

fn solve(progress: &mut LessonProgress, inputs: usize) {
    let link = Some(format!("#r1.{inputs}"));
    progress.record_solution("02-b", 1, &GoalResult { inputs, link });
}

fn example() -> LessonProgress {
    let mut progress = LessonProgress::default();
    show(&mut progress, &part(&[]), 0..3);
    answer(&mut progress);
    [7, 5, 9].into_iter().for_each(|inputs| solve(&mut progress, inputs));
    progress
}

fn standing(progress: &LessonProgress, part: &Part) -> (usize, bool) {
    let reading = progress.reading(part);
    (reading.card, reading.is_finished)
}

#[test]
fn a_skipped_card_or_question_leaves_a_lesson_unfinished() {
    let (mut progress, whole) = (LessonProgress::default(), part(&[]));
    show(&mut progress, &whole, [3]);
    assert_eq!(standing(&progress, &whole), (0, false));
    show(&mut progress, &whole, [0, 1]);
    assert_eq!(standing(&progress, &whole), (2, false));
    show(&mut progress, &whole, [2]);
    assert_eq!(standing(&progress, &whole), (2, false));
    answer(&mut progress);
    assert_eq!(standing(&progress, &whole), (4, true));
}

#[test]
fn excerpts_from_two_browsers_add_up_to_their_lesson() {
    let (mut here, mut there) = (LessonProgress::default(), LessonProgress::default());
    show(&mut here, &part(&["..who"]), 0..2);
    answer(&mut here);
    show(&mut there, &part(&["why.."]), 0..2);
    assert_eq!(standing(&here, &part(&[])), (2, false));
    here.merge(&there);
    assert_eq!(standing(&here, &part(&[])), (4, true));
}

#[test]
fn the_cards_and_answers_of_an_earlier_release_count() {
    for (stored, ranges) in [
        ("01-a 3/4 who=wrong -", &[][..]),
        ("01-a 0/0 who=wrong -\nexcerpt-01-a:who.. 2/3 - -", &["who.."]),
    ] {
        let (mut progress, part) = (LessonProgress::parse(stored), part(ranges));
        let last = part.cards.len() - 1;
        assert_eq!(standing(&progress, &part), (last, false), "{stored}");
        show(&mut progress, &part, [last]);
        assert!(progress.reading(&part).is_finished, "{stored}");
    }
    let by_its_goal = LessonProgress::parse("01-a 0/0 - 2");
    assert!(by_its_goal.reading(&part(&[])).is_finished);
}

#[test]
fn a_finished_lesson_stays_finished_when_it_gains_a_card() {
    let longer = [&CARDS[..], &[("more", true)]].concat();
    let longer = Part::new("01-a", Vec::new(), &longer);
    let mut progress = example();
    assert!(!progress.reading(&longer).is_finished);
    show(&mut progress, &part(&[]), [3]);
    assert!(LessonProgress::parse(&progress.serialize()).reading(&longer).is_finished);
}

#[test]
fn every_solution_is_kept_and_the_shortest_counts() {
    let progress = example();
    let inputs = Vec::from_iter(progress.solutions("02-b", 1).iter().map(|it| it.inputs));
    assert_eq!(inputs, [5, 7, 9]);
    assert_eq!(progress.get("02-b").and_then(|record| record.fewest_inputs), Some(5));
}

#[test]
fn progress_round_trips_and_keeps_unknown_lines() {
    let mut progress = example();
    show(&mut progress, &Part::new("Week 3: quiz", Vec::new(), &CARDS[..1]), [0]);
    assert_eq!(LessonProgress::parse(&progress.serialize()), progress);
    let foreign = "01-a 3/ten - -\n02-b 1/2 - 4 7s\n{}\nnonsense\n";
    let mut parsed = LessonProgress::parse(&format!("{HEADER}\n{foreign}"));
    assert_eq!(parsed.get("01-a"), None);
    assert_eq!(parsed.get("02-b").and_then(|record| record.fewest_inputs), Some(4));
    solve(&mut parsed, 3);
    let written = parsed.serialize();
    assert!(foreign.lines().all(|line| written.contains(line)));
    let again = LessonProgress::parse(&written);
    assert_eq!(again.get("02-b").and_then(|record| record.fewest_inputs), Some(3));
    for cut in 0..progress.serialize().len() {
        drop(LessonProgress::parse(&progress.serialize()[..cut]));
    }
}
