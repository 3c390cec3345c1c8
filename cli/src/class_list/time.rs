//! Reads the times of submission that forms, LMSs and spreadsheets export.
//!
//! A word that is not understood widens the range of times that a cell can mean. It is never
//! guessed, so the lists of known words only make more cells comparable.
mod shape;
#[cfg(test)]
mod tests;

use jiff::SignedDuration;
use jiff::civil::{self, Date, DateTime};
use jiff::fmt::strtime;
pub(super) use shape::looks_like_time;
use std::cmp::Ordering;
use std::ops::Range;
use unicode_normalization::UnicodeNormalization;

const MONTHS: [&str; 2] = [
    "january february march april may june july august september october november december",
    "januar februar märz april mai juni juli august september oktober november dezember",
];

/// The words for the halves of a day, each with the hour at which it starts.
const HALF_DAYS: [(&str, i8); 6] =
    [("am", 0), ("pm", 12), ("上午", 0), ("下午", 12), ("午前", 0), ("午後", 12)];

/// The words after a date that say nothing about the time of day.
const FILLERS: [&str; 3] = ["t", "at", "日"];

/// Names of summer time, each with its standard time. Names such as `EDT` follow a rule instead.
const SUMMER_TIMES: [(&str, &str); 5] =
    [("BST", UTC), ("WEST", "WET"), ("CEST", "CET"), ("EEST", "EET"), ("MESZ", "MEZ")];

const UTC: &str = "UTC";

/// The largest difference between the clocks of two zones.
const MAX_ZONE_DIFFERENCE: SignedDuration = SignedDuration::from_hours(26);

const DAY: SignedDuration = SignedDuration::from_hours(24);

/// The day from which spreadsheets count.
const DAY_ZERO: Date = civil::date(1899, 12, 30);

/// The numbers of the days from 2017 to 2050. Other numbers are more likely to be IDs.
const DAY_NUMBERS: Range<f64> = 43_000.0..55_000.0;

/// The order of the day, the month and the year in a date such as `10/11/12`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum DateOrder {
    Dmy,
    Mdy,
    Ymd,
}

impl DateOrder {
    pub(super) const ALL: [Self; 3] = [Self::Dmy, Self::Mdy, Self::Ymd];

    /// Returns the name in `--order`.
    pub(super) fn name(self) -> &'static str {
        match self {
            Self::Dmy => "dmy",
            Self::Mdy => "mdy",
            Self::Ymd => "ymd",
        }
    }

    pub(super) fn in_words(self) -> &'static str {
        match self {
            Self::Dmy => "day/month/year",
            Self::Mdy => "month/day/year",
            Self::Ymd => "year/month/day",
        }
    }
}

/// The range of times that a cell can mean.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Time {
    /// The start of the range on the clock of `zone`.
    earliest: DateTime,
    /// The length of the range.
    uncertainty: SignedDuration,
    /// `UTC` if the offset is known, or else the name of the standard time. It can be empty.
    zone: String,
    notation: Notation,
}

/// What a cell leaves open. Two cells that leave the same thing open can be compared exactly.
#[derive(Clone, Debug, PartialEq, Eq)]
enum Notation {
    Exact,
    DateOnly,
    /// The words might name a half of the day. If so, 12 o'clock comes before the other hours.
    UnknownWords {
        words: Vec<String>,
        is_twelve: bool,
    },
}

impl Time {
    /// Reads a spreadsheet's day number, or a date with an optional time of day and zone.
    pub(super) fn parse(cell: &str, order: DateOrder) -> Option<Self> {
        let cell = String::from_iter(cell.nfkc());
        if let Some(time) = Self::from_day_number(&cell) {
            return Some(time);
        }
        let Some(colon) = cell.find(':') else {
            let (date, words) = parse_date(&cell, order)?;
            return words.is_empty().then(|| Self::whole_day(date));
        };
        let before = cell[..colon].trim_end_matches(|c: char| c.is_ascii_digit());
        let rest = &cell[before.len()..];
        let after = rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == ':' || c == '.');
        let (date, mut words) = parse_date(before, order)?;
        let mut parts = numbers(&rest[..rest.len() - after.len()]).into_iter();
        let mut next = || parts.next().map_or(Some(0), |it| it.parse::<i8>().ok());
        let (hour, minute, second) = (next()?, next()?, next()?);
        let zone = Zone::parse(after)?;
        words.extend(zone.other_words);

        let half_day = words.iter().find_map(|word| half_day_start(word));
        let (hour, hours_open, notation) = match half_day {
            Some(start) => (hour % 12 + start, 0, Notation::Exact),
            None if words.is_empty() => (hour, 0, Notation::Exact),
            None => {
                let notation = Notation::UnknownWords { words, is_twelve: hour == 12 };
                if hour > 12 { (hour, 0, notation) } else { (hour % 12, 12, notation) }
            }
        };
        let local = date.to_datetime(civil::Time::new(hour, minute, second, 0).ok()?);
        Some(Self {
            earliest: local.checked_sub(zone.offset).ok()?,
            uncertainty: SignedDuration::from_hours(hours_open),
            zone: zone.name,
            notation,
        })
    }

    fn whole_day(date: Date) -> Self {
        Self {
            earliest: date.into(),
            uncertainty: DAY - SignedDuration::from_secs(1),
            zone: String::new(),
            notation: Notation::DateOnly,
        }
    }

    fn from_day_number(cell: &str) -> Option<Self> {
        let days = decimal(cell).filter(|days| DAY_NUMBERS.contains(days))?;
        let earliest = DateTime::from(DAY_ZERO).checked_add(DAY.mul_f64(days)).ok()?;
        if days.fract() == 0.0 {
            return Some(Self::whole_day(earliest.date()));
        }
        let uncertainty = SignedDuration::ZERO;
        Some(Self { earliest, uncertainty, zone: String::new(), notation: Notation::Exact })
    }

    pub(super) fn year(&self) -> i16 {
        self.earliest.year()
    }

    /// Compares two times, unless their ranges overlap.
    pub(super) fn compare(&self, other: &Self) -> Option<Ordering> {
        let has_same_zone = self.zone == other.zone;
        let order = self.earliest.cmp(&other.earliest);
        if has_same_zone && self.notation == other.notation {
            return Some(order);
        }
        let (earlier, later) = if order.is_lt() { (self, other) } else { (other, self) };
        let margin = if has_same_zone { SignedDuration::ZERO } else { MAX_ZONE_DIFFERENCE };
        let distance = later.earliest.duration_since(earlier.earliest);
        (distance > earlier.uncertainty + margin).then_some(order)
    }
}

/// The text after a time of day.
struct Zone {
    name: String,
    /// How far the clock is ahead of the zone that `name` means.
    offset: SignedDuration,
    /// The words that might name a half of the day.
    other_words: Vec<String>,
}

impl Zone {
    fn parse(text: &str) -> Option<Self> {
        let text = text.replace('−', "-");
        let (text, offset) = text.split_at(text.find(['+', '-']).unwrap_or(text.len()));
        if text.contains(char::is_numeric) {
            return None;
        }
        let (names, other_words): (Vec<_>, Vec<_>) =
            words(text).into_iter().partition(|word| is_zone_name(word));
        let (name, offset) = if !offset.is_empty() {
            (UTC.to_owned(), parse_offset(offset)?)
        } else if let Some(name) = names.first() {
            standard_time(name)
        } else {
            // Any unknown word might be the name of a zone.
            let unknown = other_words.iter().filter(|word| half_day_start(word).is_none());
            (String::from_iter(unknown.map(String::as_str)), SignedDuration::ZERO)
        };
        Some(Self { name, offset, other_words })
    }
}

/// Other words in capitals can name a half of the day, such as the Malay `PTG`.
fn is_zone_name(word: &str) -> bool {
    let is_abbreviation = word.len() >= 3 && word.chars().all(|c| c.is_ascii_uppercase());
    matches!(word, "Z" | UTC) || (is_abbreviation && word.ends_with(['T', 'Z']))
}

/// Returns the name of a zone's standard time, and how far the clock of `name` is ahead of it.
fn standard_time(name: &str) -> (String, SignedDuration) {
    let listed = SUMMER_TIMES.iter().find(|(summer, _)| *summer == name);
    let by_rule = || Some(format!("{}ST", name.strip_suffix("DT")?));
    match listed.map(|(_, standard)| (*standard).to_owned()).or_else(by_rule) {
        Some(standard) => (standard, SignedDuration::from_hours(1)),
        None if matches!(name, "Z" | "GMT") => (UTC.to_owned(), SignedDuration::ZERO),
        None => (name.to_owned(), SignedDuration::ZERO),
    }
}

/// Reads an offset such as `+8`, `+05:30` or `-0500`.
fn parse_offset(text: &str) -> Option<SignedDuration> {
    let digits = match numbers(text)[..] {
        [hours] if hours.len() <= 2 => format!("{hours:0>2}00"),
        [both] => format!("{both:0>4}"),
        [hours, minutes] => format!("{hours:0>2}{minutes}"),
        _ => return None,
    };
    let offset = strtime::parse("%z", format!("{}{digits}", &text[..1])).ok()?.offset()?;
    Some(SignedDuration::from_secs(offset.seconds().into()))
}

fn half_day_start(word: &str) -> Option<i8> {
    // Chinese and Japanese have no space between the date and this word.
    let word = word.trim_start_matches('日');
    HALF_DAYS.iter().find(|(name, _)| name.eq_ignore_ascii_case(word)).map(|(_, start)| *start)
}

/// Returns the date in `text`, and the unknown words after it.
fn parse_date(text: &str, order: DateOrder) -> Option<(Date, Vec<String>)> {
    let date = text.trim_end_matches(|c: char| !c.is_numeric());
    let mut rest = words(&text[date.len()..]);
    rest.retain(|word| !FILLERS.iter().any(|filler| filler.eq_ignore_ascii_case(word)));
    let order = if date.contains('年') { DateOrder::Ymd } else { order };
    let (year, month, day) = match (order, &numbers(date)[..]) {
        (DateOrder::Dmy, &[day, month, year])
        | (DateOrder::Mdy, &[month, day, year])
        | (DateOrder::Ymd, &[year, month, day]) => (year, month.parse().ok()?, day),
        (DateOrder::Ymd, &[year, day]) | (_, &[day, year]) => (year, named_month(date)?, day),
        _ => return None,
    };
    let year = match (year.len(), year.parse::<i16>().ok()?) {
        (2, year) => 2000 + year,
        (4, year) => year,
        _ => return None,
    };
    Some((Date::new(year, month, day.parse().ok()?).ok()?, rest))
}

/// Reads the last word of `text` as a month. An earlier word is the weekday, which can look like a
/// month, as the French `mar.` does.
fn named_month(text: &str) -> Option<i8> {
    let word = words(text).pop()?.to_lowercase();
    let mut months = MONTHS.iter().flat_map(|names| (1..).zip(names.split(' ')));
    months.find(|(_, name)| word.len() >= 3 && name.starts_with(&word)).map(|(month, _)| month)
}

/// Reads a number with a decimal point or a decimal comma.
fn decimal(text: &str) -> Option<f64> {
    text.replace(',', ".").parse().ok()
}

fn numbers(text: &str) -> Vec<&str> {
    text.split(|c: char| !c.is_numeric()).filter(|run| !run.is_empty()).collect()
}

/// Returns the words of `text`, in which `p.m.` and `p. m.` are one word.
fn words(text: &str) -> Vec<String> {
    let text = text.replace(". m.", "m").replace(".m.", "m").replace(".M.", "M");
    let words = text.split(|c: char| !c.is_alphabetic());
    words.filter(|word| !word.is_empty()).map(str::to_owned).collect()
}
