//! The panels that a mode offers. A key, a button and the layout all use the same set.

use super::embedding::Pane;
use super::{ActionOffers, Course, Host, Mode, Slide, Surface};
use crate::action::Panel;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PanelSet(u16);

impl PanelSet {
    const ALL: Self = PanelSet(u16::MAX);

    pub fn of(panels: impl IntoIterator<Item = Panel>) -> Self {
        panels.into_iter().fold(PanelSet::default(), Self::with)
    }

    pub fn has(self, panel: Panel) -> bool {
        self.with(panel) == self
    }

    fn with(self, panel: Panel) -> Self {
        PanelSet(self.0 | 1 << panel as u16)
    }

    fn without(self, other: Self) -> Self {
        PanelSet(self.0 & !other.0)
    }
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PanelOffers {
    /// The panels that the user can open. This set alone decides whether a panel's shortcut works
    /// and whether the layout can draw the panel.
    pub offered: PanelSet,
    /// The panels that the app can open in response to something else, such as a dropped script.
    /// Opening one that is not offered ends a presentation.
    pub reachable: PanelSet,
    /// Whether the shortcut for `Panel::Present` opens the speaker window instead of that panel.
    pub opens_speaker_window: bool,
}

impl PanelOffers {
    pub(super) fn of(mode: &Mode, actions: &ActionOffers) -> Self {
        let missing = match mode.host {
            Host::Site | Host::Page => PanelSet::default(),
            // These panels link to the rest of the site, which a package does not contain.
            Host::Package => PanelSet::of([Panel::Library, Panel::Script, Panel::Share]),
        };
        // A lecture has its list of slides on every surface.
        let mut panels = of_surface(mode, actions).with(Panel::SlideList);
        if actions.has_legend_link {
            panels = panels.with(Panel::Legend);
        }
        let reachable = if mode.surface.is_embedded() { panels } else { PanelSet::ALL };
        PanelOffers {
            offered: panels.without(missing),
            reachable: reachable.without(missing),
            opens_speaker_window: mode.surface.is_presenting(),
        }
    }
}

fn of_surface(mode: &Mode, actions: &ActionOffers) -> PanelSet {
    use Panel::{Compare, Keys, Legend, Links, Network, Node, Playback};
    match mode.surface {
        Surface::App if mode.activity.course() == Course::Practice => {
            PanelSet::ALL.without(PanelSet::of([Panel::Settings, Panel::Requests, Network, Links]))
        }
        Surface::App => PanelSet::ALL,
        Surface::Presentation if mode.presents_free_play() => {
            PanelSet::of([Node, Network, Links, Playback, Legend, Keys])
        }
        Surface::Presentation => PanelSet::of([Legend, Keys]),
        // A title slide fills the embed.
        Surface::Embed if mode.slide == Some(Slide::Title) => PanelSet::default(),
        // An embed has no menu, so it offers only the panels that have a button.
        Surface::Embed if actions.has_toolbar => {
            PanelSet::of([Node, Network, Links, Legend, Compare])
        }
        Surface::Embed if actions.has_panels => {
            mode.goal_panels.with(Node).with(Network).with(Links)
        }
        // The links of this pane can be clicked even without a toolbar.
        Surface::Embed if actions.accepts_input && mode.options.selects(Pane::Network) => {
            PanelSet::of([Links])
        }
        Surface::Embed | Surface::EmbeddedPresentation => PanelSet::default(),
    }
}
