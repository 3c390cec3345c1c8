//! Paths: sequences of lessons, card ranges, custom lessons and scripts.
//!
//! A path is written as one line, so that it fits in a URL:
//! `01:whose-log..committed,26:survive,my-lesson/`.
//!
//! A part such as `@1` refers to a [lecture](crate::lecture)'s own slides. It is not a step, so
//! adding one changes neither the questions of a path nor the step in a stored attempt.
use course::legacy_names;
use std::ops::RangeInclusive;

/// The built-in paths. Each line holds a name followed by the steps.
const PATHS: &str = include_str!("../../../lessons/paths.txt");

/// The prepared lectures. Each line holds a name, the length in minutes and the steps.
const LECTURES: &str = include_str!("../../../lessons/lectures.txt");

/// A path for presenting. Unlike a built-in path, it records no progress.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Lecture {
    /// The value of `path` that opens it.
    pub name: &'static str,
    /// The planned length.
    pub minutes: &'static str,
    steps: &'static str,
}

/// Returns the prepared lectures in order.
pub fn lectures() -> impl Iterator<Item = Lecture> {
    LECTURES.lines().filter_map(|line| {
        let (name, rest) = line.split_once(' ')?;
        let (minutes, steps) = rest.split_once(' ')?;
        Some(Lecture { name, minutes, steps })
    })
}

/// One step of a path.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PathStep {
    /// The ID of a built-in lesson, or the URL of a custom lesson or script.
    pub target: String,
    /// The cards or card ranges to show, such as `start` or `start..committed`. Empty means all
    /// cards.
    pub cards: Vec<String>,
}

impl PathStep {
    /// Returns the name that the first range starts with. It is empty for an open range.
    pub fn first_card(&self) -> Option<&str> {
        let range = self.cards.first()?;
        Some(range.split_once("..").map_or(range, |(first, _)| first))
    }

    /// Returns the name that the last range ends with. It is empty for an open range.
    pub fn last_card(&self) -> Option<&str> {
        let range = self.cards.last()?;
        Some(range.split_once("..").map_or(range, |(_, last)| last))
    }

    /// Returns the ID of the step's lesson, which is the name of its directory. A script has none.
    pub fn lesson_id(&self) -> Option<&str> {
        let (directory, query) = split_query(&self.target);
        // The query can name the directory, as in `files?path=courses/my-lesson`.
        let directory = if query.contains('/') { query } else { directory };
        let id = directory.trim_end_matches('/').rsplit('/').next();
        id.filter(|_| !is_script_url(&self.target))
    }

    /// Returns whether the step shows each of a lesson's cards, given their names in order. If its
    /// ranges select no card, it shows all.
    ///
    /// # Errors
    /// Returns the first name in the ranges that does not match a card.
    pub fn shown_cards(&self, lesson: &str, names: &[&str]) -> Result<Vec<bool>, String> {
        let mut ranges = Vec::new();
        for range in &self.cards {
            ranges.push(card_range(lesson, names, range)?);
        }
        let is_selected = |at| ranges.iter().any(|range| range.contains(&at));
        let selects_none = !(0..names.len()).any(is_selected);
        Ok(Vec::from_iter((0..names.len()).map(|at| selects_none || is_selected(at))))
    }

    /// Returns the name after the `@`, if this part refers to a lecture's own slides.
    pub(crate) fn item(&self) -> Option<&str> {
        self.target.strip_prefix('@').filter(|_| !is_url(&self.target))
    }
}

impl std::fmt::Display for PathStep {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        match &self.cards[..] {
            [] => f.write_str(&self.target),
            cards => write!(f, "{}:{}", self.target, cards.join(",")),
        }
    }
}

/// Returns the indexes in `names` that a card or a range selects. A reversed range selects none.
///
/// # Errors
/// Returns the first name that does not match a card.
pub(crate) fn card_range(
    lesson: &str,
    names: &[&str],
    range: &str,
) -> Result<RangeInclusive<usize>, String> {
    let named = |name| names.iter().position(|it| *it == name);
    let find = |name, open_end| match name {
        "" => Ok(open_end),
        _ => named(name)
            .or_else(|| named(legacy_names::card(lesson, name)?))
            .ok_or_else(|| name.to_owned()),
    };
    let (first, last) = range.split_once("..").unwrap_or((range, range));
    Ok(find(first, 0)?..=find(last, names.len().saturating_sub(1))?)
}

/// Returns the names of the built-in paths.
pub fn names() -> impl Iterator<Item = &'static str> {
    PATHS.lines().filter_map(|line| line.split(' ').next())
}

/// Splits a URL into its path and the rest, which is its query and its fragment.
pub fn split_query(url: &str) -> (&str, &str) {
    let end = url.bytes().position(|byte| matches!(byte, b'?' | b'#'));
    url.split_at(end.unwrap_or(url.len()))
}

/// Returns whether the target of a step is a script.
pub fn is_script_url(url: &str) -> bool {
    url.ends_with(".raft") || split_query(url).0.ends_with(".raft")
}

/// Returns whether the target of a step is the URL of a custom lesson or a script.
pub fn is_url(target: &str) -> bool {
    target.contains('/') || is_script_url(target)
}

/// Returns the steps of a path, given its name or its list of steps. `built_in` returns the ID of
/// the built-in lesson or challenge with an ID or a two-digit number.
///
/// # Errors
/// Returns the first part that is neither a lesson nor a URL.
pub fn steps(
    path: &str,
    built_in: &dyn Fn(&str) -> Option<&'static str>,
) -> Result<Vec<PathStep>, String> {
    let mut steps = parts(path, built_in);
    steps.retain(|part| part.item().is_none());
    let is_unknown = |step: &&PathStep| built_in(&step.target).is_none() && !is_url(&step.target);
    match steps.iter().find(is_unknown) {
        Some(unknown) => Err(unknown.to_string()),
        None if steps.is_empty() => Err(path.to_owned()),
        None => Ok(steps),
    }
}

/// Splits a path into its steps, its references to a lecture's own slides, and any unknown parts.
pub(crate) fn parts(path: &str, built_in: &dyn Fn(&str) -> Option<&'static str>) -> Vec<PathStep> {
    let paths = PATHS.lines().filter_map(|line| line.split_once(' '));
    let mut named = paths.chain(lectures().map(|it| (it.name, it.steps)));
    let line = named.find(|(name, _)| *name == path).map_or(path, |(_, line)| line);
    let mut parts: Vec<PathStep> = Vec::new();
    for part in line.split([',', ' ']).filter(|part| !part.is_empty()) {
        // Do not split at the colon of `https://`, which is followed by a slash.
        let split = part.rsplit_once(':').filter(|(_, cards)| !cards.contains('/'));
        let (target, cards) = split.unwrap_or((part, ""));
        let id = built_in(target);
        let is_card = id.is_none() && split.is_none() && !is_url(part) && !part.starts_with('@');
        match parts.last_mut() {
            Some(last) if is_card && !last.cards.is_empty() => last.cards.push(part.to_owned()),
            _ => parts.push(PathStep {
                target: id.unwrap_or(target).to_owned(),
                cards: Vec::from_iter((!cards.is_empty()).then(|| cards.to_owned())),
            }),
        }
    }
    parts
}
