//! The narration of one probe in the Backoff diagram.

use super::NarrationVm;
use crate::i18n::{args, keys};
use crate::store::run::playback::Playback;
use crate::store::screen::backoff::Teller;
use narration::rich_text::{RichText, join_sentences, plain};

pub(super) fn narration(teller: &Teller, playback: &Playback) -> NarrationVm {
    let (backoff, is_playing) = (teller.probes.backoff, playback.is_playing());
    let (headline, mut sentences) = teller.headline_and_explanation();
    if !is_playing {
        sentences.push(teller.say(keys::PROBES_TOLD_STEP, args![position = backoff.position]));
    }
    NarrationVm {
        announcement: plain(&headline),
        headline,
        nodes: vec![backoff.leader, backoff.follower],
        explanation: join_sentences(teller.probes.locale, sentences.into_iter()),
        next: if is_playing { RichText::new() } else { teller.say(keys::PROBES_TOLD_NEXT, &[]) },
        suggests_step: true,
        ..NarrationVm::default()
    }
}
