//! Presentation mode. A lesson's card stands beside the diagram. Any other text is in a band below
//! the diagram. The presenter's controls come last.

use super::Layout;
use crate::components::button::Button;
use crate::components::deferred::Part;
use crate::components::lesson::LessonCard;
use crate::components::narration;
use crate::components::playback_controls::predict_toggle;
use crate::components::presenter_controls::PresenterControls;
use model::action::{Client, Command, View};
use model::i18n::keys;
use model::view_model::rich_text::plain;
use model::view_model::{client, header, script};
use yew::prelude::*;

/// The number of letters that fit in the two lines of the band.
const SENTENCE_ROOM: usize = 140;
/// The same, if an explanation stands beside the sentence.
const SHARED_SENTENCE_ROOM: usize = 92;

impl Layout<'_> {
    /// Renders presentation mode.
    pub(super) fn presentation(&self) -> Html {
        html! {
            <>
                // An embed leaves the top-level heading to its host page.
                if !self.store.view.embed.is_embedded { <h1 class="hidden">{ header::title(self.store.scene(), &self.store.study) }</h1> }
                { self.notices() }
                { self.disabled_rules_warning() }
                { self.impossible_logs_warning() }
                if let Some(source) = self.source_page() {
                    { source }
                } else if self.has_slide_column() {
                    <div class="bench">{ self.diagram_column() }</div>
                    <div class="slide-column">
                        { self.redraw.part(Part::Text, self.slide_text()) }
                        { for self.selected_message() }
                    </div>
                } else {
                    <div class="bench">{ self.diagram_column() }{ for self.selected_message() }</div>
                    { self.redraw.part(Part::Text, self.slide_text()) }
                }
                <footer class="time">
                    if self.store.view.presentation.tall_timeline {
                        { self.redraw.part(Part::Timeline, self.timeline()) }
                    } else if !self.has_slide_column() {
                        { for self.field_row() }
                    }
                    { self.presenter_controls() }
                </footer>
            </>
        }
    }

    /// Returns whether a presentation has its text in a column beside the diagram. A caption, the
    /// options of Predict and the sequence diagram need the whole width.
    pub(super) fn has_slide_column(&self) -> bool {
        let (screen, view) = (self.store.screen(), &self.store.view);
        let has_room = !view.is_narrow() && !view.presentation.tall_timeline;
        let is_lesson_card = self.card.as_ref().is_some_and(|card| !card.is_caption)
            && !screen.shows_predict_card()
            && screen.source_layout().is_none()
            && !self.store.study.shows_title_slide();
        view.presentation.presenting && has_room && is_lesson_card
    }

    /// Renders the lesson card, or the narration if there is no card or the run has left it.
    fn slide_text(&self) -> Html {
        let store = self.store;
        match &self.card {
            Some(card) if !store.study.has_left_card(&store.run) => {
                let panel = if self.has_slide_column() { self.field_row() } else { None };
                html! { <LessonCard card={self.shared_props(card)} {panel} /> }
            }
            None if !store.run.has_left_question() => {
                let vm = &self.narration;
                let caption = script::caption(store.scene());
                // Stepping leaves time to read, but Play does not.
                let earlier =
                    vm.earlier.first().filter(|_| store.playback.is_playing_freely(&store.run));
                let explanation =
                    caption.or(earlier.map(|it| plain(it))).filter(|_| !vm.is_authored);
                self.sentence(explanation, None)
            }
            _ => {
                let back = self.return_to_card();
                let explanation =
                    Some(plain(&self.narration.explanation)).filter(|text| !text.is_empty());
                self.sentence(explanation, Some(back))
            }
        }
    }

    fn sentence(&self, explanation: Option<String>, button: Option<Button>) -> Html {
        let room = if explanation.is_some() { SHARED_SENTENCE_ROOM } else { SENTENCE_ROOM };
        narration::caption(&self.narration, room, explanation, button, self.dispatch)
    }

    /// Renders the controls. They stay visible while the lecturer is acting on the cluster.
    fn presenter_controls(&self) -> Html {
        let store = self.store;
        let has_node = store.screen().shows_node_actions();
        let can_heal = store.screen().accepts_input() && !store.lab().cuts().is_empty();
        let heal = Button::new("heal", store.text(keys::DEED_HEAL), "", Command::Heal);
        let label = client::propose_label(store.scene(), &store.selection);
        let propose = Button::new("propose", label, "", Client::ProposeDraft);
        let exit = Button::new(
            "exit-presentation",
            store.text(keys::PRESENT_EXIT),
            "Esc",
            View::TogglePresentation,
        );
        let is_pinned = has_node || store.study.has_left_card(&store.run) || self.is_on_goal_card();
        html! {
            <PresenterControls label={store.text(keys::PRESENT_CONTROLS)} {is_pinned}>
                if has_node { { self.node() } }
                if can_heal { { heal.render(self.dispatch) } }
                { self.playback_controls() }
                { for store.screen().predict_toggle().map(|is_on| predict_toggle(is_on, self.locale, self.dispatch)) }
                if store.screen().accepts_input() { { propose.render(self.dispatch) } }
                { exit.render(self.dispatch) }
            </PresenterControls>
        }
    }
}
