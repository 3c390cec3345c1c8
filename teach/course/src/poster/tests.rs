use super::{Contents, Depth, svg, svg_with};
use script::{OpenOptions, library};

const ELECTED: &str = "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstabilize\n";

fn poster_with(script: &str, contents: &Contents) -> String {
    let run = script::play(script, &OpenOptions::default()).expect("the script should run");
    svg_with(run.timeline.lab(), "", contents)
}

fn poster(script: &str) -> String {
    poster_with(script, &Contents::all(Depth::Paper))
}

fn has_text(poster: &str, text: &str) -> bool {
    poster.contains(&format!(">{text}</text>"))
}

fn count(poster: &str, class: &str) -> usize {
    poster.matches(&format!(r#"class="{class}"#)).count()
}

/// Returns a script that ends with `entries` committed entries on three nodes.
fn with_entries(entries: usize) -> String {
    format!("{ELECTED}{}stabilize", "propose 1 x=1\n".repeat(entries - 1))
}

#[test]
fn scenario_posters_show_every_node_and_the_last_index() {
    for id in library::ALL {
        let source = library::source(id).expect(id);
        let run = script::play(source, &OpenOptions::default()).expect("the scenario should run");
        let (nodes, poster) = (run.timeline.lab().nodes(), svg(run.timeline.lab(), id));
        assert!(nodes.iter().all(|node| has_text(&poster, &format!("n{}", node.id))), "{id}");
        let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
        assert!(last == 0 || has_text(&poster, &last.to_string()), "{id}");
    }
}

#[test]
fn a_write_is_drawn_in_flight_and_then_in_the_state_machines() {
    let after = |commands: &str| poster(&format!("{ELECTED}propose 1 x=1\n{commands}"));
    let [proposed, sent, applied] = ["", "stabilize 1", "stabilize"].map(after);
    assert_eq!([&proposed, &sent].map(|it| count(it, "cell unstable")), [1, 0]);
    assert_eq!([&sent, &applied].map(|it| count(it, "flight")), [2, 0]);
    assert_eq!([&sent, &applied].map(|it| count(it, "machine")), [0, 3]);
}

#[test]
fn each_view_names_its_values() {
    let script = format!("{ELECTED}propose 1 x=1\ncrash 3");
    let paper = poster(&script);
    for text in ["Leader", "领导者", "Down", "term 1", "no-op", "commitIndex 1", "lastApplied 1"]
    {
        assert!(has_text(&paper, text), "{text}");
    }
    let etcd = poster_with(&script, &Contents::all(Depth::Etcd));
    for text in ["Storage 1", "unstable from 2", "unstable none", "applied 1", "on disk 1"] {
        assert!(has_text(&etcd, text) && !has_text(&paper, text), "{text}");
    }
}

#[test]
fn a_longer_log_gets_small_cells_and_then_a_fold() {
    let [full, small, folded] = [10, 16, 40].map(|entries| poster(&with_entries(entries)));
    assert_eq!([&full, &small, &folded].map(|it| count(it, "cell")), [30, 48, 42]);
    assert_eq!([&full, &small, &folded].map(|it| count(it, "fold")), [0, 0, 3]);
    assert!(has_text(&full, "no-op") && !has_text(&small, "no-op"));
    assert!(has_text(&small, "Numbers in cells are terms"));
    assert!(has_text(&folded, "1–26") && has_text(&folded, "27"));
}

#[test]
fn a_long_command_takes_two_lines_or_shows_its_kind() {
    let poster = poster(&format!("{ELECTED}propose 1 city=Paris\npropose 1 x=extraordinary"));
    assert!(["city=", "Paris", "put"].iter().all(|text| has_text(&poster, text)), "{poster}");
}

#[test]
fn hidden_layers_are_left_out() {
    let script = format!("{}\npropose 1 y=2\nstabilize 1", with_entries(2));
    let layers = [
        ("committed", "commitIndex"),
        ("applied", "lastApplied"),
        ("state-machine", "machine"),
        ("traffic", "flight"),
    ];
    for (layer, _) in layers {
        let poster = poster_with(&script, &Contents { view: Depth::Paper, hidden: vec![layer] });
        for (other, sign) in layers {
            assert_eq!(poster.contains(sign), other != layer, "{other} without {layer}");
        }
    }
}

#[test]
fn texts_of_a_script_are_escaped() {
    let script = format!("{ELECTED}propose 1 a<&\"\nstabilize");
    let run = script::play(&script, &OpenOptions::default()).expect("the script should run");
    let poster = svg(run.timeline.lab(), "<&>\u{1b}");
    assert!(poster.contains("<title>&lt;&amp;&gt;␛</title>"));
    assert!(has_text(&poster, "a&lt;&amp;&quot;"), "{poster}");
}
