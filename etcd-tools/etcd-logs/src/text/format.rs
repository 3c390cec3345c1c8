//! Formats the values that are inserted into templates.
use crate::analysis::Member;
use crate::finding::Value;
use bilingual::{Args, Language};
use catalogues::logs::report as templates;

/// Formats a duration, given in microseconds, with a unit that suits its size.
pub fn duration(micros: i64, language: Language) -> String {
    let seconds = micros as f64 / 1e6;
    let (template, amount) = match seconds {
        ..1.0 => (templates::MILLISECONDS, format!("{:.0}", seconds * 1e3)),
        1.0..90.0 => (templates::SECONDS, format!("{seconds:.1}")),
        90.0..5400.0 => (templates::MINUTES, format!("{:.0}", seconds / 60.0)),
        _ => (templates::HOURS, format!("{:.1}", seconds / 3600.0)),
    };
    template.format(language, &Args::new().text("amount", amount))
}

/// Formats one of a finding's values. Member indexes refer to `members`.
pub(super) fn format_value(value: &Value, members: &[Member], language: Language) -> String {
    let label = |member: &usize| members[*member].label();
    match value {
        Value::Member(member) => label(member),
        Value::Members(members) => {
            let labels: Vec<_> = members.iter().map(label).collect();
            labels.join(language.list_separator())
        }
        Value::Duration(micros) => duration(*micros, language),
        Value::Lasting(Some(micros)) => {
            let args = Args::new().text("duration", duration(*micros, language));
            templates::FOR_DURATION.format(language, &args)
        }
        Value::Lasting(None) => templates::UNTIL_LAST_LINE.format(language, &Args::new()),
        Value::Count(count) => count.to_string(),
        Value::Bytes(bytes) => format_bytes(*bytes),
        Value::Id(id) => format!("{id:x}"),
        Value::Text(text) => text.clone(),
    }
}

fn format_bytes(bytes: u64) -> String {
    match bytes {
        0..1_000_000 => format!("{} kB", bytes.div_ceil(1_000)),
        1_000_000..1_000_000_000 => format!("{:.1} MB", bytes as f64 / 1e6),
        _ => format!("{:.1} GB", bytes as f64 / 1e9),
    }
}
