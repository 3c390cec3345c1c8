//! Practice sets: one short run for each question, and a result at the end.
use super::Reply;
use crate::i18n::keys;
use crate::store::notice::{self, NoticeKind, NoticeText};
use crate::store::prefs::Depth;
use crate::store::setup::{Setup, Source};
use crate::store::{RunState, Store};
use predict::{Answer, Kinds, PracticeSet};
use std::rc::Rc;

/// The practice set that the run belongs to.
#[derive(Clone, Debug)]
pub struct Practice {
    pub set: Rc<PracticeSet>,
    /// The answers so far. `None` is a revealed one.
    pub answers: Vec<Option<Answer>>,
    /// The index of the current question. It equals their number once the result is shown.
    pub index: usize,
}

/// A practice set and the answers to it, as a URL gives them.
#[derive(Clone, Debug, PartialEq)]
pub struct PracticeLink {
    pub seed: u64,
    pub kinds: Kinds,
    pub answers: Vec<Option<Answer>>,
}

impl PracticeLink {
    /// Returns the link to a set of all kinds without answers.
    pub(super) fn new(seed: u64) -> Self {
        PracticeLink {
            seed,
            kinds: Kinds::ALL,
            answers: Vec::new(),
        }
    }

    /// Reads the options `practice`, `v`, `answers` and `predict`, whose values `option` returns.
    /// The result is `None` without `practice`.
    pub(in crate::store) fn parse<'a>(
        option: &dyn Fn(&str) -> Option<&'a str>,
    ) -> Result<Option<Self>, NoticeText> {
        let invalid = |key, value: &str| {
            let args = vec![("value", notice::excerpt(value))];
            NoticeText::new(NoticeKind::InvalidOption, key, args)
        };
        let Some(seed) = option("practice") else {
            return Ok(None);
        };
        if let Some(version) = option("v").filter(|it| it.parse() != Ok(predict::VERSION)) {
            return Err(invalid(keys::OPTION_PRACTICE_VERSION, version));
        }
        let kinds = option("predict").and_then(|kinds| kinds.parse().ok());
        let link = PracticeLink {
            seed: (seed.parse()).map_err(|_| invalid(keys::OPTION_PRACTICE, seed))?,
            kinds: kinds.unwrap_or(Kinds::ALL),
            answers: predict::parse_answers(option("answers").unwrap_or_default())
                .map_err(|word| invalid(keys::OPTION_ANSWERS, &word))?,
        };
        let count = link.kinds.misconceptions().len();
        if link.answers.len() > count {
            return Err(invalid(keys::OPTION_ANSWER_COUNT, &count.to_string()));
        }
        Ok(Some(link))
    }

    /// Reads the result of [`Practice::query`].
    pub(in crate::store) fn from_query(query: &str) -> Option<Self> {
        let value_of = |name: &str| {
            let mut pairs = query.split(['?', '&']).filter_map(|it| it.split_once('='));
            pairs.find_map(|(key, value)| (key == name).then_some(value))
        };
        Self::parse(&value_of).ok()?
    }
}

impl Practice {
    pub fn is_finished(&self) -> bool {
        self.index == self.set.items.len()
    }

    /// Returns the query string of the link to this set with the answers so far.
    pub fn query(&self) -> String {
        self.set.query(&self.answers)
    }

    pub(in crate::store) fn depth(&self) -> Depth {
        match self.set.view {
            predict::View::Etcd => Depth::Etcd,
            predict::View::Paper => Depth::Paper,
        }
    }
}

impl Store {
    /// Replaces the run with a practice set, at its first open question or else at its result.
    pub(in crate::store) fn open_practice(&mut self, link: &PracticeLink) {
        let practice = Practice {
            set: Rc::new(PracticeSet::new(link.seed, link.kinds)),
            answers: link.answers.clone(),
            index: link.answers.len(),
        };
        if let Some(run) = self.run.for_practice(practice) {
            self.switch_run(run);
            self.show_practice_card();
        }
    }

    /// Shows the question with this index, or the result after the last one.
    pub(in crate::store) fn show_practice_item(&mut self, index: usize) -> bool {
        let practice = self.run.practice.clone();
        let run = practice.and_then(|it| self.run.for_practice(Practice { index, ..it }));
        let Some(mut run) = run else {
            return false;
        };
        // The whole set is one run for undo and among the saved runs.
        run.save_state = self.run.save_state.clone();
        self.run = run;
        self.playback.pause();
        self.player().show_position();
        self.show_practice_card();
        true
    }

    fn show_practice_card(&mut self) {
        self.view.panel = None;
        self.playback.seek_target = Some(self.position());
        let Some(practice) = self.run.practice.clone() else {
            return;
        };
        if let Some(item) = practice.set.items.get(practice.index) {
            self.open_card(vec![item.question.clone()], None);
        }
        if let Some(answer) = practice.answers.get(practice.index) {
            self.show_feedback(answer.map_or(Reply::Revealed, Reply::Given));
        }
    }
}

impl RunState {
    /// Returns the run of a set's current question, before the deciding step. The result is shown
    /// beside the last question's run, after that step.
    fn for_practice(&self, practice: Practice) -> Option<RunState> {
        let items = &practice.set.items;
        let item = items.get(practice.index).or(items.last())?;
        let mut setup = Setup {
            source: Source::Custom(item.script.clone()),
            uses_script_seed: true,
            ..self.setup.clone()
        };
        let mut timeline = setup.start().ok()?;
        timeline.seek(item.step - usize::from(!practice.is_finished()));
        let mut run = RunState::new(setup, timeline);
        run.has_user_moved = true;
        run.practice = Some(practice);
        Some(run)
    }
}
