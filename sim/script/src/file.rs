//! Parses a scenario into commands with their comments, or collects its errors.
//!
//! A compiled command is many times larger than its text. So a scenario is parsed twice, one line
//! at a time: first to find its errors, and then to run or format it.
use super::caption::CommentBlock;
use super::command::{self, Args, Command, Setup};
use super::lex::{self, ParseResult, SyntaxError, TokenStream};
use super::limits::{MARK_LIMIT, add_repeated_bytes};
use super::lines::{CommandText, Line, LineStart, Lines, Rewriter};
use super::scope::{MarkRequirement, MarkUse, Scope};
use super::spelling;
use super::statement::Statement;
use super::value::Value;
use super::{Caption, NO_COMMAND, Names, OpenOptions, alias, commands};
use etcd_scripts::{ERROR_LIMIT, ScriptError};
use etcd_scripts::{Expected, Reason};
use sorting::SortWithKey;
use std::sync::Arc;

/// The part of a scenario that is known before its steps run.
#[derive(Clone, Debug)]
pub(super) struct Scenario {
    /// The 1-based line of the `cluster` command.
    pub(super) line: usize,
    pub(super) setup: Setup,
    /// The comment before `cluster`.
    pub(super) caption: Caption,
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

/// A line of a scenario after parsing.
#[expect(clippy::large_enum_variant, reason = "only one line exists at a time")]
pub(super) enum ParsedLine<'a> {
    Blank,
    /// The text of a comment, without `#` and the space after it.
    Comment(&'a str),
    Command(CommandText, ParsedCommand),
    /// A command whose error the parser has recorded.
    Invalid,
}

/// A valid command.
pub(super) struct ParsedCommand {
    pub(super) statement: Statement,
    /// The step to run, or `None` if the command only sets up the cluster.
    step: Option<Step>,
    /// The text with the standard names and the usual spelling, if that differs.
    without_aliases: Option<String>,
}

/// Returns `source` with the aliases in its valid commands replaced by their standard names.
pub(super) fn replace_aliases(source: &str) -> String {
    let mut parser = Parser::new(source, &OpenOptions::default());
    let mut rewriter = Rewriter::new(source);
    while let Some(line) = parser.next_line() {
        if let ParsedLine::Command(written, command) = line
            && let Some(text) = command.without_aliases
        {
            rewriter.replace(&written, &text);
        }
    }
    rewriter.finish()
}

/// Parses a scenario line by line. As an iterator, it yields the steps of the valid commands.
pub(super) struct Parser<'a> {
    lines: Lines<'a>,
    options: OpenOptions,
    /// The number of nodes at the current command, or `None` before `cluster`.
    nodes: Option<u64>,
    earlier_marks: &'a Names,
    marks: Vec<Arc<str>>,
    /// References to marks that might be defined later, each with the error to report otherwise.
    deferred_marks: Vec<(MarkUse, ScriptError)>,
    /// The error to report if no command turns on asynchronous writes.
    unused_group_commit: Option<ScriptError>,
    errors: Vec<ScriptError>,
    warnings: Vec<ScriptError>,
    scenario: Option<Scenario>,
    /// Whether a `cluster` command was missing or failed to parse.
    invalid_cluster: bool,
    /// Whether a step has ended the setup of the cluster.
    has_steps: bool,
    comments: CommentBlock,
    /// The size of the `repeat` commands so far when they are written out.
    repeated_bytes: usize,
}

impl Iterator for Parser<'_> {
    type Item = Step;

    fn next(&mut self) -> Option<Step> {
        loop {
            if let ParsedLine::Command(_, command) = self.next_line()?
                && command.step.is_some()
            {
                return command.step;
            }
        }
    }
}

impl<'a> Parser<'a> {
    pub(super) fn new(source: &'a str, options: &OpenOptions) -> Self {
        Self::continuing(source, options, &[])
    }

    /// Works like [`new`](Self::new), but conditions can also refer to the marks of an earlier run.
    pub(super) fn continuing(
        source: &'a str,
        options: &OpenOptions,
        earlier_marks: &'a Names,
    ) -> Self {
        Self {
            lines: Lines::new(source),
            options: options.clone(),
            nodes: None,
            earlier_marks,
            marks: Vec::new(),
            deferred_marks: Vec::new(),
            unused_group_commit: None,
            errors: Vec::new(),
            warnings: Vec::new(),
            scenario: None,
            invalid_cluster: false,
            has_steps: false,
            comments: CommentBlock::default(),
            repeated_bytes: 0,
        }
    }

    /// Returns the scenario as far as it has been parsed, or the errors so far.
    pub(super) fn scenario_so_far(&self) -> Result<&Scenario, Vec<ScriptError>> {
        let scenario = self.scenario.as_ref().filter(|_| self.errors.is_empty());
        scenario.ok_or_else(|| self.errors.clone())
    }

    /// Parses the next line. Returns `None` at the end, and after [`ERROR_LIMIT`] errors.
    pub(super) fn next_line(&mut self) -> Option<ParsedLine<'a>> {
        if self.errors.len() >= ERROR_LIMIT {
            return None;
        }
        Some(match self.lines.next()? {
            Line::Blank => {
                self.comments.close();
                ParsedLine::Blank
            }
            Line::Comment(comment) => {
                self.comments.push(comment);
                ParsedLine::Comment(comment)
            }
            Line::Command(written) => {
                if let Some(comment) = &written.comment {
                    self.comments.push(comment.trim());
                }
                let command = self.parse_command(&written.text, &written.line_starts);
                if written.comment_lines > 0 {
                    let reason = "this line is not a command, so it is read as part of the comment \
                        that ends with `\\`; correct the command, or start the line with `#`";
                    let warning = ScriptError::new(written.last_line() + 1, reason);
                    self.warnings.push(warning);
                }
                command.map_or(ParsedLine::Invalid, |it| ParsedLine::Command(written, it))
            }
        })
    }

    /// Parses and compiles one command, and records either its warnings or its error.
    fn parse_command(&mut self, text: &str, line_starts: &[LineStart]) -> Option<ParsedCommand> {
        let caption = self.comments.take_caption(line_starts[0].line);
        let (written, text) = (text, &*spelling::usual(text, self.nodes));
        let scope = Scope { reads_typed_values: self.is_strict(), ..Scope::new(self.nodes) };
        let parsed = Statement::parse(&mut TokenStream::new(text), &scope).and_then(|statement| {
            let step = self.compile(caption, &statement, &scope)?;
            match scope.objection.take() {
                Some(objection) if self.is_strict() => return Err(objection),
                Some(objection) => scope.warn(objection),
                None => {}
            }
            self.follow_group_commit(&statement, text, line_starts);
            for mut mark in scope.marks.take() {
                // The answer to a question is evaluated at the end, so it can use a later mark.
                if statement.spec.name == "ask" && mark.requirement == MarkRequirement::DefinedAbove
                {
                    mark.requirement = MarkRequirement::DefinedAnywhere;
                }
                self.check_mark(mark, text, line_starts)?;
            }
            let warnings = scope.warnings.take().into_iter();
            self.warnings
                .extend(warnings.map(|warning| to_script_error(warning, text, line_starts)));
            Ok((statement, step))
        });
        match parsed {
            Ok((statement, step)) => {
                let aliases = scope.aliases.take();
                Some(ParsedCommand {
                    statement,
                    step,
                    without_aliases: (text != written || !aliases.is_empty())
                        .then(|| alias::replace(text, &aliases)),
                })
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

    fn is_strict(&self) -> bool {
        let config = self.scenario.as_ref().map(|scenario| &scenario.setup.config);
        config.is_none_or(|config| config.version.reads_scripts_strictly())
    }

    /// Notes a group commit that `cluster` asks for, until a command turns on asynchronous writes.
    fn follow_group_commit(&mut self, statement: &Statement, text: &str, starts: &[LineStart]) {
        let is_on = |name| statement.get(name) == Some(&Value::Bool(true));
        if is_on("async-writes") {
            self.unused_group_commit = None;
        } else if is_on("group-commit") && self.is_strict() {
            let offset = statement.value_offset("group-commit", 0);
            let error = SyntaxError::new(offset, "async-writes=true with group-commit=");
            self.unused_group_commit = Some(to_script_error(error, text, starts));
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
        let earlier = self.earlier_marks.iter().map(|(name, _)| name);
        if earlier.chain(&self.marks).any(|known| *known == mark.name) {
            return Ok(());
        }
        let must_be_above = mark.requirement == MarkRequirement::DefinedAbove;
        let expected = if must_be_above { Expected::EarlierMark } else { Expected::Mark };
        let names: Vec<_> = self.marks.iter().map(|name| &**name).collect();
        let error = SyntaxError::new(mark.offset, expected).suggest(&mark.name, &names);
        if must_be_above {
            return Err(error);
        }
        let error = to_script_error(error, text, line_starts);
        self.deferred_marks.push((mark, error));
        Ok(())
    }

    /// Compiles a statement and returns its step, updating the node count and the known
    /// marks. `cluster` creates the scenario, and a `disk` before all other commands changes its
    /// setup. After a missing or invalid `cluster`, other statements are ignored.
    fn compile(
        &mut self,
        caption: Caption,
        statement: &Statement,
        scope: &Scope,
    ) -> ParseResult<Option<Step>> {
        let line = caption.line;
        let args = Args { statement, scope };
        let is_cluster = statement.spec.name == "cluster";
        let Some(scenario) = &mut self.scenario else {
            if !is_cluster && self.invalid_cluster {
                return Ok(None);
            }
            if !is_cluster {
                self.invalid_cluster = true;
                return Err(SyntaxError::new(0, Expected::ClusterFirst));
            }
            let setup = commands::compile_setup(&args, &self.options)?;
            if self.options.nodes.is_none() {
                commands::check_config(&args, &setup.config)?;
            }
            self.nodes = Some(setup.nodes());
            self.scenario = Some(Scenario { line, setup, caption, warnings: Vec::new() });
            return Ok(None);
        };
        if is_cluster {
            let expected = "`cluster` only once, as the first command";
            return Err(SyntaxError::new(0, expected));
        }
        if statement.spec.name == "disk" && !self.has_steps {
            if scenario.setup.config.bootstrap {
                return Err(SyntaxError::new(0, "no `disk` with bootstrap=true"));
            }
            return commands::add_disk(&args, &mut scenario.setup.config).map(|()| None);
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
        self.has_steps = true;
        Ok(Some(Step { line, caption, command }))
    }

    /// Parses the remaining lines and checks the deferred mark references. Returns the scenario, or
    /// the first error of each line, up to [`ERROR_LIMIT`].
    pub(super) fn finish(mut self) -> Result<Scenario, Vec<ScriptError>> {
        while self.next_line().is_some() {}
        if self.errors.len() < ERROR_LIMIT {
            // It belongs to the first command.
            self.errors.splice(..0, self.unused_group_commit);
            self.marks.sort_with_key(Clone::clone);
            let unknown = self.deferred_marks.into_iter();
            let unknown = unknown.filter(|(mark, _)| self.marks.binary_search(&mark.name).is_err());
            for (mark, error) in unknown.take(ERROR_LIMIT) {
                if mark.requirement == MarkRequirement::Optional {
                    self.warnings.push(error);
                    continue;
                }
                let index = self.errors.partition_point(|other| other.line < error.line);
                if self.errors.get(index).map(|it| it.line) != Some(error.line) {
                    self.errors.insert(index, error);
                }
            }
            self.errors.truncate(ERROR_LIMIT);
        }
        match (self.errors.is_empty(), self.scenario) {
            (true, Some(mut scenario)) => {
                scenario.warnings = self.warnings;
                Ok(scenario)
            }
            (true, None) => Err(vec![ScriptError::new(1, NO_COMMAND)]),
            (false, _) => Err(self.errors),
        }
    }
}

/// Converts a syntax error to a script error with its line, its column and the word found there.
fn to_script_error(error: SyntaxError, text: &str, line_starts: &[LineStart]) -> ScriptError {
    let offset = error.offset.min(text.len());
    let index = line_starts.partition_point(|line| line.offset <= offset).max(1) - 1;
    let LineStart { offset: start, line } = line_starts[index];
    let rest = text.get(offset..).unwrap_or("");
    let column = text.get(start..offset).unwrap_or("").chars().count() + 1;
    let found = first_token(rest);
    let SyntaxError { expected, similar, length, .. } = error;
    let reason = match expected {
        _ if let Some(length) = length => {
            format!("expected {expected}, found {length} bytes").into()
        }
        Expected::Command => Reason::UnknownCommand { word: found.unwrap_or_default(), similar },
        _ => Reason::Syntax { expected, similar, found },
    };
    ScriptError::new(line, reason).with_column(column)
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
