//! Checks the analysis against logs whose cause is known. `tests/recordings/README.md` describes
//! them.

use crate::support::{directories, false_claims_of_subsets, files, read, recorded, summary};
use etcd_logs::{Analysis, FindingKind, Language};
use std::path::{Path, PathBuf};
use test_support::sweep;

fn log_files(directory: &Path) -> Vec<PathBuf> {
    let mut files = files(directory);
    files.retain(|path| !path.ends_with("expected.json"));
    files
}

/// Returns the summary and the explanation of every finding as plain text.
fn full_report(analysis: &Analysis, language: Language) -> String {
    let mut text = analysis.summary(language) + "\n";
    for finding in &analysis.findings {
        let explanation = analysis.explain(finding, language);
        text += &format!(
            "[{}] {} {} {} {}\n",
            finding.kind.name(),
            explanation.headline,
            explanation.why,
            explanation.sure,
            explanation.remedy
        );
    }
    text.replace("**", "")
}

/// Each case has a name, phrases that the report must contain, and phrases that it must not
/// contain.
const CASES: [(&str, &[&str], &[&str]); 14] = [
    (
        "01-one-way-loss",
        &["cut off from the other members"],
        &["blocked on its disk", "was unresponsive"],
    ),
    ("02-all-stood-still", &[], &["was unresponsive"]),
    ("03-power-cut", &["went down unexpectedly"], &["had a leader throughout"]),
    (
        "04-follower-alone",
        &["dd10baefc4a12959 had no leader for 1", "followed 7aecf97c143e82da"],
        &["The cluster had no leader"],
    ),
    (
        "05-only-the-victims-file",
        &[
            "m2 had no leader for 8.5 s. Its log does not show whether the other members had a leader.",
        ],
        &["The cluster had no leader", "m1 was unresponsive", "m1 was"],
    ),
    (
        "06-certificates-expired",
        &["certificate has expired", "after 2026-12-23T00:43:30Z"],
        &["The cluster had no leader from", "Enable `--pre-vote`"],
    ),
    (
        "07-panic-at-every-start",
        &["unexpected removal of unknown remote peer", "exited this way", "3.5.0"],
        &[],
    ),
    (
        "08-last-words-ignored",
        &["freepages: failed to get all reachable pages"],
        &["nor a fatal error"],
    ),
    (
        "09-the-worst-is-not-the-worst",
        &["had no leader for 8.7 s. Quorum was probably lost: 1 of 3 members"],
        &["The most serious: These logs do not show"],
    ),
    ("10-slow-disk-called-network", &["blocked on its disk"], &["overlay network"]),
    ("11-stopped-members-called-network", &["1 of 3 members was running"], &["overlay network"]),
    ("12-k0s", &["m2 was killed or crashed"], &[]),
    ("13-utf16-of-powershell", &["m3 was blocked on its disk for 2.5 s"], &[]),
    ("14-zip", &["m3 was blocked on its disk for 2.5 s"], &[]),
];

#[test]
fn each_report_has_the_required_and_no_forbidden_phrases() {
    let directory = recorded("reports");
    assert_eq!(directories(&directory).len(), CASES.len());
    let mut failures = String::new();
    for (name, required, forbidden) in CASES {
        let analysis = read(&log_files(&directory.join(name))).analysis();
        let text = full_report(&analysis, Language::English);
        let missing = required.iter().filter(|phrase| !text.contains(**phrase));
        let false_claims = forbidden.iter().filter(|phrase| text.contains(**phrase));
        let problems: Vec<_> = missing
            .map(|phrase| format!("lacks “{phrase}”"))
            .chain(false_claims.map(|phrase| format!("says “{phrase}”")))
            .collect();
        if analysis.members.is_empty() || !problems.is_empty() {
            failures += &format!("== {name}: {problems:?}\n{text}\n");
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Returns the words of the (possibly nested) array under `key` in `expected.json`.
fn json_list(text: &str, key: &str) -> Vec<String> {
    let start = text.find(&format!("\"{key}\"")).expect("the key should exist");
    let mut depth = 0;
    let length = text[start..].find(|character| {
        depth += i32::from(character == '[') - i32::from(character == ']');
        character == ']' && depth == 0
    });
    let list = &text[start..start + length.expect("the array should be closed")];
    let phrases =
        list.split(|character: char| !character.is_ascii_alphanumeric() && character != '-');
    phrases.filter(|word| !word.is_empty()).skip(1).map(str::to_owned).collect()
}

#[test]
fn a_subset_of_the_files_of_either_version_yields_no_false_claim() {
    let recordings = ["etcd-3.4", "etcd-3.5"].map(|version| directories(&recorded(version)));
    assert_eq!(recordings.each_ref().map(Vec::len), [7, 8]);
    let check = |directory: &PathBuf| false_claims_of_subsets(&log_files(directory));
    let failures = String::from_iter(recordings.iter().flat_map(sweep::sample).map(check));
    assert!(failures.is_empty(), "{failures}");
}

#[test]
fn finds_the_expected_leaders_and_causes_of_each_recording() {
    let recordings = directories(&recorded("etcd-3.5"));
    assert_eq!(recordings.len(), 8);
    let mut failures = String::new();
    for directory in recordings {
        let expected = std::fs::read_to_string(directory.join("expected.json"));
        let expected = expected.expect("each recording should have an expected.json");
        let analysis = read(&log_files(&directory)).analysis();
        let mut leaders = Vec::new();
        for leadership in &analysis.leaders {
            let id = analysis.members[leadership.leader].id;
            leaders.extend([leadership.term.to_string(), format!("{id:x}")]);
        }
        let causes: Vec<&str> = analysis.gaps.iter().map(|gap| gap.cause.name()).collect();
        if leaders != json_list(&expected, "leaders") || causes != json_list(&expected, "causes") {
            failures += &format!("== {}\n{}", directory.display(), summary(&analysis));
        }
    }
    assert!(failures.is_empty(), "{failures}");
}

/// Each recovery has a name, its problems, and whether the cluster is still down when the logs end.
const RECOVERIES: [(&str, &[FindingKind], bool); 4] = [
    ("1-forced", &[FindingKind::QuorumLost, FindingKind::LostContact], false),
    ("2-restored", &[FindingKind::Killed, FindingKind::Unknown], false),
    ("3-4-only-member-damaged", &[FindingKind::DamagedLog], true),
    ("5-replaced", &[FindingKind::Removed], false),
];

#[test]
fn finds_the_leaders_and_problems_of_each_recovery() {
    let root = recorded("incidents");
    for (name, problems, is_down) in RECOVERIES {
        let analysis = read(&log_files(&root.join(name))).analysis();
        let expected = std::fs::read_to_string(root.join(name).join("expected.json"));
        let expected = expected.expect("each case should have an expected.json");
        let leaders = analysis
            .leaders
            .iter()
            .flat_map(|it| [it.term.to_string(), format!("{:x}", analysis.members[it.leader].id)]);
        assert_eq!(Vec::from_iter(leaders), json_list(&expected, "leaders"), "{name}");
        let mut kinds = crate::support::kinds(&analysis);
        assert!(!kinds.contains(&FindingKind::ClocksDiffer), "{name}");
        assert!(!kinds.contains(&FindingKind::AllCrashed), "{name}");
        kinds.retain(|kind| !kind.is_harmless());
        assert_eq!(kinds, problems, "{name}");
        assert_eq!(analysis.findings[0].until.is_none(), is_down, "{name}");
        for language in [Language::English, Language::Chinese] {
            for finding in &analysis.findings {
                let advice = analysis.explain(finding, language).remedy;
                for command in ["member remove", "member add", "--force-new-cluster"] {
                    assert!(!advice.contains(command), "{name}: {advice}");
                }
            }
        }
    }
}
