//! Reads the English words for a set back into its members.

use crate::judge::numbers_in;

/// The values that a text such as `x=1 to x=5` or `a ×2, b and 4 others` stands for.
pub(crate) struct Values {
    /// With repetitions.
    pub named: Vec<String>,
    pub others: usize,
}

impl Values {
    pub(crate) fn parse(text: &str) -> Self {
        if let Some((first, last)) = text.split_once(" to ").filter(|it| !it.0.contains('“')) {
            return Values { named: range(first, last), others: 0 };
        }
        let counted = text.strip_suffix(" others").and_then(|it| it.rsplit_once(" and "));
        let (list, others) = counted.unwrap_or((text, "0"));
        let mut named = Vec::new();
        for item in items(list) {
            let (name, times) = item.split_once(" ×").unwrap_or((item, "1"));
            named.extend(vec![name.to_owned(); times.parse().expect("a count")]);
        }
        Values { named, others: others.parse().expect("a count") }
    }

    pub(crate) fn len(&self) -> usize {
        self.named.len() + self.others
    }

    /// Returns whether these are the values in `actual`, in any order.
    pub(crate) fn are(&self, actual: &[String]) -> bool {
        let times = |list: &[String], name| list.iter().filter(|it| *it == name).count();
        self.len() == actual.len()
            && self.named.iter().all(|name| times(&self.named, name) == times(actual, name))
    }
}

/// Splits a list at the commas outside brackets and quotation marks.
fn items(list: &str) -> impl Iterator<Item = &str> {
    let mut is_inside = false;
    let is_separator = move |c| {
        is_inside ^= "()“”".contains(c);
        c == ',' && !is_inside
    };
    list.split(is_separator).map(str::trim)
}

/// Returns what a reader takes for the values from `first` to `last`, which differ in one number.
fn range(first: &str, last: &str) -> Vec<String> {
    let mut pairs = numbers_in(first).into_iter().zip(numbers_in(last));
    let Some((from, to)) = pairs.find(|(from, to)| from < to) else {
        return Vec::new();
    };
    let values = (from..=to).map(|it| last.replacen(&to.to_string(), &it.to_string(), 1));
    values.collect()
}

/// Returns the numbers in a text such as `n2, n3` or `entries 2, 4–6`.
pub(crate) fn numbers(text: &str) -> Vec<u64> {
    let parts = text.split(", ").map(numbers_in);
    parts.filter(|ends| !ends.is_empty()).flat_map(|ends| ends[0]..=ends[ends.len() - 1]).collect()
}
