//! Generates a class whose true points are known, and writes its list in an invented language.
//!
//! Nothing here uses the code that reads class lists, so that it can serve as the oracle.
use super::class::{MAXIMUM, NAMES, SITE, TASKS};
use cluster::prng::Prng;
use std::fmt::Write;

const SYLLABLES: [&str; 10] = ["ka", "zu", "ri", "vo", "pxe", "ŋa", "shi", "lü", "gru", "yq"];

/// The positions of the year, the month and the day in a written date.
const DATE_ORDERS: [[usize; 3]; 3] = [[2, 1, 0], [2, 0, 1], [0, 1, 2]];

/// The days of each month of 2026 and 2027, which are not leap years.
const MONTH_LENGTHS: [usize; 12] = [31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31];

const MINUTES_PER_DAY: usize = 24 * 60;

pub(super) struct Response {
    student: usize,
    /// When the form was opened and when it was sent, in minutes from the start of 2026.
    times: [usize; 2],
    /// The student's own result and the lecturer's, as indexes of the task's results.
    links: [Option<usize>; 2],
}

/// How the times are written.
struct Locale {
    date_order: [usize; 3],
    separator: char,
    has_short_years: bool,
    /// The start of each month's name, unless months are numbers.
    month_prefix: Option<String>,
    /// The words for the halves of the day, unless the clock has 24 hours.
    half_days: Option<[String; 2]>,
}

pub(super) struct ForeignList {
    pub students: usize,
    pub has_feedback: bool,
    pub csv: String,
    /// The responses in the order of the file.
    responses: Vec<Response>,
    locale: Locale,
    has_start_time: bool,
}

struct Dice(Prng);

impl Dice {
    fn below(&mut self, bound: usize) -> usize {
        self.0.below(bound as u64) as usize
    }

    fn one_in(&mut self, bound: usize) -> bool {
        self.below(bound) == 0
    }

    fn word(&mut self) -> String {
        (0..3).map(|_| SYLLABLES[self.below(SYLLABLES.len())]).collect()
    }
}

pub(super) fn email(student: usize) -> String {
    format!("s{student}@example.org")
}

impl ForeignList {
    pub(super) fn new(seed: u64) -> Self {
        let mut dice = Dice(Prng::new(seed));
        let (students, has_feedback) = (2 + dice.below(NAMES.len() - 1), dice.one_in(3));
        let mut responses = responses(&mut dice, students, has_feedback);
        if dice.one_in(2) {
            responses.reverse();
        }
        let locale = Locale {
            date_order: DATE_ORDERS[dice.below(3)],
            separator: ['/', '-'][dice.below(2)],
            has_short_years: dice.one_in(2),
            month_prefix: dice.one_in(5).then(|| dice.word()),
            half_days: match dice.below(4) {
                0 => Some(["AM".to_owned(), "PM".to_owned()]),
                1 => Some([dice.word() + "a", dice.word() + "o"]),
                _ => None,
            },
        };
        let has_start_time = dice.one_in(2);
        let csv = String::new();
        let mut list = Self { students, has_feedback, csv, responses, locale, has_start_time };
        list.csv = list.write(&mut dice);
        list
    }

    /// Writes the times, the address and the name, and then the links. Each pair of similar columns
    /// can be in either order.
    fn write(&self, dice: &mut Dice) -> String {
        let mut pair = |has_both: bool, main: usize| match (has_both, dice.one_in(2)) {
            (false, _) => vec![main],
            (true, false) => vec![0, 1],
            (true, true) => vec![1, 0],
        };
        let (times, links) = (pair(self.has_start_time, 1), pair(self.has_feedback, 0));
        let headings = Vec::from_iter((0..times.len() + 2 + links.len()).map(|_| dice.word()));
        let mut csv = headings.join(",") + "\n";
        for response in &self.responses {
            let mut cells =
                Vec::from_iter(times.iter().map(|at| self.locale.write(response.times[*at])));
            cells.extend([email(response.student), NAMES[response.student].to_owned()]);
            let url = |result: usize| format!("{SITE}{}", TASKS[0].results[result].0);
            cells.extend(links.iter().map(|at| response.links[*at].map(url).unwrap_or_default()));
            writeln!(csv, "{}", cells.join(",")).expect("memory");
        }
        csv
    }

    /// Returns the points of the student's own link that was sent first.
    pub(super) fn true_points(&self, student: usize) -> f64 {
        let own = self.responses_of(student).filter(|it| it.links[0].is_some());
        points(own.min_by_key(|it| it.times[1]).and_then(|it| it.links[0]))
    }

    /// Whether a student has the true points under every reading that the file allows.
    pub(super) fn is_beyond_doubt(&self, student: usize) -> bool {
        let has_links =
            |column: &usize| self.responses.iter().any(|it| it.links[*column].is_some());
        let selections: [&[usize]; 4] = [&[0], &[1], &[0, 1], &[1, 0]];
        let mut selections = selections.into_iter().filter(|it| it.iter().all(has_links));
        selections.all(|columns| {
            let link = |response: &Response| columns.iter().find_map(|at| response.links[*at]);
            let rows = Vec::from_iter(self.responses_of(student).filter(|it| link(it).is_some()));
            let expected = self.true_points(student);
            match rows[..] {
                [] => expected == 0.0,
                _ => self.possible_firsts(&rows).iter().all(|it| points(link(it)) == expected),
            }
        })
    }

    /// Returns the responses that are the first under some order.
    fn possible_firsts<'a>(&self, rows: &[&'a Response]) -> Vec<&'a Response> {
        if self.locale.month_prefix.is_some() {
            return rows.to_vec();
        }
        let has_unknown_words = self.locale.half_days.as_ref().is_some_and(|it| it[0] != "AM");
        let mut firsts = Vec::new();
        for column in usize::from(!self.has_start_time)..2 {
            for order in DATE_ORDERS {
                let date = |it: &Response| self.locale.read_date(it.times[column], order);
                if self.responses.iter().any(|it| date(it).is_none()) {
                    continue;
                }
                let time = |it: &Response| (date(it), it.times[column] % MINUTES_PER_DAY);
                let first = rows.iter().map(|it| time(it)).min().expect("there is a row");
                // An unknown word might also be a zone, so it leaves a few days in doubt.
                let is_close = |it: &Response| date(it) <= first.0.map(|day| day + 2);
                let is_first =
                    |it: &Response| time(it) == first || (has_unknown_words && is_close(it));
                firsts.extend(rows.iter().filter(|it| is_first(it)));
            }
        }
        firsts
    }

    fn responses_of(&self, student: usize) -> impl Iterator<Item = &Response> {
        self.responses.iter().filter(move |it| it.student == student)
    }
}

/// Returns the responses in the order in which they were sent. Most students have one link, some
/// have several, and some have a row without a link.
fn responses(dice: &mut Dice, students: usize, has_feedback: bool) -> Vec<Response> {
    let mut authors = Vec::new();
    for student in 0..students {
        let count = [0, 1, 1, 1, 1, 1, 2, 2, 3][dice.below(9)];
        // With no link of any student, the feedback would be the list's only column of links.
        let has_link = count > 0 || student == 0;
        for _ in 0..count.max(1) {
            authors.insert(dice.below(authors.len() + 1), (student, has_link));
        }
    }
    let mut now = (10 + dice.below(365)) * MINUTES_PER_DAY;
    let longest_pause = [90, MINUTES_PER_DAY, 5 * MINUTES_PER_DAY][dice.below(3)];
    let response = |(student, has_link): (usize, bool)| {
        now += 1 + dice.below(longest_pause);
        let own = has_link.then(|| dice.below(TASKS[0].results.len()));
        let feedback = (has_feedback && dice.one_in(2)).then_some(0);
        let times = [now - dice.below(3 * longest_pause / 2), now];
        Response { student, times, links: [own, feedback] }
    };
    authors.into_iter().map(response).collect()
}

fn points(result: Option<usize>) -> f64 {
    result.map_or(0.0, |result| MAXIMUM * TASKS[0].results[result].1)
}

impl Locale {
    /// Returns the three numbers of a date in the order in which they are written.
    fn numbers(&self, time: usize) -> [usize; 3] {
        let (mut day, mut month) = (time / MINUTES_PER_DAY, 0);
        while day >= MONTH_LENGTHS[month % 12] {
            day -= MONTH_LENGTHS[month % 12];
            month += 1;
        }
        let year = month / 12 + if self.has_short_years { 26 } else { 2026 };
        let mut numbers = [0; 3];
        for (at, number) in self.date_order.into_iter().zip([year, month % 12 + 1, day + 1]) {
            numbers[at] = number;
        }
        numbers
    }

    /// Returns the number of the day that a written date means in an `order`, if it is a date.
    fn read_date(&self, time: usize, order: [usize; 3]) -> Option<usize> {
        let [year, month, day] = order.map(|at| self.numbers(time)[at]);
        let days = MONTH_LENGTHS.get(month - 1)? + usize::from(month == 2 && year % 4 == 0);
        (day <= days).then(|| 365 * year + MONTH_LENGTHS[..month - 1].iter().sum::<usize>() + day)
    }

    fn write(&self, time: usize) -> String {
        let numbers = self.numbers(time);
        let mut parts = numbers.map(|number| format!("{number:02}"));
        let mut separator = self.separator;
        if let Some(prefix) = &self.month_prefix {
            let at = self.date_order[1];
            parts[at] = format!("{prefix}{}", char::from(b'a' + numbers[at] as u8));
            separator = ' ';
        }
        let date = parts.join(&separator.to_string());
        let (hour, minute) = (time % MINUTES_PER_DAY / 60, time % 60);
        match &self.half_days {
            Some(words) => {
                format!("{date} {}:{minute:02} {}", (hour + 11) % 12 + 1, words[hour / 12])
            }
            None => format!("{date} {hour:02}:{minute:02}"),
        }
    }
}
