//! Tests that links of version 1 of the simulator replay exactly, and that lessons show what their
//! cards say.
use cluster::SimulatorVersion;
use course::challenge::{Challenge, result_link};
use course::lesson;
use course::link::Link;
use script::{Predicate, write};
use std::fs;
use std::path::Path;
use test_support::sweep;

fn read(path: &str) -> String {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    fs::read_to_string(root.join(path)).unwrap_or_else(|error| panic!("{path}: {error}"))
}

fn reparse(link: &Link) -> Link {
    Link::parse(&link.encode().expect("the link is short")).expect("the link is valid")
}

/// Each line has a link that release d1e02c7 wrote, and the position and the state that it
/// computed. Every run is one that version 2 plays differently.
#[test]
fn links_of_version_1_open_in_the_state_that_their_release_computed() {
    for line in include_str!("v1_links.txt").lines() {
        let (text, expected) = line.split_once(' ').expect("a link");
        let (position, condition) = expected.split_once(' ').expect("a position");
        let condition = Predicate::parse(condition).expect("a condition");
        let is_expected = |link: &Link| {
            let timeline = link.open().expect("the link opens").timeline;
            timeline.position().to_string() == position && condition.holds(timeline.lab(), &[])
        };
        let link = Link::parse(text).expect("the link is valid");
        assert!(link.is_current_engine() && is_expected(&link), "{}", link.script);
        let saved = write(&link.open().expect("the link opens").timeline);
        let shared_again = reparse(&Link { script: saved, ..link.clone() });
        assert!(is_expected(&shared_again), "{}", shared_again.script);
        let unpinned = reparse(&Link { script: link.script.replace(" simulator=1", ""), ..link });
        assert!(!is_expected(&unpinned), "{}", unpinned.script);
    }
}

/// Results and saved lessons of version 1 start from today's scripts.
#[test]
fn every_lesson_runs_and_every_challenge_is_graded_under_both_versions() {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    for (directory, file) in [("lessons", "lesson.raft"), ("challenges", "challenge.raft")] {
        for entry in fs::read_dir(root.join(directory)).expect("the directory exists") {
            let path = entry.expect("the directory is readable").path();
            let Ok(script) = fs::read_to_string(path.join(file)) else {
                continue;
            };
            let v1 = lesson::run(&script::pin_to_version(&script, cluster::SimulatorVersion::V1));
            let v1 = v1.unwrap_or_else(|errors| panic!("{path:?}: {}", errors[0]));
            assert_eq!(v1.timeline.lab().version(), SimulatorVersion::V1);
            if directory == "challenges" {
                let challenge = Challenge::read("id", &script).expect("the challenge runs");
                let v2 = lesson::run(&script).expect("the challenge runs");
                for run in [v1, v2] {
                    let verdict = challenge.judge(&result_link("id", write(&run.timeline), 0));
                    let reached = verdict.map(|verdict| verdict.reached.is_some());
                    assert_eq!(reached, Ok(true), "{path:?}");
                }
            }
        }
    }
}

/// Returns the right answer to a question of a lesson if `rule` is switched off just before it.
fn answer_without(script: &str, question: &str, rule: &str) -> String {
    let ask = format!("ask {question} ");
    let changed = script.replace(&ask, &format!("rule {rule} off\n{ask}"));
    let run = script::play_lenient(&changed).expect("the script parses");
    let found = run.asks.iter().find(|it| &*it.id == question);
    let right = found.and_then(|it| it.right.as_ref());
    right.expect("the question has an answer").to_string()
}

#[test]
fn lesson_29_has_the_recorded_logs_and_loses_the_election_because_of_them() {
    let script = read("lessons/29-look-at-a-real-one/lesson.raft");
    let recorded = read("tests/released/d1e02c7/scripts/from-wal-split.raft");
    let is_disk = |line: &&str| line.starts_with("disk ");
    assert!(script.lines().filter(is_disk).eq(recorded.lines().filter(is_disk)));
    assert_eq!(answer_without(&script, "wins", "up-to-date-vote"), "true");
    assert_eq!(answer_without(&script, "wins", "persist-vote"), "false");
}

#[test]
fn the_exam_goal_needs_a_value_that_is_committed_while_two_nodes_are_down() {
    let script = read("lessons/exam-heart/lesson.raft");
    let solution = lesson::run(&script).expect("the exam runs");
    let start = lesson::without_solution(&script, &solution);
    let is_reached = |commands: &str| {
        let mut run = lesson::run(&format!("{start}\n{commands}")).expect("the commands run");
        run.goals[0].first_reached(&mut run.timeline).is_some()
    };
    let new_leader = "crash 1\ncrash 2\nrun until committed(leader) > 10\nrun 1s\n";
    assert!(!is_reached(new_leader));
    assert!(is_reached(&format!("{new_leader}propose leader d=1\nrun 1s")));
    assert!(!is_reached("propose 1 d=1\nrun 1s\ncrash 4\ncrash 5\nrun 1s"));
}

/// Returns the nodes among the first five for which `condition` holds if `commands` run in place of
/// an exam's question, and the question. `N` stands for the node in both.
fn nodes_for_which(
    (exam, question): (&str, &str),
    commands: &str,
    condition: &str,
) -> (String, script::Question) {
    let script = read(&format!("lessons/{exam}/lesson.raft"));
    let (before, _) = script.split_once(&format!("ask {question} ")).expect("the exam asks it");
    // Earlier questions can refer to marks that no longer follow, and a `look` to a question.
    let before = before.replace("\nask ", "\n# ask ").replace("\nlook ", "\n# look ");
    let holds = |node: &u64| {
        let [commands, condition] =
            [commands, condition].map(|it| it.replace('N', &node.to_string()));
        let run = lesson::run(&format!(
            "{before}{commands}\nask it choice options=(yes,no) answer={condition}"
        ));
        let run = run.unwrap_or_else(|errors| panic!("{question}: {}", errors[0]));
        run.asks.last().is_some_and(|it| it.is_right("yes"))
    };
    let nodes: Vec<_> = (1..=5).filter(holds).collect();
    let asks = lesson::run(&script).expect("the exam runs").asks;
    let asked = asks.into_iter().find(|it| &*it.id == question);
    (script::format_node_set(&nodes), asked.expect("the exam asks it"))
}

#[test]
fn the_stated_answers_of_the_exams_come_true() {
    // The second campaign has a term in which no node has voted yet.
    let elect = "campaign N\nstabilize N\ndrop all\ncampaign N\nstabilize";
    let is_elected = "role(N) == leader";
    for (question, commands, condition) in [
        (
            ("exam-heart", "free-votes"),
            "crash 3\nrestart 3\ndrop all\ncampaign 5\nstabilize",
            "vote(N) == 5",
        ),
        (("exam-heart", "winners"), &format!("restart 1\n{elect}"), is_elected),
        (
            ("exam-heart", "last-winners"),
            &format!(
                "crash 1\ncrash 2\ncrash 3\ndrop all\nrestart 1\nrestart 2\nrestart 3\nrestart 5\n{elect}"
            ),
            is_elected,
        ),
        (
            ("exam-etcd", "joint-ack"),
            "propose 2 y=1\nstabilize\nheal\ntick 2\nstabilize 2 N",
            "committed(2) == 16",
        ),
    ] {
        let (nodes, question) = nodes_for_which(question, commands, condition);
        assert_eq!(question.right_answer(), Some(nodes), "{}", question.id);
    }
    let commands = format!("crash 1\ndrop all\nrestart 1\nisolate 1\n{elect}");
    let condition = "role(N) == leader && entry(N,2) == \"x=1\"";
    let question = ("exam-heart", "unannounced");
    for condition in [is_elected, condition] {
        let (nodes, question) = nodes_for_which(question, &commands, condition);
        assert!(nodes == "2,3" && question.is_right("kept"), "{nodes}");
    }
}

/// A seed is usable only if the solution works with it, so a solution must not assume which node
/// wins an election.
#[test]
fn solutions_that_follow_an_election_work_with_any_seed() {
    for id in ["01-two-leaders", "03-a-stale-read"] {
        let script = read(&format!("challenges/{id}/challenge.raft"));
        for seed in 1..=sweep::size(12) {
            let par = Challenge::read(id, &script::with_seed(&script, seed)).map(|it| it.par);
            assert!(par.is_ok(), "{id}, seed {seed}: {par:?}");
        }
    }
}

#[test]
fn a_link_replays_under_the_simulator_version_that_recorded_it() {
    // Release 61b4281e wrote this link for a script in which a paused leader gets a write.
    let released = "#r1.eNotyzEKgDAMQNE9p8guSGPnHqbUIIU21iYBj6-g6-e_sNIalg0ASnM1nijnzpoilNxHrocgwXRBF6sNL69sMLIrv324IeGdvoNC6AqT1Tv_KCo8q54d4A";
    let version = |link: &Link| link.open().expect("it runs").timeline.lab().version();
    let released = Link::parse(released).expect("it is a link");
    assert_eq!(version(&released), SimulatorVersion::V2);
    let shared_again = Link::parse(&released.encode().expect("it is short")).expect("it is a link");
    assert_eq!(version(&shared_again), SimulatorVersion::V2);
    let script = released.script.replace(" simulator=2", "");
    let new = Link { script, ..released }.encode().expect("it is short");
    assert_eq!(version(&Link::parse(&new).expect("it is a link")), SimulatorVersion::V6);
}
