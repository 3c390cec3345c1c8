//! Draws the logs of a puzzle as a standalone SVG for print.
//!
//! The figure is black and white, and uses only presentation attributes, which every SVG renderer
//! supports. Each entry shows its term, so the shades of gray only help the eye.

use crate::{Node, Picture, Puzzle, Term};
use bilingual::{Language, html::xml_text};
use catalogues::puzzle::figure as templates;
use std::collections::BTreeSet;
use std::fmt::Write;

/// The size of an entry. All lengths are in pixels.
const CELL_WIDTH: usize = 40;
const CELL_HEIGHT: usize = 30;
const ROW_PITCH: usize = CELL_HEIGHT + 8;
const HEADER_HEIGHT: usize = 24;
const MARGIN: usize = 8;
const FONT_SIZE: usize = 16;
const SMALL_FONT_SIZE: usize = 12;

/// The distance from the top of a row down to the baseline of its text.
const BASELINE: usize = 21;

/// A generous estimate of the width of an ASCII character. Others count twice.
const CHAR_WIDTH: usize = 11;

/// The width of the column of labels, in characters, if all labels are shorter.
const MIN_LABEL_CHARS: usize = 4;

/// The gray of the highest term, which is light enough for black text after photocopying.
const DARKEST_GRAY: usize = 0xb8;
const WHITE: usize = 0xff;

/// Returns the logs as an SVG: one row per node, with the term in each entry and indexes on top.
pub fn svg(puzzle: &Puzzle, language: Language) -> String {
    picture_svg(&puzzle.clone().into(), language)
}

/// Works like [`svg`], and draws a question mark for each unknown log.
pub fn picture_svg(picture: &Picture, language: Language) -> String {
    let puzzle = picture.puzzle();
    let nodes = &puzzle.nodes;
    let terms = BTreeSet::from_iter(nodes.iter().flat_map(|node| node.log.iter().copied()));
    let widest = |width: fn(&Node) -> usize| nodes.iter().map(width).max().unwrap_or(0);
    let columns = widest(|node| node.log.len()).max(usize::from(!picture.is_complete()));
    let labels = widest(|node| text_width(&node.label)).max(MIN_LABEL_CHARS * CHAR_WIDTH);
    let digits = text_width(&puzzle.highest_term().to_string());
    let cell = CELL_WIDTH.max(digits + MARGIN);
    let (label_end, left) = (MARGIN + labels, 2 * MARGIN + labels);
    let right = left + columns * cell + MARGIN;
    let width = right + widest(|node| text_width(&stated(node)));
    let height = HEADER_HEIGHT + nodes.len() * ROW_PITCH;
    let mut svg = format!(
        r##"<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {width} {height}" width="{width}" height="{height}" role="img" font-family="Helvetica, Arial, 'DejaVu Sans', sans-serif" font-size="{FONT_SIZE}" text-anchor="middle" fill="#000000">
<title>{}</title>
<rect width="{width}" height="{height}" fill="#ffffff"/>
"##,
        xml_text(&description(picture))
    );
    let (y, index) = (HEADER_HEIGHT - MARGIN, templates::INDEX.get(language));
    let small = format!(r#"y="{y}" font-size="{SMALL_FONT_SIZE}""#);
    let _ = writeln!(svg, r#"<text x="{label_end}" {small} text-anchor="end">{index}</text>"#);
    for column in 0..columns {
        let x = left + column * cell + cell / 2;
        let _ = writeln!(svg, r#"<text x="{x}" {small}>{}</text>"#, column + 1);
    }
    for (row, node) in nodes.iter().enumerate() {
        let top = HEADER_HEIGHT + row * ROW_PITCH;
        let (y, label) = (top + BASELINE, xml_text(&node.label));
        let _ = writeln!(
            svg,
            r#"<text x="{label_end}" y="{y}" text-anchor="end" font-weight="bold">{label}</text>"#
        );
        for (column, &term) in node.log.iter().enumerate() {
            let x = left + column * cell;
            let _ = writeln!(
                svg,
                r##"<rect x="{x}" y="{top}" width="{cell}" height="{CELL_HEIGHT}" fill="{}" stroke="#000000"/><text x="{}" y="{y}">{term}</text>"##,
                shade(term, &terms),
                x + cell / 2
            );
        }
        if picture.is_unknown(row) {
            let _ = writeln!(svg, r#"<text x="{}" y="{y}">?</text>"#, left + cell / 2);
        }
        let stated = stated(node);
        if !stated.is_empty() {
            let _ =
                writeln!(svg, r#"<text x="{right}" y="{y}" text-anchor="start">{stated}</text>"#);
        }
    }
    svg + "</svg>\n"
}

/// Returns the fill of a term, from white for the first of `terms` to gray for the last.
fn shade(term: Term, terms: &BTreeSet<Term>) -> String {
    let steps = terms.len().saturating_sub(1).max(1);
    let gray = WHITE - (WHITE - DARKEST_GRAY) * terms.range(..term).count() / steps;
    format!("#{gray:02x}{gray:02x}{gray:02x}")
}

fn text_width(text: &str) -> usize {
    let width = |letter: char| if letter.is_ascii() { 1 } else { 2 };
    text.chars().map(width).sum::<usize>() * CHAR_WIDTH
}

/// Returns a node's current term and commit index, as far as the puzzle states them.
fn stated(node: &Node) -> String {
    let term = node.term.map(|term| format!("term={term}"));
    let commit = node.commit.map(|commit| format!("commit={commit}"));
    Vec::from_iter(term.into_iter().chain(commit)).join(" ")
}

/// Returns the logs as one line of text, for screen readers.
fn description(picture: &Picture) -> String {
    let row = |(position, node): (usize, &Node)| {
        let mut terms = Vec::from_iter(node.log.iter().map(Term::to_string));
        terms.extend(picture.is_unknown(position).then(|| "?".to_owned()));
        format!("{}: {}", node.label, terms.join(" "))
    };
    Vec::from_iter(picture.puzzle().nodes.iter().enumerate().map(row)).join(" / ")
}
