//! Tests that errors in lessons are reported and that no text makes the parser panic.
use super::*;
use i18n::Depth;
use proptest::prelude::*;
use test_support::sweep;

const SCRIPT: &str = include_str!("../../../../lessons/01-one-leader-one-log/lesson.raft");
const ENGLISH: &str = include_str!("../../../../lessons/01-one-leader-one-log/en.md");
const CHINESE: &str = include_str!("../../../../lessons/01-one-leader-one-log/zh.md");

fn find_problems(kind: Kind, script: &str, english: &str, chinese: &str) -> Vec<String> {
    let texts = [("en.md", english), ("zh.md", chinese)];
    let texts = texts.map(|(name, text)| (name.to_owned(), text.to_owned()));
    let checked = check(kind, script, &texts);
    messages(&checked)
}

/// Returns the errors, followed by the warnings, which end in ` (warning)`.
fn messages(report: &Report) -> Vec<String> {
    let warnings = report.remarks.iter().map(|it| format!("{it} (warning)"));
    let errors = report.problems.iter().map(Problem::to_string);
    errors.chain(warnings).collect()
}

fn check_english(script: &str, english: &str) -> Vec<String> {
    let texts = [("en.md".to_owned(), english.to_owned())];
    messages(&check(Kind::Lesson, script, &texts))
}

#[test]
fn a_lesson_of_one_question_has_only_warnings() {
    let script = "cluster\nask q choice options=(yes,no) answer=yes";
    let text = "# Quiz\n## q: Title\nWell?\n### yes: Yes\nRight.\n### no: No\n";
    assert_eq!(
        check_english(script, text),
        [
            "lesson.raft: the lesson has no goal: add one with `goal` (warning)",
            "en.md:1: the front matter has no `minutes`, `paper`, `functions`, `watch` (warning)",
            "en.md: the lesson has no summary: add `## leaves-out: Title` (warning)",
            "en.md:2: card q has no notes: expected `### Notes` (warning)",
            "en.md:2: the answer no has no explanation: expected `### no: …` (warning)",
        ]
    );
    let problems = check_english(&script.replace("=yes", "=3"), text);
    assert_reported(&problems, "lesson.raft:2", "3, is not one of its options");
    let problems = find_problems(Kind::Challenge, script, text, text);
    assert!(problems.contains(&"challenge.raft: expected one goal, found 0".to_owned()));
}

#[test]
fn errors_in_the_script_and_the_text_are_reported_together() {
    let script = "cluster\nexpect !up(1)\nmark a\nexpect !up(2)\nask q nodes answer=(1,2)";
    let text = "---\nminutes: six\n---\n# Quiz\n## q: Title\nWho?\n### 1,7\nNo.\n";
    let problems = check_english(script, text);
    let errors = problems.iter().filter(|it| !it.ends_with("(warning)"));
    let places: Vec<_> = errors.filter_map(|it| it.split(": ").next()).collect();
    assert_eq!(places, ["en.md:2", "lesson.raft:2", "lesson.raft:4", "en.md", "en.md:7"]);
    assert_reported(&problems, "en.md:5", "1,2, has no explanation");
    let problems = check_english("cluster\nnonsense", text);
    assert_reported(&problems, "lesson.raft:2", "nonsense");
    assert_reported(&problems, "en.md:5", "has no notes");
}

#[test]
fn a_heading_explains_a_set_or_each_of_its_nodes() {
    let text = "# Quiz\n## q: Title\nWho?\n### n3, n1\nA.\n### 3\nB.\n### other\nC.";
    let text = read("en.md", text).expect("the text is valid");
    for (kind, given, expected) in [
        ("nodes", "1,3", "n3, n1"),
        ("nodes", "1", "other"),
        ("nodes", "none", "other"),
        ("node", "1", "n3, n1"),
        ("node", "3", "3"),
        ("node", "2", "other"),
    ] {
        let run = run(&format!("cluster\nask q {kind} answer=(1,3)")).expect("the script runs");
        let answer = text.cards[0].answer_to(&run.asks[0], given);
        assert_eq!(answer.map(|it| &*it.given), Some(expected), "{kind} {given}");
    }
}

fn lesson_problems(script: &str, english: &str) -> Vec<String> {
    find_problems(Kind::Lesson, script, english, CHINESE)
}

#[track_caller]
fn assert_reported(problems: &[String], file: &str, expected: &str) {
    let is_match = |problem: &String| problem.starts_with(file) && problem.contains(expected);
    assert!(problems.iter().any(is_match), "{expected}: {problems:#?}");
}

#[test]
fn a_valid_lesson_has_no_problems() {
    assert_eq!(lesson_problems(SCRIPT, ENGLISH), [""; 0]);
}

#[test]
fn headings_accept_typographic_and_full_width_punctuation() {
    let typed = CHINESE
        .replacen("---", "—-", 2)
        .replace("minutes: ", "minutes：")
        .replace("## ", "##\u{a0}");
    let lines = typed.lines().map(|line| {
        if line.starts_with("##") { line.replacen(": ", "：", 1) } else { line.to_owned() }
    });
    let typed = lines.collect::<Vec<_>>().join("\n");
    assert!(typed.contains("##\u{a0}Missing：") && typed.contains("##\u{a0}goal："));
    assert_eq!(find_problems(Kind::Lesson, SCRIPT, ENGLISH, &typed), [""; 0]);
}

#[test]
fn a_view_is_optional_validated_and_the_same_in_all_languages() {
    let with = |text: &str, view| text.replacen("watch:", &format!("view: {view}\nwatch:"), 1);
    assert_eq!(chosen_view(ENGLISH), None);
    for view in [ViewRule::Always(Depth::Paper), ViewRule::Always(Depth::Etcd), ViewRule::PerCard] {
        let [english, chinese] = [ENGLISH, CHINESE].map(|text| with(text, view.as_str()));
        assert_eq!(chosen_view(&english.replace('\n', "\r\n")), Some(view));
        assert_eq!(find_problems(Kind::Lesson, SCRIPT, &english, &chinese), [""; 0]);
    }
    assert_eq!(
        lesson_problems(SCRIPT, &with(ENGLISH, "etcd")),
        ["zh.md:1: view is not set here and etcd in en.md"]
    );
    assert_eq!(
        lesson_problems(SCRIPT, &with(ENGLISH, "full")),
        [r#"en.md:5: view: expected paper, etcd or per-card, found "full""#]
    );
}

#[test]
fn errors_in_the_text_are_reported() {
    for (from, to, expected) in [
        ("minutes: 6", "minutes: six", "minutes"),
        ("watch:", "see:", "the front matter has no `watch`"),
        ("paper: 5, 5.3\n", "", "paper"),
        ("## committed:", "## comitted:", "card comitted is not in the script"),
        (
            "## committed: The entry is committed",
            "### Committed",
            "a card can have only one Notes section",
        ),
        ("### 2\n", "### 4\n", "the correct answer, 2, has no explanation"),
        ("### other\n", "### 9\n", "expected `### other`"),
        (
            "### no: It might not survive if the leader fails",
            "### no",
            "expected a label for the option: `### no: Label`",
        ),
        (
            "### yes: It survives whichever node fails",
            "### maybe: Perhaps",
            "maybe is not an option: expected one of no, yes",
        ),
        ("### Done\n", "", "expected `### Done`"),
        (
            "### Missing: count(running) == 2",
            "### Missing: count(running) == 3",
            "the goal has no condition `count(running) == 3`",
        ),
        ("### Missing: count(running) == 2", "### Missing: count(runing) == 2", "did you mean"),
        ("{count(running)}", "{count(runing)}", "did you mean"),
        ("{count(running)}", "{at(start,count(running))}", "a placeholder cannot refer to a mark"),
        (
            "## goal: Try it",
            "## goal: Try it\n\n### Hint\n\nA.\n\n### Hint\n\nB.",
            "the goal has 4 hints, expected 1 to 3",
        ),
    ] {
        assert!(ENGLISH.contains(from), "{from}");
        let problems = lesson_problems(SCRIPT, &ENGLISH.replacen(from, to, 1));
        assert_reported(&problems, "en.md", expected);
    }
    let other = CHINESE.replacen("minutes: 6", "minutes: 7", 1);
    let problems = find_problems(Kind::Lesson, SCRIPT, ENGLISH, &other);
    assert_reported(&problems, "zh.md", "minutes");
    let none = check(Kind::Lesson, SCRIPT, &[]);
    assert_eq!(none.problems[0].to_string(), "en.md: the file is missing");
}

#[test]
fn errors_in_the_script_are_reported() {
    let mut lines = SCRIPT.lines();
    let goal = lines.find(|line| line.starts_with("goal ")).expect("a lesson has a goal");
    for (from, to, expected) in [
        ("expect leader == 2", "expect leader == 1", "does not hold"),
        ("mark applied", "mark committed", "two cards named committed"),
        (goal, "goal up(1)", "is already met"),
        ("until committed(2) >= 3\n", "until committed(2) >= 2\n", "lesson.raft"),
        ("crash 3\n", "mark late\ncrash 3\n", "only the solution can follow the goal"),
        (goal, "expect up(1)", "has no goal"),
        ("crash 3\n", "link 1->2 delay=20ms\ncrash 3\n", "which no control in the app can do"),
        ("propose 2 y=2", "propse 2 y=2", "propose"),
    ] {
        assert!(SCRIPT.contains(from), "{from}");
        let problems = lesson_problems(&SCRIPT.replacen(from, to, 1), ENGLISH);
        assert_reported(&problems, "lesson.raft", expected);
    }
    let problems = lesson_problems(&SCRIPT.replace("\nask ", "\n# ask "), ENGLISH);
    let expected = "the lesson has no question";
    assert_reported(&problems, "lesson.raft", expected);
}

#[test]
fn solutions_with_forbidden_inputs_are_reported() {
    let script = "cluster nodes=3 seed=7\nrun until leader\nmark start\ngoal up(1) && !leader\nset prevote=true\nisolate 1\nisolate 2\nisolate 3\ncrash 2\nrun 1s\n";
    let problems = find_problems(Kind::Challenge, script, ENGLISH, CHINESE);
    let expected = "the solution uses `set prevote=true`, which the goal does not allow";
    assert_reported(&problems, "challenge.raft", expected);
    let allowed = script.replace("!leader\n", "!leader allow=(settings)\n");
    let problems = find_problems(Kind::Challenge, &allowed, ENGLISH, CHINESE);
    assert!(!problems.concat().contains("does not allow"));
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(sweep::cases(256)))]

    #[test]
    fn any_text_is_parsed_or_rejected(source in "(---\n)?(minutes: [0-9]{0,4}\n)?(---\n)?(.|\n){0,300}") {
        drop(read("en.md", &source));
    }

    #[test]
    fn a_damaged_lesson_is_parsed_or_rejected(at in 0..ENGLISH.len(), length in 0..200usize, inserted in "[-#:`*<&\\[\\]()\n a-z0-9]{0,12}") {
        let (from, to) = (ENGLISH.floor_char_boundary(at), ENGLISH.floor_char_boundary(at + length));
        let text = format!("{}{inserted}{}", &ENGLISH[..from], &ENGLISH[to..]);
        match read("en.md", &text) {
            Ok(text) => prop_assert!(!text.title.is_empty()),
            Err(problems) => prop_assert!(!problems.is_empty()),
        }
    }
}

#[test]
fn the_first_unmet_condition_is_described() {
    let text = read("en.md", ENGLISH).expect("the text should parse");
    let card = text.card(GOAL).expect("the text should have a goal card");
    let solved = run(SCRIPT).expect("the script should run");
    let mut unsolved = run(&without_solution(SCRIPT, &solved)).expect("the script should run");
    let text = unmet_condition_text(&solved.goals[0], card, &unsolved.timeline);
    assert!(text.is_some_and(|text| text.starts_with("3 of 3 nodes are running")));
    let crash = cluster::input::Input::Node(1, cluster::input::NodeInput::Crash);
    unsolved.timeline.push(crash).expect("n1 should be running");
    let text = unmet_condition_text(&solved.goals[0], card, &unsolved.timeline);
    assert!(text.is_some_and(|text| text.contains("committed")));
    assert_eq!(unmet_condition_text(&solved.goals[0], card, &solved.timeline), None);
}

#[test]
fn unsupported_markdown_opens_and_check_names_its_line() {
    let text =
        "# *Quiz*\n## a: Title ##\nPress <Enter> or <Tab>.\n\n~~~\n## b: Code\n~~~\n[x](data:y)";
    let cards = read("en.md", text).expect("the text opens").cards;
    let body: Vec<_> = cards[0].body.iter().map(Block::text).collect();
    assert_eq!(body, ["Press <Enter> or <Tab>.", "## b: Code\n", "[x](data:y)"]);
    let problems = check_english("cluster\nmark a", text);
    assert_eq!(
        problems[..4],
        [
            "en.md:8: a link must be an http or https URL, or a relative URL",
            "en.md:1: a heading is shown as typed: remove its Markdown (warning)",
            "en.md:2: a heading is shown as typed: remove its Markdown (warning)",
            "en.md:3: HTML is shown as text: write `\\<` or use a code span if you mean that \
             (warning)",
        ]
    );
    assert!(!problems[4].contains("HTML"), "{problems:?}");
}
