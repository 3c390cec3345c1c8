//! Settings of the running cluster.
use super::config::{MAX_MS, MAX_RETRIES};
use super::{Cluster, Step};
use crate::clients::RetryPolicy;
use crate::event::{Event, LabEvent, NetworkEvent};
use crate::input::{LinkSettings, Refusal, Setting};
use crate::rule::Rule;

impl Cluster {
    pub(super) fn check_setting(&self, setting: &Setting) -> Result<(), Refusal> {
        match setting {
            Setting::Link { link, settings } => {
                link.map_or(Ok(()), |(from, to)| self.check_link(from, to))?;
                return check_link_settings(settings);
            }
            Setting::Client {
                timeout_ms,
                retries,
            } => {
                check_number("client timeout", *timeout_ms, (0, MAX_MS))?;
                return check_number("client retries", (*retries).into(), (0, MAX_RETRIES));
            }
            Setting::Fsync { node, .. } | Setting::Tick { node, .. } => {
                node.map_or(Ok(()), |node| self.existing(node).map(drop))?;
            }
            _ => {}
        }
        let checked = self.config.with(setting).validate();
        checked.map_err(Refusal::BadSetting)
    }

    /// Applies a setting; emits an event only if something changed.
    pub(super) fn set(&mut self, setting: &Setting, step: &mut Step) {
        match setting {
            Setting::Probe(strategy) => self.set_probe(*strategy, step),
            Setting::Rule { rule, on } => self.set_rule(*rule, *on, step),
            Setting::Link { link, settings } => {
                if self.network.links.set(*link, settings) {
                    step.events.push(Event::Network(NetworkEvent::LinkSet {
                        link: *link,
                        settings: *settings,
                    }));
                }
            }
            Setting::Client {
                timeout_ms,
                retries,
            } => {
                let (timeout_ms, retries) = (*timeout_ms, *retries);
                if self.clients.set_policy(RetryPolicy {
                    timeout_ms,
                    retries,
                }) {
                    step.events.push(Event::Lab(LabEvent::ClientSet {
                        timeout_ms,
                        retries,
                    }));
                }
            }
            setting => self.set_hosts(setting, step),
        }
    }

    fn set_rule(&mut self, rule: Rule, on: bool, step: &mut Step) {
        if self.config.rules.holds(rule) == on {
            return;
        }
        self.config.rules.set(rule, on);
        for host in &mut self.hosts {
            host.set(&Setting::Rule { rule, on });
        }
        step.events.push(Event::Lab(LabEvent::RuleSet { rule, on }));
    }

    fn set_hosts(&mut self, setting: &Setting, step: &mut Step) {
        let only = match setting {
            Setting::Fsync { node, .. } | Setting::Tick { node, .. } => *node,
            _ => None,
        };
        let mut changed = false;
        if only.is_none() {
            let config = self.config.with(setting);
            changed = config != *self.config;
            *self.config = config;
        }
        let mut effect = None;
        for host in &mut self.hosts {
            if only.is_none_or(|node| node == host.id()) {
                let (new, when) = host.set(setting);
                changed |= new;
                effect = Some(when);
            }
        }
        if let Setting::Supervisor(_) = setting {
            let at_ms = self.supervisor_ms();
            self.hosts.iter_mut().for_each(|host| host.supervise(at_ms));
        }
        if let Some(effect) = effect.filter(|_| changed) {
            step.events.push(Event::Lab(LabEvent::SettingChanged {
                setting: setting.clone(),
                effect,
            }));
        }
    }
}

fn check_link_settings(settings: &LinkSettings) -> Result<(), Refusal> {
    if *settings == LinkSettings::default() {
        return Err(Refusal::NothingToSet);
    }
    let per_thousand = |name, value: Option<u16>| {
        value.map_or(Ok(()), |value| check_number(name, value.into(), (0, 1_000)))
    };
    per_thousand("loss", settings.loss)?;
    per_thousand("duplication", settings.duplication)?;
    match settings.delay_ms {
        Some((from, to)) if from > to || to > MAX_MS => Err(Refusal::NoRange {
            name: "delay",
            range: (from, to),
            allowed: (0, MAX_MS),
        }),
        _ => Ok(()),
    }
}

pub(super) fn check_number(
    name: &'static str,
    value: u64,
    allowed: (u64, u64),
) -> Result<(), Refusal> {
    if (allowed.0..=allowed.1).contains(&value) {
        Ok(())
    } else {
        Err(Refusal::OutOfRange {
            name,
            value,
            allowed,
        })
    }
}
