//! The global `--language` option.
use bilingual::Language;
use clap::ValueEnum;
use narration::i18n::Locale;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
pub(crate) enum LanguageOption {
    En,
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

impl From<LanguageOption> for Locale {
    fn from(option: LanguageOption) -> Self {
        match option {
            LanguageOption::En => Self::EN,
            LanguageOption::Zh => Self::ZH,
        }
    }
}
