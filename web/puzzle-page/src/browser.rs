//! The page's access to the browser: its options, its URL, storage, the clipboard and the focus.

use crate::autosave::{Area, Entry, Tab};
use bilingual::Language;
use bilingual::preferences::{self, StoredPreferences};
use wasm_bindgen::prelude::{JsCast, JsValue, wasm_bindgen};
use web_sys::{Element, HtmlElement, HtmlInputElement, Url, window};

// `web-sys` has these only with features that the main app lacks, and a different set of features
// would compile it a second time.
#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = history, js_name = replaceState, catch)]
    fn replace_state(state: JsValue, title: &str, url: &str) -> Result<(), JsValue>;
    #[wasm_bindgen(js_namespace = history, js_name = pushState, catch)]
    fn push_state(state: JsValue, title: &str, url: &str) -> Result<(), JsValue>;
}

/// The options of the page: from the URL, from the main app's preferences, or from the browser.
pub(crate) struct Options {
    pub language: Language,
    pub theme: String,
    pub is_embedded: bool,
    /// The parameters that links to other pages pass on.
    shared: Vec<(&'static str, String)>,
}

impl Options {
    pub(crate) fn read() -> Self {
        let query = window().and_then(|window| window.location().search().ok());
        let query = query.unwrap_or_default();
        let parameter = |name: &str| {
            let pairs = query.trim_start_matches('?').split('&');
            let mut pairs = pairs.map(|pair| pair.split_once('=').unwrap_or((pair, "")));
            pairs.find_map(|(key, value)| (key == name).then(|| value.to_owned()))
        };
        let saved = saved_preferences().unwrap_or_default();
        let saved = StoredPreferences::parse(&saved);
        let saved_locale = (!saved.locale.is_empty()).then(|| saved.locale.to_owned());
        let locale = parameter("locale").or(saved_locale);
        let locale = locale.or_else(|| window()?.navigator().language());
        let shared = ["locale", "theme", "depth"].map(|name| Some((name, parameter(name)?)));
        Self {
            language: language_from_tag(&locale.unwrap_or_default()),
            theme: parameter("theme").unwrap_or_else(|| saved.theme.to_owned()),
            is_embedded: parameter("embed").is_some_and(|it| it != "false" && it != "0"),
            shared: shared.into_iter().flatten().collect(),
        }
    }

    pub(crate) fn set_language(&mut self, language: Language) {
        self.language = language;
        self.shared.retain(|(name, _)| *name != "locale");
        self.shared.push(("locale", tag(language).to_owned()));
    }

    /// Returns the absolute URL of a page of this site, with the same language, theme and view. An
    /// empty `page` means this page.
    pub(crate) fn url(&self, page: &str, fragment: &str) -> String {
        self.url_with(page, None, fragment)
    }

    /// Returns the URL of the full puzzle page. The launch page of a SCORM package is an embed with
    /// another file name.
    pub(crate) fn full_page_url(&self, fragment: &str) -> String {
        self.url(if self.is_embedded { "puzzle.html" } else { "" }, fragment)
    }

    /// Returns the URL of this page for an iframe.
    pub(crate) fn embed_url(&self, fragment: &str) -> String {
        self.url_with("", Some("embed"), fragment)
    }

    fn url_with(&self, page: &str, flag: Option<&str>, fragment: &str) -> String {
        let pairs = self.shared.iter().map(|(key, value)| format!("{key}={value}"));
        let query = Vec::from_iter(flag.map(str::to_owned).into_iter().chain(pairs));
        let base = window().and_then(|window| window.location().href().ok());
        let Ok(url) = Url::new_with_base(page, &base.unwrap_or_default()) else {
            return format!("{page}{fragment}");
        };
        url.set_search(&query.join("&"));
        url.set_hash(fragment);
        url.href()
    }
}

fn saved_preferences() -> Option<String> {
    storage(Area::Local)?.get_item(preferences::KEY).ok()?
}

/// Returns the language for a BCP 47 tag.
pub(crate) fn language_from_tag(tag: &str) -> Language {
    if tag.starts_with("zh") { Language::Chinese } else { Language::English }
}

/// Returns the BCP 47 tag of a language.
pub(crate) fn tag(language: Language) -> &'static str {
    match language {
        Language::English => "en",
        Language::Chinese => "zh",
    }
}

/// The options decide the rest of the URL.
impl Tab for Options {
    fn fragment(&self) -> String {
        let fragment = window().and_then(|window| window.location().hash().ok());
        fragment.unwrap_or_default()
    }

    fn origin(&self) -> Option<String> {
        let history = js_sys::Reflect::get(&window()?.into(), &"history".into()).ok()?;
        let state = js_sys::Reflect::get(&history, &"state".into()).ok()?;
        state.as_string()
    }

    fn write_url(&mut self, entry: Entry, fragment: &str, origin: &str) {
        // An embed must keep its whole query, which names the origin of its host page.
        let url = if self.is_embedded { fragment.to_owned() } else { self.url("", fragment) };
        let write = match entry {
            Entry::Current => replace_state,
            Entry::New => push_state,
        };
        // Only Safari reports a rejected change, so the caller reads the fragment back.
        write(origin.into(), "", &url).ok();
    }

    fn load(&self, area: Area, key: &str) -> Option<String> {
        storage(area)?.get_item(key).ok()?
    }

    fn store(&mut self, area: Area, key: &str, value: &str) -> Option<()> {
        storage(area)?.set_item(key, value).ok()
    }
}

fn storage(area: Area) -> Option<web_sys::Storage> {
    match area {
        Area::Session => window()?.session_storage().ok()?,
        Area::Local => window()?.local_storage().ok()?,
    }
}

/// Opens a URL in this tab.
pub(crate) fn navigate(url: &str) -> Option<()> {
    window()?.location().assign(url).ok()
}

/// Opens a URL in a new tab. Returns `None` if the browser blocks it.
pub(crate) fn open_tab(url: &str) -> Option<()> {
    let tab = window()?.open_with_url_and_target(url, "_blank");
    tab.ok()?.map(drop)
}

pub(crate) fn set_title(title: &str, language: Language) -> Option<()> {
    let document = window()?.document()?;
    document.set_title(title);
    let root = document.document_element()?;
    root.set_attribute("lang", tag(language)).ok()
}

fn find(selector: &str) -> Option<Element> {
    window()?.document()?.query_selector(selector).ok()?
}

/// Focuses an element. If it is a field, selects its text so that typing replaces it.
pub(crate) fn focus(selector: &str) -> Option<()> {
    let element = find(selector)?;
    element.dyn_ref::<HtmlElement>()?.focus().ok()?;
    if let Some(field) = element.dyn_ref::<HtmlInputElement>() {
        field.select();
    }
    Some(())
}

/// Copies the text of a field. Unlike the Clipboard API, this also works without HTTPS and in
/// iframes.
pub(crate) fn copy(selector: &str) -> Option<()> {
    focus(selector)?;
    let document: web_sys::HtmlDocument = window()?.document()?.unchecked_into();
    document.exec_command("copy").ok()?.then_some(())
}

/// Returns the text that a `paste` event carries.
pub(crate) fn pasted_text(event: &web_sys::Event) -> Option<String> {
    let data = js_sys::Reflect::get(event, &"clipboardData".into()).ok()?;
    let data: web_sys::DataTransfer = data.dyn_into().ok()?;
    data.get_data("text").ok()
}

/// Returns a random seed that is short enough to read aloud.
pub(crate) fn random_seed() -> u32 {
    const SEEDS: f64 = 100_000.0;
    (js_sys::Math::random() * SEEDS) as u32
}
