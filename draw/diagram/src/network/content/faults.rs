//! The faults of the links, and the words for them.
use crate::content::labels;
use crate::context::Context;
use crate::context::run::link_settings;
use cluster::ClusterConfig;
use cluster::input::LinkSettings;
use cluster::units::percent;
use cluster::view::NetworkFault;
use i18n::{args, keys};
use raft_core::NodeId;

/// One direction of a link: its sender and its receiver.
pub(crate) type Direction = (NodeId, NodeId);

pub(crate) struct Faults {
    /// The directions that lose every message.
    pub cuts: Vec<Direction>,
    /// The directions that also lose the messages that are already in flight.
    pub severed: Vec<Direction>,
    pub holds: Vec<Direction>,
    /// The words for each direction that has settings of its own.
    notes: Vec<(Direction, Vec<String>)>,
    /// The lines for the settings that all links share, unless those are the default ones.
    pub of_all_links: Vec<String>,
}

impl Faults {
    pub(super) fn new(context: &Context) -> Self {
        let run = &context.run;
        let mut faults = Faults {
            cuts: run.cuts.clone(),
            severed: Vec::new(),
            holds: Vec::new(),
            notes: Vec::new(),
            of_all_links: Vec::new(),
        };
        // The simulator lists the common settings before those of single links.
        let mut usual = run.kind.link_settings;
        for fault in &run.network_faults {
            match *fault {
                NetworkFault::Cut { from, to } => faults.severed.push((from, to)),
                NetworkFault::LinkHeld { from, to } => faults.holds.push((from, to)),
                NetworkFault::Rules { link: None, settings } => usual = settings,
                NetworkFault::Rules { link: Some(direction), settings } => {
                    faults.notes.push((direction, differences(context, settings, usual)));
                }
                NetworkFault::MessageHeld { .. } => {}
            }
        }
        faults.notes.retain(|(it, notes)| !notes.is_empty() && !run.cuts.contains(it));
        let default = if context.details.hides_link_settings || usual == LinkSettings::default() {
            run.kind.link_settings
        } else {
            link_settings(&ClusterConfig::default())
        };
        let notes = differences(context, usual, default);
        if !notes.is_empty() {
            faults.of_all_links = [vec![context.text(keys::NETWORK_ALL_LINKS)], notes].concat();
        }
        faults
    }

    fn notes(&self, direction: Direction) -> Option<&Vec<String>> {
        self.notes.iter().find(|(it, _)| *it == direction).map(|(_, notes)| notes)
    }

    pub(crate) fn is_cut_both_ways(&self, (a, b): Direction) -> bool {
        self.cuts.contains(&(a, b)) && self.cuts.contains(&(b, a))
    }

    /// Returns whether either direction of a link has a fault or settings of its own.
    pub(crate) fn affects(&self, (a, b): Direction) -> bool {
        let has_fault = |it| self.cuts.contains(&it) || self.holds.contains(&it);
        [(a, b), (b, a)].into_iter().any(|it| has_fault(it) || self.notes(it).is_some())
    }

    /// Returns the lines of a link's labels, each with the direction that it is about. Two equal
    /// directions share one label, and any other names its direction.
    pub(crate) fn labels(&self, (a, b): Direction) -> Vec<(Direction, Vec<String>)> {
        if self.notes((a, b)) == self.notes((b, a)) {
            return Vec::from_iter(self.notes((a, b)).map(|notes| ((a, b), notes.clone())));
        }
        let label = |(from, to)| {
            let name = format!("{}→{}", labels::node(from), labels::node(to));
            Some(((from, to), [&[name], &self.notes((from, to))?[..]].concat()))
        };
        [(a, b), (b, a)].into_iter().filter_map(label).collect()
    }
}

/// Describes each of the `own` settings that differs from the `usual` one.
fn differences(context: &Context, own: LinkSettings, usual: LinkSettings) -> Vec<String> {
    let mut notes = Vec::new();
    if own.delay_ms != usual.delay_ms {
        let ms = labels::range(own.delay_ms.unwrap_or_default());
        notes.push(context.fill(keys::NETWORK_RULE_FIXED_DELAY, args![ms]));
    }
    let rates = [
        (keys::LINK_NOTE_LOSS, own.loss, usual.loss),
        (keys::NETWORK_RULE_DUPLICATION, own.duplication, usual.duplication),
    ];
    for (key, rate, usual) in rates {
        if rate != usual {
            notes.push(context.fill(key, args![count = percent(rate.unwrap_or(0))]));
        }
    }
    if own.reorder != usual.reorder {
        let reorders = own.reorder == Some(true);
        let key = if reorders { keys::NETWORK_RULE_REORDER } else { keys::LINK_NOTE_IN_ORDER };
        notes.push(context.text(key));
    }
    notes
}
