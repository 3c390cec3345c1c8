//! The legend, which shows each symbol of the diagrams with a short explanation.
use super::badge::{Badge, badge};
use super::hatches::hatch_fill;
use super::log_diagram::{cells, client, counts, foot, side};
use super::message_layer::{ARROWHEAD, CROSS, PAUSE, outline as marker_outline, style_class};
use super::props::Props;
use diagram::legend::{LegendItems, LegendSymbol};
use diagram::style::RoleStyle;
use diagram::{
    BarEnding, CountVm, Ink, MarkerVm, MessageStyle, Point, Rect, RequestBarVm, Shape, Tick,
    TimerVm, VoterVm,
};
use model::i18n::keys;
use yew::prelude::*;

/// How far the election timer of the sample follower has run.
const SAMPLE_TIMER_PERCENT: i32 = 62;
/// The centres of two sample voters, and their radius.
const VOTERS: ([Point; 2], i32) = ([Point { x: 5, y: 10 }, Point { x: 19, y: 10 }], 5);
/// The radius of a sample badge.
const BADGE_RADIUS: f64 = 6.0;
/// The radius of a sample badge that needs room for its election timer.
const BADGE_RADIUS_WITH_TIMER: f64 = 2.0;

/// Renders the panel that explains every symbol.
pub(crate) fn panel(props: &Props<LegendItems>) -> Html {
    let body = html! { <ul class="legend all">{ for props.vm.iter().map(item) }</ul> };
    props.panel("", "marks-dialog", keys::MARKS_TITLE, body)
}

fn item((symbol, text): &(LegendSymbol, String)) -> Html {
    html! {
        <li>
            <svg class="term-0" width="24" height="16" aria-hidden="true">{ draw_symbol(*symbol) }</svg>
            <span>{ text }</span>
        </li>
    }
}

/// Draws a symbol for a 24 × 16 pixel icon.
#[expect(clippy::too_many_lines, reason = "one flat arm per symbol")]
fn draw_symbol(symbol: LegendSymbol) -> Html {
    let prefix_bar = |class| html! { <g {class}><rect y="6" width="24" height="4" rx="2" /></g> };
    let block = |class| html! { <g {class}><rect x="1" y="1" width="22" height="14" rx="4" /></g> };
    let caret = |class| html! { <g class="carets"><path {class} d="M6 4h12l-6 9z" /></g> };
    let outline = |class| html! { <rect {class} x="1" y="1" width="22" height="14" rx="4" /> };
    let path = |class, d| html! { <path {class} {d} /> };
    match symbol {
        LegendSymbol::ConfChange => {
            html! { <text class="cell__text is-name" x="12" y="12">{ "+n4" }</text> }
        }
        LegendSymbol::NoOp => html! { <text class="cell__text" x="12" y="13">{ "∅" }</text> },
        LegendSymbol::Entry => {
            html! { <g class="term-1">{ cell("cell--stored") }<text class="cell__term" x="8" y="12.5">{ "1" }</text></g> }
        }
        LegendSymbol::Stored => cell("cell--stored"),
        LegendSymbol::Written => cell("cell--written"),
        LegendSymbol::StillUnstable => html! {
            <>{ cell("cell--stored") }<rect class="cell__hatch" x="2" y="2" width="20" height="12" rx="3" fill={hatch_fill(0)} /></>
        },
        LegendSymbol::Unstable => cell("cell--unstable"),
        LegendSymbol::Changed => {
            html! { <rect class="halo" x="2" y="1" width="20" height="14" rx="5" /> }
        }
        LegendSymbol::Committed => prefix_bar("prefix-bar prefix-bar--committed"),
        LegendSymbol::CommittedElsewhere => {
            prefix_bar("prefix-bar prefix-bar--committed-elsewhere")
        }
        LegendSymbol::Applied => prefix_bar("prefix-bar prefix-bar--applied"),
        LegendSymbol::Snapshot => html! {
            <g class="snapshot"><rect x="1" y="1" width="22" height="14" rx="4" /><text x="12" y="12">{ "≤4" }</text></g>
        },
        LegendSymbol::Brackets => html! {
            <>{ path("bracket", "M1 11V5h10v6") }{ path("bracket bracket--unstable", "M14 11V5h10v6") }</>
        },
        LegendSymbol::StaleEntry => html! {
            <g class="stale-entry term-1"><rect x="1" y="4" width="22" height="8" rx="3" /></g>
        },
        LegendSymbol::Fold => html! {
            <>{ outline("fold__box") }{ path("fold__run term-1", "M3 10h8v3H3z") }{ path("fold__run term-2", "M13 10h8v3h-8z") }</>
        },
        LegendSymbol::Inspected => outline("inspected"),
        LegendSymbol::Compared => outline("outline outline--compared"),
        LegendSymbol::Found => outline("outline outline--found"),
        LegendSymbol::Skipped => outline("outline outline--skipped"),
        LegendSymbol::Mismatch => outline("outline outline--rejected"),
        LegendSymbol::Match => caret("carets__match"),
        LegendSymbol::Next => caret("carets__next"),
        LegendSymbol::Rejected => html! {
            <>{ path("hops__arc", "M20 8C17 0 7 0 4 8") }{ count(Ink::Neutral, [Tick::Counted, Tick::Denied]) }</>
        },
        LegendSymbol::RemovedEntry => html! {
            <>{ block("struck-entry") }{ path("struck-entry__stroke", "M2 14L22 2") }</>
        },
        LegendSymbol::Torn => cells::torn_record(16, 15),
        LegendSymbol::Paused => path("legend__pause", "M7 3h3v10h-3zM13 3h3v10h-3z"),
        LegendSymbol::Leader => role_badge(RoleStyle::Leader, None),
        LegendSymbol::Candidate => role_badge(RoleStyle::Candidate, None),
        LegendSymbol::PreCandidate => role_badge(RoleStyle::PreCandidate, None),
        LegendSymbol::Follower => role_badge(RoleStyle::Follower, Some(SAMPLE_TIMER_PERCENT)),
        LegendSymbol::Learner => role_badge(RoleStyle::Learner, None),
        LegendSymbol::Down => role_badge(RoleStyle::Down, None),
        LegendSymbol::Slot => block("log-slots"),
        LegendSymbol::StateMachine => outline("machine__box"),
        LegendSymbol::Client => client::laptop(Point { x: 12, y: 7 }, 8),
        LegendSymbol::ElectionTimer => {
            let area = Rect { x: 0, y: 5, width: 24, height: 6 };
            side::timer(&TimerVm {
                node: 0,
                has_expired: false,
                area,
                elapsed_width: area.width * SAMPLE_TIMER_PERCENT / 100,
            })
        }
        LegendSymbol::Counted => count(Ink::Neutral, [Tick::Counted, Tick::Unreported]),
        LegendSymbol::Uncounted => count(Ink::Neutral, [Tick::Denied, Tick::Missing]),
        LegendSymbol::Majority => html! {
            <g class="count">{ path("count__line", "M5 10h14") }{ count(Ink::Neutral, [Tick::Counted; 2]) }</g>
        },
        LegendSymbol::Shared => outline("count__shared"),
        LegendSymbol::Example => count(Ink::Example, [Tick::Counted; 2]),
        LegendSymbol::RequestBar => request_bar(BarEnding::Ended, Some(12)),
        LegendSymbol::StaleRead => request_bar(BarEnding::Stale, None),
        LegendSymbol::Partition => path("legend__partition", "M0 10l4-4 4 4 4-4 4 4 4-4 4 4"),
        LegendSymbol::Request(Shape::Triangle) => marker(Shape::Triangle, MessageStyle::Other),
        LegendSymbol::Request(shape) => marker(shape, MessageStyle::Request),
        LegendSymbol::CommitUpdate => marker(Shape::Dash, MessageStyle::CommitUpdate),
        LegendSymbol::Response => marker(Shape::Square, MessageStyle::Response),
        LegendSymbol::RejectResponse => marker(Shape::Square, MessageStyle::Rejection),
        LegendSymbol::InFlight => flight("is-in-flight", "M-7 -4h8v8h-8z", 15),
        LegendSymbol::Delivered => flight("is-delivered", ARROWHEAD, 24),
        LegendSymbol::Held => flight("is-held", PAUSE, 12),
        LegendSymbol::Lost => flight("is-lost", CROSS, 14),
        LegendSymbol::QuorumDots => {
            html! { <><circle class="dot is-full" cx="7" cy="8" r="3.4" /><circle class="dot" cx="17" cy="8" r="3.4" /></> }
        }
    }
}

/// Draws a sample log entry. `class` is the CSS class of its durability.
fn cell(class: &'static str) -> Html {
    let fill = (class == "cell--unstable").then(|| hatch_fill(0));
    html! { <g class={classes!("cell", class)}><rect class="cell__box" x="1" y="1" width="22" height="14" rx="4" {fill} /></g> }
}

/// Draws two sample voters side by side.
fn count(ink: Ink, ticks: [Tick; 2]) -> Html {
    let (places, radius) = VOTERS;
    let voter = |(at, tick)| VoterVm { node: 0, at, radius, tick, is_down: false };
    let voters = places.into_iter().zip(ticks).map(voter).collect();
    counts::count(&CountVm { ink, voters, is_joined: false, title: String::new() })
}

fn request_bar(ending: BarEnding, point: Option<i32>) -> Html {
    foot::request_bar(&RequestBarVm {
        client: Point { x: 0, y: 8 },
        start: 1,
        end: 21,
        ending,
        point,
    })
}

fn role_badge(role: RoleStyle, timer: Option<i32>) -> Html {
    let radius = if timer.is_some() { BADGE_RADIUS_WITH_TIMER } else { BADGE_RADIUS };
    html! { <g transform="translate(12 8)" class="legend__role">{ badge(&Badge { role, hue: 0, name: "", subtitle: None, radius, timer, highlighted: false }) }</g> }
}

fn marker(shape: Shape, style: MessageStyle) -> Html {
    let marker = MarkerVm::small(shape);
    let (x, y) = (12 - marker.size.width / 2, 8 - marker.size.height / 2);
    html! { <g class={classes!("term-1", style_class(style))} transform={format!("translate({x} {y})")}>{ marker_outline(&marker, style) }</g> }
}

/// Draws the line of a message in the state `class`, with its `sign` at `x`.
fn flight(class: &'static str, sign: &'static str, x: i32) -> Html {
    html! {
        <g class={classes!("flight", class)}>
            <path class="flight__ahead" d="M0 8h24" />
            <path class="flight__trail" d={format!("M0 8H{}", x - 6)} />
            <path class="flight__sign" d={sign} transform={format!("translate({x} 8)")} />
        </g>
    }
}
