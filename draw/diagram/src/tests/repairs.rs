//! Steps through random repairs on a projector, in an embed and on a phone.
use super::*;
use crate::request::Audience;
use crate::request::disclosure::Disclosure;
use cluster::prng::Prng;
use raft_core::{Index, NodeId, ProbeStrategy, ProgressState};
use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;
use test_support::panes::Screen;
use test_support::sweep;

const SCREENS: [Screen; 3] = [Screen::Presentation, Screen::Embed, Screen::Phone];

/// The words by which a text names the hint.
const HINT: [&str; 3] = ["Hint", "hint", "提示"];

/// The older strategies often move `Next` by one entry. The marks of the earlier attempts then take
/// the room of these labels, and the lane leaves them out.
const EXCEPTIONS_OF_OLDER_STRATEGIES: [&str; 2] = ["check", "Next"];

/// Returns a script in which one or two leaders are cut off with writes that they cannot commit.
/// The network then heals, and more writes can arrive during the repairs.
fn random_script(nodes: u64, seed: u64, probe: ProbeStrategy) -> String {
    let mut prng = Prng::stream(seed, nodes);
    let mut ids = Vec::from_iter(1..=nodes);
    ids.rotate_left(prng.below(nodes) as usize);
    ids.swap(1, 1 + prng.below(nodes - 1) as usize);
    let stale_count = if nodes >= 5 { 1 + prng.below(4) as usize / 3 } else { 1 };
    let mut writes = |node: NodeId, key: &str, most: u64| match prng.below(most + 1) {
        0 => String::new(),
        count => format!("repeat {count} propose {node} {key}={{n}}\n"),
    };
    // The older strategies take longer.
    let duration = if probe == ProbeStrategy::TermHint { "600ms" } else { "until quiet" };
    let mut script = format!("cluster nodes={nodes} seed={seed} probe={probe}\n");
    for &stale in &ids[..stale_count] {
        script += &format!("campaign {stale}\nrun 200ms\n{}run 150ms\n", writes(stale, "x", 6));
        script += &format!("isolate {stale}\n{}run 20ms\n", writes(stale, "y", 5));
    }
    let (first, last) = (ids[stale_count], ids[stale_count + 1]);
    script += &format!("campaign {first}\nrun 200ms\n{}run 150ms\n", writes(first, "z", 8));
    script += &format!("campaign {last}\nrun 200ms\nheal\nrun until rejections({}) > 0\n", ids[0]);
    script + &writes(last, "w", 12 * (seed % 2)) + &format!("run {duration}\n")
}

/// Returns the steps from the sending of each rejected append to the return to Replicate. Repairs
/// that overlap are joined.
fn repairs(run: &mut Timeline) -> Vec<RangeInclusive<usize>> {
    let (mut sent_at, mut started, mut found) = (BTreeMap::new(), BTreeMap::new(), Vec::new());
    run.seek(0);
    while run.position() < run.len() && run.step() {
        let mut delivered = None;
        for event in run.events() {
            match event {
                Event::Network(NetworkEvent::Sent { message }) => {
                    sent_at.insert(message.id, run.position());
                }
                Event::Network(NetworkEvent::Delivered { message }) => delivered = Some(message.id),
                Event::Log(LogEvent::AppRejected { follower, .. }) => {
                    started.entry(*follower).or_insert(sent_at[&delivered.unwrap()]);
                }
                Event::Log(LogEvent::ProgressChanged { follower, before, after, .. })
                    if before.state != after.state && after.state == ProgressState::Replicate =>
                {
                    found.extend(started.remove(follower).map(|start| (start, run.position())));
                }
                _ => {}
            }
        }
    }
    found.sort_unstable();
    let mut joined: Vec<RangeInclusive<usize>> = Vec::new();
    for (start, end) in found {
        match joined.last_mut() {
            Some(last) if last.contains(&start) => *last = *last.start()..=end.max(*last.end()),
            _ => joined.push(start..=end),
        }
    }
    joined
}

fn draw_on(run: &Timeline, screen: Screen, depth: Depth, locale: Locale) -> DiagramVm {
    let mut request = Request { locale, ..in_view(run, depth) };
    if screen == Screen::Presentation {
        request.audience = Audience::Room;
    }
    let (width, height) =
        screen.free_play_pane(request.run.lab().nodes().len(), depth == Depth::Etcd);
    checked(&request, PaneSize::new(width, height))
}

/// Returns the scale, the place of each lane, and that of each label of the ruler up to `last`.
fn frame(vm: &DiagramVm, last: Index) -> (Scale, Vec<i32>, Vec<(String, i32)>) {
    let labels = vm.ruler.all(Role::Index).chain(vm.ruler.all(Role::Fold));
    let columns = labels.filter(|it| it.id <= last).map(|it| (it.words(), first_box(it).x));
    (vm.scale, vm.lanes.iter().map(|lane| lane.top).collect(), columns.collect())
}

/// Returns the parts of the backoff in this step that lack their label.
fn unlabelled_parts(run: &Timeline, vm: &DiagramVm) -> Vec<&'static str> {
    let mut missing = Vec::new();
    for event in run.events() {
        let Event::Log(LogEvent::RejectHandled {
            leader,
            follower,
            hint,
            search,
            state,
            next_before,
            next_after,
            strategy,
            stale: false,
            ..
        }) = *event
        else {
            continue;
        };
        let has = |node, words: &[&str]| {
            let captions = vm.lane(node).words(Role::Caption);
            words.iter().any(|it| captions.contains(it))
        };
        let uses_hint = state == ProgressState::Probe && strategy != ProbeStrategy::Decrement;
        let parts = [
            ("check", has(follower, &["no entry", ", not ", "没有条目", "，不是"])),
            ("hint", !uses_hint || has(follower, &HINT)),
            ("skip", !uses_hint || search == hint || has(leader, &["skips", "跳过"])),
            ("Next", has(follower, &[&format!("{next_before} → {next_after}")])),
        ];
        missing.extend(parts.iter().filter(|(_, is_labelled)| !is_labelled).map(|(part, _)| part));
        if strategy != ProbeStrategy::TermHint {
            missing.retain(|part| !EXCEPTIONS_OF_OLDER_STRATEGIES.contains(part));
        }
    }
    missing
}

#[test]
fn a_repair_keeps_its_columns_and_every_part_of_its_backoff_has_a_label() {
    let cases_of = |probe, count| {
        let seeds = sweep::first_seed() + 1..;
        let cases = seeds.flat_map(move |seed| (3..=7).map(move |nodes| (nodes, seed, probe)));
        cases.take(sweep::size(count) as usize)
    };
    // In these, a phone has no room for the hint beside its entry.
    let crowded =
        [(6, 6), (5, 10), (6, 21)].map(|(nodes, seed)| (nodes, seed, ProbeStrategy::TermHint));
    let cases = cases_of(ProbeStrategy::TermHint, 120)
        .chain(crowded)
        .chain(cases_of(ProbeStrategy::LastIndex, 15))
        .chain(cases_of(ProbeStrategy::Decrement, 15));
    let results = sweep::map(cases, |(nodes, seed, probe)| {
        let mut run = run_to_end(&random_script(nodes, seed, probe));
        let view = [
            (Depth::Etcd, Locale::EN),
            (Depth::Etcd, Locale::EN),
            (Depth::Paper, Locale::EN),
            (Depth::Etcd, Locale::ZH),
        ];
        let (depth, locale) = view[(seed + nodes) as usize % view.len()];
        let (mut faults, mut oracle, mut thin) = (BTreeSet::new(), Oracle::default(), false);
        let repairs = repairs(&mut run);
        assert!(!repairs.is_empty(), "{nodes} nodes, seed {seed}, {probe}");
        for steps in repairs {
            run.seek(*steps.start());
            let last = run.chronicle().longest_log_until(run.position());
            let frames = SCREENS.map(|it| frame(&draw_on(&run, it, depth, locale), last));
            for position in steps {
                run.seek(position);
                for (screen, first) in SCREENS.into_iter().zip(&frames) {
                    let vm = draw_on(&run, screen, depth, locale);
                    thin |= vm.lanes.iter().any(|lane| lane.head.is_thin);
                    let mut found = Vec::new();
                    if frame(&vm, last) != *first {
                        found.push("the layout changes".to_owned());
                    }
                    let unlabelled = unlabelled_parts(&run, &vm);
                    found.extend(
                        unlabelled.iter().map(|part| format!("no label for {part} at {position}")),
                    );
                    if locale == Locale::EN {
                        found.extend(oracle.faults(&run, &vm));
                    }
                    let at = format!("{nodes} nodes, seed {seed}, {probe}, {screen:?}");
                    faults.extend(found.iter().map(|fault| format!("{at}: {fault}")));
                }
            }
        }
        (faults, thin)
    });
    let faults = Vec::from_iter(results.iter().flat_map(|(faults, _)| faults.iter().cloned()));
    assert!(faults.is_empty(), "{}", faults.join("\n"));
    assert!(results.iter().any(|(_, has_thin_lines)| *has_thin_lines));
}

const STALE_LEADER: &str =
    "cluster nodes=5\ncampaign 5\nrun 200ms\nrepeat 4 propose 5 x={n}\nrun 200ms
    isolate 5\nrepeat 4 propose 5 y={n}\ncampaign 1\nrun 200ms\nrepeat 3 propose 1 z={n}\nrun 200ms
    campaign 2\nrun 200ms\n";

fn thin_nodes(vm: &DiagramVm) -> Vec<NodeId> {
    vm.lanes.iter().filter(|lane| lane.head.is_thin).map(|lane| lane.head.node).collect()
}

#[test]
fn on_a_projector_idle_followers_give_their_room_to_commands_and_discarded_entries() {
    let mut run = run_to_end(&format!("{STALE_LEADER}heal"));
    let presented = |run: &Timeline| draw_on(run, Screen::Presentation, Depth::Etcd, Locale::EN);
    assert_eq!(thin_nodes(&presented(&run)), [0; 0]);
    step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::Truncated { .. })));
    let vm = presented(&run);
    assert_eq!((thin_nodes(&vm), vm.scale), (vec![1, 3, 4], Scale(150)));
    assert_eq!(vm.lane(5).words(Role::DeletedCell), "1 y=1 | 1 y=2 | 1 y=3 | 1 y=4");
    assert_eq!(thin_nodes(&checked(&of_run(&run), LARGEST)), [0; 0]);
    (0..300).for_each(|_| assert!(run.step()));
    assert_eq!(thin_nodes(&presented(&run)), [0; 0]);
}

#[test]
fn on_a_phone_the_repaired_follower_names_its_state_and_nothing_scrolls() {
    let mut run = run_to_end(&format!("{STALE_LEADER}heal"));
    step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::RejectHandled { .. })));
    let vm = draw_on(&run, Screen::Phone, Depth::Etcd, Locale::EN);
    assert!(vm.lane(5).words(Role::Progress).starts_with("Probe") && !vm.scrolls);
}

#[test]
fn no_lane_becomes_thin_under_steady_writes_or_while_predict_might_ask() {
    for (commands, disclosure) in
        [("load 10/s\nheal", Disclosure::ALL), ("heal", Disclosure::NO_FORECASTS)]
    {
        let mut run = run_to_end(&format!("{STALE_LEADER}{commands}"));
        step_until_event(&mut run, |it| matches!(it, Event::Log(LogEvent::AppRejected { .. })));
        let mut request = of_run(&run);
        request.disclosure = disclosure;
        assert_eq!(thin_nodes(&checked(&request, EMBED)), [0; 0], "{commands}");
    }
}
