//! The start page, which replaces the narration until the user does something, and the notes that
//! are shown during and after the demonstrations that it starts.

use crate::action::{
    Action, Client, Code, Command, Direction, Predict, Run, StartAction, Study, View,
};
use crate::i18n::{Key, args, keys};
use crate::store::base::prefs::Depth;
use crate::store::base::{catalogue, stories};
use crate::store::inspector::follow::follow_target;
use crate::store::screen::Screen;
use crate::store::storage::saved_run::SavedRun;
use crate::store::study::StudyState;
use crate::store::study::part::Part;
use crate::view_model::Scene;
use crate::view_model::learn;
use ::script::library::DEFAULT_NODES;

/// The content of the start page.
#[derive(Clone, Debug, PartialEq)]
pub struct StartVm {
    pub title: String,
    pub text: String,
    /// The large buttons. The first one is the primary button.
    pub actions: Vec<StartActionVm>,
    /// The links within the app. The link to the teaching guide follows them.
    pub links: Vec<StartLinkVm>,
    /// The URL of the teaching guide, if the page has a manual.
    pub teaching: Option<String>,
}

/// A button that starts something.
#[derive(Clone, Debug, PartialEq)]
pub struct StartActionVm {
    /// The `data-name` attribute.
    pub name: &'static str,
    pub title: String,
    /// A description of what the button will show.
    pub details: String,
    /// The keyboard shortcut, or empty.
    pub shortcut: &'static str,
    pub action: Action,
}

/// A row of buttons below the narration.
#[derive(Clone, Debug, PartialEq)]
pub struct NextVm {
    /// The buttons in groups, each after the words that say what its buttons do.
    pub groups: Vec<(String, Vec<StartActionVm>)>,
}

/// A line with a link to another part of the app.
#[derive(Clone, Debug, PartialEq)]
pub struct StartLinkVm {
    /// The `data-name` attribute.
    pub name: &'static str,
    /// The question before the link, which tells users whether the link is meant for them.
    pub question: Option<String>,
    pub label: String,
    /// A remark after the link, such as the learner's progress.
    pub details: Option<String>,
    pub action: Action,
    /// Another link on the same line.
    pub next: Option<Box<StartLinkVm>>,
}

/// Builds the start page. Returns `None` once the user has done anything, in an embed, and in any
/// scenario other than the start scenario and the default one.
pub fn start(
    scene: Scene,
    screen: Screen,
    study: &StudyState,
    saved_runs: &[SavedRun],
) -> Option<StartVm> {
    let (title, text, actions) = if screen.has_start_actions() && !scene.run.user.has_moved {
        (
            keys::START_TITLE,
            keys::START_TEXT,
            [start_actions(scene), vec![let_it_run(scene)]].concat(),
        )
    } else if screen.is_first_visit() {
        let title = match scene.run.setup.nodes {
            DEFAULT_NODES => keys::WELCOME_TITLE,
            _ => keys::WELCOME_TITLE_ANY,
        };
        (title, keys::WELCOME_TEXT, vec![propose_action(scene)])
    } else {
        return None;
    };
    Some(StartVm {
        title: scene.text(title),
        text: scene.text(text),
        actions,
        links: links(scene, screen, study, saved_runs),
        teaching: screen
            .has_manual()
            .then(|| crate::view_model::menu::manual_page(scene.locale, "teaching")),
    })
}

/// Returns the buttons that lead on from the end of a demonstration or of a rule's story.
pub fn next_buttons(scene: Scene) -> Option<NextVm> {
    if let Some(rule) = scene.run.finished_story() {
        let button = |name, title, action| StartActionVm {
            name,
            title: scene.text(title),
            details: String::new(),
            shortcut: "",
            action,
        };
        let lesson = Study::Open(stories::lesson(rule)?.to_owned());
        let mut buttons = vec![
            button("turn-rule-on", keys::STORY_TURN_RULE_ON, Run::TurnRuleOn.into()),
            button("lesson-of-rule", keys::STORY_OPEN_LESSON, lesson.into()),
        ];
        let next = stories::next(rule).map(|id| Run::OpenScenario(id.to_owned()));
        buttons.extend(next.map(|it| button("next-story", keys::STORY_NEXT_STORY, it.into())));
        return Some(NextVm { groups: vec![(String::new(), buttons)] });
    }
    let finished = scene.run.finished_start_action()?;
    let mut others = start_actions(scene);
    others.retain(|it| it.action != Command::Start(finished).into());
    // *Reconnect n3* begins where *Watch x=1 commit* ends.
    let (next, again): (Vec<_>, _) = others.into_iter().partition(|it| {
        finished == StartAction::FollowProposal
            && it.action == Command::Start(StartAction::Reconnect).into()
    });
    let mut groups =
        vec![(scene.text(keys::START_NEXT), next), (scene.text(keys::START_OTHERS), again)];
    groups.retain(|(_, buttons)| !buttons.is_empty());
    Some(NextVm { groups })
}

/// Returns the three actions of the start scenario, described in the vocabulary of the view.
fn start_actions(scene: Scene) -> Vec<StartActionVm> {
    let button = |name, action, title: Key, [etcd, paper]: [Key; 2]| StartActionVm {
        name,
        title: scene.text(title),
        details: scene.text(match scene.depth {
            Depth::Etcd => etcd,
            Depth::Paper => paper,
        }),
        shortcut: "",
        action: Command::Start(action).into(),
    };
    vec![
        button(
            "start-follow",
            StartAction::FollowProposal,
            keys::START_FOLLOW,
            [keys::START_FOLLOW_MORE, keys::START_FOLLOW_MORE_PAPER],
        ),
        button(
            "start-reject",
            StartAction::Reconnect,
            keys::START_REJECT,
            [keys::START_REJECT_MORE, keys::START_REJECT_MORE_PAPER],
        ),
        button(
            "start-crash",
            StartAction::CrashLeader,
            keys::START_CRASH,
            [keys::START_CRASH_MORE, keys::START_CRASH_MORE_PAPER],
        ),
    ]
}

fn let_it_run(scene: Scene) -> StartActionVm {
    StartActionVm {
        name: "start-run",
        title: scene.text(keys::START_RUN),
        details: scene.text(keys::START_RUN_MORE),
        shortcut: "",
        action: Run::LetItRun.into(),
    }
}

/// Returns the only action of the default scenario, whose logs are still empty.
fn propose_action(scene: Scene) -> StartActionVm {
    StartActionVm {
        name: "begin-propose",
        title: scene.fill(keys::WELCOME_PROPOSE, args![value = scene.run.suggested_proposal()]),
        details: scene.text(keys::WELCOME_PROPOSE_MORE),
        shortcut: "P",
        action: Client::ProposeDraft.into(),
    }
}

/// Returns three lines of links: to a lesson, to what breaks Raft, and to the source.
fn links(
    scene: Scene,
    screen: Screen,
    study: &StudyState,
    saved_runs: &[SavedRun],
) -> Vec<StartLinkVm> {
    let link = |name, label, action: Action| StartLinkVm {
        name,
        question: None,
        label: scene.text(label),
        details: None,
        action,
        next: None,
    };
    let mut learning = lesson_link(scene, study);
    // The page has no room for another line, and the menu offers Predict too.
    if let Some(run) = saved_runs.first() {
        learning = StartLinkVm {
            next: Some(Box::new(StartLinkVm { question: None, ..learning })),
            ..link("begin-run", keys::WELCOME_RUN, Run::Reopen(run.name.clone()).into())
        };
    } else if screen.has_start_actions() && study.lesson_progress.is_empty() {
        learning.next =
            Some(Box::new(link("begin-predict", keys::PREDICT_START, Predict::Start.into())));
    }
    let topic = |name, title| link(name, title, View::OpenTopic(title).into());
    let breaking = StartLinkVm {
        question: Some(scene.text(keys::START_ASK_BREAK)),
        next: Some(Box::new(topic("begin-incidents", keys::LIBRARY_INCIDENTS))),
        ..topic("begin-rules", keys::LIBRARY_RULES)
    };
    let follow = follow_target(scene.run, screen.horizon()).map(|target| StartLinkVm {
        name: "begin-follow",
        question: None,
        label: crate::view_model::inspect::source::follow::label(scene, &target),
        details: None,
        action: Code::Follow(Direction::Next).into(),
        next: None,
    });
    let search = StartLinkVm {
        next: follow.filter(|_| screen.has_start_actions()).map(Box::new),
        ..link("begin-source", keys::START_SEARCH, Code::Search(Some(String::new())).into())
    };
    let source = StartLinkVm {
        question: Some(scene.text(keys::START_ASK_SOURCE)),
        next: Some(Box::new(search)),
        ..link(
            "begin-etcd-path",
            keys::PATH_ETCD,
            Study::OpenPath { path: "etcd".to_owned(), step: None }.into(),
        )
    };
    vec![learning, breaking, source]
}

/// Returns the link to the first lesson or to the one that the learner should continue with.
fn lesson_link(scene: Scene, study: &StudyState) -> StartLinkVm {
    let (path, step) = learn::next_lesson(study);
    let next = step.as_ref().and_then(|step| catalogue::lesson(&step.target));
    let (id, minutes) = next.map_or(("", 0), |entry| (entry.id, entry.minutes));
    let title = catalogue::title(id, scene.locale).unwrap_or_default();
    let progress = &study.lesson_progress;
    let part = step.as_ref().and_then(Part::of_step);
    let (label, details) = match part.map(|part| progress.reading(&part)) {
        Some(reading) if reading.is_under_way() => (
            scene.fill(keys::WELCOME_GO_ON, args![title]),
            Some(scene.fill(keys::LESSON_STEP, args![at = reading.card, all = reading.card_count])),
        ),
        _ if progress.is_empty() => (scene.text(keys::WELCOME_LEARN), None),
        _ => (
            scene.fill(keys::WELCOME_NEXT, args![title]),
            Some(scene.fill(keys::LESSON_MINUTES, args![minutes])),
        ),
    };
    let path = path.to_owned();
    StartLinkVm {
        name: "begin-learn",
        question: progress.is_empty().then(|| scene.text(keys::START_ASK_LEARN)),
        label,
        details,
        action: Study::OpenPath { path, step: None }.into(),
        next: None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::Time;
    use crate::store::Store;
    use crate::view_model::narration;

    fn names(actions: &[StartActionVm]) -> Vec<&'static str> {
        actions.iter().map(|action| action.name).collect()
    }

    #[test]
    fn the_start_page_has_four_actions_and_reports_when_one_has_finished() {
        let mut store = Store::with_options(&[("keys", "page")]);
        let actions = start(store.scene(), store.screen(), &store.study, &store.saved_runs)
            .expect("the start page is shown")
            .actions;
        assert_eq!(names(&actions), ["start-follow", "start-reject", "start-crash", "start-run"]);
        store.reduce(actions[1].action.clone());
        assert_eq!(start(store.scene(), store.screen(), &store.study, &store.saved_runs), None);
        let result = "n3 has discarded entries 3–4 and caught up.";
        assert_ne!(narration::headline(store.scene()), result);
        store.watch_playback();
        assert_eq!(narration::headline(store.scene()), result);
    }

    #[test]
    fn the_end_of_a_demonstration_offers_the_other_two_and_says_which_start_over() {
        let mut store = Store::with_options(&[("keys", "page")]);
        let mut next = Action::from(Command::Start(StartAction::CrashLeader));
        for expected in
            ["Start over: start-follow start-reject", "Next: start-reject Start over: start-crash"]
        {
            store.reduce(next);
            assert_eq!(next_buttons(store.scene()), None);
            store.watch_playback();
            let groups = next_buttons(store.scene()).expect("it has finished").groups;
            let words = groups.iter().map(|(label, it)| format!("{label} {}", names(it).join(" ")));
            assert_eq!(Vec::from_iter(words).join(" "), expected);
            next = groups[0].1[0].action.clone();
        }
        let watched = store.run.timeline.inputs().clone();
        store.reduce(next);
        assert_eq!(store.run.timeline.inputs().common_prefix(&watched), watched.len());
    }

    #[test]
    fn the_default_scenario_offers_a_proposal_and_an_embed_nothing() {
        let mut store = Store::with_options(&[("keys", "page"), ("nodes", "5")]);
        let actions = start(store.scene(), store.screen(), &store.study, &store.saved_runs)
            .expect("the start page is shown")
            .actions;
        assert_eq!(names(&actions), ["begin-propose"]);
        store.reduce(Time::Step);
        assert_eq!(start(store.scene(), store.screen(), &store.study, &[]), None);
        let embed = Store::with_options(&[("scenario", "stale-tail"), ("controls", "none")]);
        let (scene, screen) = (embed.scene(), embed.screen());
        assert_eq!(start(scene, screen, &embed.study, &[]), None);
    }
}
