//! Notices: short messages from the app itself, for example why an input was rejected or which
//! option is invalid.

use crate::action::Action;
use crate::i18n::Key;

/// Maximum number of visible notices. The oldest one without a button is removed first.
const MAX_SHOWN: usize = 2;

/// Maximum number of characters of user input that a notice quotes.
pub(super) const MAX_EXCERPT_CHARS: usize = 40;

/// Returns the start of `text`, short enough to be quoted in a notice.
pub fn excerpt(text: &str) -> String {
    text.chars().take(MAX_EXCERPT_CHARS).collect()
}

/// The name and value of each placeholder in a text.
pub type Args = Vec<(&'static str, String)>;

/// What a notice reports. Every kind except `Info` also reaches the host page as an error event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum NoticeKind {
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
    /// A script or trace is invalid or too large, or a scenario failed with the chosen nodes, seed
    /// or probe strategy.
    StartFailed,
    UnknownScenario,
    /// A dropped or chosen file could not be opened.
    UnreadableFile,
    /// A translation, a scenario or another asset could not be fetched.
    AssetFetchFailed,
}

/// The content of a notice.
#[derive(Clone, Debug, PartialEq)]
pub struct NoticeText {
    pub kind: NoticeKind,
    /// The locale key of the text.
    pub key: Key,
    pub args: Args,
}

impl NoticeText {
    pub fn new(kind: NoticeKind, key: Key, args: Args) -> Self {
        NoticeText { kind, key, args }
    }

    /// Creates a text of the kind [`NoticeKind::Info`].
    pub fn info(key: Key, args: Args) -> Self {
        Self::new(NoticeKind::Info, key, args)
    }
}

/// A button on a notice that offers the user an action, such as Undo.
#[derive(Clone, Debug, PartialEq)]
pub struct Offer {
    /// The locale key of the button's label.
    pub label_key: Key,
    pub action: Action,
}

impl Offer {
    pub fn new(label_key: Key, action: impl Into<Action>) -> Self {
        let action = action.into();
        Offer { label_key, action }
    }
}

/// A visible notice. It stores a locale key and arguments instead of text, so that it follows
/// language changes.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Unique within one app instance, and increasing.
    pub id: u32,
    pub kind: NoticeKind,
    pub key: Key,
    pub args: Args,
    /// Additional texts that are shown in the same notice.
    pub extra_texts: Vec<NoticeText>,
    pub offer: Option<Offer>,
    /// A button after that of `offer`.
    pub second_offer: Option<Offer>,
    removed_by: RemovedBy,
    /// How many times in a row the same notice was shown.
    pub count: u32,
}

/// The event that removes a notice: the next or the second call of [`Notices::expire`], or only the
/// user's dismissal.
#[derive(Clone, Copy, Debug, PartialEq)]
enum RemovedBy {
    NextExpire,
    SecondExpire,
    Dismissal,
}

/// The visible notices, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Notices {
    list: Vec<Notice>,
    last_id: u32,
}

impl Notices {
    /// Returns the visible notices, oldest first.
    pub fn list(&self) -> &[Notice] {
        &self.list
    }

    /// Shows a notice, replacing any with the same key and evicting an old one if there are too
    /// many.
    pub fn show(&mut self, text: NoticeText) {
        self.add_or_replace(text, None, RemovedBy::NextExpire);
    }

    /// Shows an informational notice.
    pub(in crate::store) fn inform(&mut self, key: Key, args: Args) {
        self.show(NoticeText::info(key, args));
    }

    /// Shows an informational notice whose button is useful only until the next action.
    pub(in crate::store) fn inform_and_offer(&mut self, key: Key, args: Args, offer: Offer) {
        self.add_or_replace(NoticeText::info(key, args), Some(offer), RemovedBy::NextExpire);
    }

    /// Gives the newest notice a second button, or none.
    pub(in crate::store) fn set_second_offer(&mut self, offer: Option<Offer>) {
        if let Some(notice) = self.list.last_mut() {
            notice.second_offer = offer;
        }
    }

    /// Shows a notice that is also reported to the host page.
    pub(in crate::store) fn report(&mut self, kind: NoticeKind, key: Key, args: Args) {
        self.show(NoticeText::new(kind, key, args));
    }

    /// Shows an informational notice with a button, and removes the earlier notices that have one.
    /// The notice survives one call of [`Notices::expire`].
    pub(crate) fn show_offer(&mut self, key: Key, args: Args, offer: Offer) {
        self.remove_offers();
        let text = NoticeText::info(key, args);
        self.add_or_replace(text, Some(offer), RemovedBy::SecondExpire);
    }

    /// Shows an informational notice that does not expire.
    pub(crate) fn show_until_dismissed(&mut self, key: Key, offer: Option<Offer>) {
        let text = NoticeText::info(key, Vec::new());
        self.add_or_replace(text, offer, RemovedBy::Dismissal);
    }

    /// Shows all `texts` in a single notice, or does nothing if there are none. The notice survives
    /// one call of [`Notices::expire`], so it is still visible after a run has opened.
    pub(crate) fn show_combined(&mut self, texts: Vec<NoticeText>) {
        let mut texts = texts.into_iter();
        if let Some(first) = texts.next() {
            self.add_or_replace(first, None, RemovedBy::SecondExpire);
            if let Some(notice) = self.list.last_mut() {
                notice.extra_texts = texts.collect();
            }
        }
    }

    /// Removes the notices that are outdated once the user does something else. A notice from
    /// `show_offer` or [`Notices::show_combined`] survives the first call, and a notice from
    /// `show_until_dismissed` survives every call.
    pub fn expire(&mut self) {
        self.list.retain(|notice| notice.removed_by != RemovedBy::NextExpire);
        for notice in &mut self.list {
            if notice.removed_by == RemovedBy::SecondExpire {
                notice.removed_by = RemovedBy::NextExpire;
            }
        }
    }

    /// Removes the notice with this ID.
    pub fn dismiss(&mut self, id: u32) {
        self.list.retain(|notice| notice.id != id);
    }

    /// Removes the notice with this key.
    pub(crate) fn remove(&mut self, key: Key) {
        self.list.retain(|notice| notice.key != key);
    }

    /// Removes all notices that have a button.
    pub(crate) fn remove_offers(&mut self) {
        self.list.retain(|notice| notice.offer.is_none());
    }

    /// Appends a notice with a new ID. It replaces any notice with the same key, and counts as a
    /// repetition if the arguments are also the same. Beyond [`MAX_SHOWN`] notices, evicts the
    /// oldest one, preferably one that would expire anyway and has no button.
    fn add_or_replace(&mut self, text: NoticeText, offer: Option<Offer>, removed_by: RemovedBy) {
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
            removed_by,
            offer,
            second_offer: None,
            count,
        });
        if self.list.len() > MAX_SHOWN {
            let importance = |notice: &Notice| {
                (notice.removed_by == RemovedBy::Dismissal, notice.offer.is_some())
            };
            let least = (0..MAX_SHOWN).min_by_key(|at| importance(&self.list[*at]));
            self.list.remove(least.unwrap_or(0));
        }
    }
}
