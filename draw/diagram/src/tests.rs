//! Tests of the logs pane at key positions of real runs.
mod backoff;
mod lanes;
mod layers;
mod load;
mod messages;
mod network;
mod places;
mod probes;
mod random;
mod repairs;
mod side;
mod sizing;
mod storage;
mod thin;
mod truth;

use super::*;
use crate::fixture::oracle::Oracle;
use crate::fixture::{
    cluster_with_proposal, elected_cluster, figure_7, leader, long_logs, long_logs_context,
    overlaps, propose, push_input, step_until_event,
};
use crate::logs::content::picture::Picture;
use crate::logs::content::thin::Bystanders;
use crate::request::look::Look;
use crate::request::room::Fit;
use cluster::event::{Event, LogEvent, NetworkEvent, NodeEvent};
use cluster::input::{Input, NetworkInput, NodeInput};
use expect_test::expect;
use i18n::Locale;
use narration::format::Depth;
use timeline::Timeline;

/// The panes of free play in the app, in an embed and on a phone.
const APP: PaneSize = PaneSize::new(903.0, 596.0);
const EMBED: PaneSize = PaneSize::new(686.0, 480.0);
const PHONE: PaneSize = PaneSize::new(378.0, 488.0);
const SMALLEST: PaneSize = PaneSize::new(308.0, 400.0);
const LARGEST: PaneSize = PaneSize::new(1400.0, 900.0);

fn of_run(run: &Timeline) -> Request<'_> {
    in_view(run, Depth::Etcd)
}

fn in_view(run: &Timeline, depth: Depth) -> Request<'_> {
    Request::new(run, Look::of_logs(depth), APP)
}

/// Makes the picture tight, and only about its subject, as on a card.
fn about_subject(request: &mut Request) {
    (request.room.fit, request.details.is_about_subject) = (Fit::Tight, true);
}

fn draw_lanes(request: &Request, size: PaneSize) -> DiagramVm {
    let marks = crate::draw(&Request { size, ..request.clone() });
    DiagramVm::clone(marks.lanes().unwrap())
}

fn draw_network(request: &Request, size: PaneSize) -> NetworkVm {
    let look = Look { diagram: Diagram::Network, ..request.look.clone() };
    NetworkVm::clone(crate::draw(&Request { look, size, ..request.clone() }).network().unwrap())
}

/// Draws the diagram, and panics if one of its texts overlaps anything.
fn checked(request: &Request, size: PaneSize) -> DiagramVm {
    let vm = draw_lanes(request, size);
    let faults = overlaps::faults(&vm);
    assert!(faults.is_empty(), "{:?} in {size:?}: {faults:#?}", vm.arrangement);
    vm
}

fn draw(run: &Timeline) -> DiagramVm {
    checked(&of_run(run), APP)
}

fn run_to_end(source: &str) -> Timeline {
    let mut run = script::open(source, &script::OpenOptions::default()).expect("the script runs");
    run.seek(run.len());
    run
}

/// Returns the run of the start page: n1 has just appended x=1, and n3 has a stale tail.
fn stale_tail() -> Timeline {
    let source = script::library::source("stale-tail").expect("the scenario is built in");
    let mut run = script::open(source, &Default::default()).expect("the scenario runs");
    run.seek(run.named("opening").expect("the opening has a mark"));
    run
}

/// Describes a lane's texts, with one line for each `Role` that has any.
fn describe(lane: &Drawing) -> String {
    let roles = [Role::Head, Role::Progress, Role::Value, Role::Cell, Role::DeletedCell];
    let roles = roles.into_iter().chain([Role::Caption, Role::Client, Role::Ready]);
    let lines = roles.map(|role| (role, lane.words(role))).filter(|(_, words)| !words.is_empty());
    lines.map(|(role, words)| format!("{role:?}: {words}\n")).collect()
}

fn first_box(group: &Group) -> Rect {
    group.marks[0].shape.boxes()[0]
}

#[test]
fn the_overlap_check_finds_a_text_on_a_bar_a_line_a_text_or_the_edge() {
    let vm = draw(&elected_cluster(3));
    let moved_to = |x: i32, y: i32| {
        let mut vm = vm.clone();
        let groups = &mut std::rc::Rc::make_mut(&mut vm.lanes[0]).drawing.groups;
        let value = groups.iter_mut().find(|it| it.words() == "committed 1").unwrap();
        let Shape::Text(text) = &mut value.marks[0].shape else { panic!("{value:?}") };
        (text.area.x, text.area.y) = (x, y);
        overlaps::faults(&vm).join(", ")
    };
    let corner = |role| first_box(vm.lane(1).all(role).next().unwrap());
    let (bar, role) = (corner(Role::Bar), corner(Role::Head));
    assert!(moved_to(bar.x, bar.y - 4).contains("“committed 1” meets a shape of Bar"));
    assert!(moved_to(500, vm.lanes[1].top - 4).contains("meets a shape of Border"));
    assert!(moved_to(role.x, role.y).contains("“committed 1” meets “Follower”"));
    assert!(moved_to(-4, bar.y).contains("meets the edge"));
}
