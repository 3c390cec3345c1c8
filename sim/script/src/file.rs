//! Parses a whole scenario into commands with their comments, or collects its errors.
use super::command::{self, Args, Command, Setup};
use super::lex::{self, ParseResult, SyntaxError, TokenStream};
use super::limits::{MARK_LIMIT, add_repeated_bytes};
use super::scope::{MarkRequirement, MarkUse, Scope};
use super::statement::{EXPECTED_COMMAND, Statement};
use super::{Caption, NO_COMMAND, OpenOptions, alias, commands};
use datadriven::{ERROR_LIMIT, ScriptError};
use std::sync::Arc;

/// Starts a comment after a command.
const TRAILING_COMMENT: &str = " # ";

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
    pub(super) warnings: Vec<ScriptError>,
}

/// A compiled command with its line and caption.
#[derive(Clone, Debug)]
pub(super) struct Step {
    pub(super) line: usize,
    pub(super) caption: Caption,
    pub(super) command: Command,
}

/// Builds the caption of the command at `line`. `before` holds the preceding lines, and the caption
/// is the comment block at their end, ignoring trailing blank lines. Comment lines that start with
/// a language tag and a colon are translations.
fn build_caption(before: &[Line], line: usize) -> Caption {
    let is_comment = |line: &Line| matches!(line, Line::Comment(_));
    let last = before.iter().rposition(|line| *line != Line::Blank);
    let before = &before[..last.map_or(0, |last| last + 1)];
    let block = before.rsplit(|line| !is_comment(line)).next();
    let mut original = Vec::new();
    let mut others: Vec<(&str, Vec<&str>)> = Vec::new();
    for line in block.unwrap_or_default() {
        let Line::Comment(text) = line else { continue };
        match split_translation(text) {
            None => original.push(text.as_str()),
            Some((tag, text)) => match others.iter_mut().find(|(other, _)| *other == tag) {
                Some((_, lines)) => lines.push(text),
                None => others.push((tag, vec![text])),
            },
        }
    }
    let join_lines = |lines: Vec<&str>| Arc::from(lines.join("\n").trim_matches('\n'));
    let translated = |(tag, lines)| (Arc::from(tag), join_lines(lines));
    Caption {
        line,
        position: 0,
        text: join_lines(original),
        others: others.into_iter().map(translated).collect(),
    }
}

/// Splits a translated comment such as `zh: 一次选举` into its language tag and text.
fn split_translation(line: &str) -> Option<(&str, &str)> {
    // Chinese input methods produce a full-width colon without a space after it.
    let (tag, text) = match line.split_once('：') {
        Some((tag, text)) if tag.len() < 4 => (tag, text.trim_start()),
        _ => line.split_once(": ")?,
    };
    let is_tag = matches!(tag.len(), 2 | 3) && tag.bytes().all(|byte| byte.is_ascii_lowercase());
    is_tag.then_some((tag, text))
}

/// Parses and compiles a scenario. On failure, returns the first error of each line.
pub(super) fn parse_scenario(
    source: &str,
    options: &OpenOptions,
) -> Result<Scenario, Vec<ScriptError>> {
    parse_continuation(source, options, Vec::new())
}

/// Works like [`parse_scenario`], but conditions can also refer to the marks of an earlier run.
pub(super) fn parse_continuation(
    source: &str,
    options: &OpenOptions,
    earlier_marks: Vec<Arc<str>>,
) -> Result<Scenario, Vec<ScriptError>> {
    let mut parser = Parser {
        earlier_marks,
        options: options.clone(),
        ..Parser::default()
    };
    parser.parse_lines(source);
    parser.finish()
}

/// Returns `source` with the aliases in its valid commands replaced by their original names.
pub(super) fn replace_aliases(source: &str) -> String {
    let mut parser = Parser::default();
    parser.parse_lines(source);
    let mut replacements = parser.alias_replacements.iter().peekable();
    let mut text = String::new();
    for (original, line) in source.split_inclusive('\n').zip(1..) {
        match replacements.next_if(|(replaced, _)| *replaced == line) {
            Some((_, replacement)) => {
                text.push_str(replacement);
                text.push_str(&original[original.trim_end().len()..]);
            }
            None => text.push_str(original),
        }
    }
    text
}

/// The start of one source line within a command that can continue over several lines.
struct LineStart {
    /// The byte offset where this line starts in the joined command.
    offset: usize,
    /// The 1-based line in the file.
    line: usize,
}

/// The state of parsing a scenario line by line.
#[derive(Default)]
struct Parser {
    options: OpenOptions,
    /// The number of nodes at the current command, or `None` before `cluster`.
    nodes: Option<u64>,
    earlier_marks: Vec<Arc<str>>,
    marks: Vec<Arc<str>>,
    /// References to marks that might be defined later, each with the error to report otherwise.
    deferred_marks: Vec<(MarkUse, ScriptError)>,
    errors: Vec<ScriptError>,
    warnings: Vec<ScriptError>,
    scenario: Option<Scenario>,
    /// Whether a `cluster` command was missing or failed to parse.
    invalid_cluster: bool,
    lines: Vec<Line>,
    /// The number and the new text of each line that belongs to a command with an alias.
    alias_replacements: Vec<(usize, String)>,
    /// The size of the `repeat` commands so far when they are written out.
    repeated_bytes: usize,
}

impl Parser {
    /// Parses every line of `source`, stopping early after [`ERROR_LIMIT`] errors.
    fn parse_lines(&mut self, source: &str) {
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
                let (mut text, line_starts) = join_continued(text, line, &mut lines);
                let comment = text.split_off(find_trailing_comment(&text).unwrap_or(text.len()));
                if let Some(comment) = comment.strip_prefix(TRAILING_COMMENT) {
                    self.lines.push(Line::Comment(comment.trim().to_string()));
                }
                if let Some(command) = self.parse_command(&text, &line_starts) {
                    self.record_alias_replacement(command + &comment, &line_starts);
                }
            }
            if self.errors.len() >= ERROR_LIMIT {
                return;
            }
        }
    }

    /// Records the new text of a command. It goes on the command's last line, and any earlier lines
    /// only continue, so that all line numbers stay the same.
    fn record_alias_replacement(&mut self, command: String, line_starts: &[LineStart]) {
        if let [earlier @ .., last] = line_starts {
            let continued = earlier.iter().map(|start| (start.line, "\\".to_owned()));
            self.alias_replacements.extend(continued);
            self.alias_replacements.push((last.line, command));
        }
    }

    /// Parses and compiles one command, and records either the command and its warnings or its
    /// error. Typographic punctuation is converted to ASCII first, unless the command parses as
    /// written. If the command is valid and has aliases, returns its text with the original names.
    fn parse_command(&mut self, text: &str, line_starts: &[LineStart]) -> Option<String> {
        let line = line_starts[0].line;
        let normalized = if text.is_ascii() || parses_as_written(text, self.nodes) {
            String::new()
        } else {
            datadriven::normalize_punctuation(text)
        };
        let text = if normalized.is_empty() {
            text
        } else {
            &normalized
        };
        let scope = Scope::new(self.nodes);
        let statement =
            Statement::parse(&mut TokenStream::new(text), &scope).and_then(|statement| {
                self.compile(line, &statement, &scope)?;
                for mut mark in scope.marks.take() {
                    // The answer to a question is evaluated at the end, so it can use a later mark.
                    if statement.spec.name == "ask"
                        && mark.requirement == MarkRequirement::DefinedAbove
                    {
                        mark.requirement = MarkRequirement::DefinedAnywhere;
                    }
                    self.check_mark(mark, text, line_starts)?;
                }
                let warnings = scope.warnings.take().into_iter();
                self.warnings
                    .extend(warnings.map(|warning| to_script_error(warning, text, line_starts)));
                Ok(statement)
            });
        match statement {
            Ok(statement) => {
                self.lines.push(Line::Command(statement));
                let aliases = scope.aliases.take();
                (!aliases.is_empty()).then(|| alias::replace(text, &aliases))
            }
            Err(error) => {
                let mut words = text.split_whitespace();
                if words.next() == Some("mark") {
                    // Define the mark anyway, so that its uses do not cause further errors.
                    self.marks.extend(words.next().map(Arc::from));
                }
                self.invalid_cluster |= text.split_whitespace().next() == Some("cluster")
                    || error.similar.as_deref() == Some("cluster");
                self.errors.push(to_script_error(error, text, line_starts));
                None
            }
        }
    }

    /// Fails if a mark must be defined above but is not. For any other unknown mark, defers the
    /// error until the whole file has been parsed.
    fn check_mark(
        &mut self,
        mark: MarkUse,
        text: &str,
        line_starts: &[LineStart],
    ) -> ParseResult<()> {
        let mut known = self.earlier_marks.iter().chain(&self.marks);
        if known.any(|known| *known == mark.name) {
            return Ok(());
        }
        let must_be_above = mark.requirement == MarkRequirement::DefinedAbove;
        let expected = if must_be_above {
            "a mark defined earlier in the script"
        } else {
            "a mark defined in this script"
        };
        let names: Vec<_> = self.marks.iter().map(|name| &**name).collect();
        let error = SyntaxError::new(mark.offset, expected).suggest(&mark.name, &names);
        if must_be_above {
            return Err(error);
        }
        let error = to_script_error(error, text, line_starts);
        self.deferred_marks.push((mark, error));
        Ok(())
    }

    /// Compiles a statement and adds it to the scenario, updating the node count and the known
    /// marks. `cluster` creates the scenario, and a `disk` before all other commands changes its
    /// setup. After a missing or invalid `cluster`, other statements are ignored.
    fn compile(&mut self, line: usize, statement: &Statement, scope: &Scope) -> ParseResult<()> {
        let caption = build_caption(&self.lines, line);
        let args = Args { statement, scope };
        let is_cluster = statement.spec.name == "cluster";
        let Some(scenario) = &mut self.scenario else {
            if !is_cluster && self.invalid_cluster {
                return Ok(());
            }
            if !is_cluster {
                self.invalid_cluster = true;
                return Err(SyntaxError::new(0, "`cluster` as the first command"));
            }
            let setup = commands::compile_setup(&args, &self.options)?;
            if self.options.nodes.is_none() {
                commands::check_config(&args, &setup.config)?;
            }
            self.nodes = Some(setup.nodes());
            self.scenario = Some(Scenario {
                line,
                setup,
                caption,
                lines: Vec::new(),
                steps: Vec::new(),
                warnings: Vec::new(),
            });
            return Ok(());
        };
        if is_cluster {
            let expected = "`cluster` only once, as the first command";
            return Err(SyntaxError::new(0, expected));
        }
        if statement.spec.name == "disk" && scenario.steps.is_empty() {
            return commands::add_disk(&args, &mut scenario.setup.config);
        }
        self.repeated_bytes = add_repeated_bytes(self.repeated_bytes, &args)?;
        let command = command::compile(statement, scope)?;
        if statement.spec.name == "add-node" {
            self.nodes = self.nodes.map(|nodes| nodes + 1);
        }
        if let Command::Mark(name) = &command {
            if self.marks.contains(name) {
                scope.warn(args.invalid("name", "a mark name that is not already in use"));
            } else if self.marks.len() < MARK_LIMIT {
                self.marks.push(name.clone());
            } else {
                let expected = format!("no more than {MARK_LIMIT} marks in a script");
                return Err(args.invalid("name", expected));
            }
        }
        scenario.steps.push(Step {
            line,
            caption,
            command,
        });
        Ok(())
    }

    /// Checks the deferred mark references, then returns the scenario or up to [`ERROR_LIMIT`]
    /// errors.
    fn finish(mut self) -> Result<Scenario, Vec<ScriptError>> {
        if self.errors.len() < ERROR_LIMIT {
            self.marks.sort_unstable();
            let unknown = self.deferred_marks.into_iter();
            let unknown = unknown.filter(|(mark, _)| self.marks.binary_search(&mark.name).is_err());
            for (mark, error) in unknown.take(ERROR_LIMIT) {
                if mark.requirement == MarkRequirement::Optional {
                    self.warnings.push(error);
                    continue;
                }
                let index = self
                    .errors
                    .partition_point(|other| other.line() < error.line());
                if self.errors.get(index).map(ScriptError::line) != Some(error.line()) {
                    self.errors.insert(index, error);
                }
            }
            self.errors.truncate(ERROR_LIMIT);
        }
        match (self.errors.is_empty(), self.scenario) {
            (true, Some(mut scenario)) => {
                (scenario.lines, scenario.warnings) = (self.lines, self.warnings);
                Ok(scenario)
            }
            (true, None) => Err(vec![ScriptError::new(1, NO_COMMAND)]),
            (false, _) => Err(self.errors),
        }
    }
}

/// Returns whether a command parses without normalizing its punctuation and does not enclose a
/// value in typographic quotes.
fn parses_as_written(text: &str, nodes: Option<u64>) -> bool {
    let quotes = [" “", "=“", "(“", ",“"];
    let is_quoted = !text.contains('"') && quotes.iter().any(|quote| text.contains(quote));
    !is_quoted && Statement::parse(&mut TokenStream::new(text), &Scope::new(nodes)).is_ok()
}

/// Returns the byte offset of the first ` # ` outside quotes.
fn find_trailing_comment(text: &str) -> Option<usize> {
    let mut quoted = false;
    let mut escaped = false;
    for (offset, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = quoted,
            '"' => quoted = !quoted,
            _ if !quoted && text[offset..].starts_with(TRAILING_COMMENT) => return Some(offset),
            _ => {}
        }
    }
    None
}

/// Joins a line with its continuation lines, and returns where each of them starts.
fn join_continued<'a>(
    first: &str,
    line: usize,
    lines: &mut impl Iterator<Item = (&'a str, usize)>,
) -> (String, Vec<LineStart>) {
    let mut text = first.trim_end().to_string();
    let mut line_starts = vec![LineStart { offset: 0, line }];
    while text.ends_with('\\') {
        text.pop();
        let Some((next, line)) = lines.next() else {
            break;
        };
        text.push(' ');
        line_starts.push(LineStart {
            offset: text.len(),
            line,
        });
        text.push_str(next.trim_end());
    }
    (text, line_starts)
}

/// Converts a syntax error to a script error with its line, its column and the word found there.
fn to_script_error(error: SyntaxError, text: &str, line_starts: &[LineStart]) -> ScriptError {
    let offset = error.offset.min(text.len());
    let index = line_starts
        .partition_point(|line| line.offset <= offset)
        .max(1)
        - 1;
    let LineStart {
        offset: start,
        line,
    } = line_starts[index];
    let rest = text.get(offset..).unwrap_or("");
    let column = text.get(start..offset).unwrap_or("").chars().count() + 1;
    let found = first_token(rest);
    if error.expected == EXPECTED_COMMAND {
        let word = found.unwrap_or_default();
        return ScriptError::unknown_word(line, &word, error.similar.as_deref())
            .with_column(column);
    }
    ScriptError::unexpected(line, column, &error.text(), found.as_deref())
}

/// Maximum number of characters of a word that an error message quotes.
const FOUND_LIMIT: usize = 41;

/// Returns the first word or punctuation character of `rest`, cut to [`FOUND_LIMIT`] characters.
fn first_token(rest: &str) -> Option<String> {
    let rest = rest.trim_start();
    match lex::item(&mut TokenStream::new(rest)) {
        Some(word) => Some(word.chars().take(FOUND_LIMIT).collect()),
        None => rest.chars().next().map(String::from),
    }
}
