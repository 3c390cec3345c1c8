//! The style sheet that each poster embeds, because a poster is a standalone file.
//!
//! It has plain colours, because SVG renderers other than browsers do not support CSS variables.
use super::{CLASS, HUES};
use std::collections::BTreeSet;

/// The design tokens of the web app, from which the colours are copied.
const TOKENS: &str = include_str!("../../../../static/tokens.css");

/// The rules that are the same in both themes, as selectors and declarations. CairoSVG ignores the
/// `font` shorthand.
const SHAPES: [(&str, &str); 23] = [
    (
        "text",
        r#"font-family:Inter,system-ui,"Noto Sans","DejaVu Sans",sans-serif;font-size:12px;text-anchor:middle"#,
    ),
    ("path", "fill:none;stroke-width:1.4"),
    (".zh", "display:none"),
    (".heading", "text-anchor:end"),
    (".note", "text-anchor:start"),
    (".value", "text-anchor:start"),
    (".role", "text-anchor:start;font-weight:700"),
    (".name", "font-weight:700"),
    (".digit", "font-weight:700"),
    (".term", "font-size:14px;font-weight:700"),
    (".large", "font-size:14px;font-weight:500"),
    (".disc", "stroke-width:2"),
    (".down .disc", "stroke-dasharray:4 3"),
    (".cell rect", "stroke-width:1.3"),
    (".unstable rect", "stroke-dasharray:4 2.5"),
    (".cell .tab", "stroke-width:0"),
    (".stripe", "stroke-width:2.5;stroke-opacity:.3"),
    (".fold", "stroke-width:4;stroke-linecap:round"),
    (".bar", "stroke-width:4;stroke-linecap:round"),
    (".rule", "stroke-width:1"),
    (".ahead", "stroke-dasharray:2 3"),
    (".marker", "stroke-linejoin:round"),
    (".machine rect", "fill:none"),
];

/// The rules with colours, in which `$name` is a design token. They follow the rules for terms,
/// which `.down .disc` overrides.
const COLOURS: [(&str, &str); 24] = [
    ("text", "fill:$ink-2"),
    ("path", "stroke:$ink"),
    (".paper", "fill:$card"),
    (".rule", "stroke:$line"),
    (".disc", "fill:$card"),
    (".down .disc", "stroke:$ink-2"),
    (".name", "fill:$ink"),
    (".leader .name", "fill:$on-term"),
    (".role", "fill:$ink"),
    (".value", "fill:$ink"),
    (".key", "stroke:$ink-2"),
    (".digit", "fill:$on-term"),
    (".command", "fill:$ink"),
    (".fold", "stroke:$ink-3"),
    (".snapshot", "fill:$soft;stroke:$line-2"),
    (".committed", "stroke:$committed"),
    (".of-committed", "fill:$committed-ink"),
    (".applied", "stroke:$applied"),
    (".of-applied", "fill:$applied"),
    (".machine rect", "stroke:$applied"),
    (".marker.request", "fill:$ink"),
    (".marker.response", "fill:$card"),
    (".marker.rejection", "fill:$bad;stroke:$bad"),
    (".flight.rejection path", "stroke:$bad"),
];

#[derive(Clone, Copy)]
enum Theme {
    Light,
    Dark,
}

/// Builds the style sheet for the elements in `body`. Renderers that ignore media queries and
/// `:target` use the light theme and English.
pub(super) fn sheet(body: &str) -> String {
    let owned = |(selector, style): (&str, &str)| (selector.to_owned(), style.to_owned());
    let shapes = used_rules(SHAPES.map(owned), body);
    let colours = used_rules((0..=HUES).flat_map(term_rules).chain(COLOURS.map(owned)), body);
    let shapes = css(&shapes, Theme::Light);
    let [light, dark] = [Theme::Light, Theme::Dark].map(|theme| css(&colours, theme));
    // The ID of the root element is `zh`, so the fragment `#zh` makes it the target.
    let chinese =
        format!(".{CLASS}:target .en{{display:none}}.{CLASS}:target .zh{{display:inline}}");
    format!("{shapes}{chinese}\n{light}\n@media (prefers-color-scheme:dark){{{dark}}}")
}

/// A selector and its declarations.
type Rule = (String, String);

/// Leaves out the rules with a class that `body` lacks, to keep the poster small.
fn used_rules(rules: impl IntoIterator<Item = Rule>, body: &str) -> Vec<Rule> {
    let lists = body.split(r#" class=""#).skip(1).filter_map(|rest| rest.split('"').next());
    let used = BTreeSet::from_iter(lists.flat_map(|list| list.split(' ')));
    let is_used = |(selector, _): &Rule| {
        let mut classes = selector.split(' ').flat_map(|element| element.split('.').skip(1));
        classes.all(|class| used.contains(class))
    };
    rules.into_iter().filter(is_used).collect()
}

/// Writes rules with the colours of a theme.
fn css(rules: &[Rule], theme: Theme) -> String {
    let mut css = String::new();
    for (selector, style) in rules {
        let declarations = style.split(';').map(|declaration| {
            declaration.split_once('$').map_or_else(
                || declaration.to_owned(),
                |(property, token)| format!("{property}{}", colour(token, theme)),
            )
        });
        let declarations = Vec::from_iter(declarations).join(";");
        push!(&mut css, ".{CLASS} {selector}{{{declarations}}}");
    }
    css
}

/// Returns the rules of the class `t0` for "no term", or of one of `t1` to `t8`.
fn term_rules(hue: u64) -> [Rule; 6] {
    let [ink, line, solid, fill] = match hue {
        0 => ["$ink-2", "$no-term", "$no-term", "$card"].map(str::to_owned),
        _ => ["", "-line", "-solid", "-fill"].map(|shade| format!("$term-{hue}{shade}")),
    };
    [
        (" .disc", format!("stroke:{solid}")),
        (".leader .disc", format!("fill:{solid}")),
        (".cell rect", format!("fill:{fill};stroke:{line}")),
        (".cell .tab", format!("fill:{solid}")),
        (" .term", format!("fill:{ink}")),
        (".stripe", format!("stroke:{line}")),
    ]
    .map(|(selector, style)| (format!(".t{hue}{selector}"), style))
}

/// Returns the value of a token from a line such as `--bg: var(--light, #fff) var(--dark, #000);`.
fn colour(token: &str, theme: Theme) -> &'static str {
    let marker = match theme {
        Theme::Light => "var(--light, ",
        Theme::Dark => "var(--dark, ",
    };
    let value = TOKENS
        .split_once(&format!("--{token}: "))
        .and_then(|(_, rest)| rest.lines().next()?.split_once(marker)?.1.split_once(')'));
    value.expect("tokens.css should define both themes").0
}

#[cfg(test)]
mod tests {
    use super::{HUES, sheet};

    #[test]
    fn every_term_has_plain_colours_in_both_themes() {
        let body = String::from_iter((0..=HUES).map(|hue| format!(r#"<g class="cell t{hue}">"#)));
        let sheet = sheet(&body);
        assert!(!sheet.contains("var(") && !sheet.contains('$'), "{sheet}");
        let (light, dark) = sheet.split_once("@media").expect("there is a dark theme");
        let rule = ".t8.cell rect{fill:#";
        let [light, dark] = [light, dark].map(|rules| &rules.split_once(rule).expect(rule).1[..6]);
        assert!(light > dark, "{light} should be lighter than {dark}");
    }

    #[test]
    fn unused_terms_have_no_rules() {
        let sheet = sheet(r#"<g class="leader t2"><circle class="disc"/></g>"#);
        assert!(sheet.contains(".t2.leader") && !sheet.contains(".t1"));
    }
}
