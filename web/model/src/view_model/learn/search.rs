//! The library's search over the titles and text of lessons, challenges and scenarios.
use crate::action::{Action, Run, Study, Table};
use crate::i18n::{self, args, keys};
use crate::store::base::catalogue;
use crate::view_model::Scene;
use causes::tables;
use sorting::SortWithKey;

/// Maximum number of results that are listed.
const MAX_RESULTS: usize = 40;
/// The approximate number of characters of an excerpt before the first match.
const EXCERPT_LEAD: usize = 40;
/// The approximate number of characters of an excerpt.
const EXCERPT_CHARS: usize = 140;

/// The results for a query.
#[derive(Clone, Debug, PartialEq)]
pub struct FoundVm {
    /// A text that gives the number of results, or says that the searched texts are still loading.
    pub status: String,
    pub results: Vec<ResultVm>,
}

/// A card or a scenario that contains every word of the query.
#[derive(Clone, Debug, PartialEq)]
pub struct ResultVm {
    pub title: String,
    /// The lesson that the card belongs to, or the kind of result.
    pub place: String,
    pub excerpt: String,
    pub action: Action,
}

/// Returns the results, sorted so that titles with more words of the query come first. Returns
/// `None` for a blank query.
pub(super) fn search(scene: Scene, query: &str) -> Option<FoundVm> {
    let declared = causes::search::function_name(query);
    let query = declared.as_deref().and_then(|name| name.split('.').next_back()).unwrap_or(query);
    // Only ASCII is lowercased, so that an offset in the lowercased text is valid in the original.
    let query = query.to_ascii_lowercase();
    let words = Vec::from_iter(query.split_whitespace().map(|it| scene.locale.synonyms(it)));
    let first = words.first()?;
    let Some(texts) = tables::texts(Table::Library, scene.locale) else {
        return Some(FoundVm { status: scene.text(keys::LIBRARY_SEARCHING), results: Vec::new() });
    };
    let count_in = |text: &str| {
        let text = text.to_ascii_lowercase();
        words.iter().filter(|forms| forms.iter().any(|it| text.contains(it))).count()
    };
    let mut found = Vec::new();
    for (key, text) in texts {
        let Some((mut result, heading)) = candidate(scene, key, text) else {
            continue;
        };
        if count_in(&format!("{heading} {}", result.excerpt)) == words.len() {
            let text = result.excerpt.to_ascii_lowercase();
            let word = first.iter().find(|it| text.contains(*it)).unwrap_or(&first[0]);
            result.excerpt = excerpt(&result.excerpt, word);
            // A lesson that starts with the query is about it, whatever its title is.
            let is_topic = is_first_card(key) && words.len() > 1 && text.contains(query.trim());
            found.push((if is_topic { 0 } else { words.len() - count_in(&heading) }, result));
        }
    }
    found.sort_with_key(|(missing_in_heading, _)| *missing_in_heading);
    let key = match found.len() {
        0 => keys::LIBRARY_NOT_FOUND,
        1..=MAX_RESULTS => keys::LIBRARY_FOUND,
        _ => keys::LIBRARY_FOUND_MANY,
    };
    Some(FoundVm {
        status: scene.fill(key, args![count = found.len(), shown = MAX_RESULTS]),
        results: Vec::from_iter(found.into_iter().take(MAX_RESULTS).map(|(_, it)| it)),
    })
}

/// Converts an item of `Table::Library` to a result whose excerpt is still the whole text. Also
/// returns the heading to search, which includes the lesson's title only for its first card.
fn candidate(scene: Scene, key: &str, text: &str) -> Option<(ResultVm, String)> {
    let (title, text) = text.split_once('\n')?;
    if super::is_listed(key) {
        let title = i18n::scenario_title(scene.locale, key);
        let result = ResultVm {
            title: title.clone(),
            place: scene.text(keys::LIBRARY_SCENARIO),
            excerpt: format!("{} {text}", i18n::scenario_hint(scene.locale, key)),
            action: Run::OpenScenario(key.to_owned()).into(),
        };
        return Some((result, title));
    }
    let [id, _, card] = Vec::from_iter(key.split(' ')).try_into().ok()?;
    let lesson = catalogue::title(id, scene.locale)?;
    let heading = if is_first_card(key) { format!("{lesson} {title}") } else { title.to_owned() };
    let result = ResultVm {
        title: title.to_owned(),
        place: lesson.to_owned(),
        excerpt: text.to_owned(),
        action: Action::Study(Study::OpenCard { lesson: id.to_owned(), card: card.to_owned() }),
    };
    Some((result, heading))
}

/// The key of a card has its lesson, its place in that lesson, and its name.
fn is_first_card(key: &str) -> bool {
    key.split(' ').nth(1).is_some_and(|place| place.parse() == Ok(0))
}

/// Returns the part of `text` around the first `word`, or else its beginning.
fn excerpt(text: &str, word: &str) -> String {
    let at = text.to_ascii_lowercase().find(word).unwrap_or(0);
    // Chinese has no spaces, so it can be cut after any character.
    let is_cut = |(at, it): (usize, char)| (it == ' ' || !it.is_ascii()).then_some(at);
    let mut earlier = text[..at].char_indices().rev().skip(EXCERPT_LEAD);
    let start = earlier.find_map(is_cut).unwrap_or(0);
    let rest = text[start..].trim_start();
    let mut later = rest.char_indices().skip(EXCERPT_CHARS);
    let end = later.find_map(is_cut).unwrap_or(rest.len());
    let ellipsis = |is_cut: bool| if is_cut { "…" } else { "" };
    [ellipsis(start > 0), &rest[..end], ellipsis(end < rest.len())].concat()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::store::Store;
    use crate::store::effect::Effect;
    use crate::store::fixture::lesson_files;

    fn results(locale: &str, query: &str) -> Vec<ResultVm> {
        let store = Store::with_options(&[("locale", locale)]);
        search(store.scene(), query).unwrap().results
    }

    #[test]
    fn a_result_opens_its_card() {
        let found = results("en", "CONSISTENCY  check prevLogTerm accept entry 3");
        assert_eq!(found[0].place, "When logs disagree");
        let mut store = Store::fresh();
        let [Effect::FetchLesson(location)] = &store.reduce(found[0].action.clone())[..] else {
            panic!("no lesson is fetched");
        };
        store.reduce(Study::Start(Box::new(lesson_files(location.id))));
        assert_eq!(store.study.lesson.unwrap().anchor().name, "takes");
    }

    #[test]
    fn titles_come_first_and_every_kind_is_searched_in_both_languages() {
        for (locale, query) in [("en", "figure 8"), ("zh", "图 8")] {
            let found = results(locale, query);
            let is_challenge = |it: &ResultVm| format!("{:?}", it.action).contains("09-build");
            let scenario = Run::OpenScenario("figure-8".to_owned()).into();
            assert!(
                format!("{:?}", found[0].action).contains("lesson: \"08-only-the-own-term"),
                "{found:#?}"
            );
            assert!(found.iter().any(is_challenge), "{found:#?}");
            assert!(found.iter().take(8).any(|it| it.action == scenario), "{found:#?}");
        }
    }

    #[test]
    fn the_names_from_the_mit_lab_find_the_lesson_on_the_backoff() {
        for (locale, name) in [("en", "XTerm"), ("en", "XIndex"), ("zh", "XLen")] {
            let found = results(locale, name);
            let is_lesson = |it: &ResultVm| format!("{:?}", it.action).contains("07-when-logs");
            assert!(found.iter().any(is_lesson), "{found:#?}");
        }
    }

    #[test]
    fn a_go_signature_finds_what_the_name_of_its_function_finds() {
        let found = results("en", "func (pr *Progress) MaybeDecrTo(rejected uint64) bool");
        assert!(!found.is_empty() && found == results("en", "MaybeDecrTo"));
    }

    #[test]
    fn names_from_etcds_server_find_the_cards_that_mention_them() {
        let cases = [("etcdserver", "25-inside"), ("applyc", "25-inside"), ("serializable", "19-")];
        for (name, lesson) in cases {
            for locale in ["en", "zh"] {
                let is_lesson = |it: &ResultVm| format!("{:?}", it.action).contains(lesson);
                assert!(results(locale, name).iter().any(is_lesson), "{locale} {name}");
            }
        }
    }

    #[test]
    fn explanations_are_searched_except_in_exams_and_speaker_notes_are_not() {
        let card = |id: &str| {
            let text = course::lesson::read("en.md", &lesson_files(id).texts[0].1).unwrap();
            text.cards.into_iter().find(|it| !it.answers.is_empty()).unwrap()
        };
        let is_found = |block: &course::lesson::Block| !results("en", &block.text()).is_empty();
        let lesson = card("07-when-logs-disagree");
        assert!(is_found(&lesson.answers[0].text[0]) && !is_found(&lesson.notes[0]));
        assert!(!is_found(&card("exam-heart").answers[0].text[0]));
    }

    #[test]
    fn no_result_has_a_placeholder() {
        for locale in ["en", "zh"] {
            assert_eq!(results(locale, "{"), []);
        }
    }

    #[test]
    fn an_excerpt_is_cut_between_characters_around_the_match() {
        let text = "日".repeat(200) + "Raft" + &"志".repeat(200);
        let shown = excerpt(&text, "raft");
        assert!(shown.starts_with("…日") && shown.contains("Raft") && shown.ends_with("志…"));
        assert_eq!(search(Store::fresh().scene(), " \t"), None);
    }
}
