//! Tests of the markup of the diagrams.
use super::panel_tests::markup;
use crate::components::network::drawing::NetworkDiagram;
use ::timeline::{Stop, Timeline};
use diagram::Request;
use diagram::fixture::{cluster_with_proposal, elected_cluster, figure_7, overlaps};
use diagram::request::look::{Diagram, Look};
use model::i18n::Locale;
use model::store::base::prefs::Depth;
use model::store::screen::sizes::Size;
use model::view_model::playback::timeline;
use script::{self, OpenOptions};
use test_support::corpus;
use yew::html;

async fn logs_markup(run: &Timeline) -> String {
    let vm = diagram::draw(&Request::new(run, Look::of_logs(Depth::Etcd), Size::new(756.0, 640.0)));
    let vm = diagram::DiagramVm::clone(vm.lanes().unwrap());
    markup(vm, |props| {
        super::log_diagram::pane(props, None, crate::components::widgets::deferred::Redraw::AtOnce)
    })
    .await
}

async fn diagrams_markup(run: &Timeline) -> String {
    let look = Look { diagram: Diagram::Network, ..Look::of_logs(Depth::Etcd) };
    let vm = diagram::draw(&Request::new(run, look, Size::new(399.0, 260.0)));
    let vm = diagram::NetworkVm::clone(vm.network().unwrap());
    assert_eq!(overlaps::faults_of_network(&vm), [""; 0]);
    let network_diagram =
        markup(vm, |props| html! { <NetworkDiagram ..props.with_vm(&props.vm) /> }).await;
    let vm =
        timeline::from_timeline(run, (900, 92), Locale::EN, timeline::TimelineOptions::default());
    let timeline = markup(vm, crate::components::playback::timeline::pane).await;
    format!("{}{network_diagram}{timeline}", logs_markup(run).await)
}

fn count(text: &str, part: &str) -> usize {
    text.matches(part).count()
}

#[tokio::test]
async fn a_value_with_markup_is_escaped() {
    let (run, _) = cluster_with_proposal("<b>x");
    let markup = diagrams_markup(&run).await;
    assert!(!markup.contains("<b>") && markup.contains("&lt;b&gt;x"));
}

#[tokio::test]
async fn no_element_has_an_inline_style() {
    let mut run = figure_7();
    for _ in 0..30 {
        run.step_until(Stop::Event);
        let markup = diagrams_markup(&run).await;
        assert_eq!(count(&markup, " style="), 0);
        assert_eq!(count(&markup, "NaN") + count(&markup, "inf\""), 0);
    }
}

#[tokio::test]
async fn every_lane_is_an_option_with_a_complete_text() {
    let markup = logs_markup(&figure_7()).await;
    assert_eq!(count(&markup, "role=\"option\""), 7);
    assert_eq!(count(&markup, "tabindex=\"0\""), 1, "the Tab key stops once");
    assert_eq!(count(&markup, "Its log covers indexes 1 to"), 7);
    assert_eq!(
        count(&markup, "<tr"),
        (1 + 7) + (1 + 12),
        "and tables with a row for each node and for each index"
    );
}

#[tokio::test]
async fn the_timeline_is_a_slider() {
    let run = elected_cluster(3);
    let markup = diagrams_markup(&run).await;
    assert!(
        markup.contains("role=\"slider\"")
            && markup.contains(&format!("aria-valuemax=\"{}\"", run.len()))
    );
}

#[tokio::test]
#[ignore = "needs etcd's scripts: set RAFTGLASS_ETCD_SCRIPTS"]
async fn etcd_scripts_can_be_drawn_throughout() {
    for (_, source) in corpus::etcd_scripts("interaction") {
        let mut run =
            script::open(&source, &OpenOptions::default()).expect("the etcd test script is valid");
        let mut steps = 0;
        while run.step_until(Stop::Input) && steps < 400 {
            steps += 1;
            if steps % 7 == 0 {
                let markup = diagrams_markup(&run).await;
                assert_eq!(count(&markup, "picture.") + count(&markup, "%{"), 0);
            }
        }
    }
}

#[tokio::test]
async fn figure_7_needs_few_elements() {
    let mut run = figure_7();
    for _ in 0..25 {
        run.step_until(Stop::Event);
    }
    let elements = count(&diagrams_markup(&run).await, "<") / 2;
    assert!(elements < 1_200, "{elements} elements");
}
