//! The comparison panel.
use super::button::{Button, on_click};
use super::picker::{Picker, picker};
use crate::action::Run;
use crate::i18n::{Key, Locale, args, keys};
use crate::view_model::compare::mini_log::{MAX_COLUMNS, MiniCellVm, MiniLogVm};
use crate::view_model::compare::{BranchVm, CompareVm, StrategyResultVm};
use crate::view_model::style::hue_class;
use yew::prelude::*;

type Props = super::props::Props<CompareVm>;

/// Renders the comparison panel.
pub(crate) fn panel(props: &Props) -> Html {
    let vm = &*props.vm;
    let body = html! {
        <>
            <h3>{ props.text(keys::COMPARE_STRATEGIES) }</h3>
            <p class="note">{ props.text(keys::COMPARE_STRATEGIES_HELP) }</p>
            <div class="deeds">{ Button::new("compare-strategies", props.text(keys::COMPARE_RUN), "", Run::CompareStrategies).render(&props.dispatch) }</div>
            if !vm.repairs.is_empty() {
                { strategy_table(vm, props.locale) }
            }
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

/// Renders a table of the rejections, appends and time that each probe strategy needs.
fn strategy_table(vm: &CompareVm, locale: Locale) -> Html {
    let text = |key: Key| locale.get(key).into_owned();
    let row = |repair: &StrategyResultVm| {
        html! {
            <tr key={repair.name.clone()}>
                <th scope="row">{ repair.name.clone() }</th>
                <td class="bar-cell">
                    <svg viewBox="0 0 100 8" preserveAspectRatio="none" aria-hidden="true"><rect class="repair-bar" width={repair.bar_percent.max(1).to_string()} height="8" /></svg>
                    { repair.rejections }
                </td>
                <td>{ repair.appends }</td>
                <td>{ repair.time.clone() }</td>
            </tr>
        }
    };
    html! {
        <table class="repairs" data-name="repairs">
            <thead><tr>
                <th scope="col">{ text(keys::TOOLBAR_PROBE) }</th>
                <th scope="col">{ text(keys::COMPARE_REJECTIONS) }</th>
                <th scope="col">{ "MsgApp" }</th>
                <th scope="col">{ text(keys::COMPARE_TIME) }</th>
            </tr></thead>
            <tbody>{ for vm.repairs.iter().map(row) }</tbody>
        </table>
    }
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
