//! Fetches lessons, challenges and scripts, either built-in ones or from a given URL.
use crate::i18n::Locale;
use crate::store::catalogue::{self, LessonLocation};
use crate::store::lesson::LessonFiles;
use crate::store::setup::is_built_in_scenario;
use course::legacy_names;
use course::lesson::Kind;
use wasm_bindgen::JsCast;
use wasm_bindgen_futures::JsFuture;
use web_sys::Response;

/// A lesson or script that was fetched or dropped.
pub(crate) enum Loaded {
    Lesson(LessonFiles),
    Script(String),
}

/// Fetches a built-in lesson or challenge. Returns `None` if any of its files is missing.
pub(crate) async fn fetch(base: &str, location: LessonLocation) -> Option<LessonFiles> {
    let LessonLocation {
        id,
        directory,
        kind,
        languages,
    } = location;
    let directory = format!("{base}{directory}/{id}");
    let script = fetch_text(format!("{directory}/{}", kind.script())).await?;
    let mut texts = Vec::new();
    for tag in languages {
        let text = self::fetch_text(format!("{directory}/{tag}.txt")).await?;
        texts.push((tag.to_owned(), text));
    }
    Some(LessonFiles {
        is_built_in: true,
        id: id.to_owned(),
        kind,
        script,
        texts,
    })
}

/// Fetches a single script if `url` ends in `.raft`, `.txt` or `.jsonl`, and otherwise a lesson
/// directory with its script and texts. `base` is the URL of the app's assets. Returns `None` if no
/// script is found.
pub(crate) async fn fetch_from(url: &str, base: &str) -> Option<Loaded> {
    let relocated = relocated_url(url, base);
    let extensions = match relocated {
        Some(_) => &["txt"][..],
        // Site generators turn `.md` files into HTML pages, so authors can use `.txt` instead.
        None => &["md", "txt"],
    };
    let url = relocated.unwrap_or_else(|| url.to_owned());
    if [".raft", ".txt", ".jsonl"]
        .iter()
        .any(|extension| url.ends_with(extension))
    {
        return fetch_text(url).await.map(Loaded::Script);
    }
    let directory = url.trim_end_matches('/');
    for kind in [Kind::Lesson, Kind::Challenge] {
        let Some(script) = fetch_text(format!("{directory}/{}", kind.script())).await else {
            continue;
        };
        let mut texts = Vec::new();
        for locale in Locale::all() {
            let tag = locale.tag();
            for extension in extensions {
                if let Some(text) = fetch_text(format!("{directory}/{tag}.{extension}")).await {
                    texts.push((tag.to_owned(), text));
                    break;
                }
            }
        }
        let id = directory.rsplit('/').next().unwrap_or(directory).to_owned();
        return Some(Loaded::Lesson(LessonFiles {
            is_built_in: false,
            id,
            kind,
            script,
            texts,
        }));
    }
    None
}

/// Returns the current URL of a built-in lesson or scenario if `url` points to where earlier
/// releases served it, next to the HTML page.
fn relocated_url(url: &str, base: &str) -> Option<String> {
    let (site, _) = base
        .trim_end_matches('/')
        .rsplit_once('/')
        .unwrap_or_default();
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

/// Fetches a text file. Returns `None` on an HTTP error. Retries once after a network error,
/// because a network change aborts requests.
pub(crate) async fn fetch_text(url: String) -> Option<String> {
    let window = web_sys::window()?;
    let request = || JsFuture::from(window.fetch_with_str(&url));
    let response = match request().await {
        Ok(response) => response,
        Err(_) => request().await.ok()?,
    };
    let response: Response = response.dyn_into().ok()?;
    if !response.ok() {
        return None;
    }
    JsFuture::from(response.text().ok()?)
        .await
        .ok()?
        .as_string()
}

#[cfg(test)]
mod tests {
    use super::relocated_url;

    #[test]
    fn urls_from_earlier_releases_are_relocated() {
        let relocate = |url| relocated_url(url, "https://a.example/raft/app-1/");
        let moved = |rest| Some(format!("https://a.example/raft/app-1/{rest}"));
        assert_eq!(
            relocate("lessons/02-an-election/"),
            moved("lessons/02-an-election/")
        );
        assert_eq!(
            relocate("https://a.example/raft/lessons/09-snapshots-and-compaction/lesson.raft"),
            moved("lessons/11-snapshots-and-compaction/lesson.raft")
        );
        assert_eq!(
            relocate("scenarios/figure-8.raft"),
            moved("scenarios/figure-8.raft")
        );
        for own in [
            "lessons/mine/",
            "https://b.example/lessons/02-an-election/",
            "mine.raft",
        ] {
            assert_eq!(relocate(own), None, "{own}");
        }
    }
}
