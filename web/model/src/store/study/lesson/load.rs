//! Finds the files of a lesson, and turns them into a lesson and its run.
use super::{Lesson, LessonFiles, Lessons, Tool, subjects, tools};
use crate::i18n::{Locale, keys};
use crate::store::base::catalogue;
use crate::store::base::catalogue::LessonLocation;
use crate::store::base::notice::NoticeText;
use crate::store::base::options::Start;
use crate::store::run::setup::{Setup, Source};
use crate::store::run::task::{Challenge, Task};
use crate::store::study::StudyState;
use course::challenge::count_actions;
use course::legacy_names;
use course::lesson::{self, GOAL, Kind, LEAVES_OUT};
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use timeline::Timeline;

/// Maximum number of errors that the notice about an invalid lesson lists.
const MAX_LISTED_ERRORS: usize = 5;

impl Lessons<'_> {
    /// Returns where to fetch a built-in lesson or challenge in the current language, given its ID,
    /// its number or a former name.
    pub(in crate::store) fn locate(&mut self, id: &str) -> Option<LessonLocation> {
        let location = catalogue::locate(self.resolve_legacy_lesson(id).unwrap_or(id))?;
        Some(location.in_language(self.player.locale))
    }

    /// Maps a former lesson name or number to the current lesson, and rewrites the pending start to
    /// a card of that lesson. Shows a notice if the number now belongs to another lesson.
    ///
    /// Returns `None` if `id` is not a former name or number. A number combined with a card that
    /// the former lesson did not have refers to the current numbering, so that also returns `None`.
    fn resolve_legacy_lesson(&mut self, id: &str) -> Option<&'static str> {
        let legacy = legacy_names::lesson(id)?;
        let pending = self.pending.as_mut();
        let start = pending.and_then(|pending| pending.start.as_mut());
        let mut cards = legacy.cards();
        let card = match &start {
            None => cards.next(),
            Some(Start::Mark(name)) => cards.find(|(_, card)| card == name),
            Some(Start::Step(number)) => number.checked_sub(1).and_then(|at| cards.nth(at)),
        };
        let is_number = id != legacy.name;
        let Some((lesson, card)) = card else {
            return legacy.lessons().next().filter(|_| !is_number);
        };
        if let Some(start) = start {
            *start = Start::Mark(card.to_owned());
        }
        if let Some(other) = catalogue::locate(id).filter(|_| is_number) {
            let now = catalogue::number(lesson).unwrap_or(0).to_string();
            let args =
                vec![("number", id.to_owned()), ("now", now), ("other", other.id.to_owned())];
            let notice = NoticeText::info(keys::NOTICE_EARLIER_LESSON, args);
            self.player.notices.show_combined(vec![notice]);
        }
        Some(lesson)
    }
}

impl Lesson {
    /// Parses the files and starts the lesson's run.
    ///
    /// # Errors
    /// Returns the first problems with the files.
    pub(in crate::store) fn load(files: &LessonFiles) -> Result<(Self, Setup, Timeline), String> {
        let (texts, mut solution) = parse(files)?;
        let mut anchors = lesson::card_anchors(&solution);
        anchors.retain(|anchor| {
            anchor.name != LEAVES_OUT || texts.values().any(|text| text.card(LEAVES_OUT).is_some())
        });
        if anchors.is_empty() || texts.is_empty() {
            return Err("the lesson has no cards".to_owned());
        }
        let (setup, timeline) = start(lesson::without_solution(&files.script, &solution))?;
        let (branch, inputs) = (timeline.branch_name().clone(), timeline.inputs().clone());
        let script_cues = script::SubjectCues::read(&files.script, &solution);
        let view = files.texts.iter().find_map(|(_, source)| lesson::chosen_view(source));
        let card_view =
            |anchor: &_| subjects::CardView::new(view, &script_cues.inspector, &anchors, anchor);
        let text = texts.values().next().expect("the lesson has a text");
        let cues = subjects::cues(&script_cues, &mut solution, &anchors, text, &card_view);
        let goal = solution.goals.into_iter().next();
        let end = solution.timeline.len();
        let solution_inputs =
            goal.as_ref().map_or(0, |goal| count_actions(&solution.timeline, goal.position, end));
        let tools = goal
            .iter()
            .flat_map(|goal| Tool::used_from(&solution.timeline, goal.position))
            .collect();
        let node_buttons =
            goal.iter().flat_map(|it| tools::node_buttons(&solution.timeline, it.position));
        let node_buttons = node_buttons.collect();
        let goal_position = anchors.iter().find(|it| it.name == GOAL).map_or(0, |it| it.position);
        let challenge = (files.kind == Kind::Challenge)
            .then(|| Challenge { id: files.id.clone(), inputs: inputs.clone() });
        let task = Task::new(goal, goal_position, challenge);
        let mut lesson = Lesson {
            node_buttons,
            id: files.id.clone(),
            kind: files.kind,
            solution_inputs,
            tools,
            texts: LiteMap::new_vec(),
            cues,
            subjects: LiteMap::new_vec(),
            custom_files: (!files.is_built_in).then(|| Rc::new(files.clone())),
            requested_tag: None,
            anchors,
            path_position: None,
            is_excerpt: false,
            inspector_cues: script_cues.inspector,
            shows_tabs: false,
            call: None,
            questions: solution.asks,
            task,
            branch,
            inputs,
            solved_script: files.script.clone(),
            card_index: 0,
            recorded_place: None,
            pending_card: None,
            shows_outcome: false,
            attempt: None,
            verdict: None,
            given_answers: BTreeMap::new(),
            picked_nodes: Vec::new(),
            confirms_answers: false,
            typed_answer: String::new(),
            revealed_answers: BTreeSet::new(),
            hints_shown: 0,
            problems: Vec::new(),
            advice: Vec::new(),
            unusable_seed: None,
        };
        for (tag, text) in texts {
            lesson.add_text(tag, text);
        }
        Ok((lesson, setup, timeline))
    }

    /// Returns the lesson whose text in `locale` must be fetched. Returns `None` if that text is
    /// already loaded, already requested or unavailable, or if the lesson is not built in.
    pub(in crate::store) fn request_translation(
        &mut self,
        locale: Locale,
    ) -> Option<LessonLocation> {
        let tag = locale.tag();
        if self.custom_files.is_some() || self.texts.contains_key(tag) {
            self.requested_tag = None;
            return None;
        }
        let is_requested = self.requested_tag.replace(tag) == Some(tag);
        catalogue::locate(&self.id).filter(|it| !is_requested && it.languages.contains(&tag))
    }
}

impl StudyState {
    /// Adds a fetched text to the lesson with this ID, if that is still open.
    pub(in crate::store) fn add_translation(&mut self, id: &str, tag: &str, source: &str) {
        if let Some(lesson) = self.lesson.as_mut().filter(|lesson| lesson.id == id)
            && let Ok(text) = lesson::read(&format!("{tag}.md"), source)
        {
            lesson.add_text(tag.to_owned(), Rc::new(text));
        }
    }
}

/// Starts the student's run of a lesson's script.
fn start(script: String) -> Result<(Setup, Timeline), String> {
    let mut setup = Setup::of_script(Source::Custom(script));
    let timeline = setup.start().map_err(|error| error.to_string())?;
    // Captions are not shown in a lesson, because the script's comments are the author's
    // untranslated notes. The learner reads the cards instead.
    setup.discard_captions();
    Ok((setup, timeline))
}

/// The texts of a lesson by language tag.
type Texts = LiteMap<String, Rc<lesson::Text>>;

/// Returns the texts and the run with the solution, or the first problems.
fn parse(files: &LessonFiles) -> Result<(Texts, script::Run), String> {
    let (mut texts, mut errors) = (LiteMap::new_vec(), Vec::new());
    for (tag, source) in &files.texts {
        match lesson::read(&format!("{tag}.md"), source) {
            Ok(text) => drop(texts.insert(tag.clone(), Rc::new(text))),
            Err(problems) => errors.extend(problems.iter().map(ToString::to_string)),
        }
    }
    match lesson::run(&files.script) {
        Ok(solution) if errors.is_empty() => Ok((texts, solution)),
        result => {
            errors.extend(result.err().iter().flatten().map(ToString::to_string));
            errors.truncate(MAX_LISTED_ERRORS);
            Err(errors.join("; "))
        }
    }
}
