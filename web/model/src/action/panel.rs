//! The panels that an action can open.

/// A panel. It replaces the tabs of the side panel or, in the case of the library, the main area.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    /// Run options, appearance, and links to the less common panels.
    Menu,
    /// The list of keyboard shortcuts.
    Keys,
    /// The legend of the diagrams.
    Legend,
    /// Opens a script, a trace, a link or the logs of an etcd cluster.
    Script,
    /// The settings of the simulated cluster.
    Settings,
    /// The client panel and the list of requests.
    Requests,
    /// Options for presenting.
    Present,
    /// Compares probe strategies, or the current run with a branch.
    Compare,
    /// The partition editor, followed by the content of [`Panel::Links`].
    Network,
    /// The controls of one link or of all links, and the network faults.
    Links,
    /// The less common commands for the selected node.
    Node,
    /// The event filter and the branches.
    Playback,
    /// The list of lessons, scenarios and saved runs.
    Library,
    Share,
    /// The slide list of the open lecture. Presentation mode and embeds have it too.
    SlideList,
}
