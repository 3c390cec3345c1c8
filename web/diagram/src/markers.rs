//! The four markers of a log, `Storage`, `unstable`, `committed` and `applied`, with their values.
//! The Paper view has only the last two, as `commitIndex` and `lastApplied`.

use super::bands::MarkerLayout;
use super::bars::UnderLog;
use super::label::{Align, Draft, LABEL_PADDING, LabelStyle, LabelVm, Number, last_digits};
use super::{BracketVm, Extent, Layout, table};
use crate::context::DiagramContext;
use crate::inspected::Target;
use crate::labels::range;
use crate::notes::Note;
use crate::style::text_width;
use crate::subject::Layer;
use analysis::why::Variable;
use cluster::event::{Event, LogEvent, NodeEvent};
use cluster::view::{HostStage, NodeView, StorageView};
use i18n::{args, keys};
use raft_core::{Index, StateType};
use story::format::Depth;

/// The value of an empty range.
const NONE: &str = "–";
/// The minimum distance from the cells up to the centre line of a bracket's label.
const BRACKET_LABEL_RISE: i32 = 14;

/// Returns the names of the markers in a view.
pub(crate) fn marker_names(depth: Depth) -> &'static [&'static str] {
    match depth {
        Depth::Etcd => &["Storage", "unstable", "committed", "applied"],
        Depth::Paper => &["commitIndex", "lastApplied"],
    }
}

/// Returns the width that the label at the end of a bar needs.
pub(super) fn bar_label_width(layout: &Layout) -> i32 {
    let (index, font) = (layout.columns.needed, layout.geometry.font);
    let names = marker_names(layout.context.depth).iter();
    let widths = names.map(|name| text_width(&format!("{name} {index}"), font));
    widths.max().unwrap_or(0) + 2 * LABEL_PADDING
}

/// An inclusive range of entries, which is empty if `last` is less than `first`.
#[derive(Clone, Copy)]
struct Entries {
    first: Index,
    last: Index,
    /// The last index of the snapshot that precedes the entries, or 0 if there is none.
    snapshot: Index,
    /// Whether the range changed in this step.
    changed: bool,
    is_inspected: bool,
}

impl Entries {
    fn is_empty(self) -> bool {
        self.last < self.first
    }

    /// Returns a label such as `Storage 1–6`. `prefix` is empty or ends with a space.
    fn draft(self, prefix: &str) -> Draft {
        let values = if self.is_empty() && self.snapshot > 0 {
            vec![format!("≤{}", self.snapshot), last_digits(self.snapshot)]
        } else if self.is_empty() {
            vec![NONE.to_owned()]
        } else if self.first == self.last {
            // After a name, a single number would read as a count.
            let range = (!prefix.is_empty()).then(|| format!("{0}–{0}", self.last));
            range.into_iter().chain([self.last.to_string(), last_digits(self.last)]).collect()
        } else {
            vec![range((self.first, self.last)), format!("…{}", self.last), last_digits(self.last)]
        };
        let texts = values.iter().map(|value| format!("{prefix}{value}"));
        Draft::new(LabelStyle::Value, Vec::from_iter(texts))
            .changed(self.changed)
            .inspected(self.is_inspected)
    }
}

/// The values of a node's markers.
pub(super) struct Markers {
    storage: Entries,
    unstable: Entries,
    committed: Number,
    applied: Number,
    /// The index that the state machine has reached, while `applied` waits for Advance.
    applying: Option<Index>,
    /// Whether the state machine applied an entry in this step.
    has_applied: bool,
    is_down: bool,
    /// Whether the subject has `committed` and `applied` of this node.
    is_named: [bool; 2],
    /// Whether the Paper view prints them. It leaves out what only repeats the leader's values.
    is_notable: [bool; 2],
}

impl Markers {
    /// Reads a node's markers and finds out which of them changed in this step.
    pub(super) fn new(context: &DiagramContext, node: &NodeView, storage: &StorageView) -> Self {
        let log = &node.log;
        let before = context.logs_before.iter().find(|(id, _)| *id == node.id).map(|(_, log)| log);
        let (mut storage_changed, mut committed_before, mut machine_before) = (false, None, None);
        let mut unstable_changed =
            before.is_some_and(|before| before.unstable_offset != log.unstable_offset);
        for event in context.events {
            match *event {
                Event::Node(NodeEvent::StageDone {
                    node: id,
                    stage: HostStage::StorageAppend | HostStage::SnapInstall,
                    ref work,
                }) if id == node.id => {
                    storage_changed |= work.entries.is_some() || work.snapshot.is_some();
                }
                Event::Log(LogEvent::Compacted { node: id, .. }) if id == node.id => {
                    storage_changed = true
                }
                Event::Log(
                    LogEvent::Appended { node: id, .. } | LogEvent::Truncated { node: id, .. },
                ) if id == node.id => unstable_changed = true,
                Event::Log(LogEvent::Committed { node: id, from, .. }) if id == node.id => {
                    committed_before.get_or_insert(from);
                }
                Event::Log(LogEvent::Applied { node: id, index, .. }) if id == node.id => {
                    machine_before.get_or_insert(index.saturating_sub(1));
                }
                _ => {}
            }
        }
        let (applied, applying) = match context.depth {
            Depth::Paper => (Number::new(log.machine, machine_before), None),
            Depth::Etcd => (
                Number::new(log.applied, before.map(|before| before.applied)),
                (log.machine > log.applied).then_some(log.applying.max(log.machine)),
            ),
        };
        let is_inspected = |target| context.inspected.has(node.id, target);
        let subject = &context.subject;
        let is_subject =
            subject.is_about(node.id, |id| context.nodes.iter().any(|it| it.id == id && it.up));
        let is_named = [Layer::Committed, Layer::Applied]
            .map(|it| (is_subject || node.role == StateType::Leader) && subject.layers.has(it));
        let is_singled_out = node.role == StateType::Leader || context.selected == Some(node.id);
        let leader = context.leaders().first().map(|it| [it.log.committed, it.log.machine]);
        let is_notable = [(0, log.committed), (1, log.machine)].map(|(at, value)| {
            let is_repeated = leader.is_some_and(|values| values[at] == value);
            is_singled_out
                || is_named[at] && (!is_repeated || subject.nodes.first() == Some(&node.id))
        });
        Markers {
            is_named,
            is_notable,
            storage: Entries {
                first: storage.first,
                last: storage.last,
                snapshot: storage.first.saturating_sub(1),
                changed: storage_changed,
                is_inspected: is_inspected(Target::Storage),
            },
            unstable: Entries {
                first: log.unstable_offset.max(log.first),
                last: log.last,
                // A received snapshot is unstable until the host has installed it in `Storage`.
                snapshot: if log.first > storage.first { log.snapshot.0 } else { 0 },
                changed: unstable_changed,
                is_inspected: is_inspected(Target::Unstable),
            },
            committed: Number::new(log.committed, committed_before)
                .inspected(is_inspected(Target::Committed))
                .watching(context.watch(node.id, Variable::Committed)),
            applied: applied
                .inspected(is_inspected(Target::Applied))
                .watching(context.watch(node.id, context.applied_variable())),
            applying,
            has_applied: machine_before.is_some(),
            is_down: !node.up,
        }
    }

    /// Returns the brackets above the indexes that `Storage` and `unstable` hold. They overlap
    /// while `Storage` has stale entries, and from the write of an entry until raft is told of it.
    pub(super) fn brackets(&self, layout: &Layout) -> Vec<BracketVm> {
        let ranges = [(self.storage, false), (self.unstable, true)];
        let overlap = !self.unstable.is_empty() && self.unstable.first <= self.storage.last;
        let bracket = |(entries, is_unstable): (Entries, bool)| BracketVm {
            extent: layout.columns.extent(entries.first, entries.last),
            is_unstable,
            is_lowered: !is_unstable && overlap,
        };
        ranges.into_iter().filter(|(entries, _)| !entries.is_empty()).map(bracket).collect()
    }

    /// Returns whether the step is about `Storage` or `unstable`.
    pub(super) fn is_about_ranges(&self) -> bool {
        [self.storage, self.unstable].iter().any(|it| it.changed || it.is_inspected)
    }

    /// Returns the values in the table, if there is one. A node that is down has only its disk.
    pub(super) fn table(&self, layout: &Layout) -> Vec<LabelVm> {
        let mut applied = self.applied.bare(LabelStyle::Applied);
        if let Some(applying) = self.applying {
            applied.texts.insert(0, format!("{} (→{applying})", self.applied.now));
            applied.changed |= self.has_applied;
        }
        let drafts = [
            Some(self.storage.draft("")),
            (!self.is_down).then(|| self.unstable.draft("")),
            Some(self.committed.bare(LabelStyle::Committed)),
            (!self.is_down).then_some(applied),
        ];
        table::values(layout, drafts)
    }

    /// Returns the part of `Storage` that `unstable` does not hide.
    fn readable_storage(&self) -> Entries {
        let last = self.storage.last.min(self.unstable.first.saturating_sub(1));
        Entries { last, ..self.storage }
    }

    /// Returns the labels at the ends of the bars, which avoid what else is `under_log`.
    pub(super) fn bar_labels(&self, layout: &Layout, under_log: &UnderLog) -> Vec<LabelVm> {
        let (geometry, depth) = (layout.geometry, layout.context.depth);
        // A node that is down has only what is on its disk, and the paper keeps no index there.
        if geometry.markers != MarkerLayout::Inline || self.is_down && depth == Depth::Paper {
            return Vec::new();
        }
        let mut drafts = self.shown_drafts(layout);
        for (draft, is_notable) in drafts.iter_mut().zip(self.is_notable) {
            draft.take_if(|it| {
                depth == Depth::Paper && !(is_notable || it.changed || it.is_inspected)
            });
        }
        under_log.place_labels(layout, drafts)
    }

    /// Returns the values of bars without labels: those that the subject names, and those that are
    /// selected, have changed or are the leader's `commitIndex`.
    pub(super) fn values_without_labels(
        &self,
        layout: &Layout,
        node: &NodeView,
    ) -> (Vec<Note>, Vec<Note>) {
        let (mut named, mut others) = (Vec::new(), Vec::new());
        if layout.geometry.markers != MarkerLayout::BarsOnly || self.is_down {
            return (Vec::new(), others);
        }
        for (at, draft) in self.shown_drafts(layout).into_iter().enumerate() {
            let x = layout.columns.right([self.committed, self.applied][at].now);
            let Some(draft) = draft.map(|it| it.at(Align::Centre, x)) else { continue };
            let decides = draft.style == LabelStyle::Committed && node.role == StateType::Leader;
            let is_selected = layout.context.selected == Some(node.id);
            if self.is_named[at] && self.is_notable[at] {
                named.push(draft);
            } else if is_selected || draft.changed || draft.is_inspected || decides {
                others.push(Note::at(draft, x));
            }
        }
        (side_by_side(layout, named), others)
    }

    /// Returns the labels of the committed and the applied prefix, as far as their bars are drawn.
    fn shown_drafts(&self, layout: &Layout) -> [Option<Draft>; 2] {
        let [committed, applied] = self.prefix_drafts(layout.context);
        [
            layout.shows(Layer::Committed).then_some(committed),
            (layout.shows(Layer::Applied) && !self.is_down).then_some(applied),
        ]
    }

    /// Returns the labels of the committed and the applied prefix.
    fn prefix_drafts(&self, context: &DiagramContext) -> [Draft; 2] {
        let names = marker_names(context.depth);
        let mut committed = self.committed.named(names[names.len() - 2], LabelStyle::Committed);
        let mut applied = self.applied.named(names[names.len() - 1], LabelStyle::Applied);
        // A crashed node shows the commit index on its disk, which can be behind what it knew.
        if self.is_down {
            let text =
                context.fill(keys::PICTURE_MARKER_ON_DISK, args![marker = committed.texts[0]]);
            committed.texts.insert(0, text);
        }
        if let Some(applying) = self.applying {
            let now = self.applied.now;
            let longer = [
                format!("applied {now}, applying {applying}"),
                format!("applied {now} (→{applying})"),
            ];
            applied.texts.splice(0..0, longer);
            applied.changed |= self.has_applied;
        }
        [committed, applied]
    }

    pub(super) fn bracket_labels(&self, layout: &Layout) -> Vec<LabelVm> {
        let above = |entries: Entries, draft: Draft| {
            if entries.is_empty() && entries.snapshot > 0 {
                draft.at(Align::Centre, layout.columns.extent(1, entries.snapshot).centre())
            } else if entries.is_empty() {
                draft.at(Align::Start, layout.columns.right(entries.first.saturating_sub(1)))
            } else {
                draft.at(Align::Centre, layout.columns.extent(entries.first, entries.last).centre())
            }
        };
        let mut unstable = self.unstable.draft("unstable ");
        let long = if self.unstable.is_empty() && self.unstable.snapshot > 0 {
            format!("unstable.snapshot {}", self.unstable.snapshot)
        } else if self.unstable.is_empty() {
            layout.context.text(keys::PICTURE_MARKER_NO_UNSTABLE)
        } else {
            format!("unstable, offset {}", self.unstable.first)
        };
        unstable.texts.insert(0, long);
        let mut unstable = above(self.unstable, unstable);
        // A label that is wider than its bracket starts with it, so that it is not above `Storage`.
        let Extent { x, width } = layout.columns.extent(self.unstable.first, self.unstable.last);
        if !self.unstable.is_empty()
            && unstable.place(0, 0, layout.geometry.font).extent.width > width
        {
            unstable = unstable.at(Align::Start, x);
        }
        let band = layout.geometry.bands.brackets;
        let y = band.bottom() - (band.height * 2 / 3).max(BRACKET_LABEL_RISE);
        let mut storage = self.storage.draft("Storage ");
        if self.storage.is_empty() {
            storage.texts.insert(
                0,
                match self.storage.snapshot {
                    0 => layout.context.text(keys::PICTURE_MARKER_NO_STORAGE),
                    index => format!("Storage: snapshot {index}"),
                },
            );
        }
        // The overlap is left to the label of `unstable`.
        let storage = above(self.readable_storage(), storage);
        // Both labels contain spaces, so with a narrow gap they would read as one.
        let gap = layout.geometry.font * 3 / 2;
        let mut drafts = if self.is_down { vec![storage] } else { vec![storage, unstable] };
        if layout.geometry.table().is_some() {
            let mut ranges = [self.storage, self.unstable].into_iter();
            drafts.retain(|_| ranges.next().is_some_and(|it| !it.is_empty()));
        }
        layout.line(y, gap).pack(&drafts)
    }
}

/// Puts the labels of the two bars back to back, so that each touches the end of its bar. At an
/// end of the line they become one label.
fn side_by_side(layout: &Layout, drafts: Vec<Draft>) -> Vec<Note> {
    let note = |draft: &Draft, align| Note::at(draft.clone().at(align, draft.x), draft.x);
    let [committed, applied] = &drafts[..] else {
        return drafts.iter().map(|draft| note(draft, Align::Centre)).collect();
    };
    let shortest = |draft: &Draft| draft.texts[draft.texts.len() - 1].clone();
    let width = text_width(&shortest(committed), layout.geometry.font) + 2 * LABEL_PADDING;
    if applied.x >= width && committed.x + width < layout.right_under_log() {
        return vec![note(committed, Align::Start), note(applied, Align::End)];
    }
    let text = format!("{}, {}", shortest(applied), shortest(committed));
    vec![note(&Draft { texts: vec![text], ..committed.clone() }, Align::End)]
}
