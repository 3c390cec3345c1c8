//! An embed: the selected panes, the headline or lesson card, and one row of controls.

use super::Layout;
use crate::components::button::{Button, on_click};
use crate::components::deferred::Part;
use crate::components::lesson::LessonCard;
use crate::components::memo::memo;
use crate::components::{narration, timeline_pane};
use model::action::{Client, Export, View};
use model::i18n::keys;
use model::store::embedding::{Controls, Pane};
use model::store::prefs::Tab;
use model::view_model::lesson::embedded_propose_label;
use model::view_model::timeline_pane::slider::slider;
use yew::prelude::*;

/// From this width in CSS pixels, the headline fits between the controls.
const MIN_ONE_BAR_WIDTH: f64 = 762.0;
/// The number of letters that fit in the two lines of that bar.
const HEADLINE_ROOM: usize = 92;

impl Layout<'_> {
    /// Renders an embed.
    pub(super) fn embedded(&self) -> Html {
        let store = self.store;
        html! {
            <>
                { self.notices() }
                { self.disabled_rules_warning() }
                { self.impossible_logs_warning() }
                if let Some(source) = self.source_page() {
                    { source }
                } else {
                    <div class="bench">
                        if let Some(network_diagram) = self.network_diagram() { <section class="network-pane" aria-label={store.text(keys::APP_NETWORK)}>{ network_diagram }</section> }
                        if self.shows(Pane::Logs) { { self.diagram_column() } }
                        { self.redraw.part(Part::Text, self.embedded_side()) }
                    </div>
                }
                { self.source_below() }
                if self.shows(Pane::Logs) { { self.node_actions() } }
                if !self.has_one_bar() { { for self.embedded_caption().map(|it| self.redraw.part(Part::Text, it)) } }
                { self.redraw.part(Part::Timeline, self.embedded_footer()) }
            </>
        }
    }

    /// Returns whether an embed has its headline between the controls, which leaves the logs all
    /// other height. The timeline is then only the top edge of that bar.
    pub(super) fn has_one_bar(&self) -> bool {
        let view = &self.store.view;
        let is_wide = view.sizes.page.width >= MIN_ONE_BAR_WIDTH * view.type_scale();
        let is_plain = !view.presentation.presenting && !view.presentation.tall_timeline;
        let has_panes = self.shows(Pane::Logs) && self.shows(Pane::Explain);
        view.embed.is_embedded
            && is_wide
            && !view.is_narrow()
            && is_plain
            && has_panes
            && self.card.is_none()
    }

    /// Renders the headline and the main button, unless a card takes their place.
    fn embedded_caption(&self) -> Option<Html> {
        let store = self.store;
        let propose = embedded_propose_label(store)
            .map(|text| Button::new("propose", text, "P", Client::ProposeDraft));
        let back = store.run.has_left_question().then(|| self.return_to_card());
        let button = back.or(propose);
        if self.card.is_some() || !self.shows(Pane::Explain) && button.is_none() {
            return None;
        }
        Some(narration::caption(&self.narration, HEADLINE_ROOM, None, button, self.dispatch))
    }

    /// Renders what is beside the logs: Why, a panel or the tabs if the reader has opened them,
    /// else the selected message, the lesson card and the Progress pane. A card with a pane of its
    /// own needs no Progress pane. A card shows the panel, the message or its field's row itself.
    fn embedded_side(&self) -> Html {
        let view = &self.store.view;
        if let Some(why) = self.why() {
            return why;
        }
        let panel = self.embedded_panel();
        if let (Some(panel), None) = (&panel, &self.card) {
            return panel.clone();
        }
        if view.shows_embedded_tabs && self.card.is_none() {
            return self.tabs();
        }
        let message = self.selected_message();
        let has_progress =
            self.shows(Pane::Progress) && !view.embed.panes.is_empty() && message.is_none();
        html! {
            <>
                if let Some(card) = &self.card {
                    <LessonCard card={self.shared_props(card)} panel={panel.or(message).or_else(|| self.field_row())} />
                } else {
                    { for message }
                }
                if self.store.screen().has_card_pane() {
                    { self.pane_after_card() }
                } else if has_progress {
                    <div class="beliefs scrolls" tabindex="0">{ self.tab_content(Tab::Quorum) }{ self.tab_content(Tab::Progress) }</div>
                }
            </>
        }
    }

    /// Renders the open panel, if it is one that an embed offers.
    fn embedded_panel(&self) -> Option<Html> {
        let open = self.store.view.panel?;
        let is_offered = self.store.screen().embed_offers(open);
        is_offered.then(|| self.panel()).flatten()
    }

    fn embedded_footer(&self) -> Html {
        let store = self.store;
        let controls = store.view.embed.controls;
        if controls == Controls::None && !self.shows(Pane::Time) && !self.has_one_bar() {
            return html! {};
        }
        let open_full_app =
            Button::new("open-whole", store.text(keys::TIME_WHOLE), "↗", Export::OpenFullApp);
        let label = store.text(keys::TAB_LABEL);
        html! {
            <footer class="time">
                if controls != Controls::None { { self.playback_controls() } }
                if self.has_one_bar() {
                    if self.shows(Pane::Time) { { memo(self.props(slider(store.scene())), timeline_pane::slider) } }
                    { for self.embedded_caption() }
                } else if self.shows(Pane::Time) {
                    { self.timeline() }
                }
                if controls != Controls::None {
                    <span class="open-full-page">
                        if controls == Controls::Full && self.card.is_none() {
                            <button type="button" class="control" data-name="tabs" aria-label={label.clone()} title={label}
                                aria-pressed={store.view.shows_embedded_tabs.to_string()} onclick={on_click(self.dispatch, View::ToggleEmbeddedTabs)}>
                                <svg viewBox="0 0 16 16" width="16" height="16" aria-hidden="true"><path class="control__line" d="M1 2h14v12H1zM10 2v12" /></svg>
                            </button>
                        }
                        { open_full_app.render(self.dispatch) }
                    </span>
                }
            </footer>
        }
    }
}
