//! Entries, and blocks that stand for many entries.

use crate::components::hatches::hatch_fill;
use crate::components::px::px;
use crate::view_model::logs::{
    BlockVm, CellText, CellVm, Durability, FoldVm, Frame, GAP, GhostVm, GhostsVm,
};
use crate::view_model::mark::{Hue, hue_class};
use yew::prelude::*;

/// The corner radius of a cell.
fn corner(frame: &Frame) -> String {
    (frame.cell / 4).min(7).to_string()
}

/// An entry: solid if fsynced, dashed if only written, hatched if only in memory.
pub fn cell(cell: &CellVm, column: i32, frame: &Frame) -> Html {
    let (width, height) = (column - GAP, frame.cell);
    let ink = match cell.durability {
        Durability::Unstable => "cell--unstable",
        Durability::Written => "cell--written",
        Durability::Stored => "cell--stored",
    };
    let fill = (cell.durability == Durability::Unstable).then(|| hatch_fill(cell.hue));
    html! {
        <g key={cell.index} class={classes!("cell", ink, hue_class(cell.hue), cell.lit.then_some("is-lit"))}
            transform={format!("translate({} {})", cell.x + GAP / 2, frame.top)}>
            <title>{ &cell.title }</title>
            if cell.lit {
                <rect class="halo" x="-3.5" y="-3.5" width={px(width + 7)} height={px(height + 7)} rx="10" />
            }
            <rect class="cell__box" width={px(width)} height={px(height)} rx={corner(frame)} {fill} />
            { texts((&cell.term, &cell.text), width, frame) }
        </g>
    }
}

/// Term and value, depending on the available space.
fn texts((term, value): (&str, &str), width: i32, frame: &Frame) -> Html {
    let height = frame.cell;
    let middle = height / 2 + 5;
    let shown = (!value.is_empty()).then_some(frame.text);
    match shown.unwrap_or(CellText::Digit) {
        CellText::Digit => html! {
            <text class="cell__term is-alone" x={px(width / 2)} y={px(middle)}>{ term }</text>
        },
        CellText::Side => html! {
            <>
                <text class="cell__term" x="6" y={px(middle)}>{ term }</text>
                <text class={classes!("cell__text", "is-side", (value == "∅").then_some("is-empty"))} x={px(width - 5)} y={px(middle)}>{ value }</text>
            </>
        },
        CellText::Tall => html! {
            <>
                <text class="cell__term" x="7" y="15">{ term }</text>
                <text class="cell__text" x={px(width / 2)} y={px(height - if height < 46 { 8 } else { 11 })}>{ value }</text>
            </>
        },
    }
}

/// Removed entries. Replaced ones fall down; others leave an empty frame.
pub fn ghosts(gone: &GhostsVm, column: i32, frame: &Frame) -> Html {
    let width = column - GAP;
    let class = classes!("ghosts", gone.replaced.then_some("is-replaced"));
    let ghost = |ghost: &GhostVm| {
        html! {
            <g class={classes!("ghost", hue_class(ghost.hue))} transform={format!("translate({} {})", ghost.x + GAP / 2, frame.top)}>
                <g class="ghost__fall">
                    <rect width={px(width)} height={px(frame.cell)} rx={corner(frame)} />
                    { texts((&ghost.term, &ghost.text), width, frame) }
                </g>
            </g>
        }
    };
    html! { <g {class}>{ for gone.cells.iter().map(ghost) }</g> }
}

/// The snapshot in place of the entries that it covers.
pub fn snapshot(block: &BlockVm, frame: &Frame) -> Html {
    html! {
        <g class="snapshot">
            <title>{ &block.title }</title>
            <rect x={px(block.x + GAP / 2)} y={px(frame.top)} width={px((block.width - GAP).max(6))} height={px(frame.cell)} rx={corner(frame)} />
            <text x={px(block.x + block.width / 2)} y={px(frame.top + frame.cell / 2 + 5)}>{ &block.text }</text>
        </g>
    }
}

/// A folded range, with its terms as thin bars.
pub fn fold(fold: &FoldVm, frame: &Frame) -> Html {
    let inset = 4;
    let run = |(x, width, hue): &(i32, i32, Hue)| {
        html! {
            <rect class={classes!("fold__run", hue_class(*hue))} x={px(x + 4)} y={px(frame.top + frame.cell - inset - 5)}
                width={px((width - 8).max(2))} height="3" rx="1.5" />
        }
    };
    html! {
        <g key={fold.x} class="fold">
            <title>{ &fold.title }</title>
            <rect class="fold__box" x={px(fold.x + GAP / 2)} y={px(frame.top + inset)} width={px((fold.width - GAP).max(4))}
                height={px(frame.cell - 2 * inset)} rx="4" />
            { for fold.runs.iter().map(run) }
            if frame.cell >= 26 {
                <text x={px(fold.x + fold.width / 2)} y={px(frame.top + frame.cell / 2 + 2)}>{ &fold.text }</text>
            }
        </g>
    }
}
