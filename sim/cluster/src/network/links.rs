//! The state of the directed links: which are cut or held, and how each delays, loses and
//! duplicates messages.
use crate::input::LinkSettings;
use crate::view::{LinkView, NetworkFault};
use litemap::LiteMap;
use raft_core::NodeId;
use std::collections::BTreeSet;

/// A directed link as `(from, to)`.
type Link = (NodeId, NodeId);

/// The way in which a link delays, loses, duplicates and reorders messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct LinkConfig {
    /// The inclusive range of the one-way delay, in ms.
    pub(crate) delay_ms: (u64, u64),
    /// The number of messages per 1,000 that the link loses.
    pub(crate) loss: u16,
    /// The number of messages per 1,000 that the link duplicates.
    pub(crate) duplication: u16,
    /// Whether later messages may overtake earlier ones.
    pub(crate) reorder: bool,
}

impl LinkConfig {
    /// Returns a copy with the given settings applied.
    fn with_settings(self, settings: &LinkSettings) -> Self {
        Self {
            delay_ms: settings.delay_ms.unwrap_or(self.delay_ms),
            loss: settings.loss.unwrap_or(self.loss),
            duplication: settings.duplication.unwrap_or(self.duplication),
            reorder: settings.reorder.unwrap_or(self.reorder),
        }
    }
}

/// The state of all links.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Links {
    /// The configuration that every link started with, which healing restores.
    initial: LinkConfig,
    /// The configuration of links without an override.
    common: LinkConfig,
    /// The links whose configuration differs from `common`.
    overrides: LiteMap<Link, LinkConfig>,
    cuts: BTreeSet<Link>,
    held: BTreeSet<Link>,
}

impl Links {
    pub(crate) fn new(initial: LinkConfig) -> Self {
        Self {
            initial,
            common: initial,
            overrides: LiteMap::new(),
            cuts: BTreeSet::new(),
            held: BTreeSet::new(),
        }
    }

    pub(crate) fn config(&self, link: Link) -> LinkConfig {
        self.overrides.get(&link).copied().unwrap_or(self.common)
    }

    pub(crate) fn is_cut(&self, link: Link) -> bool {
        self.cuts.contains(&link)
    }

    pub(crate) fn is_held(&self, link: Link) -> bool {
        self.held.contains(&link)
    }

    pub(crate) fn cuts(&self) -> impl Iterator<Item = Link> + '_ {
        self.cuts.iter().copied()
    }

    pub(crate) fn view(&self, from: NodeId, to: NodeId) -> LinkView {
        let config = self.config((from, to));
        LinkView {
            from,
            to,
            cut: self.is_cut((from, to)),
            held: self.is_held((from, to)),
            delay_ms: config.delay_ms,
            loss: config.loss,
            duplication: config.duplication,
            reorder: config.reorder,
        }
    }

    /// Cuts or restores a link. Returns whether anything changed.
    pub(crate) fn set_cut(&mut self, link: Link, on: bool) -> bool {
        if on {
            self.cuts.insert(link)
        } else {
            self.cuts.remove(&link)
        }
    }

    /// Cuts the links between groups and restores those within each group. Returns whether anything
    /// changed.
    pub(crate) fn partition(&mut self, groups: &[Vec<NodeId>]) -> bool {
        let mut changed = false;
        for (index, group) in groups.iter().enumerate() {
            for from in group {
                for (other_index, other) in groups.iter().enumerate() {
                    for to in other.iter().filter(|to| *to != from) {
                        changed |= self.set_cut((*from, *to), index != other_index);
                    }
                }
            }
        }
        changed
    }

    /// Sets whether a link holds new messages. Returns whether anything changed.
    pub(crate) fn set_held(&mut self, link: Link, on: bool) -> bool {
        if on {
            self.held.insert(link)
        } else {
            self.held.remove(&link)
        }
    }

    /// Applies settings to one link, or to all links including overridden ones if `link` is `None`.
    /// Returns whether anything changed.
    pub(crate) fn apply_settings(&mut self, link: Option<Link>, settings: &LinkSettings) -> bool {
        let before = (self.common, self.overrides.clone());
        match link {
            Some(link) => {
                let config = self.config(link).with_settings(settings);
                self.overrides.insert(link, config);
            }
            None => {
                self.common = self.common.with_settings(settings);
                for (_, config) in &mut self.overrides {
                    *config = config.with_settings(settings);
                }
            }
        }
        let common = self.common;
        self.overrides.retain(|_, config| *config != common);
        before != (self.common, self.overrides.clone())
    }

    /// Restores the initial state. Returns whether anything changed.
    pub(crate) fn heal(&mut self) -> bool {
        let healed = Self::new(self.initial);
        let changed = *self != healed;
        *self = healed;
        changed
    }

    /// Returns everything that [`heal`](Self::heal) would undo.
    pub(crate) fn faults(&self) -> Vec<NetworkFault> {
        let common = self.common;
        let all = (common != self.initial).then(|| NetworkFault::Rules {
            link: None,
            settings: to_settings(common),
        });
        let overrides = self
            .overrides
            .iter()
            .map(|(link, config)| NetworkFault::Rules {
                link: Some(*link),
                settings: to_settings(*config),
            });
        let cuts = self.cuts().map(|(from, to)| NetworkFault::Cut { from, to });
        let held = self
            .held
            .iter()
            .map(|&(from, to)| NetworkFault::LinkHeld { from, to });
        cuts.chain(held).chain(all).chain(overrides).collect()
    }
}

fn to_settings(config: LinkConfig) -> LinkSettings {
    LinkSettings {
        delay_ms: Some(config.delay_ms),
        loss: Some(config.loss),
        duplication: Some(config.duplication),
        reorder: Some(config.reorder),
    }
}
