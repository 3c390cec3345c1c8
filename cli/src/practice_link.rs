//! Reads the link with which a student hands in a practice set.
use crate::script::counted;
use predict::{Answer, Kinds, VERSION, parse_answers};

/// The values with which the web app turns Predict on or off.
const SWITCH_VALUES: [&str; 10] = [
    "", "predict", "true", "on", "1", "yes", "false", "off", "0", "no",
];

/// The content of a query such as `?practice=4711&v=1&answers=4,probe3,-&predict=hint,next`.
#[derive(Debug)]
pub(crate) struct PracticeLink {
    pub seed: u64,
    pub kinds: Kinds,
    /// At most one answer per question. `None` is an answer that was revealed.
    pub answers: Vec<Option<Answer>>,
}

impl PracticeLink {
    /// Reads a query that starts with `?`. Returns `None` if it has no `practice` parameter. The
    /// error is the reason why the link is invalid.
    pub(crate) fn parse(query: &str) -> Option<Result<Self, String>> {
        let query = query.strip_prefix('?')?;
        let seed = parameter(query, "practice")?;
        Some(Self::read(seed, query))
    }

    /// Returns whether the link has an answer for every question.
    pub(crate) fn is_complete(&self) -> bool {
        self.answers.len() == self.kinds.misconceptions().len()
    }

    fn read(seed: &str, query: &str) -> Result<Self, String> {
        // A later version might also have other seeds, kinds or answers.
        check_version(query)?;
        let link = Self {
            seed: (seed.parse()).map_err(|_| invalid("practice", "a whole number", seed))?,
            kinds: read_kinds(query)?,
            answers: parse_answers(parameter(query, "answers").unwrap_or_default()).map_err(
                |word| invalid("answers", "an answer like deny, accept7, 4 or -", &word),
            )?,
        };
        let count = link.kinds.misconceptions().len();
        if link.answers.len() > count {
            let answers = counted(link.answers.len(), "answer");
            return Err(format!(
                "the link has {answers}, but the set has only {count} questions"
            ));
        }
        Ok(link)
    }
}

/// A link without `v` is from the first version.
fn check_version(query: &str) -> Result<(), String> {
    let text = parameter(query, "v").unwrap_or("1");
    match text.parse() {
        Ok(VERSION) => Ok(()),
        Ok(1..) => Err(format!(
            "the practice set has version {text}, which needs a newer version of Raftglass"
        )),
        _ => Err(invalid("v", &VERSION.to_string(), text)),
    }
}

/// As a switch, `predict` names no kinds, so the set has all of them.
fn read_kinds(query: &str) -> Result<Kinds, String> {
    match parameter(query, "predict") {
        None => Ok(Kinds::ALL),
        Some(text) if SWITCH_VALUES.contains(&text) => Ok(Kinds::ALL),
        Some(text) => text
            .parse()
            .map_err(|word: String| invalid("predict", &format!("some of {}", Kinds::ALL), &word)),
    }
}

fn invalid(name: &str, expected: &str, found: &str) -> String {
    let found = match found {
        "" => "nothing".to_owned(),
        _ => format!("`{found}`"),
    };
    format!("the link has an invalid `{name}`: expected {expected}, found {found}")
}

fn parameter<'a>(query: &'a str, name: &str) -> Option<&'a str> {
    let mut pairs = query.split('&');
    pairs.find_map(|pair| pair.strip_prefix(name)?.strip_prefix('='))
}
