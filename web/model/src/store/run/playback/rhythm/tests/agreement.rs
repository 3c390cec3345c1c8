//! Plays random user actions, and checks that the text about the current step agrees with the
//! diagram.
use super::{shown, walk};
use crate::action::{Action, Client, Run, Time};
use crate::store::Store;
use crate::store::base::prefs::{Depth, Motion};
use crate::view_model::log_diagram::request;
use crate::view_model::network::messages::messages;
use crate::view_model::rich_text::plain;
use causes::evidence::{Decision, Part};
use cluster::input::{Input, MessageInput, NetworkInput, NodeInput};
use cluster::prng::Prng;
use cluster::view::NodeView;
use diagram::context::Context;
use raft_core::{Index, StateType};
use std::collections::BTreeSet;
use test_support::sweep;

/// One in this many runs is also stepped through in both directions.
const WALK_GAP: u64 = 3;
const CLICKS: usize = 6;
const MAX_FRAMES_PER_CLICK: u64 = 150;

/// Parts of the sentences of a result that the lanes cannot confirm. The oracle of the history
/// checks those.
const NOT_IN_LANES: &[&str] = &[
    "memory when it crashed",
    " reached only ",
    " never sent ",
    " sent to ",
    " last cop",
    "did not accept",
    "in a message, a queue or a WAL",
    "on a majority, but never committed",
    "Another entry is committed at",
    "An entry of a later term is committed",
    "undecided",
    " dropped ",
    "for a quorum",
    "No leader has a working majority",
    "No node can reach a working quorum",
    "Some links are still cut",
    "still cut off from the leader",
    "which the append checked",
    "The check failed",
];

fn random_click(store: &Store, prng: &mut Prng) -> Action {
    let nodes = store.lab().node_summaries();
    let node = &nodes[prng.below(nodes.len() as u64) as usize];
    let message = store.lab().messages().pop();
    match (prng.below(10), message) {
        (0..=2, _) if node.up => Input::Node(node.id, NodeInput::Crash).into(),
        (0..=4, _) if !node.up => Input::Node(node.id, NodeInput::Restart).into(),
        (3, _) if node.isolated => Input::Network(NetworkInput::Heal).into(),
        (3, _) => Input::Network(NetworkInput::Isolate { node: node.id }).into(),
        (4, Some(message)) => Input::Message(message.id, MessageInput::Drop).into(),
        (5, _) => Run::Undo.into(),
        _ => Client::ProposeDraft.into(),
    }
}

/// Reads the two numbers of the first `2 of 3` in a sentence.
fn fraction(text: &str) -> Option<(usize, usize)> {
    let words = Vec::from_iter(text.split(' '));
    words.windows(3).find_map(|it| match it {
        [have, "of", all] => have.parse().ok().zip(all.parse().ok()),
        _ => None,
    })
}

/// One frame's headline and picture.
struct Frame<'a> {
    store: &'a Store,
    headline: String,
    drawn: Context<'a>,
}

impl Frame<'_> {
    fn leader(&self) -> Option<&NodeView> {
        let leaders =
            self.drawn.run.nodes.iter().filter(|it| it.up && it.role == StateType::Leader);
        leaders.max_by_key(|it| it.term)
    }

    /// Returns the leader's last entry whose value the headline quotes.
    fn named_index(&self) -> Option<Index> {
        let leader = self.leader()?;
        let words =
            BTreeSet::from_iter(self.headline.split([' ', ',', '.']).filter(|it| !it.is_empty()));
        let entries = self.store.lab().entries(leader.id, 1..=leader.log.last);
        entries.iter().rfind(|it| words.contains(&*it.text)).map(|it| it.index)
    }

    fn check_quiet(&self) {
        let leader = self.leader().expect("a quiet cluster has a leader");
        for node in self.drawn.run.nodes.iter().filter(|node| node.up) {
            assert_eq!((node.log.last, node.log.committed), (leader.log.last, leader.log.last));
            let row = leader.progress.iter().find(|row| row.follower == node.id);
            assert!(row.is_none_or(|row| row.matched == leader.log.last));
        }
    }

    fn check_committed_marker_moves(&self) {
        let mut before = self.store.run.timeline.clone();
        before.seek(self.store.position() - 1);
        let mut pairs = before.lab().node_summaries().into_iter().zip(&self.drawn.run.nodes);
        assert!(pairs.any(|(old, new)| old.log.committed < new.log.committed));
    }

    fn check_count_is(&self, fraction: (usize, usize)) {
        let part = if self.headline.contains("denied") { Part::Denied } else { Part::Counted };
        for count in &self.drawn.run.evidence.counts {
            let set = &count.sets[0];
            assert_eq!((set.with(part).count(), set.parts.len()), fraction, "{count:?}");
        }
    }

    fn check_count_is_about(&self, index: Index) {
        for count in &self.drawn.run.evidence.counts {
            if let Decision::Commit { entry, .. } = count.decision {
                assert!(entry.index == index || self.headline.contains('…'), "{entry:?}");
            }
        }
    }

    /// Compares what a result says of nodes and writes with the drawn lanes. Returns whether it
    /// has such a sentence.
    fn check_result(&self, result: &str) -> bool {
        let nodes = &self.drawn.run.nodes;
        let mut sentences = Vec::from_iter(result.trim_end().split(". "));
        sentences.retain(|it| !NOT_IN_LANES.iter().any(|part| it.contains(part)));
        for sentence in &sentences {
            let words = Vec::from_iter(sentence.split([' ', ',', '.']));
            let named = || nodes.iter().filter(|it| words.contains(&&*format!("n{}", it.id)));
            let committed = |node: &NodeView| {
                let entries = self.store.lab().entries(node.id, 1..=node.log.committed);
                entries.iter().any(|it| !it.text.is_empty() && words.contains(&&*it.text))
            };
            let is_true = if sentence.contains("still down") {
                named().eq(nodes.iter().filter(|it| !it.up))
            } else if sentence.contains("caught up") {
                let end = |node: &NodeView| (node.log.last, node.log.last_term);
                named().all(|it| Some(end(it)) == self.leader().map(end))
            } else if sentence.contains("is the leader") || sentence.contains("is the new leader") {
                named().eq(self.leader())
            } else if sentence.contains("applied on every node") {
                nodes.iter().all(committed)
            } else if sentence.contains("applied on") {
                named().all(committed)
            } else if sentence.contains("never commit") || sentence.contains("lost with") {
                sentence.contains("survived") || !nodes.iter().any(committed)
            } else if sentence.contains("no node knows") {
                !nodes.iter().any(committed)
            } else if sentence.contains("committed") {
                nodes.iter().any(committed)
            } else if sentence.contains(" in the log") {
                // The previous sentence names the writes, which may be more than it quotes.
                named().all(|it| it.log.last > it.log.committed)
            } else if sentence.contains(" leaders: ") {
                named().all(|it| it.up && it.role == StateType::Leader)
            } else {
                panic!("no rule for “{sentence}”")
            };
            assert!(is_true, "{sentence}: {nodes:#?}");
        }
        !sentences.is_empty()
    }

    /// Checks the frame, and returns the kinds of statement that were checked.
    fn check(&self) -> Vec<&'static str> {
        let store = self.store;
        let mut kinds = Vec::new();
        if messages(store.scene(), &store.playback, &store.selection).is_empty {
            assert!(self.drawn.run.messages.is_empty());
            kinds.push("no messages");
        }
        let narration = shown(store);
        if store.playback.narrated_position(&store.run) != store.position() {
            assert!(!narration.is_quiet);
            kinds.push("past");
            return kinds;
        }
        // The headline must describe the current step or state. The narration's oracle checks that
        // such headlines are true.
        let (depth, locale) = (store.screen().depth(), store.locale());
        let of_state = narration::describe_step(store.lab(), &[], depth);
        let own = [
            store.run.explain_step(store.screen().shown()),
            store.run.describe_step(depth),
            of_state,
        ];
        let is_result = narration.is_result;
        if is_result {
            if self.check_result(&format!("{} {}", self.headline, plain(&narration.explanation))) {
                kinds.push("result");
            }
        } else {
            assert!(own.iter().any(|it| it.headline_text(locale) == self.headline));
        }
        if narration.is_quiet {
            self.check_quiet();
            kinds.push("quiet");
        }
        if self.headline.contains("no node has marked") {
            let committed = self.drawn.run.nodes.iter().map(|it| it.log.committed).max();
            let description = store.run.explain_step(store.screen().shown());
            assert!(committed < description.subject.indexes.iter().copied().max());
        } else if depth == Depth::Etcd && self.headline.contains(" committed") && !is_result {
            // A result comes after the commit. `check_result` has compared it with the logs.
            self.check_committed_marker_moves();
            kinds.push("committed");
        }
        if let Some(index) = self.named_index() {
            self.check_count_is_about(index);
        }
        if let Some(fraction) = fraction(&self.headline) {
            self.check_count_is(fraction);
            kinds.push("count");
        }
        kinds
    }
}

#[test]
fn no_statement_about_the_present_contradicts_the_picture() {
    let kinds = sweep::map(sweep::seeds(200), |seed| {
        let mut kinds = BTreeSet::new();
        let mut prng = Prng::new(seed);
        let nodes = ["3", "5"][prng.below(2) as usize];
        let depth = ["etcd", "etcd", "paper"][prng.below(3) as usize];
        let seed_text = seed.to_string();
        let mut store =
            Store::with_options(&[("nodes", nodes), ("depth", depth), ("seed", &seed_text)]);
        store.playback.motion = Motion::Full;
        let mut waits = BTreeSet::new();
        for _ in 0..CLICKS {
            store.reduce_from_user(random_click(&store, &mut prng));
            // Undo removes steps, and a new proposal can sum up the one before it.
            waits.retain(|position| position + 1 < store.position());
            let mut checked = None;
            for _ in 0..prng.below(MAX_FRAMES_PER_CLICK) {
                if checked.replace(store.position()) != Some(store.position()) {
                    let headline = plain(&shown(&store).headline);
                    // This output appears only if the test fails.
                    println!("seed {seed}, step {}: {headline}", store.position());
                    let request = request(&store, Default::default());
                    kinds.extend(
                        Frame { store: &store, headline, drawn: Context::new(&request) }.check(),
                    );
                }
                if store.playback.is_holding() {
                    waits.insert(store.position());
                }
                store.reduce(Time::Elapsed(100.0));
            }
        }
        if seed % WALK_GAP == 0 {
            walk::check_stops(&mut store, &waits);
        }
        kinds
    });
    let kinds = BTreeSet::from_iter(kinds.into_iter().flatten());
    if sweep::has_known_coverage() {
        assert_eq!(
            Vec::from_iter(kinds),
            ["committed", "count", "no messages", "past", "quiet", "result"]
        );
    }
}
