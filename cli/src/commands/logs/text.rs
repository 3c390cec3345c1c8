//! Formats the analysis of etcd logs as text: the leaders, then the findings by severity.
use bilingual::{Args, Language, Localized};
use catalogues::logs::command as templates;
use etcd_logs::{Analysis, Certainty, Finding, Leadership, Member, Note, ReadProgress, Time};

/// Returns the report, or an empty string if the logs contain nothing to report.
pub(crate) fn format(
    analysis: &Analysis,
    notes: &[Note],
    progress: &ReadProgress,
    language: Language,
) -> String {
    let notes = notes.iter().map(|note| note.describe(language) + "\n");
    if analysis.members.is_empty() && analysis.findings.is_empty() {
        return notes.collect();
    }
    let mut paragraphs = vec![without_bold(&analysis.summary(language))];
    let leaders = analysis.leaders.iter();
    let mut overview: Vec<_> =
        leaders.map(|leadership| format_leadership(analysis, leadership, language)).collect();
    let missing: Vec<_> = analysis.missing_logs().map(Member::label).collect();
    if !missing.is_empty() {
        let args = Args::new().text("members", missing.join(", "));
        overview.push(templates::MISSING_LOGS.format(language, &args));
    }
    if !overview.is_empty() {
        paragraphs.push(overview.join("\n"));
    }
    for finding in &analysis.findings {
        paragraphs.push(format_finding(analysis, finding, language));
    }
    paragraphs.extend(notes.map(|note| note.trim_end().to_owned()));
    for (template, count) in [
        (templates::UNPARSED_LINES, progress.unread),
        (templates::SKIPPED_LINES, progress.left_out),
    ] {
        if count > 0 {
            let args = Args::new().count("lines", progress.lines).count("count", count);
            paragraphs.push(template.format(language, &args));
        }
    }
    paragraphs.retain(|paragraph| !paragraph.is_empty());
    paragraphs.join("\n\n") + "\n"
}

/// Formats one line that names a leader, its term, and when the leadership started and ended.
fn format_leadership(analysis: &Analysis, leadership: &Leadership, language: Language) -> String {
    let args = Args::new()
        .text("from", format_start(analysis, leadership.from))
        .text("leader", analysis.members[leadership.leader].label())
        .text("term", leadership.term);
    let Some(until) = leadership.until else {
        return templates::CURRENT_LEADER.format(language, &args);
    };
    if !analysis.has_timestamps() {
        return templates::FORMER_LEADER.format(language, &args);
    }
    let template =
        if leadership.ended { templates::FORMER_LEADER } else { templates::LAST_FOLLOWED_LEADER };
    template.format(language, &args.text("until", time_of_day(until)))
}

/// Formats a finding: its time span, then its explanation, advice and log lines, indented.
fn format_finding(analysis: &Analysis, finding: &Finding, language: Language) -> String {
    let mut span = Args::new().text("from", finding.from);
    if let Some(until) = finding.until.filter(|until| *until > finding.from) {
        span = span.text("until", time_of_day(until));
    }
    let mut lines = Vec::new();
    if analysis.has_timestamps() {
        lines.push(templates::TIME_SPAN.format(language, &span));
    }
    let mut add_line = |template: Localized, text: &str| {
        if !text.is_empty() {
            let args = Args::new().text("text", without_bold(text));
            lines.push(format!("  {}", template.format(language, &args)));
        }
    };
    let explanation = analysis.explain(finding, language);
    if finding.kind.is_harmless() {
        add_line(templates::HARMLESS, &explanation.headline);
        add_line(templates::UNLABELLED, &explanation.why);
    } else {
        for text in [&explanation.headline, &explanation.why, &explanation.sure] {
            add_line(templates::UNLABELLED, text);
        }
        let heading = match finding.sure {
            Certainty::Proved => templates::OPEN_QUESTIONS,
            Certainty::Likely => templates::ALTERNATIVES,
        };
        add_line(heading, &explanation.unlike);
        add_line(templates::ADVICE, &explanation.remedy);
    }
    let locations = finding.lines.iter().map(|line| analysis.format_location(*line));
    add_line(templates::LINES, &locations.collect::<Vec<_>>().join(", "));
    lines.join("\n")
}

/// Removes the Markdown markers for bold text.
fn without_bold(text: &str) -> String {
    text.replace("**", "")
}

/// Formats the start of a period, or a dash if the logs have no timestamps.
fn format_start(analysis: &Analysis, time: Time) -> String {
    if analysis.has_timestamps() { time.to_string() } else { "-".to_owned() }
}

/// Formats a time without its date.
fn time_of_day(time: Time) -> String {
    let text = time.to_string();
    text.split_once('T').map_or(text.clone(), |(_, time)| time.to_owned())
}
