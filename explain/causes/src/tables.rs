//! The texts that the inspector and the searches work on. The app fetches each table on demand.

use i18n::Locale;
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The directory of the tables, relative to the app's assets.
const DIRECTORY: &str = "inspector/";

/// A table of texts that is fetched on demand.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Table {
    /// The source of each traced function, by its name. The site's build writes it.
    Source,
    /// The names that the search knows. The site's build takes them from the etcd map.
    Names,
    /// The example of each branch, and the scripts that they play. The site's build writes it.
    Examples,
    /// The explanation of each traced function, by its name in the catalogue. The key `NAME at
    /// CODE` says how the line with that code differs from etcd's, and `about NAME` explains a name
    /// whose code is not shown.
    Functions,
    /// The explanation of each field in the Node tab.
    Fields,
    /// The text of each card and scenario, for the library's search. The site's build writes it.
    Library,
}

type Texts = BTreeMap<String, String>;

thread_local! {
    /// The fetched tables with their paths. They are kept for as long as the page is open.
    static TABLES: RefCell<Vec<(String, &'static Texts)>> = const { RefCell::new(Vec::new()) };
    #[cfg(any(test, feature = "fixtures"))]
    static IS_UNFETCHED: std::cell::Cell<bool> = const { std::cell::Cell::new(false) };
}

/// Returns the path of a table, relative to the app's assets.
pub fn file(table: Table, locale: Locale) -> String {
    let language = if locale == Locale::ZH { "zh" } else { "en" };
    match table {
        Table::Source => format!("{DIRECTORY}source.json"),
        Table::Names => format!("{DIRECTORY}names.json"),
        Table::Examples => format!("{DIRECTORY}examples.json"),
        Table::Functions => format!("{DIRECTORY}functions.{language}.json"),
        Table::Fields => format!("{DIRECTORY}fields.{language}.json"),
        Table::Library => format!("{DIRECTORY}library.{language}.json"),
    }
}

/// Returns whether a path belongs to a table.
pub fn is_table(file: &str) -> bool {
    file.starts_with(DIRECTORY)
}

/// Parses and stores a fetched table. Returns `false` if the content is invalid.
pub fn load(file: &str, json: &str) -> bool {
    let texts = serde_json::from_str::<Texts>(json);
    texts.map(|texts| insert(file, Box::leak(Box::new(texts)))).is_ok()
}

fn insert(file: &str, texts: &'static Texts) -> &'static Texts {
    TABLES.with_borrow_mut(|tables| tables.push((file.to_owned(), texts)));
    texts
}

/// Returns a table, or `None` if it has not been fetched yet.
pub fn texts(table: Table, locale: Locale) -> Option<&'static Texts> {
    let file = file(table, locale);
    let found = TABLES.with_borrow(|tables| {
        let mut tables = tables.iter();
        tables.find_map(|(name, texts)| (*name == file).then_some(*texts))
    });
    #[cfg(any(test, feature = "fixtures"))]
    let found = (!IS_UNFETCHED.get())
        .then(|| found.unwrap_or_else(|| insert(&file, read_once(table, locale, &file))));
    found
}

/// Returns whether a table has been fetched.
pub fn is_loaded(table: Table, locale: Locale) -> bool {
    texts(table, locale).is_some()
}

/// Returns a text, or `None` if the key is unknown or the table has not been fetched yet.
pub fn get(table: Table, locale: Locale, key: &str) -> Option<&'static str> {
    texts(table, locale)?.get(key).map(String::as_str)
}

/// Runs a test as on a page that has fetched no table yet.
#[cfg(any(test, feature = "fixtures"))]
pub fn while_unfetched<T>(test: impl FnOnce() -> T) -> T {
    IS_UNFETCHED.set(true);
    let result = test();
    IS_UNFETCHED.set(false);
    result
}

/// Shares a table between the tests, each of which has its own thread.
#[cfg(any(test, feature = "fixtures"))]
fn read_once(table: Table, locale: Locale, file: &str) -> &'static Texts {
    use std::sync::Mutex;

    static READ: Mutex<BTreeMap<String, &'static Texts>> = Mutex::new(BTreeMap::new());
    let read = || &*Box::leak(Box::new(read_from_repository(table, locale, file)));
    let mut tables = READ.lock().expect("every table is readable");
    tables.entry(file.to_owned()).or_insert_with(read)
}

/// Returns a table as the site's build would write it.
#[cfg(any(test, feature = "fixtures"))]
fn read_from_repository(table: Table, locale: Locale, file: &str) -> Texts {
    let root = std::path::Path::new(env!("CARGO_MANIFEST_DIR")).join("../..");
    match table {
        Table::Source => return site_sources::traced_functions::collect(&root).expect("readable"),
        Table::Names => return site_sources::etcd_names::collect(&root).expect("readable"),
        Table::Examples => return site_sources::branch_examples::collect(&root).expect("readable"),
        Table::Library => {
            return site_sources::library_texts::collect(&root, locale.tag()).expect("readable");
        }
        Table::Functions | Table::Fields => {}
    }
    let json = std::fs::read_to_string(root.join("static").join(file)).expect("the table exists");
    serde_json::from_str(&json).expect("the table maps strings to strings")
}
