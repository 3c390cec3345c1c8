//! Notices: short messages of the page itself, such as why something was refused or which option was not understood.

use crate::action::Action;

/// At most this many are shown. The oldest goes first, those with an offer last.
const MAX_SHOWN: usize = 2;

/// The values of a text's placeholders, by name.
pub type Args = Vec<(&'static str, String)>;

/// The key of a text, and its arguments.
pub type NoticeText = (&'static str, Args);

/// The key of a button's label, and its action.
pub type Offer = (&'static str, Action);

/// A notice. It holds keys and arguments, so that it follows the language.
#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    /// Unique within a page.
    pub id: u32,
    pub key: &'static str,
    pub args: Args,
    /// Further texts of the same notice.
    pub more: Vec<NoticeText>,
    pub offer: Option<Offer>,
    /// Whether it outlasts the next press: an offer, or what is wrong with the address of the page.
    lasts: bool,
    /// How often it was repeated in a row.
    pub times: u32,
}

/// The visible notices, oldest first.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Notices {
    list: Vec<Notice>,
    last_id: u32,
}

impl Notices {
    /// Oldest first.
    pub fn list(&self) -> &[Notice] {
        &self.list
    }

    /// Shows a notice. Returns `true`, because that always changes the page.
    pub fn show(&mut self, key: &'static str, args: Args) -> bool {
        self.push(key, args, None)
    }

    /// Shows a notice with an offer, replacing earlier offers.
    pub fn offer(&mut self, key: &'static str, args: Args, offer: Offer) {
        self.remove_offers();
        self.push(key, args, Some(offer));
    }

    /// Shows what there is to say of the options as one notice, which outlasts the opening of their run.
    pub fn show_together(&mut self, texts: Vec<NoticeText>) {
        let mut texts = texts.into_iter();
        if let Some((key, args)) = texts.next() {
            self.push(key, args, None);
            if let Some(notice) = self.list.last_mut() {
                notice.more = texts.collect();
                notice.lasts = true;
            }
        }
    }

    /// A person goes on: removes what was shown before. Only what lasts stays for one more press.
    pub fn go_on(&mut self) {
        self.list
            .retain_mut(|notice| std::mem::take(&mut notice.lasts));
    }

    /// Returns whether it existed.
    pub fn dismiss(&mut self, id: u32) -> bool {
        let before = self.list.len();
        self.list.retain(|notice| notice.id != id);
        self.list.len() != before
    }

    /// Removes the newest notice. Returns whether there was one.
    pub fn dismiss_last(&mut self) -> bool {
        self.list.pop().is_some()
    }

    /// Removes offers after one was taken, or when they no longer make sense.
    pub fn remove_offers(&mut self) {
        self.list.retain(|notice| notice.offer.is_none());
    }

    fn push(&mut self, key: &'static str, args: Args, offer: Option<Offer>) -> bool {
        let same = self.list.iter().position(|notice| notice.key == key);
        let times = match same.map(|at| self.list.remove(at)) {
            Some(notice) if notice.args == args => notice.times + 1,
            _ => 1,
        };
        self.last_id += 1;
        self.list.push(Notice {
            id: self.last_id,
            key,
            args,
            more: Vec::new(),
            lasts: offer.is_some(),
            offer,
            times,
        });
        if self.list.len() > MAX_SHOWN {
            let oldest = self.list.iter().position(|notice| notice.offer.is_none());
            self.list.remove(oldest.unwrap_or(0));
        }
        true
    }
}
