//! Maps each panel and each collapsible section to its view model and component.

use super::Layout;
use crate::action::Panel;
use crate::components::memo::memo;
use crate::components::{
    checks, compare, host, legend, library, menu, messages, narration, network, node,
    playback_controls, present, progress, quorum, requests, script, settings, share, shortcuts,
    trace,
};
use crate::effects::dropped::{Dropped, DroppedFile};
use crate::store::view::Section;
use crate::view_model::{self as vm, diagram_context::DiagramContext};
use yew::prelude::*;

impl Layout<'_> {
    /// Returns the callback for files chosen in a file picker.
    fn on_files_chosen(&self) -> Callback<Vec<DroppedFile>> {
        self.dropped.reform(Dropped::Files)
    }

    pub(super) fn library(&self) -> Html {
        library::library(
            &self.props(vm::library::library(self.store)),
            &self.on_files_chosen(),
        )
    }

    /// Renders the open panel. Returns `None` if none is open or the library is.
    pub(super) fn panel(&self) -> Option<Html> {
        let (store, view) = (self.store, &self.store.view);
        Some(match view.panel? {
            Panel::Library => return None,
            Panel::Menu => menu::menu(&self.props(vm::menu::menu(store))),
            Panel::Node => node::panel(&self.props(vm::node::node_panel(store)?)),
            Panel::Playback => playback_controls::playback_panel(
                &self.props(vm::playback_controls::playback_panel(store)),
            ),
            Panel::Legend => {
                legend::panel(&self.props(vm::legend::all(&DiagramContext::from_store(store))))
            }
            Panel::Keys => memo(self.props(()), shortcuts::panel),
            Panel::Script => script::panel(
                &self.props(vm::script::panel(store)),
                &self.on_files_chosen(),
            ),
            Panel::Settings => memo(self.props(vm::settings::settings(store)), settings::panel),
            Panel::Requests => memo(self.props(vm::requests::requests(store)), requests::panel),
            Panel::Present => {
                let vm = present::PresentationVm {
                    is_presenting: view.presentation.presenting,
                    has_large_text: view.prefs.large_text,
                    is_timeline_tall: view.presentation.tall_timeline,
                };
                memo(self.props(vm), present::panel)
            }
            Panel::Compare => memo(self.props(vm::compare::compare(store)), compare::panel),
            Panel::Network => {
                let panel = memo(self.props(vm::network::network(store)), network::panel);
                html! { <>{ for self.network_diagram() }{ panel }</> }
            }
            Panel::Share => memo(self.props(vm::share::share(store)), share::panel),
        })
    }

    /// Renders the sections below the narration, including the content of the expanded ones.
    pub(super) fn sections(&self) -> impl Iterator<Item = Html> {
        let mut seen = Vec::new();
        vm::sections::sections(self.store)
            .into_iter()
            .map(move |line| {
                // With two leaders a section appears twice, but its content is shown once.
                let is_first = line.open && !seen.contains(&line.section);
                seen.push(line.section);
                let body = if is_first {
                    self.section_content(line.section)
                } else {
                    None
                };
                narration::section(&line, body, self.dispatch)
            })
    }

    /// Renders the content of one section.
    pub(super) fn section_content(&self, section: Section) -> Option<Html> {
        let store = self.store;
        Some(match section {
            Section::Source => narration::facts(&self.narration.facts),
            Section::Quorum => memo(self.props(vm::quorum::quorum(store)), quorum::panel),
            Section::Progress => memo(self.props(vm::progress::progress(store)), progress::panel),
            Section::Host => host::host(&self.props(vm::node::host(store)?)),
            Section::Messages => memo(self.props(vm::message::messages(store)), messages::panel),
            Section::Clients => requests::list(&self.props(vm::requests::requests(store))),
            Section::Checks => memo(self.props(vm::checks::checks(store)), checks::checks),
        })
    }

    /// Renders the trace panel or the output of a script, if there is one. Only the etcd view shows
    /// the output of a scenario.
    pub(super) fn output(&self) -> Html {
        let is_script = self.store.lab().is_script();
        html! {
            <>
                if let Some(output) = vm::script::output(self.store).filter(|_| is_script || self.is_etcd_view()) {
                    { memo(self.props(output), script::output) }
                }
                if let Some(trace) = vm::trace::trace(self.store) {
                    { memo(self.props(trace), trace::panel) }
                }
            </>
        }
    }
}
