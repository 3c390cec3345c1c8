//! The history at the step that is shown.

use super::History;
use super::operation::{Fate, OperationId, Revocation};
use i18n::Locale;
use i18n::keys;
use i18n::rich_text::{self, RichText};
use narration::format::Depth;
use sentences::arg::Arg;
use sentences::speaker::Speaker;
use sentences::typed_args;
use timeline::Timeline;

/// Words the history. Everything that it says of the present is true at the position of the run.
pub struct View<'a> {
    pub(super) history: &'a History,
    pub(super) position: usize,
    pub(super) speaker: Speaker<'a>,
    /// The positions of the writes that the app has made, to prepare something for the user.
    pub(super) preparations: Vec<usize>,
}

impl History {
    /// `run` must be on the branch that has been read, and not beyond it.
    pub fn view<'a>(&'a self, run: &'a Timeline, locale: Locale, depth: Depth) -> View<'a> {
        let speaker = Speaker::new(run.lab(), locale, depth);
        View { history: self, position: run.position(), speaker, preparations: Vec::new() }
    }
}

impl<'a> View<'a> {
    /// Leaves the fates of the writes at these positions out of the results.
    pub fn with_preparations(self, preparations: Vec<usize>) -> Self {
        View { preparations, ..self }
    }

    pub fn fate(&self, id: OperationId) -> Option<&'a Fate> {
        Some(&self.history.operations[id].verdict_at(self.position)?.fate)
    }

    /// Names some operations, such as `x=1 to x=8`.
    pub fn names_text(&self, ids: &[OperationId]) -> String {
        self.names(ids).text(self.speaker.locale, self.speaker.step.depth)
    }

    /// Says in a few words what has become of some writes that have fared alike.
    pub fn fate_text(&self, ids: &[OperationId]) -> Option<String> {
        let say = |key, args| self.speaker.say_plainly(key, args);
        match self.fate(*ids.first()?)? {
            Fate::Committed { entries, .. } if entries.len() == 1 => {
                let first = entries[0].index;
                let entries = Arg::Indexes(first, first + ids.len() as u64 - 1);
                self.speaker.say_plainly(keys::FATE_COMMITTED, typed_args![entries])
            }
            Fate::Committed { entries, .. } => {
                let indexes = Vec::from_iter(entries.iter().map(|it| it.index.to_string()));
                let text = indexes.join(&self.speaker.locale.get(keys::WORD_LIST));
                let args = typed_args![count = entries.len(), text];
                self.speaker.say_plainly(keys::FATE_COMMITTED_OFTEN, args)
            }
            Fate::Never(_) => say(keys::FATE_NEVER, &[]),
            Fate::Revoked(Revocation::Replaced(_)) => say(keys::FATE_WAS_REPLACED, &[]),
            Fate::Revoked(_) => say(keys::FATE_WAS_LOST, &[]),
            Fate::Undecided(_) => say(keys::FATE_UNDECIDED, &[]),
        }
    }

    /// Says why some writes that have fared alike have their fate.
    pub fn reason_text(&self, ids: &[OperationId]) -> Option<String> {
        self.join(self.reasons(ids))
    }

    /// Returns whether one fate and one reason are true of a write and of the `next` one.
    pub fn have_fared_alike(&self, id: OperationId, next: OperationId) -> bool {
        let (Some(own), Some(other)) = (self.fate(id), self.fate(next)) else {
            return false;
        };
        let effect = |id: OperationId| self.history.operations[id].effect(self.position);
        match (own, other) {
            (Fate::Committed { entries, .. }, Fate::Committed { entries: later, .. }) => {
                let is_adjacent = matches!((&entries[..], &later[..]),
                    ([entry], [following]) if entry.index + 1 == following.index);
                is_adjacent && effect(id).is_none() && effect(next).is_none()
            }
            _ => self.share_reason(id, next),
        }
    }

    pub(super) fn names(&self, ids: &[OperationId]) -> Arg {
        Arg::Set(ids.iter().map(|id| self.history.operations[*id].name()).collect())
    }

    /// Like [`names`](Self::names), but counts the writes if any is steady. No row has introduced
    /// the name of such a write.
    pub(super) fn names_or_count(&self, ids: &[OperationId]) -> Arg {
        if ids.iter().any(|id| self.history.operations[*id].is_steady_write()) {
            return Arg::Set(vec![Arg::Proposals(ids.len())]);
        }
        self.names(ids)
    }

    /// Returns `None` if there is no sentence.
    pub(super) fn join(&self, sentences: Vec<RichText>) -> Option<String> {
        let text = rich_text::join_sentences(self.speaker.locale, sentences.into_iter());
        (!text.is_empty()).then(|| rich_text::plain(&text))
    }
}
