//! Generates a class, and knows its points from who really handed in which answers, and when.
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::{Index, select, subsequence};
use std::fmt::Write;

pub(super) const MAXIMUM: f64 = 10.0;

pub(super) const SITE: &str = "https://example.org/";

pub(super) const NAMES: [&str; 7] =
    ["Ada Lee", "Ben Lee", "Chi Wu", "Zoë Müller", "张伟", "张敏", "Noor"];

/// A task's URL, and each result with its share of correct answers.
pub(super) struct Task {
    url: &'static str,
    pub results: &'static [(&'static str, f64)],
}

pub(super) const TASKS: [Task; 3] = [
    Task {
        url: "#exercise=2&level=easy",
        results: &[
            ("#exercise=2&level=easy&v=1&reachable=yes&winners=13&fates=slslu", 1.0),
            ("#exercise=2&level=easy&v=1&reachable=yes&winners=1&fates=slslu", 6.0 / 7.0),
            ("#exercise=2&level=easy&v=1&reachable=yes&winners=2&fates=slsuu", 5.0 / 7.0),
        ],
    },
    Task {
        url: "#exercise=6&level=easy",
        results: &[
            ("#exercise=6&level=easy&v=1&reachable=no", 1.0),
            ("#exercise=6&level=easy&v=1&reachable=x", 0.0),
        ],
    },
    Task {
        url: "?practice=7&predict=vote",
        results: &[
            ("?practice=7&v=1&answers=grant,deny,deny&predict=vote", 1.0),
            ("?practice=7&v=1&answers=grant,-,deny&predict=vote", 2.0 / 3.0),
            ("?practice=7&v=1&answers=deny,grant,deny&predict=vote", 1.0 / 3.0),
        ],
    },
];

/// Whether the form asks for the name, the mail address and the ID.
const QUESTIONS: [[bool; 3]; 4] =
    [[true, true, true], [true, true, false], [true, false, true], [true, false, false]];

/// The times of submission cross midnight, and the end of a month that has 30 days.
const CLOCKS: [fn(usize, usize, usize) -> String; 3] = [
    |month, day, hour| format!("2026-{month}-{day:02} {hour:02}:15:00 UTC"),
    |month, day, hour| format!("{day}/{month}/26 {hour}:15"),
    |month, day, hour| {
        let half = if hour < 12 { "AM" } else { "PM" };
        format!("{month}/{day}/2026 {}:15:00 {half}", (hour + 11) % 12 + 1)
    },
];

#[derive(Clone, Debug)]
pub(super) struct Person {
    pub name: &'static str,
    pub email: String,
    pub id: String,
    /// Indexes of [`TASKS`].
    tasks: Vec<usize>,
}

#[derive(Clone, Debug)]
pub(super) struct Class {
    pub students: Vec<Person>,
    pub questions: [bool; 3],
    clock: usize,
    /// The student, the task and the result of each submission, from the first to the last.
    submissions: Vec<[Index; 3]>,
}

/// The responses to the form, as they are exported.
pub(super) struct Form {
    pub responses: Vec<Response>,
    pub link_that_crashes: Option<String>,
}

#[derive(Clone)]
pub(super) struct Response {
    /// The index of the student who really sent it, or `None` for a student of another class.
    pub author: Option<usize>,
    pub task: usize,
    pub share: f64,
    /// The hours since the form opened.
    pub time: usize,
    /// The name, the mail address and the ID, as they were typed.
    pub cells: [String; 3],
    pub url: String,
}

pub(super) fn any() -> impl Strategy<Value = Class> {
    let tasks = vec(subsequence(vec![0, 1, 2], 1..=2), NAMES.len());
    let people = (subsequence(NAMES.to_vec(), 2..=5), tasks, prop::bool::ANY);
    let students = people.prop_map(|(names, tasks, has_same_tasks)| {
        let person = |(at, name): (usize, _)| Person {
            name,
            email: format!("s{at}@example.org"),
            id: (1001 + at).to_string(),
            tasks: Vec::clone(&tasks[if has_same_tasks { 0 } else { at }]),
        };
        Vec::from_iter(names.into_iter().enumerate().map(person))
    });
    let submissions = vec(prop::array::uniform3(prop::arbitrary::any::<Index>()), 1..14);
    (students, select(QUESTIONS.to_vec()), 0..CLOCKS.len(), submissions).prop_map(
        |(students, questions, clock, submissions)| Class {
            students,
            questions,
            clock,
            submissions,
        },
    )
}

impl Class {
    pub(super) fn assignment_csv(&self) -> String {
        let mut csv = String::from("Name,Email,Student ID,Link\n");
        for Person { name, email, id, tasks } in &self.students {
            for task in tasks {
                writeln!(csv, "{name},{email},{id},{SITE}{}", TASKS[*task].url).expect("memory");
            }
        }
        csv
    }

    /// Returns the responses without any mistake. They are three hours apart.
    pub(super) fn form(&self) -> Form {
        let response = |(at, [student, task, result]): (usize, &[Index; 3])| {
            let author = student.index(self.students.len());
            let Person { name, email, id, tasks } = &self.students[author];
            let task = *task.get(tasks);
            let (link, share) = *result.get(TASKS[task].results);
            Response {
                author: Some(author),
                task,
                share,
                time: 3 * at + 1,
                cells: [(*name).to_owned(), email.clone(), id.clone()],
                url: format!("{SITE}{link}"),
            }
        };
        let responses = self.submissions.iter().enumerate().map(response).collect();
        Form { responses, link_that_crashes: None }
    }
}

impl Form {
    pub(super) fn csv(&self, class: &Class) -> String {
        let asked = |cells: [&str; 3]| {
            let cells = cells.into_iter().zip(class.questions).filter(|(_, is_asked)| *is_asked);
            Vec::from_iter(cells.map(|(cell, _)| cell)).join(",")
        };
        let mut csv = format!("Timestamp,{},Link\n", asked(["Name", "Email", "Student ID"]));
        for Response { time, cells, url, .. } in &self.responses {
            let (month, day) = if *time < 24 { (11, 30) } else { (12, 1) };
            let time = CLOCKS[class.clock](month, day, time % 24);
            let cells = asked(cells.each_ref().map(String::as_str));
            writeln!(csv, "{time},{cells},\"{url}\"").expect("memory");
        }
        csv
    }

    /// Returns the mean of a student's first result for each task.
    pub(super) fn points(&self, class: &Class, student: usize) -> f64 {
        let tasks = &class.students[student].tasks;
        let share = |task: &usize| {
            let own =
                self.responses.iter().filter(|it| it.author == Some(student) && it.task == *task);
            own.min_by_key(|it| it.time).map_or(0.0, |it| it.share)
        };
        MAXIMUM * tasks.iter().map(share).sum::<f64>() / tasks.len() as f64
    }
}
