//! Cases and recordings beside the project, each with what really happened.
mod support;

use etcd_logs::{Language, Story};
use std::io::Write as _;
use std::path::{Path, PathBuf};
use support::{files, folders, read, refuted, summary};

/// The folder beside the project, unless it is missing.
fn shared(name: &str) -> Option<PathBuf> {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR"))
        .join("../../shared")
        .join(name);
    if !folder.is_dir() {
        let _ = writeln!(
            std::io::stderr(),
            "left out: no shared {name} beside the project"
        );
        return None;
    }
    Some(folder)
}

fn logs(folder: &Path) -> Vec<PathBuf> {
    let mut files = files(folder);
    files.retain(|path| !path.ends_with("README.txt") && !path.ends_with("expected.json"));
    files
}

/// All that is said about a problem, in a language.
fn told(story: &Story, language: Language) -> String {
    let mut text = story.summary(language) + "\n";
    for finding in &story.findings {
        let said = story.say(finding, language);
        text += &format!(
            "[{}] {} {} {} {}\n",
            finding.kind.name(),
            said.headline,
            said.why,
            said.sure,
            said.remedy
        );
    }
    text.replace("**", "")
}

/// What is said about each case: words that have to be there, and words that would be false.
const CASES: [(&str, &[&str], &[&str]); 14] = [
    (
        "01-one-way-loss",
        &["cut off from the others"],
        &["disk for", "did nothing"],
    ),
    ("02-all-stood-still", &[], &["did nothing"]),
    (
        "03-power-cut",
        &["without being asked"],
        &["There was always"],
    ),
    (
        "04-follower-alone",
        &[
            "dd10baefc4a12959 had no leader for 1",
            "7aecf97c143e82da led",
        ],
        &["Nobody led"],
    ),
    (
        "05-only-the-victims-file",
        &["m2 lost contact for 13.8 s; its file cannot tell whether the others had a leader."],
        &["Nobody led", "m1 did nothing", "m1 was"],
    ),
    (
        "06-certificates-expired",
        &["certificate has expired", "after 2026-12-23T00:43:30Z"],
        &["Nobody has led", "Turn on `--pre-vote`"],
    ),
    (
        "07-panic-at-every-start",
        &[
            "unexpected removal of unknown remote peer",
            "again and again",
            "3.5.0",
        ],
        &[],
    ),
    (
        "08-last-words-ignored",
        &["freepages: failed to get all reachable pages"],
        &["without a word"],
    ),
    (
        "09-the-worst-is-not-the-worst",
        &["Nobody led for 8.7 s. 1 of 3 members ran"],
        &["The worst: Nobody led"],
    ),
    (
        "10-slow-disk-called-network",
        &["waited for its disk"],
        &["network cards"],
    ),
    (
        "11-stopped-members-called-network",
        &["1 of 3 members ran"],
        &["network cards"],
    ),
    ("12-k0s", &["m"], &[]),
    ("13-utf16-of-powershell", &["m"], &[]),
    ("14-zip", &["m"], &[]),
];

#[test]
fn says_of_each_case_what_really_happened() {
    let Some(folder) = shared("cases/logs") else {
        return;
    };
    let mut wrong = String::new();
    for (name, right, false_words) in CASES {
        let story = read(&logs(&folder.join(name))).story();
        let text = told(&story, Language::English);
        let lacks = right.iter().filter(|words| !text.contains(**words));
        let lies = false_words.iter().filter(|words| text.contains(**words));
        let faults: Vec<_> = lacks
            .map(|words| format!("lacks “{words}”"))
            .chain(lies.map(|words| format!("says “{words}”")))
            .collect();
        if story.members.is_empty() || !faults.is_empty() {
            wrong += &format!("== {name}: {faults:?}\n{text}\n");
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}

/// The value of a key in `expected.json`: a list in brackets.
fn list(text: &str, key: &str) -> Vec<String> {
    let start = text.find(&format!("\"{key}\"")).expect("the key is there");
    let mut depth = 0;
    let length = text[start..].find(|letter| {
        depth += i32::from(letter == '[') - i32::from(letter == ']');
        letter == ']' && depth == 0
    });
    let list = &text[start..start + length.expect("the list ends")];
    let words = list.split(|letter: char| !letter.is_ascii_alphanumeric() && letter != '-');
    words
        .filter(|word| !word.is_empty())
        .skip(1)
        .map(str::to_owned)
        .collect()
}

/// The leader of each term and all causes; and no file alone claims what the others refute.
#[test]
fn tells_the_truth_about_each_recording() {
    let Some(folder) = shared("etcd-logs") else {
        return;
    };
    let mut wrong = String::new();
    for folder in folders(&folder) {
        let logs = logs(&folder);
        let mut extensions = logs.iter().filter_map(|path| path.extension());
        if !extensions.any(|extension| extension == "log") {
            continue;
        }
        wrong += &refuted(&logs);
        let Ok(expected) = std::fs::read_to_string(folder.join("expected.json")) else {
            continue;
        };
        let story = read(&logs).story();
        let mut leaders = Vec::new();
        for lead in &story.leaders {
            let id = story.members[lead.leader].id;
            leaders.extend([lead.term.to_string(), format!("{id:x}")]);
        }
        let causes: Vec<&str> = story.gaps.iter().map(|gap| gap.cause.name()).collect();
        if leaders != list(&expected, "leaders") || causes != list(&expected, "causes") {
            wrong += &format!("== {}\n{}", folder.display(), summary(&story));
        }
    }
    assert!(wrong.is_empty(), "{wrong}");
}
