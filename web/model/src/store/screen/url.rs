//! Builds the URLs that lead back to the current step.
use super::Screen;
use super::state::ScreenState;
use crate::store::base::prefs::Tab;
use crate::store::base::scenarios::DEFAULT_SCENARIO;
use crate::store::run::playback::{MAX_START_STEPS, Playback};
use crate::store::run::setup::Source;
use crate::store::study::lesson::Lesson;
use crate::store::study::path;
use activity::lecture::LectureLink;
use course::link::{Link, LinkError};
use predict::Kinds;
use raft_core::ProbeStrategy;
use std::fmt::Write as _;

/// The URL parameters that open an activity.
const ACTIVITY_PARAMETERS: [&str; 3] = ["lesson", "path", "practice"];
/// The URL parameters that only make sense together with their activity.
const DEPENDENT_PARAMETERS: [&str; 11] = [
    "v", "predict", "attempt", "answers", "state", "seed", "mark", "step", "call", "field", "slide",
];
/// The URL parameters that choose a run, a position in it or its diagram. A link to a lecture's
/// slide replaces them.
const PLACE_PARAMETERS: [&str; 12] = [
    "scenario",
    "src",
    "slide",
    "mark",
    "step",
    "call",
    "field",
    "question",
    "answers",
    "diagram",
    "focus-nodes",
    "hide",
];
/// The other URL parameters that decide what a scenario shows, or that would replace it.
const SETUP_PARAMETERS: [&str; 8] =
    ["depth", "seed", "nodes", "probe", "v", "attempt", "state", "autoplay"];

/// Returns `url` changed to open the lecture and the slide in `link`, which is a query and a
/// fragment. Unrelated parameters, such as `present`, are kept at the start of the query.
pub(in crate::store) fn with_lecture(url: &str, link: &str) -> String {
    with_place(url, link, &[])
}

/// Replaces the parameters that choose an activity or a place, and the `others`, by `link`.
fn with_place(url: &str, link: &str, others: &[&str]) -> String {
    let page = url.split('#').next().unwrap_or(url);
    let (page, query) = page.split_once('?').unwrap_or((page, ""));
    let mut kept = String::new();
    for pair in query.split_terminator('&') {
        let name = pair.split('=').next().unwrap_or_default();
        let replaced = [&ACTIVITY_PARAMETERS[..], &PLACE_PARAMETERS, others];
        if !replaced.iter().any(|names| names.contains(&name)) {
            let _ = write!(kept, "{pair}&");
        }
    }
    format!("{page}?{kept}{}", link.trim_start_matches('?'))
}

/// Returns `url` with its activity or run replaced by the query `activity`, which can be empty.
/// Returns `None` if `url` already has all parameters of an activity.
pub(in crate::store) fn with_activity(url: &str, activity: &str) -> Option<String> {
    let page = url.split('#').next()?;
    let (page, query) = page.split_once('?').unwrap_or((page, ""));
    let name = |pair: &str| pair.split('=').next().unwrap_or_default().to_owned();
    let new = Vec::from_iter(activity.split_terminator('&'));
    let old = Vec::from_iter(query.split_terminator('&'));
    if !new.is_empty() && new.iter().all(|pair| old.contains(pair)) {
        return None;
    }
    let replaced = [&ACTIVITY_PARAMETERS[..], &DEPENDENT_PARAMETERS, &PLACE_PARAMETERS].concat();
    let is_replaced = |pair: &&str| {
        replaced.contains(&&*name(pair)) || new.iter().any(|other| name(other) == name(pair))
    };
    let kept = old.iter().filter(|pair| !is_replaced(pair));
    let query = Vec::from_iter(new.iter().chain(kept).copied()).join("&");
    Some(if query.is_empty() { page.to_owned() } else { format!("{page}?{query}") })
}

/// Returns the URL parameter that opens a slide. It is empty for the first slide, so that a link to
/// a path can still resume at the learner's last step.
pub(crate) fn slide_parameter(index: usize) -> String {
    if index == 0 { String::new() } else { format!("&slide={}", index + 1) }
}

impl Screen<'_> {
    /// Returns the lecture's link and the index of the current slide, if the page's URL is updated
    /// as the slides change.
    pub(in crate::store) fn followed_slide(&self) -> Option<(&LectureLink, usize)> {
        let (lecture, index) = self.current_slide()?;
        let is_followed = lecture.is_in_url && self.offers.lecture.follows_slide_in_url;
        is_followed.then_some((&lecture.link, index))
    }

    /// Returns whether the user has opened this scenario from Learn, in this tab or in the one from
    /// which `url` was copied.
    pub(in crate::store) fn follows_scenario(&self, url: &str) -> bool {
        let Source::BuiltIn(id) = &self.run.setup.source else {
            return false;
        };
        let is_named = url.contains(&format!("scenario={id}&seed={}&step=", self.run.setup.seed));
        (self.run.origin.is_in_url || is_named) && self.study.lesson.is_none()
    }

    /// Returns whether the scenario's name, seed and step give the run.
    pub(in crate::store) fn is_plain_scenario(&self) -> bool {
        !self.run.user.has_input && self.run.position() <= MAX_START_STEPS
    }

    /// Returns `url` changed to open the current step of a scenario. Returns `None` if the run is
    /// too long for a link.
    pub(in crate::store) fn url_of_scenario(
        &self,
        url: &str,
        playback: &Playback,
    ) -> Option<String> {
        let (setup, depth) = (&self.run.setup, self.depth().as_str());
        let (Source::BuiltIn(id), true) = (&setup.source, self.is_plain_scenario()) else {
            let query = format!("depth={depth}{}", self.share_fragment(playback).ok()?);
            return Some(with_place(url, &query, &SETUP_PARAMETERS));
        };
        let nodes =
            if id == DEFAULT_SCENARIO { format!("&nodes={}", setup.nodes) } else { String::new() };
        let probe = if setup.probe == ProbeStrategy::default() {
            String::new()
        } else {
            format!("&probe={}", setup.probe)
        };
        let (seed, step) = (setup.seed, self.run.position());
        let fragment = self.state_to_share(playback).add_to(Link::default()).encode().ok()?;
        let query =
            format!("scenario={id}&seed={seed}&step={step}{nodes}{probe}&depth={depth}{fragment}");
        Some(with_place(url, &query, &SETUP_PARAMETERS))
    }

    /// Returns the URL parameters that open the current path, built-in lesson or practice set.
    pub(in crate::store) fn activity_query(&self) -> Option<String> {
        if let Some(practice) = &self.study.practice {
            let link = practice.link.unanswered().to_string();
            return Some(link.trim_start_matches('?').to_owned());
        }
        let lesson = self.study.lesson.as_ref().filter(|it| it.custom_files.is_none())?;
        match &lesson.path_position {
            Some(position) => path::names()
                .any(|name| name == position.path)
                .then(|| format!("path={}", position.path)),
            None => Some(format!("lesson={}", lesson.id)),
        }
    }

    /// Returns the query and fragment of a URL that opens the current step, view, tab and
    /// selection. A lesson's card is referenced by name, and determines the view. A custom lesson,
    /// like any other run, is encoded in the fragment.
    pub fn share_query(&self, playback: &Playback) -> Result<String, LinkError> {
        self.query_with(playback, Some(&self.inspection_query(playback)))
    }

    /// Returns the fragment that has the run, the current step and the choices. Fails if the run is
    /// too long.
    pub fn share_fragment(&self, playback: &Playback) -> Result<String, LinkError> {
        self.state_with_run(playback).add_to(Link::default()).encode()
    }

    /// Like [`share_query`](Self::share_query), for an embed. A tab takes half of an embed, so it
    /// opens only if the user has asked for it.
    pub(crate) fn embed_query(&self, playback: &Playback) -> Result<String, LinkError> {
        let tab = self.embeddable_tab(playback).filter(|_| self.embeds_tab());
        self.query_with(playback, tab.as_deref())
    }

    /// Returns whether the embed code opens the tab. Opening the source counts as asking for it.
    pub(crate) fn embeds_tab(&self) -> bool {
        self.view.embed_draft.has_tab.unwrap_or(self.selection.source.is_open)
    }

    /// Returns the URL parameters that open the current tab in an embed, if that can have a tab.
    pub(crate) fn embeddable_tab(&self, playback: &Playback) -> Option<String> {
        if self.current_slide().is_some() || self.study.practice.is_some() {
            return None;
        }
        match self.inspection_query(playback) {
            query if !query.is_empty() => Some(query),
            _ if self.in_lesson() => None,
            _ => Some(format!("&tab={}", self.tab().as_str())),
        }
    }

    /// `side_panel` has the parameters of the open tab. Without them, the side panel stays closed.
    fn query_with(
        &self,
        playback: &Playback,
        side_panel: Option<&str>,
    ) -> Result<String, LinkError> {
        let (locale, inspection) = (self.view.prefs.locale.tag(), side_panel.unwrap_or_default());
        let add_state = |mut state: ScreenState, link| {
            if side_panel.is_none() {
                state.choices.close_side_panel();
            }
            state.add_to(link)
        };
        if let Some((lecture, index)) = self.current_slide() {
            let slide = slide_parameter(index);
            let link = lecture.link.for_students().ok_or(LinkError::TooLarge)?;
            return Ok(link.to_url(&format!("&locale={locale}{slide}")));
        }
        if let Some(lesson) = &self.study.lesson {
            let card = &lesson.anchor().name;
            let cards = match lesson.path_position.as_ref().and_then(|it| it.step()) {
                Some(step) if lesson.is_excerpt => format!("path={step}"),
                _ => format!("lesson={}", lesson.id),
            };
            let mut link = lesson.bundle_link();
            let cards = if link.is_some() { String::new() } else { format!("&{cards}") };
            // The link opens the card's step, to which the choices of another step do not apply.
            if self.has_own_choice() && lesson.anchor().position == self.run.position() {
                let state = ScreenState { record: None, ..self.state_to_share(playback) };
                link = Some(add_state(state, link.unwrap_or_default()));
            }
            let fragment = link.map(|link| link.encode()).transpose()?.unwrap_or_default();
            return Ok(format!("?locale={locale}{cards}&mark={card}{inspection}{fragment}"));
        }
        if let Some(practice) = &self.study.practice {
            return Ok(format!("{}&locale={locale}", practice.link.unanswered()));
        }
        let fragment = add_state(self.state_with_run(playback), Link::default()).encode()?;
        let predict = match &self.study.predict {
            state if !state.is_on => String::new(),
            state if state.kinds == Kinds::ALL => "&predict".to_owned(),
            state => format!("&predict={}", state.kinds),
        };
        let question = match self.study.questions_before_shown(self.run) {
            Some(skipped @ 1..) => format!("&question={}", skipped + 1),
            _ => String::new(),
        };
        let depth = self.depth().as_str();
        Ok(format!("?locale={locale}&depth={depth}{predict}{question}{inspection}{fragment}"))
    }

    /// Returns the URL parameters that restore the open tab and its selection, each with a leading
    /// `&`. The default tab without a chosen call needs none.
    pub(in crate::store) fn inspection_query(&self, playback: &Playback) -> String {
        let mut query = String::new();
        // A tab would end the start page.
        if self.offers.page.has_start_page {
            return query;
        }
        let lesson = self.study.lesson.as_ref();
        // A link to a lesson opens the card's step, so it cannot select a call of another step.
        let has_tabs = |lesson: &Lesson| lesson.shows_tabs || self.selection.source.is_open;
        if lesson.is_some_and(|it| !has_tabs(it) || it.anchor().position != self.run.position()) {
            return query;
        }
        let call = playback.call_selector(self.run).filter(|_| self.selection.source.is_open);
        if let Some(call) = &call {
            let _ = write!(query, "&call={call}");
            if let Some(line) = playback.moved_cursor_line(self.run) {
                let _ = write!(query, "@{line}");
            }
            if self.tab() == Tab::Node {
                query.push_str("&tab=node");
            }
        }
        let implied = if call.is_some() || lesson.is_some() { Tab::Calls } else { Tab::default() };
        let _ = match self.tab() {
            tab if tab == implied => Ok(()),
            Tab::Node if let Some(field) = self.shown_field() => write!(query, "&field={field}"),
            tab => write!(query, "&tab={}", tab.as_str()),
        };
        query
    }

    /// Returns the node of the Node tab with its selected field, as the option `field` has them.
    pub(in crate::store) fn shown_field(&self) -> Option<String> {
        let node = self.inspected_node()?;
        let path = self.selection.fields.selected.as_ref();
        Some(path.map_or_else(|| format!("n{node}"), |path| format!("n{node}.{path}")))
    }
}

#[cfg(test)]
mod tests {
    use super::with_activity;

    #[test]
    fn a_url_that_names_another_activity_is_updated_to_the_open_activity() {
        let follow = |query| with_activity(&format!("https://a.example/{query}"), "practice=7&v=2");
        assert_eq!(
            follow("?lesson=01&locale=zh&step=3").as_deref(),
            Some("https://a.example/?practice=7&v=2&locale=zh")
        );
        assert_eq!(follow("").as_deref(), Some("https://a.example/?practice=7&v=2"));
        assert_eq!(follow("?v=2&practice=7&answers=1"), None);
    }
}
