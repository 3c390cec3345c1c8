//! Checks and applies settings while the cluster is running.
use super::{Cluster, Step};
use crate::config::{MAX_MS, MAX_RETRIES};
use crate::event::{Event, LabEvent, NetworkEvent, SettingEffect};
use crate::host::Host;
use crate::input::{InputError, LinkSettings, Setting};
use crate::units::RATE_SCALE;
use raft_core::NodeId;

impl Cluster {
    /// Returns whether any rule has ever been off in this run. The damage can show long after the
    /// rule is switched back on.
    pub fn was_modified(&self) -> bool {
        self.was_modified
    }

    /// Checks that the values of a setting are in range and keep the configuration valid.
    pub(super) fn check_setting(&self, setting: &Setting) -> Result<(), InputError> {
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
                node.map_or(Ok(()), |node| self.existing_host(node).map(drop))?;
            }
            Setting::Rule { rule, .. } => {
                (self.config.check_rule(*rule)).map_err(InputError::BadSetting)?;
            }
            _ => {}
        }
        let config = self.config.with_setting(setting);
        config.validate().map_err(InputError::BadSetting)
    }

    /// Applies a setting, and emits an event if anything changed.
    pub(super) fn apply_setting(&mut self, setting: &Setting, step: &mut Step) {
        let changed = match setting {
            Setting::Link { link, settings } => self.network.links.apply_settings(*link, settings),
            Setting::Client {
                timeout_ms,
                retries,
            } => self.clients.set_retry_policy(*timeout_ms, *retries),
            Setting::Fsync { node: Some(id), .. } | Setting::Tick { node: Some(id), .. } => {
                self.host_mut(*id).apply_setting(setting)
            }
            _ => self.set_everywhere(setting),
        };
        if changed {
            step.events.push(setting_event(setting));
        }
    }

    /// Turns on asynchronous writes with or without a group commit, and emits an event if anything
    /// changed.
    pub(super) fn enable_async_writes(&mut self, group_commit: bool, step: &mut Step) {
        let setting = Setting::AsyncWrites(true);
        let had_group_commit = self.config.has_group_commit();
        let changed = self.set_everywhere(&setting) || had_group_commit != group_commit;
        self.config.group_commit = Some(group_commit);
        for host in &mut self.hosts {
            host.set_group_commit(group_commit);
        }
        if changed {
            step.events.push(setting_event(&setting));
        }
    }

    /// Returns whether the running process of a node has a group commit.
    pub fn has_group_commit(&self, node: NodeId) -> bool {
        self.existing_host(node).is_ok_and(Host::has_group_commit)
    }

    /// Applies a setting to all hosts, including those that are added later. Returns whether
    /// anything changed. Switching a rule off marks the run as modified, and a supervisor setting
    /// reschedules pending restarts.
    fn set_everywhere(&mut self, setting: &Setting) -> bool {
        let config = self.config.with_setting(setting);
        let mut changed = config != *self.config;
        self.was_modified |= !config.rules.all_hold();
        *self.config = config;
        if let Setting::PreVote(_) = setting {
            self.config.pre_vote_nodes.clear();
        }
        let restart_ms = self.supervisor_restart_ms();
        for host in &mut self.hosts {
            changed |= host.apply_setting(setting);
            if let Setting::Supervisor(_) = setting {
                host.schedule_restart(restart_ms);
            }
        }
        changed
    }
}

/// Returns the event that announces a changed setting.
fn setting_event(setting: &Setting) -> Event {
    Event::Lab(match *setting {
        Setting::Link { link, settings } => {
            return Event::Network(NetworkEvent::LinkSet { link, settings });
        }
        Setting::Probe(strategy) => LabEvent::ProbeSet { strategy },
        Setting::Rule { rule, on } => LabEvent::RuleSet { rule, on },
        Setting::Client {
            timeout_ms,
            retries,
        } => LabEvent::ClientSet {
            timeout_ms,
            retries,
        },
        _ => LabEvent::SettingChanged {
            setting: setting.clone(),
            effect: match setting {
                Setting::AsyncWrites(_) => SettingEffect::NextStart,
                Setting::MaxInflightMsgs(_) => SettingEffect::NextTerm,
                _ => SettingEffect::Now,
            },
        },
    })
}

/// Checks that at least one value is set and that all values are in range.
fn check_link_settings(settings: &LinkSettings) -> Result<(), InputError> {
    if *settings == LinkSettings::default() {
        return Err(InputError::NothingToSet);
    }
    let per_thousand = |name, value: Option<u16>| {
        value.map_or(Ok(()), |value| {
            check_number(name, value.into(), (0, RATE_SCALE))
        })
    };
    per_thousand("loss", settings.loss)?;
    per_thousand("duplication", settings.duplication)?;
    match settings.delay_ms {
        Some((from, to)) if from > to || to > MAX_MS => Err(InputError::NoRange {
            name: "delay",
            range: (from, to),
            allowed: (0, MAX_MS),
        }),
        _ => Ok(()),
    }
}

/// Checks that `value` is within the inclusive range `allowed`. `name` labels the error.
pub(super) fn check_number(
    name: &'static str,
    value: u64,
    allowed: (u64, u64),
) -> Result<(), InputError> {
    if (allowed.0..=allowed.1).contains(&value) {
        Ok(())
    } else {
        Err(InputError::OutOfRange {
            name,
            value,
            allowed,
        })
    }
}
