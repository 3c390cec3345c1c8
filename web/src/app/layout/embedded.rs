//! An embed: the toolbar, the selected panes, the sentence or card, and the playback controls.

use super::Layout;
use crate::components::learn::lesson::LessonCard;
use crate::components::narration;
use crate::components::page::embed::Sentence;
use crate::components::playback::timeline;
use crate::components::toolbar::undo;
use crate::components::widgets::button::{Button, on_click};
use crate::components::widgets::deferred::Part;
use crate::components::widgets::memo::memo;
use model::action::{Command, Export, View};
use model::i18n::keys;
use model::mode::EmbeddedTimeline;
use model::store::base::prefs::Tab;
use model::store::screen::network::NetworkPlace;
use model::view_model::page::embed;
use model::view_model::playback::timeline::slider::slider;
use yew::prelude::*;

/// With more nodes, the lines of the timeline would blur, so it is a plain slider.
const MAX_TIMELINE_LANES: usize = 3;

impl Layout<'_> {
    /// Renders an embed.
    pub(super) fn embedded(&self) -> Html {
        html! {
            <>
                if self.offers.actions.has_toolbar { { self.toolbar() } }
                { self.notices() }
                { self.disabled_rules_warning() }
                { self.impossible_logs_warning() }
                if let Some(source) = self.source_page() {
                    { source }
                } else {
                    <div class="bench">
                        { self.network_in(NetworkPlace::Pane) }
                        if self.offers.page.has_logs { { self.diagram_column() } }
                        { self.redraw.part(Part::Text, self.embedded_side()) }
                    </div>
                }
                { self.source_below() }
                if self.offers.page.has_logs { { self.node_actions() } }
                if self.has_sentence() { { self.redraw.part(Part::Text, self.sentence_row()) } }
                { self.redraw.part(Part::Timeline, self.embedded_footer()) }
            </>
        }
    }

    fn has_sentence(&self) -> bool {
        // The source has its own sentence.
        let is_wanted =
            self.offers.page.has_sentence && self.store.screen().source_layout().is_none();
        self.card.is_none() && (is_wanted || self.store.has_left_question())
    }

    fn sentence_row(&self) -> Html {
        let vm = embed::sentence(self.store, &self.narration);
        html! { <div class="sentence"><Sentence ..self.props(vm) />{ for self.sentence_button() }</div> }
    }

    /// Renders the way back to a question or a backoff, or else *Heal network* in a partition.
    fn sentence_button(&self) -> Option<Html> {
        let store = self.store;
        let button = if store.has_left_question() {
            self.return_to_card().primary(true)
        } else if store.screen().offers_backoff() {
            narration::show_backoff(self.locale)
        } else if self.offers.actions.has_toolbar && store.run.has_cut_link() {
            Button::new("heal", store.text(keys::DEED_HEAL), "H", Command::Heal)
        } else {
            return None;
        };
        Some(button.render(self.dispatch))
    }

    /// Renders what is beside the logs: Why, a panel or the tabs if the reader has opened them,
    /// else the selected message, the lesson card and the Progress pane. A card with a pane of its
    /// own needs no Progress pane. A card shows the panel, the message or its field's row itself.
    fn embedded_side(&self) -> Html {
        let view = &self.store.view;
        if let Some(why) = self.why() {
            return why;
        }
        let panel = self.offered_panel();
        if let (Some(panel), None) = (&panel, &self.card) {
            return panel.clone();
        }
        if view.shows_embedded_tabs && self.card.is_none() {
            return self.tabs();
        }
        let message = self.selected_message();
        let has_progress = self.offers.page.has_progress_pane && message.is_none();
        html! {
            <>
                if let Some(card) = &self.card {
                    <LessonCard card={self.shared_props(card)} panel={panel.or(message).or_else(|| self.card_insert())} />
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

    /// A card keeps the lines, because they hide the steps that it has not reached.
    fn embedded_timeline(&self) -> Html {
        let is_tall = self.store.view.presentation.tall_timeline;
        if self.lane_count() <= MAX_TIMELINE_LANES || self.card.is_some() || is_tall {
            return self.timeline();
        }
        memo(self.props(slider(self.store.scene())), timeline::slider)
    }

    fn embedded_footer(&self) -> Html {
        let store = self.store;
        let time = self.offers.time;
        if !time.has_embedded_controls && time.embedded_timeline == EmbeddedTimeline::Never {
            return html! {};
        }
        let open_full_app =
            Button::new("open-whole", store.text(keys::TIME_WHOLE), "↗", Export::OpenFullApp);
        let label = store.text(keys::TAB_LABEL);
        let can_reset = embed::can_reset(store);
        let is_crowded = can_reset.is_some() && !time.fits_timeline_beside_reset;
        let has_timeline = match time.embedded_timeline {
            EmbeddedTimeline::Never => false,
            EmbeddedTimeline::IfRoom => !is_crowded,
            EmbeddedTimeline::Always => true,
        };
        html! {
            <footer class={classes!("time", (has_timeline && is_crowded).then_some("has-two-rows"))}>
                if time.has_embedded_controls && time.has_bar { { self.playback_controls() } }
                if has_timeline { { self.embedded_timeline() } }
                if time.has_embedded_controls {
                    <span class="open-full-page">
                        { self.switch(self.switch_of_row()) }
                        if self.card.is_none() && !self.has_sentence() { { for self.sentence_button() } }
                        if self.has_undo_in_footer() { { self.undo() } }
                        if let Some(is_enabled) = can_reset { { memo(self.props(is_enabled), undo::reset) } }
                        if time.has_tabs_button && self.card.is_none() {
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
