//! Checks the WCAG 2.2 contrast ratio of every pair of design-token colours that the app combines.
use std::collections::BTreeMap;

const TOKENS: &str = include_str!("../../../static/tokens.css");

/// Pairs of text and background colours. They need a ratio of 4.5, or 7 in the projector theme.
const TEXT: [(&str, &str); 37] = [
    ("ink", "bg"),
    ("ink", "card"),
    ("ink", "soft"),
    ("ink", "lit"),
    ("ink", "bad-soft"),
    ("ink-2", "bg"),
    ("ink-2", "card"),
    ("ink-2", "soft"),
    ("ink", "tint"),
    ("ink-2", "tint"),
    ("ink-3", "tint"),
    ("committed-ink", "tint"),
    ("applied", "tint"),
    ("bad-ink", "tint"),
    ("ink", "shade"),
    ("ink-2", "shade"),
    ("ink-3", "shade"),
    ("committed-ink", "shade"),
    ("applied", "shade"),
    ("bad-ink", "shade"),
    ("ink", "strip"),
    ("ink-2", "strip"),
    ("ink-3", "strip"),
    ("bad-ink", "strip"),
    ("on-ink", "bad"),
    ("ink-3", "bg"),
    ("ink-3", "card"),
    ("on-ink", "ink"),
    ("on-ink", "ink-2"),
    ("committed-ink", "bg"),
    ("committed-ink", "card"),
    ("applied", "card"),
    ("bad-ink", "bg"),
    ("bad-ink", "card"),
    ("bad-ink", "bad-soft"),
    ("no-term", "card"),
    ("on-term", "no-term"),
];

/// Pairs of graphic and background colours. They need a ratio of 3.
const GRAPHICS: [(&str, &str); 12] = [
    ("line-2", "card"),
    ("line-2", "bg"),
    ("line-2", "soft"),
    ("ink", "bg"),
    ("committed", "card"),
    ("applied", "bg"),
    ("bad", "card"),
    ("bad", "strip"),
    ("committed", "tint"),
    ("committed", "shade"),
    ("bad", "bg"),
    ("lit-line", "card"),
];

/// The RGB components, from 0 to 1, of each colour token.
type Theme = BTreeMap<String, [f64; 3]>;

/// Returns the name, the colours and the required text contrast of each theme. The projector theme
/// overrides the light one.
fn themes() -> [(&'static str, Theme, f64); 3] {
    let split =
        TOKENS.rfind("[data-theme=\"projector\"]").expect("the projector theme is in the file");
    let (shared, projector) = TOKENS.split_at(split);
    let (light, dark) = (declarations(shared, 0), declarations(shared, 1));
    let mut projector_colours = light.clone();
    projector_colours.extend(declarations(projector, 0));
    [("light", light, 4.5), ("dark", dark, 4.5), ("projector", projector_colours, 7.0)]
}

/// Parses the colour tokens in `css`. For a value like `var(--light, a) var(--dark, b)`, `which` is
/// 0 to select `a` and 1 to select `b`.
fn declarations(css: &str, which: usize) -> Theme {
    css.lines()
        .filter_map(|line| {
            let (name, value) = line.trim().strip_prefix("--")?.split_once(": ")?;
            let value = value.strip_suffix(';')?;
            let colour = match value.strip_prefix("var(--light, ") {
                Some(pair) => pair.trim_end_matches(')').split(") var(--dark, ").nth(which)?,
                None => value,
            };
            Some((name.to_owned(), rgb(colour)?))
        })
        .collect()
}

fn rgb(hex: &str) -> Option<[f64; 3]> {
    let digits = hex.strip_prefix('#').filter(|digits| digits.len() == 6)?;
    let part = |at: usize| {
        u8::from_str_radix(&digits[at..at + 2], 16).ok().map(|value| f64::from(value) / 255.0)
    };
    Some([part(0)?, part(2)?, part(4)?])
}

/// Returns the relative luminance as WCAG defines it.
fn luminance(colour: [f64; 3]) -> f64 {
    let linear = |c: f64| {
        if c <= 0.040_45 { c / 12.92 } else { ((c + 0.055) / 1.055).powf(2.4) }
    };
    0.2126 * linear(colour[0]) + 0.7152 * linear(colour[1]) + 0.0722 * linear(colour[2])
}

/// Returns the contrast ratio between two colour tokens.
fn contrast(theme: &Theme, a: &str, b: &str) -> f64 {
    let luminance_of = |name: &str| match theme.get(name) {
        Some(colour) => luminance(*colour),
        None => panic!("--{name} is not a colour"),
    };
    let (a, b) = (luminance_of(a), luminance_of(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

/// Asserts that the tokens `a` and `b` have a contrast of at least `needed` in the theme `name`.
fn assert_contrast(needed: f64, name: &str, theme: &Theme, a: &str, b: &str) {
    let found = contrast(theme, a, b);
    assert!(found >= needed, "{name}: --{a} on --{b} has {found:.2}, {needed} is needed");
}

#[test]
fn text_is_legible_in_every_theme() {
    for (name, theme, needed) in themes() {
        for (text, background) in TEXT {
            assert_contrast(needed, name, &theme, text, background);
        }
    }
}

#[test]
fn graphics_are_visible_in_every_theme() {
    for (name, theme, _) in themes() {
        for (graphic, background) in GRAPHICS {
            assert_contrast(3.0, name, &theme, graphic, background);
        }
    }
}

#[test]
fn every_term_colour_is_legible_and_visible() {
    for (name, theme, needed) in themes() {
        for term in 1..=8 {
            let token = |part: &str| format!("term-{term}{part}");
            assert_contrast(needed, name, &theme, &token(""), &token("-fill"));
            assert_contrast(needed, name, &theme, &token(""), "card");
            assert_contrast(needed, name, &theme, "ink", &token("-fill"));
            assert_contrast(needed, name, &theme, "on-term", &token("-solid"));
            assert_contrast(3.0, name, &theme, &token("-line"), &token("-fill"));
            assert_contrast(3.0, name, &theme, &token("-line"), "card");
        }
    }
}

#[test]
fn black_on_white_has_a_contrast_of_21() {
    let theme = Theme::from([("black".to_owned(), [0.0; 3]), ("white".to_owned(), [1.0; 3])]);
    assert!((contrast(&theme, "black", "white") - 21.0).abs() < 1e-9);
}
