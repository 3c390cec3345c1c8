//! User preferences. They persist between visits and are not part of a run.
use super::find_by_name;
pub use super::tabs::Tab;
use super::tabs::TabChoices;
use crate::i18n::Locale;
use bilingual::preferences::StoredPreferences;
pub use narration::format::Depth;
use timeline::Stop;

/// The stored word that turns large text on.
const LARGE_TEXT: &str = "big";
/// The stored word that turns the network of a presentation on.
const PRESENTS_NETWORK: &str = "presents-network";

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// Follows the system's light or dark setting.
    #[default]
    Auto,
    Light,
    Dark,
    /// High contrast and larger text.
    Projector,
}

impl Theme {
    pub const ALL: [Theme; 4] = [Theme::Auto, Theme::Light, Theme::Dark, Theme::Projector];

    /// Returns the name used in options, browser storage and the `data-theme` attribute.
    pub fn as_str(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Projector => "projector",
        }
    }
}

/// The step size: where a step forward or back stops.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StopAt {
    /// At the author's next mark, or else at the next turning point of the run.
    KeyStep,
    /// At the next new headline.
    #[default]
    Headline,
    /// At the next relevant event. Heartbeats and ticks that change nothing are skipped.
    Event,
    /// When a message is delivered or lost.
    Message,
    /// After each stage that a host completes.
    Stage,
    /// After every input, including heartbeats.
    Input,
    /// After each command of the script or scenario.
    Command,
}

impl StopAt {
    pub const ALL: [StopAt; 7] = [
        StopAt::KeyStep,
        StopAt::Headline,
        StopAt::Event,
        StopAt::Message,
        StopAt::Stage,
        StopAt::Input,
        StopAt::Command,
    ];

    /// Returns the name used in browser storage.
    pub fn as_str(self) -> &'static str {
        match self {
            StopAt::KeyStep => "key",
            StopAt::Headline => "news",
            StopAt::Event => "event",
            StopAt::Message => "message",
            StopAt::Stage => "stage",
            StopAt::Input => "input",
            StopAt::Command => "command",
        }
    }

    /// Converts to the timeline's [`Stop`]. The timeline knows nothing of key steps, headlines or
    /// commands, so those become the next event.
    pub(crate) fn to_stop(self) -> Stop {
        match self {
            StopAt::KeyStep | StopAt::Headline | StopAt::Event | StopAt::Command => Stop::Event,
            StopAt::Message => Stop::Message,
            StopAt::Stage => Stop::Stage,
            StopAt::Input => Stop::Input,
        }
    }
}

/// Whether steps are animated, as the system's `prefers-reduced-motion` setting decides.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Motion {
    #[default]
    Full,
    /// Steps jump instead of being animated.
    Reduced,
}

/// The user's preferences.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Prefs {
    pub theme: Theme,
    pub locale: Locale,
    /// Whether the app uses the paper's vocabulary or shows etcd's details.
    pub depth: Depth,
    pub stop: StopAt,
    pub large_text: bool,
    /// Whether the single-character keyboard shortcuts (a letter, digit or symbol) are disabled.
    pub ignores_characters: bool,
    pub tabs: TabChoices,
    /// The width of the side panel in CSS pixels; `None` if it follows the window.
    pub panel_width: Option<u16>,
    /// Whether a presentation of free play has the network beside the logs.
    pub presents_network: bool,
}

impl Prefs {
    /// Parses stored preferences. A value that is missing or unknown is replaced by its default.
    pub fn decode(stored: &str, default_locale: Locale, default_depth: Depth) -> Self {
        let stored = StoredPreferences::parse(stored);
        Prefs {
            theme: find_by_name(&Theme::ALL, Theme::as_str, stored.theme).unwrap_or_default(),
            locale: Locale::from_tag(stored.locale).unwrap_or(default_locale),
            depth: find_by_name(&Depth::ALL, Depth::as_str, stored.depth).unwrap_or(default_depth),
            stop: find_by_name(&StopAt::ALL, StopAt::as_str, stored.stop).unwrap_or_default(),
            large_text: stored.text_size == LARGE_TEXT,
            tabs: TabChoices::stored(Tab::from_name(stored.tab).unwrap_or_default()),
            panel_width: stored.panel_width.parse().ok(),
            ignores_characters: stored.character_keys == "off",
            presents_network: stored.network == PRESENTS_NETWORK,
        }
    }

    /// Returns the text to store.
    pub fn encode(self) -> String {
        let panel_width = self.panel_width.map(|width| width.to_string());
        let stored = StoredPreferences {
            theme: self.theme.as_str(),
            locale: self.locale.tag(),
            depth: self.depth.as_str(),
            stop: self.stop.as_str(),
            text_size: if self.large_text { LARGE_TEXT } else { "usual" },
            tab: self.tabs.chosen().as_str(),
            panel_width: panel_width.as_deref().unwrap_or("auto"),
            character_keys: if self.ignores_characters { "off" } else { "on" },
            network: if self.presents_network { PRESENTS_NETWORK } else { "presents-logs" },
        };
        stored.encode()
    }

    /// Opens the default tab instead of the Calls tab in the Paper view, because the calls have
    /// etcd's names. The user can still open the Calls tab.
    pub(crate) fn avoid_calls_in_paper_view(&mut self) {
        if self.depth == Depth::Paper && self.tabs.chosen() == Tab::Calls {
            self.tabs = TabChoices::default();
        }
    }

    /// Returns preferences that step from event to event, which is how most tests count steps.
    #[cfg(any(test, feature = "fixtures"))]
    pub(crate) fn stepping_by_event() -> Self {
        Prefs { stop: StopAt::Event, ..Self::default() }
    }
}
