//! The `--language` option of the commands that print in English or Chinese.
use clap::ValueEnum;
use puzzle::report::Language;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum LanguageOption {
    /// English.
    En,
    /// Chinese.
    Zh,
}

impl From<LanguageOption> for Language {
    fn from(option: LanguageOption) -> Self {
        match option {
            LanguageOption::En => Self::English,
            LanguageOption::Zh => Self::Chinese,
        }
    }
}
