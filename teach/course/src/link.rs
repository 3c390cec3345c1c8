//! Encodes a whole run in the fragment of a URL.
//!
//! A link contains a script, the position to show and the view state of the web app. It also
//! records the engine version, because a different version might run the script differently.
//!
//! The format is `#r1.` followed by a zlib stream in URL-safe base64 without padding. Both the link
//! and its content are limited in size, so that a short link cannot expand into a huge text.
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::SimulatorVersion;
use miniz_oxide::deflate::compress_to_vec_zlib;
use miniz_oxide::inflate::{TINFLStatus, decompress_to_vec_zlib_with_limit};
use script::{Run, ScriptError, play_lenient};
use std::fmt;

/// The engine version that new links record.
pub const ENGINE: &str = env!("CARGO_PKG_VERSION");

/// Maximum length of a fragment in characters, chosen so that browsers, chat and mail clients
/// support it.
pub const LINK_LIMIT: usize = 32_768;

/// Maximum size of the uncompressed content in bytes.
pub(crate) const TEXT_LIMIT: usize = 262_144;

/// The prefix after `#` that identifies this version of the format.
const PREFIX: &str = "r1.";

/// Follows the engine version in a link, for each version of the simulator after the first.
const SUFFIXES: [(SimulatorVersion, &str); 5] = [
    (SimulatorVersion::V6, "+6"),
    (SimulatorVersion::V5, "+5"),
    (SimulatorVersion::V4, "+4+3+2"),
    (SimulatorVersion::V3, "+3+2"),
    (SimulatorVersion::V2, "+2"),
];

/// The zlib compression level, from 0 to 10.
const COMPRESSION: u8 = 9;

/// Maximum number of characters of an unknown fragment that an error quotes.
const QUOTED_FRAGMENT_LIMIT: usize = 12;

/// The content of a link.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Link {
    /// The version of the engine that created the link. An empty string means [`ENGINE`].
    pub engine: String,
    /// The timeline position to show, or `None` for the end.
    pub position: Option<usize>,
    /// The view state of the web app, as one line that is opaque to this module.
    pub view: String,
    /// The whole run as a script, including goals. If the link was written for an earlier version
    /// of the simulator, parsing adds that version to it, as in `simulator=1`.
    pub script: String,
}

/// Why a link cannot be parsed, or a run cannot be encoded as one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LinkError {
    /// There is no `#`, or nothing after it.
    NoFragment,
    /// The fragment is not a Raftglass link.
    Unknown {
        /// The first characters of the fragment.
        found: String,
    },
    /// The link has a newer format.
    Newer {
        /// The format prefix of the link, such as `r2`.
        form: String,
    },
    /// The fragment is longer than [`LINK_LIMIT`].
    TooLong {
        /// The length of the fragment in characters.
        length: usize,
    },
    /// The link contains an invalid character.
    Character {
        /// The 1-based position of the character after `#`.
        place: usize,
        /// The invalid character.
        found: char,
    },
    /// The link is truncated or modified.
    Damaged,
    /// The uncompressed content is larger than `TEXT_LIMIT`.
    TooLarge,
}

impl fmt::Display for LinkError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::NoFragment => write!(f, "expected `#{PREFIX}…`, found no URL fragment"),
            Self::Unknown { found } => write!(f, "expected `#{PREFIX}…`, found `#{found}`"),
            Self::Newer { form } => {
                write!(f, "the link has format `{form}`, but this version supports only `r1`")
            }
            Self::TooLong { length } => {
                write!(f, "the link is {length} characters long; the limit is {LINK_LIMIT}")
            }
            Self::Character { place, found } => write!(
                f,
                "character {place} after `#`: expected a letter, a digit, `-` or `_`, found `{}`",
                found.escape_debug()
            ),
            Self::Damaged => write!(f, "the link is damaged: part of it is missing or was changed"),
            Self::TooLarge => write!(f, "the run's script exceeds the limit of {TEXT_LIMIT} bytes"),
        }
    }
}

impl std::error::Error for LinkError {}

impl Link {
    /// Parses a link: a URL with a fragment, or the fragment alone with its `#`. A full stop
    /// after it is ignored, and a final `_` is restored, because autolinkers drop that.
    pub fn parse(text: &str) -> Result<Self, LinkError> {
        Self::parse_exactly(text).or_else(|error| {
            // The checksum tells whether a repair is right.
            let bare = text.trim().trim_end_matches(['.', '。']);
            let repaired = |end| Self::parse_exactly(&format!("{bare}{end}")).ok();
            ["", "_", "__"].into_iter().find_map(repaired).ok_or(error)
        })
    }

    fn parse_exactly(text: &str) -> Result<Self, LinkError> {
        let fragment = text.trim().split_once('#').map(|(_, fragment)| fragment);
        let fragment = fragment.filter(|fragment| !fragment.is_empty());
        let fragment = fragment.ok_or(LinkError::NoFragment)?;
        let length = fragment.chars().count();
        if length > LINK_LIMIT {
            return Err(LinkError::TooLong { length });
        }
        let Some(body) = fragment.strip_prefix(PREFIX) else {
            return Err(prefix_error(fragment));
        };
        let is_valid = |c: char| c.is_ascii_alphanumeric() || c == '-' || c == '_';
        // Every character before the first invalid one is ASCII, so bytes equal characters.
        if let Some((at, found)) = body.char_indices().find(|(_, c)| !is_valid(*c)) {
            let place = PREFIX.len() + at + 1;
            return Err(LinkError::Character { place, found });
        }
        let compressed = URL_SAFE_NO_PAD.decode(body).map_err(|_| LinkError::Damaged)?;
        let decompressed = decompress_to_vec_zlib_with_limit(&compressed, TEXT_LIMIT);
        let bytes = decompressed.map_err(|error| match error.status {
            TINFLStatus::HasMoreOutput => LinkError::TooLarge,
            _ => LinkError::Damaged,
        })?;
        let text = String::from_utf8(bytes).map_err(|_| LinkError::Damaged)?;
        Self::from_payload(&text).ok_or(LinkError::Damaged)
    }

    /// Encodes the link as a URL fragment, including the `#`.
    pub fn encode(&self) -> Result<String, LinkError> {
        let text = self.to_payload();
        if text.len() > TEXT_LIMIT {
            return Err(LinkError::TooLarge);
        }
        let compressed = compress_to_vec_zlib(text.as_bytes(), COMPRESSION);
        let link = format!("#{PREFIX}{}", URL_SAFE_NO_PAD.encode(compressed));
        match link.len() - 1 {
            0..=LINK_LIMIT => Ok(link),
            length => Err(LinkError::TooLong { length }),
        }
    }

    /// Returns the uncompressed content: one line each for the engine, the position and the view,
    /// followed by the script.
    fn to_payload(&self) -> String {
        let engine = if self.engine.is_empty() { ENGINE } else { &self.engine };
        let position = self.position.map_or(String::new(), |at| at.to_string());
        let one_line = |text: &str| text.replace(['\n', '\r'], " ");
        format!(
            "{}{}\n{position}\n{}\n{}",
            one_line(engine),
            SUFFIXES[0].1,
            one_line(&self.view),
            self.script
        )
    }

    /// Parses the output of [`Self::to_payload`].
    fn from_payload(text: &str) -> Option<Self> {
        let mut parts = text.splitn(4, '\n');
        let (engine, position) = (parts.next()?, parts.next()?);
        let (view, script) = (parts.next()?, parts.next()?);
        let position = match position {
            "" => None,
            number => Some(number.parse().ok()?),
        };
        let mut suffixes = SUFFIXES.into_iter();
        let known =
            suffixes.find_map(|(version, suffix)| Some((engine.strip_suffix(suffix)?, version)));
        let (engine, version) = known.unwrap_or((engine, SimulatorVersion::V1));
        // Later links run their script as a file would.
        let joined =
            (version < SimulatorVersion::V5).then(|| script::join_released_comments(script));
        let script = script::pin_to_version(joined.as_deref().unwrap_or(script), version);
        Some(Self { engine: engine.to_string(), position, view: view.to_string(), script })
    }

    /// Returns whether the link was created by this version of the engine.
    pub fn is_current_engine(&self) -> bool {
        self.engine.is_empty() || self.engine == ENGINE
    }

    /// Runs the script and seeks to the link's position, or to the end if the run is shorter.
    ///
    /// A command that worked when the link was created might fail in this version. It is then
    /// recorded in [`Run::departures`], and the remaining commands still run.
    ///
    /// # Errors
    /// Fails if the script cannot be parsed.
    pub fn open(&self) -> Result<Run, Vec<ScriptError>> {
        let mut run = play_lenient(&self.script)?;
        if let Some(position) = self.position {
            run.timeline.play_to(position);
        }
        Ok(run)
    }
}

/// Returns the error for a fragment that does not start with [`PREFIX`].
fn prefix_error(fragment: &str) -> LinkError {
    let form = fragment.split('.').next().unwrap_or_default();
    let number = form.strip_prefix('r').unwrap_or_default();
    let is_version =
        !number.is_empty() && number.len() < 4 && number.bytes().all(|byte| byte.is_ascii_digit());
    if is_version && fragment.contains('.') {
        LinkError::Newer { form: form.to_string() }
    } else {
        LinkError::Unknown {
            found: fragment
                .chars()
                .take(QUOTED_FRAGMENT_LIMIT)
                .filter(|c| !c.is_control())
                .collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use proptest::prelude::*;
    use test_support::sweep;

    fn link(script: &str) -> Link {
        Link {
            engine: ENGINE.to_string(),
            position: Some(3),
            view: "theme=dark".to_string(),
            script: script.to_string(),
        }
    }

    #[test]
    #[ignore = "takes long: cargo xtask test"]
    fn a_link_opens_without_its_final_underscore_or_with_a_full_stop() {
        let mut encoded = (0..).map(|seed| link(&format!("cluster seed={seed}")).encode().unwrap());
        let whole = encoded.find(|text| text.ends_with('_')).unwrap();
        let (expected, cut) = (Link::parse(&whole).unwrap(), whole.trim_end_matches('_'));
        for text in [cut, &format!("{whole}."), &format!("{cut}.")] {
            assert_eq!(Link::parse(text).as_ref(), Ok(&expected), "{text}");
        }
        assert!(Link::parse(&cut[..cut.len() - 1]).is_err());
    }

    #[test]
    fn links_survive_encoding_and_parsing() {
        let script = &(script::library::FIRST_LIGHT_SCRIPT.to_owned() + &"step\n".repeat(20));
        let text = link(script).encode().expect("the link should be within the size limits");
        assert!(text.starts_with("#r1.") && text.len() < script.len());
        for url in [text.clone(), format!("https://example.org/a/?x=1{text}"), format!(" {text}\n")]
        {
            assert_eq!(Link::parse(&url), Ok(link(script)));
        }
        let run = link(script).open().expect("the script should run");
        assert_eq!(run.timeline.position(), 3);
    }

    #[test]
    fn a_link_runs_the_commands_that_ran_when_it_was_created() {
        let script = "cluster clock=off\ncrash 1 # note \\\ncrash 2\nmark end\n";
        let running = |link: Link| {
            let run = link.open().expect("the script should run");
            assert_eq!((run.marks[0].1, run.departures.len()), (4, 0));
            Vec::from_iter(run.timeline.lab().nodes().iter().map(|node| node.up))
        };
        for engine in ["0.1.0", "0.1.0+2"] {
            let released = Link::from_payload(&format!("{engine}\n\n\n{script}"));
            assert_eq!(running(released.expect(engine)), [false, true, true]);
        }
        let new = Link::from_payload(&link(script).to_payload());
        assert_eq!(running(new.expect("it is valid")), [false, false, true]);
    }

    #[test]
    fn a_link_names_its_simulator_unless_that_is_the_current_one() {
        let script = |engine| Link::from_payload(&format!("{engine}\n\n\ncluster")).unwrap().script;
        assert_eq!(script("0.1.0+5"), "cluster simulator=5");
        assert_eq!(script("0.1.0+6"), "cluster");
    }

    #[test]
    fn invalid_links_are_rejected_with_a_reason() {
        let error =
            |text: &str| Link::parse(text).expect_err("the link should be rejected").to_string();
        assert_eq!(error("https://example.org"), "expected `#r1.…`, found no URL fragment");
        assert_eq!(error("x#top"), "expected `#r1.…`, found `#top`");
        assert_eq!(
            error("#r2.abc"),
            "the link has format `r2`, but this version supports only `r1`"
        );
        assert_eq!(
            error("#r1.a+b"),
            "character 5 after `#`: expected a letter, a digit, `-` or `_`, found `+`"
        );
        assert_eq!(error("#r1.abcd"), "the link is damaged: part of it is missing or was changed");
        let long = format!("#r1.{}", "a".repeat(LINK_LIMIT));
        assert_eq!(error(&long), "the link is 32771 characters long; the limit is 32768");
        let complete =
            link("cluster nodes=3\n").encode().expect("the link should be within the size limits");
        assert_eq!(Link::parse(&complete[..complete.len() - 3]), Err(LinkError::Damaged));
    }

    #[test]
    fn decompression_is_limited() {
        let bomb = compress_to_vec_zlib(&vec![b'#'; 4 * TEXT_LIMIT], 9);
        let text = format!("#r1.{}", URL_SAFE_NO_PAD.encode(bomb));
        assert!(text.len() < LINK_LIMIT);
        assert_eq!(Link::parse(&text), Err(LinkError::TooLarge));
        assert_eq!(link(&"#".repeat(TEXT_LIMIT)).encode(), Err(LinkError::TooLarge));
    }

    /// Unlike a scenario, an etcd test script has not run yet when it is opened.
    #[test]
    fn links_with_etcds_scripts_open_at_their_position() {
        let script = include_str!("../../../sim/tests/testdata/async.txt");
        let opened_at = |position| {
            let link = Link { position: Some(position), ..link(script) };
            link.open().expect("the link should open").timeline
        };
        assert_eq!((opened_at(0).position(), opened_at(7).position()), (0, 7));
        let beyond = opened_at(usize::MAX);
        assert!(beyond.len() > 7 && beyond.position() == beyond.len());
    }

    #[test]
    fn links_contain_the_version_of_their_engine() {
        assert!(link("").is_current_engine());
        let other = Link { engine: "0.0.1".to_string(), ..link("") };
        let read = Link::parse(&other.encode().expect("the link should be within the size limits"))
            .expect("the link should parse");
        assert!(!read.is_current_engine());
    }

    proptest! {
        #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

        #[test]
        fn any_text_is_parsed_or_rejected(text in "#?(r1\\.)?[A-Za-z0-9_-]{0,60}.{0,20}") {
            drop(Link::parse(&text));
        }

        #[test]
        fn any_link_survives_encoding_and_parsing(script in ".{0,300}", view in "[^\n\r]{0,40}", position in proptest::option::of(0..9_999usize)) {
            let link = Link { engine: "1.2.3".to_string(), position, view, script };
            prop_assert_eq!(Link::parse(&link.encode().expect("the link should be within the size limits")), Ok(link));
        }
    }
}
