//! The colours of the app and its drawings.
//!
//! The interface itself is neutral, so that colour has a meaning: a hue identifies a term, green
//! means committed or applied, red means a rejection or a violation, and amber means changed in
//! this step. A test in the web crate checks the contrast of every pair.

/// The colours of a picture.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Theme {
    Light,
    Dark,
    /// Stronger colours, which stay visible on a washed-out projector.
    Projector,
}

impl Theme {
    /// Returns the value of a colour, such as `#17181c` for `ink`.
    pub fn colour(self, name: &str) -> Option<&'static str> {
        COLOURS.iter().find(|(known, _)| *known == name).map(|(_, values)| values[self as usize])
    }
}

/// The name of each colour, and its value in each [`Theme`].
#[rustfmt::skip]
pub(super) static COLOURS: &[(&str, [&str; 3])] = &[
    // Backgrounds of the page, of cards, and of hovered and selected items; then dividers and
    // control borders.
    ("bg", ["#f7f7f5", "#131210", "#ffffff"]),
    ("card", ["#ffffff", "#1c1b18", "#ffffff"]),
    ("soft", ["#efeeea", "#2a2824", "#eeeeea"]),
    ("line", ["#e1e0da", "#37342f", "#b5b4ad"]),
    ("line-2", ["#85837b", "#7f7b71", "#5c5b55"]),

    // Primary, secondary and tertiary text, and text on a primary button.
    ("ink", ["#17181c", "#f2f0ea", "#0c0d10"]),
    ("ink-2", ["#4a4d56", "#c2bdb2", "#2c2f36"]),
    ("ink-3", ["#62656e", "#a6a196", "#3b3e46"]),
    ("on-ink", ["#ffffff", "#131210", "#ffffff"]),

    // The committed and applied prefixes of a log.
    ("committed", ["#259f56", "#4dbf74", "#14803f"]),
    ("committed-ink", ["#0d6b36", "#8fe0aa", "#054a22"]),
    ("applied", ["#02572f", "#b4efc4", "#003d1f"]),

    // Rejections and violations.
    ("bad", ["#c51e21", "#f66d67", "#b00b12"]),
    ("bad-ink", ["#a50e15", "#fda19a", "#83060c"]),
    ("bad-soft", ["#ffedeb", "#47211e", "#ffe6e3"]),

    // Highlights for changes in this step.
    ("lit", ["#ffec5c", "#545110", "#ffe62e"]),
    ("lit-line", ["#4a4a2e", "#f4f0a0", "#33331a"]),

    // The lanes that a step is about, those of nodes that are down or cut off, and the strip of a
    // Progress.
    ("tint", ["#fffbe6", "#2b2914", "#fff8cc"]),
    ("shade", ["#f3f2ee", "#0e0d0c", "#e9e8e3"]),
    ("strip", ["#e9ebef", "#30323a", "#dde0e6"]),

    // Each term has colours for text, outlines, solid shapes (under `on-term` text) and cell fills.
    // They repeat after eight terms, so the printed number identifies the term.
    ("on-term", ["#ffffff", "#131210", "#ffffff"]),
    ("no-term", ["#4a4d56", "#c2bdb2", "#2c2f36"]),
    ("term-1", ["#1751ae", "#adccfe", "#002a6b"]),
    ("term-1-line", ["#3e7ade", "#729fe9", "#1559c4"]),
    ("term-1-solid", ["#2d69cb", "#98bffe", "#01409d"]),
    ("term-1-fill", ["#e9f1ff", "#1c2b44", "#cfe0ff"]),
    ("term-2", ["#7f4701", "#fabc86", "#4a2600"]),
    ("term-2-line", ["#b56703", "#d38c49", "#8c4f02"]),
    ("term-2-solid", ["#9e5a00", "#f1ad71", "#6a3a00"]),
    ("term-2-fill", ["#feede0", "#3d250f", "#ffd9b8"]),
    ("term-3", ["#68389f", "#d6bcfe", "#3d0f69"]),
    ("term-3-line", ["#9060cd", "#ac8cdc", "#753db3"]),
    ("term-3-solid", ["#804fbb", "#cbadf9", "#5a2391"]),
    ("term-3-fill", ["#f4edff", "#302540", "#e4d6ff"]),
    ("term-4", ["#066364", "#73dfe0", "#003536"]),
    ("term-4-line", ["#0a8f90", "#0bb5b6", "#066e70"]),
    ("term-4-solid", ["#017d7e", "#56d4d5", "#005354"]),
    ("term-4-fill", ["#dbf8f7", "#023333", "#bdeeee"]),
    ("term-5", ["#922263", "#fdb0d4", "#58003a"]),
    ("term-5-line", ["#c14c8b", "#d67ea9", "#a4216e"]),
    ("term-5-solid", ["#af3a7a", "#f4a0c8", "#820154"]),
    ("term-5-fill", ["#feebf3", "#3e202f", "#ffd0e4"]),
    ("term-6", ["#615803", "#d7cd7f", "#352f00"]),
    ("term-6-line", ["#8c7f02", "#ada13d", "#6c6202"]),
    ("term-6-solid", ["#7a6f03", "#ccc069", "#514903"]),
    ("term-6-fill", ["#f5f2d6", "#312c00", "#ebe4a3"]),
    ("term-7", ["#4a586a", "#c1ccd9", "#232f3f"]),
    ("term-7-line", ["#6f7f93", "#94a0af", "#516277"]),
    ("term-7-solid", ["#5f6f82", "#b4bfce", "#3a495c"]),
    ("term-7-fill", ["#ecf1f8", "#262c34", "#d8e0ea"]),
    ("term-8", ["#025f81", "#87d6ff", "#003347"]),
    ("term-8-line", ["#0788b7", "#3fabdc", "#00698f"]),
    ("term-8-solid", ["#0177a1", "#6dcaf8", "#044e6b"]),
    ("term-8-fill", ["#e2f4fe", "#0b2f40", "#c2e8fa"]),
];
