//! Maps each panel to its view model and component.

use super::Layout;
use crate::components::inspect::clients;
use crate::components::lecture::present;
use crate::components::log_diagram::legend;
use crate::components::menu::{script, settings, shortcuts};
use crate::components::playback::controls;
use crate::components::widgets::memo::memo;
use crate::components::{compare, learn, menu, share};
use crate::effects::dropped::{Dropped, DroppedFile};
use model::action::Panel;
use model::i18n::keys;
use model::view_model::{self as vm};
use yew::prelude::*;

impl Layout<'_> {
    /// Returns the callback for files chosen in a file picker.
    fn on_files_chosen(&self) -> Callback<Vec<DroppedFile>> {
        self.dropped.reform(Dropped::Files)
    }

    pub(super) fn library(&self) -> Html {
        let mut vm = vm::learn::library(
            self.store.scene(),
            &self.store.study,
            &self.store.saved_runs,
            &self.store.view.library_query,
            self.store.view.has_manual(),
        );
        vm.my_lectures = vm::lecture::saved::saved_lectures(self.store);
        vm.puzzle_url = vm::menu::puzzle::page_url(self.store.scene(), &self.store.view);
        vm.open_topic = self.store.view.library_topic;
        learn::library(&self.props(vm), self.dropped)
    }

    /// Renders the open panel of a presentation or an embed. Their slide list has its own sheet.
    pub(super) fn offered_panel(&self) -> Option<Html> {
        let open = self.store.view.panel?;
        let has_place = open != Panel::SlideList && self.offers.panels.offered.has(open);
        if has_place { self.panel() } else { None }
    }

    /// Renders the open panel. Returns `None` if none is open or the library is.
    pub(super) fn panel(&self) -> Option<Html> {
        let (store, view) = (self.store, &self.store.view);
        let open = view.panel?;
        let content = match open {
            Panel::Library => return None,
            // It scrolls its rows by itself.
            Panel::SlideList => return self.slide_list(),
            Panel::Menu => menu::menu(
                &self.props(vm::menu::menu(store.scene(), store.screen(), &store.view)),
                self.timeline_in_menu(),
            ),
            Panel::Node => self.more_panel()?,
            Panel::Playback => {
                controls::playback_panel(&self.props(vm::playback::controls::playback_panel(
                    store.scene(),
                    store.screen(),
                    &store.playback,
                    view.prefs.stop,
                )))
            }
            Panel::Legend => memo(self.props(vm::log_diagram::legend(store)), legend::panel),
            Panel::Keys => memo(self.props(!view.prefs.ignores_characters), shortcuts::panel),
            Panel::Script => script::panel(
                &self.props(vm::menu::script::panel(store.scene(), &store.view)),
                &self.on_files_chosen(),
            ),
            Panel::Settings => memo(
                self.props(vm::menu::settings::settings(store.scene(), &store.view)),
                settings::panel,
            ),
            Panel::Requests => memo(
                self.props(vm::inspect::clients::requests(
                    store.scene(),
                    &store.selection,
                    &store.client,
                )),
                clients::panel,
            ),
            Panel::Present => {
                let vm = present::PresentationVm {
                    is_presenting: view.presentation.presenting,
                    has_large_text: view.prefs.large_text,
                    is_timeline_tall: view.presentation.tall_timeline,
                    can_share: self.offers.panels.offered.has(Panel::Share),
                    slides: vm::share::slides::form(store),
                };
                memo(self.props(vm), present::panel)
            }
            Panel::Compare => memo(
                self.props(vm::compare::compare(store.scene(), store.screen())),
                compare::panel,
            ),
            Panel::Network | Panel::Links => self.network_panel(open),
            Panel::Share => memo(self.props(vm::share::share(store)), share::panel),
        };
        // Each panel has its own key, so that it does not inherit a scroll position.
        Some(html! {
            <div key={open as usize} class="open-panel scrolls" tabindex="0" role="group" aria-label={store.text(keys::APP_PANEL)}>{ content }</div>
        })
    }
}
