//! The narration of etcd test scripts.

use narration::format::Depth;
use narration::i18n::Locale;
use narration::rich_text::plain;

/// Plays an etcd test script with these commands, and returns every report of every step.
fn reports(commands: &[&str]) -> Vec<String> {
    let source = commands.join("\n----\nok\n\n") + "\n----\nok\n";
    let mut timeline = script::open(&source, &Default::default()).expect("the script parses");
    let mut lines = Vec::new();
    while timeline.step() {
        for report in narration::explain_step(&timeline, Depth::Etcd).reports() {
            lines.push(plain(&report.render_report(Locale::EN)));
        }
    }
    lines
}

#[test]
fn a_step_without_a_report_describes_the_cluster() {
    let lines = reports(&["add-nodes 3 voters=(1,2,3) index=2", "campaign 1", "stabilize"]);
    assert_eq!(lines[0], "There is no leader.");
    let has = |text| lines.iter().any(|line| line.contains(text));
    assert!(has("n1 has 1 of 3 votes and needs 2."), "{lines:#?}");
    assert!(!has("test scripts"), "{lines:#?}");
    assert_eq!(lines[lines.len() - 1], "n1 is the leader in term 1, and its commit index is 3.");
}

#[test]
fn entering_and_leaving_a_joint_configuration_is_reported() {
    let mut lines = reports(&[
        "add-nodes 1 voters=(1) index=2",
        "campaign 1",
        "stabilize",
        "propose-conf-change 1 transition=auto\nv2 v3",
        "add-nodes 2",
        "stabilize",
    ]);
    lines.retain(|line| line.contains("applies the membership change"));
    let expected = [
        "n1 applies the membership change in entry 4. Its configuration is now joint: a quorum \
         needs 2 of the new voters (n1, n2, n3) and 1 of the old voters (n1).",
        "n1 applies the membership change in entry 5. Voters in its new configuration: n1, n2, n3.",
    ];
    for (line, expected) in lines[..2].iter().zip(expected) {
        assert!(line.starts_with(expected), "{lines:#?}");
    }
    // The other nodes get the joint configuration from a snapshot.
    assert!(lines[1..].iter().all(|line| line.contains("entry 5")));
}
