//! The comparison panel.
mod setting;

use crate::components::widgets::button::on_click;
use crate::components::widgets::picker::{Picker, picker};
use diagram::style::hue_class;
use model::i18n::{args, keys};
use model::view_model::compare::mini_log::{MAX_COLUMNS, MiniCellVm, MiniLogVm};
use model::view_model::compare::{BranchVm, CompareVm};
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<CompareVm>;

/// Renders the comparison panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let body = html! {
        <>
            { for vm.setting.iter().map(|it| setting::section(it, props)) }
            <h3>{ props.text(keys::COMPARE_BRANCHES) }</h3>
            if vm.branches.len() < 2 {
                <p class="note">{ props.text(keys::COMPARE_NO_BRANCHES) }</p>
            } else {
                { picker(Picker::new("compare-branch", props.text(keys::COMPARE_BESIDE), &vm.branches, &props.dispatch)) }
            }
            if let Some(branch) = &vm.branch {
                { self::branch(branch, props) }
            }
        </>
    };
    props.panel("compare", "compare-dialog", keys::COMPARE_TITLE, body)
}

/// Renders the current run and a branch side by side.
fn branch(vm: &BranchVm, props: &Props) -> Html {
    html! {
        <>
            <p data-name="parts">{ vm.divergence.clone() }</p>
            if let Some(action) = vm.seek.clone() {
                <div class="deeds"><button type="button" class="button" onclick={on_click(&props.dispatch, action.clone())}>{ props.text(keys::COMPARE_GO) }</button></div>
            }
            <p class="note">{ props.locale.format(keys::COMPARE_COLUMNS, args![first = vm.window.first, last = vm.window.last]) }</p>
            <table class="branch-comparison">
                <thead><tr>
                    <th scope="col"><span class="hidden">{ props.text(keys::PROGRESS_NODE) }</span></th>
                    <th scope="col">{ props.text(keys::COMPARE_HERE) }{ " " }<span class="note">{ vm.current_time.clone() }</span></th>
                    <th scope="col">{ props.text(keys::COMPARE_THERE) }{ " " }<span class="note">{ vm.other_run_time.clone() }</span></th>
                </tr></thead>
                <tbody>{ for vm.rows.iter().map(|row| html! {
                    <tr key={row.node.clone()} class={row.differs.then_some("differs")}>
                        <th scope="row">{ row.node.clone() }{ if row.differs { " ≠" } else { "" } }</th>
                        <td>{ row.current.clone() }{ mini_log(&row.logs[0]) }</td>
                        <td>{ row.other_run.clone() }{ mini_log(&row.logs[1]) }</td>
                    </tr>
                }) }</tbody>
            </table>
        </>
    }
}

/// The width of a column in a miniature log, in pixels.
const COLUMN_WIDTH: u64 = 14;

/// Renders a miniature log with a cell for each index. Cells that differ between the runs are
/// outlined.
fn mini_log(log: &MiniLogVm) -> Html {
    let cell = |cell: &MiniCellVm| {
        let x = cell.column * COLUMN_WIDTH;
        let class = classes!(
            "mini-log-cell",
            hue_class(cell.hue),
            cell.unstable.then_some("is-unstable"),
            cell.differs.then_some("is-different")
        );
        html! {
            <g {class} key={cell.column}>
                <rect x={x.to_string()} y="3" width={(COLUMN_WIDTH - 1).to_string()} height="14" />
                <text x={(x + COLUMN_WIDTH / 2).to_string()} y="14">{ &cell.term }</text>
            </g>
        }
    };
    let width = MAX_COLUMNS * COLUMN_WIDTH;
    html! {
        <svg class="mini-log" viewBox={format!("0 0 {width} 19")} width={width.to_string()} height="19" aria-hidden="true">
            <path class="mini-log__committed" d={format!("M0 1.5H{}", log.committed * COLUMN_WIDTH)} />
            { for log.cells.iter().map(cell) }
        </svg>
    }
}
