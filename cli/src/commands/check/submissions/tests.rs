//! Property tests of the gradebook: one mistake in a class list never gives a student wrong points
//! or loses a student silently. They run in this process, so that they can make the worker fail.
mod class;
mod damage;
mod foreign_list;
mod readings;

use super::library::Library;
use super::worker::Failure;
use super::{Assignment, Gradebook, Grader, Messages, ReadingOptions, Readings, grade};
use crate::class_list;
use clap::{Arg, ArgAction, Args, Command, FromArgMatches};
use class::{Class, Form, MAXIMUM};
use damage::Damage;
use proptest::prelude::*;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::path::Path;
use test_support::sweep;

thread_local! {
    /// The worker's response to each link, because the same links occur in many classes.
    static RESPONSES: RefCell<BTreeMap<String, String>> = RefCell::default();
}

/// The points in a gradebook by mail address, and the warnings.
#[derive(Clone, Debug)]
struct Imported {
    points: BTreeMap<String, f64>,
    warnings: Vec<String>,
    summary: String,
}

impl Imported {
    fn says_left_out(&self, name: &str) -> bool {
        let warnings = self.warnings.iter().filter_map(|it| it.strip_prefix("warning: "));
        let mut omissions = warnings.filter_map(|it| it.split_once(": left out: "));
        omissions.any(|(names, _)| names.split("; ").any(|it| it == name))
    }
}

/// The input of the grader.
struct Lists<'a> {
    submissions: &'a str,
    assignment: Option<&'a str>,
    link_that_crashes: Option<&'a str>,
}

impl Lists<'_> {
    /// Returns the gradebook. `options` are the command line's options about the reading.
    fn import(&self, options: &str) -> Imported {
        let mut library = Library::new(&[]).expect("no directory is read");
        let assignment = self.assignment.map(|text| {
            let listed = class_list::from_text(text).students;
            Assignment::new(Path::new("list.csv"), listed, &library).expect("it is valid")
        });
        let mut ask = |link: &str| {
            if self.link_that_crashes.is_some_and(|url| url.ends_with(link)) {
                return Err(Failure::Crashed);
            }
            let respond =
                || serde_json::to_string(&grade::grade(link, &mut library)).expect("JSON");
            Ok(RESPONSES
                .with_borrow_mut(|it| it.entry(link.to_owned()).or_insert_with(respond).clone()))
        };
        let (class, options) = (class_list::from_text(self.submissions), parse_options(options));
        let orders = class.orders(options.order.unwrap_or_default()).expect("the order fits");
        let no_lessons = Library::default();
        let mut grader = Grader::new(&no_lessons, assignment.as_ref(), &mut ask);
        let readings = Readings::new(&class, &options.link_column, &orders, &mut grader);
        let gradebook: Gradebook = format!("moodle:{MAXIMUM}").parse().expect("it is valid");
        let listed = Vec::from_iter(assignment.iter().flat_map(Assignment::students));
        let (readings, mut messages) = (readings.expect("the columns fit"), Messages::default());
        let export = gradebook.export(&readings, &listed, "points", &mut messages);

        let mut points = BTreeMap::new();
        for line in csv::Reader::from_reader(export.csv.as_bytes()).into_records() {
            let line = line.expect("the file is CSV");
            let number = line[line.len() - 2].parse().expect("a number");
            assert_eq!(points.insert(line[1].to_owned(), number), None, "{line:?}");
        }
        Imported { points, warnings: messages.warnings, summary: export.summary }
    }
}

fn parse_options(options: &str) -> ReadingOptions {
    let flag = |name| Arg::new(name).long(name).action(ArgAction::SetTrue);
    let command = Command::new("check").args(["gradebook", "csv", "paths"].map(flag));
    let words = ["check", "--gradebook"].into_iter().chain(options.split_whitespace());
    let matches = ReadingOptions::augment_args(command).try_get_matches_from(words);
    ReadingOptions::from_arg_matches(&matches.expect(options)).expect(options)
}

fn import(class: &Class, form: &Form) -> Imported {
    let lists = Lists {
        submissions: &form.csv(class),
        assignment: Some(&class.assignment_csv()),
        link_that_crashes: form.link_that_crashes.as_deref(),
    };
    lists.import("")
}

fn is_close(points: f64, expected: f64) -> bool {
    (points - expected).abs() < 0.0051
}

fn config(full_cases: u32) -> ProptestConfig {
    let cases = sweep::cases(full_cases);
    ProptestConfig { cases, failure_persistence: None, ..ProptestConfig::default() }
}

proptest! {
    #![proptest_config(config(40))]

    #[test]
    fn a_clean_list_gives_every_student_the_right_points(class in class::any()) {
        let form = class.form();
        let imported = import(&class, &form);
        for (at, student) in class.students.iter().enumerate() {
            let (points, expected) = (imported.points.get(&student.email), form.points(&class, at));
            let is_right = points.is_some_and(|it| is_close(*it, expected));
            prop_assert!(is_right, "{} earned {expected}\n{imported:#?}", student.name);
        }
    }
}

proptest! {
    #![proptest_config(config(500))]

    #[test]
    fn a_damaged_list_gives_the_right_points_or_a_warning(
        class in class::any(),
        damage in damage::any(),
    ) {
        let mut form = class.form();
        damage.apply(&class, &mut form);
        let mut imported = import(&class, &form);
        let context = format!("{}\n{imported:#?}", form.csv(&class));
        let numbers = Vec::from_iter(imported.summary.split(' ').flat_map(str::parse::<usize>));
        let written = imported.points.len();
        prop_assert_eq!(numbers, [written, class.students.len() - written], "{}", context);
        for (at, student) in class.students.iter().enumerate() {
            let (name, expected) = (student.name, form.points(&class, at));
            if let Some(points) = imported.points.remove(&student.email) {
                prop_assert!(is_close(points, expected), "{name} earned {expected}\n{context}");
            } else {
                prop_assert!(imported.says_left_out(name), "{name} is missing\n{context}");
                // Leaving everyone out would also satisfy the property.
                prop_assert!(!matches!(damage, Damage::Reverse | Damage::DropTask(_)), "{context}");
            }
        }
        prop_assert!(imported.points.is_empty(), "a stranger has points\n{context}");
    }
}
