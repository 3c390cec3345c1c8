//! The style sheet that each poster embeds, because a poster is a standalone file.
use super::{CLASS, HUES};

/// The design tokens of the web app, from which the colours are copied.
const TOKENS: &str = include_str!("../../../../static/tokens.css");

const STYLE: &str = r#".raftglass-poster {
  font: 13px Inter, system-ui, "Noto Sans", sans-serif; fill: var(--ink); text-anchor: middle;
}
.raftglass-poster .paper { fill: var(--bg); }
.raftglass-poster .lane { fill: var(--card); }
.raftglass-poster .place { fill: none; }
.raftglass-poster .disc, .raftglass-poster .inner { fill: var(--card); stroke: var(--hue); stroke-width: 2; }
.raftglass-poster .name { font-weight: 700; }
.raftglass-poster .leader .disc { fill: var(--solid); }
.raftglass-poster .leader .name { fill: var(--on-term); }
.raftglass-poster .down .disc { fill: none; stroke: var(--line-2); stroke-dasharray: 4 4; }
.raftglass-poster .cell rect { fill: var(--fill); stroke: var(--hue); stroke-width: 1.5; }
.raftglass-poster .loose rect { stroke-dasharray: 4 2.6; }
.raftglass-poster .digit { font-size: 10px; fill: var(--ink-hue); text-anchor: start; }
.raftglass-poster .copy { font-size: 11px; font-weight: 650; fill: var(--solid); }
.raftglass-poster .copy text { fill: var(--on-term); }
.raftglass-poster .index { font-size: 11px; fill: var(--ink-2); }
.raftglass-poster .committed { stroke: var(--committed); stroke-width: 4; fill: none; }
"#;

/// Builds the style sheet: the colours of both themes, the term classes `t0` to `t8`, and
/// [`STYLE`].
pub(super) fn sheet() -> String {
    let colours: String = TOKENS
        .lines()
        .map(str::trim)
        .filter(|line| line.contains(": var(--light, #"))
        .collect();
    let mut sheet = format!(
        ".{CLASS} {{ --light: initial; --dark: ; {colours} }}\n@media (prefers-color-scheme: dark) {{ .{CLASS} {{ --light: ; --dark: initial; }} }}\n.{CLASS} .t0 {{ --hue: var(--no-term); --ink-hue: var(--ink-2); --solid: var(--no-term); --fill: var(--card); }}\n"
    );
    for hue in 1..=HUES {
        sheet.push_str(&format!(
            ".{CLASS} .t{hue} {{ --hue: var(--term-{hue}-line); --ink-hue: var(--term-{hue}); --solid: var(--term-{hue}-solid); --fill: var(--term-{hue}-fill); }}\n"
        ));
    }
    sheet + STYLE
}

#[cfg(test)]
mod tests {
    #[test]
    fn every_variable_in_the_style_sheet_is_defined() {
        let sheet = super::sheet();
        for name in sheet.split("var(").skip(1) {
            let name = name
                .split([',', ')'])
                .next()
                .expect("the variable should have a name");
            assert!(sheet.contains(&format!("{name}: ")), "{name}");
        }
    }
}
