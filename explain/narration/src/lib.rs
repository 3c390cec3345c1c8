//! The narration of a run: what happened in a step, why, and what to try next.
//!
//! [`describe_step`] chooses the sentences without regard to language, and [`i18n`] provides their
//! text. The web app, the speaker window and `raftglass tell` all use this crate, both for the
//! narration and to decide which steps to stop at.
//!
//! This crate does not depend on a browser or on the web app's state.

mod draft;
mod election_wait;
#[allow(clippy::wildcard_imports, reason = "the rules name hundreds of sentences")]
mod headline;
mod namesakes;
mod narrator;
mod report;
mod run_version;
mod subject;

#[doc(inline)]
pub use ::i18n::{Key, args, keys, locale as i18n, rich_text};
pub use arg::config_text;
pub use draft::Suggestion;
pub use headline::inheritance::last_committed_by_fsync;
pub use headline::moves::{Move, Stage};
pub use headline::{
    can_have_headline, describe_violation, explain_in_detail, follow, headlines, why,
};
pub use headline::{describe_step, explain_step, stop_headline};
pub use narrator::Narrator;
pub use properties::is_essential;
pub use report::{NotableHeadline, Report, StepReports};
pub use run_version::RunVersion;
#[doc(inline)]
pub use sentences::{events, format, invariant_key, probe_strategy_key, rule_key, setting_text};
pub use step_context::running_nodes_by_term;
pub use subject::{Matter, StepSubject, message_of};
pub use timeline::is_key_step;

use sentences::{arg, claims, fact, properties, set, step_context};
