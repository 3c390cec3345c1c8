//! The stored form of the user's preferences, which the web app writes and every page reads.
//!
//! `static/logs.js` reads the first two words itself, because it needs the theme and the language
//! before its WebAssembly module loads, and a worker has no `localStorage`.

/// The key of the preferences in `localStorage`.
pub const KEY: &str = "raftglass.prefs.1";

/// The preferences as words. A word that is not stored is empty.
///
/// The words are stored in this order. Add new words at the end, because stored values
/// are read by position.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct StoredPreferences<'a> {
    /// The name of the colour theme.
    pub theme: &'a str,
    /// The language tag.
    pub locale: &'a str,
    /// The name of the view: Paper or etcd.
    pub depth: &'a str,
    /// The kind of step at which stepping stops.
    pub stop: &'a str,
    /// The size of the text.
    pub text_size: &'a str,
    /// The open tab of the side panel.
    pub tab: &'a str,
    /// The width of the side panel.
    pub panel_width: &'a str,
    /// Whether shortcuts that consist of one character work.
    pub character_keys: &'a str,
    /// Whether a presentation has the network beside the logs.
    pub network: &'a str,
}

impl<'a> StoredPreferences<'a> {
    /// Splits the stored value into its words, and ignores any that a later release added.
    pub fn parse(stored: &'a str) -> Self {
        let mut words = stored.split(' ');
        let mut next = || words.next().unwrap_or_default();
        Self {
            theme: next(),
            locale: next(),
            depth: next(),
            stop: next(),
            text_size: next(),
            tab: next(),
            panel_width: next(),
            character_keys: next(),
            network: next(),
        }
    }

    /// Returns the value to store.
    pub fn encode(&self) -> String {
        let words = [
            self.theme,
            self.locale,
            self.depth,
            self.stop,
            self.text_size,
            self.tab,
            self.panel_width,
            self.character_keys,
            self.network,
        ];
        words.join(" ")
    }
}

#[cfg(test)]
mod tests {
    use super::StoredPreferences;

    #[test]
    fn each_word_keeps_its_released_position() {
        let stored = "dark zh paper event big node 420 off presents-network";
        let preferences = StoredPreferences {
            theme: "dark",
            locale: "zh",
            depth: "paper",
            stop: "event",
            text_size: "big",
            tab: "node",
            panel_width: "420",
            character_keys: "off",
            network: "presents-network",
        };
        assert_eq!(StoredPreferences::parse(stored), preferences);
        assert_eq!(preferences.encode(), stored);
        let longer = format!("{stored} later");
        assert_eq!(StoredPreferences::parse(&longer), preferences);
    }

    #[test]
    fn missing_words_are_empty() {
        let only_theme = StoredPreferences { theme: "dark", ..StoredPreferences::default() };
        assert_eq!(StoredPreferences::parse("dark"), only_theme);
        assert_eq!(StoredPreferences::parse(""), StoredPreferences::default());
    }
}
