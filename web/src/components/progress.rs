//! The Progress panel, which shows each leader's view of its followers.
use super::button::on_click;
use super::node::fields;
use super::px::SMALL_TEXT_BASELINE;
use model::i18n::{Key, Locale, args, keys};
use model::store::base::prefs::Depth;
use model::tenths::Tenths;
use model::view_model::progress::{DetailVm, FollowerRowVm, ProgressVm, TRANSITIONS};
use yew::prelude::*;

type Props = super::props::Props<Vec<ProgressVm>>;

/// Renders a table of followers for each leader.
pub(crate) fn panel(props: &Props) -> Html {
    if props.vm.is_empty() {
        return html! { <p class="note">{ props.text(keys::TAB_NO_PROGRESS) }</p> };
    }
    let leader = |vm: &ProgressVm| {
        html! {
            <section class="progress" key={vm.title.clone()} aria-label={vm.title.clone()}>
                <p class="tab-summary" data-name="tab-summary"><b>{ vm.title.clone() }</b><span>{ vm.summary.clone() }</span></p>
                { match vm.depth {
                    Depth::Etcd => etcd_table(vm, props),
                    Depth::Paper => paper_table(vm, props),
                } }
            </section>
        }
    };
    props.vm.iter().map(leader).collect()
}

fn paper_table(vm: &ProgressVm, props: &Props) -> Html {
    html! {
        <table class="is-paper">
            <thead>
                <tr><th scope="col">{ props.text(keys::PROGRESS_NODE) }</th><th scope="col">{ "matchIndex" }</th><th scope="col">{ "nextIndex" }</th></tr>
            </thead>
            <tbody>{ for vm.rows.iter().map(|row| html! {
                <tr data-node={row.node.clone()}><th scope="row">{ row.node.clone() }</th><td>{ row.matched }</td><td>{ row.next }</td></tr>
            }) }</tbody>
        </table>
    }
}

fn etcd_table(vm: &ProgressVm, props: &Props) -> Html {
    let locale = props.locale;
    let text = |key: Key| locale.get(key).into_owned();
    html! {
        <>
            <p class="note" data-name="rejections">
                { locale.format(keys::PROGRESS_REJECTIONS, args![count = vm.rejections]) }{ " · " }
                { locale.format(keys::PROGRESS_STRATEGY, args![strategy = vm.strategy]) }
            </p>
            <table>
                <thead>
                    <tr>
                        <th scope="col"><span class="hidden">{ text(keys::PROGRESS_NODE) }</span></th>
                        <th scope="col">{ text(keys::PROGRESS_STATE) }</th>
                        <th scope="col">{ "Match" }</th>
                        <th scope="col">{ "Next" }</th>
                        <th scope="col">{ text(keys::PROGRESS_INFLIGHTS) }</th>
                        <th scope="col" title={text(keys::PROGRESS_REJECTED)}>{ text(keys::PROGRESS_REJECTED_SHORT) }</th>
                    </tr>
                </thead>
                <tbody>{ for vm.rows.iter().map(|row| follower_row(row, props)) }</tbody>
            </table>
        </>
    }
}

/// Renders the table row of a follower and, if it is expanded, a row with its details.
fn follower_row(row: &FollowerRowVm, props: &Props) -> Html {
    let locale = props.locale;
    let onclick = on_click(&props.dispatch, row.toggle.clone());
    let state = format!("chip {}", row.state.to_ascii_lowercase());
    let title = row
        .paused
        .clone()
        .or_else(|| (!row.active).then(|| locale.get(keys::PROGRESS_INACTIVE).into_owned()));
    html! {
        <>
        <tr key={row.node.clone()} data-node={row.node.clone()} title={title}>
            <th scope="row">
                <button type="button" class="follower" data-name={format!("follower-{}", row.node)}
                    aria-expanded={row.detail.is_some().to_string()} {onclick}>{ row.node.clone() }</button>
            </th>
            <td>
                <span class={state}>
                    { row.state }
                    if let Some(cause) = &row.paused {
                        <svg class="paused" aria-label={cause.clone()} role="img" width="8" height="9" viewBox="0 0 8 9">
                            <path d="M0.5 0h2.4v9h-2.4zM5.1 0h2.4v9h-2.4z" />
                        </svg>
                    }
                </span>
            </td>
            <td>{ row.matched }</td>
            <td>{ row.next }</td>
            <td><span class="window" data-filled={row.filled.to_string()}>{ row.inflights.clone() }</span></td>
            <td class={if row.rejections > 0 { "rejected" } else { "" }}>{ row.rejections }</td>
        </tr>
        if let Some(detail) = &row.detail {
            <tr class="progress-details-row" key={format!("{}-detail", row.node)}><td colspan="6">{ details(detail, locale) }</td></tr>
        }
        </>
    }
}

/// Renders the expanded part of a `Progress`: the state diagram, the `Inflights` slots and all
/// fields.
fn details(vm: &DetailVm, locale: Locale) -> Html {
    html! {
        <div class="progress-details" data-name="belief">
            { state_diagram(vm, locale) }
            <p>{ vm.cause.clone() }</p>
            <p class="sending">{ vm.sending.clone() }</p>
            <div class="slots" role="group" aria-label={locale.get(keys::PROGRESS_INFLIGHTS).into_owned()}>
                { for vm.slots.iter().map(|slot| html! { <span class="slot used">{ *slot }</span> }) }
                { for (0..vm.free).map(|_| html! { <span class="slot" aria-hidden="true"></span> }) }
                if vm.more > 0 {
                    <span class="note">{ format!("+{}", vm.more) }</span>
                }
            </div>
            { fields(&vm.fields) }
        </div>
    }
}

/// The width of a state in the state diagram.
const STATE_WIDTH: i32 = 76;
/// The height of a state in the state diagram.
const STATE_HEIGHT: i32 = 22;
/// The distance from the centre of a state to the end of a horizontal arrow.
const HORIZONTAL_ARROW_GAP: f64 = 41.0;
/// The distance from the centre of a state to the end of a diagonal arrow.
const DIAGONAL_ARROW_GAP: f64 = 24.0;
/// How far an arrow is moved sideways, so that opposite arrows do not overlap.
const ARROW_OFFSET: f64 = 4.0;
/// The length of an arrowhead.
const ARROWHEAD_LENGTH: f64 = 6.0;
/// Half the width of an arrowhead.
const ARROWHEAD_HALF_WIDTH: f64 = 3.5;
/// The centres of Probe, Replicate and Snapshot.
const STATE_CENTRES: [(i32, i32); 3] = [(44, 18), (196, 18), (120, 66)];

/// Renders the three states and their transitions, highlighting the current state and the last
/// transition.
fn state_diagram(vm: &DetailVm, locale: Locale) -> Html {
    html! {
        <svg class="states" viewBox="0 0 240 84" role="img" aria-label={locale.get(keys::PROGRESS_GRAPH).into_owned()}>
            { for TRANSITIONS.map(|(from, to)| html! {
                <path class={classes!("state-transition", (vm.last_transition == Some((from, to))).then_some("last"))} d={arrow(STATE_CENTRES[from], STATE_CENTRES[to])} />
            }) }
            { for vm.states.iter().zip(STATE_CENTRES).map(|(state, (x, y))| html! {
                <g class={classes!("state", (*state == vm.current).then_some("now"))}>
                    <rect x={(x - STATE_WIDTH / 2).to_string()} y={(y - STATE_HEIGHT / 2).to_string()} width={STATE_WIDTH.to_string()}
                        height={STATE_HEIGHT.to_string()} rx="11" />
                    <text x={x.to_string()} y={(y + SMALL_TEXT_BASELINE).to_string()} text-anchor="middle">{ *state }</text>
                </g>
            }) }
        </svg>
    }
}

/// Returns the SVG path of an arrow between the states with these centres.
fn arrow(from: (i32, i32), to: (i32, i32)) -> String {
    let (dx, dy) = (f64::from(to.0 - from.0), f64::from(to.1 - from.1));
    let length = dx.hypot(dy).max(1.0);
    let (ux, uy) = (dx / length, dy / length);
    let gap = if dy.abs() < 1.0 { HORIZONTAL_ARROW_GAP } else { DIAGONAL_ARROW_GAP };
    let point = |(x, y): (i32, i32), along: f64, sideways: f64| {
        let x = f64::from(x) + ux * along - uy * sideways;
        let y = f64::from(y) + uy * along + ux * sideways;
        format!("{} {}", Tenths(x), Tenths(y))
    };
    let (start, tip) = (point(from, gap, ARROW_OFFSET), point(to, -gap, ARROW_OFFSET));
    let barb = |side: f64| point(to, -gap - ARROWHEAD_LENGTH, ARROW_OFFSET + side);
    format!("M{start}L{tip}M{}L{tip}L{}", barb(ARROWHEAD_HALF_WIDTH), barb(-ARROWHEAD_HALF_WIDTH))
}
