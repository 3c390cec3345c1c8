//! Validates the script and the texts of a lesson, and checks that they agree.
mod answers;
mod markup;

use super::inspector_cues;
use super::markdown::word_count;
use super::text::{Card, Text, ViewRule, chosen_view, read_leniently};
use super::{CardAnchor, GOAL, LEAVES_OUT, Problem, card_anchors, language, run, without_solution};
use crate::challenge::count_actions;
use cluster::input::{Input, NodeInput, Setting};
use script::{ERROR_LIMIT, Goal, Predicate, Question, Run, ScriptError, command_text};
use sorting::SortWithKey;
use std::collections::BTreeSet;

/// Maximum number of hints for a goal. A challenge must have exactly this many.
const MAX_HINTS: usize = 3;

/// Whether a directory holds a lesson or a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A sequence of cards and questions, which can end with a goal.
    Lesson,
    /// A goal to reach with few inputs.
    Challenge,
}

impl Kind {
    /// Returns the file name of the script.
    pub fn script(self) -> &'static str {
        match self {
            Self::Lesson => "lesson.raft",
            Self::Challenge => "challenge.raft",
        }
    }
}

/// The problems and statistics that [`check`] finds for a lesson.
#[derive(Clone, Debug, Default)]
pub struct Report {
    /// The errors, which make the lesson invalid.
    pub problems: Vec<Problem>,
    /// The warnings, which do not prevent the lesson from working.
    pub remarks: Vec<Problem>,
    /// The valid texts by file name.
    pub texts: Vec<(String, Text)>,
    /// The number of cards, including questions.
    pub cards: usize,
    /// The number of questions.
    pub questions: usize,
    /// The number of inputs in the reference solution, not counting the passing of time.
    pub par: usize,
    /// The word count of each text by file name. Each Chinese character counts as a word.
    pub words: Vec<(String, usize)>,
}

/// Validates a lesson or challenge. `sources` holds the file name and content of each text.
///
/// An error does not stop the check, so that one call reports as many problems as possible.
pub fn check(kind: Kind, script: &str, sources: &[(String, String)]) -> Report {
    let mut report = Report::default();
    let mut texts = Vec::new();
    for (file, source) in sources {
        let (text, mut problems, findings) = read_leniently(file, source);
        let (errors, warnings) = markup::problems(file, source, &text, findings);
        problems.extend(errors);
        report.remarks.extend(warnings);
        if problems.is_empty() {
            report.texts.push((file.clone(), text.clone()));
        }
        report.problems.extend(problems);
        if !text.cards.is_empty() {
            texts.push((file.as_str(), text));
        }
    }
    if !sources.iter().any(|(file, _)| is_english(file)) {
        let missing = Problem::new("en.md", 0, "the file is missing");
        report.problems.push(missing);
    }
    check_views(sources, &mut report);
    let view = sources.iter().find_map(|(_, source)| chosen_view(source));
    let run = check_run(kind, script, view, &mut report);
    let mut checker = Checker { kind, file: kind.script(), report: &mut report };
    if let Some(run) = &run {
        checker.check_script(script, run);
    }
    let english = texts.iter().find(|(file, _)| is_english(file));
    for (file, text) in &texts {
        checker.file = file;
        checker.check_text(text);
        if let Some(run) = &run {
            checker.check_cards(text, run);
        }
        if let Some((english_file, english)) = english {
            checker.check_translation(text, english, english_file);
        }
    }
    // The summary always has an anchor, but is only shown if it has a text.
    if texts.iter().all(|(_, text)| text.card(LEAVES_OUT).is_none()) {
        report.cards = report.cards.saturating_sub(1);
    }
    report
}

/// Returns whether only a script can give this input, because the web app has no control for it.
fn needs_script(input: &Input) -> bool {
    match input {
        Input::Node(_, input) => matches!(input, NodeInput::ReportUnreachable { .. }),
        Input::Set(Setting::Link { link, .. }) => link.is_some(),
        Input::Set(Setting::Fsync { node, .. } | Setting::Tick { node, .. }) => node.is_some(),
        Input::SetClock { on } => !on,
        _ => false,
    }
}

fn is_english(file: &str) -> bool {
    language(file) == Some("en")
}

/// Checks that all translations choose the same view as the English text.
fn check_views(sources: &[(String, String)], report: &mut Report) {
    let Some((english_file, english)) = sources.iter().find(|(file, _)| is_english(file)) else {
        return;
    };
    let view = |source| chosen_view(source).map_or("not set", ViewRule::as_str);
    let expected = view(english);
    for (file, source) in sources {
        let found = view(source);
        if found != expected {
            let message = format!("view is {found} here and {expected} in {english_file}");
            report.problems.push(Problem::new(file, 1, message));
        }
    }
}

/// Runs the script and reports its errors and warnings. The run continues after a failed command,
/// so that the texts can still be compared with it. Returns `None` if the script does not parse.
fn check_run(kind: Kind, script: &str, view: Option<ViewRule>, report: &mut Report) -> Option<Run> {
    let problem =
        |error: &ScriptError| Problem::new(kind.script(), error.line, error.reason.to_string());
    match run(script) {
        Ok(run) => {
            let remarks = run.remarks.iter().chain(&run.departures);
            report.remarks.extend(remarks.map(problem));
            let problems = inspector_cues::check(kind.script(), script, &run, view);
            report.problems.extend(problems);
            Some(run)
        }
        Err(errors) => {
            let run = script::play_lenient(script).ok();
            let run = run.filter(|run| !run.departures.is_empty());
            let errors = run.as_ref().map_or(&errors, |run| &run.departures);
            let errors = errors.iter().take(ERROR_LIMIT);
            report.problems.extend(errors.map(problem));
            run
        }
    }
}

/// Checks the files of a lesson against its run.
struct Checker<'a> {
    kind: Kind,
    /// The file that is being checked.
    file: &'a str,
    report: &'a mut Report,
}

impl Checker<'_> {
    /// Reports an error in the current file. Line 0 means the whole file.
    fn report_problem(&mut self, line: usize, message: impl Into<String>) {
        let problem = Problem::new(self.file, line, message);
        self.report.problems.push(problem);
    }

    /// Reports an omission that does not prevent the lesson from working.
    fn warn(&mut self, line: usize, message: impl Into<String>) {
        let remark = Problem::new(self.file, line, message);
        self.report.remarks.push(remark);
    }

    /// Checks the invariants, card names, questions and goal of the script.
    fn check_script(&mut self, script: &str, run: &Run) {
        let anchors = card_anchors(run);
        (self.report.cards, self.report.questions) = (anchors.len(), run.asks.len());
        if let Some(violation) = run.unexpected_violation() {
            let (invariant, evidence) = (violation.invariant, &violation.evidence);
            self.report_problem(0, format!("{invariant} is violated: {evidence}"));
        }
        for violation in run.unnamed_violations() {
            if Some(violation) != run.unexpected_violation() {
                let (invariant, evidence) = (violation.invariant, &violation.evidence);
                let reason = "is violated, but no `expect` names it";
                self.warn(0, format!("{invariant} {reason}: {evidence}"));
            }
        }
        let mut names = BTreeSet::new();
        for CardAnchor { name, line, .. } in &anchors {
            if name != LEAVES_OUT && !names.insert(name) {
                self.report_problem(*line, format!("there are two cards named {name}"));
            }
        }
        if self.kind == Kind::Lesson && run.asks.is_empty() {
            self.warn(0, "the lesson has no question: add one with `ask`");
        }
        self.check_goal(script, run);
        for question in &run.asks {
            self.check_question(question);
        }
    }

    /// Checks that the learner can give a correct answer.
    fn check_question(&mut self, question: &Question) {
        let Question { id, line, .. } = question;
        let right = question.right_answer();
        if let (Some(right), script::AnswerKind::Choice(options)) = (&right, &question.kind)
            && !question.takes_set()
            && !options.contains(right)
        {
            let message =
                format!("the answer to question {id}, {right}, is not one of its options");
            self.warn(*line, message);
        }
        if right.is_none() {
            let message = format!(
                "question {id} has no correct answer, because the value that it \
                 asks for does not exist"
            );
            self.report_problem(*line, message);
        }
    }

    /// Checks that there is at most one goal, apart from earlier versions of it at the same
    /// position, and that the solution is both needed and sufficient to reach it. The solution of a
    /// challenge must also use only permitted inputs. Records the par in the report.
    fn check_goal(&mut self, script: &str, run: &Run) {
        let [goal, others @ ..] = &run.goals[..] else {
            return match self.kind {
                Kind::Lesson => self.warn(0, "the lesson has no goal: add one with `goal`"),
                Kind::Challenge => self.report_problem(0, "expected one goal, found 0"),
            };
        };
        if let Some(other) = others.iter().find(|other| other.position != goal.position) {
            let message = "expected one goal; earlier versions of the goal must directly follow it";
            self.report_problem(other.line, message);
        }
        if run.marks.iter().any(|(_, line, _)| *line > goal.line)
            || run.asks.iter().any(|question| question.line > goal.line)
        {
            let message = "only the solution can follow the goal, not a mark or a question";
            self.report_problem(goal.line, message);
        }
        let Ok(before) = super::run(&without_solution(script, run)) else {
            return;
        };
        if goal.is_reached(&before.timeline) {
            self.report_problem(goal.line, "the goal is already met before the solution runs");
        }
        if !goal.is_reached(&run.timeline) {
            self.report_problem(goal.line, "the solution does not meet the goal");
        }
        let actions = run.timeline.inputs().actions();
        let mut solution = actions.filter(|(at, _)| *at >= goal.position);
        let forbidden = solution.find(|(_, input)| !goal.allowed.permits(input));
        if let Some((_, input)) = forbidden.filter(|_| self.kind == Kind::Challenge) {
            let command = command_text(input);
            let message = format!(
                "the solution uses `{command}`, which the goal does not allow: expected `allow=(…)`"
            );
            self.report_problem(goal.line, message);
        }
        let actions = run.timeline.inputs().actions();
        let mut solution = actions.filter(|(at, _)| *at >= goal.position);
        if let Some((_, input)) = solution.find(|(_, input)| needs_script(input)) {
            let command = command_text(input);
            let message = format!(
                "the solution uses `{command}`, which no control in the app can do: use another command"
            );
            self.warn(goal.line, message);
        }
        self.report.par = count_actions(&run.timeline, goal.position, run.timeline.len());
    }

    /// Checks everything in a text that does not depend on the script, and counts its words.
    fn check_text(&mut self, text: &Text) {
        let words = (self.file.to_owned(), text_word_count(text));
        self.report.words.push(words);
        let keys = [
            ("`minutes`", text.meta.minutes == 0),
            ("`paper`", text.meta.paper.is_empty()),
            ("`functions`", text.meta.functions.is_empty()),
            ("`watch`", text.meta.watch.is_empty()),
        ];
        let missing = keys.iter().filter(|(_, is_missing)| *is_missing);
        let missing: Vec<_> = missing.map(|(key, _)| *key).collect();
        if !missing.is_empty() {
            self.warn(1, format!("the front matter has no {}", missing.join(", ")));
        }
        if self.kind == Kind::Lesson && text.card(LEAVES_OUT).is_none() {
            self.warn(0, "the lesson has no summary: add `## leaves-out: Title`");
        }
        for card in &text.cards {
            self.check_sections(card);
        }
    }

    /// Checks that the text has exactly one card per anchor, in script order, and that each card
    /// fits its question or goal.
    fn check_cards(&mut self, text: &Text, run: &Run) {
        let anchors = card_anchors(run);
        let mut expected: Vec<&str> = anchors.iter().map(|anchor| anchor.name.as_str()).collect();
        if text.card(LEAVES_OUT).is_none() {
            expected.retain(|name| *name != LEAVES_OUT);
        }
        let mut found = Vec::new();
        for Card { name, line, .. } in &text.cards {
            if expected.contains(&name.as_str()) {
                found.push(name.as_str());
            } else {
                let all = expected.join(", ");
                self.report_problem(
                    *line,
                    format!("card {name} is not in the script: expected one of {all}"),
                );
            }
        }
        for name in &expected {
            match text.card(name) {
                None => self.report_problem(
                    0,
                    format!("there is no card for {name}: expected `## {name}: Title`"),
                ),
                Some(card) => self.check_card(card, run),
            }
        }
        expected.retain(|name| found.contains(name));
        if found != expected {
            let order = expected.join(", ");
            let message = format!("the cards are not in the script's order: expected {order}");
            self.report_problem(0, message);
        }
    }

    /// Checks that a card has a body, and warns about missing sections: notes in a lesson, except
    /// on the summary card, and hints and `Done` for the goal.
    fn check_sections(&mut self, card: &Card) {
        let (name, line) = (&card.name, card.line);
        if card.body.is_empty() {
            self.report_problem(line, format!("card {name} has no text"));
        }
        if card.notes.is_empty() && name != LEAVES_OUT && self.kind == Kind::Lesson {
            self.warn(line, format!("card {name} has no notes: expected `### Notes`"));
        }
        if name == GOAL {
            let min_hints = if self.kind == Kind::Lesson { 1 } else { MAX_HINTS };
            let hints = card.hints.len();
            if !(min_hints..=MAX_HINTS).contains(&hints) {
                let message =
                    format!("the goal has {hints} hints, expected {min_hints} to {MAX_HINTS}");
                self.warn(line, message);
            }
            if card.done.is_empty() {
                let message = "expected `### Done` with the text to show when the goal is met";
                self.warn(line, message);
            }
        }
    }

    /// Compares a card with its goal or question, and reports answers on any other card.
    fn check_card(&mut self, card: &Card, run: &Run) {
        let name = &card.name;
        if let Some(goal) = run.goals.first().filter(|_| name == GOAL) {
            self.check_missing_texts(card, goal);
        }
        if let Some(question) = run.asks.iter().find(|question| *question.id == **name) {
            return self.check_answers(card, question);
        }
        for answer in &card.answers {
            self.report_problem(
                answer.line,
                format!("card {name} has an answer section, but is not a question"),
            );
        }
    }

    /// Checks that each condition of the goal has a text to show while it is unmet. Several
    /// conditions can share a text.
    fn check_missing_texts(&mut self, card: &Card, goal: &Goal) {
        let parts = goal.condition.parts();
        let conditions: Vec<String> = parts.iter().map(Predicate::to_string).collect();
        for text in &card.missing {
            if let Some(unknown) =
                text.conditions.iter().find(|condition| !conditions.contains(condition))
            {
                let all = conditions.join("`, `");
                let message =
                    format!("the goal has no condition `{unknown}`: expected one of `{all}`");
                self.report_problem(text.line, message);
            }
        }
        for condition in
            conditions.iter().filter(|condition| card.missing_text(condition).is_none())
        {
            let message = format!(
                "expected `### Missing: {condition}` with the text to show while that \
                     condition is not met"
            );
            self.warn(card.line, message);
        }
    }

    /// Checks that a translation has the same `minutes`, `paper` and `functions` as the English
    /// text, and that each card has the same answers and the same number of hints.
    fn check_translation(&mut self, text: &Text, english: &Text, english_file: &str) {
        let minutes = |text: &Text| text.meta.minutes.to_string();
        for (name, expected, found) in [
            ("minutes", &minutes(english), &minutes(text)),
            ("paper", &english.meta.paper, &text.meta.paper),
            ("functions", &english.meta.functions, &text.meta.functions),
        ] {
            if expected != found {
                let message =
                    format!("{name} is {found:?} here and {expected:?} in {english_file}");
                self.warn(1, message);
            }
        }
        let parts = |card: &Card| {
            let mut answers = Vec::from_iter(card.answers.iter().map(|it| it.given.clone()));
            answers.sort_with_key(String::clone);
            answers.dedup();
            (answers, card.hints.len())
        };
        for card in &english.cards {
            if let Some(other) = text.card(&card.name)
                && parts(card) != parts(other)
            {
                let message = format!(
                    "the answers or the number of hints of card {} differ from {english_file}",
                    card.name
                );
                self.warn(other.line, message);
            }
        }
    }
}

/// Counts the words in the card bodies and answer explanations.
fn text_word_count(text: &Text) -> usize {
    let card_words = |card: &Card| {
        let answers: usize = card.answers.iter().map(|answer| word_count(&answer.text)).sum();
        word_count(&card.body) + answers
    };
    text.cards.iter().map(card_words).sum()
}
