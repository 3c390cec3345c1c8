//! The toolbar above the logs, and the panel of its button *More*.

use super::Layout;
use crate::components::menu::puzzle;
use crate::components::toolbar::{node, propose, steady_writes};
use crate::components::widgets::button::Button;
use crate::components::widgets::memo::memo;
use model::action::{Panel, View};
use model::i18n::keys;
use model::view_model as vm;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the toolbar. Its classes do not depend on the buttons that are shown, because the
    /// logs would then move when the selection changes.
    pub(super) fn toolbar(&self) -> Html {
        let is_small = self.offers.actions.is_toolbar_tight;
        html! { <div class={classes!("sheet-bar", is_small.then_some("is-small"))}>{ self.actions() }</div> }
    }

    /// Renders the actions on the selected node, Undo and the client.
    pub(super) fn actions(&self) -> Html {
        let store = self.store;
        let client = vm::toolbar::propose::client(
            store.scene(),
            store.screen(),
            &store.selection,
            &store.client,
        );
        html! {
            <>
                { self.node() }
                if !self.has_undo_in_footer() { { self.undo() } }
                { memo(self.props(client), propose::client) }
            </>
        }
    }

    /// Renders the panel of *More*. Returns `None` if it would be empty.
    pub(super) fn more_panel(&self) -> Option<Html> {
        let (store, screen) = (self.store, self.store.screen());
        let tools = screen.offers.actions.has_toolbar.then(|| self.log_tools());
        Some(
            match vm::toolbar::node::node_panel(
                store.scene(),
                screen,
                &store.selection,
                &store.client,
            ) {
                Some(vm) => node::panel(&self.props(vm), tools.unwrap_or_default()),
                None => node::panel_without_node(&self.props(()), tools?),
            },
        )
    }

    /// Renders the buttons that are not about the selected node.
    fn log_tools(&self) -> Html {
        let store = self.store;
        let edit = vm::menu::puzzle::edit_link(store.scene(), &store.study, &store.view)
            .map(|link| puzzle::edit_link(link, store.locale()));
        let legend =
            Button::new("legend", store.text(keys::MARKS_ALL), "L", View::Open(Panel::Legend));
        html! {
            <div class="deeds log-tools">
                { self.switch(self.switch_under_more()) }
                { for edit }{ legend.render(self.dispatch) }
                if let Some(vm) = vm::toolbar::steady_writes::switches(store.scene()) { { steady_writes::switches(&vm, self.locale, self.dispatch) } }
                if let Some(label) = vm::toolbar::steady_writes::skip_label(store.scene(), &store.playback) { { steady_writes::skip(label, self.dispatch) } }
            </div>
        }
    }
}
