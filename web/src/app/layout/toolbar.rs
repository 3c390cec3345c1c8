//! The toolbar above the logs, and the panel of its button *More*.

use super::Layout;
use crate::components::button::Button;
use crate::components::memo::memo;
use crate::components::{client, node, puzzle};
use model::action::{Panel, View};
use model::i18n::keys;
use model::store::toolbar::ToolbarSize;
use model::view_model as vm;
use yew::prelude::*;

/// Below this width of the logs in CSS pixels, the toolbar omits the keyboard shortcuts.
const ROOMY_WIDTH: f64 = 940.0;

impl Layout<'_> {
    /// Renders the toolbar. Its classes do not depend on the buttons that are shown, because the
    /// logs would then move when the selection changes.
    pub(super) fn toolbar(&self) -> Html {
        let store = self.store;
        let class = classes!(
            "sheet-bar",
            (self.toolbar_width() < ROOMY_WIDTH).then_some("is-tight"),
            (store.screen().toolbar_size() == Some(ToolbarSize::Small)).then_some("is-small"),
        );
        let client =
            vm::client::client(store.scene(), store.screen(), &store.selection, &store.client);
        html! { <div {class}>{ self.node() }{ memo(self.props(client), client::client) }</div> }
    }

    /// Renders the panel of *More*. Returns `None` if it would be empty.
    pub(super) fn more_panel(&self) -> Option<Html> {
        let (store, screen) = (self.store, self.store.screen());
        let tools = screen.has_node_toolbar().then(|| self.log_tools());
        Some(match vm::node::node_panel(store.scene(), screen, &store.selection, &store.client) {
            Some(vm) => node::panel(&self.props(vm), tools.unwrap_or_default()),
            None => node::panel_without_node(&self.props(()), tools?),
        })
    }

    /// Renders *Edit logs* and *Legend*.
    fn log_tools(&self) -> Html {
        let store = self.store;
        let edit = vm::puzzle::edit_url(store.scene(), &store.study, &store.view)
            .map(|url| puzzle::link("button", "edit-logs", url, store.text(keys::PUZZLE_EDIT)));
        let legend =
            Button::new("legend", store.text(keys::MARKS_ALL), "L", View::Open(Panel::Legend));
        html! { <div class="deeds log-tools">{ for edit }{ legend.render(self.dispatch) }</div> }
    }
}
