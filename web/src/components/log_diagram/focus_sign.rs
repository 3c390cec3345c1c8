//! The sign in the corner of a lane that adds its node to the focus, or removes it.

use crate::components::widgets::button::on_click;
use diagram::LaneVm;
use model::action::{Action, Select};
use model::i18n::{Locale, keys};
use model::view_model::labels;
use model::view_model::page::main_pane::FocusVm;
use yew::prelude::*;

/// Four corners of a viewfinder.
pub(super) const CORNERS: &str = "M7 10V7h3M14 7h3v3M17 14v3h-3M10 17H7v-3";

#[derive(PartialEq)]
pub(super) enum FocusSign {
    /// A thin line needs no sign, because all of it is the target.
    ThinLine {
        opens: bool,
    },
    Corner {
        is_in_focus: bool,
        title: String,
    },
}

impl FocusSign {
    pub(super) fn of(lane: &LaneVm, focus: &FocusVm, locale: Locale) -> Self {
        if lane.head.is_thin {
            return FocusSign::ThinLine { opens: focus.opens_thin_lines };
        }
        let is_in_focus = focus.nodes.contains(&lane.head.node);
        let key = if is_in_focus { keys::DIAGRAM_UNFOCUS } else { keys::DIAGRAM_FOCUS };
        let title = locale.format(key, &[("node", labels::node(lane.head.node))]);
        FocusSign::Corner { is_in_focus, title }
    }

    /// A list of options cannot contain a button, so the keyboard has a shortcut instead.
    pub(super) fn render(&self, node: u64, dispatch: &Callback<Action>) -> Html {
        let FocusSign::Corner { is_in_focus, title } = self else { return html! {} };
        html! {
            <span class={classes!("focus-sign", is_in_focus.then_some("is-on"))} data-focus={node.to_string()} title={title.clone()} aria-hidden="true"
                onclick={on_click(dispatch, Select::ToggleFocus(node))}>
                <svg viewBox="0 0 24 24" width="24" height="24"><path d={CORNERS} /><circle cx="12" cy="12" r="2" /></svg>
            </span>
        }
    }
}
