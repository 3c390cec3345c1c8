//! The current card of a lesson, and the result of an exam.
use super::words;
use crate::i18n::{Locale, args};
use crate::store::lesson::Lesson;
use crate::store::setup::is_builtin;
use crate::store::{Store, catalogue};
use course::lesson::Kind;
pub use course::lesson::{Block, Inline};
use course::lesson::{Card, Text};
use script::{AnswerKind, Ask, Datum};

#[derive(Clone, Debug, PartialEq)]
pub struct CardVm {
    pub lesson: String,
    /// The card's number, from 1, and the number of cards.
    pub ticks: (usize, usize),
    /// `5 of 12 · 7 min left`.
    pub step: String,
    pub title: String,
    pub body: Vec<Block>,
    pub question: Option<QuestionVm>,
    /// The task.
    pub goal: Option<GoalVm>,
    /// Whether the answer or the worked solution can be shown.
    pub can_show: bool,
    pub back: bool,
    /// The label of the next card or lesson; `None` while a question is open.
    pub next: Option<String>,
    /// Whether the picture is moving to the next card.
    pub is_turning: bool,
    /// The log that the card is about, counted from 0.
    pub lane: Option<u32>,
    /// On the last card: the sections of the paper and the functions.
    pub sources: Option<String>,
    /// On the last card: what the lesson leaves out.
    pub left_out: Vec<Block>,
    /// On the last card of an exam: the questions with a wrong answer, each with the link to the card that teaches it.
    pub exam: Option<ExamVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ExamVm {
    /// `10 of 12 right`.
    pub count: String,
    /// The title of the question, and the link.
    pub wrong: Vec<(String, Inline)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct QuestionVm {
    /// Answers to click; empty if the answer is typed.
    pub options: Vec<OptionVm>,
    /// What to type: `an index`.
    pub typed: Option<String>,
    pub given: String,
    /// Whether it was right, with the explanation.
    pub verdict: Option<(bool, Vec<Block>)>,
    /// The label of the given answer.
    pub own_label: String,
    /// `Answer: 2`, for an answered question without options.
    pub answer: Option<String>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OptionVm {
    pub label: String,
    /// Whether it was given.
    pub selected: bool,
    pub right: bool,
    pub given: String,
}

#[derive(Clone, Debug, PartialEq)]
pub struct GoalVm {
    /// In a challenge: the inputs so far or in the end, and the par.
    pub count: Option<String>,
    /// In a challenge: the forbidden command that was used.
    pub forbidden: Option<String>,
    /// After a challenge: the fragment of the result's address.
    pub link: Option<String>,
    /// What is missing, or that time is paused.
    pub state: Option<String>,
    /// The closing text with its heading; `None` until the goal is reached.
    pub done: Option<(String, Vec<Block>)>,
    /// The hints shown so far.
    pub hints: Vec<Vec<Block>>,
    /// The label of the button for another hint; `None`: no more hints.
    pub more: Option<String>,
}

pub fn card(store: &Store) -> Option<CardVm> {
    let lesson = store.study.lesson.as_ref()?;
    let locale = store.view.prefs.locale;
    let text = lesson.text(locale)?;
    let card = lesson.card(locale)?;
    let (at, count) = (lesson.at + 1, lesson.count());
    let is_last = at == count;
    let is_open = lesson.is_open();
    // An audience sees no library.
    let is_end = store.view.presentation.presenting
        && lesson.is_last()
        && store.step_after().is_none()
        && lesson.after().is_none();
    Some(CardVm {
        lesson: text.title.clone(),
        ticks: (at, count),
        step: step(store, lesson, (at, count)),
        title: title(store, lesson, card),
        can_show: is_open || lesson.is_goal() && lesson.reached.is_none(),
        body: card.body.clone(),
        question: lesson.ask().map(|ask| question(store, lesson, ask, card)),
        lane: lane(store, lesson),
        goal: lesson.is_goal().then(|| GoalVm {
            state: state(store, lesson),
            done: lesson.reached.as_ref().map(|_| {
                let key = if lesson.solution_shown {
                    "lesson.shown"
                } else {
                    "lesson.reached"
                };
                (locale.text(key).into_owned(), card.done.clone())
            }),
            count: action_count(store, lesson),
            forbidden: lesson
                .forbidden
                .as_ref()
                .map(|command| locale.fill("lesson.forbidden", args![command])),
            link: lesson
                .reached
                .as_ref()
                .and_then(|reached| reached.link.clone()),
            hints: card.hints.iter().take(lesson.hints).cloned().collect(),
            more: (lesson.hints < card.hints.len()).then(|| {
                let key = if lesson.hints == 0 {
                    "lesson.hint"
                } else {
                    "lesson.more_hints"
                };
                locale.text(key).into_owned()
            }),
        }),
        back: lesson.at > 0,
        next: (!is_open && !is_end).then(|| next(store, lesson)),
        is_turning: lesson.next_card.is_some(),
        left_out: card.left_out.clone(),
        exam: is_last.then(|| exam(locale, lesson, text)).flatten(),
        sources: (is_last && !lesson.is_part).then(|| {
            locale.fill(
                "lesson.sources",
                args![
                    paper = sections(locale, &text.meta.paper),
                    functions = text.meta.functions
                ],
            )
        }),
    })
}

/// What a screen reader says without being asked: how an answer or an input turned out. A card that comes has the focus, and the way there is
/// silent.
pub fn news(store: &Store, card: &CardVm, headline: String) -> String {
    let verdict = card.question.as_ref().and_then(|it| it.verdict.as_ref());
    let place = store.study.lesson.as_ref().map(Lesson::place);
    let has_just_come = place.is_some_and(|at| at.position == store.run.timeline.position());
    match (&card.goal, verdict) {
        _ if card.is_turning => String::new(),
        (_, Some((_, explanation))) => format!("{}. {}", card.title, spoken(explanation)),
        (
            Some(GoalVm {
                done: Some((title, text)),
                ..
            }),
            _,
        ) => format!("{title} {}", spoken(text)),
        (Some(goal), _) if !has_just_come => {
            let more = goal.forbidden.as_ref().or(goal.state.as_ref());
            format!("{headline} {}", more.map_or("", String::as_str))
        }
        _ => String::new(),
    }
}

fn spoken(blocks: &[Block]) -> String {
    blocks.iter().map(Block::text).collect::<Vec<_>>().join(" ")
}

/// `Raft paper § 5.3, Figure 2; dissertation § 6.3`, for `5.3, Figure 2, diss. 6.3`.
fn sections(locale: Locale, sources: &str) -> String {
    let (paper, dissertation) = sources.split_once("diss. ").unwrap_or((sources, ""));
    let parts = [
        ("lesson.paper", paper.trim_end_matches(", ")),
        ("lesson.dissertation", dissertation),
    ];
    let parts = parts.into_iter().filter(|(_, at)| !at.is_empty());
    let parts: Vec<String> = parts
        .map(|(key, at)| {
            let at = at.replace("Figure", &locale.text("lesson.figure"));
            locale.fill(key, args![at])
        })
        .collect();
    parts.join(&locale.text("lesson.and"))
}

/// An exam is a lesson whose explanations link to the cards that teach the answers.
fn exam(locale: Locale, lesson: &Lesson, text: &Text) -> Option<ExamVm> {
    let asked = lesson.places.iter().filter_map(|place| {
        let card = text.card(&place.name)?;
        let taught = card
            .answers
            .iter()
            .find_map(|answer| answer.text.iter().find_map(Block::link))?;
        Some((place, card, taught))
    });
    let asked: Vec<_> = asked.collect();
    let is_wrong = |name: &str| !lesson.answered_right(name);
    let wrong = asked.iter().filter(|(place, ..)| is_wrong(&place.name));
    let wrong: Vec<_> = wrong
        .map(|(_, card, taught)| (card.title.clone(), (*taught).clone()))
        .collect();
    let (right, all) = (asked.len() - wrong.len(), asked.len());
    (all > 0).then(|| ExamVm {
        count: match wrong.is_empty() {
            true => locale.fill("lesson.exam_all", args![all]),
            false => locale.fill("lesson.exam", args![right, all]),
        },
        wrong,
    })
}

/// The label of the next card, or of the next lesson.
fn next(store: &Store, lesson: &Lesson) -> String {
    let locale = store.view.prefs.locale;
    let title = |what: &str| {
        let file = what
            .trim_end_matches('/')
            .rsplit('/')
            .next()
            .unwrap_or(what);
        match file.trim_end_matches(".raft") {
            id if is_builtin(id) => store.text(&format!("scenario.{id}")),
            name => catalogue::title(name, locale).unwrap_or(name).to_owned(),
        }
    };
    let after = match store.step_after() {
        _ if !lesson.is_last() => None,
        Some((_, step)) => Some(title(&step.what)),
        None => lesson.after().map(title),
    };
    match after {
        Some(title) => locale.fill("lesson.next_lesson", args![title]),
        None if lesson.is_last() => locale.text("lesson.to_library").into_owned(),
        None => locale.text("lesson.next").into_owned(),
    }
}

/// Before the goal is reached: that it is the learner's turn, then what is missing. Both mention if time is paused.
fn state(store: &Store, lesson: &Lesson) -> Option<String> {
    let locale = store.view.prefs.locale;
    let timeline = &store.run.timeline;
    let is_paused = !store.playback.playing;
    // Nothing is missing while the solution plays.
    if lesson.reached.is_some() || lesson.solution_shown && !is_paused {
        return None;
    }
    // An audience sees no button for it.
    let play = match store.view.presentation.presenting {
        true => "Space",
        false => "▶",
    };
    if lesson.inputs_used(timeline) == 0 {
        return is_paused.then(|| locale.fill("lesson.your_turn", args![play]));
    }
    let missing = lesson.missing(timeline, locale)?;
    Some(match is_paused {
        true => locale.fill("lesson.missing_paused", args![missing, play]),
        false => locale.fill("lesson.missing", args![missing]),
    })
}

/// The progress in the lesson, and the remaining time.
fn step(store: &Store, lesson: &Lesson, (at, count): (usize, usize)) -> String {
    let locale = store.view.prefs.locale;
    let minutes = catalogue::minutes(&lesson.id).unwrap_or(0) as usize;
    match minutes * (count - at) / count {
        0 => locale.fill("lesson.step", args![at, all = count]),
        left => locale.fill("lesson.step_left", args![at, all = count, left]),
    }
}

/// The title of the card; once its question is answered, whether that was right.
fn title(store: &Store, lesson: &Lesson, card: &Card) -> String {
    let locale = store.view.prefs.locale;
    let Some((ask, given)) = lesson.ask().zip(lesson.given()) else {
        return card.title.clone();
    };
    let given_node = given.parse().ok().filter(|_| ask.kind == AnswerKind::Node);
    let given_shown = given_node.map_or_else(|| given.to_owned(), words::node);
    match (ask.is_right(given), &ask.kind, &ask.right) {
        (true, ..) if lesson.was_shown() => card.title.clone(),
        (true, ..) => locale.text("lesson.right").into_owned(),
        (_, AnswerKind::Choice(_), _) | (.., None) => locale.text("lesson.not_so").into_owned(),
        (.., Some(right)) => locale.fill(
            "lesson.wrong",
            args![right = datum_text(right), given = given_shown],
        ),
    }
}

/// The inputs used in a challenge.
fn action_count(store: &Store, lesson: &Lesson) -> Option<String> {
    let locale = store.view.prefs.locale;
    let par = lesson.par;
    match (&lesson.reached, lesson.kind) {
        (_, Kind::Lesson) => None,
        (Some(reached), _) => Some(locale.fill("lesson.took", args![inputs = reached.inputs, par])),
        (None, _) => Some(locale.fill(
            "lesson.so_far",
            args![inputs = lesson.inputs_used(&store.run.timeline), par],
        )),
    }
}

/// The position of the node that the card is about: the highlighted follower, or else the node.
fn lane(store: &Store, lesson: &Lesson) -> Option<u32> {
    let look = lesson.place().look?;
    let id = look.follower.unwrap_or(look.node);
    let nodes = store.run.timeline.lab().nodes();
    let position = nodes.iter().position(|node| node.id == id)?;
    u32::try_from(position).ok()
}

fn question(store: &Store, lesson: &Lesson, ask: &Ask, card: &Card) -> QuestionVm {
    let locale = store.view.prefs.locale;
    let given = lesson.given().unwrap_or_default();
    let option = |label: String, answer: String| OptionVm {
        label,
        selected: given == answer,
        right: ask.is_right(&answer),
        given: answer,
    };
    let options: Vec<OptionVm> = match &ask.kind {
        AnswerKind::Choice(options) => {
            let label = |option: &str| card.answer(option).and_then(|answer| answer.label.clone());
            options
                .iter()
                .map(|each| {
                    option(
                        label(each).unwrap_or_else(|| each.to_string()),
                        each.to_string(),
                    )
                })
                .collect()
        }
        AnswerKind::Node => {
            let nodes = store.run.timeline.lab().nodes().into_iter();
            nodes
                .map(|node| option(words::node(node.id), node.id.to_string()))
                .collect()
        }
        AnswerKind::Number | AnswerKind::Index => Vec::new(),
    };
    let verdict = lesson.given().map(|given| {
        let explanation = card.answer(given).map(|answer| answer.text.clone());
        (ask.is_right(given), explanation.unwrap_or_default())
    });
    let answer = right_answer(lesson, card).filter(|_| options.is_empty() && verdict.is_some());
    QuestionVm {
        answer: answer.map(|answer| locale.fill("present.answer", args![answer])),
        typed: match ask.kind {
            AnswerKind::Number => Some(locale.text("lesson.number").into_owned()),
            AnswerKind::Index => Some(locale.text("lesson.index").into_owned()),
            _ => None,
        },
        options,
        given: given.to_owned(),
        own_label: locale.text("lesson.you").into_owned(),
        verdict,
    }
}

/// The right answer to the question of a card, in the words of the card.
pub(super) fn right_answer(lesson: &Lesson, card: &Card) -> Option<String> {
    let own = card.answer(&lesson.right_answer()?);
    let label = own.and_then(|answer| answer.label.clone());
    label.or_else(|| lesson.ask()?.right.as_ref().map(datum_text))
}

fn datum_text(right: &Datum) -> String {
    match right {
        Datum::Node(id) => words::node(*id),
        other => other.to_string(),
    }
}
