//! The content of the speaker window: what just happened, the notes, and what comes next.
use super::SlidePlaceVm;
use crate::i18n::{Key, args, keys};
use crate::keyboard;
use crate::store::Store;
use crate::store::study::StudyState;
use crate::view_model::Scene;
use crate::view_model::labels::time;
use crate::view_model::lecture;
use crate::view_model::menu::script;
use activity::lecture::Slide;
use course::lesson::Block;

/// Maximum number of upcoming events or cards to list.
const MAX_EVENTS: usize = 4;

/// The content of the speaker window. It is sent to `static/speaker.js`, which depends on the field
/// names.
#[derive(Clone, Debug, Default, PartialEq, serde::Serialize)]
pub struct SpeakerVm {
    /// The title of the window.
    pub title: String,
    /// The value for the `lang` attribute.
    pub lang: String,
    /// The slide's number, or else the position and the time, such as `step 12 of 40 · 1.2 s`.
    pub place: String,
    /// The current headline.
    pub now: String,
    /// The whole text of the current card, with the options of its question.
    pub card: String,
    pub slides_title: String,
    /// The slide list. It is empty outside a lecture.
    pub slides: Vec<SpeakerSlideVm>,
    pub notes_title: String,
    /// The notes of the scenario or card.
    pub notes: String,
    pub next_title: String,
    /// The virtual time and the headline of each upcoming event.
    pub next: Vec<(String, String)>,
    pub clock_title: String,
    /// The name and the label of each button.
    pub buttons: Vec<(&'static str, String)>,
    /// The text that is shown after the main page is closed.
    pub lost: String,
    /// The diagram that the audience sees, as SVG.
    pub picture: String,
}

/// A slide in the speaker window's list.
#[derive(Clone, Debug, PartialEq, serde::Serialize)]
pub struct SpeakerSlideVm {
    pub title: String,
    pub is_title: bool,
    pub is_current: bool,
}

/// The name of each button, with the locale key of its label.
const BUTTONS: [(&str, Key); 6] = [
    ("back", keys::TIME_BACK),
    ("play", keys::TIME_PLAY),
    ("step", keys::TIME_STEP),
    ("next", keys::TIME_NEXT),
    ("home", keys::TIME_HOME),
    ("black", keys::PRESENT_BLACK),
];
/// The buttons during a lesson, where the card controls come first.
const LESSON_BUTTONS: [(&str, Key); 6] = [
    ("remote-back", keys::PRESENT_CARD_BACK),
    ("remote", keys::PRESENT_CARD_NEXT),
    ("back", keys::TIME_BACK),
    ("play", keys::TIME_PLAY),
    ("step", keys::TIME_STEP),
    ("black", keys::PRESENT_BLACK),
];

/// Builds the content of the speaker window, except for the diagram.
pub fn speaker(store: &Store) -> SpeakerVm {
    let mut vm = of_run(store.scene(), &store.study);
    if let Some(card) =
        crate::view_model::learn::lesson::card(store).filter(|card| !card.is_caption)
    {
        let options = card.question.iter().flat_map(|question| &question.options);
        let options = options.filter_map(|it| Some(format!("({}) {}", it.digit?, it.label)));
        // Use the card's full text, with the hints about the controls that the audience does not
        // see.
        let written = store.study.lesson.as_ref().and_then(|lesson| lesson.card(store.locale()));
        let mut lines = match lecture::own_text(store) {
            Some(own) => Vec::from_iter(own.iter().map(lecture::TextBlock::text)),
            None => written.map_or(&card.body, |it| &it.body).iter().map(plain).collect(),
        };
        lines.extend(options);
        vm.card = lines.join("\n");
    }
    let Some((open, current)) = store.current_slide() else {
        return vm;
    };
    let slide = |(index, slide): (usize, &Slide)| SpeakerSlideVm {
        title: lecture::entry(store, open, index).title,
        is_title: matches!(slide, Slide::Title(_)),
        is_current: index == current,
    };
    vm.slides = open.slides().iter().enumerate().map(slide).collect();
    vm.place = SlidePlaceVm::new(open, current, store.locale()).text;
    vm.buttons = LESSON_BUTTONS.map(|(name, key)| (name, store.text(key))).to_vec();
    // The slide list shows what comes next.
    vm.next.clear();
    if !store.study.has_left_card(&store.run) && !matches!(open.slides()[current], Slide::Source(_))
    {
        vm.now.clone_from(&vm.slides[current].title);
    }
    if store.study.own_slide.is_some() && store.study.question.is_none() {
        vm.notes = store.text(keys::PRESENT_NO_NOTES);
    }
    if let Some(slide) = lecture::title_slide(store) {
        vm.card = Vec::from_iter(slide.text.iter().map(lecture::TextBlock::text)).join("\n");
    }
    let note = &open.words(current).note;
    // For a card, `lesson_notes` has already added the lecturer's note, after the answer.
    if !note.is_empty() && !matches!(open.slides()[current], Slide::Card { .. }) {
        vm.notes.clone_from(note);
    }
    vm
}

/// Returns a block's text without backticks, which `Block::text` keeps for code inside bold text.
fn plain(block: &Block) -> String {
    block.text().replace('`', "")
}

fn of_run(scene: Scene, study: &StudyState) -> SpeakerVm {
    let notes = lesson_notes(scene, study)
        .or_else(|| crate::view_model::learn::predict::speaker_notes(scene));
    let notes = notes.or_else(|| {
        let output = script::output(scene)?;
        let mut parts = vec![output.caption, output.command];
        parts.retain(|part| !part.is_empty());
        Some(parts.join("\n"))
    });
    let notes = notes.filter(|notes| !notes.is_empty());
    SpeakerVm {
        title: scene.text(keys::PRESENT_SPEAKER_TITLE),
        lang: scene.locale.lang(),
        place: crate::view_model::share::text::position_text(scene),
        now: crate::view_model::narration::headline(scene),
        card: String::new(),
        slides_title: scene.text(keys::LECTURE_SLIDE_LIST),
        slides: Vec::new(),
        notes_title: scene.text(keys::PRESENT_NOTES),
        notes: notes.unwrap_or_else(|| scene.text(keys::PRESENT_NO_NOTES)),
        next_title: scene.text(keys::PRESENT_NEXT),
        next: upcoming(scene, study),
        clock_title: scene.text(keys::PRESENT_CLOCK),
        buttons: if study.lesson.is_some() || study.question.is_some() {
            LESSON_BUTTONS
        } else {
            BUTTONS
        }
        .map(|(name, key)| (name, scene.text(key)))
        .to_vec(),
        lost: scene.text(keys::PRESENT_LOST),
        picture: String::new(),
    }
}

/// Returns the title of the current card, the answer to its question, and its speaker notes.
fn lesson_notes(scene: Scene, study: &StudyState) -> Option<String> {
    let (lesson, locale) = (study.lesson.as_ref()?, scene.locale);
    let card = lesson.card(locale)?;
    let answer = crate::view_model::learn::lesson::right_answer(locale, lesson, card);
    let answer = answer.map(|answer| locale.format(keys::PRESENT_ANSWER, args![answer]));
    let own = scene.slide.map(|(it, index)| it.words(index).clone()).unwrap_or_default();
    let title = if own.heading.is_empty() { card.title.clone() } else { own.heading };
    let notes = if own.note.is_empty() {
        card.notes.iter().map(Block::text).collect()
    } else {
        vec![own.note]
    };
    let lines = std::iter::once(title).chain(answer).chain(notes);
    Some(lines.collect::<Vec<_>>().join("\n"))
}

/// Returns the virtual time and the text of the next headlines. They are found by stepping a copy
/// of the run, first through its recorded inputs and then without input. In a lesson it returns the
/// titles of the next cards instead, with empty times.
fn upcoming(scene: Scene, study: &StudyState) -> Vec<(String, String)> {
    let locale = scene.locale;
    if let Some(lesson) = &study.lesson {
        let titles = lesson.upcoming_titles(locale).take(MAX_EVENTS);
        return titles.map(|title| (String::new(), title)).collect();
    }
    let mut ahead = scene.run.timeline.clone();
    let (mut events, depth) = (Vec::new(), scene.depth);
    while events.len() < MAX_EVENTS
        && let Some(stop) =
            scene.run.with_outline(scene.shown, |stops| stops.after(ahead.position()))
    {
        while ahead.position() < stop.position && ahead.step() {}
        let step = ::narration::describe_step(ahead.lab(), ahead.events(), depth);
        events.push((time(stop.at_ms), stop.tell(&ahead, depth, step).headline_text(locale)));
    }
    events
}

/// Returns the action of the button or key with this name. A slide's button is named `slide-INDEX`.
pub fn action(store: &Store, name: &str) -> Option<crate::action::Action> {
    use crate::action::{Action, Direction, Lecture, Time, View};
    Some(match name {
        "home" => Action::Time(Time::Home),
        "back" => Action::Time(Time::Back),
        "play" => Action::Time(Time::TogglePlay),
        "step" => Action::Time(Time::Step),
        "left" => keyboard::in_context(store, Time::Back.into()),
        "right" => keyboard::in_context(store, Time::Step.into()),
        "next" => Action::Time(Time::NextMatch),
        "remote" => Action::Time(Time::Clicker(Direction::Next)),
        "remote-back" => Action::Time(Time::Clicker(Direction::Previous)),
        "black" => Action::View(View::ToggleBlackScreen),
        _ => Action::Lecture(Lecture::Show(name.strip_prefix("slide-")?.parse().ok()?)),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Run, Time};

    #[test]
    fn upcoming_events_come_true_and_looking_ahead_changes_nothing() {
        let mut store = Store::fresh();
        store.reduce(Client::ProposeDraft);
        let before = store.lab().clone();
        let shown = speaker(&store);
        assert_eq!(shown.next.len(), MAX_EVENTS);
        assert!(store.lab() == &before, "looking ahead changes nothing");
        store.view.prefs.stop = crate::store::base::prefs::StopAt::Headline;
        for (_, sentence) in shown.next {
            store.reduce(Time::Step);
            assert_eq!(
                store.run.explain_step(store.screen().shown()).headline_text(store.locale()),
                sentence
            );
        }
    }

    #[test]
    fn the_notes_of_a_scenario_are_not_empty() {
        let mut store = Store::fresh();
        store.reduce(Run::LoadScenario("split-vote".to_owned()));
        let notes = speaker(&store).notes;
        assert!(notes.len() > 20, "{notes}");
    }

    #[test]
    fn every_button_has_an_action() {
        let store = Store::fresh();
        for (name, _) in BUTTONS.into_iter().chain(LESSON_BUTTONS) {
            assert!(action(&store, name).is_some(), "{name}");
        }
        assert!(action(&store, "format-the-disk").is_none());
    }
}
