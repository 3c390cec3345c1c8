//! Opens figures with the options of an embed.

use super::{headlines, nodes, shown};
use crate::action::{FigureAction, Time};
use crate::store::Store;
use crate::store::fixture::url_options;
use crate::view_model::page::notices::notices;
use crate::view_model::share::figure::player;

fn embed(options: &str) -> Store {
    Store::with_options(&url_options(&format!("?scenario=figure-7&{options}")))
}

fn warnings(store: &Store) -> String {
    notices(store.scene(), &store.view).into_iter().map(|notice| notice.text).collect()
}

#[test]
fn a_figure_opens_at_its_first_step_and_stays_in_its_range() {
    let mut store = embed("figure=20..60&autoplay=true&caption=Repair");
    assert_eq!((store.position(), store.is_playing()), (20, false));
    assert_eq!(shown(&store).caption, "Repair");
    store.reduce(Time::Back);
    assert_eq!(store.position(), 20);
    store.reduce(Time::TogglePlay);
    while store.is_playing() {
        store.reduce(FigureAction::Continue);
    }
    let last = store.position();
    store.repeat(3, Time::Step);
    assert!((21..=60).contains(&last) && store.position() == last, "{last}");
}

#[test]
fn nodes_outside_the_focus_are_left_out() {
    assert_eq!(nodes(&shown(&embed("figure=20..60&focus-nodes=1,7")).figure), ["n1", "n7"]);
    assert_eq!(nodes(&shown(&embed("figure=20..60")).figure).len(), 7);
    let repair = headlines(&shown(&embed("figure=1028..1150&focus-nodes=1,7&depth=etcd")).figure);
    assert!(repair.contains("n7 discards") && !repair.contains("\nn6"), "{repair}");
}

#[test]
fn a_range_as_users_type_it_gives_the_same_figure() {
    let clean = shown(&embed("figure=20..60")).figure;
    for typed in ["20-60", " 20 .. 60 ", "２０..６０", "20–60"] {
        assert!(shown(&embed(&format!("figure={typed}"))).figure == clean, "{typed}");
    }
}

#[test]
fn a_wrong_value_gets_a_warning_that_names_it() {
    for (options, named) in [
        ("figure=60..20", "figure=60..20"),
        ("figure=soon", "figure=soon"),
        ("figure=20..60&focus-nodes=12", "12"),
        ("figure=20..60&diagram=pie", "diagram=pie"),
        ("figure=0..900000", "figure=0..900000: a figure has at most 100 stops"),
    ] {
        let text = warnings(&embed(options));
        assert!(text.contains(named), "{options}: {text}");
    }
}

#[test]
fn an_embed_without_the_option_is_no_figure() {
    for options in ["controls=mini", "controls=mini&caption=Repair", "figure=false"] {
        let store = embed(options);
        assert!(player(&store).is_none() && warnings(&store).is_empty(), "{options}");
    }
}
