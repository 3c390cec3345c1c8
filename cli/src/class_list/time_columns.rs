//! Lists every plausible order of a class list's entries. An export can have any order: for
//! example, Canvas lists the newest attempt first.
use super::columns::is_among;
use super::order::{Direction, Order, OrderOption, Times};
use super::time::{DateOrder, Time, looks_like_time};
use super::{ClassList, ColumnLetter, Student, identifiers, quote};
use std::cmp::Ordering;
use std::collections::BTreeSet;

/// The headings under which forms and LMSs record the time of submission.
const SUBMISSION_HEADINGS: &str = "completion time,submitted,submitted at,submitted on,\
    submission time,submission date,last modified submission,completed,timestamp,zeitstempel,\
    beendet,提交时间,完成时间,时间戳记,最后修改 学生";

/// The headings of any time, which can also be a question of the form.
const TIME_HEADINGS: &str = "time,date";

/// The most years between the dates of one list. Read in the wrong order, the days of the month
/// become years.
const MAX_YEARS: i16 = 5;

/// The plausible orders of a class list. There is at least one.
pub(crate) struct Orders {
    pub all: Vec<Order>,
    /// Names the columns and says how they were read.
    pub description: String,
}

impl ClassList {
    /// Returns the plausible orders that agree with `given`. Fails if `given` names a column that
    /// cannot be read in that way.
    pub(crate) fn orders(&self, given: OrderOption) -> Result<Orders, String> {
        let attempt_column = self.attempt_column();
        if given.column.is_some() && given.column == attempt_column {
            let all = self.in_each_direction(&[self.by_attempts(given)], given.direction);
            return Ok(Orders { all, description: self.describe_order(given) });
        }
        let columns = match given {
            OrderOption { column: Some(column), .. } => vec![column],
            OrderOption { direction: Some(_), .. } => Vec::new(),
            _ => self.time_columns(),
        };
        let by_lines = Order { attempts: self.attempts(), ..Order::default() };
        let (mut orders, mut sources) = (Vec::new(), Vec::new());
        for &column in &columns {
            let readings = self.read_times(column, given.date_order);
            if readings.is_empty() && given.column.is_some() {
                return Err(self.explain_unreadable(column, given));
            } else if readings.is_empty() {
                orders.push(by_lines.clone());
            }
            sources.push(self.describe_times(column, &readings));
            orders.extend(self.by_times(OrderOption { column: Some(column), ..given }, readings));
        }
        if columns.is_empty() {
            orders.push(by_lines);
            let lines = given.direction.map_or("the lines in any order", Direction::in_words);
            sources.push(lines.to_owned());
        }
        let mut description = sources.join(" or ");
        if let Some(column) = attempt_column {
            if !orders.iter().any(|order| order.times_overrule_attempts) {
                description = format!("{}, then by {description}", self.describe(column));
            } else if given.column.is_none() {
                orders.push(self.by_attempts(OrderOption { column: Some(column), ..given }));
                description += &format!(" or the numbers in {}", self.describe(column));
            }
        }
        Ok(Orders { all: self.in_each_direction(&orders, given.direction), description })
    }

    /// Says in words what a value of `--order` means for this list.
    pub(crate) fn describe_order(&self, option: OrderOption) -> String {
        let values = if option.column == self.attempt_column() { "numbers" } else { "times" };
        let dates = option.date_order.map_or(String::new(), |it| format!(" as {}", it.in_words()));
        let column =
            option.column.map(|it| format!("the {values} in {}{dates}", self.describe(it)));
        let parts = column.as_deref().into_iter().chain(option.direction.map(Direction::in_words));
        Vec::from_iter(parts).join(", then ")
    }

    /// Returns an order for each reading of a column. If the attempts agree with any reading, there
    /// is no reason to doubt them.
    fn by_times(&self, option: OrderOption, readings: Vec<(DateOrder, Times)>) -> Vec<Order> {
        let times_overrule_attempts = readings.iter().all(|(_, it)| self.attempts_contradict(it));
        let is_ambiguous = readings.len() > 1;
        let order = |(date_order, times)| {
            let date_order = option.date_order.or(is_ambiguous.then_some(date_order));
            let option = OrderOption { date_order, ..option };
            let (attempts, times) = (self.attempts(), vec![times]);
            Order { option, attempts, times, times_overrule_attempts, ..Order::default() }
        };
        readings.into_iter().map(order).collect()
    }

    /// Returns the order in which the times decide only between equal attempts.
    fn by_attempts(&self, option: OrderOption) -> Order {
        let columns = self.time_columns().into_iter();
        let readings = columns.flat_map(|column| self.read_times(column, option.date_order));
        let times = readings.map(|(_, times)| times).collect();
        Order { option, attempts: self.attempts(), times, ..Order::default() }
    }

    /// Completes each order with the `known` direction of the lines, or with each plausible one.
    fn in_each_direction(&self, orders: &[Order], known: Option<Direction>) -> Vec<Order> {
        let mut all = Vec::<Order>::new();
        for order in orders {
            let is_oldest_first =
                !order.times.is_empty() && order.times.iter().all(|it| self.is_oldest_first(it));
            let known = known.or(is_oldest_first.then_some(Direction::OldestFirst));
            for direction in known.map_or(Direction::BOTH.to_vec(), |it| vec![it]) {
                let option = OrderOption { direction: Some(direction), ..order.option };
                if all.iter().all(|other| other.option != option) {
                    all.push(Order {
                        option,
                        is_direction_known: known.is_some(),
                        ..order.clone()
                    });
                }
            }
        }
        all
    }

    /// Returns the columns that might have the time of submission.
    fn time_columns(&self) -> Vec<ColumnLetter> {
        let mut columns = Vec::from_iter(self.columns().filter(|it| self.looks_like_times(*it)));
        let has_clock = |column| self.filled_cells(column).any(|(_, it)| it.contains([':', '：']));
        let has_times = |column| self.filled_cells(column).any(|(_, cell)| is_readable(cell));
        // An ID such as `20261001` looks like a date. It may still be one if nothing else is.
        let has_other = columns.iter().any(|it| !self.looks_like_ids(*it));
        columns.retain(|it| !self.looks_like_ids(*it) || !has_other && has_times(*it));
        // A form that records several times writes them alike, so anything else is a code.
        if columns.iter().filter(|it| has_clock(**it) && has_times(**it)).count() > 1 {
            columns.retain(|it| has_clock(*it) || has_times(*it));
        }
        // A student might have typed a bare date, whatever its heading is.
        let is_recorded = |column: &ColumnLetter| {
            is_among(self.heading(*column), SUBMISSION_HEADINGS) && has_clock(*column)
        };
        let recorded = Vec::from_iter(columns.iter().copied().filter(is_recorded));
        if recorded.is_empty() { columns } else { recorded }
    }

    /// Whether a column has one number for each student, although some student has several rows.
    fn looks_like_ids(&self, column: ColumnLetter) -> bool {
        let cells = Vec::from_iter(self.filled_cells(column));
        let pairs = BTreeSet::from_iter(cells.iter().map(|(it, cell)| ((&it.name, &it.id), *cell)));
        let students = BTreeSet::from_iter(pairs.iter().map(|(student, _)| student));
        let values = BTreeSet::from_iter(pairs.iter().map(|(_, value)| value));
        let is_one_to_one = students.len() == pairs.len() && values.len() == pairs.len();
        let are_numbers = values.iter().all(|it| it.bytes().all(|byte| byte.is_ascii_digit()));
        let has_repeated_student = pairs.len() < cells.len();
        is_one_to_one && are_numbers && has_repeated_student && !self.has_time_heading(column)
    }

    fn has_time_heading(&self, column: ColumnLetter) -> bool {
        let heading = self.heading(column);
        is_among(heading, SUBMISSION_HEADINGS) || is_among(heading, TIME_HEADINGS)
    }

    /// Whether at least half of a column's values in the rows with a link look like times.
    fn looks_like_times(&self, column: ColumnLetter) -> bool {
        let is_known = self.has_time_heading(column);
        let cells = self.submitting().filter_map(|student| student.cells.get(column.0));
        let cells = cells.filter(|it| !it.is_identifying && !identifiers::is_placeholder(&it.text));
        let (times, others): (Vec<_>, Vec<_>) = cells.partition(|cell| {
            let is_time = is_known && cell.text.contains(char::is_numeric);
            cell.links.is_empty() && (is_time || looks_like_time(&cell.text))
        });
        !times.is_empty() && (is_known || times.len() >= others.len())
    }

    /// Reads a column in each date order that fits it, or only in the `given` one. An order fits if
    /// it reads every cell that any order reads.
    fn read_times(
        &self,
        column: ColumnLetter,
        given: Option<DateOrder>,
    ) -> Vec<(DateOrder, Times)> {
        let cells = Vec::from_iter(self.filled_cells(column));
        let read = |order| {
            let time = |(it, cell): &(&Student, &str)| Some((it.line, Time::parse(cell, order)?));
            (order, Times::from_iter(cells.iter().filter_map(time)))
        };
        let mut readings = DateOrder::ALL.map(read).to_vec();
        let readable = cells.iter().filter(|(_, cell)| is_readable(cell)).count();
        readings.retain(|(order, times)| {
            readable > 0 && times.len() == readable && given.is_none_or(|it| it == *order)
        });
        // The countries that put the month first do not separate the numbers with dots.
        let has_dots = cells.iter().all(|(_, cell)| starts_with_dotted_number(cell));
        if has_dots && readings.iter().any(|(order, _)| *order == DateOrder::Dmy) {
            readings.retain(|(order, _)| *order != DateOrder::Mdy);
        }
        if readings.iter().any(|(_, times)| years(times) <= MAX_YEARS) {
            readings.retain(|(_, times)| years(times) <= MAX_YEARS);
        }
        readings.dedup_by(|(_, later), (_, earlier)| later == earlier);
        readings
    }

    /// Whether the times show that the lines are in order of arrival, which then decides between
    /// equal times. A list that has the newest first can have equal times in either order.
    fn is_oldest_first(&self, times: &Times) -> bool {
        let times = Vec::from_iter(self.submitting().map(|student| times.get(&student.line)));
        let steps = Vec::from_iter(times.windows(2).map(|pair| pair[0]?.compare(pair[1]?)));
        steps.contains(&Some(Ordering::Less))
            && steps.iter().all(|step| step.is_some_and(Ordering::is_le))
    }

    fn submitting(&self) -> impl Iterator<Item = &Student> {
        self.students.iter().filter(|student| student.has_url || !student.links.is_empty())
    }

    pub(super) fn filled_cells(
        &self,
        column: ColumnLetter,
    ) -> impl Iterator<Item = (&Student, &str)> {
        let cells = self.students.iter().filter_map(move |it| Some((it, it.cells.get(column.0)?)));
        let cells = cells.map(|(student, cell)| (student, cell.text.as_str()));
        cells.filter(|(_, cell)| !identifiers::is_placeholder(cell))
    }

    fn describe_times(&self, column: ColumnLetter, readings: &[(DateOrder, Times)]) -> String {
        // The date order says nothing about a day number or a named month.
        let depends_on_order = |(_, cell): (_, &str)| {
            let [day_first, month_first, _] = DateOrder::ALL.map(|it| Time::parse(cell, it));
            day_first != month_first
        };
        let column_name = self.describe(column);
        match readings {
            [] => format!("the lines in any order, because {column_name} is unreadable"),
            [(order, _)] if self.filled_cells(column).any(depends_on_order) => {
                format!("the times in {column_name} as {}", order.in_words())
            }
            // If several date orders fit and the choice matters, a warning asks about it.
            _ => format!("the times in {column_name}"),
        }
    }

    fn explain_unreadable(&self, column: ColumnLetter, given: OrderOption) -> String {
        let orders = given.date_order.map_or(DateOrder::ALL.to_vec(), |it| vec![it]);
        let is_unreadable = |cell: &str| orders.iter().all(|it| Time::parse(cell, *it).is_none());
        let found = match self.filled_cells(column).find(|(_, cell)| is_unreadable(cell)) {
            Some((student, cell)) => format!("{} on line {}", quote(cell), student.line),
            None if self.filled_cells(column).next().is_none() => "no values".to_owned(),
            None => "dates in different orders".to_owned(),
        };
        format!(
            "--order {given}: expected times in {}, found {found}; choose another column or date \
             order, or else `oldest-first` or `newest-first`",
            self.describe(column)
        )
    }
}

fn is_readable(cell: &str) -> bool {
    DateOrder::ALL.iter().any(|order| Time::parse(cell, *order).is_some())
}

fn starts_with_dotted_number(cell: &str) -> bool {
    let from_number = cell.trim_start_matches(|c: char| !c.is_numeric());
    from_number.trim_start_matches(char::is_numeric).starts_with('.')
}

/// Returns the number of years from the first time to the last.
fn years(times: &Times) -> i16 {
    let years = times.values().map(Time::year);
    years.clone().max().zip(years.min()).map_or(0, |(last, first)| last - first)
}
