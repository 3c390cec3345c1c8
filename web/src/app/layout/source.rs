//! The layouts of the source view: under the tabs and beside a picture, or stacked under a short
//! tree.

use super::Layout;
use crate::components::inspect::calls;
use crate::components::inspect::search::Search;
use crate::components::inspect::source::{self, SourcePane};
use crate::components::widgets::button::Button;
use crate::components::widgets::memo::memo;
use crate::components::widgets::rich_text::rich_text;
use crate::components::widgets::segmented_control::segmented_control;
use model::action::Code;
use model::i18n::keys;
use model::mode::SourceLayout;
use model::store::base::prefs::Tab;
use model::view_model as vm;
use model::view_model::inspect::calls::TreeSize;
use yew::prelude::*;

impl Layout<'_> {
    /// Renders the source in place of the logs and the side panel, if it fills the page.
    pub(super) fn source_page(&self) -> Option<Html> {
        let store = self.store;
        let has_drawn_tab = matches!(store.screen().tab(), Tab::Progress | Tab::Network);
        let has_inside = self.inside_in_place_of_logs().is_some();
        Some(match store.screen().source_layout()? {
            SourceLayout::Columns => html! {
                <div key="source" class={classes!("bench", "source-columns", has_drawn_tab.then_some("has-drawn-tab"))}>
                    <div class="source-side">
                        { self.source_sentence() }
                        <section class={classes!("sheet", has_inside.then_some("has-inside"))} aria-label={store.text(keys::APP_LOGS)}>
                            { self.picture_switch() }
                            { self.main_pane() }
                        </section>
                    </div>
                    <div class="source-bar">{ self.source_tools(true) }if !self.offers.page.has_source_tools { { self.close_button() } }</div>
                    { self.tabs() }
                    { self.source_pane() }
                </div>
            },
            SourceLayout::Page => html! {
                <div key="source" class="bench source-page">
                    <div class="source-bar">{ self.source_sentence() }{ self.close_button() }</div>
                    { self.source_stack() }
                </div>
            },
            SourceLayout::Below => return None,
        })
    }

    /// Renders the sentence about the call, or else the headline.
    fn source_sentence(&self) -> Html {
        let sentence =
            vm::inspect::source::sentence::sentence(self.store.scene(), &self.store.playback);
        html! {
            <h2 class="say source-sentence" data-name="headline" tabindex="-1" aria-live={sentence.is_some().then_some("polite")}>
                if let Some(sentence) = sentence {
                    <b>{ sentence.subject }</b>{ " " }{ sentence.text }
                } else {
                    { rich_text(&self.narration.headline) }
                }
            </h2>
        }
    }

    fn picture_switch(&self) -> Html {
        let store = self.store;
        let choices =
            vm::inspect::source::picture::switch(store.scene(), store.screen(), &store.playback);
        html! {
            <div class="picture-switch">
                if !choices.is_empty() {
                    { segmented_control("source-picture", store.text(keys::SOURCE_PICTURE), &choices, self.dispatch) }
                }
            </div>
        }
    }

    /// Renders the short tree, the toolbar and the source above each other.
    fn source_stack(&self) -> Html {
        let tree =
            vm::inspect::calls::calls(self.store.scene(), &self.store.playback, TreeSize::Short);
        html! {
            <div class="source-stack">
                { memo(self.props(tree), calls::calls) }
                { self.source_tools(false) }
                { self.source_pane() }
            </div>
        }
    }

    /// Renders the source below the panes of an embed, if it is open.
    pub(super) fn source_below(&self) -> Html {
        html! {
            if self.store.screen().source_layout() == Some(SourceLayout::Below) {
                <div class="source-stack is-below"><div class="source-bar">{ self.source_sentence() }{ self.picture_switch() }</div>{ self.source_tools(true) }{ self.source_pane() }</div>
            }
        }
    }

    /// Renders the toolbar. A presenter uses the keys instead.
    fn source_tools(&self, has_close_button: bool) -> Html {
        let (store, screen) = (self.store, self.store.screen());
        let search = || vm::inspect::search::search(store.scene(), screen, &store.selection.source);
        let search = screen.has_search().then(search);
        let is_searching = search.as_ref().is_some_and(|it| it.is_open);
        html! {
            if self.offers.page.has_source_tools {
                <div class={classes!("source-tools", is_searching.then_some("is-searching"))} role="group" aria-label={store.text(keys::KEYS_SOURCE)}>
                    { for vm::inspect::source::follow::buttons(store.scene(), screen).map(|vm| source::follow(&self.props(vm))) }
                    { source::strides(self.locale, self.dispatch) }
                    if let Some(search) = search { <Search ..self.props(search) /> }
                    if has_close_button { { self.close_button() } }
                </div>
            }
        }
    }

    /// Renders the Close button. A presenter needs it only after clicking Step through on a card.
    fn close_button(&self) -> Html {
        let close =
            Button::new("close-source", self.store.text(keys::SOURCE_CLOSE), "Esc", Code::Close);
        html! { if self.offers.page.has_source_tools || self.card.is_some() { { close.render(self.dispatch) } } }
    }

    fn source_pane(&self) -> Html {
        let store = self.store;
        html! { <SourcePane ..self.props(vm::inspect::source::source(store.scene(), &store.playback, &store.selection.source)) /> }
    }
}
