//! The story of each rule: a built-in scenario in which the rule is off, and that ends with the
//! harm.

use cluster::rule::Rule;
use script::library::STORIES;

const ID_PREFIX: &str = "without-";
const LAST_MARK: &str = "mark harm\n";

const LESSONS: [(&str, &str); 14] = [
    ("own-term-commit", "08-only-the-own-term"),
    ("log-matching-check", "07-when-logs-disagree"),
    ("up-to-date-vote", "27-who-may-win"),
    ("one-vote-per-term", "02-an-election"),
    ("quorum-size", "26-how-many-may-fail"),
    ("joint-quorum", "22-changing-the-members"),
    ("read-quorum-round", "19-reading-the-newest-value"),
    ("read-after-own-commit", "19-reading-the-newest-value"),
    ("heartbeat-commit-limit", "10-how-far-may-a-follower-commit"),
    ("truncate-only-on-conflict", "09-late-doubled-out-of-order"),
    ("persist-before-send", "05-the-ready-loop"),
    ("persist-vote", "12-restart-from-the-wal"),
    ("persist-before-campaign", "05-the-ready-loop"),
    ("one-unapplied-change", "22-changing-the-members"),
];

/// Returns the ID of a rule's story.
pub(crate) fn id(rule: Rule) -> String {
    format!("{ID_PREFIX}{rule}")
}

/// Returns the rule that a scenario is the story of.
pub(crate) fn rule(id: &str) -> Option<Rule> {
    let name = id.strip_prefix(ID_PREFIX)?;
    Rule::ALL.into_iter().find(|rule| rule.name() == name)
}

/// Returns the ID of the lesson that teaches a rule.
pub(crate) fn lesson(rule: Rule) -> Option<&'static str> {
    LESSONS.into_iter().find(|(name, _)| *name == rule.name()).map(|(_, lesson)| lesson)
}

/// Returns the story that follows a rule's in Learn.
pub(crate) fn next(rule: Rule) -> Option<&'static str> {
    let own = id(rule);
    STORIES.iter().skip_while(|it| **it != own).nth(1).copied()
}

/// Returns the commands of a story with its rule on. The captions and the expectations are left
/// out, because they describe the harm. The comment after the story's last mark becomes that mark's
/// caption.
pub(crate) fn with_rule_on(story: &str, rule: Rule) -> Option<String> {
    let (body, outcome) = story.split_once(LAST_MARK)?;
    let is_command = |line: &&str| !line.starts_with('#') && !line.starts_with("expect ");
    let commands = Vec::from_iter(body.lines().filter(is_command)).join("\n");
    let commands = commands.replace(&format!(" rules-off={rule}"), "");
    Some(format!("{commands}\n{outcome}mark safe\n"))
}
