//! The Markdown that a card does not show as CommonMark does.
//!
//! The parser only records the kind and the line. The messages are used by `check` alone, so they
//! are not part of the web app.

/// A construct that a card shows in a simpler form.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::lesson) enum Unsupported {
    Block,
    IndentedCode,
    UnclosedFence,
    TextAfterFence,
    NestedBlock,
    ListStart,
    LinkDefinition,
    LinkTitle,
    LinkTarget,
    Image,
    Html,
    Entity,
    NestedSpan,
    EmphasisAtPunctuation,
    MarkupInHeading,
}

/// An unsupported construct and its 1-based line.
pub(in crate::lesson) type Finding = (usize, Unsupported);

impl Unsupported {
    /// Returns whether `check` fails, because the reader of the card would miss content.
    pub(in crate::lesson) fn is_error(self) -> bool {
        matches!(self, Self::LinkTarget | Self::Image)
    }

    /// Returns what the card shows, and what to write instead.
    pub(in crate::lesson) fn message(self) -> &'static str {
        match self {
            Self::Block => {
                "a quote, table, rule or other heading is shown as text: use a paragraph, a list \
                 or a code block"
            }
            Self::IndentedCode => {
                "indentation does not make a code block: remove it, and put code between ``` lines"
            }
            Self::UnclosedFence => "the code block is not closed: repeat its opening fence",
            Self::TextAfterFence => {
                "this fence closes the code block: remove the text after it, or use longer fences \
                 around the block"
            }
            Self::NestedBlock => {
                "a list item can contain only one paragraph, so this line is not nested in it"
            }
            Self::ListStart => "a numbered list is always shown starting at 1",
            Self::LinkDefinition => "a link definition is shown as text: write `[text](URL)`",
            Self::LinkTitle => "the title of a link is not shown",
            Self::LinkTarget => "a link must be an http or https URL, or a relative URL",
            Self::Image => "images are not supported",
            Self::Html => "HTML is shown as text: write `\\<` or use a code span if you mean that",
            Self::Entity => "an unknown entity is shown as text: type the character itself",
            Self::NestedSpan => "only one of the nested styles is shown: put them side by side",
            Self::EmphasisAtPunctuation => {
                "CommonMark ignores a `*` between a letter and punctuation: add a space, or move \
                 the punctuation out of the emphasis"
            }
            Self::MarkupInHeading => "a heading is shown as typed: remove its Markdown",
        }
    }
}
