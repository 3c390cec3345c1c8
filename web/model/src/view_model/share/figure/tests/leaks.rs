//! Plants values that a picture does not draw, and looks for them in its decoded file.

use super::{make_figure, shown};
use crate::action::{Direction, FigureAction, RangeEnd, Select, ShareFormat, Time};
use crate::store::Store;
use crate::store::fixture::url_options;
use crate::view_model::share::figure::file::FigureFile;
use crate::view_model::share::{share, text_to_copy};
use course::link::Link;
use diagram::request::look::Diagram;

/// n3 is cut off and has `apart`. `later` is in a write, a caption and a mark after `shown`.
const SCRIPT: &str = "cluster nodes=3 seed=1 clock=off
disk 1 1:
disk 2 1:
disk 3 1: 1:k=apart
isolate 3
campaign 1
stabilize
mark first
# A client writes.
propose 1 k=shown
stabilize
mark last
# The next value is later.
propose 1 k=later
stabilize
mark later
";

const PLANTED: [&str; 3] = ["shown", "apart", "later"];

/// Returns the planted values in a text and in its links.
fn found(text: &str) -> Vec<&'static str> {
    let mut decoded = text.to_owned();
    for (start, _) in text.match_indices("#r1.") {
        let fragment = text[start..].split('"').next().unwrap();
        decoded += &activity::url::decode(&format!("{:?}", Link::parse(fragment).unwrap()));
    }
    PLANTED.into_iter().filter(|value| decoded.contains(value)).collect()
}

fn file(store: &Store) -> String {
    let file = FigureFile::new(store).unwrap();
    file.name() + &file.write("", "")
}

/// Opens the form of a figure of n1 and n2, from the mark `first` to the mark `last`.
fn in_form(diagram: Diagram) -> Store {
    let mut store = Store::with_options(&[("depth", "etcd")]);
    store.view.app_url = "https://example.org/raft/".to_owned();
    store.open_script_text(SCRIPT);
    let [first, last] = ["first", "last"].map(|mark| store.run.timeline.named(mark).unwrap());
    store.reduce(Time::Seek(first + 1));
    store.reduce(Select::Diagram(diagram));
    make_figure(&mut store);
    store.reduce(FigureAction::Type(RangeEnd::First, first.to_string()));
    store.reduce(FigureAction::Type(RangeEnd::Last, last.to_string()));
    store
}

const DIAGRAMS: [Diagram; 3] = [Diagram::Logs, Diagram::Storage, Diagram::Network];

#[test]
fn the_file_of_a_figure_has_no_value_that_it_does_not_draw() {
    for diagram in DIAGRAMS {
        assert_eq!(found(&file(&in_form(diagram))), ["shown"], "{diagram:?}");
    }
}

#[test]
fn the_file_that_an_embed_exports_has_no_value_that_it_does_not_draw() {
    let store = in_form(Diagram::Logs);
    let [first, last] = ["first", "last"].map(|mark| store.run.timeline.named(mark).unwrap());
    let link = store.screen().share_fragment(&store.playback).unwrap();
    assert_eq!(found(&link), PLANTED, "the link of a run is whole");
    for subject in [format!("figure={first}..{last}"), format!("step={}", first + 1)] {
        let url = format!("?{subject}&focus-nodes=1,2{link}");
        let mut embed = Store::with_options(&url_options(&url));
        embed.view.app_url.clone_from(&store.view.app_url);
        let found = found(&file(&embed));
        assert!(found.contains(&"shown") && !found.contains(&"apart"), "{subject}: {found:?}");
        assert!(!embed.is_figure() || !found.contains(&"later"), "{subject}: {found:?}");
    }
}

#[test]
fn the_snippets_of_a_figure_end_at_its_last_stop() {
    for diagram in DIAGRAMS {
        let store = in_form(diagram);
        for format in [ShareFormat::FigureIframe, ShareFormat::FigureElement] {
            let snippet = text_to_copy(&store, format).unwrap();
            assert_eq!(found(&snippet), ["shown", "apart"], "{diagram:?}");
        }
    }
}

#[test]
fn a_requested_link_holds_the_run_up_to_the_last_stop_and_the_form_says_so() {
    let mut store = in_form(Diagram::Logs);
    assert_eq!(shown(&store).link, None);
    store.reduce(share(&store).figure_form.unwrap().link.unwrap().action);
    store.reduce(FigureAction::Move(RangeEnd::Last, Direction::Previous));
    assert_eq!(found(&file(&store)), ["shown", "apart"]);

    let (form, (_, url)) = (share(&store).figure_form.unwrap(), shown(&store).link.unwrap());
    let opened = Store::with_options(&url_options(&url[url.find('?').unwrap()..]));
    let (first, last) = (form.ends[0].position, form.ends[1].position);
    assert_eq!((opened.position(), opened.run.timeline.len()), (first, last));
    assert!(form.link_note.contains(&format!("up to step {last},")), "{}", form.link_note);
}

#[test]
fn an_etcd_test_script_gets_a_link_only_if_the_figure_reaches_its_end() {
    let commands = ["add-nodes 1 voters=(1) index=2", "campaign 1", "stabilize", "propose 1 later"];
    let mut store = Store::fresh();
    store.open_script_text(&commands.map(|it| format!("{it}\n----\nok\n\n")).concat());
    while store.run.timeline.step() {}
    let end = store.position();
    make_figure(&mut store);
    store.reduce(FigureAction::Link(true));
    for (last, has_link) in [(end, true), (end - 1, false)] {
        store.reduce(FigureAction::Type(RangeEnd::Last, last.to_string()));
        assert_eq!(file(&store).contains("#r1."), has_link, "{last}");
        assert_eq!(text_to_copy(&store, ShareFormat::FigureIframe).is_some(), has_link, "{last}");
    }
    assert_eq!(found(&file(&store)), [""; 0]);
}
