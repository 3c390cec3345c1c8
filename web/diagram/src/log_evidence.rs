//! Shares the space above a log among the struck entries, the hops and the carets.

use crate::notes::Note;
use crate::progress::ShownProgress;
use crate::{HopsVm, LabelVm, Layout, ProgressCaretsVm, StruckPlace, StruckVm};
use cluster::view::NodeView;

pub(super) struct LogEvidence {
    pub struck: Option<StruckVm>,
    pub hops: Option<HopsVm>,
    pub carets: Option<ProgressCaretsVm>,
    /// The cause of the struck entries.
    pub captions: Vec<LabelVm>,
    /// The words that have no room of their own.
    pub notes: Vec<Note>,
    /// The cause of the struck entries, if the words of the hops matter more.
    pub remarks: Vec<Note>,
}

impl LogEvidence {
    pub(super) fn new(layout: &Layout, node: &NodeView, progress: Option<&ShownProgress>) -> Self {
        let context = layout.context;
        let struck = StruckVm::new(layout, node);
        let repair = context.evidence.repair(node.id).filter(|_| !layout.geometry.is_low());
        let is_covered = struck.as_ref().is_some_and(|it| it.place == StruckPlace::Above);
        let is_repaired = repair.is_some_and(|it| it.matched.is_some()) && !context.is_etcd_view();
        let progress = progress.filter(|it| !is_covered && !is_repaired && it.has_carets(layout));
        let hops = repair.map(|it| HopsVm::new(layout, it, struck.as_ref(), progress.is_some()));
        let (mut hops, total) = hops.unzip();
        let (captions, causes) =
            struck.as_ref().map(|it| it.cause(layout, node, hops.as_ref())).unwrap_or_default();
        let (notes, remarks) = match total.flatten() {
            Some(total) => (vec![total], causes),
            None => (causes, Vec::new()),
        };
        let carets = progress.map(|it| it.carets(layout, hops.as_ref()));
        // The present values matter more than the earlier one.
        if let Some((hops, carets)) = hops.as_mut().filter(|it| it.has_carets).zip(carets.as_ref())
        {
            hops.labels
                .retain(|was| !carets.labels.iter().any(|it| it.extent.overlaps(was.extent)));
        }
        LogEvidence { carets, captions, notes, remarks, struck, hops }
    }
}
