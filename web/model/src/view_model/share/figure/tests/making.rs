//! Makes figures in Share.

use super::{headlines, in_layout, make_figure, nodes, random_run, shown};
use crate::action::{Command, Direction, FigureAction, RangeEnd, Select, ShareFormat, Study, Time};
use crate::store::Store;
use crate::store::fixture::{at_backoff, lesson_files, url_options};
use crate::view_model::share::figure::Width;
use crate::view_model::share::figure::file::FigureFile;
use crate::view_model::share::{share, text_to_copy};
use cluster::input::{Input, NodeInput};
use diagram::request::look::Diagram;
use expect_test::expect;

fn of_repair() -> Store {
    let mut store = at_backoff();
    make_figure(&mut store);
    store
}

fn range(store: &Store) -> Vec<usize> {
    share(store).figure_form.unwrap().ends.iter().map(|end| end.position).collect()
}

fn file(store: &Store) -> String {
    FigureFile::new(store).unwrap().write("", "")
}

#[test]
fn a_step_of_a_repair_gives_the_whole_repair_with_its_two_nodes() {
    let figure = shown(&of_repair()).figure;
    assert_eq!(nodes(&figure), ["n1", "n3"]);
    expect![[r#"
        n1 sends MsgApp to n3 with Index 5 and LogTerm 3.
        n3 rejects the MsgApp: its log ends at index 4.
        n3 responds with MsgAppResp: Reject, RejectHint 4, LogTerm 2.
        n3 rejected the MsgApp, so n1 moves Next back from 6 to 3.
        n1 sends entries 3–7 to n3.
        n3 discards entries 3–4: its entry 3 has term 2, but n1’s has term 3.
        n3 appends entries 3–7 to Storage.
        n3 moves applied to 7.
        n1 moves n3’s Progress from Probe to Replicate.
    "#]]
    .assert_eq(&headlines(&figure));
}

#[test]
fn after_a_write_the_figure_is_that_write() {
    let mut store = Store::with_scenario("first-light");
    store.reduce(Time::End);
    let write = NodeInput::Propose { data: "z=9".into() };
    store.reduce(Command::Input(Box::new(Input::Node(store.run.leader().unwrap(), write))));
    store.repeat(3, Time::Step);
    make_figure(&mut store);
    expect![[r#"
        n3 appends z=9 to its log as entry 2.
        n3 appends z=9 to Storage.
        n3 sends z=9 to n1, n2.
        z=9 leaves n3’s unstable.
        n2 appends z=9 in memory (unstable).
        z=9 is on a quorum of disks in the leader’s term and can no longer be lost, but no node knows that yet.
        n2 appends z=9 to Storage.
        z=9 leaves n2’s unstable.
        n1 appends z=9 to Storage.
        n3 knows that z=9 is committed.
        n3 moves applied to 2.
        n2 learns that z=9 is committed.
        n2 moves applied to 2.
        n1 moves applied to 2.
    "#]].assert_eq(&headlines(&shown(&store).figure));
}

#[test]
fn writes_that_fill_a_window_give_one_figure_that_says_so() {
    let mut store =
        Store::with_options(&[("scenario", "inflights"), ("depth", "etcd"), ("step", "64")]);
    make_figure(&mut store);
    let figure = shown(&store).figure;
    assert!(nodes(&figure).len() > 1 && figure.stops.len() > 3, "{}", headlines(&figure));
    assert!(figure.stops.iter().any(|stop| stop.reason.contains("Inflights is full")));
}

#[test]
fn the_stops_of_a_backoff_are_its_probes() {
    let mut store = of_repair();
    store.reduce(Select::Diagram(Diagram::Backoff));
    assert_eq!(range(&store), [0; 0]);
    expect![[r#"
        The first probe checks entry 5. n3 has no such entry, so it rejects.
        n3 accepts probe 2 with Term hint.
        n3 accepts probe 3 with Conflicting term.
        n3 rejects 1 probe with Term hint, but 3 with Decrement.
    "#]]
    .assert_eq(&headlines(&shown(&store).figure));
}

#[test]
fn the_preview_leaves_the_run_where_it_is() {
    let mut store = of_repair();
    let before = (store.position(), store.run.timeline.len());
    store.reduce(Time::End);
    assert_eq!(shown(&store).stop + 1, shown(&store).figure.stops.len());
    store.reduce(FigureAction::ToggleForm);
    assert_eq!((store.position(), store.run.timeline.len()), before);
}

#[test]
fn the_author_changes_the_range_and_the_nodes() {
    let mut store = of_repair();
    let whole = shown(&store).figure;
    store.reduce(FigureAction::Move(RangeEnd::First, Direction::Next));
    store.reduce(FigureAction::Move(RangeEnd::Last, Direction::Previous));
    let inner = Vec::from_iter(whole.stops[1..whole.stops.len() - 1].iter().map(|it| &it.headline));
    assert!(shown(&store).figure.stops.iter().map(|it| &it.headline).eq(inner));
    store.reduce(FigureAction::ToggleNode(2));
    assert_eq!(nodes(&shown(&store).figure), ["n1", "n3", "n2"]);
}

#[test]
fn a_wrong_step_keeps_the_figure_and_gets_its_reason() {
    let mut store = of_repair();
    let before = range(&store);
    for (typed, reason) in [("soon", "soon"), ("90000", "at most 100 stops")] {
        store.reduce(FigureAction::Type(RangeEnd::Last, typed.to_owned()));
        let problem = share(&store).figure_form.unwrap().problem.unwrap();
        assert!(problem.contains(reason), "{problem}");
        assert_eq!(range(&store), before);
    }
}

#[test]
fn the_iframe_opens_the_figure_of_the_preview() {
    for diagram in [Diagram::Logs, Diagram::Storage, Diagram::Backoff, Diagram::Network] {
        let mut store = of_repair();
        store.reduce(Select::Diagram(diagram));
        let iframe = text_to_copy(&store, ShareFormat::FigureIframe).unwrap();
        let url = iframe.split('"').nth(3).unwrap().replace("&amp;", "&");
        let embed = Store::with_options(&url_options(&url));
        assert!(embed.is_figure(), "{url}");
        for width in [Width::Wide, Width::Narrow] {
            assert!(in_layout(&embed, width).stops == in_layout(&store, width).stops, "{url}");
        }
    }
}

#[test]
fn the_iframe_of_a_random_run_opens_the_figure_of_the_preview_and_ends_with_it() {
    for seed in 0..6 {
        let mut store = random_run(seed, 150);
        store.reduce(Time::Seek(store.run.timeline.len() * (seed as usize + 2) / 8));
        make_figure(&mut store);
        let iframe = text_to_copy(&store, ShareFormat::FigureIframe).unwrap();
        let url = iframe.split('"').nth(3).unwrap().replace("&amp;", "&");
        let embed = Store::with_options(&url_options(&url));
        let [own, embedded] = [&store, &embed].map(|it| in_layout(it, Width::Wide));
        assert_eq!(headlines(&embedded), headlines(&own), "seed {seed}");
        assert!(embedded.stops == own.stops, "seed {seed}");
        assert_eq!(embed.run.timeline.len(), range(&store)[1], "seed {seed}");
    }
}

#[test]
fn a_lesson_card_gives_a_figure_without_its_text_or_its_future() {
    let mut store = Store::with_options(&[("lesson", "07"), ("mark", "rejected")]);
    store.reduce(Study::Start(Box::new(lesson_files("07-when-logs-disagree"))));
    let position = store.position();
    make_figure(&mut store);
    assert!(range(&store)[1] <= position, "{:?} reveals more than {position}", range(&store));
    let iframe = text_to_copy(&store, ShareFormat::FigureIframe).unwrap();
    assert!(!iframe.contains("lesson"), "{iframe}");
}

#[test]
fn a_caption_stays_text_in_the_file_and_in_its_iframe() {
    let mut store = of_repair();
    store.reduce(FigureAction::Caption("</title><b>\"&".to_owned()));
    for html in [file(&store), text_to_copy(&store, ShareFormat::FigureFile).unwrap()] {
        assert!(html.contains("&lt;/title&gt;&lt;b&gt;&quot;&amp;") && !html.contains("<b>"));
    }
}

#[test]
fn the_element_has_the_caption_as_it_was_typed() {
    let mut store = of_repair();
    store.reduce(FigureAction::Caption("1 + 1 is 100% “two” & 日志".to_owned()));
    let element = text_to_copy(&store, ShareFormat::FigureElement).unwrap();
    assert!(element.contains(r#" caption="1 + 1 is 100% “two” &amp; 日志" "#), "{element}");
}
