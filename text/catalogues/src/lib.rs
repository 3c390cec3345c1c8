//! The texts of the logs page and the puzzle page, which their commands share.
//!
//! Each page has a catalogue in `locales/`, in the syntax of [`bilingual::template`]. A text is a
//! constant with the path of its key: `page.title` in `logs.en.json` is [`logs::page::TITLE`].
//!
//! The texts about etcd enclose member names in `**`, and commands in backticks.
#![allow(missing_docs, reason = "a constant's text is in its catalogue")]
#![forbid(unsafe_code)]

pub mod procedure;

include!(concat!(env!("OUT_DIR"), "/texts.rs"));

#[cfg(test)]
mod tests {
    use bilingual::template::placeholders;

    #[test]
    fn both_languages_of_a_text_are_valid_and_insert_the_same_values() {
        for (key, text) in super::ALL {
            assert!(placeholders(text.en).is_some(), "{key}");
            assert_eq!(placeholders(text.en), placeholders(text.zh), "{key}");
        }
    }
}
