//! Records what the app shows and allows in each mode, and compares that with `record.txt`.
//!
//! The record is read from the markup and from the effects of keys, so it shares no rule with the
//! code that decides them. Run with `UPDATE_EXPECT=1` after an intended change.

use super::render;
use crate::components::widgets::deferred::Redraw;
use crate::components::widgets::memo::markup;
use diagram::DiagramVm;
use model::action::{Lecture, Predict, Select, Study, View};
use model::keyboard::{self, Focus};
use model::store::Store;
use model::store::effect::Effect;
use model::store::fixture::{lesson_files, url_options};
use model::store::screen::sizes::{MeasuredPane, Size};
use model::view_model::log_diagram::log_diagram;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use yew::{Callback, NodeRef};

const HEADER: &str = "\
# What the app shows and allows. A cell lists the sizes at which its row is true:
#   W 1366x768   U 820x1180   E 688x640   N 390x664   S 844x390   Z 400x320   * all   - none
# A row is a class of the root (.name), a data-name in the markup, a data-name that appears
# when the user selects a node (+name), or a key (key:name). A key with > opens that panel.
# A section with an option has only the rows that differ from those without it.
";

/// A letter for the record, and the page's width and height.
const SIZES: [(char, f64, f64); 6] = [
    ('W', 1366.0, 768.0),
    ('U', 820.0, 1180.0),
    ('E', 688.0, 640.0),
    ('N', 390.0, 664.0),
    ('S', 844.0, 390.0),
    ('Z', 400.0, 320.0),
];

/// A name, the options that select the surface, and the options to vary. `controls` and `panes`
/// turn any page into an embed.
const SURFACES: [(&str, &str, &[&str]); 4] = [
    ("app", "keys=page", &["readonly", "packaged"]),
    ("presentation", "keys=page&present", &["readonly"]),
    ("embed", "home=/", &EMBED_OPTIONS),
    ("embedded presentation", "home=/&present", &["readonly", "controls=none"]),
];

const EMBED_OPTIONS: [&str; 7] = [
    "readonly",
    "packaged",
    "controls=mini",
    "controls=none",
    "panes=logs",
    "panes=explain,time",
    "panes=network,logs,progress,client",
];

/// A name, and the options that open the activity.
const ACTIVITIES: [(&str, &str); 10] = [
    ("start", ""),
    ("play", "scenario=stale-tail"),
    ("predict", "scenario=stale-tail&predict"),
    ("practice", "practice=1&predict=vote"),
    ("card", "lesson=02&step=1"),
    ("question", "lesson=02&mark=waits"),
    ("goal", "lesson=02&mark=goal"),
    ("slide", "path=lecture-1&slide=3"),
    ("step", "path=lecture-1"),
    ("title", "path=lecture-1"),
];

/// The keys whose meaning can depend on the mode, apart from those that open a panel.
const KEYS: [&str; 10] = ["ArrowRight", "PageDown", "Home", "/", "p", "i", "c", "j", "f", "Ctrl+z"];

/// The names with one of these prefixes share a row.
const FAMILIES: [&str; 3] = ["begin-", "start-", "tab-"];

/// For each row, the sizes at which it is true in each activity.
type Table = BTreeMap<String, [String; ACTIVITIES.len()]>;

fn open(activity: &str, options: &str) -> Store {
    let mut store = Store::with_options(&url_options(options));
    for effect in store.take_effects() {
        if let Effect::FetchLesson(location) = effect {
            store.reduce(Study::Start(Box::new(lesson_files(location.id))));
        }
    }
    match activity {
        "play" => store.run.user.has_moved = true,
        "predict" => drop(store.reduce(Predict::SeekQuestion)),
        "step" => drop(store.reduce(Lecture::Show(store.first_step_slide()))),
        _ => {}
    }
    store
}

fn resize(store: &mut Store, width: f64, height: f64) {
    // The logs have what the side panel leaves.
    let logs_width = if width > 700.0 { width - 440.0 } else { width };
    store.reduce(View::Resized(MeasuredPane::Page, Size::new(width, height)));
    store.reduce(View::Resized(MeasuredPane::Logs, Size::new(logs_width, height / 2.0)));
}

fn attribute_values<'a>(markup: &'a str, name: &str) -> Vec<&'a str> {
    let start = format!(" {name}=\"");
    markup.split(&start).skip(1).filter_map(|rest| rest.split('"').next()).collect()
}

/// Returns the classes of the root and the named elements. The diagram's content does not depend
/// on the table of modes, so `logs` can be any diagram.
async fn shown(store: &Store, logs: &Rc<DiagramVm>) -> BTreeSet<String> {
    let (root, dispatch) = (NodeRef::default(), Callback::noop());
    // The diagram has the place of this link only in a mode that offers it.
    let legend_link = store.offers().actions.has_legend_link.then(Default::default);
    let logs = Rc::new(DiagramVm { legend_link, ..DiagramVm::clone(logs) });
    let html = render(
        store,
        diagram::Marks::Lanes(logs),
        Redraw::AtOnce,
        &dispatch,
        &root,
        Callback::noop(),
    );
    let markup = markup(html).await;
    let classes = attribute_values(&markup, "class")[0].split(' ').map(|it| format!(".{it}"));
    let names = attribute_values(&markup, "data-name").into_iter().map(|name| {
        FAMILIES.into_iter().find(|it| name.starts_with(it)).unwrap_or(name).to_owned()
    });
    classes.chain(names).collect()
}

/// Returns the keys that apply, and the panels that keys open.
fn allowed(store: &mut Store) -> BTreeSet<String> {
    let applies = |key: &&str| {
        keyboard::action(key, Focus::Other).is_some_and(|it| keyboard::is_applicable(store, &it))
    };
    let mut rows =
        BTreeSet::from_iter(KEYS.into_iter().filter(applies).map(|it| format!("key:{it}")));
    for key in "lv#uwsnqeo?".chars() {
        let action = keyboard::action(&key.to_string(), Focus::Other).expect("the key is bound");
        if keyboard::is_applicable(store, &action) {
            store.reduce(action);
            rows.extend(store.view.panel.take().map(|panel| format!("key:{key}>{panel:?}")));
        }
    }
    rows
}

async fn table(surface: &str, logs: &Rc<DiagramVm>) -> Table {
    let mut table = Table::new();
    for (column, (activity, options)) in ACTIVITIES.into_iter().enumerate() {
        let mut store = open(activity, &format!("{surface}&{options}"));
        let mut rows_by_size = Vec::new();
        for (_, width, height) in SIZES {
            resize(&mut store, width, height);
            rows_by_size.push(shown(&store, logs).await);
        }
        store.reduce(Select::Node(Some(2)));
        for ((_, width, height), rows) in SIZES.into_iter().zip(&mut rows_by_size) {
            resize(&mut store, width, height);
            let with_node = shown(&store, logs).await;
            rows.extend(Vec::from_iter(with_node.difference(rows).map(|it| format!("+{it}"))));
        }
        // Keys come last, because a declined one leaves a notice.
        for ((letter, width, height), mut rows) in SIZES.into_iter().zip(rows_by_size) {
            resize(&mut store, width, height);
            rows.extend(allowed(&mut store));
            for row in rows {
                table.entry(row).or_default()[column].push(letter);
            }
        }
    }
    table
}

fn line(name: &str, cells: [&str; ACTIVITIES.len()]) -> String {
    let cells = cells.map(|sizes| match sizes {
        "" => "-",
        "WUENSZ" => "*",
        _ => sizes,
    });
    let line = cells.iter().fold(format!("{name:<24}"), |line, cell| format!("{line} {cell:<8}"));
    format!("{}\n", line.trim_end())
}

/// Writes the rows of `table` that differ from those of `base`.
fn section(title: &str, table: &Table, base: &Table) -> String {
    let mut text = format!("\n== {title}\n{}", line("", ACTIVITIES.map(|(name, _)| name)));
    for row in BTreeSet::from_iter(table.keys().chain(base.keys())) {
        if table.get(row) != base.get(row) {
            let cells = table.get(row).cloned().unwrap_or_default();
            text += &line(row, cells.each_ref().map(String::as_str));
        }
    }
    text
}

#[tokio::test]
async fn each_mode_shows_and_allows_what_the_record_says() {
    let logs =
        Rc::new(log_diagram(&Store::with_options(&[("nodes", "1")]), Size::new(900.0, 600.0)));
    let mut record = HEADER.to_owned();
    for (name, surface, variations) in SURFACES {
        let base = table(surface, &logs).await;
        record += &section(name, &base, &Table::new());
        for option in variations {
            let varied = table(&format!("{surface}&{option}"), &logs).await;
            record += &section(&format!("{name}, {option}"), &varied, &base);
        }
    }
    expect_test::expect_file!["record.txt"].assert_eq(&record);
}
