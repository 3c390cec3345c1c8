//! Formats the analysis of etcd logs as text: the leaders, then the findings by severity.
use etcd_logs::{Finding, Language, Member, Progress, Story, Time};
use std::fmt::Write;

/// Texts around the findings: English, then Chinese.
type Words = [&'static str; 2];

const LEADS: Words = ["leads term", "是领导者，任期"];
const COMMA: Words = [", ", "，"];
const NOW: Words = ["still leads at the end", "直到最后仍是领导者"];
const UNTIL: Words = ["until", "至"];
/// For a leader whose end no line shows.
const FOLLOWED: Words = ["followed until", "有成员跟随至"];
const MISSING: Words = ["Missing logs:", "缺少日志："];
const HARMLESS: Words = ["Harmless:", "无害："];
const LIKE: Words = ["What else it could be:", "还可能是什么："];
const REMEDY: Words = ["What to do:", "怎么办："];
const LINES: Words = ["Lines:", "记录："];

/// Returns the report, or an empty string if the logs contain neither members nor findings.
pub(super) fn format(story: &Story, progress: &Progress, language: Language) -> String {
    let own = |words: Words| words[language as usize];
    if story.members.is_empty() && story.findings.is_empty() {
        return String::new();
    }
    let mut text = story.summary(language).replace("**", "") + "\n";
    let missing: Vec<_> = story.missing_logs().map(Member::label).collect();
    if !story.leaders.is_empty() || !missing.is_empty() {
        text.push('\n');
    }
    for lead in &story.leaders {
        let who = story.members[lead.leader].label();
        let until = match lead.until {
            Some(until) => {
                let words = if lead.ended { UNTIL } else { FOLLOWED };
                format!("{} {}", own(words), time_of_day(until))
            }
            None => own(NOW).to_owned(),
        };
        let (from, leads, term, comma) = (lead.from, own(LEADS), lead.term, own(COMMA));
        let _ = writeln!(text, "{from}  {who} {leads} {term}{comma}{until}");
    }
    if !missing.is_empty() {
        let _ = writeln!(text, "{} {}", own(MISSING), missing.join(", "));
    }
    for finding in &story.findings {
        text.push('\n');
        write_finding(&mut text, story, finding, language);
    }
    if progress.unread > 0 || progress.left_out > 0 {
        let (lines, unread, left_out) = (progress.lines, progress.unread, progress.left_out);
        let _ = match language {
            Language::English => writeln!(
                text,
                "\n{unread} of {lines} lines could not be read, {left_out} were too many to keep."
            ),
            Language::Chinese => writeln!(
                text,
                "\n{lines} 行中有 {unread} 行无法读取，{left_out} 行因过多而未保留。"
            ),
        };
    }
    text
}

/// Appends a finding to `text`: its time span, explanation, advice and log lines.
fn write_finding(text: &mut String, story: &Story, finding: &Finding, language: Language) {
    let own = |words: Words| words[language as usize];
    let explanation = story.say(finding, language);
    let until = finding
        .until
        .filter(|until| *until > finding.from)
        .map_or(String::new(), |until| {
            format!(" {} {}", own(UNTIL), time_of_day(until))
        });
    let _ = writeln!(text, "{}{until}", finding.from);
    let mut line = |start: &str, value: &str| {
        if !value.is_empty() {
            let value = value.replace("**", "");
            let blank = if start.ends_with(':') { " " } else { "" };
            let _ = writeln!(text, "  {start}{blank}{value}");
        }
    };
    if finding.kind.is_harmless() {
        line(own(HARMLESS), &explanation.headline);
        line("", &explanation.why);
    } else {
        line("", &explanation.headline);
        line("", &explanation.why);
        line("", &explanation.sure);
        line(own(LIKE), &explanation.unlike);
        line(own(REMEDY), &explanation.remedy);
    }
    let lines: Vec<_> = finding
        .lines
        .iter()
        .map(|line| story.place(*line))
        .collect();
    line(own(LINES), &lines.join(", "));
}

/// Formats a time without its date.
fn time_of_day(time: Time) -> String {
    let text = time.to_string();
    text.split_once('T')
        .map_or(text.clone(), |(_, time_of_day)| time_of_day.to_owned())
}
