use super::{Depth, Layers, Locale, draw, logs};
use diagram::fixture::overlaps;
use script::{OpenOptions, library};

const ELECTED: &str = "cluster nodes=3 seed=1 clock=off\ncampaign 1\nstabilize\n";

fn poster_with(script: &str, view: Depth, hidden: &[&str]) -> String {
    let run = script::play(script, &OpenOptions::default()).expect("the script should run");
    draw(&run.timeline, view, hidden)
}

fn poster(script: &str) -> String {
    poster_with(script, Depth::Paper, &[])
}

fn has_text(poster: &str, text: &str) -> bool {
    poster.contains(&format!(">{text}</text>"))
}

#[test]
#[ignore = "takes long: cargo xtask test"]
fn scenario_posters_show_every_node_and_the_last_index() {
    for id in library::ALL {
        let source = library::source(id).expect(id);
        let run = script::play(source, &OpenOptions::default()).expect("the scenario should run");
        let (nodes, poster) = (run.timeline.lab().nodes(), poster(source));
        assert!(nodes.iter().all(|node| has_text(&poster, &format!("n{}", node.id))), "{id}");
        let last = nodes.iter().map(|node| node.log.last).max().unwrap_or(0);
        assert!(last == 0 || has_text(&poster, &last.to_string()), "{id}");
    }
}

#[test]
fn no_text_of_a_scenario_poster_meets_anything_in_either_language() {
    for id in library::ALL {
        let source = library::source(id).expect(id);
        let run = script::play(source, &OpenOptions::default()).expect("the scenario should run");
        for locale in [Locale::EN, Locale::ZH] {
            let diagram = logs(&run.timeline, locale, Depth::Paper, Layers::default());
            assert_eq!(overlaps::faults(diagram.lanes().unwrap()), [""; 0], "{id}");
        }
    }
}

#[test]
fn each_view_names_its_values() {
    let script = format!("{ELECTED}propose 1 x=1\ncrash 3");
    let [paper, etcd] = [Depth::Paper, Depth::Etcd].map(|view| poster_with(&script, view, &[]));
    for text in ["Leader", "Down", "term 1", "no-op", "commitIndex 1", "lastApplied 1"] {
        assert!(has_text(&paper, text), "{text}");
    }
    for text in ["committed 1", "applied 1"] {
        assert!(has_text(&etcd, text) && !has_text(&paper, text), "{text}");
    }
}

#[test]
fn only_the_words_that_differ_are_there_twice() {
    let poster = poster(ELECTED);
    let (common, languages) = poster.split_once(r#"<g class="en">"#).unwrap();
    let (english, chinese) = languages.split_once(r#"<g class="zh" display="none">"#).unwrap();
    let found = |text| [common, english, chinese].map(|part| has_text(part, text));
    assert_eq!(found("n2"), [true, false, false]);
    assert_eq!(found("Leader"), [false, true, false]);
    assert_eq!(found("领导者"), [false, false, true]);
}

#[test]
fn hidden_layers_are_left_out() {
    let script = format!("{ELECTED}propose 1 x=1\nstabilize\npropose 1 y=2\nstabilize 1");
    let layers = [
        ("committed", "commitIndex"),
        ("applied", "lastApplied"),
        ("state-machine", "machine"),
        ("traffic", "route"),
    ];
    for (layer, _) in layers {
        let poster = poster_with(&script, Depth::Paper, &[layer]);
        for (other, sign) in layers {
            assert_eq!(poster.contains(sign), other != layer, "{other} without {layer}");
        }
    }
}

#[test]
fn texts_of_a_script_are_escaped() {
    let poster = poster(&format!("{ELECTED}propose 1 a<&\"\nstabilize"));
    assert!(has_text(&poster, "a&lt;&amp;&quot;"), "{poster}");
}

#[test]
fn a_poster_has_no_value_that_it_does_not_draw() {
    let writes = "propose 1 k=gone\nstabilize\npropose 1 k=shown\nstabilize\nsnapshot 1\n\
                  snapshot 2\nsnapshot 3\nmark here\n# It is later.\npropose 1 k=later\nstabilize";
    let mut run = script::play(&format!("{ELECTED}{writes}"), &OpenOptions::default()).unwrap();
    run.timeline.seek(run.timeline.named("here").unwrap());
    let poster = draw(&run.timeline, Depth::Paper, &[]);
    assert_eq!(["shown", "gone", "later"].map(|it| poster.contains(it)), [true, false, false]);
}
