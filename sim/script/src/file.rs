//! Parses a whole scenario into commands with their comments, or collects its errors.
use super::command::{self, Args, Command, Setup};
use super::lex::{self, In, Parsed, SyntaxError};
use super::scope::{MarkUse, Need, Scope};
use super::statement::{COMMAND, Statement};
use super::{Caption, NO_COMMAND, OpenOptions, commands};
use datadriven::{ERROR_LIMIT, ScriptError};
use std::sync::Arc;

/// A parsed line of a scenario. A trailing comment becomes a separate line before its command.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Line {
    Blank,
    /// The text of a comment, without `#` and the space after it.
    Comment(String),
    Command(Statement),
}

/// A compiled scenario.
#[derive(Clone, Debug)]
pub(super) struct Scenario {
    /// The 1-based line of the `cluster` command.
    pub(super) line: usize,
    pub(super) setup: Setup,
    /// All parsed lines, for the formatter.
    pub(super) lines: Vec<Line>,
    /// The comment before `cluster`.
    pub(super) caption: Caption,
    pub(super) steps: Vec<Step>,
    /// Problems that do not prevent the scenario from running.
    pub(super) remarks: Vec<ScriptError>,
}

/// A compiled command with its line and caption.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) line: usize,
    pub(super) caption: Caption,
    pub(super) command: Command,
}

/// Builds the caption of the command at `line` from the comment block that ends `before`. Comment
/// lines that start with a language tag and a colon are translations.
fn caption(before: &[Line], line: usize) -> Caption {
    let is_comment = |line: &Line| matches!(line, Line::Comment(_));
    let last = before.iter().rposition(|line| *line != Line::Blank);
    let before = &before[..last.map_or(0, |last| last + 1)];
    let block = before.rsplit(|line| !is_comment(line)).next();
    let mut own = Vec::new();
    let mut others: Vec<(&str, Vec<&str>)> = Vec::new();
    for line in block.unwrap_or_default() {
        let Line::Comment(text) = line else { continue };
        match translation(text) {
            None => own.push(text.as_str()),
            Some((tag, words)) => match others.iter_mut().find(|(other, _)| *other == tag) {
                Some((_, lines)) => lines.push(words),
                None => others.push((tag, vec![words])),
            },
        }
    }
    let joined = |lines: Vec<&str>| Arc::from(lines.join("\n").trim_matches('\n'));
    let translated = |(tag, lines)| (Arc::from(tag), joined(lines));
    Caption {
        line,
        position: 0,
        text: joined(own),
        others: others.into_iter().map(translated).collect(),
    }
}

/// Splits a translated comment such as `zh: 一次选举` into its language tag and text.
fn translation(line: &str) -> Option<(&str, &str)> {
    // Chinese input methods produce a full-width colon without a space after it.
    let (tag, words) = match line.split_once('：') {
        Some((tag, words)) if tag.len() < 4 => (tag, words.trim_start()),
        _ => line.split_once(": ")?,
    };
    let is_tag = matches!(tag.len(), 2 | 3) && tag.bytes().all(|byte| byte.is_ascii_lowercase());
    is_tag.then_some((tag, words))
}

/// Parses and compiles a scenario. On failure, returns the first error of each line.
pub(super) fn scenario(source: &str, options: &OpenOptions) -> Result<Scenario, Vec<ScriptError>> {
    continuation(source, options, Vec::new())
}

/// Works like [`parse_scenario`], but conditions can also refer to the marks of an earlier run.
pub(super) fn continuation(
    source: &str,
    options: &OpenOptions,
    earlier_marks: Vec<Arc<str>>,
) -> Result<Scenario, Vec<ScriptError>> {
    let mut reader = Reader {
        earlier_marks,
        options: options.clone(),
        ..Reader::default()
    };
    reader.run(source);
    reader.finish()
}

/// One source line of a command, which can continue over several lines.
struct Piece {
    /// The byte offset where this line starts in the joined command.
    from: usize,
    /// The 1-based line in the file.
    line: usize,
}

/// The state of parsing a scenario line by line.
#[derive(Default)]
struct Reader {
    options: OpenOptions,
    /// The number of nodes at the current command, or `None` before `cluster`.
    nodes: Option<u64>,
    earlier_marks: Vec<Arc<str>>,
    marks: Vec<Arc<str>>,
    /// References to marks that might be defined later, each with the error to report otherwise.
    mark_references: Vec<(MarkUse, ScriptError)>,
    errors: Vec<ScriptError>,
    remarks: Vec<ScriptError>,
    scenario: Option<Scenario>,
    /// Whether a `cluster` command was missing or failed to parse.
    invalid_cluster: bool,
    lines: Vec<Line>,
}

impl Reader {
    fn run(&mut self, source: &str) {
        let mut lines = source.lines().zip(1..);
        while let Some((text, line)) = lines.next() {
            let trimmed = text.trim();
            if trimmed.is_empty() {
                self.lines.push(Line::Blank);
            } else if let Some(comment) = trimmed.strip_prefix(['#', '＃']) {
                let comment = comment.trim_start_matches('#');
                let comment = comment.strip_prefix(' ').unwrap_or(comment);
                self.lines.push(Line::Comment(comment.to_string()));
            } else {
                let (mut text, pieces) = joined(text, line, &mut lines);
                if let Some(at) = comment_in(&text) {
                    self.lines
                        .push(Line::Comment(text[at + 3..].trim().to_string()));
                    text.truncate(at);
                }
                self.command(&text, &pieces);
            }
            if self.errors.len() >= ERROR_LIMIT {
                return;
            }
        }
    }

    /// Parses and compiles one command, and records either the command or its error.
    fn command(&mut self, text: &str, pieces: &[Piece]) {
        let line = pieces[0].line;
        let straight = match text.is_ascii() || is_meant(text, self.nodes) {
            true => String::new(),
            false => datadriven::straight(text),
        };
        let text = if straight.is_empty() { text } else { &straight };
        let scope = Scope::new(self.nodes);
        let statement = Statement::read(&mut In::new(text), &scope).and_then(|statement| {
            self.compile(line, &statement, &scope)?;
            let may_be_later = statement.row.name == "ask";
            for mark in scope.marks.take() {
                self.check_mark(mark, may_be_later, text, pieces)?;
            }
            let remarks = scope.remarks.take().into_iter();
            self.remarks
                .extend(remarks.map(|remark| script_error(remark, text, pieces)));
            Ok(statement)
        });
        match statement {
            Ok(statement) => self.lines.push(Line::Command(statement)),
            Err(error) => {
                let mut words = text.split_whitespace();
                if words.next() == Some("mark") {
                    // Define the mark anyway, so that its uses do not cause further errors.
                    self.marks.extend(words.next().map(Arc::from));
                }
                self.invalid_cluster |= text.split_whitespace().next() == Some("cluster")
                    || error.similar.as_deref() == Some("cluster");
                self.errors.push(script_error(error, text, pieces));
            }
        }
    }

    /// Fails if a mark must be defined above but is not. For any other unknown mark, defers the
    /// error until the whole file has been parsed.
    fn check_mark(
        &mut self,
        mark: MarkUse,
        may_be_later: bool,
        text: &str,
        pieces: &[Piece],
    ) -> Parsed<()> {
        let mut known = self.earlier_marks.iter().chain(&self.marks);
        if known.any(|known| *known == mark.name) {
            return Ok(());
        }
        let is_above = mark.need == Need::Above && !may_be_later;
        let expected = match is_above {
            true => "a mark that is set above",
            false => "a mark of this script",
        };
        let names: Vec<_> = self.marks.iter().map(|name| &**name).collect();
        let error = SyntaxError::new(mark.at, expected).suggest(&mark.name, &names);
        if is_above {
            return Err(error);
        }
        let error = script_error(error, text, pieces);
        self.mark_references.push((mark, error));
        Ok(())
    }

    /// Compiles a statement and adds it to the scenario. A `cluster` statement creates the
    /// scenario.
    fn compile(&mut self, line: usize, statement: &Statement, scope: &Scope) -> Parsed<()> {
        let caption = caption(&self.lines, line);
        let args = Args { statement, scope };
        let is_cluster = statement.row.name == "cluster";
        let Some(scenario) = &mut self.scenario else {
            if !is_cluster && self.invalid_cluster {
                return Ok(());
            }
            if !is_cluster {
                self.invalid_cluster = true;
                return Err(SyntaxError::new(0, "`cluster` as the first command"));
            }
            let setup = commands::setup(&args, &self.options)?;
            if self.options.nodes.is_none() {
                commands::check(&args, &setup.config)?;
            }
            self.nodes = Some(setup.nodes());
            self.scenario = Some(Scenario {
                line,
                setup,
                caption,
                lines: Vec::new(),
                steps: Vec::new(),
                remarks: Vec::new(),
            });
            return Ok(());
        };
        if is_cluster {
            let expected = "one `cluster` only, as the first command";
            return Err(SyntaxError::new(0, expected));
        }
        if statement.row.name == "disk" && scenario.steps.is_empty() {
            return commands::add_disk(&args, &mut scenario.setup.config);
        }
        let command = command::compile(statement, scope)?;
        if statement.row.name == "add-node" {
            self.nodes = self.nodes.map(|nodes| nodes + 1);
        }
        if let Command::Mark(name) = &command {
            if self.marks.contains(name) {
                scope.remark(args.wrong("name", "a new name: this mark is set above"));
            }
            self.marks.push(name.clone());
        }
        scenario.steps.push(Step {
            line,
            caption,
            command,
        });
        Ok(())
    }

    /// Checks the deferred mark references, then returns the scenario or all errors.
    fn finish(mut self) -> Result<Scenario, Vec<ScriptError>> {
        if self.errors.len() < ERROR_LIMIT {
            self.marks.sort_unstable();
            let unknown = self.mark_references.into_iter();
            let unknown = unknown.filter(|(mark, _)| self.marks.binary_search(&mark.name).is_err());
            for (mark, error) in unknown.take(ERROR_LIMIT) {
                if mark.need == Need::Nowhere {
                    self.remarks.push(error);
                    continue;
                }
                let at = self
                    .errors
                    .partition_point(|other| other.line() < error.line());
                if self.errors.get(at).map(ScriptError::line) != Some(error.line()) {
                    self.errors.insert(at, error);
                }
            }
            self.errors.truncate(ERROR_LIMIT);
        }
        match (self.errors.is_empty(), self.scenario) {
            (true, Some(mut scenario)) => {
                (scenario.lines, scenario.remarks) = (self.lines, self.remarks);
                Ok(scenario)
            }
            (true, None) => Err(vec![ScriptError::new(1, NO_COMMAND)]),
            (false, _) => Err(self.errors),
        }
    }
}

/// Returns whether a command parses without normalizing its punctuation and does not enclose a
/// value in typographic quotes.
fn is_meant(text: &str, nodes: Option<u64>) -> bool {
    let quotes = [" “", "=“", "(“", ",“"];
    let is_quoted = !text.contains('"') && quotes.iter().any(|quote| text.contains(quote));
    !is_quoted && Statement::read(&mut In::new(text), &Scope::new(nodes)).is_ok()
}

/// Returns the byte offset of the first ` # ` outside quotes.
fn comment_in(text: &str) -> Option<usize> {
    let mut quoted = false;
    let mut escaped = false;
    for (at, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = quoted,
            '"' => quoted = !quoted,
            _ if !quoted && text[at..].starts_with(" # ") => return Some(at),
            _ => {}
        }
    }
    None
}

/// Joins a line with its continuation lines, and returns where each of them starts.
fn joined<'a>(
    first: &str,
    line: usize,
    lines: &mut impl Iterator<Item = (&'a str, usize)>,
) -> (String, Vec<Piece>) {
    let mut text = first.trim_end().to_string();
    let mut pieces = vec![Piece { from: 0, line }];
    while text.ends_with('\\') {
        text.pop();
        let Some((next, line)) = lines.next() else {
            break;
        };
        text.push(' ');
        pieces.push(Piece {
            from: text.len(),
            line,
        });
        text.push_str(next.trim_end());
    }
    (text, pieces)
}

/// Converts a syntax error to a script error with its line, its column and the word found there.
fn script_error(error: SyntaxError, text: &str, pieces: &[Piece]) -> ScriptError {
    let at = error.at.min(text.len());
    let piece = pieces.partition_point(|piece| piece.from <= at).max(1) - 1;
    let Piece { from, line } = pieces[piece];
    let rest = text.get(at..).unwrap_or("");
    let column = text.get(from..at).unwrap_or("").chars().count() + 1;
    let found = word_at(rest);
    if error.expected == COMMAND {
        let word = found.unwrap_or_default();
        return ScriptError::unknown_word(line, &word, error.similar.as_deref()).at(column);
    }
    ScriptError::unexpected(line, column, &error.text(), found.as_deref())
}

/// Maximum number of characters of a word that an error message quotes.
const FOUND_LIMIT: usize = 41;

/// Returns the first word or punctuation character of `rest`.
fn word_at(rest: &str) -> Option<String> {
    let rest = rest.trim_start();
    match lex::item(&mut In::new(rest)) {
        Some(word) => Some(word.chars().take(FOUND_LIMIT).collect()),
        None => rest.chars().next().map(String::from),
    }
}
