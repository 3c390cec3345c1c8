//! Checks `docs/interface.md` against the app. Set `UPDATE_EXPECT=1` to regenerate its lists.
use crate::action::View;
use crate::i18n::{self, Key, Locale, keys};
use crate::keyboard;
use crate::store::catalogue::{self, CHALLENGES, CatalogueEntry, LESSONS};
use crate::store::prefs::Depth;
use crate::store::{Store, path};
use crate::view_model::diagram_context::DiagramContext;
use crate::view_model::legend::{self, LegendSymbol};
use crate::view_model::{library, tabs};
use expect_test::expect_file;

const PAGE: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../docs/interface.md");

/// The labels of the panels, and of the buttons whose keys are not in the `deed` group.
const CONTROLS: [Key; 24] = [
    keys::HEADER_LEARN,
    keys::HEADER_OPEN,
    keys::HEADER_SHARE,
    keys::HEADER_PRESENT,
    keys::MENU_SETTINGS,
    keys::MENU_COMPARE,
    keys::MENU_REQUESTS,
    keys::MENU_NETWORK,
    keys::MENU_SCRIPT,
    keys::MENU_PRESENT,
    keys::MENU_MARKS,
    keys::MENU_KEYS,
    keys::TIME_PACE,
    keys::TIME_SEQUENCE,
    keys::NODE_MORE,
    keys::REJECTION_CAUSE,
    keys::PUZZLE_EDIT,
    keys::RUN_TO_LABEL,
    keys::MESSAGES_DELIVER,
    keys::MESSAGES_DROP,
    keys::MESSAGES_HOLD,
    keys::MESSAGES_RELEASE,
    keys::MESSAGES_DELAY,
    keys::MESSAGES_DUPLICATE,
];

fn page() -> String {
    std::fs::read_to_string(PAGE).expect("the page is readable")
}

/// Returns the bold phrases of the page, which uses bold only for the labels of controls.
fn bold_labels() -> Vec<String> {
    let page = page();
    let phrases = page.split("**").skip(1).step_by(2);
    phrases.map(unwrap_lines).collect()
}

fn unwrap_lines(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

/// Removes the differences between a label and its use in Markdown prose.
fn normalize(text: &str) -> String {
    let text = unwrap_lines(text).to_lowercase();
    text.replace('`', "").replace('’', "'")
}

fn store_in(depth: Depth) -> Store {
    let mut store = Store::fresh();
    store.reduce(View::Depth(depth));
    store
}

/// Replaces the generated section `name` of `page`.
fn replace_section(page: &str, name: &str, content: &str) -> String {
    let start = format!("<!-- generated: {name} -->");
    let end = format!("<!-- end of {name} -->");
    let (before, rest) = page.split_once(&start).expect("the section starts");
    let (_, after) = rest.split_once(&end).expect("the section ends");
    format!("{before}{start}\n\n{content}\n\n{end}{after}")
}

fn shortcut_tables() -> String {
    let tables = keyboard::groups().map(|group| {
        let heading = Locale::EN.get(group.heading_key);
        let mut lines = vec![format!("| Key | {heading} |\n|---|---|")];
        for binding in &group.bindings {
            let labels: Vec<String> = binding.key_labels().map(|key| format!("`{key}`")).collect();
            let labels = labels.join(" or ").replace(" or `…` or ", " to ");
            let action = Locale::EN.get(binding.label_key);
            lines.push(format!("| {labels} | {action} |"));
        }
        lines.join("\n")
    });
    tables.join("\n\n")
}

fn link(title: &str, option: &str, id: &str) -> String {
    format!("[{title}](http://127.0.0.1:8080/?{option}={id})")
}

fn lesson_link(id: &str) -> String {
    let title = catalogue::title(id, Locale::EN).expect("the lesson has a title");
    link(title, "lesson", id)
}

/// Returns a list item for each entry that has a number, which exams do not.
fn numbered_items(entries: &[CatalogueEntry]) -> Vec<String> {
    let item = |entry: &CatalogueEntry| {
        let number = catalogue::number(entry.id)?;
        Some(format!("{number}. {}", lesson_link(entry.id)))
    };
    entries.iter().filter_map(item).collect()
}

fn path_row(name: &str) -> String {
    let steps = path::steps(name).expect("the path is valid");
    let (exam, lessons) = steps.split_last().expect("the path has steps");
    let numbers = lessons.iter().map(|step| {
        let number = catalogue::number(&step.target).expect("the lesson has a number");
        let note = if step.cards.is_empty() { "" } else { " (part)" };
        format!("{number}{note}")
    });
    format!(
        "| {} | {} | {} |",
        link(&i18n::path_title(Locale::EN, name), "path", name),
        numbers.collect::<Vec<_>>().join(", "),
        lesson_link(&exam.target)
    )
}

fn topic_row(topic: &library::TopicVm) -> String {
    let scenarios = topic.scenarios.iter();
    let links = scenarios.map(|item| link(&item.title, "scenario", &item.id));
    let links = links.collect::<Vec<_>>().join("; ");
    format!("| {} | {links} |", topic.title)
}

fn library_lists() -> String {
    let (lessons, challenges) = (numbered_items(LESSONS), numbered_items(CHALLENGES));
    let paths: Vec<String> = path::names().map(path_row).collect();
    let topics = library::library(&Store::fresh()).topics;
    let scenarios: usize = topics.iter().map(|topic| topic.scenarios.len()).sum();
    let topics: Vec<String> = topics.iter().map(topic_row).collect();
    [
        format!(
            "The library has {} lessons, {} exams, {} paths, {} challenges and {} scenarios.",
            lessons.len(),
            LESSONS.len() - lessons.len(),
            paths.len(),
            challenges.len(),
            scenarios
        ),
        format!(
            "### Paths and exams\n\n| Path | Lessons | Exam |\n|---|---|---|\n{}",
            paths.join("\n")
        ),
        format!("### Lessons\n\n{}", lessons.join("\n")),
        format!("### Challenges\n\n{}", challenges.join("\n")),
        format!(
            "### Scenarios\n\n| Topic | Scenarios |\n|---|---|\n{}",
            topics.join("\n")
        ),
    ]
    .join("\n\n")
}

#[test]
fn the_shortcuts_and_the_library_are_up_to_date() {
    let page = replace_section(&page(), "shortcuts", &shortcut_tables());
    let page = replace_section(&page, "library", &library_lists());
    expect_file![PAGE].assert_eq(&page);
}

#[test]
fn every_symbol_of_the_legend_is_explained() {
    let page = normalize(&page());
    for depth in [Depth::Etcd, Depth::Paper] {
        let store = store_in(depth);
        for (symbol, text) in legend::all(&DiagramContext::from_store(&store)) {
            // This text has the name of Next in mid-sentence, and the tables use etcd's names.
            if (depth, symbol) == (Depth::Paper, LegendSymbol::Rejected) {
                continue;
            }
            // The page gives a marker's name and its meaning separately.
            for part in normalize(&text).split(": ") {
                assert!(page.contains(part), "{symbol:?} is missing: {text}");
            }
        }
    }
}

#[test]
fn every_symbol_of_the_log_diagram_is_in_the_legend() {
    // These are words in the diagram, so they name themselves.
    const LABELS: [&str; 3] = ["Probe, Replicate", "`Inflights", "`Ready`"];
    let items = legend::all(&DiagramContext::from_store(&store_in(Depth::Etcd)));
    let texts = Vec::from_iter(items.iter().map(|(_, text)| normalize(text)));
    let page = page();
    let section = page.split("\n## ").find(|it| it.starts_with("Log diagram"));
    let section = section.expect("the page describes the log diagram");
    let tables = section.split("| Symbol | Meaning |\n|---|---|\n").skip(1);
    let rows = tables.flat_map(|it| it.lines().map_while(|row| row.strip_prefix("| ")));
    for row in rows.filter(|row| !LABELS.iter().any(|label| row.starts_with(label))) {
        let (_, meaning) = row.split_once(" | ").expect("a row has two cells");
        let meaning = normalize(meaning);
        let mut parts = texts.iter().flat_map(|text| text.split(": "));
        assert!(parts.any(|part| meaning.starts_with(part)), "{row}");
    }
}

#[test]
fn every_tab_panel_and_action_is_named() {
    let mut expected = Vec::from(CONTROLS.map(|key| Locale::EN.get(key).into_owned()));
    for depth in [Depth::Etcd, Depth::Paper] {
        let list = tabs::tabs(&store_in(depth));
        expected.extend(list.into_iter().map(|tab| tab.label));
    }
    let texts = Locale::EN.texts().iter();
    let node_actions = texts.filter(|(key, _)| key.starts_with("deed."));
    expected.extend(node_actions.map(|(_, text)| text.clone()));
    let labels = bold_labels();
    expected.retain(|label| !labels.contains(label));
    assert!(expected.is_empty(), "not on the page: {expected:?}");
}

#[test]
fn every_bold_label_exists_in_the_app() {
    let texts = Locale::EN.texts().values();
    let texts: Vec<String> = texts.map(|text| text.replace("%{node}", "n1")).collect();
    let mut labels = bold_labels();
    labels.retain(|label| !texts.contains(label));
    assert!(labels.is_empty(), "not in en.json: {labels:?}");
}
