//! Decides what a screen reader announces. Each change is announced only once.
#[cfg(test)]
mod tests;

use crate::i18n::{args, keys};
use crate::store::Store;
use crate::view_model::labels;
use crate::view_model::learn::lesson::{Block, CardVm};
use crate::view_model::narration::NarrationVm;
use sorting::SortWithKey;

/// The number of recent announcements that are remembered, so that playback does not repeat them.
const MEMORY: usize = 12;

/// The current text on each topic that can be announced. A text is `None` while it is still
/// changing. It is then not announced, and the topic's previous text stays remembered.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Topics {
    /// In order: the start of a new run, the step's narration, the card's feedback or goal, the
    /// selection, and the note that a presentation's screen is blacked out.
    texts: [Option<String>; 5],
    is_playing: bool,
}

/// Remembers what has been announced.
#[derive(Debug, Default)]
pub struct Announcer {
    last: [String; 5],
    recent: Vec<String>,
}

impl Announcer {
    /// Returns the texts that have changed since the last call, if any.
    pub fn news(&mut self, topics: &Topics) -> Option<String> {
        let mut news = Vec::new();
        for (text, last) in topics.texts.iter().zip(&mut self.last) {
            let Some(text) = text.as_ref().filter(|text| *text != last) else {
                continue;
            };
            last.clone_from(text);
            let is_repetition = topics.is_playing && self.recent.contains(text);
            if !text.is_empty() && !is_repetition {
                self.recent.insert(0, text.clone());
                news.push(text.as_str());
            }
        }
        // Each playback starts afresh, so that it can end with the same sentence as the last one.
        let kept = if topics.is_playing { MEMORY } else { 0 };
        self.recent.truncate(kept);
        (!news.is_empty()).then(|| news.join(" "))
    }
}

/// Returns the topics of the current state.
pub fn topics(store: &Store, card: Option<&CardVm>, narration: &NarrationVm) -> Topics {
    let playback = &store.playback;
    // A listener cannot follow every step, so playback announces only the sentences at which it
    // waits.
    let is_resting = !playback.is_playing()
        || playback.is_holding()
        || narration.is_quiet
        || narration.is_result;
    // At a card, the step is not announced: the card gets the focus and is read aloud anyway, and
    // the narration could reveal its answer.
    let lesson = store.study.lesson.as_ref();
    let is_at_card = store.offers().study.has_predict_card
        || store.screen().is_on_own_slide() && !store.study.has_left_card(&store.run)
        || lesson.is_some_and(|it| it.pictured().position == store.position());
    // While a lesson or a script is being fetched, the run is only a placeholder.
    let step = if is_at_card || store.pending.is_some() { "" } else { &narration.announcement };
    let black_screen = store.view.presentation.black_screen;
    let is_new_run = store.run.origin.replaces_users_run && !store.run.user.has_moved;
    Topics {
        texts: [
            Some(String::from_iter(is_new_run.then(|| store.text(keys::NOTICE_NEW_RUN)))),
            is_resting.then(|| step.to_owned()),
            Some(card.and_then(|card| outcome(store, card)).unwrap_or_default()),
            Some(selection(store).unwrap_or_default()),
            Some(String::from_iter(black_screen.then(|| store.text(keys::SPOKEN_BLACK_SCREEN)))),
        ],
        is_playing: playback.is_playing(),
    }
}

/// Returns the feedback on an answer, or the state of a task that the learner has begun.
fn outcome(store: &Store, card: &CardVm) -> Option<String> {
    let plain = |blocks: &[Block]| Vec::from_iter(blocks.iter().map(Block::text)).join(" ");
    if let Some(question) = &card.question {
        let explanation = plain(question.explanation.as_ref()?);
        let right = question.options.iter().find(|it| it.right && !it.selected);
        let right = right.map(|it| store.fill(keys::PRESENT_ANSWER, args![answer = it.label]));
        let parts = [Some(card.title.clone()), right.or(question.answer.clone())];
        let parts = parts.into_iter().flatten().map(|part| end_sentence(store, part));
        return Some(Vec::from_iter(parts.chain([explanation])).join(" "));
    }
    let (goal, lesson) = (card.goal.as_ref()?, store.study.lesson.as_ref()?);
    if let Some(done) = &goal.done {
        return Some(format!("{} {}", done.heading, plain(&done.text)));
    }
    let timeline = &store.run.timeline;
    let missing = || {
        let has_begun = lesson.inputs_used(timeline) > 0;
        let missing = has_begun.then(|| lesson.describe_unmet_goal(timeline, store.locale()))??;
        Some(store.fill(keys::SPOKEN_GOAL, args![missing]))
    };
    goal.forbidden.clone().or_else(missing)
}

fn end_sentence(store: &Store, text: String) -> String {
    if text.ends_with(char::is_alphanumeric) {
        store.fill(keys::SPOKEN_SENTENCE, args![text])
    } else {
        text
    }
}

/// Says which message or node the user has selected.
fn selection(store: &Store) -> Option<String> {
    let (scene, selection) = (store.scene(), &store.selection);
    let mut messages =
        Vec::from_iter(selection.message.iter().flat_map(|_| scene.lab().messages()));
    messages.sort_with_key(|message| message.id);
    if let Some(at) = messages.iter().position(|it| Some(it.id.0) == selection.message) {
        let message = labels::spoken_message_label(scene.locale, scene.depth, &messages[at]);
        let args = args![message, at = at + 1, all = messages.len()];
        return Some(scene.fill(keys::SPOKEN_MESSAGE_SELECTED, args));
    }
    let node = selection.node.filter(|_| selection.is_user_selected)?;
    Some(scene.fill(keys::SPOKEN_NODE_SELECTED, args![node = labels::node(node)]))
}
