//! The supported languages and their punctuation.

/// A language in which the etcd tools can report.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Language {
    /// English, the `en` field of a [`Localized`](crate::Localized).
    English,
    /// Simplified Chinese, the `zh` field of a [`Localized`](crate::Localized).
    Chinese,
}

impl Language {
    /// Every language, English first.
    pub const ALL: [Self; 2] = [Self::English, Self::Chinese];

    /// Returns the text that separates two sentences.
    pub const fn sentence_separator(self) -> &'static str {
        match self {
            Self::English => " ",
            Self::Chinese => "",
        }
    }

    /// Returns the text that separates two items of a list.
    pub const fn list_separator(self) -> &'static str {
        match self {
            Self::English => ", ",
            Self::Chinese => "、",
        }
    }
}
