//! Generated exercises: their stability, their quality, their links and their grading.

use puzzle::exercise::{Answers, Exercise, ExerciseLink, Level, LinkError};
use puzzle::report::Language;
use puzzle::{EntryFate, Reachability, Reason};

fn logs(exercise: &Exercise) -> String {
    let log = |node: &puzzle::Node| Vec::from_iter(node.log.iter().map(u64::to_string)).join(" ");
    Vec::from_iter(exercise.puzzle.nodes.iter().map(log)).join(" / ")
}

fn open(url: &str) -> Result<Exercise, LinkError> {
    ExerciseLink::parse(url).expect("it is an exercise")?.open()
}

/// Students have links and printed sheets with these seeds. Never update the expected values.
#[test]
fn version_1_exercises_never_change() {
    for (link, expected) in [
        ("#exercise=2&level=easy&v=1&reachable=yes&winners=13&fates=slslu", "1 2 3 / 1 1 1 / 1 2"),
        ("#exercise=6&level=easy&v=1&reachable=no", "1 1 1 3 / 1 4 / 1 3 4"),
        ("#exercise=0&level=medium&v=1&reachable=no", "1 2 2 / 1 4 / 1 4 / 1 1 / 1 3"),
        (
            "#exercise=1&level=medium&v=1&reachable=yes&winners=245&fates=sslslul",
            "1 1 / 1 1 4 4 / 1 1 3 3 3 / 1 1 4 / 1 1 4 4",
        ),
        (
            "#exercise=3&level=hard&v=1&reachable=yes&winners=235&fates=ssluuuuu",
            "1 1 2 / 1 1 2 2 / 1 1 2 2 2 / 1 1 1 / 1 1 3 3",
        ),
        ("#exercise=5&level=hard&v=1&reachable=no", "1 1 / 1 4 / 1 2 2 2 / 1 2 3 3 / 1 4 4"),
    ] {
        let exercise = open(link).expect(link);
        assert_eq!(logs(&exercise), expected);
        assert_eq!(exercise.link(Some(&exercise.key())).to_string(), link);
    }
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn exercises_have_known_answers_and_fit_their_level() {
    let mut checksum = 0u64;
    for level in Level::ALL {
        let mut impossible = 0;
        for seed in (0..59).chain([u32::MAX]) {
            let exercise = Exercise::generate(seed, level);
            let key = exercise.key();
            let link = exercise.link(Some(&key));
            let text = format!("{link} {}", logs(&exercise));
            let add = |sum: u64, byte| sum.wrapping_mul(31).wrapping_add(u64::from(byte));
            checksum = text.bytes().fold(checksum, add);
            assert!(is_perfect(&exercise.grade(&key)), "{text}");
            assert_eq!(exercise.grade(&Answers::default()).correct(), 0, "{text}");
            let read = ExerciseLink::parse(&link.to_string()).expect("it is an exercise");
            let answers = read.expect("it is valid").answers.expect("it has answers");
            assert!(is_perfect(&exercise.grade(&answers)), "{text}");
            match &exercise.solution.reachability {
                Reachability::Unknown => panic!("{text} has no answer"),
                Reachability::Unreachable(reason) => {
                    impossible += 1;
                    let needs_votes = matches!(reason, Reason::NoMajority { .. });
                    assert_ne!(*reason, Reason::NoOrder, "{text} has no explanation");
                    assert!(level == Level::Medium || needs_votes == (level == Level::Hard));
                }
                Reachability::Reachable(_) => {
                    let solved = exercise.solution.entries.iter().map(|it| (it.index, it.term));
                    assert_eq!(exercise.entries(), Vec::from_iter(solved), "{text}");
                    let has = |fate| key.fates.contains(&fate);
                    assert!(has(EntryFate::Safe) && has(EntryFate::Undecided), "{text}");
                    assert!(has(EntryFate::Lost) || level != Level::Medium, "{text}");
                    assert!(!has(EntryFate::Unknown), "{text}");
                    assert!(key.winners.len() < exercise.puzzle.nodes.len(), "{text}");
                }
            }
        }
        assert!((8..=22).contains(&impossible), "{level:?}: {impossible}");
    }
    assert_eq!(checksum, 11_888_408_297_347_693_732, "version 1 exercises must never change");
}

#[test]
fn each_answer_is_graded_separately() {
    let exercise = Exercise::generate(2, Level::Easy);
    let score = |change: fn(&mut Answers)| {
        let mut answers = exercise.key();
        change(&mut answers);
        let grade = exercise.grade(&answers);
        (grade.correct(), grade.total())
    };
    assert_eq!(score(|it| it.winners.reverse()), (7, 7));
    assert_eq!(score(|it| it.winners.truncate(1)), (6, 7));
    assert_eq!(score(|it| it.winners.push(1)), (6, 7));
    assert_eq!(score(|it| it.fates[0] = EntryFate::Lost), (6, 7));
    assert_eq!(score(|it| it.fates.clear()), (2, 7));
    assert_eq!(score(|it| it.reachable = Some(false)), (0, 7));
}

#[test]
fn links_have_defaults_and_damaged_links_are_rejected() {
    assert_eq!(ExerciseLink::parse("puzzle.html#logs=1%202"), None);
    assert_eq!(open("exercise=4"), Ok(Exercise::generate(4, Level::Medium)));
    for (rest, message) in [
        ("x", "`exercise`"),
        ("4294967296", "`exercise`"),
        ("2&level=", "`level`"),
        ("2&v=0", "`v`"),
        ("2&v=2&level=expert", "newer version"),
        ("2&reachable=ye", "`reachable`"),
        ("2&reachable=yes&winners=0", "`winners`"),
        ("2&reachable=yes&fates=q", "`fates`"),
        ("2&level=easy&reachable=yes&winners=4&fates=slslu", "do not fit"),
        ("2&level=easy&reachable=yes&winners=13&fates=slsl", "do not fit"),
    ] {
        let error = open(&format!("#exercise={rest}")).expect_err(rest);
        assert!(error.message(Language::English).contains(message), "{rest}");
    }
}

#[test]
fn a_figure_shows_every_entry_without_css() {
    let mut puzzle = puzzle::Puzzle::from_logs([vec![1, 17], vec![], vec![1]]);
    puzzle.nodes[0].label = "<a&b>".to_owned();
    puzzle.nodes[2].commit = Some(1);
    let svg = puzzle::figure::svg(&puzzle, Language::English);
    for text in ["&lt;a&amp;b&gt;", "17", "n2", "commit=1"] {
        assert!(svg.contains(&format!(">{text}</text>")), "{text}: {svg}");
    }
    assert_eq!(svg.matches("stroke=").count(), 3);
    assert!(!svg.contains("style") && !svg.contains("class="));
}

fn is_perfect(grade: &puzzle::exercise::Grade) -> bool {
    grade.correct() == grade.total()
}
