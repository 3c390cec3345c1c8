//! Validates the script and the texts of a lesson, and checks that they agree.
use super::inspector_cues;
use super::markdown::word_count;
use super::text::{Answer, Card, Text, View, chosen_view, read};
use super::{CardAnchor, GOAL, LEAVES_OUT, Problem, card_anchors, run, without_solution};
use crate::challenge::count_actions;
use script::{AnswerKind, Datum, Goal, Predicate, Question, Run, ScriptError, command_text};
use std::collections::BTreeSet;

/// Maximum number of hints for a goal. A challenge must have exactly this many.
const MAX_HINTS: usize = 3;

/// Whether a directory holds a lesson or a challenge.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A sequence of cards and questions that ends with an exercise.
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
pub fn check(kind: Kind, script: &str, sources: &[(String, String)]) -> Report {
    let mut report = Report::default();
    for (file, source) in sources {
        match read(file, source) {
            Ok(text) => report.texts.push((file.clone(), text)),
            Err(problems) => report.problems.extend(problems),
        }
    }
    if sources.iter().all(|(file, _)| file != "en.md") {
        let missing = Problem::new("en.md", 0, "the file is missing");
        report.problems.push(missing);
    }
    check_views(sources, &mut report);
    match run(script) {
        Ok(run) => {
            check_run(kind, script, &run, &mut report);
            let view = sources.iter().find_map(|(_, source)| chosen_view(source));
            let problems = inspector_cues::check(kind.script(), script, &run, view);
            report.problems.extend(problems);
        }
        Err(errors) => {
            let problems = errors.iter().map(|error| script_problem(kind, error));
            report.problems.extend(problems);
        }
    }
    report
}

/// Checks that all translations choose the same view as the English text.
fn check_views(sources: &[(String, String)], report: &mut Report) {
    let Some((_, english)) = sources.iter().find(|(file, _)| file == "en.md") else {
        return;
    };
    let view = |source| chosen_view(source).map_or("not set", View::as_str);
    let expected = view(english);
    for (file, source) in sources {
        let found = view(source);
        if found != expected {
            let message = format!("view is {found} here and {expected} in en.md");
            report.problems.push(Problem::new(file, 1, message));
        }
    }
}

/// Runs the checks that need a successful run of the script, and adds their problems, the run's
/// warnings and the statistics to `report`.
fn check_run(kind: Kind, script: &str, run: &Run, report: &mut Report) {
    let anchors = card_anchors(run);
    (report.cards, report.questions) = (anchors.len(), run.asks.len());
    for remark in run.remarks.iter().chain(&run.departures) {
        report.remarks.push(script_problem(kind, remark));
    }
    let texts = std::mem::take(&mut report.texts);
    let mut checker = Checker {
        kind,
        run,
        file: kind.script(),
        report,
    };
    checker.check_script(script, &anchors);
    for (file, text) in &texts {
        checker.file = file;
        checker
            .report
            .words
            .push((file.clone(), text_word_count(text)));
        checker.check_text(text, &anchors);
    }
    if let Some((_, english)) = texts.iter().find(|(file, _)| file == "en.md") {
        for (file, text) in texts.iter().filter(|(file, _)| file != "en.md") {
            checker.file = file;
            checker.check_translation(text, english);
        }
    }
    report.texts = texts;
}

/// Checks the files of a lesson against its run.
struct Checker<'a> {
    kind: Kind,
    run: &'a Run,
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

    /// Checks the invariants, card names, questions and goal of the script.
    fn check_script(&mut self, script: &str, anchors: &[CardAnchor]) {
        if let Some(violation) = self.run.unexpected_violation() {
            let (invariant, evidence) = (violation.invariant, &violation.evidence);
            self.report_problem(0, format!("{invariant} is violated: {evidence}"));
        }
        let mut names = BTreeSet::new();
        for CardAnchor { name, line, .. } in anchors {
            if name != LEAVES_OUT && !names.insert(name) {
                self.report_problem(*line, format!("there are two cards named {name}"));
            }
        }
        let asks = self.run.asks.len();
        if self.kind == Kind::Lesson && asks < 2 {
            let message = format!("expected at least 2 questions, found {asks}");
            self.report_problem(0, message);
        }
        self.check_goal(script);
        for Question { id, line, .. } in self
            .run
            .asks
            .iter()
            .filter(|question| question.right.is_none())
        {
            let message = format!(
                "question {id} has no correct answer, because the value that it \
                 asks for does not exist"
            );
            self.report_problem(*line, message);
        }
    }

    /// Checks that there is one goal, apart from earlier versions of it at the same position, and
    /// that the solution is both needed and sufficient to reach it. The solution of a challenge
    /// must also use only permitted inputs. Records the par in the report.
    fn check_goal(&mut self, script: &str) {
        let run = self.run;
        let [goal, others @ ..] = &run.goals[..] else {
            return self.report_problem(0, "expected one goal, found 0");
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
            self.report_problem(
                goal.line,
                "the goal is already met before the solution runs",
            );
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
        self.report.par = count_actions(&run.timeline, goal.position, run.timeline.len());
    }

    /// Checks that the text has exactly one card per anchor, in script order, and checks the
    /// sections of each card.
    fn check_text(&mut self, text: &Text, anchors: &[CardAnchor]) {
        let mut expected: Vec<&str> = anchors.iter().map(|anchor| anchor.name.as_str()).collect();
        // A challenge may omit the summary card.
        if self.kind == Kind::Challenge && text.card(LEAVES_OUT).is_none() {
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
                Some(card) => self.check_card(card),
            }
        }
        expected.retain(|name| found.contains(name));
        if found != expected {
            let order = expected.join(", ");
            let message = format!("the cards are not in the script's order: expected {order}");
            self.report_problem(0, message);
        }
    }

    /// Checks that a card has a body and the sections that it needs: notes in a lesson, except on
    /// the summary card, and hints, `Missing` and `Done` for the goal. Checks the answers of a
    /// question, and reports answers on any other card.
    fn check_card(&mut self, card: &Card) {
        let (name, line) = (&card.name, card.line);
        if card.body.is_empty() {
            self.report_problem(line, format!("card {name} has no text"));
        }
        if card.notes.is_empty() && name != LEAVES_OUT && self.kind == Kind::Lesson {
            self.report_problem(
                line,
                format!("card {name} has no notes: expected `### Notes`"),
            );
        }
        if name == GOAL {
            let min_hints = if self.kind == Kind::Lesson {
                1
            } else {
                MAX_HINTS
            };
            let hints = card.hints.len();
            if !(min_hints..=MAX_HINTS).contains(&hints) {
                let message =
                    format!("the goal has {hints} hints, expected {min_hints} to {MAX_HINTS}");
                self.report_problem(line, message);
            }
            if let Some(goal) = self.run.goals.first() {
                self.check_missing_texts(card, goal);
            }
            if card.done.is_empty() {
                let message = "expected `### Done` with the text to show when the goal is met";
                self.report_problem(line, message);
            }
        }
        if let Some(question) = self.run.asks.iter().find(|question| *question.id == **name) {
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
            if let Some(unknown) = text
                .conditions
                .iter()
                .find(|condition| !conditions.contains(condition))
            {
                let all = conditions.join("`, `");
                let message =
                    format!("the goal has no condition `{unknown}`: expected one of `{all}`");
                self.report_problem(text.line, message);
            }
        }
        // Older lessons have no such texts at all, so that case is only a warning.
        let problems = if card.missing.is_empty() {
            &mut self.report.remarks
        } else {
            &mut self.report.problems
        };
        for condition in conditions
            .iter()
            .filter(|condition| card.missing_text(condition).is_none())
        {
            let message = format!(
                "expected `### Missing: {condition}` with the text to show while that \
                     condition is not met"
            );
            problems.push(Problem::new(self.file, card.line, message));
        }
    }

    /// Checks the answers on a question's card. A multiple-choice question needs a label and an
    /// explanation for each option, and no other answers. Any other question needs explanations for
    /// the correct answer and for `other`.
    fn check_answers(&mut self, card: &Card, question: &Question) {
        let explanation = |given: &str| card.answers.iter().find(|answer| answer.given == given);
        if let AnswerKind::Choice(options) = &question.kind {
            for option in options {
                match explanation(option) {
                    Some(answer) if answer.label.is_none() => {
                        let message =
                            format!("expected a label for the option: `### {option}: Label`");
                        self.report_problem(answer.line, message);
                    }
                    Some(_) => {}
                    None => self.report_problem(
                        card.line,
                        format!(
                            "the answer {option} has no explanation: expected `### {option}: …`"
                        ),
                    ),
                }
            }
            for Answer { given, line, .. } in &card.answers {
                if !options.contains(given) {
                    let all = options.join(", ");
                    self.report_problem(
                        *line,
                        format!("{given} is not an option: expected one of {all}"),
                    );
                }
            }
            return;
        }
        let right = question.right.as_ref().map(answer_heading);
        if let Some(right) = right.filter(|right| explanation(right).is_none()) {
            let message =
                format!("the correct answer, {right}, has no explanation: expected `### {right}`");
            self.report_problem(card.line, message);
        }
        if explanation("other").is_none() {
            let message = "expected `### other` with the explanation for all other answers";
            self.report_problem(card.line, message);
        }
    }

    /// Checks that a translation has the same `minutes`, `paper` and `functions` as the English
    /// text, and that each card has the same answers and the same number of hints.
    fn check_translation(&mut self, text: &Text, english: &Text) {
        let minutes = |text: &Text| text.meta.minutes.to_string();
        for (name, expected, found) in [
            ("minutes", &minutes(english), &minutes(text)),
            ("paper", &english.meta.paper, &text.meta.paper),
            ("functions", &english.meta.functions, &text.meta.functions),
        ] {
            if expected != found {
                let message = format!("{name} is {found:?} here and {expected:?} in en.md");
                self.report_problem(1, message);
            }
        }
        let parts = |card: &Card| {
            let answers = card.answers.iter().map(|answer| answer.given.clone());
            (answers.collect::<BTreeSet<_>>(), card.hints.len())
        };
        for card in &english.cards {
            if let Some(other) = text.card(&card.name)
                && parts(card) != parts(other)
            {
                let message = format!(
                    "the answers or the number of hints of card {} differ from en.md",
                    card.name
                );
                self.report_problem(other.line, message);
            }
        }
    }
}

fn script_problem(kind: Kind, error: &ScriptError) -> Problem {
    Problem::new(kind.script(), error.line(), error.reason())
}

/// Returns the heading under which a card explains the answer `right`.
fn answer_heading(right: &Datum) -> String {
    match right {
        Datum::Node(number) | Datum::Number(number) | Datum::Time(number) => number.to_string(),
        other => other.to_string(),
    }
}

/// Counts the words in the card bodies and answer explanations.
fn text_word_count(text: &Text) -> usize {
    let card_words = |card: &Card| {
        let answers: usize = card
            .answers
            .iter()
            .map(|answer| word_count(&answer.text))
            .sum();
        word_count(&card.body) + answers
    };
    text.cards.iter().map(card_words).sum()
}
