//! The strip beside the logs that shows the sides of a partition before its links are cut. The
//! editor says the same in words, so screen readers skip it.

use model::view_model::partition::{MarkVm, PreviewVm};
use yew::prelude::*;

/// The x coordinate of the line that joins the nodes.
const TRUNK_X: i32 = 52;

/// Renders each node's side, and an arrow to each node that would lose messages. Red and crosses
/// are reserved for links that are really cut.
pub(crate) fn preview(vm: &PreviewVm) -> Html {
    let mark = |mark: &MarkVm| {
        html! {
            <g transform={format!("translate(0 {})", mark.y)}>
                <rect x="2" y="-11" width="22" height="22" rx="6" />
                <text x="13" y="4.5">{ mark.letter }</text>
                if vm.has_cut {
                    <path class="is-dashed" d={format!("M26 0H{TRUNK_X}")} />
                    if mark.is_receiver {
                        <path d="M32 -5l-6 5l6 5" />
                    }
                }
            </g>
        }
    };
    let ends = vm.marks.first().zip(vm.marks.last()).filter(|_| vm.has_cut);
    html! {
        <svg class="partition-preview" data-name="partition-preview" aria-hidden="true">
            if let Some((first, last)) = ends { <path class="is-dashed" d={format!("M{TRUNK_X} {}V{}", first.y, last.y)} /> }
            { for vm.marks.iter().map(mark) }
        </svg>
    }
}
