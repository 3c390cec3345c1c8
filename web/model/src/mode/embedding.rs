//! The options of an embed: which panes and controls it shows, and whether it accepts input.

/// A part of the app that the `panes` option can select. Error messages list the panes in this
/// order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pane {
    /// The nodes with their links, and the selected node.
    Network,
    Logs,
    /// The leader's Progress for each follower, and the quorums.
    Progress,
    /// The narration and the lesson cards.
    Explain,
    /// The timeline.
    Time,
    /// The actions that change the cluster.
    Client,
}

impl Pane {
    pub const ALL: [Self; 6] =
        [Self::Network, Self::Logs, Self::Progress, Self::Explain, Self::Time, Self::Client];

    /// Returns the name used in element attributes and URLs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Network => "network",
            Self::Logs => "logs",
            Self::Progress => "progress",
            Self::Explain => "explain",
            Self::Time => "time",
            Self::Client => "client",
        }
    }
}

/// The set of controls that the `controls` option selects.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Controls {
    /// The top bar and all playback controls.
    #[default]
    Full,
    /// Only the step and play buttons and the link to the full app.
    Mini,
    None,
}

impl Controls {
    pub const ALL: [Self; 3] = [Self::Full, Self::Mini, Self::None];

    /// Returns the name used in element attributes and URLs.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::Full => "full",
            Self::Mini => "mini",
            Self::None => "none",
        }
    }
}

/// The options that restrict what the app shows and allows.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct EmbedOptions {
    /// The panes to show. Empty means all of them.
    pub panes: Vec<Pane>,
    pub controls: Controls,
    /// Whether commands are disabled. The user can still step and answer questions.
    pub readonly: bool,
    /// Whether the host page stores the learner's state. The progress in this browser is then
    /// neither read nor written, because students share computers.
    pub has_host_state: bool,
    /// Whether that state has the learner's earlier work.
    pub has_host_work: bool,
    /// Whether the compact embed layout is used. A standalone app also uses it if the options
    /// select only some panes or controls.
    pub is_embedded: bool,
    /// Whether the app runs in a SCORM package, which contains only the files that its activity
    /// needs.
    pub is_packaged: bool,
}

impl EmbedOptions {
    /// Returns whether the options include this pane. Lesson cards are shown regardless.
    pub(super) fn shows(&self, pane: Pane) -> bool {
        self.panes.is_empty() || self.panes.contains(&pane)
    }

    /// Returns whether the `panes` option names this pane.
    pub(crate) fn selects(&self, pane: Pane) -> bool {
        self.panes.contains(&pane)
    }

    /// Returns whether the options include the actions that change the cluster.
    pub(super) fn has_actions(&self) -> bool {
        self.controls != Controls::None && self.shows(Pane::Client)
    }
}

/// Parses pane names separated by spaces or commas. Returns the known panes, without duplicates,
/// and the unknown words.
pub(crate) fn parse_panes(text: &str) -> (Vec<Pane>, Vec<&str>) {
    let words = text.split([' ', ',', '\n', '\t']);
    let (mut known, mut unknown) = (Vec::new(), Vec::new());
    for word in words.filter(|word| !word.is_empty()) {
        match Pane::ALL.into_iter().find(|pane| pane.as_str() == word) {
            Some(pane) if !known.contains(&pane) => known.push(pane),
            Some(_) => {}
            None => unknown.push(word),
        }
    }
    (known, unknown)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn parsing_panes_drops_duplicates_and_reports_unknown_names() {
        let (known, unknown) = parse_panes("logs,  time logs pictures");
        assert_eq!(known, [Pane::Logs, Pane::Time]);
        assert_eq!(unknown, ["pictures"]);
        let embed = EmbedOptions { panes: known, ..EmbedOptions::default() };
        assert!(embed.shows(Pane::Time) && !embed.shows(Pane::Network));
        assert!(EmbedOptions::default().shows(Pane::Network));
    }
}
