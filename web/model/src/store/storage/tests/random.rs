//! Random visits with several tabs. Every proposal has a unique key, so that the test can track
//! whether the user's work on each run and branch is still saved.
use super::*;
use cluster::prng::Prng;
use std::collections::BTreeSet;
use test_support::sweep;

const SEEDS: u64 = 12;
const STEPS: usize = 120;
const MAX_TABS: usize = 3;

/// Returns the keys of the proposals in the text of a run.
fn proposals(text: &str) -> BTreeSet<String> {
    let words = text.split([' ', '=', '"']);
    let keys = words.filter(|word| word.starts_with("key"));
    keys.map(str::to_owned).collect()
}

/// Returns the keys of the proposals on all branches of the tab's run, without serializing it.
fn shown_proposals(tab: &Tab) -> BTreeSet<String> {
    let timeline = &tab.store.run.timeline;
    let others = timeline.branches().iter().map(|branch| branch.inputs());
    let inputs = others.chain([timeline.inputs()]).flat_map(|inputs| inputs.actions());
    inputs.flat_map(|(_, input)| proposals(&script::command_text(input))).collect()
}

/// How often the interesting cases occurred.
#[derive(Debug, Default)]
struct Coverage {
    failures: usize,
    reloaded_branches: usize,
}

struct Visit<'a> {
    browser: Browser,
    tabs: Vec<Tab>,
    rng: Prng,
    /// The proposals that have been saved at some time, or that the user knows to be unsaved.
    accounted_for: BTreeSet<String>,
    coverage: &'a mut Coverage,
}

impl Visit<'_> {
    fn step(&mut self, number: usize) {
        let at = self.rng.below(self.tabs.len() as u64) as usize;
        let random = self.rng.below(1_000);
        match self.rng.below(16) {
            0..4 => self.tabs[at].propose(&format!("key{number}=x")),
            4 => self.tabs[at].act(Time::Step),
            5 => self.tabs[at].act(Time::Home),
            6 => self.tabs[at].act(Run::SwitchBranch(0)),
            7 => {
                self.save(at, Tab::autosave);
                self.save(at, |tab| tab.act(Run::Undo));
            }
            8 => self.save(at, |tab| tab.act(Run::SetSeed(random))),
            9 => self.reopen(at, random as usize),
            10 | 11 => self.reload(at),
            12 | 13 => {
                self.save(at, Tab::autosave);
                let arrival = [Arrival::Link, Arrival::Return][random as usize % 2];
                self.tabs[at].go(&format!("seed={}", random % 3), arrival);
            }
            14 => {
                self.save(at, Tab::autosave);
                self.tabs.push(self.tabs[at].duplicate());
                if self.tabs.len() > MAX_TABS {
                    self.save(0, Tab::autosave);
                    self.tabs.remove(0);
                }
            }
            _ if random < 100 => self.browser.local.block(),
            _ => {
                let room = RESERVED_CHARS + random as usize;
                self.browser.local.limit((random < 400).then_some(room));
            }
        }
    }

    fn reopen(&mut self, at: usize, random: usize) {
        self.save(at, |tab| tab.act(View::Open(Panel::Library)));
        let runs = &self.tabs[at].store.saved_runs;
        match runs.get(random % runs.len().max(1)).cloned() {
            Some(run) => {
                self.save(at, |tab| tab.act(Run::Reopen(run.name.clone())));
                assert_eq!(shown_proposals(&self.tabs[at]), proposals(&run.text));
            }
            None => self.tabs[at].act(View::Close),
        }
    }

    fn reload(&mut self, at: usize) {
        self.save(at, Tab::autosave);
        let (tab, local) = (&mut self.tabs[at], &self.browser.local);
        let (before, stored) = (tab.store.run.timeline.clone(), local.contents());
        let has_user_input = tab.store.run.user.has_input;
        tab.reload();
        tab.autosave();
        assert_eq!(local.contents(), stored, "a reload changes no saved run");
        if has_user_input {
            let after = &tab.store.run.timeline;
            assert!(after.lab() == before.lab() && after.inputs() == before.inputs());
            assert_eq!(after.branches(), before.branches());
            self.coverage.reloaded_branches += after.branches().len();
        }
    }

    /// Performs an action that saves or replaces the tab's run, and checks that no work is lost
    /// without a notice.
    fn save(&mut self, at: usize, action: impl Fn(&mut Tab)) {
        let (tab, local) = (&mut self.tabs[at], &self.browser.local);
        let (stored, before) = (local.contents(), local.runs());
        let (shown, reported) = (shown_proposals(tab), tab.problems.len());
        let notices = [keys::NOTICE_RUN_NOT_SAVED, keys::NOTICE_NO_ROOM_FOR_RUN];
        let has_notice = tab.store.notice_keys().iter().any(|key| notices.contains(key));
        action(tab);
        let (problems, after) = (&tab.problems[reported..], local.runs());
        let has_failed = !problems.is_empty();
        if has_failed {
            assert_eq!(local.contents(), stored, "a failed save changes nothing");
            self.coverage.failures += 1;
        }
        if has_failed || has_notice {
            self.accounted_for.extend(shown.iter().cloned());
        }
        self.accounted_for.extend(after.iter().flat_map(|run| proposals(run)));
        assert!(shown.is_subset(&self.accounted_for), "{shown:?} is not saved");

        let contains = |run: &String, work: &BTreeSet<String>| proposals(run).is_superset(work);
        let is_gone = |run: &&String| !after.iter().any(|other| contains(other, &proposals(run)));
        assert_eq!(before.iter().find(is_gone), None);
    }
}

#[test]
fn no_saved_run_disappears_and_the_user_is_told_about_an_unsaved_one() {
    let mut coverage = Coverage::default();
    for seed in sweep::sample((0..SEEDS).rev()) {
        println!("seed {seed}");
        let browser = Browser::default();
        let mut visit = Visit {
            tabs: vec![browser.open("seed=1")],
            browser,
            rng: Prng::new(seed),
            coverage: &mut coverage,
            accounted_for: BTreeSet::new(),
        };
        for earlier in 0..seed {
            visit.tabs[0].propose(&format!("key-earlier{earlier}=x"));
            visit.save(0, |tab| tab.act(Run::SetSeed(earlier)));
        }
        (0..STEPS).for_each(|number| visit.step(number));
    }
    let rarest = coverage.failures.min(coverage.reloaded_branches);
    if sweep::has_known_coverage() {
        assert!(rarest >= 5, "{coverage:?}");
    }
}
