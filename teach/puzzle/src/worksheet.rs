//! Writes exercises as a printable worksheet and its answer key, each a self-contained HTML file.

use crate::exercise::{Exercise, Level};
use crate::figure;
use crate::{EntryFate, Index, Term, report};
use bilingual::html::xml_text;
use bilingual::{Args, Language, Localized};
use catalogues::puzzle::worksheet as templates;

const STYLE: &str = include_str!("worksheet.css");

/// The number of ruled lines for the justification of the first answer.
const ANSWER_LINES: usize = 5;

const CHECK_BOX: &str = r#"<span class="box"></span>"#;

/// One student's page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    /// The student's name, or `None` to leave a blank.
    pub student: Option<String>,
    /// The student's exercise.
    pub exercise: Exercise,
    /// The URL of `puzzle.html`, or `None` to print no link.
    pub page_url: Option<String>,
}

/// Returns the worksheet, with one printed page per sheet. Nothing on it reveals an answer.
pub fn questions(sheets: &[Sheet], language: Language) -> String {
    let pages = sheets.iter().map(|sheet| question_page(sheet, language));
    document(templates::WORKSHEET, &String::from_iter(pages), language)
}

/// Returns the answer key, with several sheets per printed page.
pub fn key(sheets: &[Sheet], language: Language) -> String {
    let sections = sheets.iter().map(|sheet| key_section(sheet, language));
    document(templates::KEY, &String::from_iter(sections), language)
}

fn document(title: Localized, body: &str, language: Language) -> String {
    let code = match language {
        Language::English => "en",
        Language::Chinese => "zh-CN",
    };
    format!(
        r#"<!doctype html>
<html lang="{code}">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>{}</title>
<style>
{STYLE}</style>
{body}</html>
"#,
        title.get(language)
    )
}

fn header(exercise: &Exercise, student: &str, language: Language) -> String {
    let level = match exercise.level {
        Level::Easy => templates::EASY,
        Level::Medium => templates::MEDIUM,
        Level::Hard => templates::HARD,
    };
    let args = Args::new().text("seed", exercise.seed);
    let title = templates::EXERCISE.format(language, &args.text("level", level.get(language)));
    format!("<header><h1>{title}</h1><p>{student}</p></header>")
}

fn question_page(sheet: &Sheet, language: Language) -> String {
    let (exercise, puzzle) = (&sheet.exercise, &sheet.exercise.puzzle);
    let text = |template: Localized| *template.get(language);
    let blank = || r#"<span class="blank"></span>"#.to_owned();
    let student = sheet.student.as_deref().map_or_else(blank, xml_text);
    let choice = |label: &str| format!(r#"<span class="choice">{CHECK_BOX} {label}</span> "#);
    let nodes = puzzle.nodes.iter().map(|node| choice(&node.label));
    let link = sheet.page_url.as_ref().map(|page| {
        let url = xml_text(&format!("{page}{}", exercise.link(None)));
        format!(r#"<p class="link">{}<a href="{url}">{url}</a></p>"#, text(templates::ONLINE))
    });
    let parts = [
        header(exercise, &format!("{}{student}", text(templates::NAME)), language),
        paragraph(
            &templates::INTRODUCTION
                .format(language, &Args::new().text("nodes", puzzle.nodes.len())),
        ),
        figure::svg(puzzle, language),
        heading(1, report::reachability_question(language)),
        paragraph(&(choice(text(templates::YES)) + &choice(text(templates::NO)))),
        paragraph(text(templates::JUSTIFY)),
        r#"<div class="line"></div>"#.repeat(ANSWER_LINES),
        heading(2, text(templates::ELECTIONS)),
        paragraph(text(templates::RESTART)),
        paragraph(&String::from_iter(nodes)),
        heading(3, text(templates::ENTRIES)),
        paragraph(text(templates::FATES)),
        fate_table(&exercise.entries(), language, |_, _| CHECK_BOX),
        link.unwrap_or_default(),
    ];
    format!("<section class=\"questions\">\n{}\n</section>\n", parts.join("\n"))
}

fn key_section(sheet: &Sheet, language: Language) -> String {
    let exercise = &sheet.exercise;
    let (puzzle, solution, key) = (&exercise.puzzle, &exercise.solution, exercise.key());
    let reachability = report::reachability(puzzle, &solution.reachability, language);
    let mut answers = heading(1, report::reachability_question(language));
    answers.extend(reachability.lines().map(|line| paragraph(&with_code(line))));
    if key.reachable == Some(true) {
        let winners = key.winners.iter().map(|&node| {
            let args = Args::new().text("node", &puzzle.nodes[node].label);
            let votes = solution.elections[node].voters().len();
            templates::VOTES.format(language, &args.text("count", votes))
        });
        answers += &heading(2, templates::ELECTIONS.get(language));
        answers += &paragraph(&Vec::from_iter(winners).join(language.list_separator()));
        answers += &heading(3, templates::ENTRIES.get(language));
        let mark = |entry: usize, fate| if key.fates[entry] == fate { "×" } else { "" };
        answers += &fate_table(&exercise.entries(), language, mark);
    }
    if let Some(page) = &sheet.page_url {
        let url = xml_text(&format!("{page}{}", exercise.link(Some(&key))));
        answers +=
            &paragraph(&format!(r#"<a href="{url}">{}</a>"#, templates::SOLUTION.get(language)));
    }
    let student = xml_text(sheet.student.as_deref().unwrap_or_default());
    format!(
        "<section class=\"key\">\n{}\n<div class=\"columns\">\n{}<div>{answers}</div></div>\n</section>\n",
        header(exercise, &student, language),
        figure::svg(puzzle, language)
    )
}

/// Returns a table with a column per entry and a row per fate. The key has the same table as the
/// worksheet, so that the two are quick to compare.
fn fate_table(
    entries: &[(Index, Term)],
    language: Language,
    mark: impl Fn(usize, EntryFate) -> &'static str,
) -> String {
    let row = |name: &str, cell: &dyn Fn(usize) -> String| {
        let cells = (0..entries.len()).map(|entry| format!("<td>{}</td>", cell(entry)));
        format!("<tr><th>{name}</th>{}</tr>\n", String::from_iter(cells))
    };
    let mut rows = row(templates::INDEX.get(language), &|entry| entries[entry].0.to_string());
    rows += &row(templates::TERM.get(language), &|entry| entries[entry].1.to_string());
    for fate in [EntryFate::Safe, EntryFate::Undecided, EntryFate::Lost] {
        let name = report::fate(fate, language);
        rows += &row(name, &|entry| mark(entry, fate).to_owned());
    }
    format!("<table>\n{rows}</table>")
}

/// Escapes a line of the report, and turns its backticks into `code` elements.
fn with_code(line: &str) -> String {
    let part = |(at, text): (usize, &str)| match at % 2 {
        0 => xml_text(text),
        _ => format!("<code>{}</code>", xml_text(text)),
    };
    line.split('`').enumerate().map(part).collect()
}

fn heading(number: usize, question: &str) -> String {
    format!("<h2>{number}. {question}</h2>")
}

fn paragraph(html: &str) -> String {
    format!("<p>{html}</p>")
}
