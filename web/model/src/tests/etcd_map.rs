//! Checks that the links in `docs/etcd-map.md` open the right steps, for every function and field
//! of the inspector.
use crate::action::{Table, Time};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::prefs::Tab;
use crate::view_model::inspect::node_tree::node_tree;
use causes::calls::{Channel, call_name};
use causes::tables;
use etcd_map::catalogue::{self, PARTS};
use etcd_map::fields::{self, Change, Field};
use std::collections::BTreeSet;

const APP_URL: &str = "http://127.0.0.1:8080/?";

/// The functions that the simulator never calls. Their rows have no link.
const NEVER_CALLED: [&str; 1] = ["MemoryStorage.CreateSnapshot"];

/// The fields that are settings. They never change, so their links only have to show them.
const SETTINGS: [&str; 7] = [
    "raft.electionTimeout",
    "raft.heartbeatTimeout",
    "raft.checkQuorum",
    "raft.preVote",
    "Inflights.size",
    "Inflights.maxBytes",
    "readOnly.option",
];

/// The explanation key of the last row of a shortened list. That row is not a field.
const OMITTED_ELEMENTS: &str = "more";

/// A table cell: its text without backticks, and the target of its link.
struct Cell {
    text: String,
    target: Option<String>,
}

/// The first two cells of a table row, and the heading above the table.
struct Row {
    heading: String,
    etcd: Cell,
    rust: Cell,
}

/// Reads a file by its path relative to `docs/`.
fn read(path: &str) -> String {
    let path = format!("{}/../../docs/{path}", env!("CARGO_MANIFEST_DIR"));
    std::fs::read_to_string(&path).unwrap_or_else(|error| panic!("{path}: {error}"))
}

/// Parses `[text](target)`, `[text][reference]` or plain text. Words after a link are ignored.
fn parse_cell(page: &str, cell: &str) -> Cell {
    let link = cell.strip_prefix('[').unwrap_or_default();
    let (text, target) = if let Some((text, rest)) = link.split_once("](") {
        (text, rest.split(')').next())
    } else if let Some((text, rest)) = link.rsplit_once("][") {
        let start = format!("[{}]: ", rest.split(']').next().unwrap_or_default());
        let mut lines = page.lines();
        (text, lines.find_map(|line| line.strip_prefix(&start)))
    } else {
        (cell, None)
    };
    Cell { text: text.replace('`', ""), target: target.map(str::to_owned) }
}

/// Returns the table rows under a second-level heading.
fn rows(section: &str) -> Vec<Row> {
    let page = read("etcd-map.md");
    let lines = page.lines().skip_while(|line| *line != section).skip(1);
    let (mut rows, mut heading, mut is_table_body) = (Vec::new(), "", false);
    for line in lines.take_while(|line| !line.starts_with("## ")) {
        heading = line.strip_prefix("### ").unwrap_or(heading);
        is_table_body &= line.starts_with('|');
        if is_table_body {
            let cells = Vec::from_iter(line.split('|').map(str::trim));
            rows.push(Row {
                heading: heading.to_owned(),
                etcd: parse_cell(&page, cells[1]),
                rust: parse_cell(&page, cells[2]),
            });
        }
        is_table_body |= line.starts_with("|---");
    }
    rows
}

fn ensure(holds: bool, problem: &str) -> Result<(), String> {
    holds.then_some(()).ok_or_else(|| problem.to_owned())
}

/// Opens the row's link. Also returns the value of its `option`.
fn open(row: &Row, option: &str) -> Result<(Store, String), String> {
    let url = row.etcd.target.as_deref().ok_or("it has no link")?;
    let url = url.strip_prefix(APP_URL).ok_or("it does not open the app")?;
    let (query, fragment) = url.split_at(url.find('#').unwrap_or(url.len()));
    let mut options = Vec::from_iter(query.split('&').filter_map(|pair| pair.split_once('=')));
    options.extend((!fragment.is_empty()).then_some(("link", fragment)));
    let value = options.iter().find(|(name, _)| *name == option);
    let (_, value) = value.ok_or_else(|| format!("its link has no `{option}`"))?;
    Ok((Store::with_options(&options), (*value).to_owned()))
}

/// Lists the steps of the run that satisfy a condition, as a hint for repairing a link.
fn steps_where(store: &mut Store, holds: impl Fn(&Store) -> bool) -> Vec<usize> {
    let steps = (1..=store.run.timeline.len()).filter(|step| {
        store.reduce(Time::Seek(*step));
        holds(store)
    });
    steps.collect()
}

/// Checks the row of a function, and returns the function's name in the inspector.
fn check_function(row: &Row) -> Result<String, String> {
    let rust_name = row.rust.text.rsplit(':').next().unwrap_or_default();
    let name = if NEVER_CALLED.contains(&&*row.etcd.text) {
        row.etcd.text.clone()
    } else {
        let (mut store, selector) = open(row, "call")?;
        let Some(selected) = store.playback.selected_call(&store.run).filter(|call| call.is_chosen)
        else {
            let name = selector.split(':').next();
            let steps = steps_where(&mut store, |store| {
                let step = store.run.step_calls();
                step.calls.iter().any(|call| Some(call_name(call)) == name)
            });
            return Err(format!("it does not run in this step, but in {steps:?}"));
        };
        ensure(store.notice_keys().is_empty(), "its link shows a notice")?;
        ensure(store.screen().shows_calls(), "its link does not open the Calls tab")?;
        let function = selected.call().function;
        // On Windows, `file!()` contains backslashes.
        let target = format!("../{}", function.file.replace('\\', "/"));
        let is_same = function.name == rust_name && row.rust.target == Some(target);
        ensure(is_same, "its Rust name belongs to another function")?;
        call_name(selected.call()).to_owned()
    };
    let function = catalogue::find(&name).ok_or("it is not in the catalogue")?;
    // A function in `PARTS` is a piece of a longer etcd function, so its row has a description
    // instead of an etcd name.
    let is_named = name == row.etcd.text || PARTS.contains(function);
    ensure(is_named, "its link selects another function")?;
    let is_grouped = row.heading.contains(&format!("`{}`", function.file));
    ensure(is_grouped, "it is listed under another Go file")?;
    Ok(name)
}

/// Returns the selected field of the Node tab, with the change that the last step made to it.
fn selected_field(store: &Store) -> Option<Field> {
    let (node, timeline) = (store.screen().inspected_node()?, &store.run.timeline);
    let mut tree = fields::tree(store.lab(), node, store.screen().depth());
    let before = fields::tree(&timeline.previous_lab()?, node, store.screen().depth());
    fields::mark_changes(&mut tree, &before, node, timeline.events());
    let path = store.selection.fields.selected.as_ref()?;
    tree.into_iter().find(|field| field.path == *path)
}

/// Checks the row of a field, and returns the key of the field's explanation.
fn check_field(row: &Row) -> Result<String, String> {
    let (mut store, option) = open(row, "field")?;
    let is_expected = |field: &Field| {
        field.change != Change::None || SETTINGS.contains(&field.explanation.as_str())
    };
    let Some(field) = selected_field(&store).filter(is_expected) else {
        store.selection.fields.selected = option.split_once('.').map(|(_, path)| path.to_owned());
        let steps = steps_where(&mut store, |store| {
            selected_field(store).is_some_and(|field| is_expected(&field))
        });
        return Err(format!("it does not change in this step, but in {steps:?}"));
    };
    ensure(store.notice_keys().is_empty(), "its link shows a notice")?;
    let is_open = store.screen().shows_tabs() && store.screen().tab() == Tab::Node;
    let tab =
        node_tree(store.scene(), store.screen(), &store.playback, &store.selection, &store.view)
            .filter(|_| is_open);
    let is_visible = tab.is_some_and(|tab| tab.rows.iter().any(|row| row.is_selected));
    ensure(is_visible, "its link does not show it in the Node tab")?;
    // The elements of a list are listed under the name of their type.
    let is_named = row.etcd.text.ends_with(&field.name) || row.etcd.text == field.explanation;
    ensure(is_named, "its link selects another field")?;
    Ok(field.explanation)
}

/// Checks each row of a section, and that the rows cover the inspector's `table` of explanations.
fn check_section(section: &str, table: Table, check: fn(&Row) -> Result<String, String>) {
    let texts = tables::texts(table, Locale::EN).expect("the table exists");
    let mut missing = BTreeSet::from_iter(texts.keys().map(String::as_str));
    // A key with a space explains one line of a function, or code that the inspector does not show.
    missing.retain(|key| *key != OMITTED_ELEMENTS && !key.contains(' '));
    let mut problems = Vec::new();
    for row in rows(section) {
        let result = check(&row).and_then(|key| ensure(missing.remove(&*key), "it is a duplicate"));
        if let Err(problem) = result {
            problems.push(format!("{}, {}: {problem}", row.heading, row.etcd.text));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
    assert!(missing.is_empty(), "the page lacks {missing:?}");
}

#[test]
fn every_function_has_a_link_to_a_step_that_calls_it() {
    check_section("## Functions", Table::Functions, check_function);
}

#[test]
fn every_field_has_a_link_to_a_step_that_changes_it() {
    check_section("## Fields", Table::Fields, check_field);
}

#[test]
fn every_channel_has_a_link_to_its_receiver() {
    let rows = rows("## Channels");
    assert_eq!(rows.len(), Channel::OF_NODE.len() + 3);
    for row in rows {
        let (store, _) = open(&row, "call").expect("the row has a link");
        let selected = store.playback.selected_call(&store.run);
        let channel = selected.and_then(|it| Channel::of(it.call()));
        assert_eq!(channel.map(Channel::name), Some(&*row.etcd.text));
    }
}
