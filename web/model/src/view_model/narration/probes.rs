//! The narration of one probe in the Backoff diagram.

use super::NarrationVm;
use crate::i18n::{args, keys};
use crate::store::run::playback::Playback;
use crate::store::screen::backoff::Teller;
use diagram::probes::Probes;
use narration::rich_text::{RichText, join_sentences, plain};

pub(super) fn narration(probes: Probes, playback: &Playback) -> NarrationVm {
    let (backoff, teller) = (probes.backoff, Teller(probes));
    let (headline, rule) = teller.headline_and_rule();
    let is_playing = playback.is_playing();
    let step = (!is_playing).then_some(keys::PROBES_TOLD_STEP);
    let sentences = [rule].into_iter().chain(step);
    let sentences = sentences.map(|key| teller.say(key, args![position = backoff.position]));
    NarrationVm {
        announcement: plain(&headline),
        headline,
        nodes: vec![backoff.leader, backoff.follower],
        explanation: join_sentences(probes.locale, sentences),
        next: if is_playing { RichText::new() } else { teller.say(keys::PROBES_TOLD_NEXT, &[]) },
        suggests_step: true,
        ..NarrationVm::default()
    }
}
