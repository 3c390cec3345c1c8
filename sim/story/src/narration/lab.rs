//! Describes simulator events: changed settings, script commands and violated invariants.
use super::Sentence;
use crate::setting::{probe_key, setting_text};
use crate::texts::Locale;
use cluster::event::{LabEvent, SettingEffect};

pub(super) fn sentence(locale: Locale, event: &LabEvent) -> Sentence {
    let say = |weight, key: &str, args| Sentence::of(locale, weight, key, args);
    match event {
        LabEvent::SettingChanged { setting, effect } => {
            let when = locale.text(match effect {
                SettingEffect::Now => "machine.effect_now",
                SettingEffect::NextTerm => "machine.effect_next_term",
                SettingEffect::NextStart => "machine.effect_next_start",
            });
            let setting = setting_text(locale, setting);
            say(90, "machine.setting", about![; setting, when])
        }
        LabEvent::ClientSet {
            timeout_ms: ms,
            retries: count,
        } => say(90, "event.client_set", about![; ms, count]),
        LabEvent::ProbeSet { strategy } => {
            let strategy = locale.text(probe_key(*strategy));
            say(90, "event.probe_set", about![; strategy])
        }
        LabEvent::RuleSet { rule, on: true } => say(94, "event.rule_on", about![; rule]),
        LabEvent::RuleSet { rule, .. } => say(94, "event.rule_off", about![; rule]),
        LabEvent::ClockSet { on: true } => say(60, "event.clock_on", Vec::new()),
        LabEvent::ClockSet { .. } => say(60, "event.clock_off", Vec::new()),
        LabEvent::ScriptCommand {
            line,
            text,
            caption,
        } => {
            let key = match caption.is_empty() {
                true => "event.script_command",
                false => "event.script_caption",
            };
            say(48, key, about![; line, text, caption])
        }
        LabEvent::ScriptOutput { line, matches, .. } => match matches {
            true => say(31, "event.script_matches", about![; line]),
            false => say(97, "event.script_differs", about![; line]),
        },
        LabEvent::Violated { violation } => {
            let invariant = locale.text(&format!("check.{}", violation.invariant));
            let args = about![; invariant, evidence = violation.evidence];
            say(100, "event.violated", args).from(violation.section, "")
        }
    }
}
