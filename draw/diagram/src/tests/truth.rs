//! Tests of states in which the diagram could easily be false, and tests of the oracle itself.

use super::*;
use test_support::{misleading, sweep};

/// n1's log ends at 61, and n3 has a conflicting tail from 182 on.
const LONG_LOGS: &str = "cluster nodes=5 clock=off\ncampaign 3\nstabilize\n\
    repeat 60 propose 3 x={n}\nstabilize\ncrash 1\nrepeat 120 propose 3 y={n}\nstabilize\n\
    isolate 3\nrepeat 20 propose 3 z={n}\ncampaign 5\nstabilize\n";

const SNAPSHOT_ARRIVES: &str = "cluster nodes=3 clock=off\ndisk 1 snapshot=3 snapshot-term=1\n\
    disk 2 snapshot=3 snapshot-term=1\ncampaign 1\nstabilize 1 2\nstabilize 3\nstabilize 1\n\
    deliver to=3 type=MsgSnap\n";

/// n3 has committed entry 3, and receives entries 2–4.
const BELOW_COMMIT: &str = "cluster nodes=3 clock=off\ncampaign 1\nstabilize\npropose 1 a=1\n\
    propose 1 b=2\nstabilize 1 2\nstabilize 3\ndrop from=3\nreport-unreachable 1 3\n\
    propose 1 c=3\nstabilize 1\ndeliver to=3\n";

fn judged(run: &Timeline, request: &Request, size: PaneSize) -> DiagramVm {
    let vm = checked(request, size);
    assert_eq!(Oracle::default().faults(run, &vm), [""; 0], "in {size:?}");
    vm
}

/// Lists the folds in which a node has dots, and the indexes of its cells.
fn columns(vm: &DiagramVm, node: u64) -> String {
    let mut groups =
        Vec::from_iter(vm.lane(node).all(Role::Fold).chain(vm.lane(node).all(Role::Cell)));
    groups.sort_by_key(|it| it.id);
    let name = |group: &&Group| match group.target {
        Some(Target::Expand(first, last)) => format!("{first}–{last}"),
        _ => group.id.to_string(),
    };
    Vec::from_iter(groups.iter().map(name)).join(" ")
}

#[test]
fn folds_split_where_a_log_ends_or_diverges_even_after_one_is_expanded() {
    let run = run_to_end(LONG_LOGS);
    let mut table = String::new();
    for expanded in [None, Some(1..=61)] {
        for size in [APP, PHONE, SMALLEST] {
            let mut request = of_run(&run);
            request.selection.expanded = expanded.clone();
            request.narrated.nodes = vec![1, 3];
            let vm = judged(&run, &request, size);
            let mut captions = vm.all(Role::Caption).flat_map(Group::texts);
            assert!(captions.all(|text| f64::from(text.area.right()) <= size.width));
            let sideways = if f64::from(vm.ruler.width) > size.width { ", scrolls" } else { "" };
            table += &format!("n1: {}, n3: {}{sideways}\n", columns(&vm, 1), columns(&vm, 3));
        }
    }
    expect![[r#"
        n1: 1–61, n3: 1–61 62–181 182 183–196 197 198 199 200 201
        n1: 1–61, n3: 1–61 62–181 182 183–200 201
        n1: 1–61, n3: 1–61 62–181 182 183–200 201
        n1: 1–54 55 56 57 58 59 60 61, n3: 1–54 55 56 57 58 59 60 61 62–181 182 183–200 201
        n1: 1–59 60 61, n3: 1–59 60 61 62–181 182 183–200 201
        n1: 1–59 60 61, n3: 1–59 60 61 62–181 182 183–200 201, scrolls
    "#]]
    .assert_eq(&table);
}

#[test]
fn the_entries_of_a_headline_are_unfolded_without_moving_a_lane() {
    let run = run_to_end(
        "cluster nodes=3\ncampaign 1\nrun 1s\nrepeat 60 propose 1 x={n}\nrun 1s\npropose 1 y=1\n",
    );
    for size in random::PANES {
        let mut request = of_run(&run);
        let discs =
            |vm: &DiagramVm| Vec::from_iter(vm.lanes.iter().map(|it| (it.top, it.head.disc)));
        let before = judged(&run, &request, size);
        request.narrated.indexes = vec![5, 20];
        let after = judged(&run, &request, size);
        let folded = |vm| fixture::oracle::folded_entries("n1 sends entries 5–20.", vm);
        assert_eq!((folded(&before), folded(&after)), (vec![5, 20], vec![]));
        assert_eq!(discs(&before), discs(&after));
    }
}

#[test]
fn the_ready_line_and_the_values_follow_a_snapshot() {
    let mut run = run_to_end(SNAPSHOT_ARRIVES);
    let mut lines = Vec::new();
    for _ in 0..9 {
        let vm = judged(&run, &of_run(&run), APP);
        lines.push(
            [Role::Value, Role::Ready]
                .map(|role| vm.lane(3).words(role).replace('*', ""))
                .join(". "),
        );
        let _ = run.push(Input::Node(3, NodeInput::Stage));
    }
    lines.dedup();
    expect![[r#"
        Storage none | unstable snap 3 | committed 3 | applied 0. Ready: install snapshot 3, send 1 MsgAppResp
        Storage snap 3 | unstable snap 3 | committed 3 | applied 0. Ready: send 1 MsgAppResp
        Storage snap 3 | unstable snap 3 | committed 3 | applied 0. Ready: call Advance
        Storage snap 3 | unstable none | committed 3 | applied 3. "#]].assert_eq(&lines.join("\n"));
}

#[test]
fn an_append_below_the_commit_index_is_neither_checked_nor_appended() {
    let run = run_to_end(BELOW_COMMIT);
    let vm = judged(&run, &of_run(&run), APP);
    assert_eq!(vm.lane(3).words(Role::Caption), "");
    expect!["MsgApp n1 → n3: Index 1, LogTerm 1, entries 2–4 · not appended: n3 acknowledges 3"]
        .assert_eq(&vm.words(Role::MessageLabel).concat());
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn every_step_of_the_misleading_scripts_is_drawn_truly() {
    let faults = sweep::map(misleading::SCRIPTS, |(name, source)| {
        let (mut run, mut oracle, mut faults) = (run_to_end(source), Oracle::default(), Vec::new());
        // Scripts that use the clock have many steps, and only the last ones matter.
        run.seek(run.len().saturating_sub(150));
        while run.position() < run.len() && run.step() {
            let mut request = of_run(&run);
            for size in [APP, PHONE] {
                let found = oracle.faults(&run, &checked(&request, size));
                faults.extend(found.iter().map(|it| format!("{name} at {}: {it}", run.position())));
                random::sum_up(&run, &mut request);
            }
        }
        faults
    });
    assert!(faults.concat().is_empty(), "{}", faults.concat().join("\n"));
}

/// Returns one of the misleading scripts at a mark.
fn misleading_at(name: &str, mark: &str) -> Timeline {
    let mut run = run_to_end(misleading::source(name));
    run.seek(run.named(mark).expect("the script has that mark"));
    run
}

/// Draws a run as the app does at a mark.
fn summed_up(run: &Timeline, locale: Locale) -> DiagramVm {
    let mut request = Request { locale, ..of_run(run) };
    random::sum_up(run, &mut request);
    checked(&request, APP)
}

#[test]
fn the_misleading_scripts_have_the_right_words_in_both_languages() {
    let cases = [
        ("long-stale-tail", "answer", Role::Caption),
        ("lost-after-a-rejection", "answer", Role::Caption),
        ("crash-before-fsync", "ready", Role::Ready),
        ("timeout-now", "answer", Role::MessageLabel),
    ];
    let mut table = String::new();
    for (name, mark, role) in cases {
        for locale in [Locale::EN, Locale::ZH] {
            let run = misleading_at(name, mark);
            let vm = match role {
                Role::Caption => summed_up(&run, locale),
                _ => checked(&Request { locale, ..of_run(&run) }, LARGEST),
            };
            table += &format!("{name}: {}\n", vm.words(role).join(" | "));
        }
    }
    expect![[r#"
        long-stale-tail: Next 2 → 1 | hint 1 | old 1–40 stale in Storage | entry 2: no-op
        long-stale-tail: Next 2 → 1 | 提示 1 | 旧条目 1–40 仍在 Storage 中 | 条目 2：no-op
        lost-after-a-rejection: RejectHint 1, LogTerm 1 | Next 3 → 2 | logs agreed up to 1 | lost: never fsynced
        lost-after-a-rejection: RejectHint 1, LogTerm 1 | Next 3 → 2 | 探测确认：索引 1 及之前一致 | 已丢失：从未 fsync
        crash-before-fsync: Ready: persist entry 2 and HardState, send 2 MsgAppResp, apply entry 2
        crash-before-fsync: Ready：持久化条目 2 和 HardState，发送 2 条 MsgAppResp，应用条目 2
        timeout-now: MsgTimeoutNow n1 → n2 · starts an election
        timeout-now: MsgTimeoutNow n1 → n2 · 发起选举
    "#]]
    .assert_eq(&table);
}

#[test]
fn the_oracle_rejects_plausible_but_false_texts() {
    let cases = [
        ("long-stale-tail", 3, Role::Caption, "old 1–32 stale"),
        ("lost-after-a-rejection", 3, Role::Caption, "old entries, deleted"),
        ("third-copy", 2, Role::Block, "in flight"),
        ("third-copy", 2, Role::Client, "waiting"),
        ("third-copy", 2, Role::Machine, "x=1"),
    ];
    for (name, node, role, words) in cases {
        let run = misleading_at(name, "answer");
        let mut vm = summed_up(&run, Locale::EN);
        assert_eq!(Oracle::default().faults(&run, &vm), [""; 0]);
        let lane = vm.lanes.iter_mut().find(|it| it.head.node == node).unwrap();
        let groups = &mut std::rc::Rc::make_mut(lane).drawing.groups;
        let shape = Shape::Text(Text::start(words, Font::PLAIN, Point::default()));
        groups.push(Group { role, marks: vec![Mark { class: "", shape }], ..groups[0].clone() });
        let faults = Oracle::default().faults(&run, &vm);
        assert!(faults.iter().any(|it| it.contains(words)), "{words}: {faults:?}");
    }
}

#[test]
fn the_oracle_finds_a_false_mark_and_a_caption_without_a_rule() {
    let faults = |source, node, change: &dyn Fn(&mut Vec<Group>)| {
        let run = run_to_end(source);
        let mut vm = draw(&run);
        let lane = vm.lanes.iter_mut().find(|it| it.head.node == node).unwrap();
        change(&mut std::rc::Rc::make_mut(lane).drawing.groups);
        Oracle::default().faults(&run, &vm).len()
    };
    let false_words = [
        (SNAPSHOT_ARRIVES, Role::Ready, "Ready: apply entries 1–3"),
        (SNAPSHOT_ARRIVES, Role::Value, "unstable none"),
        (BELOW_COMMIT, Role::Caption, "Next 2: checks entry 1"),
        (BELOW_COMMIT, Role::Caption, "entry 2: a new kind of caption"),
        (BELOW_COMMIT, Role::Head, "new voter"),
    ];
    for (source, role, words) in false_words {
        let add = |groups: &mut Vec<Group>| {
            let shape = Shape::Text(Text::start(words, Font::PLAIN, Point::default()));
            groups.push(Group {
                role,
                marks: vec![Mark { class: "", shape }],
                ..groups[0].clone()
            });
        };
        assert_eq!(faults(source, 3, &add), 1, "{words}");
    }
    let leader = draw(&run_to_end(LONG_LOGS)).lane(5).clone();
    for role in [Role::Fold, Role::Shelf, Role::Bar, Role::Cell] {
        let copy = |groups: &mut Vec<Group>| groups.extend(leader.all(role).cloned());
        assert!(faults(LONG_LOGS, 1, &copy) > 0, "{role:?}");
    }
}

#[test]
fn a_count_needs_the_quorum_that_is_in_force() {
    for (rules, result) in [("", "1 of 5 needs 3"), ("rules-off=quorum-size", "1 of 5 needs 2")] {
        let run =
            run_to_end(&format!("cluster nodes=5 clock=off {rules}\ncampaign 1\nstabilize 1"));
        let vm = judged(&run, &of_run(&run), APP);
        assert_eq!(vm.words(Role::Result), [result]);
    }
}
