//! One way to tell which entry was handed in first, and the value of `--order` that selects it.
use super::ColumnLetter;
use super::time::{DateOrder, Time};
use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::str::FromStr;

/// The attempt on each line that has one.
pub(super) type Attempts = BTreeMap<usize, u32>;

/// The time on each line that has one.
pub(super) type Times = BTreeMap<usize, Time>;

/// Where the earlier entries of a file are.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Direction {
    OldestFirst,
    NewestFirst,
}

impl Direction {
    pub(super) const BOTH: [Self; 2] = [Self::OldestFirst, Self::NewestFirst];

    pub(super) fn name(self) -> &'static str {
        match self {
            Self::OldestFirst => "oldest-first",
            Self::NewestFirst => "newest-first",
        }
    }

    pub(super) fn in_words(self) -> &'static str {
        match self {
            Self::OldestFirst => "the lines, oldest at the top",
            Self::NewestFirst => "the lines, newest at the top",
        }
    }
}

/// The value of `--order`. Each part that it omits is left to the class list.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct OrderOption {
    /// The column of the times or attempts. Without it, the lines give the order.
    pub(super) column: Option<ColumnLetter>,
    pub(super) date_order: Option<DateOrder>,
    pub(super) direction: Option<Direction>,
}

impl OrderOption {
    /// Returns the option without some of the parts after its column, shortest first.
    pub(crate) fn abbreviations(self) -> impl Iterator<Item = Self> {
        let shorter = [
            Self { date_order: None, direction: None, ..self },
            self.without_direction(),
            Self { date_order: None, ..self },
        ];
        shorter.into_iter().filter(|it| it.column.is_some())
    }

    /// Returns the option without a direction of the lines.
    pub(crate) fn without_direction(self) -> Self {
        Self { direction: None, ..self }
    }

    /// Whether this option leaves the order of the option `full` plausible.
    pub(crate) fn selects(self, full: Self) -> bool {
        self == full || full.abbreviations().any(|it| it == self)
    }
}

impl FromStr for OrderOption {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let text = text.to_ascii_lowercase();
        let mut parts = text.split(':').peekable();
        let column = parts.peek().and_then(|part| part.parse().ok());
        parts.next_if(|_| column.is_some());
        let date_order = DateOrder::ALL
            .into_iter()
            .find(|it| column.is_some() && parts.next_if_eq(&it.name()).is_some());
        let direction =
            Direction::BOTH.into_iter().find(|it| parts.next_if_eq(&it.name()).is_some());
        let expected = "expected `oldest-first`, `newest-first`, or the letter of a column, as in \
                        `B`, `B:dmy` or `B:ymd:newest-first`";
        parts.next().map_or(Ok(Self { column, date_order, direction }), |_| Err(expected))
    }
}

impl fmt::Display for OrderOption {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let column = self.column.map(|it| it.to_string());
        let parts = [
            column.as_deref(),
            self.date_order.map(DateOrder::name),
            self.direction.map(Direction::name),
        ];
        f.write_str(&Vec::from_iter(parts.into_iter().flatten()).join(":"))
    }
}

/// An order of the entries of a class list. The attempts and the times decide first, and then the
/// direction of the lines.
#[derive(Clone, Default)]
pub(crate) struct Order {
    /// The option that selects only this order.
    pub option: OrderOption,
    pub(super) attempts: Attempts,
    /// The readings of the times, which decide between two lines only if all of them agree.
    pub(super) times: Vec<Times>,
    pub(super) times_overrule_attempts: bool,
    /// Whether the lecturer or the times state the direction. If not, the lines might also be
    /// sorted by something else, such as the name.
    pub is_direction_known: bool,
}

impl Order {
    /// Returns the line that was handed in first, unless there are no `lines`.
    pub(crate) fn first(&self, lines: &[usize]) -> Option<usize> {
        let lines = self.possible_firsts(lines).into_iter();
        match self.option.direction {
            Some(Direction::NewestFirst) => lines.max(),
            _ => lines.min(),
        }
    }

    /// Returns the lines between which only the direction decides which was handed in first.
    pub(crate) fn possible_firsts(&self, lines: &[usize]) -> Vec<usize> {
        let earlier_entries =
            |line: &usize| lines.iter().filter(|other| self.is_earlier(**other, *line)).count();
        // Attempts can contradict times, so that every line has an earlier entry.
        let fewest = lines.iter().map(earlier_entries).min();
        lines.iter().copied().filter(|line| Some(earlier_entries(line)) == fewest).collect()
    }

    fn is_earlier(&self, line: usize, other: usize) -> bool {
        let attempts = self.attempts.get(&line).zip(self.attempts.get(&other));
        let by_attempt = attempts.map(|(own, other)| own.cmp(other)).filter(|it| it.is_ne());
        let by_time = self.compare_times(line, other).filter(|it| it.is_ne());
        let ordering = if self.times_overrule_attempts {
            by_time.or(by_attempt)
        } else {
            by_attempt.or(by_time)
        };
        ordering == Some(Ordering::Less)
    }

    fn compare_times(&self, line: usize, other: usize) -> Option<Ordering> {
        let mut orderings = self.times.iter().map(|it| it.get(&line)?.compare(it.get(&other)?));
        let first = orderings.next()??;
        orderings.all(|it| it == Some(first)).then_some(first)
    }
}
