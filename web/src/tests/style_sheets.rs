//! Checks that no CSS rule affects a host page or needs a browser newer than 2022.
use std::{fs, path::Path};

/// CSS features that browsers from 2022 lack, and without which text turns black or part of the app
/// disappears. `text-wrap` is allowed, because without it lines merely break elsewhere.
const TOO_NEW: [&str; 14] = [
    "light-dark(",
    "color-mix(",
    "oklch(",
    "(from ",
    "@container",
    "container:",
    "cqi",
    ":has(",
    "@layer",
    "@property",
    "@scope",
    "subgrid",
    "overflow: hidden auto",
    "overflow: auto hidden",
];

/// The one exception is this rule in a `@container`. Only Safari needs it, and Safari 16 has that.
const PRINTED_PAGE_SCALE: &str = "{ .raftglass .handout-page { --paper-scale:";

/// Units that make older browsers ignore the whole declaration. A fallback must precede them on the
/// same line.
const NEEDS_A_FALLBACK: [&str; 3] = ["dvh", "dvw", "svh"];

/// A selector or at-rule and the contents of its braces.
struct Rule<'a> {
    head: &'a str,
    body: &'a str,
}

/// Returns the path and the text, without comments, of every style sheet.
fn sheets() -> Vec<(String, String)> {
    let directory = Path::new(env!("CARGO_MANIFEST_DIR")).join("../static");
    let paths = user_files::list(directory).expect("static/ is readable");
    let sheets: Vec<_> = paths
        .into_iter()
        .filter(|path| path.extension().is_some_and(|kind| kind == "css"))
        .map(|path| {
            let css = fs::read_to_string(&path).expect("a style sheet is text");
            (path.display().to_string(), without_comments(&css))
        })
        .collect();
    assert!(sheets.len() >= 10, "{}", sheets.len());
    sheets
}

fn without_comments(css: &str) -> String {
    let mut parts = css.split("/*");
    let start = parts.next().unwrap_or_default().to_owned();
    let rests = parts.filter_map(|part| part.split_once("*/"));
    rests.fold(start, |css, (_, rest)| css + rest)
}

/// Parses the rules of a style sheet, flattening conditional blocks.
fn rules(css: &str) -> Vec<Rule<'_>> {
    let (mut rules, mut rest) = (Vec::new(), css);
    while let Some((head, after)) = rest.split_once('{') {
        let mut depth = 1;
        let end = after.find(|letter| {
            depth += i32::from(letter == '{') - i32::from(letter == '}');
            depth == 0
        });
        let (body, next) = after.split_at(end.expect("every brace is closed"));
        let head = head.trim();
        if ["@media", "@supports", "@container"].iter().any(|name| head.starts_with(name)) {
            rules.extend(self::rules(body));
        } else {
            rules.push(Rule { head, body });
        }
        rest = &next[1..];
    }
    rules
}

/// Splits a selector list at the commas outside parentheses.
fn selectors(list: &str) -> Vec<&str> {
    let mut depth = 0;
    let parts = list.split(|letter| {
        depth += i32::from(letter == '(') - i32::from(letter == ')');
        letter == ',' && depth == 0
    });
    parts.map(str::trim).collect()
}

/// Returns whether a selector can only match within Raftglass.
fn is_ours(selector: &str) -> bool {
    let own = |part: &str| part.trim().starts_with(".raftglass");
    let list =
        [":is(", ":where("].iter().find_map(|name| selector.strip_prefix(name)?.split_once(')'));
    match list {
        Some((list, _)) => list.split(',').all(own),
        None => own(selector) || selector.starts_with(":host"),
    }
}

/// Some site generators load every style sheet in a directory into all of their pages.
#[test]
fn no_rule_affects_a_host_page() {
    for (sheet, css) in sheets() {
        for rule in rules(&css) {
            let name = ["@keyframes ", "@page "].iter().find_map(|it| rule.head.strip_prefix(it));
            if let Some(name) = name {
                assert!(name.starts_with("raftglass-"), "{sheet}: {name}");
            } else if rule.head.starts_with("@font-face") {
                assert!(rule.body.contains("\"Raftglass "), "{sheet}: {}", rule.body);
            } else {
                for selector in selectors(rule.head) {
                    assert!(is_ours(selector), "{sheet}: {selector}");
                }
            }
        }
    }
}

#[test]
fn no_rule_needs_a_browser_newer_than_2022() {
    for (sheet, css) in sheets() {
        for line in css.lines().filter(|line| !line.contains(PRINTED_PAGE_SCALE)) {
            let new = TOO_NEW.iter().find(|new| line.contains(**new));
            assert_eq!(new, None, "{sheet}: {line}");
            let units = NEEDS_A_FALLBACK.iter().find(|unit| line.contains(**unit));
            assert!(
                units.is_none() || line.contains("vh; "),
                "{sheet}: {line}: a fallback unit must come first"
            );
        }
        for rule in rules(&css) {
            assert!(
                !rule.body.contains('{') || rule.head.starts_with("@keyframes"),
                "{sheet}: {}: nested rules are too new",
                rule.head
            );
        }
    }
}

#[test]
fn properties_that_safari_knows_only_with_a_prefix_have_one() {
    for (sheet, css) in sheets() {
        for rule in rules(&css) {
            for property in ["user-select:", "backdrop-filter:", "text-size-adjust:"] {
                let is_prefixed = rule.body.contains(&format!("-webkit-{property}"));
                let is_used = rule.body.contains(property);
                assert_eq!(is_used, is_prefixed, "{sheet}: {}", rule.head);
            }
        }
    }
}

#[test]
fn every_property_that_is_used_is_defined() {
    let all: String = sheets().into_iter().map(|(_, css)| css).collect();
    for used in all.split("var(").skip(1) {
        let name = used.split([',', ')']).next().unwrap_or_default();
        assert!(all.contains(&format!("{name}: ")), "{name}");
    }
}

/// The comments in etcd's test scripts contain ASCII tables.
#[test]
fn the_script_editor_keeps_columns_aligned() {
    let all: String = sheets().into_iter().map(|(_, css)| css).collect();
    let mut editor = rules(&all);
    editor.retain(|rule| rule.head.ends_with(".script-text"));
    for needed in ["var(--mono)", "white-space: pre;"] {
        assert!(editor.iter().any(|it| it.body.contains(needed)), "{needed}");
    }
}

#[test]
fn foreign_selectors_are_recognized() {
    for ours in [".raftglass .card", ":where(.raftglass) :where(ul, ol)", ".raftglass-page body"] {
        assert!(is_ours(ours), "{ours}");
    }
    for foreign in ["body", ".card", ":where(.raftglass, .card) ul", "html .raftglass", "*"] {
        assert!(!is_ours(foreign), "{foreign}");
    }
}
