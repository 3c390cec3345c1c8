//! Dispatches the learner's actions, and opens, resumes and leaves lessons and exams.
use super::{Lesson, LessonFiles};
use crate::action::{Panel, Study, View};
use crate::i18n::{args, keys};
use crate::store::catalogue::{self, LessonLocation};
use crate::store::effect::Effect;
use crate::store::embedding::Start;
use crate::store::lesson_progress::LessonProgress;
use crate::store::notice::{NoticeKind, NoticeText, Notices, Offer};
use crate::store::path::PathPosition;
use crate::store::predict::PredictState;
use crate::store::setup::{Setup, Source};
use crate::store::{PendingStart, Store, replace};
use activity::lesson_id;
use course::challenge::count_actions;
use course::legacy_names;
use course::lesson::{self, Kind, LEAVES_OUT};
use litemap::LiteMap;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Maximum number of errors that the notice about an invalid lesson lists.
const MAX_LISTED_ERRORS: usize = 5;

/// The number of consecutive seeds that are tried until a challenge's solution works.
const MAX_SEED_TRIES: u64 = 100;

/// The open lesson and the learner's progress.
#[derive(Default)]
pub struct StudyState {
    pub lesson: Option<Lesson>,
    /// The lesson that was closed last, so that the learner can return to it.
    left_lesson: Option<Lesson>,
    pub lesson_progress: LessonProgress,
    pub predict: PredictState,
    /// The current step and card on a path. A lesson opened on its own counts as a path with one
    /// step.
    pub path_position: Option<PathPosition>,
    /// Whether deleting the progress has been requested but not yet confirmed.
    pub is_confirming_delete: bool,
}

impl Store {
    pub(in crate::store) fn reduce_study(&mut self, study: Study) -> bool {
        if matches!(study, Study::TurnCard(_) | Study::ShowSolution) {
            self.view.notices.expire();
        }
        match study {
            Study::Open(id) => self.open_lesson(&id),
            Study::OpenPath { path, step } => self.open_path(&path, step),
            Study::Start(files) => self.on_lesson_loaded(*files),
            Study::OpenLinked(files) => self.queue_effect(Effect::StartLesson(files)),
            Study::StartDropped(files) => self.on_lesson_dropped(*files),
            Study::OpenCard { lesson, card } => {
                self.pending = Some(PendingStart {
                    start: Some(Start::Mark(card)),
                    ..PendingStart::default()
                });
                self.study.path_position = None;
                self.open_lesson(&lesson)
            }
            Study::StartAgain => self.start_again(),
            Study::ShowResult => self.show_result(),
            Study::ProgressLoaded(stored) => {
                self.take_stored_progress(stored);
                // The next action shows the answers. Otherwise it would dismiss their notice.
                false
            }
            Study::Missing(id) => {
                self.finish_fetch();
                self.notify_error(
                    NoticeKind::MissingLesson,
                    keys::NOTICE_NO_LESSON,
                    vec![("id", id)],
                )
            }
            Study::Translated { id, tag, text } => {
                let lesson = self.study.lesson.as_mut();
                let Some(lesson) = lesson.filter(|lesson| lesson.id == id) else {
                    return false;
                };
                let text = lesson::read(&format!("{tag}.md"), &text);
                text.map(|text| lesson.texts.insert(tag.to_owned(), Rc::new(text)))
                    .is_ok()
            }
            Study::TurnCard(direction) => self.turn_card(direction),
            Study::TypeAnswer(text) => (self.study.lesson.as_mut())
                .is_some_and(|lesson| replace(&mut lesson.typed_answer, text)),
            Study::Answer(given) => self.study.submit_answer(&mut self.view.notices, given),
            Study::Hint => self.study.reveal_next_hint(),
            Study::ShowSolution => self.show_solution(),
            Study::Leave => self.study.leave_lesson(&mut self.view.notices),
            Study::ReturnToCard => self.return_to_card(),
            Study::Return => {
                self.study.lesson = self.study.left_lesson.take();
                self.view.notices.remove_offers();
                let at = self.study.lesson.as_ref().map(|lesson| lesson.card_index);
                at.is_some_and(|at| self.show_card(at))
            }
            Study::DeleteProgress => self.delete_progress(),
        }
    }

    /// Starts a lesson whose files have been loaded. Applies the seed from the URL to a challenge,
    /// and resumes a lesson that was left unfinished unless a start was requested.
    fn on_lesson_loaded(&mut self, mut files: LessonFiles) -> bool {
        let is_unnamed = files.id.is_empty();
        if is_unnamed {
            files.id = lesson_id::derive(&files.script, &files.texts);
        }
        files.script = self.pin_to_saved_version(files.script);
        let seed = self.pending.as_ref().and_then(|pending| pending.seed);
        let mut unusable_seed = None;
        if let Some(seed) = seed.filter(|_| files.kind == Kind::Challenge) {
            // A host page derives the seed from the student's ID, so nobody can choose another.
            let tries = if self.view.embed.has_host_state {
                MAX_SEED_TRIES
            } else {
                1
            };
            let mut seeded =
                (0..tries).map(|more| lesson::with_seed(&files.script, seed.wrapping_add(more)));
            match seeded.find(|script| lesson::run(script).is_ok()) {
                Some(script) => files.script = script,
                None => unusable_seed = Some(seed),
            }
        }
        let record = self.study.lesson_progress.get(&files.id);
        let record = record.filter(|_| self.pending.is_none());
        let progress = record.map(|record| (record.furthest_card, record.card_count));
        let previous = self.study.lesson.as_ref().and_then(|it| it.attempt.clone());
        if self.start_lesson(&files, unusable_seed) {
            if is_unnamed {
                self.adopt_unnamed_attempt();
            }
            self.begin_attempt(previous);
        }
        self.finish_fetch();
        if let Some((card, count)) = progress.filter(|(card, count)| *card > 1 && card < count) {
            self.resume_at_card(card, count);
        }
        true
    }

    /// Starts an author's lesson at its first card, with the problems that `check` would report.
    fn on_lesson_dropped(&mut self, mut files: LessonFiles) -> bool {
        // A copy of a built-in lesson must not share that lesson's progress and grades.
        if files.id.is_empty() || catalogue::locate(&files.id).is_some() {
            files.id = lesson_id::derive(&files.script, &files.texts);
        }
        if !self.start_lesson(&files, None) {
            return true;
        }
        self.begin_attempt(None);
        // An author wants to see the lesson as a new learner would, but a result has to be kept.
        if (self.study.current_attempt()).is_some_and(|attempt| !attempt.is_complete) {
            self.start_again();
        }
        let named = |(tag, text): &(String, String)| (format!("{tag}.md"), text.clone());
        let sources = Vec::from_iter(files.texts.iter().map(named));
        let report = lesson::check(files.kind, &files.script, &sources);
        if let Some(lesson) = &mut self.study.lesson {
            let problems = report.problems.iter().chain(&report.remarks);
            lesson.warnings = problems.map(ToString::to_string).collect();
        }
        true
    }

    /// Requests the files of a built-in lesson or challenge, given its ID, its number or a former
    /// name. Shows a notice if there is no such lesson.
    fn open_lesson(&mut self, id: &str) -> bool {
        let current_id = self.resolve_legacy_lesson(id).unwrap_or(id);
        let Some(mut location) = catalogue::locate(current_id) else {
            return self.reduce_study(Study::Missing(id.to_owned()));
        };
        let tag = self.view.prefs.locale.tag();
        if location.languages.contains(&tag) {
            location.languages = vec![tag];
        }
        self.queue_effect(Effect::FetchLesson(location))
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
            let args = vec![
                ("number", id.to_owned()),
                ("now", now),
                ("other", other.id.to_owned()),
            ];
            let notice = NoticeText::info(keys::NOTICE_EARLIER_LESSON, args);
            self.view.notices.show_combined(vec![notice]);
        }
        Some(lesson)
    }

    /// Requests the open lesson's text in the current language, unless it is already loaded or
    /// requested. Does nothing for a custom lesson or a language that the lesson lacks.
    pub(in crate::store) fn request_translation(&mut self) {
        let tag = self.view.prefs.locale.tag();
        let lesson = self.study.lesson.as_mut();
        let Some(lesson) = lesson.filter(|lesson| lesson.custom_files.is_none()) else {
            return;
        };
        if lesson.texts.contains_key(tag) {
            lesson.requested_tag = None;
            return;
        }
        let is_requested = lesson.requested_tag.replace(tag) == Some(tag);
        let Some(LessonLocation {
            id,
            directory,
            languages,
            ..
        }) = catalogue::locate(&lesson.id)
        else {
            return;
        };
        if !is_requested && languages.contains(&tag) {
            let file = format!("{directory}/{id}/{tag}.txt");
            self.queue_effect(Effect::FetchTranslation { id, file, tag });
        }
    }

    /// Asks the user to confirm on the first call. Deletes the progress and the saved runs on the
    /// second.
    fn delete_progress(&mut self) -> bool {
        if std::mem::replace(&mut self.study.is_confirming_delete, true) {
            self.study.is_confirming_delete = false;
            self.study.lesson_progress = LessonProgress::default();
            self.saved_runs.clear();
            self.queue_effect(Effect::DeleteSavedWork);
        }
        true
    }

    /// Merges an exported progress file into the progress, and reports what it contained.
    pub(in crate::store) fn import_progress(&mut self, text: &str) -> bool {
        // Close the library, which would hide the notice.
        self.view.panel = None;
        let (imported, skipped) = LessonProgress::import(text);
        if imported.is_empty() {
            let kind = NoticeKind::UnreadableFile;
            return self.notify_error(kind, keys::NOTICE_NO_PROGRESS, Vec::new());
        }
        self.study.lesson_progress.merge(&imported);
        let key = match skipped {
            0 => keys::NOTICE_IMPORTED,
            _ => keys::NOTICE_IMPORTED_PARTLY,
        };
        let library = Offer::new(keys::NOTICE_OPEN_LIBRARY, View::Open(Panel::Library));
        let args = args![skipped].to_vec();
        self.view.notices.show_offer(key, args, library);
        true
    }

    /// Resumes at the one-based `card` from an earlier visit, and shows a notice with a button that
    /// goes to the first card. Does nothing if the number of cards has changed since.
    fn resume_at_card(&mut self, card: usize, earlier_count: usize) {
        let count = self.study.lesson.as_ref().map(Lesson::card_count);
        if count == Some(earlier_count) {
            self.show_card(card - 1);
            self.offer_to_start_again(card);
        }
    }

    /// Closes the open panel and starts a lesson, which has no attempt yet. If its files are
    /// invalid, shows a notice and keeps the current run. Returns whether the lesson has started.
    fn start_lesson(&mut self, files: &LessonFiles, unusable_seed: Option<u64>) -> bool {
        // Close the library, which would hide an error notice.
        self.view.panel = None;
        let Err(why) = self.try_start_lesson(files, unusable_seed) else {
            return true;
        };
        let args = vec![("id", files.id.clone()), ("why", why)];
        self.notify_error(NoticeKind::InvalidLesson, keys::NOTICE_LESSON, args);
        false
    }

    /// Parses the files, replaces the run and shows the first card. Returns the first problems
    /// with the files as an error, before anything has changed.
    fn try_start_lesson(
        &mut self,
        files: &LessonFiles,
        unusable_seed: Option<u64>,
    ) -> Result<(), String> {
        let (texts, mut errors) = read_texts(files);
        let solution = match lesson::run(&files.script) {
            Ok(solution) if errors.is_empty() => solution,
            result => {
                errors.extend(result.err().iter().flatten().map(ToString::to_string));
                errors.truncate(MAX_LISTED_ERRORS);
                return Err(errors.join("; "));
            }
        };
        let mut anchors = lesson::card_anchors(&solution);
        anchors.retain(|anchor| {
            anchor.name != LEAVES_OUT || texts.values().any(|text| text.card(LEAVES_OUT).is_some())
        });
        if anchors.is_empty() || texts.is_empty() {
            return Err("the lesson has no cards".to_owned());
        }
        let mut setup = Setup {
            source: Source::Custom(lesson::without_solution(&files.script, &solution)),
            ..self.run.setup.clone()
        };
        setup.uses_script_seed = true;
        let timeline = setup.start().map_err(|error| error.to_string())?;
        let (branch, inputs) = (timeline.branch_name().clone(), timeline.inputs().clone());
        let inspector_cues = script::inspector_cues(&files.script, &solution);
        let goal = solution.goals.into_iter().next();
        let end = solution.timeline.len();
        let solution_inputs = goal.as_ref().map_or(0, |goal| {
            count_actions(&solution.timeline, goal.position, end)
        });
        let tools = (goal.iter())
            .flat_map(|goal| super::Tool::used_from(&solution.timeline, goal.position))
            .collect();
        self.replace_run(setup, timeline);
        self.run.has_user_moved = true;
        let (path_position, step) = self.study.path_step_for(&files.id).unzip();
        let mut lesson = Lesson {
            id: files.id.clone(),
            kind: files.kind,
            solution_inputs,
            tools,
            view: (files.texts.iter()).find_map(|(_, source)| lesson::chosen_view(source)),
            texts,
            custom_files: (!files.is_built_in).then(|| Rc::new(files.clone())),
            requested_tag: None,
            anchors,
            path_position,
            is_excerpt: false,
            inspector_cues,
            shows_tabs: false,
            questions: solution.asks,
            goal,
            branch,
            inputs,
            solved_script: files.script.clone(),
            card_index: 0,
            pending_card: None,
            attempt: None,
            given_answers: BTreeMap::new(),
            picked_nodes: Vec::new(),
            confirms_answers: self.view.embed.has_host_state,
            typed_answer: String::new(),
            revealed_answers: BTreeSet::new(),
            hints_shown: 0,
            goal_result: None,
            solution_shown: false,
            forbidden_input: None,
            warnings: Vec::new(),
            unusable_seed,
        };
        if let Some(Err(name)) = step.map(|step| lesson.retain_cards(&step)) {
            self.notify_error(
                NoticeKind::InvalidOption,
                keys::OPTION_START,
                vec![("value", name)],
            );
        }
        self.study.lesson = Some(lesson);
        self.show_card(0);
        Ok(())
    }
}

/// Returns the valid texts by language tag, and the problems of the others.
fn read_texts(files: &LessonFiles) -> (LiteMap<String, Rc<lesson::Text>>, Vec<String>) {
    let (mut texts, mut errors) = (LiteMap::new_vec(), Vec::new());
    for (tag, source) in &files.texts {
        match lesson::read(&format!("{tag}.md"), source) {
            Ok(text) => drop(texts.insert(tag.clone(), Rc::new(text))),
            Err(problems) => errors.extend(problems.iter().map(ToString::to_string)),
        }
    }
    (texts, errors)
}

impl StudyState {
    /// Closes the lesson but keeps its run, and shows a notice with a button that returns to the
    /// lesson.
    fn leave_lesson(&mut self, notices: &mut Notices) -> bool {
        self.left_lesson = self.lesson.take();
        let back = Offer::new(keys::NOTICE_RETURN, Study::Return);
        notices.show_offer(keys::NOTICE_LEFT_LESSON, Vec::new(), back);
        self.left_lesson.is_some()
    }
}
