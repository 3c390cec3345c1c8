//! Parses the options passed to `mount`. An invalid value is ignored and produces a notice.
#[cfg(test)]
mod tests;
mod values;

use super::find_by_name;
use super::notice::{MAX_EXCERPT_CHARS, NoticeText};
use super::prefs::{Depth, Prefs, Tab, Theme};
use super::scenarios;
use super::speed::Speed;
use crate::i18n::{Locale, keys};
use crate::mode::embedding::{self, Controls, EmbedOptions, Pane};
use crate::typed::shorten;
use activity::lecture::LectureLink;
use activity::{PracticeLink, ResultLink};
use course::link::Link;
use diagram::request::layers::Layers;
use diagram::request::look::Diagram;
use predict::Kinds;
use raft_core::ProbeStrategy;
use script::CallSelector;
use script::library::{DEFAULT_NODES, DEFAULT_SEED};
use std::ops::RangeInclusive;
use values::{
    invalid_choice, locale_tags, misspelling_notice, notice_args, option_error, parse_bool,
    parse_diagram, parse_focus, parse_fraction, parse_layers, parse_link, parse_nodes, parse_path,
    parse_predict, parse_steps, practice_notice, speed_exponent,
};

/// The documented option names, used to suggest a correction for a misspelled one. `tab`, `call`,
/// `field` and `caption` are left out, because they resemble parameters that other sites add, such
/// as `tag`.
const NAMES: [&str; 25] = [
    "nodes",
    "seed",
    "scenario",
    "probe",
    "theme",
    "locale",
    "depth",
    "speed",
    "lesson",
    "src",
    "link",
    "mark",
    "step",
    "panes",
    "controls",
    "readonly",
    "autoplay",
    "path",
    "present",
    "predict",
    "practice",
    "diagram",
    "focus-nodes",
    "hide",
    "figure",
];
/// The documented options with which the page still opens on the start page.
const START_PAGE_OPTIONS: [&str; 3] = ["locale", "theme", "predict"];
/// The options that select the run. Changing any of them starts a new run.
pub const RUN_OPTIONS: [&str; 17] = [
    "nodes", "seed", "scenario", "probe", "lesson", "src", "link", "mark", "step", "path",
    "predict", "question", "practice", "attempt", "answers", "state", "slide",
];

/// Where a run or lesson starts, from the `mark` or `step` option.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Start {
    /// A named position or, in a lesson, the card with that name.
    Mark(String),
    /// A position or, in a lesson, a one-based card number.
    Step(usize),
}

/// The options `tab`, `call` and `field`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Inspection {
    pub tab: Option<Tab>,
    pub call: Option<CallSelector>,
    /// The line of the call's function that has the cursor. The line of `fn` is 1.
    pub line: Option<u32>,
    /// A field's path with an optional node in front, such as `n3.raftLog.committed`, or only a
    /// node.
    pub field: Option<String>,
    /// Whether the options also include `mark`, `step` or `link`. If so, `call` is looked up only
    /// at that position.
    pub has_position: bool,
}

impl Inspection {
    /// Returns the tab to open: the one that `tab` names, else the Calls tab if `call` is set, else
    /// the Node tab if `field` is set.
    pub fn open_tab(&self) -> Option<Tab> {
        let implied = self.call.as_ref().map(|_| Tab::Calls);
        let implied = implied.or(self.field.as_ref().map(|_| Tab::Node));
        self.tab.or(implied)
    }
}

/// The options `diagram`, `focus-nodes` and `hide`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct DiagramOptions {
    pub diagram: Option<Diagram>,
    pub focus: Option<Vec<u64>>,
    pub hidden: Layers,
}

/// The options `figure` and `caption`.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct FigureOptions {
    pub is_wanted: bool,
    /// The first and the last position. Without them, the figure has those of Share.
    pub steps: Option<RangeInclusive<usize>>,
    pub caption: String,
}

/// The options of one app instance, from URL parameters or element attributes.
#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    pub nodes: u64,
    pub seed: u64,
    /// The seed, if one is given. Without it, a challenge keeps the seed of its script.
    pub given_seed: Option<u64>,
    /// The ID of a built-in scenario.
    pub scenario: Option<String>,
    pub probe: ProbeStrategy,
    /// The probe strategy, if one is given.
    pub given_probe: Option<ProbeStrategy>,
    /// Overrides the stored preference.
    pub theme: Option<Theme>,
    /// Overrides the stored preference.
    pub locale: Option<Locale>,
    /// Overrides the stored preference.
    pub depth: Option<Depth>,
    pub speed: Option<Speed>,
    /// Whether the app is the whole page. If so, it handles keys wherever the focus is, and it
    /// saves runs and preferences.
    pub is_standalone: bool,
    /// The ID or number of a built-in lesson or challenge.
    pub lesson: Option<String>,
    /// The learning path to open: either the name of a built-in path, such as `hour`, or
    /// comma-separated lessons and cards, such as `01:start..committed,02`. See
    /// [`catalogue::path_steps`]. For a lecture, this also includes the URL fragment, if any.
    pub path: Option<LectureLink>,
    /// The index of the slide at which a lecture opens.
    pub slide: Option<usize>,
    /// The URL of a lesson directory or a script.
    pub src: Option<String>,
    /// A shared run.
    pub link: Option<Link>,
    /// The lesson attempt or challenge run to resume. A practice set's state is in `practice`
    /// instead.
    pub state: Option<ResultLink>,
    pub practice: Option<PracticeLink>,
    /// The kinds of question that Predict asks. `None` means that Predict is off.
    pub predict: Option<Kinds>,
    /// The number of questions to skip in the step at which a link opens.
    pub skipped_questions: usize,
    pub start: Option<Start>,
    pub inspection: Inspection,
    pub picture: DiagramOptions,
    pub figure: FigureOptions,
    pub embed: EmbedOptions,
    pub autoplay: bool,
    /// Whether the app opens in presentation mode.
    pub presenting: bool,
    /// The URL of the full app, without query and fragment.
    pub app_url: String,
    /// The URL of the app's assets, ending in `/`. Empty if they are next to the HTML page.
    pub base_url: String,
    /// Whether any of [`RUN_OPTIONS`] is set. If so, following a link does not restore the tab's
    /// previous run.
    pub selects_run: bool,
    /// Whether the app is the whole page and none of [`NAMES`] other than [`START_PAGE_OPTIONS`] is
    /// set. A URL with any other option opens the default scenario, as it did in earlier releases.
    pub opens_start_page: bool,
    /// One notice for each invalid option.
    pub notices: Vec<NoticeText>,
}

impl Default for Options {
    fn default() -> Self {
        Options {
            nodes: DEFAULT_NODES,
            seed: DEFAULT_SEED,
            given_seed: None,
            scenario: None,
            probe: ProbeStrategy::default(),
            given_probe: None,
            theme: None,
            locale: None,
            depth: None,
            speed: None,
            is_standalone: false,
            lesson: None,
            path: None,
            slide: None,
            src: None,
            link: None,
            state: None,
            practice: None,
            predict: None,
            skipped_questions: 0,
            start: None,
            inspection: Inspection::default(),
            picture: DiagramOptions::default(),
            figure: FigureOptions::default(),
            embed: EmbedOptions::default(),
            autoplay: false,
            presenting: false,
            app_url: String::new(),
            base_url: String::new(),
            selects_run: false,
            opens_start_page: false,
            notices: Vec::new(),
        }
    }
}

impl Options {
    /// Returns the view to use if no preference is stored. The start page and links with `call`
    /// open in the etcd view. All other links open in the Paper view.
    pub fn default_depth(&self) -> Depth {
        let is_about_etcd = self.opens_start_page || self.inspection.call.is_some();
        if is_about_etcd { Depth::Etcd } else { Depth::Paper }
    }

    /// Parses option names and values. An invalid value or a misspelled name is ignored and
    /// reported in [`Options::notices`]. Other unknown names are ignored silently.
    pub fn parse(entries: impl IntoIterator<Item = (String, String)>) -> Self {
        let mut options = Options::default();
        let mut has_other_option = false;
        let entries = Vec::from_iter(entries);
        for (name, value) in &entries {
            has_other_option |= NAMES.contains(&&**name) && !START_PAGE_OPTIONS.contains(&&**name);
            options.selects_run |= RUN_OPTIONS.contains(&name.as_str());
            if let Err(notice) = options.set(name, value.trim()) {
                options.notices.push(notice);
            }
        }
        let value_of = |name: &str| Some(entries.iter().rfind(|it| it.0 == name)?.1.trim());
        match parse_path(value_of("path"), value_of("link")) {
            Ok(path) => options.path = path,
            Err(notice) => options.notices.push(notice),
        }
        // An invalid `predict` has already been reported, so treat it as absent here.
        let is_ignored = |name: &str| name == "predict" && options.predict.is_none();
        let valid_value =
            |name: &str| Some(value_of(name).filter(|_| !is_ignored(name))?.to_owned());
        match PracticeLink::read(&valid_value).transpose() {
            Ok(practice) => options.practice = practice,
            Err(error) => options.notices.push(practice_notice(error)),
        }
        if let Some(state) = value_of("state") {
            options.embed.has_host_state = true;
            options.embed.has_host_work = !state.is_empty();
            if !state.is_empty() && options.set_state(state).is_none() {
                options.notices.push(option_error(keys::OPTION_STATE, Vec::new()));
            }
        }
        // Content that plays automatically needs a Pause button.
        if options.autoplay && options.embed.controls == Controls::None {
            options.embed.controls = Controls::Mini;
        }
        options.inspection.has_position = options.start.is_some() || options.link.is_some();
        options.opens_start_page =
            options.is_standalone && !options.embed.is_embedded && !has_other_option;
        options
    }

    /// Sets one option, or returns the notice that explains why its value is invalid or its name
    /// looks misspelled. `home`, `figure`, `panes` and `controls` can also switch to the embed
    /// layout.
    fn set(&mut self, name: &str, value: &str) -> Result<(), NoticeText> {
        let invalid = |key, fallback: &str| option_error(key, notice_args(name, value, fallback));
        let invalid_choice =
            |fallback: &str, known: &str| invalid_choice(name, value, fallback, known);
        match name {
            "nodes" => self.nodes = parse_nodes(value)?,
            "seed" => {
                let fallback = DEFAULT_SEED.to_string();
                self.seed = value.parse().map_err(|_| invalid(keys::OPTION_SEED, &fallback))?;
                self.given_seed = Some(self.seed);
            }
            "scenario" if scenarios::is_built_in_scenario(value) => {
                self.scenario = Some(value.to_owned())
            }
            "scenario" => return Err(invalid(keys::OPTION_SCENARIO, scenarios::DEFAULT_SCENARIO)),
            "probe" => {
                let fallback = self.probe.to_string();
                let known = "decrement, last-index, term-hint";
                self.probe = value.parse().map_err(|_| invalid_choice(&fallback, known))?;
                self.given_probe = Some(self.probe);
            }
            "theme" => {
                let theme = find_by_name(&Theme::ALL, Theme::as_str, value);
                let known = "auto, light, dark, projector";
                self.theme =
                    Some(theme.ok_or_else(|| invalid_choice(Theme::Auto.as_str(), known))?);
            }
            "locale" => {
                let locale = Locale::from_tag(value);
                let invalid = || invalid_choice(Locale::EN.tag(), &locale_tags());
                self.locale = Some(locale.ok_or_else(invalid)?);
            }
            "depth" => {
                let depth = find_by_name(&Depth::ALL, Depth::as_str, value);
                let invalid = || invalid_choice(Depth::default().as_str(), "paper, etcd");
                self.depth = Some(depth.ok_or_else(invalid)?);
            }
            "speed" => {
                let exponent = parse_fraction(value).and_then(speed_exponent);
                let invalid = || invalid(keys::OPTION_SPEED, &Speed::default().label());
                self.speed = Some(Speed::new(exponent.ok_or_else(invalid)?));
            }
            "lesson" => self.lesson = Some(value.to_owned()),
            // `parse_path` reads these two together, because a lecture's URL uses both.
            "path" => {}
            "link" if LectureLink::is_fragment(value) => {}
            "slide" => {
                let index = value.parse().ok().and_then(|number: usize| number.checked_sub(1));
                self.slide = Some(index.ok_or_else(|| invalid(keys::OPTION_SLIDE, "1"))?);
            }
            "present" => self.presenting = parse_bool(name, value)?,
            "predict" => self.predict = parse_predict(value)?,
            "question" => {
                self.skipped_questions = value.parse().map_or(0, |it: usize| it.saturating_sub(1))
            }
            // `parse` reads these together, because the meaning of the others depends on
            // `practice`.
            "practice" | "v" | "attempt" | "answers" | "state" => {}
            "src" => self.src = Some(value.to_owned()),
            "link" => self.link = Some(parse_link(value)?),
            "mark" => self.start = (!value.is_empty()).then(|| Start::Mark(value.to_owned())),
            "step" => {
                let step = value.parse().map_err(|_| invalid(keys::OPTION_STEP, "0"))?;
                self.start = Some(Start::Step(step));
            }
            "tab" | "call" | "field" => self.set_inspection(name, value)?,
            "diagram" | "focus-nodes" | "hide" | "figure" | "caption" => {
                self.set_picture(name, value)?
            }
            "panes" => self.set_panes(value)?,
            "controls" => self.set_controls(value)?,
            "readonly" => self.embed.readonly = parse_bool(name, value)?,
            "autoplay" => self.autoplay = parse_bool(name, value)?,
            // These options are internal. The loader scripts set them.
            "home" => {
                self.embed.is_embedded |= !value.is_empty();
                self.app_url = value.to_owned();
            }
            "packaged" => self.embed.is_packaged = parse_bool(name, value)?,
            "base" => self.base_url = value.to_owned(),
            "keys" if value == "page" || value == "inside" => self.is_standalone = value == "page",
            "keys" => return Err(invalid_choice("inside", "inside, page")),
            _ => return misspelling_notice(name).map_or(Ok(()), Err),
        }
        Ok(())
    }

    /// Reads the `state` option, with which a host page resumes saved work. Returns `None` if the
    /// state is invalid, or is not for the practice set or kind of activity that is being opened.
    fn set_state(&mut self, state: &str) -> Option<()> {
        match (ResultLink::parse(state).ok()?, &mut self.practice) {
            (ResultLink::Practice(saved), Some(set)) if saved.set_name() == set.set_name() => {
                *set = saved;
            }
            (ResultLink::Practice(_) | ResultLink::Exercise(_), _) | (_, Some(_)) => return None,
            (state, None) => self.state = Some(state),
        }
        Some(())
    }

    fn set_picture(&mut self, name: &str, value: &str) -> Result<(), NoticeText> {
        match name {
            "diagram" => self.picture.diagram = parse_diagram(value)?,
            "focus-nodes" => self.picture.focus = parse_focus(value)?,
            "hide" => self.picture.hidden = parse_layers(value)?,
            "caption" => value.clone_into(&mut self.figure.caption),
            _ if value == "false" => {}
            _ => {
                (self.figure.is_wanted, self.embed.is_embedded) = (true, true);
                self.figure.steps = parse_steps(value)?;
            }
        }
        Ok(())
    }

    /// Sets `tab`, `call` or `field`. An empty value selects nothing. Whether a call or a field
    /// exists is only known once the run is open.
    fn set_inspection(&mut self, name: &str, value: &str) -> Result<(), NoticeText> {
        let inspection = &mut self.inspection;
        match name {
            _ if value.is_empty() => {}
            "tab" => {
                let known = Tab::ALL.map(Tab::as_str).join(", ");
                let invalid = || invalid_choice(name, value, "none", &known);
                inspection.tab = Some(Tab::from_name(value).ok_or_else(invalid)?);
            }
            "call" => {
                let invalid = || {
                    option_error(
                        keys::OPTION_CALL,
                        vec![("value", shorten(value, MAX_EXCERPT_CHARS))],
                    )
                };
                let (call, line) = parse_call(value).ok_or_else(invalid)?;
                inspection.call = Some(call);
                inspection.line = line;
            }
            _ => inspection.field = Some(value.to_owned()),
        }
        Ok(())
    }

    /// Sets the panes to the known names in `value`, and switches to the embed layout if there are
    /// any. Returns a notice about the first unknown name, but still applies the known ones.
    fn set_panes(&mut self, value: &str) -> Result<(), NoticeText> {
        let (panes, unknown) = embedding::parse_panes(value);
        self.embed.is_embedded |= !panes.is_empty();
        self.embed.panes = panes;
        if let Some(word) = unknown.first() {
            let mut args = notice_args("panes", word, "");
            args.push(("known", Pane::ALL.map(Pane::as_str).join(", ")));
            return Err(option_error(keys::OPTION_PANE, args));
        }
        Ok(())
    }

    /// Sets the controls, and switches to the embed layout unless they are `full`. For an unknown
    /// value, changes nothing and returns a notice.
    fn set_controls(&mut self, value: &str) -> Result<(), NoticeText> {
        let Some(controls) = find_by_name(&Controls::ALL, Controls::as_str, value) else {
            let fallback = Controls::default().as_str();
            let known = Controls::ALL.map(Controls::as_str).join(", ");
            return Err(invalid_choice("controls", value, fallback, &known));
        };
        self.embed.is_embedded |= controls != Controls::Full;
        self.embed.controls = controls;
        Ok(())
    }

    /// Returns the stored preferences with these options applied on top.
    pub(crate) fn override_prefs(&self, stored: Prefs) -> Prefs {
        Prefs {
            theme: self.theme.unwrap_or(stored.theme),
            locale: self.locale.unwrap_or(stored.locale),
            depth: self.depth.unwrap_or(stored.depth),
            ..stored
        }
    }
}

/// Parses a call with the optional line of its cursor, such as `send:2@5`.
pub(in crate::store) fn parse_call(value: &str) -> Option<(CallSelector, Option<u32>)> {
    let (call, line) = match value.split_once('@') {
        Some((call, line)) => (call, Some(line.parse().ok()?)),
        None => (value, None),
    };
    Some((CallSelector::parse(call)?, line))
}

/// Parses the query of a link from the etcd map.
pub(crate) fn example_options(query: &str) -> Options {
    let (query, fragment) = query.split_at(query.find('#').unwrap_or(query.len()));
    let pairs = query.split('&').filter_map(|pair| pair.split_once('='));
    let pairs = pairs.chain((!fragment.is_empty()).then_some(("link", fragment)));
    Options::parse(pairs.map(|(name, value)| (name.to_owned(), value.to_owned())))
}
