//! The legend: marks as drawn, each with a short text.
use super::badge::{Badge, badge};
use super::flights::picture;
use super::hatches::hatch_fill;
use super::props::Props;
use crate::view_model::legend::{Marks, Sign};
use crate::view_model::logs::{FlightVm, Look, TagVm};
use crate::view_model::mark::RoleMark;
use std::rc::Rc;
use yew::prelude::*;

/// The legend of the marks that are visible now.
pub fn line(marks: &Rc<Marks>) -> Html {
    html! { <ul class="marks" data-name="marks">{ for marks.iter().map(item) }</ul> }
}

/// The panel with all marks.
pub fn panel(props: &Props<Marks>) -> Html {
    html! {
        <section class="panel" data-name="marks-dialog" aria-label={props.text("marks.title")}>
            { props.head(props.text("marks.title")) }
            <ul class="marks all">{ for props.vm.iter().map(item) }</ul>
        </section>
    }
}

fn item((sign, text): &(Sign, String)) -> Html {
    html! {
        <li>
            <svg class="term-0" width="24" height="16" aria-hidden="true">{ draw(*sign) }</svg>
            <span>{ text }</span>
        </li>
    }
}

fn draw(sign: Sign) -> Html {
    let rail = |class| html! { <g {class}><rect y="6" width="24" height="4" rx="2" /></g> };
    let block = |class| html! { <g {class}><rect x="1" y="1" width="22" height="14" rx="4" /></g> };
    let caret = |class| html! { <g class="belief"><path {class} d="M6 4h12l-6 9z" /></g> };
    match sign {
        Sign::Empty => html! { <text class="cell__text" x="12" y="13">{ "∅" }</text> },
        Sign::Entry => html! { <text class="cell__term is-alone" x="12" y="13">{ "4" }</text> },
        Sign::Stored => cell("cell--stored"),
        Sign::Written => cell("cell--written"),
        Sign::Unstable => cell("cell--unstable"),
        Sign::Lit => html! { <rect class="halo" x="2" y="1" width="20" height="14" rx="5" /> },
        Sign::Committed => rail("rail rail--committed"),
        Sign::Unknown => rail("rail rail--unknown"),
        Sign::Applied => rail("rail rail--applied"),
        Sign::Snapshot => block("snapshot"),
        Sign::Match => caret("belief__match"),
        Sign::Next => caret("belief__next"),
        Sign::Rejected => html! {
            <g class="rejection"><path class="rejection__arc" d="M22 12C18 2 8 2 4 9" /><path class="rejection__head" d="M0 7h9l-5 7z" /></g>
        },
        Sign::Ghost => block("ghost"),
        Sign::Paused => html! { <path class="chip__pause" d="M7 3h3v10h-3zM13 3h3v10h-3z" /> },
        Sign::Leader => role(RoleMark::Leader, None),
        Sign::Candidate => role(RoleMark::Candidate, None),
        Sign::Follower => role(RoleMark::Follower, Some(62)),
        Sign::Down => role(RoleMark::Down, None),
        Sign::App => message(Look::Copy, "", false),
        Sign::Reply => message(Look::Answer, "✓", false),
        Sign::Reject => message(Look::Refusal, "✗", false),
        Sign::Vote => message(Look::Copy, "?", false),
        Sign::Heartbeat => message(Look::Beat, "", false),
        Sign::Lost => message(Look::Copy, "", true),
        Sign::Disks => {
            html! { <><circle class="dot is-full" cx="7" cy="8" r="3.4" /><circle class="dot" cx="17" cy="8" r="3.4" /></> }
        }
        Sign::Outbox => html! {
            <g class="waiting"><rect x="2" y="1" width="20" height="14" rx="4" /><text x="12" y="12">{ "2" }</text></g>
        },
    }
}

fn cell(class: &'static str) -> Html {
    let fill = (class == "cell--unstable").then(|| hatch_fill(0));
    html! { <g class={classes!("cell", class)}><rect class="cell__box" x="1" y="1" width="22" height="14" rx="4" {fill} /></g> }
}

fn role(role: RoleMark, timer: Option<i32>) -> Html {
    let radius = if timer.is_some() { 2.0 } else { 6.0 };
    html! { <g transform="translate(12 8)" class="marks__role">{ badge(&Badge { role, hue: 0, name: "", sub: None, radius, timer, lit: false }) }</g> }
}

fn message(look: Look, text: &str, lost: bool) -> Html {
    let tag = TagVm {
        x: 0,
        width: 24,
        hue: 0,
        text: text.to_owned(),
    };
    picture(&FlightVm {
        look,
        size: (24, 17),
        points_down: look == Look::Copy,
        tags: Vec::from_iter((look != Look::Beat).then_some(tag)),
        lost,
        ..FlightVm::default()
    })
}
