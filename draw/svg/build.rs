//! Extracts the colours and the rules for marks from the app's style sheets, so that a file looks
//! like the app. `src/style.rs` describes the two tables.

use std::{env, fs, path::Path};

const SHEETS: [&str; 3] = ["pictures.css", "probes.css", "network.css"];

/// The properties that a mark gets as attributes, apart from the custom properties.
const PAINTS: [&str; 4] = ["fill", "stroke", "opacity", "paint-order"];

/// The selectors of the blocks that define the colours, for all themes and for the projector.
const TOKEN_BLOCKS: [&str; 2] =
    [".raftglass, .raftglass-page", r#".raftglass[data-theme="projector"]"#];

fn main() {
    let out = env::var_os("OUT_DIR").expect("cargo sets OUT_DIR");
    let write = |name, text| fs::write(Path::new(&out).join(name), text).expect("it is writable");
    write("colours.txt", colours(&read("tokens.css")));
    write("rules.txt", paint_rules(&SHEETS.map(read).concat()));
}

/// Returns a style sheet without its comments.
fn read(name: &str) -> String {
    let path = format!("../../static/{name}");
    println!("cargo::rerun-if-changed={path}");
    let css = fs::read_to_string(path).expect("the style sheet is readable");
    css.split("/*").map(|part| part.split_once("*/").map_or(part, |(_, rest)| rest)).collect()
}

/// Splits `text` at each `separator` outside all brackets.
fn split_outside(text: &str, separator: char) -> impl Iterator<Item = &str> {
    let mut depth = 0;
    let parts = text.split(move |letter| {
        depth += i32::from("({".contains(letter)) - i32::from(")}".contains(letter));
        letter == separator && depth == 0
    });
    parts.map(str::trim).filter(|part| !part.is_empty())
}

/// Returns the selectors and the body of each rule outside the at-rules.
fn rules(css: &str) -> impl Iterator<Item = (&str, &str)> {
    let rules = split_outside(css, '}').filter(|rule| !rule.starts_with('@'));
    rules.filter_map(|rule| rule.split_once('{')).map(|(head, body)| (head.trim(), body))
}

fn declarations(body: &str) -> impl Iterator<Item = (&str, &str)> {
    split_outside(body, ';').filter_map(|declaration| declaration.split_once(": "))
}

fn colours(css: &str) -> String {
    let [usual, projector] = TOKEN_BLOCKS.map(|selector| {
        let bodies = rules(css).filter(|(head, _)| *head == selector);
        Vec::from_iter(bodies.flat_map(|(_, body)| declarations(body)))
    });
    let line = |(name, value): &(&str, &str)| {
        let both = value.strip_circumfix("var(--light, #", ")")?;
        let (light, dark) = both.split_once(") var(--dark, ")?;
        let light = format!("#{light}");
        let strong = projector.iter().find(|(it, _)| it == name).map_or(&*light, |(_, it)| it);
        Some(format!("{name} {light} {dark} {strong}\n"))
    };
    usual.iter().filter_map(line).collect()
}

fn paint_rules(css: &str) -> String {
    let is_paint =
        |name: &str| name.starts_with("--") || PAINTS.iter().any(|it| name.starts_with(it));
    let mut lines = Vec::new();
    for (head, body) in rules(css) {
        let paints = declarations(body).filter(|(name, _)| is_paint(name));
        let paints = Vec::from_iter(paints.map(|(name, value)| format!("{name}:{value}")));
        if paints.is_empty() {
            continue;
        }
        for selector in split_outside(head, ',').flat_map(without_is) {
            let conditions = conditions(&selector);
            let line = format!("{conditions}|{}\n", paints.join(";").replace("px", ""));
            lines.push((specificity(&conditions), line));
        }
    }
    lines.sort_by_key(|(specificity, _)| *specificity);
    lines.into_iter().map(|(_, line)| line).collect()
}

/// Returns a selector once for each alternative of its `:is()`.
fn without_is(selector: &str) -> Vec<String> {
    let Some((before, rest)) = selector.split_once(":is(") else {
        return vec![selector.to_owned()];
    };
    let mut depth = 1;
    let end = rest.find(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        depth == 0
    });
    let (list, after) = rest.split_at(end.expect("every bracket is closed"));
    split_outside(list, ',')
        .flat_map(|it| without_is(&format!("{before}{it}{}", &after[1..])))
        .collect()
}

/// Turns `.raftglass .cell:not(.is-synced) text` into `.cell,!.is-synced text`.
fn conditions(selector: &str) -> String {
    let inside = selector.strip_prefix(".raftglass ");
    let inside = inside.filter(|it| !it.contains(['>', '+', '~']));
    let Some(inside) = inside else {
        assert!(selector.starts_with(".raftglass."), "a file cannot follow the rule {selector}");
        return ":root".to_owned();
    };
    let element = |element: &str| {
        let element = element.replace('.', ",.").replace('[', ",[").replace(':', ",:");
        element.replace(",:not(,", ",!").replace(')', "").trim_start_matches(',').to_owned()
    };
    Vec::from_iter(inside.split(' ').map(element)).join(" ")
}

/// Returns the numbers of classes and of element names.
fn specificity(conditions: &str) -> (usize, usize) {
    let all = conditions.split([' ', ',']).map(|it| it.trim_start_matches('!'));
    let (names, classes): (Vec<_>, Vec<_>) =
        all.partition(|it| it.starts_with(char::is_alphabetic));
    (classes.len(), names.len())
}
