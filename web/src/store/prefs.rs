//! Preferences. They are stored between visits and are not part of a run.
use crate::i18n::Locale;
pub use story::words::Depth;
use timeline::Stop;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Theme {
    /// As the system is set.
    #[default]
    Auto,
    Light,
    Dark,
    /// High contrast and larger type.
    Projector,
}

impl Theme {
    pub const ALL: [Theme; 4] = [Theme::Auto, Theme::Light, Theme::Dark, Theme::Projector];

    /// The name in options, storage and the `data-theme` attribute.
    pub fn as_str(self) -> &'static str {
        match self {
            Theme::Auto => "auto",
            Theme::Light => "light",
            Theme::Dark => "dark",
            Theme::Projector => "projector",
        }
    }
}

/// Where a step forward or back stops.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum StopAt {
    /// When the page has something new to say.
    #[default]
    News,
    /// At the next relevant event: heartbeats and ticks that change nothing are skipped.
    Event,
    /// When a message arrives or is lost.
    Message,
    Stage,
    /// After every input, heartbeats included.
    Input,
    /// After each command of the script or scenario.
    Command,
}

impl StopAt {
    pub const ALL: [StopAt; 6] = [
        StopAt::News,
        StopAt::Event,
        StopAt::Message,
        StopAt::Stage,
        StopAt::Input,
        StopAt::Command,
    ];

    /// The name in storage.
    pub fn as_str(self) -> &'static str {
        match self {
            StopAt::News => "news",
            StopAt::Event => "event",
            StopAt::Message => "message",
            StopAt::Stage => "stage",
            StopAt::Input => "input",
            StopAt::Command => "command",
        }
    }

    /// As a stop of the simulator. It does not know commands; outside of a script such a step ends at the next event.
    pub fn stop(self) -> Stop {
        match self {
            StopAt::News | StopAt::Event | StopAt::Command => Stop::Event,
            StopAt::Message => Stop::Message,
            StopAt::Stage => Stop::Stage,
            StopAt::Input => Stop::Input,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Prefs {
    pub theme: Theme,
    pub locale: Locale,
    pub depth: Depth,
    pub stop: StopAt,
    pub big: bool,
}

impl Prefs {
    /// Steps from event to event, as most tests count them.
    #[cfg(test)]
    pub fn by_event() -> Self {
        Prefs {
            stop: StopAt::Event,
            ..Self::default()
        }
    }
}

pub fn find_by_name<T: Copy>(all: &[T], as_str: fn(T) -> &'static str, name: &str) -> Option<T> {
    all.iter().copied().find(|value| as_str(*value) == name)
}
