//! Notices: short messages from the app itself, for example why an input was rejected or which
//! option is invalid.

use crate::action::Action;
use crate::i18n::Key;

/// Maximum number of visible notices. The oldest one without an offer is removed first.
const MAX_SHOWN: usize = 2;

/// Maximum number of characters of user input that a notice quotes.
const MAX_EXCERPT_CHARS: usize = 40;

/// Returns the start of `text`, short enough to be quoted in a notice.
pub(crate) fn excerpt(text: &str) -> String {
    text.chars().take(MAX_EXCERPT_CHARS).collect()
}

/// The name and value of each placeholder in a text.
pub(crate) type Args = Vec<(&'static str, String)>;

/// What a notice reports. Every kind except `Info` also reaches the host page as an error event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum NoticeKind {
    /// Feedback that concerns only the user, such as a rejected input.
    Info,
    /// An option has an unknown name or an invalid value.
    InvalidOption,
    /// The files of a lesson contain an error.
    InvalidLesson,
    /// A built-in lesson does not exist or could not be fetched.
    MissingLesson,
    /// No lesson or script could be fetched from a URL.
    MissingSource,
    /// A link could not be decoded or played.
    InvalidLink,
    /// A link was made by another version of the simulator.
    LinkFromOtherEngine,
    /// A scenario failed with the chosen nodes, seed or probe strategy.
    StartFailed,
    UnknownScenario,
    /// A dropped or chosen file could not be opened.
    UnreadableFile,
    /// A translation, a scenario or another asset could not be fetched.
    AssetFetchFailed,
}

/// The content of a notice.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct NoticeText {
    pub kind: NoticeKind,
    /// The locale key of the text.
    pub key: Key,
    pub args: Args,
}

impl NoticeText {
    pub(crate) fn new(kind: NoticeKind, key: Key, args: Args) -> Self {
        NoticeText { kind, key, args }
    }

    /// Creates a text of the kind [`NoticeKind::Info`].
    pub(crate) fn info(key: Key, args: Args) -> Self {
        Self::new(NoticeKind::Info, key, args)
    }
}

/// A button on a notice.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Offer {
    /// The locale key of the button's label.
    pub label_key: Key,
    pub action: Action,
}

impl Offer {
    pub(crate) fn new(label_key: Key, action: impl Into<Action>) -> Self {
        let action = action.into();
        Offer { label_key, action }
    }
}

/// A visible notice. It stores a locale key and arguments instead of text, so that it follows
/// language changes.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Notice {
    /// Unique within one app instance, and increasing.
    pub id: u32,
    pub kind: NoticeKind,
    pub key: Key,
    pub args: Args,
    /// Additional texts that are shown in the same notice.
    pub extra_texts: Vec<NoticeText>,
    pub offer: Option<Offer>,
    /// Whether the notice survives the next [`Notices::expire`]. Offers and option errors do.
    survives_expiry: bool,
    /// How many times in a row the same notice was shown.
    pub count: u32,
}

/// The visible notices, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub(crate) struct Notices {
    list: Vec<Notice>,
    last_id: u32,
}

impl Notices {
    /// Returns the visible notices, oldest first.
    pub(crate) fn list(&self) -> &[Notice] {
        &self.list
    }

    /// Shows a notice. Always returns `true`, so that a reducer can return the result.
    pub(crate) fn show(&mut self, text: NoticeText) -> bool {
        self.push(text, None)
    }

    /// Shows an informational notice with a button, and removes earlier offers.
    pub(crate) fn show_offer(&mut self, key: Key, args: Args, offer: Offer) {
        self.remove_offers();
        self.push(NoticeText::info(key, args), Some(offer));
    }

    /// Shows several texts as one notice that survives the opening of a run. This is used for
    /// problems with the options.
    pub(crate) fn show_combined(&mut self, texts: Vec<NoticeText>) {
        let mut texts = texts.into_iter();
        if let Some(first) = texts.next() {
            self.push(first, None);
            if let Some(notice) = self.list.last_mut() {
                notice.extra_texts = texts.collect();
                notice.survives_expiry = true;
            }
        }
    }

    /// Removes the notices because the user has moved on. Offers and option errors stay until the
    /// next call.
    pub(crate) fn expire(&mut self) {
        self.list
            .retain_mut(|notice| std::mem::take(&mut notice.survives_expiry));
    }

    /// Removes the notice with this ID and returns whether it existed.
    pub(crate) fn dismiss(&mut self, id: u32) -> bool {
        let before = self.list.len();
        self.list.retain(|notice| notice.id != id);
        self.list.len() != before
    }

    /// Removes the newest notice and returns whether there was one.
    pub(crate) fn dismiss_last(&mut self) -> bool {
        self.list.pop().is_some()
    }

    /// Removes all notices with an offer, after one was accepted or when they no longer apply.
    pub(crate) fn remove_offers(&mut self) {
        self.list.retain(|notice| notice.offer.is_none());
    }

    /// Adds a notice, replacing any visible notice with the same key.
    fn push(&mut self, text: NoticeText, offer: Option<Offer>) -> bool {
        let NoticeText { kind, key, args } = text;
        let same = self.list.iter().position(|notice| notice.key == key);
        let count = match same.map(|at| self.list.remove(at)) {
            Some(notice) if notice.args == args => notice.count + 1,
            _ => 1,
        };
        self.last_id += 1;
        self.list.push(Notice {
            id: self.last_id,
            kind,
            key,
            args,
            extra_texts: Vec::new(),
            survives_expiry: offer.is_some(),
            offer,
            count,
        });
        if self.list.len() > MAX_SHOWN {
            let oldest = self.list.iter().position(|notice| notice.offer.is_none());
            self.list.remove(oldest.unwrap_or(0));
        }
        true
    }
}
