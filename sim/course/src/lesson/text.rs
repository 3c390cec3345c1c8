//! Parses the text of a lesson in one language: a header, a title, and a section for each card.
use super::markdown::{Block, blocks};
use super::missing::{self, Missing};
use super::{GOAL, LEAVES_OUT, Problem};

/// Maximum size of a lesson text in bytes.
pub const SIZE_LIMIT: usize = 256 * 1024;

/// The parsed text of a lesson in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The header.
    pub meta: Meta,
    /// The title of the lesson.
    pub title: String,
    /// The cards, in file order.
    pub cards: Vec<Card>,
}

/// The header of a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Meta {
    /// The expected duration in minutes.
    pub minutes: u32,
    /// The related sections of the Raft paper, such as `5.2, 5.4.1`.
    pub paper: String,
    /// The related functions of `raft-core`, such as `Raft::campaign, Raft::poll`.
    pub functions: String,
    /// A sentence about what to watch for.
    pub watch: String,
}

/// One `##` section of a lesson text, which is shown at one point of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Card {
    /// The name of the mark or question that the card belongs to, [`GOAL`] or [`LEAVES_OUT`].
    pub name: String,
    /// The 1-based line of the heading.
    pub line: usize,
    /// The part of the heading after the colon.
    pub title: String,
    /// The text before the first `###` section.
    pub body: Vec<Block>,
    /// The speaker notes, including the suggested timing.
    pub notes: Vec<Block>,
    /// Explanations of the answers to a question.
    pub answers: Vec<Answer>,
    /// Hints for a goal, each more explicit than the one before.
    pub hints: Vec<Vec<Block>>,
    /// The text to show when the goal is reached.
    pub done: Vec<Block>,
    /// The texts to show while conditions of the goal do not hold.
    pub missing: Vec<Missing>,
    /// The collapsed section of the last card, which lists what the lesson omits or simplifies.
    pub left_out: Vec<Block>,
}

/// The explanation of an answer.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Answer {
    /// The answer as the script writes it, or `other` for all remaining answers.
    pub given: String,
    /// The label of the option, if the question is multiple choice.
    pub label: Option<String>,
    /// The explanation to show for this answer.
    pub text: Vec<Block>,
    /// The 1-based line of the heading.
    pub line: usize,
}

impl Card {
    /// Returns the text to show while `condition` of the goal does not hold.
    pub(super) fn while_unmet(&self, condition: &String) -> Option<&Missing> {
        let mut texts = self.missing.iter();
        texts.find(|text| text.conditions.contains(condition))
    }

    /// Returns the explanation for the answer `given`, falling back to the explanation for `other`.
    pub fn answer(&self, given: &str) -> Option<&Answer> {
        let bare = given.trim().strip_prefix('n').unwrap_or(given.trim());
        let own = |answer: &&Answer| answer.given == bare || answer.given == given.trim();
        let other = |answer: &&Answer| answer.given == "other";
        let found = self.answers.iter().find(own);
        found.or_else(|| self.answers.iter().find(other))
    }
}

impl Text {
    /// Returns the card for a mark, a question or the goal.
    pub fn card(&self, name: &str) -> Option<&Card> {
        self.cards.iter().find(|card| card.name == name)
    }
}

/// Parses a lesson text. `file` is the file name to use in problems.
///
/// # Errors
/// Returns all problems in the text.
pub fn read(file: &str, source: &str) -> Result<Text, Vec<Problem>> {
    let mut reader = Reader {
        file,
        text: Text::default(),
        problems: Vec::new(),
    };
    if source.len() > SIZE_LIMIT {
        reader.problem(0, format!("{} bytes; at most {SIZE_LIMIT}", source.len()));
        return Err(reader.problems);
    }
    let source = source.replace("\r\n", "\n");
    let body = reader.head(&source);
    reader.sections(&source, body);
    match reader.problems.is_empty() {
        true => Ok(reader.text),
        false => Err(reader.problems),
    }
}

struct Reader<'a> {
    file: &'a str,
    text: Text,
    problems: Vec<Problem>,
}

impl Reader<'_> {
    fn problem(&mut self, line: usize, message: impl Into<String>) {
        self.problems.push(Problem::new(self.file, line, message));
    }

    /// Parses the header between the first two `---` lines, and returns the number of lines
    /// consumed.
    fn head(&mut self, source: &str) -> usize {
        let is_blank = |(_, line): &(usize, &str)| line.trim().is_empty();
        let mut lines = source.lines().enumerate().skip_while(is_blank);
        if lines.next().is_none_or(|(_, line)| !is_rule(line)) {
            self.problem(
                1,
                "expected the head: a line ---, then minutes, paper, functions and watch, then ---",
            );
            return 0;
        }
        let mut seen: Vec<&str> = Vec::new();
        for (at, line) in lines {
            let number = at + 1;
            if is_rule(line) {
                for name in ["minutes", "paper", "functions", "watch"] {
                    if !seen.contains(&name) {
                        self.problem(number, format!("the head has no {name}"));
                    }
                }
                return number;
            }
            let Some((name, value)) = named(line) else {
                self.problem(number, "expected `name: value`");
                continue;
            };
            let value = value.to_owned();
            match name {
                "minutes" => match value.parse() {
                    Ok(minutes) if (1..=60).contains(&minutes) => self.text.meta.minutes = minutes,
                    _ => self.problem(
                        number,
                        format!("minutes: expected 1 to 60, found {value:?}"),
                    ),
                },
                "paper" => self.text.meta.paper = value,
                "functions" => self.text.meta.functions = value,
                "watch" => self.text.meta.watch = value,
                other => self.problem(
                    number,
                    format!("{other:?} is unknown: expected minutes, paper, functions or watch"),
                ),
            }
            seen.push(name);
        }
        self.problem(1, "the head has no end: a second line ---");
        source.lines().count()
    }

    /// Parses the sections that follow the first `header_lines` lines. Each starts with `# `, `## `
    /// or `### ` outside a code block.
    fn sections(&mut self, source: &str, after: usize) {
        let mut section = Section::default();
        let mut code = false;
        for (at, line) in source.lines().enumerate().skip(after) {
            code ^= line.trim_start().starts_with("```");
            let heading = (!code)
                .then(|| line.split_once(char::is_whitespace))
                .flatten()
                .filter(|(marks, _)| matches!(*marks, "#" | "##" | "###"));
            match heading {
                Some((marks, words)) => {
                    let next = Section {
                        level: marks.len(),
                        words: words.trim().to_owned(),
                        line: at + 1,
                        body: String::new(),
                    };
                    self.section(std::mem::replace(&mut section, next));
                }
                None => {
                    section.body.push_str(line);
                    section.body.push('\n');
                }
            }
        }
        self.section(section);
        if self.text.title.is_empty() {
            self.problem(after + 1, "expected the title of the lesson: `# Title`");
        }
        if self.text.cards.is_empty() {
            self.problem(after + 1, "expected a card: `## mark: Title`");
        }
    }

    /// Adds a section as the title, as a card or as part of the last card, depending on its level.
    fn section(&mut self, section: Section) {
        let body = blocks(
            &section.body,
            (self.file, section.line + 1),
            &mut self.problems,
        );
        let line = section.line;
        match section.level {
            0 if body.is_empty() => {}
            0 => self.problem(line + 1, "expected the title of the lesson before any text"),
            1 if !body.is_empty() => self.problem(line, "between the title and the first card there is no text"),
            1 => self.text.title = section.words,
            2 => match named(&section.words) {
                Some((name, title)) => self.text.cards.push(Card {
                    name: name.to_owned(),
                    line,
                    title: title.to_owned(),
                    body,
                    ..Card::default()
                }),
                None => self.problem(line, "expected `## mark: Title`, with the name of a mark, of a question, `goal` or `leaves-out`"),
            },
            _ => self.part(section.words, line, body),
        }
    }

    /// Adds a `###` section to the last card.
    fn part(&mut self, words: String, line: usize, body: Vec<Block>) {
        let Some(card) = self.text.cards.last_mut() else {
            return self.problem(line, "expected a card before its parts: `## mark: Title`");
        };
        if body.is_empty() {
            return self.problem(line, format!("{words:?} has no text"));
        }
        match words.as_str() {
            "Notes" if card.notes.is_empty() => card.notes = body,
            "Notes" => self.problem(line, "a card has notes once"),
            "Hint" if card.name == GOAL => card.hints.push(body),
            "Done" if card.name == GOAL => card.done = body,
            "Hint" | "Done" => self.problem(line, "only the goal has hints and an end"),
            "Left out" if card.name == LEAVES_OUT => card.left_out = body,
            _ if card.name == GOAL && words.starts_with(missing::HEADING) => {
                match Missing::read(&words[missing::HEADING.len()..], line, &body) {
                    Ok(missing) => card.missing.push(missing),
                    Err(error) => self.problem(line, error),
                }
            }
            _ if card.name == GOAL || card.name == LEAVES_OUT => {
                self.problem(
                    line,
                    format!("{words:?} is unknown here: expected Notes, and Left out on the last card, Hint, Done or Missing at the goal"),
                );
            }
            _ => {
                let (given, label) = match named(&words) {
                    Some((given, label)) => (given, Some(label.to_owned())),
                    None => (words.as_str(), None),
                };
                card.answers.push(Answer {
                    given: given.to_owned(),
                    label,
                    text: body,
                    line,
                });
            }
        }
    }
}

/// Returns whether a line is `---`, including the dashes that word processors substitute for it.
fn is_rule(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && line.chars().all(|c| "-–—".contains(c))
}

/// Splits `name: value` at the first ASCII or full-width colon, and trims both parts.
fn named(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once([':', '：'])?;
    Some((name.trim(), value.trim()))
}

/// A heading with the text up to the next heading.
#[derive(Default)]
struct Section {
    /// The number of `#` characters, or 0 for text before the first heading.
    level: usize,
    words: String,
    line: usize,
    body: String,
}
