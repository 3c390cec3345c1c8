//! `raftglass worksheet`: writes one exercise per student, with an answer key.
use crate::class_list::{self, Student};
use crate::error::CliError;
use crate::files::{self, PathError};
use crate::outcome::Outcome;
use crate::{out_dir, table};
use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Args, value_parser};
use puzzle::exercise::{Exercise, Level, Seed};
use puzzle::report::Language;
use puzzle::worksheet::{self, Sheet};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

/// The most students in one worksheet. Every level has more distinct puzzles than this.
const MAX_STUDENTS: u16 = 1000;

/// The page of the web app that shows exercises.
const PAGE: &str = "puzzle.html";

#[derive(Debug, Args)]
pub(crate) struct Options {
    /// A file with one name per line, or a class list in CSV, or `-` for standard input.
    #[arg(required_unless_present = "students")]
    names: Option<PathBuf>,
    /// Write this many sheets with a blank for the name, instead of reading names.
    #[arg(
        long,
        value_name = "N",
        conflicts_with = "names",
        value_parser = value_parser!(u16).range(1..=i64::from(MAX_STUDENTS))
    )]
    students: Option<u16>,
    /// The directory to write to. It is created if it does not exist. If it already has one of the
    /// files, nothing is written.
    #[arg(long, value_name = "DIR")]
    out: PathBuf,
    /// The difficulty.
    #[arg(long, default_value = "medium", value_parser = level_parser())]
    level: Level,
    /// The seed of the first exercise. The others count up from it, skipping repeated puzzles.
    #[arg(long, value_name = "N", default_value_t = 1)]
    seed: Seed,
    /// The URL of the web app. With it, each sheet has a link for answering online.
    #[arg(long, value_name = "URL")]
    base: Option<String>,
}

fn level_parser() -> impl TypedValueParser<Value = Level> {
    PossibleValuesParser::new(Level::ALL.map(Level::name))
        .try_map(|name| Level::from_name(&name).ok_or("unknown level"))
}

/// Generates the exercises and writes all files.
pub(crate) fn run(options: &Options, language: Language) -> Result<Outcome, CliError> {
    let class = options.names.as_deref().map(read_class).transpose()?;
    let class = class.unwrap_or_default();
    let name = |at: usize| Some(class.get(at)?.name.clone()).filter(|name| !name.is_empty());
    let students = (0..options.students.map_or(class.len(), usize::from)).map(name);
    let page_url = options.base.as_deref().map(|base| page_url(base, language));
    let exercises = distinct_exercises(options.seed, options.level);
    let sheet = |(student, exercise)| Sheet { student, exercise, page_url: page_url.clone() };
    let sheets = Vec::from_iter(students.zip(exercises).map(sheet));
    out_dir::write_all(&options.out, &render_files(&sheets, &class, language))
        .map_err(CliError::Out)?;
    let (count, level) = (sheets.len(), options.level.name());
    let noun = if count == 1 { "exercise" } else { "exercises" };
    println!(
        "wrote {count} {level} {noun} to {}: worksheet.html, key.html, links.csv and figures/",
        files::name(&options.out)
    );
    Ok(Outcome::Passed)
}

fn read_class(file: &Path) -> Result<Vec<Student>, PathError> {
    let class = class_list::read(file, |warning| eprintln!("{warning}"))?.students;
    if class.is_empty() || class.len() > usize::from(MAX_STUDENTS) {
        let found = class.len();
        let reason = format!("expected 1 to {MAX_STUDENTS} names, one per line, found {found}");
        return Err(PathError::new(file, reason));
    }
    Ok(class)
}

/// Returns the URL of the puzzle page, given the URL of the site or of any of its pages.
fn page_url(base: &str, language: Language) -> String {
    let base = base.split(['?', '#']).next().unwrap_or_default();
    let site = match base.rsplit_once('/') {
        Some((site, page)) if page.ends_with(".html") => site,
        _ => base.trim_end_matches('/'),
    };
    match language {
        Language::English => format!("{site}/{PAGE}"),
        Language::Chinese => format!("{site}/{PAGE}?locale=zh"),
    }
}

/// Returns the exercises from the seed `first` on, without any whose logs have already occurred,
/// even in a different order.
fn distinct_exercises(first: Seed, level: Level) -> impl Iterator<Item = Exercise> {
    let mut seen = BTreeSet::new();
    let seeds = (first..=Seed::MAX).chain(0..first);
    let exercises = seeds.map(move |seed| Exercise::generate(seed, level));
    exercises.filter(move |exercise| {
        let mut logs = Vec::from_iter(exercise.puzzle.nodes.iter().map(|node| node.log.clone()));
        logs.sort();
        seen.insert(logs)
    })
}

/// Returns the relative path and the content of each file.
fn render_files(sheets: &[Sheet], class: &[Student], language: Language) -> Vec<(String, String)> {
    let mut figures = Vec::new();
    let mut links = vec![["name", "exercise", "link"].map(str::to_owned).to_vec()];
    for sheet in sheets {
        let exercise = &sheet.exercise;
        let (seed, level) = (exercise.seed, exercise.level.name());
        let svg = puzzle::figure::svg(&exercise.puzzle, language);
        figures.push((format!("figures/{level}-{seed}.svg"), svg));
        let page = sheet.page_url.as_deref().unwrap_or(PAGE);
        links.push(vec![
            sheet.student.clone().unwrap_or_default(),
            format!("exercise {seed} {level}"),
            format!("{page}{}", exercise.link(None)),
        ]);
    }
    // Grading matches students by these columns, because names are not unique.
    let identifiers = Vec::from_iter(class.iter().map(|it| it.identifiers.as_slice()));
    class_list::append_identifiers(&mut links, &identifiers);
    let documents = [
        ("links.csv".to_owned(), table::csv(&links)),
        ("key.html".to_owned(), worksheet::key(sheets, language)),
        ("worksheet.html".to_owned(), worksheet::questions(sheets, language)),
    ];
    documents.into_iter().chain(figures).collect()
}
