//! Describes simulator events: changed settings, script commands and violated invariants.
use super::EventDescription;
use crate::i18n::Locale;
use crate::setting::{probe_key, setting_text};
use cluster::event::{LabEvent, SettingEffect};

pub(super) fn describe(locale: Locale, event: &LabEvent) -> EventDescription {
    let build = |weight, key: &str, args| EventDescription::new(locale, weight, key, args);
    match event {
        LabEvent::SettingChanged { setting, effect } => {
            let when = locale.text(match effect {
                SettingEffect::Now => "machine.effect_now",
                SettingEffect::NextTerm => "machine.effect_next_term",
                SettingEffect::NextStart => "machine.effect_next_start",
            });
            let setting = setting_text(locale, setting);
            build(90, "machine.setting", node_args![; setting, when])
        }
        LabEvent::ClientSet {
            timeout_ms: ms,
            retries: count,
        } => build(90, "event.client_set", node_args![; ms, count]),
        LabEvent::ProbeSet { strategy } => {
            let strategy = locale.text(probe_key(*strategy));
            build(90, "event.probe_set", node_args![; strategy])
        }
        LabEvent::RuleSet { rule, on: true } => build(94, "event.rule_on", node_args![; rule]),
        LabEvent::RuleSet { rule, .. } => build(94, "event.rule_off", node_args![; rule]),
        LabEvent::ClockSet { on: true } => build(60, "event.clock_on", Vec::new()),
        LabEvent::ClockSet { .. } => build(60, "event.clock_off", Vec::new()),
        LabEvent::ScriptCommand {
            line,
            text,
            caption,
        } => {
            let key = match caption.is_empty() {
                true => "event.script_command",
                false => "event.script_caption",
            };
            build(48, key, node_args![; line, text, caption])
        }
        LabEvent::ScriptOutput { line, matches, .. } => match matches {
            true => build(31, "event.script_matches", node_args![; line]),
            false => build(97, "event.script_differs", node_args![; line]),
        },
        LabEvent::Violated { violation } => {
            let invariant = locale.text(&format!("check.{}", violation.invariant));
            let args = node_args![; invariant, evidence = violation.evidence];
            build(100, "event.violated", args).with_source(violation.section, "")
        }
    }
}
