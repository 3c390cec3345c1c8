//! A list in an unknown language can cost a student a warning, but never the right points.
use super::class::NAMES;
use super::foreign_list::{ForeignList, email};
use super::{Imported, Lists, is_close};
use test_support::sweep;

const FULL_CLASSES: u64 = 300;

/// Returns the options for each way of answering all the questions in the warnings.
fn answers(imported: &Imported) -> Vec<String> {
    let mut answers = vec![String::new()];
    for flag in ["--link-column", "--order"] {
        let lines = imported.warnings.iter().flat_map(|it| it.lines()).map(str::trim);
        let offers = lines.filter(|line| line.starts_with(flag));
        let offers = Vec::from_iter(offers.filter_map(|line| line.split("  ").next()));
        if !offers.is_empty() {
            let extend = |start: String| offers.iter().map(move |it| format!("{start} {it}"));
            answers = answers.into_iter().flat_map(extend).collect();
        }
    }
    answers
}

/// Asserts the property for each student, and returns the number of students who were left out.
fn check_class(list: &ForeignList) -> usize {
    let lists = Lists { submissions: &list.csv, assignment: None, link_that_crashes: None };
    let imported = lists.import("");
    let context = format!("{}\n{imported:#?}", list.csv);
    let answered = Vec::from_iter(answers(&imported).iter().map(|it| lists.import(it).points));
    assert!(answered.iter().all(|it| it.len() == list.students), "still in doubt: {context}");
    for (student, name) in NAMES.iter().enumerate().take(list.students) {
        let (email, expected) = (email(student), list.true_points(student));
        let context = format!("{name} earned {expected}\n{context}");
        assert!(answered.iter().any(|points| is_close(points[&email], expected)), "{context}");
        if let Some(points) = imported.points.get(&email) {
            assert!(is_close(*points, expected), "{context}");
        } else {
            assert!(!list.is_beyond_doubt(student), "left out needlessly: {context}");
            assert!(imported.says_left_out(name), "{context}");
        }
    }
    list.students - imported.points.len()
}

#[test]
fn each_student_has_the_true_points_or_a_warning_with_an_option_that_gives_them() {
    let classes = sweep::map(sweep::seeds(FULL_CLASSES), |seed| {
        let list = ForeignList::new(seed);
        (check_class(&list), list)
    });
    // Each pair is for the lists without and with a column of feedback.
    let (mut students, mut left_out) = ([0; 2], [0; 2]);
    for (omissions, list) in classes {
        let kind = usize::from(list.has_feedback);
        students[kind] += list.students;
        left_out[kind] += omissions;
    }
    println!("left out without and with feedback: {left_out:?} of {students:?} students");
    assert!(!sweep::has_known_coverage() || !left_out.contains(&0), "no option was tried");
}
