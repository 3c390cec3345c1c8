//! Plays random ordinary actions, and compares the places of the nodes, the columns and the
//! controls between consecutive stops. Every move needs a reason that the run's events give.

use crate::app::App;
use cluster::prng::Prng;
use course::link::Link;
use diagram::fixture::moves::{Reason, Watcher};
use e2e::{Result, Size};
use serde::Deserialize;
use serde_json::json;
use std::collections::{BTreeMap, BTreeSet};
use test_support::sweep;

const ACTIONS: usize = 16;
/// The most stops between two actions. A write has about five.
const MAX_STOPS_PER_ACTION: u64 = 8;
/// After the columns have moved for a longer log, they have room for this many entries.
const MIN_GROWTH: u64 = 3;

#[derive(Deserialize)]
struct Stop {
    position: usize,
    headline: String,
    /// The node and the top of each lane.
    lanes: Vec<(u64, i32)>,
    /// How far the lanes are scrolled, if they do not fit.
    scrolled: i32,
    ring: BTreeMap<String, (i32, i32)>,
    /// The first index, the last index and the centre of each column.
    columns: Vec<(u64, u64, i32)>,
    controls: BTreeMap<String, (i32, i32)>,
}

impl Stop {
    fn has_order_of(&self, other: &Stop) -> bool {
        self.lanes.iter().map(|it| it.0).eq(other.lanes.iter().map(|it| it.0))
            && self.ring == other.ring
    }

    /// The last column has no entry yet, and can be narrower.
    fn has_columns_of(&self, before: &Stop) -> bool {
        let end = |stop: &Stop| stop.columns.iter().map(|it| it.1).max().unwrap_or(0);
        let shared_end = end(self).min(end(before));
        let shared = |stop: &Stop| {
            BTreeSet::from_iter(stop.columns.iter().copied().filter(|it| it.1 < shared_end))
        };
        shared(self) == shared(before)
    }

    fn has_folded(&self, index: u64) -> bool {
        self.columns.iter().any(|(first, last, _)| first < last && (first..=last).contains(&&index))
    }

    fn moved_controls(&self, before: &Stop) -> Vec<&str> {
        let has_moved = |name, place| before.controls.get(name).is_some_and(|old| old != place);
        let moved = self.controls.iter().filter(|(name, place)| has_moved(*name, *place));
        moved.map(|(name, _)| name.as_str()).collect()
    }
}

/// Returns the keys of a user who mostly writes, and repairs each fault after a while.
fn random_keys(nodes: u64, prng: &mut Prng) -> Vec<String> {
    let (mut keys, mut faulty) = (vec!["ArrowRight".to_owned()], Vec::new());
    for _ in 0..ACTIONS {
        let node = 1 + prng.below(nodes);
        let has_room = faulty.len() < (nodes as usize - 1) / 2
            && faulty.iter().all(|it: &(u64, _)| it.0 != node);
        let action = match prng.below(8) {
            0 if has_room => {
                faulty.push((node, "r"));
                format!("{node} c")
            }
            1 | 2 if has_room => {
                faulty.push((node, "x"));
                format!("{node} x")
            }
            3 | 4 if !faulty.is_empty() => {
                let (node, repair) = faulty.remove(0);
                format!("{node} {repair}")
            }
            _ => "p".to_owned(),
        };
        keys.extend(action.split(' ').map(str::to_owned));
        let stops = MAX_STOPS_PER_ACTION / 2 + prng.below(MAX_STOPS_PER_ACTION / 2 + 1);
        keys.extend((0..stops).map(|_| "ArrowRight".to_owned()));
    }
    keys
}

/// The moves by what has moved and why.
#[derive(Default)]
struct Tally {
    stops: usize,
    moves: BTreeMap<String, usize>,
    faults: Vec<String>,
}

impl Tally {
    fn add(&mut self, part: &str, reason: Option<String>, at: &str) {
        if reason.is_none() {
            self.faults.push(format!("{at}: the {part} move"));
        }
        let reason = reason.unwrap_or_else(|| "no reason".to_owned());
        *self.moves.entry(format!("{part}, {reason}")).or_default() += 1;
    }

    fn add_run(&mut self, name: &str, link: &str, stops: &[Stop]) {
        let link = Link::parse(link).expect("the link is valid");
        let run = link.open().expect("the link opens").timeline;
        let mut watcher = Watcher::new(&run);
        watcher.advance(&run, stops[0].position);
        let mut next_growth = 0;
        for (before, stop) in stops.iter().zip(&stops[1..]) {
            let reasons = watcher.advance(&run, stop.position);
            let first_of = |allowed: &[Reason]| {
                allowed.iter().find(|it| reasons.contains(it)).map(|it| format!("{it:?}"))
            };
            let at = format!("{name}, step {}, “{}”", stop.position, stop.headline);
            self.stops += usize::from(stop.position > before.position);
            if !stop.has_order_of(before) {
                self.add("nodes", first_of(&[Reason::ScatteredSides]), &at);
            } else if stop.lanes != before.lanes {
                self.add("lanes", first_of(&[Reason::RepairStarts, Reason::RepairEnds]), &at);
            }
            if stop.scrolled != before.scrolled {
                // Lanes that do not fit scroll to the one that a new headline is about.
                let reason = (stop.headline != before.headline).then(|| "Scrolling".to_owned());
                self.add("lanes", reason, &at);
            }
            if !stop.has_columns_of(before) {
                let mut reason = None;
                if watcher.longest_log() >= next_growth && reasons.contains(&Reason::LogGrows) {
                    next_growth = watcher.longest_log() + MIN_GROWTH;
                    reason = first_of(&[Reason::LogGrows]);
                }
                let others = [
                    Reason::RepairStarts,
                    Reason::RepairEnds,
                    Reason::Truncation,
                    Reason::Backlog,
                    Reason::OldEntries,
                ];
                // A headline unfolds the entries that it names, and the next one folds them again.
                let names_fold = |told: &Stop, other: &Stop| {
                    watcher.indexes_in(&told.headline).into_iter().any(|it| other.has_folded(it))
                };
                let is_named = names_fold(stop, before) || names_fold(before, stop);
                let named = is_named.then(|| "NamedEntries".to_owned());
                let at = format!("{at}, from {:?} to {:?}", before.columns, stop.columns);
                self.add("columns", reason.or(first_of(&others)).or(named), &at);
            }
            let moved = stop.moved_controls(before);
            if !moved.is_empty() {
                // On a phone, Undo gives up its label for *Heal network*.
                let has_heal = |it: &Stop| it.controls.contains_key("heal");
                let is_for_heal = moved == ["undo"] && has_heal(before) != has_heal(stop);
                let reason = is_for_heal.then(|| "Heal".to_owned());
                self.add("controls", reason, &format!("{at}, {moved:?}"));
            }
        }
    }
}

#[tokio::test]
async fn nodes_columns_and_controls_move_only_for_a_reason() -> Result {
    let screens = [
        ("laptop", Size::new(1366, 768), ""),
        ("projector", Size::PROJECTOR, "f"),
        ("phone", Size::PHONE, ""),
    ];
    let cases = (3..=7).flat_map(|nodes| screens.map(|screen| (nodes, screen)));
    let (app, mut tally) = (App::open(Size::DESKTOP, "?").await?, Tally::default());
    for (seed, (nodes, (screen, size, key))) in sweep::sample((1..).zip(cases)) {
        app.page.resize(size).await?;
        app.visit(&format!("?depth=etcd&nodes={nodes}&seed={seed}")).await?;
        app.keys(key).await?;
        let keys = json!(random_keys(nodes, &mut Prng::new(seed)));
        let stops: Vec<Stop> = app
            .page
            .read(&format!("{} return stopsAfter({keys})", include_str!("stillness.js")))
            .await?;
        app.keys(&format!("{key} u")).await?;
        app.page.wait_for_element("[data-name=share-link]").await?;
        let link: String =
            app.page.read("return document.querySelector('[data-name=share-link]').value").await?;
        tally.add_run(&format!("{nodes} nodes, {screen}"), &link, &stops);
    }
    println!("moves per hundred of {} stops:", tally.stops);
    for (kind, count) in &tally.moves {
        println!("  {kind}: {:.1}", (100 * count) as f64 / tally.stops as f64);
    }
    assert!(tally.faults.is_empty(), "{}", tally.faults.join("\n"));
    app.finish().await
}

/// Returns the places of the controls and of the texts beside the logs.
async fn places(app: &App) -> Result<BTreeMap<String, (i32, i32)>> {
    app.page.wait_for_layout().await?;
    let script = "return Object.fromEntries([...document.querySelectorAll('[data-name]')]
        .filter((it) => it.checkVisibility({ visibilityProperty: true }) && !it.closest('.notices, .hidden, .logs'))
        .map((it) => [it.dataset.name, it.getBoundingClientRect()])
        .map(([name, { left, top }]) => [name, [left, top].map(Math.round)]))";
    app.page.read(script).await
}

#[tokio::test]
async fn a_notice_a_panel_and_the_controls_of_the_first_step_move_nothing() -> Result {
    let app = App::open(Size::new(1366, 768), "?").await?;
    let cases = [
        ("?", "Control+z", "notice"),
        ("?", "ArrowRight", "speed"),
        ("?scenario=election", "Control+z", "notice"),
        ("?scenario=election", "l", "marks-dialog"),
        ("?lesson=07", "Control+z", "notice"),
        ("?lesson=07&present", "Control+z", "notice"),
    ];
    for (query, key, result) in cases {
        app.visit(query).await?;
        app.until(|view| !query.contains("lesson") || view.has("lesson")).await?;
        let before = places(&app).await?;
        app.keys(key).await?;
        app.until(|view| view.has(result)).await?;
        let mut moved = places(&app).await?;
        moved.retain(|name, place| before.get(name).is_some_and(|old| old != place));
        assert!(moved.is_empty(), "{query} {key}: {moved:?}");
    }
    app.finish().await
}
