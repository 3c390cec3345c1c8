//! Parses the text of a lesson in one language: front matter, a title, and a section for each card.
use super::markdown::{Block, Fence, Finding, parse_blocks};
use super::missing::{self, Missing};
use super::{GOAL, LEAVES_OUT, Problem};
use i18n::Depth;
use script::{AnswerKind, Question, parse_node_set};

/// Maximum size of a lesson text in bytes.
pub(crate) const SIZE_LIMIT: usize = 256 * 1024;

/// The parsed text of a lesson in one language.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Text {
    /// The metadata from the front matter.
    pub meta: Meta,
    /// The title of the lesson.
    pub title: String,
    /// The cards, in file order.
    pub cards: Vec<Card>,
}

/// The metadata of a lesson, which its text declares in the front matter between two `---` lines.
/// A key that the text omits has an empty value.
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

/// The view that a lesson chooses with `view:` in its front matter.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ViewRule {
    /// The same view on every card.
    Always(Depth),
    /// The etcd view on cards for which the script opens a tab, and the Paper view on the others.
    PerCard,
}

impl ViewRule {
    /// Returns the value as the front matter spells it.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Always(depth) => depth.as_str(),
            Self::PerCard => "per-card",
        }
    }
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
    /// The `### Left out` section, which lists what the lesson omits or simplifies and is shown
    /// collapsed. Only the summary card ([`LEAVES_OUT`]) has it.
    pub left_out: Vec<Block>,
}

/// A `###` section that explains one answer to a question.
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
    pub(super) fn missing_text(&self, condition: &String) -> Option<&Missing> {
        let mut texts = self.missing.iter();
        texts.find(|text| text.conditions.contains(condition))
    }

    /// Returns the explanation for the learner's answer `given`, or else the explanation for
    /// `other`. Surrounding whitespace is ignored, and a leading `n` is optional, so that the node
    /// `n2` matches the section `### 2`.
    pub fn answer(&self, given: &str) -> Option<&Answer> {
        let without_prefix = given.trim().strip_prefix('n').unwrap_or(given.trim());
        let is_exact =
            |answer: &&Answer| answer.given == without_prefix || answer.given == given.trim();
        let other = |answer: &&Answer| answer.given == "other";
        let found = self.answers.iter().find(is_exact);
        found.or_else(|| self.answers.iter().find(other))
    }

    /// Works like [`Self::answer`], but also knows headings that list nodes, such as `### 1,3`.
    /// They explain exactly that set if `question` takes a set, and otherwise each of the nodes.
    pub fn answer_to(&self, question: &Question, given: &str) -> Option<&Answer> {
        let nodes = parse_node_set(given).unwrap_or_default();
        let lists_given = |answer: &&Answer| match (parse_node_set(&answer.given), &nodes[..]) {
            (Some(listed), _) if question.takes_set() => listed == nodes,
            (Some(listed), [node]) => question.kind == AnswerKind::Node && listed.contains(node),
            _ => false,
        };
        let exact = self.answer(given);
        let specific = exact.filter(|answer| answer.given != "other");
        specific.or(self.answers.iter().find(lists_given)).or(exact)
    }
}

impl Text {
    /// Returns the card with this [`Card::name`].
    pub fn card(&self, name: &str) -> Option<&Card> {
        self.cards.iter().find(|card| card.name == name)
    }
}

/// Parses the lesson text `source`. `file` is only used to fill in [`Problem::file`].
///
/// # Errors
/// Returns all problems in the text.
pub fn read(file: &str, source: &str) -> Result<Text, Vec<Problem>> {
    match read_leniently(file, source) {
        (text, problems, _) if problems.is_empty() => Ok(text),
        (_, problems, _) => Err(problems),
    }
}

/// Returns the parts of a lesson text that are valid, the problems in the rest, and the Markdown
/// that cards show in a simpler form.
pub(super) fn read_leniently(file: &str, source: &str) -> (Text, Vec<Problem>, Vec<Finding>) {
    let mut parser = Parser::new(file);
    if source.len() > SIZE_LIMIT {
        parser.report_problem(
            0,
            format!("the file is {} bytes long; the limit is {SIZE_LIMIT}", source.len()),
        );
        return (parser.text, parser.problems, parser.findings);
    }
    let source = source.replace("\r\n", "\n");
    let front_matter_lines = parser.parse_front_matter(&source);
    parser.parse_sections(&source, front_matter_lines);
    (parser.text, parser.problems, parser.findings)
}

/// Returns the view that the lesson text `source` chooses, if any. [`read`] reports an invalid one.
pub fn chosen_view(source: &str) -> Option<ViewRule> {
    let mut parser = Parser::new("");
    parser.parse_front_matter(source);
    parser.view
}

struct Parser<'a> {
    file: &'a str,
    text: Text,
    /// Not part of [`Meta`], because a new field there would break code that builds it.
    view: Option<ViewRule>,
    problems: Vec<Problem>,
    findings: Vec<Finding>,
}

impl<'a> Parser<'a> {
    fn new(file: &'a str) -> Self {
        Parser {
            file,
            text: Text::default(),
            view: None,
            problems: Vec::new(),
            findings: Vec::new(),
        }
    }

    fn report_problem(&mut self, line: usize, message: impl Into<String>) {
        self.problems.push(Problem::new(self.file, line, message));
    }

    /// Parses the front matter into the text's [`Meta`], and returns the number of lines consumed.
    /// That is 0 if the opening `---` is missing, and all lines if the closing `---` is missing.
    fn parse_front_matter(&mut self, source: &str) -> usize {
        let is_blank = |(_, line): &(usize, &str)| line.trim().is_empty();
        let mut lines = source.lines().enumerate().skip_while(is_blank);
        if lines.next().is_none_or(|(_, line)| !is_front_matter_delimiter(line)) {
            return 0;
        }
        for (index, line) in lines {
            let number = index + 1;
            if is_front_matter_delimiter(line) {
                return number;
            }
            let Some((name, value)) = split_name_value(line) else {
                self.report_problem(number, "expected `name: value`");
                continue;
            };
            let value = value.to_owned();
            match name {
                "minutes" => match value.parse() {
                    Ok(minutes) if (1..=60).contains(&minutes) => self.text.meta.minutes = minutes,
                    _ => self.report_problem(
                        number,
                        format!("minutes: expected 1 to 60, found {value:?}"),
                    ),
                },
                "paper" => self.text.meta.paper = value,
                "functions" => self.text.meta.functions = value,
                "watch" => self.text.meta.watch = value,
                "view" => {
                    let mut views = [
                        ViewRule::Always(Depth::Paper),
                        ViewRule::Always(Depth::Etcd),
                        ViewRule::PerCard,
                    ]
                    .into_iter();
                    self.view = views.find(|view| view.as_str() == value);
                    if self.view.is_none() {
                        let message =
                            format!("view: expected paper, etcd or per-card, found {value:?}");
                        self.report_problem(number, message);
                    }
                }
                other => self.report_problem(
                    number,
                    format!(
                        "unknown key {other:?}: expected minutes, paper, functions, watch or view"
                    ),
                ),
            }
        }
        self.report_problem(1, "the front matter is not closed: expected a second `---` line");
        source.lines().count()
    }

    /// Parses the sections that follow the first `front_matter_lines` lines. Each starts with `# `,
    /// `## ` or `### ` outside a code block. Reports a problem if there is no title or no card.
    fn parse_sections(&mut self, source: &str, front_matter_lines: usize) {
        let mut section = Section::default();
        let mut fence: Option<Fence> = None;
        for (index, line) in source.lines().enumerate().skip(front_matter_lines) {
            fence = match fence {
                Some(open) => (!open.is_closed_by(line)).then_some(open),
                None => Fence::opened_by(line),
            };
            let heading_parts = fence
                .is_none()
                .then(|| line.split_once(char::is_whitespace))
                .flatten()
                .filter(|(hashes, _)| matches!(*hashes, "#" | "##" | "###"));
            match heading_parts {
                Some((hashes, heading)) => {
                    let next = Section {
                        level: hashes.len(),
                        heading: heading.trim().to_owned(),
                        line: index + 1,
                        body: String::new(),
                    };
                    self.add_section(std::mem::replace(&mut section, next));
                }
                None => {
                    section.body.push_str(line);
                    section.body.push('\n');
                }
            }
        }
        self.add_section(section);
        if self.text.title.is_empty() {
            self.report_problem(
                front_matter_lines + 1,
                "expected the title of the lesson: `# Title`",
            );
        }
        if self.text.cards.is_empty() {
            self.report_problem(front_matter_lines + 1, "expected a card: `## mark: Title`");
        }
    }

    /// Adds a `#` section as the title, a `##` section as a new card, and a `###` section to the
    /// most recently added card.
    fn add_section(&mut self, section: Section) {
        let body = parse_blocks(&section.body, section.line + 1, &mut self.findings);
        let line = section.line;
        match section.level {
            0 if body.is_empty() => {}
            0 => self.report_problem(line + 1, "expected the title of the lesson before any text"),
            1 if !body.is_empty() => self.report_problem(line, "text is not allowed between the title and the first card"),
            1 => self.text.title = section.heading,
            2 => match split_name_value(&section.heading) {
                Some((name, title)) => self.text.cards.push(Card {
                    name: name.to_owned(),
                    line,
                    title: title.to_owned(),
                    body,
                    ..Card::default()
                }),
                None => self.report_problem(line, "expected `## mark: Title`, with the name of a mark, of a question, `goal` or `leaves-out`"),
            },
            _ => self.add_card_section(section.heading, line, body),
        }
    }

    /// Adds a `###` section to the most recently added card. A heading without a special meaning is
    /// treated as an answer, except on the goal and summary cards, where it is an error.
    fn add_card_section(&mut self, heading: String, line: usize, body: Vec<Block>) {
        let Some(card) = self.text.cards.last_mut() else {
            return self
                .report_problem(line, "expected a card before this section: `## mark: Title`");
        };
        // The label of an option is useful even without an explanation.
        let is_option = card.name != GOAL && split_name_value(&heading).is_some();
        if body.is_empty() && !is_option {
            return self.report_problem(line, format!("{heading:?} has no text"));
        }
        match heading.as_str() {
            "Notes" if card.notes.is_empty() => card.notes = body,
            "Notes" => self.report_problem(line, "a card can have only one Notes section"),
            "Hint" if card.name == GOAL => card.hints.push(body),
            "Done" if card.name == GOAL => card.done = body,
            "Hint" | "Done" => {
                self.report_problem(line, "only the goal card can have Hint and Done sections")
            }
            "Left out" if card.name == LEAVES_OUT => card.left_out = body,
            _ if card.name == GOAL && heading.starts_with(missing::HEADING) => {
                match Missing::parse(&heading[missing::HEADING.len()..], line, &body) {
                    Ok(missing) => card.missing.push(missing),
                    Err(error) => self.report_problem(line, error),
                }
            }
            _ if card.name == GOAL || card.name == LEAVES_OUT => {
                self.report_problem(
                    line,
                    format!(
                        "unknown section {heading:?}: expected Notes, Left out (last card \
                         only), or Hint, Done or Missing (goal card only)"
                    ),
                );
            }
            _ => {
                let (given, label) = match split_name_value(&heading) {
                    Some((given, label)) => (given, Some(label.to_owned())),
                    None => (heading.as_str(), None),
                };
                card.answers.push(Answer { given: given.to_owned(), label, text: body, line });
            }
        }
    }
}

/// Returns whether a line is `---`, including the dashes that word processors substitute for it.
fn is_front_matter_delimiter(line: &str) -> bool {
    let line = line.trim();
    !line.is_empty() && line.chars().all(|c| "-–—".contains(c))
}

/// Splits `name: value` at the first ASCII or full-width colon, and trims both parts.
fn split_name_value(line: &str) -> Option<(&str, &str)> {
    let (name, value) = line.split_once([':', '：'])?;
    Some((name.trim(), value.trim()))
}

/// A heading with the text up to the next heading.
#[derive(Default)]
struct Section {
    /// The number of `#` characters, or 0 for text before the first heading.
    level: usize,
    heading: String,
    line: usize,
    body: String,
}
