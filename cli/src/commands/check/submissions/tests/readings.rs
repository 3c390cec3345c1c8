//! A list in an unknown language can cost a student a warning, but never the right points.
use super::class::NAMES;
use super::foreign_list::{ForeignList, email};
use super::{Imported, Lists, is_close};
use std::collections::BTreeMap;
use test_support::sweep;

const FULL_CLASSES: u64 = 300;

/// Returns each option in a warning, with the points that the warning promises for it.
fn offers(warning: &str) -> Vec<(&str, f64)> {
    let (mut offers, mut points) = (Vec::new(), None);
    let parts = Vec::from_iter(warning.split('`'));
    for pair in parts.chunks_exact(2) {
        points = pair[0].split(' ').rev().find_map(|word| word.parse().ok()).or(points);
        offers.push((pair[1], points.expect("the points come before their options")));
    }
    offers
}

/// The gradebook of one list for each option so far. Many students' warnings show the same options.
type Imports = BTreeMap<String, Imported>;

fn import(list: &ForeignList, options: &str, imports: &mut Imports) -> Imported {
    let lists = Lists { submissions: &list.csv, assignment: None, link_that_crashes: None };
    imports.entry(options.to_owned()).or_insert_with(|| lists.import(options)).clone()
}

/// Asserts the property for one student, and returns whether the student was left out.
fn check_student(list: &ForeignList, imports: &mut Imports, student: usize) -> bool {
    let imported = import(list, "", imports);
    let (name, expected) = (NAMES[student], list.true_points(student));
    let context = format!("{name} earned {expected}\n{}\n{imported:#?}", list.csv);
    if let Some(points) = imported.points.get(&email(student)) {
        assert!(is_close(*points, expected), "{context}");
        return false;
    }
    assert!(!list.is_beyond_doubt(student), "left out needlessly: {context}");
    let start = format!("{name}: left out: ");
    let warning = imported.warnings.iter().find(|it| it.starts_with(&start)).expect(&context);
    let offers = offers(warning);
    assert!(offers.iter().any(|(_, points)| is_close(*points, expected)), "{context}");
    for (options, promised) in offers {
        let points = import(list, options, imports).points.get(&email(student)).copied();
        assert_eq!(points, Some(promised), "with {options}: {context}");
    }
    true
}

#[test]
fn each_student_has_the_true_points_or_a_warning_with_an_option_that_gives_them() {
    // Each pair is for the lists without and with a column of feedback.
    let (mut students, mut left_out) = ([0; 2], [0; 2]);
    for seed in sweep::seeds(FULL_CLASSES) {
        let list = ForeignList::new(seed);
        let (mut imports, kind) = (Imports::new(), usize::from(list.has_feedback));
        students[kind] += list.students;
        left_out[kind] +=
            (0..list.students).filter(|it| check_student(&list, &mut imports, *it)).count();
    }
    println!("left out without and with feedback: {left_out:?} of {students:?} students");
    assert!(!sweep::is_full() || !left_out.contains(&0), "no option was tried");
}
