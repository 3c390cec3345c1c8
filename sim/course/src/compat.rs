//! Deprecated names that keep programs written against earlier releases compiling.
#![allow(deprecated)]
use crate::legacy_names::LegacyLesson;
use crate::lesson::{self, Card, CardAnchor};
use crate::{challenge, link::Link};
use script::{Goal, Run};
use timeline::Timeline;

/// The former name of [`LegacyLesson`].
#[deprecated(note = "renamed to `LegacyLesson`")]
pub type Earlier = LegacyLesson;

/// The former name of [`CardAnchor`].
#[deprecated(note = "renamed to `CardAnchor`")]
pub type Place = CardAnchor;

/// The former name of [`lesson::card_anchors`].
#[deprecated(note = "renamed to `card_anchors`")]
pub fn places(run: &Run) -> Vec<CardAnchor> {
    lesson::card_anchors(run)
}

/// The former name of [`lesson::unmet_condition_text`].
#[deprecated(note = "renamed to `unmet_condition_text`")]
pub fn missing(goal: &Goal, card: &Card, timeline: &Timeline) -> Option<String> {
    lesson::unmet_condition_text(goal, card, timeline)
}

/// The former name of [`challenge::challenge_id`].
#[deprecated(note = "renamed to `challenge_id`")]
pub fn named(link: &Link) -> Option<&str> {
    challenge::challenge_id(link)
}

/// The former name of [`challenge::result_link`].
#[deprecated(note = "renamed to `result_link`")]
pub fn result(id: &str, script: String, position: usize) -> Link {
    challenge::result_link(id, script, position)
}
