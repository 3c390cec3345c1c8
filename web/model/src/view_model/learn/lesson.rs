//! The current card of a lesson.
mod audience;
mod goal;
mod linked;
mod other_attempts;
mod question;
mod result;
mod tools;

use super::predict::{FactsVm, MissVm};
use crate::action::{Action, Direction, Panel};
use crate::i18n::{Locale, args, keys};
pub use crate::key_hints::split_key_hints;
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::study::StudyState;
use crate::store::study::lesson::Lesson;
use crate::view_model::Scene;
use crate::view_model::labels;
use crate::view_model::lecture;
use crate::view_model::lecture::drawing::SlideDrawingVm;
use crate::view_model::lecture::{SlidePlaceVm, TextBlock};
pub(in crate::view_model) use audience::task;
use course::lesson::Text;
pub use course::lesson::{Block, Inline};
pub use goal::{GoalDoneVm, GoalVm};
pub use linked::LinkedResultVm;
pub use other_attempts::OtherAttemptVm;
use other_attempts::other_attempts;
pub(crate) use question::right_answer;
pub use question::{OptionVm, QuestionVm, StateVm};
use question::{datum_text, question_vm};
pub use result::ScoreVm;
pub(super) use result::start_again;
use script::{AnswerKind, Datum};
pub use tools::{ToolVm, ToolsVm};

/// The current card of a lesson, a challenge or Predict.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct CardVm {
    /// The title of the lesson.
    pub lesson: String,
    /// The number of this card, counted from 1.
    pub number: usize,
    /// The number of cards, each of which gets a segment in the progress bar. It is 0, which hides
    /// the bar, in a lecture and for an endless series of questions.
    pub card_count: usize,
    /// In a practice set, the number of answered questions.
    pub done_count: usize,
    /// In a practice set, the indexes of the missed questions.
    pub missed_cards: Vec<usize>,
    /// For example `5 of 12 · 7 min left`.
    pub progress_text: String,
    /// Whether the card is a slide of a lecture. A click on its number then opens the slide list.
    pub is_slide: bool,
    /// Whether a click on the card's number opens the list of the lesson's cards.
    pub has_card_list: bool,
    /// Whether the title is a caption, and the card has no other text.
    pub is_caption: bool,
    pub drawing: Option<SlideDrawingVm>,
    pub title: String,
    pub linked: Option<LinkedResultVm>,
    /// In a challenge, a warning that the seed from the URL is not used.
    pub seed_warning: Option<String>,
    /// On the first card of a lesson opened from the author's files, the errors of
    /// `raftglass check`. `advice` has its warnings.
    pub problems: Vec<String>,
    pub advice: Vec<String>,
    pub body: Vec<Block>,
    /// A lecturer's text, which takes the place of the body.
    pub own_text: Vec<TextBlock>,
    /// The values that the question is about.
    pub facts: Vec<FactsVm>,
    pub question: Option<QuestionVm>,
    /// Says that the learner has a result from an earlier visit.
    pub earlier_result: Option<String>,
    pub other_attempts: Vec<OtherAttemptVm>,
    /// The buttons after the text.
    pub offers: Vec<OfferVm>,
    /// The buttons that stay in view, beside Next.
    pub pinned_offers: Vec<OfferVm>,
    /// On the last card of a practice set, the missed questions.
    pub misses: Vec<MissVm>,
    /// The link with which the learner submits the result.
    pub result_link: Option<String>,
    /// The task to solve, if the card has one.
    pub goal: Option<GoalVm>,
    /// Whether the answer or the worked solution can be shown.
    pub can_show_solution: bool,
    pub can_go_back: bool,
    /// The label of the button to the next card or lesson. `None` while a question is unanswered,
    /// and at the end if the mode has no library.
    pub next: Option<String>,
    /// Whether the diagram is still playing towards the next card.
    pub is_turning: bool,
    /// On the last card, the sections of the paper and the functions that the lesson covers.
    pub sources: Option<String>,
    /// On the last card, the topics that the lesson omits.
    pub left_out: Vec<Block>,
    /// On the last card, the score.
    pub score: Option<ScoreVm>,
}

impl CardVm {
    /// Numbers the card within its lecture instead of its lesson.
    pub(crate) fn numbered(self, place: SlidePlaceVm) -> Self {
        CardVm {
            number: place.number,
            card_count: 0,
            progress_text: place.text,
            is_slide: true,
            can_go_back: place.number > 1,
            ..self
        }
    }
}

/// A button on a card.
#[derive(Clone, Debug, PartialEq)]
pub struct OfferVm {
    /// The `data-name` attribute.
    pub name: &'static str,
    pub label: String,
    pub action: Action,
}

/// Builds the current card of the lesson, of Predict or of a captioned step, if there is one.
pub fn card(store: &Store) -> Option<CardVm> {
    let card = activity_card(store)?;
    Some(if store.study.shows_linked_result() {
        linked::card(store, card)
    } else {
        CardVm { other_attempts: other_attempts(store), ..card }
    })
}

fn activity_card(store: &Store) -> Option<CardVm> {
    if store.study.shows_title_slide() {
        return None;
    }
    let Some(lesson) = &store.study.lesson else {
        let question = super::predict::card(store.scene(), &store.study, &store.view);
        return question.or_else(|| lecture::step_card(store));
    };
    let mut card = lesson_card(store, lesson)?;
    if !store.offers().study.addresses_learner {
        audience::remove_hints(&mut card, lesson, store.locale());
    }
    if let Some(text) = lecture::own_text(store) {
        (card.body, card.own_text) = (Vec::new(), text);
    }
    Some(match lecture::place(store) {
        Some(place) => card.numbered(place),
        None => card,
    })
}

fn lesson_card(store: &Store, lesson: &Lesson) -> Option<CardVm> {
    let (scene, study, view) = (store.scene(), &store.study, &store.view);
    let is_loading = store.pending.is_some();
    let locale = scene.locale;
    let text = lesson.text(locale)?;
    let card = lesson.card(locale)?;
    let (at, count) = (lesson.card_index + 1, lesson.card_count());
    let is_open = lesson.has_open_question();
    // A lesson without a summary can end with a question, whose answer comes before the score.
    let is_last = at == count && !is_open;
    let has_library = scene.offers.panels.offered.has(Panel::Library);
    // If a host page records the score, the last card does not lead to another lesson.
    let is_last_slide = lesson.is_on_last_card()
        && study.next_path_step(is_loading).is_none()
        && store.lectures.adjacent_own_slide(study, scene.run, Direction::Next).is_none()
        && (scene.offers.study.is_graded_by_host
            || !has_library && lesson.next_lesson_id().is_none());
    Some(CardVm {
        lesson: text.title.clone(),
        number: at,
        card_count: count,
        progress_text: progress_text(scene, lesson, text),
        is_slide: false,
        has_card_list: store.offers().lecture.lists_cards,
        is_caption: false,
        drawing: None,
        title: card_title(
            scene,
            lesson,
            lecture::own_heading(store).unwrap_or_else(|| card.title.clone()),
        ),
        can_show_solution: is_open || lesson.is_on_goal_card() && lesson.task.result.is_none(),
        linked: None,
        seed_warning: lesson
            .unusable_seed
            .map(|seed| locale.format(keys::NOTICE_NO_SEED, args![seed])),
        body: card.body.clone(),
        own_text: Vec::new(),
        facts: Vec::new(),
        done_count: 0,
        missed_cards: Vec::new(),
        pinned_offers: Vec::new(),
        misses: Vec::new(),
        earlier_result: result::earlier_result(scene, study, lesson),
        other_attempts: Vec::new(),
        offers: result::offers(scene, study, lesson),
        problems: lesson.problems.iter().filter(|_| at == 1).cloned().collect(),
        advice: lesson.advice.iter().filter(|_| at == 1).cloned().collect(),
        result_link: result::link(scene, study, lesson).map(|link| view.app_url.clone() + &link),
        question: lesson.question().map(|question| question_vm(scene, lesson, question, card)),
        goal: lesson.is_on_goal_card().then(|| goal::goal(store, lesson, card)),
        can_go_back: lesson.card_index > 0,
        next: (!is_open && !is_last_slide).then(|| next_label(scene, study, is_loading, lesson)),
        is_turning: lesson.pending_card.is_some() && !lesson.is_playing_outcome(),
        left_out: card.left_out.clone(),
        score: is_last.then(|| result::score(scene, lesson, text)).flatten(),
        sources: sources(locale, text).filter(|_| is_last && !lesson.is_excerpt),
    })
}

/// Returns the sections of the paper and the functions that a lesson covers, if it names any.
fn sources(locale: Locale, text: &Text) -> Option<String> {
    let paper = format_citations(locale, &text.meta.paper);
    let functions = &text.meta.functions;
    match (paper.is_empty(), functions.is_empty()) {
        (true, true) => None,
        (false, false) => Some(locale.format(keys::LESSON_SOURCES, args![paper, functions])),
        _ => Some(paper + functions),
    }
}

/// Expands a citation such as `5.3, Figure 2, diss. 6.3` to `Raft paper § 5.3, Figure 2;
/// dissertation § 6.3`.
fn format_citations(locale: Locale, sources: &str) -> String {
    let (paper, dissertation) = sources.split_once("diss. ").unwrap_or((sources, ""));
    let parts = [
        (keys::LESSON_PAPER, paper.trim_end_matches(", ")),
        (keys::LESSON_DISSERTATION, dissertation),
    ];
    let parts = parts.into_iter().filter(|(_, at)| !at.is_empty());
    let parts: Vec<String> = parts
        .map(|(key, at)| {
            let at = at.replace("Figure", &locale.get(keys::LESSON_FIGURE));
            locale.format(key, args![at])
        })
        .collect();
    parts.join(&locale.get(keys::LESSON_AND))
}

/// Returns the label of the button that leads to the next card, the next lesson or the library.
fn next_label(scene: Scene, study: &StudyState, is_loading: bool, lesson: &Lesson) -> String {
    let locale = scene.locale;
    // The slides of a lecture follow each other, whichever lesson they come from.
    if scene.slide.is_some_and(|(it, index)| index + 1 < it.slides().len()) {
        return locale.get(keys::LESSON_NEXT).into_owned();
    }
    let title = |id: &str| catalogue::title(id, locale).unwrap_or(id).to_owned();
    let after = match study.next_path_step(is_loading) {
        _ if !lesson.is_on_last_card() => None,
        Some((_, step)) => Some(title(&step.target)),
        None => lesson.next_lesson_id().map(title),
    };
    match after {
        Some(title) => locale.format(keys::LESSON_NEXT_LESSON, args![title]),
        None if lesson.is_on_last_card() => locale.get(keys::LESSON_TO_LIBRARY).into_owned(),
        None => locale.get(keys::LESSON_NEXT).into_owned(),
    }
}

/// Returns the number of the card and the estimated time left in the lesson or excerpt. The
/// estimate is for a learner who reads alone, so a presentation does not show it.
fn progress_text(scene: Scene, lesson: &Lesson, text: &Text) -> String {
    let locale = scene.locale;
    let (at, count) = (lesson.card_index + 1, lesson.card_count());
    let minutes = catalogue::minutes(&lesson.id).unwrap_or(0) as usize;
    // `minutes` is for the whole lesson, so an excerpt divides it by the lesson's full card count.
    let left = minutes * (count - at) / text.cards.len().max(count);
    if left == 0 || !scene.offers.study.addresses_learner {
        locale.format(keys::LESSON_STEP, args![at, all = count])
    } else {
        locale.format(keys::LESSON_STEP_LEFT, args![at, all = count, left])
    }
}

/// Returns the title of the card or, once the learner has answered its question, a text that says
/// whether the answer is correct. A revealed answer keeps the title.
fn card_title(scene: Scene, lesson: &Lesson, title: String) -> String {
    let locale = scene.locale;
    let Some((question, given)) = lesson.question().zip(lesson.given_answer()) else {
        return title;
    };
    let given_node = given.parse().ok().filter(|_| question.kind == AnswerKind::Node);
    let given_shown = given_node.map_or_else(|| given.to_owned(), labels::node);
    match (question.is_right(given), &question.kind, &question.right) {
        (true, ..) if lesson.is_answer_revealed() => title,
        (true, ..) => locale.get(keys::LESSON_RIGHT).into_owned(),
        (_, AnswerKind::Choice(_), _) | (.., None | Some(Datum::Nodes(_))) => {
            locale.get(keys::LESSON_NOT_SO).into_owned()
        }
        (.., Some(right)) => locale.format(
            keys::LESSON_WRONG,
            args![right = datum_text(locale, right), given = given_shown],
        ),
    }
}
