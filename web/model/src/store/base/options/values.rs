//! Reads the value of one option, and words the notice for an invalid value.
use super::NAMES;
use crate::i18n::{Key, Locale, keys};
use crate::store::base::notice::{Args, MAX_EXCERPT_CHARS, NoticeKind, NoticeText};
use crate::store::base::scenarios::NODE_COUNTS;
use crate::store::base::speed::Speed;
use crate::store::base::{catalogue, notice};
use crate::typed::shorten;
use activity::lecture::LectureLink;
use activity::{PracticeLinkError, path, url};
use course::link::Link;
use diagram::request::layers::{Layer, Layers};
use diagram::request::look::Diagram;
use predict::{Kind, Kinds};
use script::library::DEFAULT_NODES;
use std::ops::RangeInclusive;

pub(super) fn parse_nodes(value: &str) -> Result<u64, NoticeText> {
    let nodes = value.parse().ok().filter(|nodes| NODE_COUNTS.contains(nodes));
    nodes.ok_or_else(|| {
        let args = notice_args("nodes", value, &DEFAULT_NODES.to_string());
        option_error(keys::OPTION_NODES, args)
    })
}

/// An empty value chooses nothing.
pub(super) fn parse_diagram(value: &str) -> Result<Option<Diagram>, NoticeText> {
    let diagram = Diagram::from_name(&value.to_ascii_lowercase());
    if diagram.is_none() && !value.is_empty() {
        let known = Diagram::ALL.map(Diagram::as_str).join(", ");
        return Err(invalid_choice("diagram", value, Diagram::default().as_str(), &known));
    }
    Ok(diagram)
}

/// Parses a list of nodes, such as `1,3` or `n1 n3`. An empty value chooses nothing.
pub(super) fn parse_focus(value: &str) -> Result<Option<Vec<u64>>, NoticeText> {
    let mut nodes = Vec::new();
    for word in crate::typed::normalize(value).split([',', ' ']).filter(|word| !word.is_empty()) {
        let invalid = || option_error(keys::OPTION_FOCUS, notice_args("focus-nodes", value, ""));
        let node = crate::typed::parse(word.trim_start_matches(['n', 'N'])).ok_or_else(invalid)?;
        if !nodes.contains(&node) {
            nodes.push(node);
        }
    }
    Ok((!nodes.is_empty()).then_some(nodes))
}

/// Parses a list of layers, such as `applied,ready` or a script's `(applied, ready)`.
pub(super) fn parse_layers(value: &str) -> Result<Layers, NoticeText> {
    let text = crate::typed::normalize(value).to_ascii_lowercase();
    let layer = |word: &str| {
        Layer::from_word(word).filter(|it| Layers::SWITCHABLE.has(*it)).ok_or_else(|| {
            let mut args = notice_args("hide", word, "");
            args.push(("known", Layers::SWITCHABLE.words().replace(',', ", ")));
            option_error(keys::OPTION_HIDE, args)
        })
    };
    text.split([',', ' ', '(', ')']).filter(|word| !word.is_empty()).map(layer).collect()
}

/// Parses the steps of a figure, such as `40..55`. A figure without a value has none.
pub(super) fn parse_steps(value: &str) -> Result<Option<RangeInclusive<usize>>, NoticeText> {
    if ["", "true"].contains(&value) {
        return Ok(None);
    }
    let text = crate::typed::normalize(value);
    let ends = text.split_once("..").or_else(|| text.split_once(['-', '–', '…']));
    let ends =
        ends.and_then(|(first, last)| crate::typed::parse(first).zip(crate::typed::parse(last)));
    let steps = ends.map(|(first, last)| first..=last).filter(|steps| !steps.is_empty());
    steps
        .map(Some)
        .ok_or_else(|| option_error(keys::FIGURE_INVALID, notice_args("figure", value, "")))
}

/// Combines the `path` and `link` options into a path. Every step of a plain path must name a
/// lesson or a URL. A user's lecture opens even with unknown steps, which become placeholders.
pub(super) fn parse_path(
    path: Option<&str>,
    link: Option<&str>,
) -> Result<Option<LectureLink>, NoticeText> {
    let fragment = link.filter(|link| LectureLink::is_fragment(link)).unwrap_or_default();
    let Some(path) = path else {
        let damaged = NoticeText::new(NoticeKind::InvalidLink, keys::LECTURE_NO_PATH, Vec::new());
        return if fragment.is_empty() { Ok(None) } else { Err(damaged) };
    };
    let link = LectureLink { path: path.to_owned(), fragment: fragment.to_owned() };
    match catalogue::path_steps(path) {
        Err(part) if !link.is_composed() => {
            let names = path::names().chain(path::lectures().map(|it| it.name));
            let known = Vec::from_iter(names).join(", ");
            let args = vec![("value", notice::excerpt(&part)), ("known", known)];
            Err(option_error(keys::OPTION_PATH, args))
        }
        _ => Ok(Some(link)),
    }
}

/// Parses a boolean or a list of kinds.
pub(super) fn parse_predict(value: &str) -> Result<Option<Kinds>, NoticeText> {
    if let Ok(is_on) = parse_bool("predict", value) {
        return Ok(is_on.then_some(Kinds::ALL));
    }
    let kinds = value.parse().map_err(|word: String| invalid_kind(&word))?;
    Ok(Some(kinds))
}

fn invalid_kind(word: &str) -> NoticeText {
    let known = Kind::ALL.map(Kind::name).join(", ");
    invalid_choice("predict", word, "off", &known)
}

pub(super) fn parse_link(value: &str) -> Result<Link, NoticeText> {
    Link::parse(value).map_err(|error| {
        let args = vec![("why", error.to_string())];
        NoticeText::new(NoticeKind::InvalidLink, keys::NOTICE_LINK, args)
    })
}

pub(super) fn parse_bool(name: &str, value: &str) -> Result<bool, NoticeText> {
    url::switch(name, value).ok_or_else(|| invalid_choice(name, value, "off", "on, off"))
}

pub(super) fn practice_notice(error: PracticeLinkError) -> NoticeText {
    let (key, value) = match error {
        PracticeLinkError::Seed(value) => (keys::OPTION_PRACTICE, value),
        PracticeLinkError::Version(value) => (keys::OPTION_PRACTICE_VERSION, value),
        PracticeLinkError::Attempt(value) => (keys::OPTION_ATTEMPT, value),
        PracticeLinkError::Kind(value) => return invalid_kind(&value),
        PracticeLinkError::Answer(value) => (keys::OPTION_ANSWERS, value),
        PracticeLinkError::AnswerCount { questions, .. } => {
            (keys::OPTION_ANSWER_COUNT, questions.to_string())
        }
    };
    option_error(key, vec![("value", notice::excerpt(&value))])
}

/// Returns a notice if `name` resembles a known option. Other unknown names are ignored, because
/// LMSs and search engines add their own URL parameters.
pub(super) fn misspelling_notice(name: &str) -> Option<NoticeText> {
    let has_similar_length = |known: &&str| known.len().abs_diff(name.len()) <= 1;
    let meant = script::closest_match(name, NAMES.into_iter().filter(has_similar_length))?;
    Some(option_error(keys::OPTION_UNKNOWN, vec![("name", name.to_owned()), ("meant", meant)]))
}

/// Parses a decimal such as `0.5` or `.5`. It avoids `str::parse`, which would add 15 kB with
/// gzip to the WebAssembly module.
fn parse_number(value: &str) -> Option<f64> {
    match value.strip_prefix('.') {
        Some(decimals) => serde_json::from_str(&format!("0.{decimals}")).ok(),
        None => serde_json::from_str(value).ok(),
    }
}

/// Parses a number or a fraction such as `1/16`. The `×` that the app shows after a speed is
/// optional.
pub(super) fn parse_fraction(value: &str) -> Option<f64> {
    let value = value.trim_end_matches(['×', 'x']);
    let (numerator, denominator) = value.split_once('/').unwrap_or((value, "1"));
    Some(parse_number(numerator)? / parse_number(denominator)?)
}

/// Returns the exponent of the power of two nearest to `speed`, or `None` if that power is outside
/// 1/64 to 8.
pub(super) fn speed_exponent(speed: f64) -> Option<i8> {
    let exponent = speed.log2().round();
    let bounds = f64::from(Speed::SLOWEST)..=f64::from(Speed::FASTEST);
    (speed > 0.0 && bounds.contains(&exponent)).then_some(exponent as i8)
}

pub(super) fn option_error(key: Key, args: Args) -> NoticeText {
    NoticeText::new(NoticeKind::InvalidOption, key, args)
}

/// Returns the arguments of a notice which says that `value` is invalid for the option `name` and
/// that `fallback` applies instead.
pub(super) fn notice_args(name: &str, value: &str, fallback: &str) -> Args {
    vec![
        ("name", name.to_owned()),
        ("value", shorten(value, MAX_EXCERPT_CHARS)),
        ("used", fallback.to_owned()),
    ]
}

/// Returns the supported language tags, separated by commas.
pub(super) fn locale_tags() -> String {
    let tags: Vec<&str> = Locale::all().map(Locale::tag).collect();
    tags.join(", ")
}

/// Returns the notice which says that `value` is not one of the `known` choices and that `fallback`
/// applies instead.
pub(super) fn invalid_choice(name: &str, value: &str, fallback: &str, known: &str) -> NoticeText {
    let mut args = notice_args(name, value, fallback);
    args.push(("known", known.to_owned()));
    option_error(keys::OPTION_CHOICE, args)
}
