//! The text of a poster: its two languages and its width.

use bilingual::html::xml_text;

/// The size of all text apart from short commands and the terms in small cells.
pub(super) const FONT_SIZE: u64 = 12;

/// A text in both languages. A poster has both, and its style sheet shows one of them.
pub(super) struct Words {
    en: String,
    zh: String,
}

impl Words {
    pub(super) fn new(en: impl Into<String>, zh: impl Into<String>) -> Self {
        Words { en: en.into(), zh: zh.into() }
    }

    /// Returns a text that is not translated, such as a name from etcd or the paper.
    pub(super) fn untranslated(text: String) -> Self {
        Words::new(text.clone(), text)
    }

    pub(super) fn width(&self) -> u64 {
        width(&self.en, FONT_SIZE).max(width(&self.zh, FONT_SIZE))
    }

    pub(super) fn draw(&self, svg: &mut String, class: &str, x: u64, y: u64) {
        let versions: &[_] = if self.en == self.zh {
            &[("", &self.en)]
        } else {
            &[(" en", &self.en), (" zh", &self.zh)]
        };
        for (language, text) in versions {
            let text = xml_text(text);
            push!(svg, r#"<text class="{class}{language}" x="{x}" y="{y}">{text}</text>"#);
        }
    }
}

/// Estimates the width of a text from above. The reader's system chooses the font, so these are the
/// rounded widths of DejaVu Sans, which is the widest in the style sheet.
pub(super) fn width(text: &str, font_size: u64) -> u64 {
    let percent_of_size = |letter| match letter {
        ' ' | '.' | ',' | ':' | '-' | 'f' | 'i' | 'j' | 'l' | 'r' | 't' | 'I' => 40,
        'm' | 'w' | 'M' | 'W' | '@' | '%' => 100,
        'a'..='z' | '0'..='9' | '–' => 64,
        '!'..='~' | '→' => 84,
        _ => 125,
    };
    (text.chars().map(percent_of_size).sum::<u64>() * font_size).div_ceil(100)
}
