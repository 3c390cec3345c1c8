//! The size of a text. The diagram places its words before the browser can measure them.
//!
//! It is separate from the diagram, so that the browser tests can compare
//! these sizes with real glyphs without compiling the simulator.
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

/// The advance of each printable ASCII character of `static/fonts/inter.woff2` at the weights 470
/// and 620, in hundredths of the font size and rounded up. The file has no kerning.
#[rustfmt::skip]
const ADVANCES: [[u8; 95]; 2] = [
    [
        28, 30, 49, 64, 65, 99, 66, 31, 37, 37, 52, 67, 30, 47, 30, 37, 65, 42, 62,
        63, 66, 61, 63, 57, 63, 63, 30, 32, 67, 67, 67, 53, 98, 71, 66, 74, 73, 61,
        59, 75, 75, 28, 58, 69, 57, 92, 76, 77, 65, 77, 65, 65, 66, 75, 71, 100, 70,
        70, 64, 37, 37, 37, 48, 47, 34, 57, 62, 58, 62, 59, 38, 62, 60, 25, 25, 56,
        25, 89, 60, 61, 62, 62, 39, 54, 34, 60, 58, 83, 56, 58, 56, 44, 35, 44, 67,
    ],
    [
        25, 33, 53, 65, 66, 101, 67, 33, 38, 38, 55, 68, 33, 47, 33, 39, 67, 43, 63,
        64, 67, 62, 65, 58, 65, 65, 33, 34, 68, 68, 68, 55, 101, 74, 66, 74, 73, 61,
        59, 75, 75, 28, 59, 71, 57, 93, 76, 77, 65, 78, 66, 66, 67, 74, 74, 103, 73,
        72, 66, 38, 39, 38, 49, 48, 36, 58, 63, 59, 63, 60, 40, 63, 62, 27, 27, 58,
        27, 91, 62, 61, 63, 63, 40, 56, 36, 62, 59, 85, 58, 60, 57, 46, 37, 46, 68,
    ],
];

/// The width of the widest digit in a 12 px text.
pub const DIGIT_WIDTH: i32 = 8;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Font {
    /// In pixels.
    pub size: i32,
    pub is_bold: bool,
}

impl Font {
    pub const PLAIN: Font = Font { size: 12, is_bold: false };
    pub const BOLD: Font = Font { size: 12, is_bold: true };
    /// The role of a node, and its name in a large disc.
    pub const TITLE: Font = Font { size: 13, is_bold: true };
    /// A short command, and the term in a small cell.
    pub const CELL: Font = Font { size: 14, is_bold: true };

    /// Returns the width of a text, rounded up.
    pub fn width(self, text: &str) -> i32 {
        let hundredths: i32 = text.chars().map(|c| self.advance(c)).sum();
        (hundredths * self.size + 99) / 100
    }

    /// Returns the height of the glyphs above the baseline, including Chinese ones.
    pub fn ascent(self) -> i32 {
        self.size - 2
    }

    pub fn descent(self) -> i32 {
        3
    }

    /// Returns how far the baseline is below the centre of a capital letter.
    pub fn baseline_drop(self) -> i32 {
        (self.size + 1) / 3
    }

    fn advance(self, c: char) -> i32 {
        match c {
            ' '..='~' => ADVANCES[usize::from(self.is_bold)][c as usize - ' ' as usize].into(),
            '·' | '’' => 33,
            '–' => 50,
            '−' => 65,
            // Any other character comes from a font of the system, in which an emoji is the widest.
            '\u{2600}'..='\u{27bf}' | '\u{1f000}'..='\u{1ffff}' => 130,
            _ => 100,
        }
    }

    /// Breaks a text into lines of at most `width`, after a space, a Chinese comma or an equals
    /// sign. A longer word stays whole.
    pub fn wrap(self, text: &str, width: i32) -> Vec<String> {
        let mut lines: Vec<String> = Vec::new();
        for word in text.split_inclusive([' ', '，', '=']) {
            match lines.last_mut() {
                Some(line) if self.width(format!("{line}{word}").trim_end()) <= width => {
                    line.push_str(word);
                }
                _ => lines.push(word.to_owned()),
            }
        }
        lines.iter().map(|line| line.trim_end().to_owned()).collect()
    }
}
