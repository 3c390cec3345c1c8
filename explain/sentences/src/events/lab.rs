//! Describes simulator events: changed settings, script commands and violated invariants.
use super::EventDescription;
use crate::labels::{invariant_key, probe_strategy_key};
use crate::setting::setting_text;
use cluster::event::{LabEvent, SettingEffect};
use i18n::Locale;
use i18n::keys::{self, Key};

/// Describes a simulator event. The numbers are [weights](EventDescription::weight).
pub(super) fn describe(locale: Locale, event: &LabEvent) -> EventDescription {
    let build = |weight, key: Key, args| EventDescription::new(locale, weight, key, args);
    match event {
        LabEvent::SettingChanged { setting, effect } => {
            let when = locale.get(match effect {
                SettingEffect::Now => keys::MACHINE_EFFECT_NOW,
                SettingEffect::NextTerm => keys::MACHINE_EFFECT_NEXT_TERM,
                SettingEffect::NextStart => keys::MACHINE_EFFECT_NEXT_START,
            });
            let setting = setting_text(locale, setting);
            build(90, keys::MACHINE_SETTING, node_args![; setting, when])
        }
        LabEvent::ClientSet { timeout_ms: ms, retries: count } => {
            build(90, keys::EVENT_CLIENT_SET, node_args![; ms, count])
        }
        LabEvent::ProbeSet { strategy } => {
            let strategy = locale.get(probe_strategy_key(*strategy));
            build(90, keys::EVENT_PROBE_SET, node_args![; strategy])
        }
        LabEvent::RuleSet { rule, on: true } => build(94, keys::EVENT_RULE_ON, node_args![; rule]),
        LabEvent::RuleSet { rule, .. } => build(94, keys::EVENT_RULE_OFF, node_args![; rule]),
        LabEvent::ClockSet { on: true } => build(60, keys::EVENT_CLOCK_ON, Vec::new()),
        LabEvent::ClockSet { .. } => build(60, keys::EVENT_CLOCK_OFF, Vec::new()),
        LabEvent::ScriptCommand { line, text, caption } => {
            let key = if caption.is_empty() {
                keys::EVENT_SCRIPT_COMMAND
            } else {
                keys::EVENT_SCRIPT_CAPTION
            };
            build(48, key, node_args![; line, text, caption])
        }
        LabEvent::ScriptOutput { line, matches, .. } => {
            if *matches {
                build(31, keys::EVENT_SCRIPT_MATCHES, node_args![; line])
            } else {
                build(97, keys::EVENT_SCRIPT_DIFFERS, node_args![; line])
            }
        }
        LabEvent::Violated { violation } => {
            let key = invariant_key(violation.invariant);
            let invariant = key.map_or(violation.invariant.into(), |key| locale.get(key));
            let args = node_args![; invariant, evidence = violation.evidence];
            build(100, keys::EVENT_VIOLATED, args).with_source(violation.section, "")
        }
    }
}
