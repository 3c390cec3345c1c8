//! Practice sets: one question per misconception, generated from a seed.
mod generate;
mod scenario;
mod variety;

use crate::{Answer, Depth, Kinds, Misconception, Question};
use sorting::SortWithKey;

/// The latest version of the generator. Links state their version, so that a new generator can take
/// the next number and leave the earlier sets unchanged.
pub const VERSION: u32 = 2;

/// A question of a practice set, with the run that leads to it.
#[derive(Clone, Debug, PartialEq)]
pub struct Item {
    /// A scenario whose run contains the deciding step.
    pub script: String,
    /// The timeline position after the deciding step.
    pub step: usize,
    /// The question to ask before that step.
    pub question: Question,
}

/// As many questions as some kinds have misconceptions, in random order.
#[derive(Clone, Debug, PartialEq)]
pub struct PracticeSet {
    /// The number from which the set is generated.
    pub seed: u64,
    /// The kinds of its questions.
    pub kinds: Kinds,
    /// The view in which its questions are asked.
    pub view: Depth,
    /// The questions, in the order of asking.
    pub items: Vec<Item>,
}

/// The result of a practice set.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grade {
    /// The number of right answers.
    pub right: usize,
    /// The number of questions.
    pub count: usize,
    /// The diagnosed misconceptions, sorted and without duplicates.
    pub misconceptions: Vec<Misconception>,
}

impl PracticeSet {
    /// Generates a set. The same arguments always give the same set.
    pub fn new(version: u32, seed: u64, kinds: Kinds) -> Self {
        let view = if kinds.iter().all(|kind| Kinds::PAPER.contains(kind)) {
            Depth::Paper
        } else {
            Depth::Etcd
        };
        Self { seed, kinds, view, items: generate::items(version, seed, kinds, view) }
    }

    /// Grades the answers, which are in the order of the items. A revealed answer (`None`) and a
    /// missing one count as wrong.
    pub fn grade(&self, answers: &[Option<Answer>]) -> Grade {
        let (mut right, mut misconceptions) = (0, Vec::new());
        for (item, answer) in self.items.iter().zip(answers) {
            let Some(answer) = *answer else { continue };
            right += usize::from(item.question.is_right(answer));
            let diagnosed = item.question.diagnose(answer);
            misconceptions.extend(diagnosed.filter(|it| !misconceptions.contains(it)));
        }
        misconceptions.sort_with_key(Clone::clone);
        Grade { right, count: self.items.len(), misconceptions }
    }
}
