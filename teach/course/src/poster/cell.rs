//! Draws one entry of a log.

use super::text::{self, FONT_SIZE};
use super::{HUES, term_class};
use bilingual::html::xml_text;
use cluster::view::EntryView;
use raft_core::Term;

/// The width that the text in a full cell can take.
const TEXT_WIDTH: u64 = 48;

/// The font size of a command that is short enough for it.
const LARGE_FONT_SIZE: u64 = 15;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum CellSize {
    /// The term in a corner tab, and the command.
    Full,
    /// Only the term.
    Small,
}

impl CellSize {
    pub(super) fn width(self) -> u64 {
        match self {
            CellSize::Full => 52,
            CellSize::Small => 24,
        }
    }

    pub(super) fn height(self) -> u64 {
        match self {
            CellSize::Full => 48,
            CellSize::Small => 24,
        }
    }

    pub(super) fn has_commands(self) -> bool {
        self == CellSize::Full
    }
}

/// Draws an entry with its top left corner at `(x, y)`.
pub(super) fn draw(
    svg: &mut String,
    entry: &EntryView,
    size: CellSize,
    is_unstable: bool,
    (x, y): (u64, u64),
) {
    let class = if is_unstable { "cell unstable" } else { "cell" };
    let outline = format!(r#"width="{}" height="{}" rx="5""#, size.width(), size.height());
    let hue = term_class(entry.term);
    push!(svg, r#"<g class="{class} {hue}" transform="translate({x} {y})"><rect {outline}/>"#);
    if is_unstable {
        push!(svg, r#"<rect style="{}" {outline}/>"#, hatch_style(entry.term));
    }
    match size {
        CellSize::Full => {
            draw_tab(svg, entry.term);
            draw_command(svg, entry);
        }
        CellSize::Small => push!(svg, r#"<text class="term" x="12" y="17">{}</text>"#, entry.term),
    }
    svg.push_str("</g>");
}

/// Draws the term in the corner of a full cell, unless it has too many digits even for that.
fn draw_tab(svg: &mut String, term: Term) {
    // The digits are bold.
    let width = text::width(&term.to_string(), FONT_SIZE + 1) + 7;
    if width <= CellSize::Full.width() {
        push!(svg, r#"<rect class="tab" width="{width}" height="16" rx="5"/>"#);
        push!(svg, r#"<text class="digit" x="{}" y="12">{term}</text>"#, width / 2);
    }
}

fn draw_command(svg: &mut String, entry: &EntryView) {
    let mut line = |class: &str, y: u64, text: &str| {
        push!(svg, r#"<text class="{class}" x="26" y="{y}">{}</text>"#, xml_text(text));
    };
    let command = entry.text.replace("->", "→");
    if entry.conf_change {
        line("command", 29, "conf");
        line("command", 42, "change");
    } else if command.is_empty() {
        line("caption", 36, "no-op");
    } else if text::width(&command, LARGE_FONT_SIZE) <= TEXT_WIDTH {
        line("command large", 36, &command);
    } else if fits(&command) {
        line("command", 36, &command);
    } else if let Some((first, second)) = in_two_lines(&command) {
        line("command", 29, first);
        line("command", 42, second);
    } else {
        line("caption", 36, kind(&command));
    }
}

fn fits(line: &str) -> bool {
    text::width(line, FONT_SIZE) <= TEXT_WIDTH
}

/// Breaks a command after its key. Returns `None` if a line is still too long.
fn in_two_lines(command: &str) -> Option<(&str, &str)> {
    let (first, second) = command.split_at(command.rfind([' ', '='])? + 1);
    let first = first.trim_end();
    (fits(first) && fits(second)).then_some((first, second))
}

/// Returns the word that stands for a command that is too long for its cell.
fn kind(command: &str) -> &str {
    match command.split_once(' ') {
        Some((kind @ ("cas" | "del"), _)) => kind,
        _ => "put",
    }
}

/// Returns the style of a shape that is hatched in the colour of a term.
pub(super) fn hatch_style(term: Term) -> String {
    format!("fill:url(#hatch-{})", term_class(term))
}

/// Returns the definitions of the patterns that `body` uses.
pub(super) fn hatch_patterns(body: &str) -> String {
    let mut patterns = String::new();
    for term in (0..=HUES).filter(|term| body.contains(&hatch_style(*term))) {
        let hue = term_class(term);
        push!(
            &mut patterns,
            r#"<defs><pattern id="hatch-{hue}" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)"><path class="stripe {hue}" d="M3 0V6"/></pattern></defs>"#
        );
    }
    patterns
}
