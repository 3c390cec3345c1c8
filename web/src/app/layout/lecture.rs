//! Places the title slides and the slide list of a lecture.

use super::Layout;
use crate::components::lecture::slide_list::{CardList, SlideList};
use crate::components::lecture::title_slide::TitleSlide;
use model::action::Panel;
use model::mode::{PageLayout, SlideListPlace};
use model::view_model::lecture;
use model::view_model::page::header;
use yew::prelude::*;

impl Layout<'_> {
    /// Returns whether the page is arranged around a card.
    pub(super) fn has_lesson_layout(&self) -> bool {
        let has_text = self.card.as_ref().is_some_and(|card| card.is_slide && !card.is_caption);
        self.offers.study.has_card_layout || has_text
    }

    /// Renders the title slide, if one is shown.
    pub(super) fn title_slide(&self) -> Option<Html> {
        let (slide, place) = (lecture::title_slide(self.store)?, lecture::place(self.store)?);
        Some(html! {
            <div class="sheet">
                if self.offers.page.layout == PageLayout::TitleSlide { { self.notices() } }
                <TitleSlide slide={self.props(slide)} {place} can_exit={self.offers.lecture.has_exit} />
            </div>
        })
    }

    /// Renders a title slide that fills a presentation or an embed.
    pub(super) fn title_slide_alone(&self) -> Html {
        html! {
            <>
                if self.offers.page.has_heading { <h1 class="hidden">{ header::title(self.store.scene(), &self.store.study) }</h1> }
                { for self.title_slide() }
            </>
        }
    }

    pub(super) fn slide_list(&self) -> Option<Html> {
        if let Some(vm) = lecture::cards::card_list(self.store) {
            return Some(html! { <CardList ..self.props(vm) /> });
        }
        let vm = lecture::list::slide_list(self.store)?;
        Some(html! { <SlideList ..self.props(vm) /> })
    }

    /// Returns whether the slide list is open in a layout that has no side panel to put it in, or
    /// on a page so small that the panel would show only a few rows.
    pub(super) fn has_slide_list_sheet(&self) -> bool {
        self.store.view.panel == Some(Panel::SlideList)
            && self.offers.lecture.slide_list != SlideListPlace::SidePanel
    }

    pub(super) fn is_covered_by_slide_list(&self) -> bool {
        self.has_slide_list_sheet() && self.offers.lecture.slide_list == SlideListPlace::Cover
    }

    /// Renders the slide list at the full height of the app, if it is open there.
    pub(super) fn slide_list_sheet(&self) -> Option<Html> {
        self.has_slide_list_sheet().then(|| {
            html! {
                <div class="slide-sheet">
                    { for self.slide_list() }
                    if self.is_covered_by_slide_list() { { self.notices() } }
                </div>
            }
        })
    }
}
