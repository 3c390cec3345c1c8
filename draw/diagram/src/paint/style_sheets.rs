//! Generates the parts of the style sheets that have the colours and the paints.
use super::colours::{COLOURS, Theme};
use super::row::{Property, Row};
use super::table::{ROWS, STAND_INS};
use expect_test::expect_file;

const START: &str = "/* Generated from draw/diagram/src/paint/. */\n";
const END: &str = "/* End of the generated part. */\n";

/// The marks that can have a hatch pattern as an attribute, which a rule's fill would replace.
const HATCHED: [&str; 2] = ["cell__box", "snapshot__box"];

/// Compares the generated part of a style sheet with `rules`, or updates it.
fn check(name: &str, rules: &str) {
    let path = format!("{}/../../static/{name}", env!("CARGO_MANIFEST_DIR"));
    let sheet = std::fs::read_to_string(&path).expect("the style sheet is readable");
    let (before, rest) = sheet.split_once(START).expect("the generated part starts");
    let (_, after) = rest.split_once(END).expect("the generated part ends");
    expect_file![path].assert_eq(&[before, START, rules, END, after].concat());
}

#[test]
fn the_style_sheets_have_the_colours_and_the_paints_of_the_table() {
    check("tokens.css", &colours());
    let stand_ins = STAND_INS.iter().map(|(within, colours)| stand_ins(within, colours));
    let rules = String::from_iter(stand_ins.chain(ROWS.iter().map(rules)));
    check("pictures.css", &(rules + &forced_terms()));
}

fn colours() -> String {
    let (mut usual, mut projector) = (String::new(), String::new());
    for (name, [light, dark, strong]) in COLOURS {
        usual += &format!("  --{name}: var(--light, {light}) var(--dark, {dark});\n");
        if strong != light {
            projector += &format!("  --{name}: {strong};\n");
        }
    }
    format!(
        ".raftglass, .raftglass-page {{\n{usual}}}\n.raftglass[data-theme=\"projector\"] {{\n{projector}}}\n"
    )
}

/// In forced-colours mode, only its number tells a term from another.
fn forced_terms() -> String {
    let forced = COLOURS.iter().filter(|(name, _)| name.starts_with("term-")).map(|(name, _)| {
        format!(" --{name}: {};", if name.ends_with("-fill") { "Canvas" } else { "CanvasText" })
    });
    let forced = String::from_iter(forced);
    format!(
        "@media (forced-colors: active) {{ .raftglass, .raftglass[data-theme] {{{forced} }} }}\n"
    )
}

fn stand_ins(within: &str, colours: &[(&str, &str)]) -> String {
    let declarations = colours.iter().map(|(name, colour)| format!(" --{name}: var(--{colour});"));
    format!("{} {{{} }}\n", scope(within), String::from_iter(declarations))
}

/// Returns the rules of a row. All rules for a mark are equally specific, so their order decides.
fn rules(row: &Row) -> String {
    let mut own = row.values;
    let mut hatched = String::new();
    if HATCHED.contains(&row.marks) && row.within.is_empty() {
        let fill = std::mem::take(&mut own[Property::Fill as usize]);
        hatched =
            format!(".raftglass .{}:where(:not([fill])) {{ fill: var(--{fill}); }}\n", row.marks);
    }
    let selector = |mark: &str| {
        let (first, others) = mark.split_once(' ').unwrap_or((mark, ""));
        let others =
            if others.is_empty() { String::new() } else { format!(":where({})", class(others)) };
        format!("{} {}{others}", scope(row.within), class(first))
    };
    let selectors = Vec::from_iter(row.marks.split(", ").map(selector)).join(", ");
    let values = Property::NAMES.into_iter().zip(own).filter(|(_, value)| !value.is_empty());
    let declarations =
        String::from_iter(values.map(|(name, it)| format!(" {name}: {};", value(it))));
    format!("{selectors} {{{declarations} }}\n{hatched}")
}

/// Returns the selector of the elements that have the classes `within`.
fn scope(within: &str) -> String {
    if within.is_empty() {
        return ".raftglass".to_owned();
    }
    format!(".raftglass :where(.{})", within.replace(' ', " ."))
}

fn class(name: &str) -> String {
    if ["rect", "text"].contains(&name) { name.to_owned() } else { format!(".{name}") }
}

fn value(value: &str) -> String {
    let is_stand_in = STAND_INS.iter().flat_map(|(_, colours)| *colours).any(|it| it.0 == value);
    if is_stand_in || Theme::Light.colour(value).is_some() {
        format!("var(--{value})")
    } else {
        value.to_owned()
    }
}
