//! Tests of the Backoff diagram.
mod case;
mod oracle;

use super::*;
use crate::backoff::content::{Probes, ProbesContext};
use crate::request::backoff::{Follower, NoBackoff};
use case::{Case, Round, Truth, compared, observe};
use i18n::keys;
use test_support::sweep;
use what_if::strategies::{BackoffComparison, Course, Finder, Hint, RejectedProbe, Search};

/// The pane of a presentation at 1280×720, with some room to spare for a taller caption.
const PROJECTOR: PaneSize = PaneSize::new(1280.0, 540.0);
const SHORT_PHONE: PaneSize = PaneSize::new(378.0, 300.0);
const PANES: [PaneSize; 7] = [PROJECTOR, APP, EMBED, PHONE, SHORT_PHONE, SMALLEST, LARGEST];

fn context(shown: Result<Probes, NoBackoff>, locale: Locale) -> ProbesContext {
    let followers = (2..=9).map(|node| Follower { node, letter: None }).collect();
    ProbesContext { shown, followers, chosen: Some(3), selected: None, locale }
}

/// Draws the diagram, and panics if one of its texts overlaps anything.
fn draw_checked(context: &ProbesContext, size: PaneSize) -> DiagramVm {
    let vm = crate::backoff::marks::draw(context, &Look::of_logs(Depth::Etcd), size);
    let faults = overlaps::faults(&vm);
    assert!(faults.is_empty(), "{size:?}: {faults:#?}");
    vm
}

fn draw_probes(probes: Probes, size: PaneSize) -> DiagramVm {
    draw_checked(&context(Ok(probes), probes.locale), size)
}

fn in_english(backoff: &BackoffComparison, probe: usize) -> Probes<'_> {
    Probes { backoff, probe, locale: Locale::EN, depth: Depth::Paper }
}

/// Returns the first probes, one in the middle and the last ones.
fn some_probes(backoff: &BackoffComparison) -> impl Iterator<Item = usize> {
    let count = backoff.probe_count();
    (1..=count).filter(move |probe| *probe <= 3 || *probe == count / 2 || probe + 1 >= count)
}

fn as_truth(course: &Course) -> Truth {
    let round = |it: &RejectedProbe| {
        let hint = match it.hint {
            Hint::None => (0, 0),
            Hint::LastIndex(index) => (index, 0),
            Hint::FirstOfTerm(entry) | Hint::Candidate(entry) => (entry.index, entry.term),
        };
        Round { rejected: it.index, hint, next: it.next }
    };
    let rounds = course.rejections.iter().map(round).collect();
    Truth { rounds, has_snapshot: course.needs_snapshot }
}

#[test]
fn the_rows_agree_with_real_runs_and_with_a_model_of_the_paper() {
    let mut snapshots = 0;
    for seed in sweep::seeds(2_000) {
        let case = Case::random(seed);
        let truths = case.truths();
        let own = ["decrement", "last-index", "term-hint"][seed as usize % 3];
        let backoff = compared(&case.run(own));
        assert_eq!(backoff.courses.each_ref().map(as_truth), truths, "seed {seed}: {case:?}");
        assert_eq!(backoff.actual, backoff.courses[[0, 1, 3][seed as usize % 3]].strategy);
        snapshots += usize::from(truths[0].has_snapshot);
    }
    assert!(snapshots > 0);
}

#[test]
fn in_replicate_the_rows_agree_with_real_runs() {
    for (row, probe) in [(0, "decrement"), (1, "last-index"), (3, "term-hint")] {
        let run = run_to_end(&format!(
            "cluster nodes=3 probe={probe} clock=off\ncampaign 1\nstabilize\nisolate 3\n\
             repeat 3 propose 1 x={{n}}\nstabilize\nheal\npropose 1 y=1\nstabilize\n"
        ));
        let backoff = compared(&run);
        assert!(backoff.is_replicating);
        let headings = draw_probes(in_english(&backoff, 1), APP).words(Role::Heading);
        assert!(!headings.contains(&"the paper".to_owned()), "{headings:?}");
        assert_eq!(as_truth(&backoff.courses[row]), observe(run), "{probe}");
    }
}

#[test]
fn every_text_and_sign_is_true_and_overlaps_nothing() {
    for seed in sweep::seeds(600) {
        let case = Case::random(seed);
        let (truths, backoff) = (case.truths(), compared(&case.run("term-hint")));
        for (probe, size) in some_probes(&backoff).flat_map(|it| PANES.map(|size| (it, size))) {
            println!("seed {seed}, probe {probe}, {size:?}");
            let probes = in_english(&backoff, probe);
            oracle::Oracle { vm: &draw_probes(probes, size), case: &case, probe }.check(&truths);
            draw_probes(Probes { depth: Depth::Etcd, ..probes }, size);
            draw_probes(Probes { locale: Locale::ZH, ..probes }, size);
        }
    }
}

#[test]
fn nothing_moves_between_probes() {
    let fixed = |vm: DiagramVm| {
        let roles = [Role::Index, Role::Choice, Role::Cell, Role::Fold, Role::Snapshot, Role::Head];
        let groups = roles.into_iter().chain([Role::Border, Role::Key]).flat_map(|it| vm.all(it));
        let names = vm.all(Role::Heading).filter(|it| it.texts().all(|it| it.font.is_bold));
        (vm.scale, vm.overlay.height, Vec::from_iter(groups.chain(names).cloned()))
    };
    for seed in sweep::seeds(200) {
        let backoff = compared(&Case::random(seed).run("term-hint"));
        for size in PANES {
            let first = fixed(draw_probes(in_english(&backoff, 1), size));
            for probe in some_probes(&backoff) {
                assert_eq!(fixed(draw_probes(in_english(&backoff, probe), size)), first);
            }
        }
    }
}

#[test]
fn on_a_projector_the_texts_are_large_and_the_diagram_fills_the_pane() {
    let large = [Role::Cell, Role::Index, Role::Caption, Role::Check, Role::Result, Role::Node];
    for (seed, locale) in sweep::seeds(200).zip([Locale::EN, Locale::ZH].into_iter().cycle()) {
        let backoff = compared(&Case::random(seed).run("term-hint"));
        let probes = Probes { locale, ..in_english(&backoff, backoff.probe_count()) };
        let vm = draw_probes(probes, PROJECTOR);
        let pixels = |length| vm.scale.to_hundredths_of_pixel(length) / 100;
        for group in vm.drawings().flat_map(|it| &it.groups) {
            let is_role = group.words() == locale.get(keys::ROLE_LEADER);
            let least = if large.contains(&group.role) || is_role { 19 } else { 14 };
            assert!(group.texts().all(|it| pixels(it.font.size) >= least), "{group:?}");
        }
        let height = pixels(vm.ruler.height + vm.overlay.height);
        assert!((530..=540).contains(&height) && !vm.scrolls, "{height}");
        assert!((1275..=1280).contains(&pixels(vm.ruler.width)));
    }
}

#[test]
fn screen_readers_get_the_probes_of_figure_7_f() {
    let backoff = Finder::default().find(&figure_7(), Search::Upcoming, &[7]).unwrap();
    let vm = draw_probes(Probes { depth: Depth::Etcd, ..in_english(&backoff, 2) }, APP);
    let rows = vm.text.nodes.rows.iter().chain(&vm.text.entries.rows);
    expect![[r#"
        Decrement, the paper | 2 | Rejected at index 10 (no hint), so Next becomes 10. Rejected at index 9 (no hint), so Next becomes 9.
        Last index, etcd 3.4 and earlier | 2 | Rejected at index 10 (hint: last index 11), so Next becomes 10. Rejected at index 9 (hint: last index 11), so Next becomes 9.
        Conflicting term, the paper, section 5.3 | 2 | Rejected at index 10 (hint: term 3 from index 7), so Next becomes 7. Rejected at index 6 (hint: term 2 from index 4), so Next becomes 4.
        Term hint, etcd 3.5 and later, this run | 1 | Rejected at index 10 (RejectHint 10, LogTerm 3), so Next becomes 4. Accepted at index 3.
        1 | 1 | 1
        2 | 1 | 1
        3 | 1 | 1
        4 | 4 | 2
        5 | 4 | 2
        6 | 5 | 2
        7 | 5 | 3
        8 | 6 | 3
        9 | 6 | 3
        10 | 6 | 3
        11 | 8 | 3
    "#]].assert_eq(&String::from_iter(rows.map(|row| row.join(" | ") + "\n")));
    assert!(vm.words(Role::Caption).contains(&"RejectHint 10, LogTerm 3".to_owned()));
    assert!(vm.words(Role::Caption).contains(&"Next 11 → 4".to_owned()));
}

#[test]
fn each_reason_for_having_no_backoff_fits_and_each_button_can_be_touched() {
    let reasons = [keys::PROBES_NONE, keys::PROBES_NONE_OF, keys::PROBES_HELD_BACK];
    for (locale, key) in
        [Locale::EN, Locale::ZH].into_iter().flat_map(|it| reasons.map(|key| (it, key)))
    {
        for size in PANES {
            let reason = locale.format(key, i18n::args![node = 3]);
            let none = NoBackoff { reason: reason.clone(), offers_rejection: true };
            let vm = draw_checked(&context(Err(none), locale), size);
            assert_eq!(vm.words(Role::Caption).concat().replace(' ', ""), reason.replace(' ', ""));
            let buttons = Vec::from_iter(vm.all(Role::Choice).map(first_box));
            assert_eq!(buttons.len(), 9);
            assert!(buttons.iter().all(|it| it.width >= 24 && it.height >= 24), "{buttons:?}");
        }
    }
}
