//! Gives consecutive slides of one run the same layout, so that the diagram keeps its size when the
//! slide changes.
use super::stored_view::StoredView;
use super::{Lectures, OpenLecture};
use crate::store::base::prefs::Depth;
use activity::lecture::{Mark, Run, Slide};
use analysis::evidence::{Evidence, Query};
use diagram::Demand;
use diagram::context::DiagramContext;
use diagram::disclosure::{Disclosure, Quiz};
use raft_core::Index;
use std::cell::RefCell;
use std::ops::Range;
use std::rc::Rc;
use timeline::Timeline;

/// Maximum number of slides in a stretch. It is limited because showing one slide replays them all.
const MAX_STEPS: usize = 24;
/// A new stretch starts if the longest log has grown by more entries than this, because the earlier
/// slides would otherwise have mostly empty columns.
const MAX_GROWTH: Index = 8;

/// The demand of the stretch that was shown last.
#[derive(Clone, Default)]
pub(super) struct StretchCache(RefCell<Option<(Stretch, Demand)>>);

/// Consecutive slides of one run that share the same columns. This cache key omits the captions, so
/// that typing a caption does not replay the run.
#[derive(Clone, PartialEq)]
struct Stretch {
    run: Rc<Run>,
    depth: Depth,
    marks: Vec<Mark>,
}

impl OpenLecture {
    fn step(&self, index: usize) -> Option<(&Rc<Run>, &Mark)> {
        match self.slides().get(index)? {
            Slide::Step(run, mark) => Some((run, mark)),
            _ => None,
        }
    }

    /// Returns the range of consecutive slides around `index` that are steps of the same run.
    fn consecutive_steps(&self, index: usize) -> Range<usize> {
        let run = |at: usize| self.step(at).map(|(run, _)| run);
        let has_same_run = |at: &usize| run(*at).is_some() && run(*at) == run(index);
        let before = (0..index).rev().take_while(has_same_run).count();
        let after = (index + 1..self.slides().len()).take_while(has_same_run).count();
        index - before..index + 1 + after
    }

    /// Returns whether the slide has a column for the lecturer's text beside the diagram. If any of
    /// the run's consecutive slides has such text, all get the column, so the diagram keeps its
    /// size.
    pub(crate) fn has_text_column(&self, index: usize) -> bool {
        self.consecutive_steps(index).any(|at| self.has_own_text(at))
    }

    fn stretch(&self, index: usize, timeline: &Timeline, depth: Depth) -> Option<Stretch> {
        let run = self.step(index)?.0.clone();
        let length = |mark: &Mark| timeline.chronicle().longest_log_until(mark.position);
        let mut marks: Vec<&Mark> = Vec::new();
        for at in self.consecutive_steps(index) {
            let (_, mark) = self.step(at)?;
            let growth = marks.first().map_or(0, |first| length(first).abs_diff(length(mark)));
            if marks.len() == MAX_STEPS || growth > MAX_GROWTH {
                if at > index {
                    break;
                }
                marks.clear();
            }
            marks.push(mark);
        }
        let wordless = |mark: &Mark| Mark { caption: String::new(), ..mark.clone() };
        Some(Stretch { run, depth, marks: marks.into_iter().map(wordless).collect() })
    }
}

impl Stretch {
    fn demand(&self, mut timeline: Timeline) -> Option<Demand> {
        let of_step = |mark: &Mark| {
            timeline.seek(mark.position.min(timeline.len()));
            let mut context = DiagramContext::in_view(&timeline, self.depth);
            if let Some(picture) = StoredView::of(mark) {
                let step = story::describe_step(timeline.lab(), timeline.events(), self.depth);
                let query = picture.query(Query::of_step(&timeline, step.subject()));
                context.run.evidence = Evidence::find(&timeline, &query);
                context.run.recent.is_drawn = query.is_summary;
                picture.restore(&mut context, false);
                if let Some(layers) = picture.lesson_layers() {
                    context.lesson.disclosure = Disclosure::new(Quiz::None, layers);
                }
            }
            Demand::of_context(&context)
        };
        self.marks.iter().map(of_step).reduce(|all, step| all.with_columns_of(&step))
    }
}

impl Lectures {
    /// Returns the combined demand of the stretch that contains slide `index`.
    pub(in crate::store) fn demand_of_steps(
        &self,
        index: usize,
        timeline: &Timeline,
        depth: Depth,
    ) -> Option<Demand> {
        let stretch = self.open.as_ref()?.stretch(index, timeline, depth)?;
        let mut cached = self.stretch.0.borrow_mut();
        if cached.as_ref().is_none_or(|(known, _)| *known != stretch) {
            *cached = stretch.demand(timeline.clone()).map(|demand| (stretch, demand));
        }
        cached.as_ref().map(|(_, demand)| demand.clone())
    }

    /// Returns the last result of [`Self::demand_of_steps`].
    pub(in crate::store) fn latest_demand(&self) -> Option<Demand> {
        self.stretch.0.borrow().as_ref().map(|(_, demand)| demand.clone())
    }
}
