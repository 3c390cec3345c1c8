//! The faults of the links, and the words for them.
use crate::content::context::DiagramContext;
use crate::content::labels;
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
    pub holds: Vec<Direction>,
    /// The words for each direction that has a fault or settings of its own.
    notes: Vec<(Direction, Vec<String>)>,
    /// The label for the settings that all links share, if those have changed.
    pub of_all_links: Option<Label>,
}

/// A label names its link, because there is not always room for it beside that link.
pub(crate) struct Label {
    pub link: String,
    pub notes: Vec<String>,
}

impl Faults {
    pub(super) fn new(context: &DiagramContext) -> Self {
        let run = &context.run;
        let mut faults = Faults {
            cuts: run.cuts.clone(),
            holds: Vec::new(),
            notes: Vec::new(),
            of_all_links: None,
        };
        // The simulator lists the common settings before those of single links.
        let mut usual = run.kind.link_settings;
        for fault in &run.network_faults {
            match *fault {
                NetworkFault::Cut { from, to } => {
                    faults.add((from, to), vec![context.text(keys::LINK_NOTE_CUT)]);
                }
                NetworkFault::LinkHeld { from, to } => {
                    faults.holds.push((from, to));
                    faults.add((from, to), vec![context.text(keys::PICTURE_FLIGHT_HELD)]);
                }
                NetworkFault::Rules { link: None, settings } => {
                    let link = context.text(keys::NETWORK_ALL_LINKS);
                    let notes = differences(context, settings, usual);
                    (faults.of_all_links, usual) = (Some(Label { link, notes }), settings);
                }
                NetworkFault::Rules { link: Some(direction), settings } => {
                    faults.add(direction, differences(context, settings, usual));
                }
                NetworkFault::MessageHeld { .. } => {}
            }
        }
        faults
    }

    fn add(&mut self, direction: Direction, notes: Vec<String>) {
        match self.notes.iter_mut().find(|(it, _)| *it == direction) {
            Some((_, known)) => known.extend(notes),
            None => self.notes.push((direction, notes)),
        }
    }

    fn notes(&self, direction: Direction) -> Option<&Vec<String>> {
        self.notes.iter().find(|(it, _)| *it == direction).map(|(_, notes)| notes)
    }

    pub(crate) fn is_cut_both_ways(&self, (a, b): Direction) -> bool {
        self.cuts.contains(&(a, b)) && self.cuts.contains(&(b, a))
    }

    /// Returns whether either direction of a link has a fault or settings of its own.
    pub(crate) fn affects(&self, (a, b): Direction) -> bool {
        [(a, b), (b, a)].into_iter().any(|it| self.cuts.contains(&it) || self.notes(it).is_some())
    }

    /// Returns the labels of a link, each with the direction that it is about. Two equal directions
    /// share one. A link that is cut both ways needs none, because its cross says all.
    pub(crate) fn labels(&self, (a, b): Direction) -> Vec<(Direction, Label)> {
        let label = |(from, to), joint| {
            let link = format!("{}{joint}{}", labels::node(from), labels::node(to));
            Some(((from, to), Label { link, notes: self.notes((from, to))?.clone() }))
        };
        if self.is_cut_both_ways((a, b)) {
            Vec::new()
        } else if self.notes((a, b)) == self.notes((b, a)) {
            Vec::from_iter(label((a, b), '–'))
        } else {
            [(a, b), (b, a)].into_iter().filter_map(|it| label(it, '→')).collect()
        }
    }
}

/// Describes each of the `own` settings that differs from the `usual` one.
fn differences(context: &DiagramContext, own: LinkSettings, usual: LinkSettings) -> Vec<String> {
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
