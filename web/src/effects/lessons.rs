//! Fetches lessons, challenges and scripts, either built-in ones or from a given URL.
use course::legacy_names;
use course::lesson::Kind;
use model::action::FileError;
use model::i18n::Locale;
use model::store::base::catalogue;
use model::store::base::catalogue::LessonLocation;
use model::store::base::scenarios::is_built_in_scenario;
use model::store::lectures::{StepFiles, StepRequest};
use model::store::study::lesson::LessonFiles;
use model::store::study::path::split_query;
use script::DecodeError;
use std::cell::Cell;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::{Blob, Response};

/// The extensions of scripts and traces.
const FILE_EXTENSIONS: [&str; 4] = [".raft", ".txt", ".jsonl", ".json"];

/// A lesson or script that was fetched or dropped.
pub(crate) enum Loaded {
    Lesson(LessonFiles),
    Script(String),
}

/// Fetches a built-in lesson or challenge. Returns `None` if any of its files is missing.
pub(crate) async fn fetch(base: &str, location: LessonLocation) -> Option<LessonFiles> {
    let LessonLocation { id, directory, kind, languages } = location;
    let directory = format!("{base}{directory}/{id}");
    let script = fetch_text(format!("{directory}/{}", kind.script())).await?;
    let mut texts = Vec::new();
    for tag in languages {
        let text = self::fetch_text(format!("{directory}/{tag}.txt")).await?;
        texts.push((tag.to_owned(), text));
    }
    Some(LessonFiles { is_built_in: true, id: id.to_owned(), kind, script, texts })
}

/// Fetches a lesson or a script that a lecture shows.
pub(crate) async fn fetch_step(base: &str, request: &StepRequest) -> StepFiles {
    let loaded = match request.location.clone() {
        Some(location) => fetch(base, location).await.map(Loaded::Lesson),
        None => fetch_from(&request.target, base).await.ok().flatten(),
    };
    match loaded {
        Some(Loaded::Lesson(files)) => StepFiles::Lesson(files),
        Some(Loaded::Script(text)) => StepFiles::Script(text),
        None => StepFiles::Unavailable,
    }
}

/// Fetches the script, trace or lesson directory at `url`. `base` is the URL of the app's assets.
/// Returns `None` if no script is found, and an error if one of the files is not Unicode text.
pub(crate) async fn fetch_from(url: &str, base: &str) -> Result<Option<Loaded>, FileError> {
    let failure = Cell::new(None);
    let get = async |name: String| {
        let decoded = fetch_decoded(&name).await?;
        decoded.map_err(|error| failure.set(Some(FileError { kind: error.into(), name }))).ok()
    };
    let loaded = load_source(url, base, get).await;
    failure.take().map_or(Ok(loaded), Err)
}

/// Works like [`fetch_from`], and reads each file with `get`. The extension of the URL's path
/// decides between a file and a directory. Without a known extension, the content decides.
async fn load_source(
    url: &str,
    base: &str,
    get: impl AsyncFn(String) -> Option<String>,
) -> Option<Loaded> {
    let (path, query) = split_query(url);
    let relocated = relocated_url(path, base);
    let (path, query, extensions) = match &relocated {
        Some(path) => (path.as_str(), "", &["txt"][..]),
        // Site generators turn `.md` files into HTML pages, so authors can use `.txt` instead.
        None => (path, query, &["md", "txt"][..]),
    };
    let url = format!("{path}{query}");
    let has_extension = |name: &str| FILE_EXTENSIONS.iter().any(|it| name.ends_with(it));
    let is_file = has_extension(path) || !path.ends_with('/') && has_extension(query);
    if !is_file && let Some(files) = load_directory(path, query, extensions, &get).await {
        return Some(Loaded::Lesson(files));
    }
    match get(url.clone()).await {
        Some(text) if is_file || is_scenario_or_trace(&text) => Some(Loaded::Script(text)),
        _ if is_file || query.is_empty() => None,
        // The query can name the directory, as in `files?path=my-lesson`.
        _ => load_directory(&url, "", extensions, &get).await.map(Loaded::Lesson),
    }
}

/// Reads the lesson or challenge in `directory`, appending `query` to the URL of each file.
async fn load_directory(
    directory: &str,
    query: &str,
    extensions: &[&str],
    get: &impl AsyncFn(String) -> Option<String>,
) -> Option<LessonFiles> {
    let directory = directory.trim_end_matches('/');
    for kind in [Kind::Lesson, Kind::Challenge] {
        let Some(script) = get(format!("{directory}/{}{query}", kind.script())).await else {
            continue;
        };
        let mut texts = Vec::new();
        for locale in Locale::all() {
            let tag = locale.tag();
            for extension in extensions {
                if let Some(text) = get(format!("{directory}/{tag}.{extension}{query}")).await {
                    texts.push((tag.to_owned(), text));
                    break;
                }
            }
        }
        let id = directory.rsplit('/').next().unwrap_or(directory).to_owned();
        return Some(LessonFiles { is_built_in: false, id, kind, script, texts });
    }
    None
}

/// Returns whether the text is clearly a scenario or a trace, and not just a note stored with one.
pub(super) fn is_scenario_or_trace(text: &str) -> bool {
    script::is_scenario(text) || trace::is_trace(text)
}

/// Returns the current URL of a built-in lesson or scenario if `url` points to where earlier
/// releases served it, next to the HTML page.
fn relocated_url(url: &str, base: &str) -> Option<String> {
    let (site, _) = base.trim_end_matches('/').rsplit_once('/').unwrap_or_default();
    let rest = url.strip_prefix(site).unwrap_or(url);
    let (directory, rest) = rest.trim_start_matches('/').split_once('/')?;
    let (name, file) = rest.split_once('/').unwrap_or((rest, ""));
    match directory {
        "lessons" | "challenges" => {
            let successor = legacy_names::lesson(name).and_then(|lesson| lesson.lessons().next());
            let id = catalogue::locate(successor.unwrap_or(name))?.id;
            Some(format!("{base}{directory}/{id}/{file}"))
        }
        "scenarios" => is_built_in_scenario(name.strip_suffix(".raft")?)
            .then(|| format!("{base}{directory}/{name}")),
        _ => None,
    }
}

/// Fetches one of the app's own text files.
pub(crate) async fn fetch_text(url: String) -> Option<String> {
    fetch_decoded(&url).await?.ok()
}

/// Returns `None` on an HTTP error or a fallback page.
async fn fetch_decoded(url: &str) -> Option<Result<String, DecodeError>> {
    let (media_type, bytes) = fetch_bytes(url).await?;
    (!is_fallback_page(&media_type, &bytes)).then(|| script::decode(bytes))
}

/// Returns the media type and the content of a file. Retries once after a network error, because a
/// network change aborts requests.
pub(super) async fn fetch_bytes(url: &str) -> Option<(String, Vec<u8>)> {
    let window = web_sys::window()?;
    let request = || JsFuture::from(window.fetch_with_str(url));
    let response = match request().await {
        Ok(response) => response,
        Err(_) => request().await.ok()?,
    };
    let response: Response = response.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    let body: Blob = JsFuture::from(response.blob().ok()?).await.ok()?.unchecked_into();
    let bytes = js_sys::Uint8Array::new(&JsFuture::from(body.array_buffer()).await.ok()?);
    Some((body.type_(), bytes.to_vec()))
}

/// Returns whether a response is the `index.html` that many servers send for a missing file. The
/// type alone does not show that, because some servers use it for every unknown extension.
fn is_fallback_page(content_type: &str, bytes: &[u8]) -> bool {
    let start = bytes.strip_prefix("\u{feff}".as_bytes()).unwrap_or(bytes).trim_ascii_start();
    content_type.starts_with("text/html") && start.starts_with(b"<")
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::task::{Context, Poll, Waker};

    const INDEX: &str = "\n<!doctype html><title>App</title>";

    /// Loads `url` from a server that has `files` and answers other requests with its `index.html`.
    /// Like a misconfigured server, it sends everything as HTML.
    fn load(url: &str, files: &[(&str, &str)]) -> Option<String> {
        let get = async |url: String| {
            let file = files.iter().find(|(name, _)| *name == url);
            let text = file.map_or(INDEX, |(_, text)| text);
            (!is_fallback_page("text/html;charset=utf-8", text.as_bytes())).then(|| text.to_owned())
        };
        let loading = std::pin::pin!(load_source(url, "app/", get));
        let Poll::Ready(loaded) = loading.poll(&mut Context::from_waker(Waker::noop())) else {
            panic!("the server responds at once");
        };
        Some(match loaded? {
            Loaded::Script(text) => text,
            Loaded::Lesson(it) => format!("{:?} {} {:?}", it.kind, it.id, it.texts),
        })
    }

    #[test]
    fn a_fallback_page_counts_as_a_missing_file() {
        for kind in [Kind::Lesson, Kind::Challenge] {
            let script = format!("/mine/{}", kind.script());
            let loaded = load("/mine/", &[(&script, "cluster"), ("/mine/en.txt", "# A")]);
            assert_eq!(loaded, Some(format!(r##"{kind:?} mine [("en", "# A")]"##)));
        }
        assert_eq!(load("/mine/", &[]), None);
        assert_eq!(load("/mine.raft", &[]), None);
        assert!(!is_fallback_page("text/plain", b"<6>node 1: {}"));
    }

    #[test]
    fn a_source_is_recognized_by_its_path_or_its_content() {
        for (url, text) in [
            ("mine.raft?v=2", "typo"),
            ("mine.raft#top", "typo"),
            ("get?file=mine.raft", "typo"),
            ("trace.json", "typo"),
            ("runs/17", "cluster nodes=3"),
            ("node.log?v=2", r#"{"trace":"raftglass"}"#),
        ] {
            assert_eq!(load(url, &[(url, text)]).as_deref(), Some(text), "{url}");
        }
        assert_eq!(load("notes", &[("notes", "Hello")]), None);
        for (url, script, text) in [
            ("a/mine/?v=2", "a/mine/lesson.raft?v=2", "a/mine/en.md?v=2"),
            ("get?a/mine", "get?a/mine/lesson.raft", "get?a/mine/en.md"),
        ] {
            let loaded = load(url, &[(script, "cluster"), (text, "A")]);
            assert_eq!(loaded.as_deref(), Some(r#"Lesson mine [("en", "A")]"#));
        }
    }

    #[test]
    fn urls_from_earlier_releases_are_relocated() {
        let relocate = |url| relocated_url(url, "https://a.example/raft/app-1/");
        let moved = |rest| Some(format!("https://a.example/raft/app-1/{rest}"));
        assert_eq!(relocate("lessons/02-an-election/"), moved("lessons/02-an-election/"));
        assert_eq!(
            relocate("https://a.example/raft/lessons/09-snapshots-and-compaction/lesson.raft"),
            moved("lessons/11-snapshots-and-compaction/lesson.raft")
        );
        assert_eq!(relocate("scenarios/figure-8.raft"), moved("scenarios/figure-8.raft"));
        for own in ["lessons/mine/", "https://b.example/lessons/02-an-election/", "mine.raft"] {
            assert_eq!(relocate(own), None, "{own}");
        }
    }
}
