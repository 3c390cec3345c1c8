//! Assets that are fetched on demand: translations, scenario scripts, and the inspector's texts.
use crate::action::{Action, Code, Run, Table, View};
use crate::i18n::Locale;
use crate::store::Store;
use crate::store::base::lines::Lines;
use crate::store::base::options::{Options, example_options};
use crate::store::base::scenarios;
use crate::store::base::scenarios::{TRANSITIONS_SCENARIO, is_built_in_scenario};
use crate::store::screen::state::ScreenState;
use crate::store::storage::saved_run::SavedText;
use causes::examples::{self, ExampleRun};
use causes::tables;

/// Returns the path of an asset that the action needs and that has not been fetched yet.
pub fn missing_file(action: &Action, store: &Store) -> Option<String> {
    match action {
        Action::View(View::Locale(locale)) => unfetched_locale_file(*locale),
        Action::SetOptions { options, .. } => for_options(options, None).pop(),
        Action::View(View::LoadTexts(table)) => unfetched_table_file(*table, store.locale()),
        Action::Run(Run::LoadScenario(id) | Run::OpenScenario(id)) => unfetched_script_file(id),
        Action::Run(Run::WatchTransitions) => unfetched_script_file(TRANSITIONS_SCENARIO),
        Action::Code(Code::OpenExample(query)) => for_options(&example_options(query), None).pop(),
        Action::Code(Code::OpenBranch { function, index }) => {
            match examples::of_branch(function, *index)?.run {
                ExampleRun::Scenario(id) => unfetched_script_file(id),
                ExampleRun::Script(_) => None,
            }
        }
        Action::Run(Run::Reopen(name)) => {
            let run = store.saved_runs.iter().find(|run| run.name == *name)?;
            unfetched_source(*SavedText::parse(&run.text)?)
        }
        _ => None,
    }
}

/// Returns the paths of the unfetched assets that the options need. `preferred` is the language to
/// use if the options set none.
pub fn for_options(options: &Options, preferred: Option<Locale>) -> Vec<String> {
    let texts = options.locale.or(preferred).and_then(unfetched_locale_file);
    let script = options.scenario.as_deref().and_then(unfetched_script_file);
    let lines = options.link.as_ref().map(ScreenState::lines_of).unwrap_or_default();
    // The stops of a call's figure are the lines of its source.
    let locale = options.locale.or(preferred).unwrap_or(Locale::EN);
    let is_call_figure = options.figure.is_wanted && options.inspection.call.is_some();
    let tables = [Table::Source, Table::Functions].into_iter().filter(|_| is_call_figure);
    let tables = tables.filter_map(|table| unfetched_table_file(table, locale));
    texts.into_iter().chain(script).chain(unfetched_source(Lines(&lines))).chain(tables).collect()
}

/// Returns the paths of the unfetched assets that a reload needs to restore this text.
pub fn for_reload(text: &str) -> Vec<String> {
    let Some(saved) = SavedText::parse(text) else { return Vec::new() };
    let texts = saved.value("locale").and_then(Locale::from_tag).and_then(unfetched_locale_file);
    texts.into_iter().chain(unfetched_source(*saved)).collect()
}

/// Returns the path of the scenario from which a stored run has started, unless it is loaded.
fn unfetched_source(lines: Lines) -> Option<String> {
    unfetched_script_file(lines.value("source")?)
}

/// Caches a fetched asset. Returns `false` if its path is unknown, or if it is a translation or
/// table of texts that cannot be parsed. Scenario scripts are not validated.
pub fn add(name: &str, text: &str) -> bool {
    let stem = |prefix: &str, suffix: &str| name.strip_circumfix(prefix, suffix);
    if let Some(tag) = stem("locales/", ".json") {
        return Locale::from_tag(tag).is_some_and(|locale| locale.load_site_file(text));
    }
    if tables::is_table(name) {
        return tables::load(name, text);
    }
    let id = stem("scenarios/", ".raft").filter(|id| is_built_in_scenario(id));
    id.map(|id| scenarios::insert(id, text)).is_some()
}

/// Returns the path of the locale's texts, unless they are loaded.
fn unfetched_locale_file(locale: Locale) -> Option<String> {
    (!locale.is_loaded()).then(|| locale.file())
}

fn unfetched_table_file(table: Table, locale: Locale) -> Option<String> {
    (!tables::is_loaded(table, locale)).then(|| tables::file(table, locale))
}

/// Returns the path of the scenario's script, unless it is loaded.
fn unfetched_script_file(id: &str) -> Option<String> {
    scenarios::needs_fetch(id).then(|| format!("scenarios/{id}.raft"))
}
