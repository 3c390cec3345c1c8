//! Formats durations and percentages as scripts write them.

/// The denominator of loss and duplication rates, and therefore also their maximum.
pub(crate) const RATE_SCALE: u64 = 1_000;

/// Formats a duration with its unit, such as `20ms` or `3s`.
pub fn millis(ms: u64) -> String {
    match ms {
        0 => "0ms".to_string(),
        _ if ms.is_multiple_of(1_000) => format!("{}s", ms / 1_000),
        _ => format!("{ms}ms"),
    }
}

/// Formats an inclusive range of durations as `20ms..60ms`, or as `20ms` if both ends are equal.
pub fn millis_range((from, to): (u64, u64)) -> String {
    if from == to {
        millis(from)
    } else {
        format!("{}..{}", millis(from), millis(to))
    }
}

/// Formats a rate per 1,000 as a percentage, such as `5%` or `0.5%`.
pub fn percent(per_thousand: u16) -> String {
    match (per_thousand / 10, per_thousand % 10) {
        (whole, 0) => format!("{whole}%"),
        (whole, part) => format!("{whole}.{part}%"),
    }
}
