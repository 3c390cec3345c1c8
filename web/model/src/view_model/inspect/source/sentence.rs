//! The one sentence of the source view, which takes the place of the narration.

use super::follow;
use crate::action::Table;
use crate::i18n::keys;
use crate::store::run::playback::Playback;
use crate::store::run::setup::Source;
use crate::view_model::Scene;
use causes::calls::{SourceTarget, call_name, is_staged};
use causes::tables;

#[derive(Clone, Debug, PartialEq)]
pub struct SentenceVm {
    /// The function's name, or the number of Follow's stop, such as `7 of 18`.
    pub subject: String,
    pub text: String,
}

/// Says why Follow has stopped here, or else what the function does. Returns `None` during playback
/// and at a step without calls, where the headline stays.
pub fn sentence(scene: Scene, playback: &Playback) -> Option<SentenceVm> {
    if let Some(stop) = follow::stop(scene) {
        return Some(stop);
    }
    let explanation = |name| tables::get(Table::Functions, scene.locale, name).unwrap_or_default();
    if let Some(SourceTarget::Function(name)) = playback.subject(scene.run) {
        let text = join(scene, &scene.text(keys::SOURCE_NOT_RUN), explanation(name));
        return Some(SentenceVm { subject: name.to_owned(), text });
    }
    let selected = playback.call_at_rest(scene.run)?;
    let name = call_name(selected.call());
    let text = match example_caption(scene, name) {
        Some(caption) => caption,
        None if is_staged(selected.call().name()) => {
            join(scene, explanation(name), &scene.text(keys::SOURCE_ONE_STAGE))
        }
        None => explanation(name).to_owned(),
    };
    Some(SentenceVm { subject: name.to_owned(), text })
}

/// Returns the caption of an example's script, which is true only of the function and the step that
/// it was written for.
fn example_caption(scene: Scene, function: &str) -> Option<String> {
    let (example, setup) = (scene.run.origin.example?, &scene.run.setup);
    let is_its_call =
        example.call == Some((scene.position(), function)) && !scene.run.user.has_input;
    if !is_its_call || matches!(setup.source, Source::BuiltIn(_)) {
        return None;
    }
    Some(setup.notes.caption_at(0)?.text_in(scene.locale.tag()).replace('\n', " "))
}

pub(super) fn join(scene: Scene, sentence: &str, next: &str) -> String {
    [sentence, &scene.text(keys::WORD_SPACE), next].concat()
}
