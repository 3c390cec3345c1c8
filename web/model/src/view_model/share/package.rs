//! Describes the open activity for the script that builds its SCORM package.
use super::reach;
use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::study::lesson::Lesson;
use crate::view_model::lecture;
use crate::view_model::page::header;
use activity::lecture::Slide;
use course::lesson::Kind;
use predict::Kinds;
use serde_json::{Value, json};

/// PHP's default `upload_max_filesize`, in bytes.
const UPLOAD_LIMIT: u32 = 2 << 20;

/// The size of a package.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct PackageSizeVm {
    pub text: String,
    /// A warning that an LMS might reject the file.
    pub warning: Option<String>,
}

/// Describes the size of a package in megabytes, rounded up.
pub fn package_size(locale: Locale, bytes: u32) -> PackageSizeVm {
    let hundredths = bytes.div_ceil(10_000);
    let size = format!("{}.{:02}", hundredths / 100, hundredths % 100);
    let warning = || locale.get(keys::SHARE_PACKAGE_TOO_LARGE).into_owned();
    PackageSizeVm {
        text: locale.format(keys::SHARE_PACKAGE_SIZE, args![size]),
        warning: (bytes > UPLOAD_LIMIT).then(warning),
    }
}

/// Returns the help text for the package. For a lesson on a path, it says that the package contains
/// the whole path.
pub(super) fn help(store: &Store) -> String {
    if has_only_own_slides(store) {
        return store.text(keys::SHARE_SLIDES_PACKAGE_HELP);
    }
    let is_path = reach::open_path(store).is_some();
    store.text(if is_path { keys::SHARE_PATH_PACKAGE_HELP } else { keys::SHARE_PACKAGE_HELP })
}

fn has_only_own_slides(store: &Store) -> bool {
    let is_own = |slide: &Slide| matches!(slide, Slide::Title(_) | Slide::Step(..));
    store.current_slide().is_some_and(|(lecture, _)| lecture.slides().iter().all(is_own))
}

/// Returns the description as JSON, or `None` if there is no activity or it cannot be packaged.
pub fn package(store: &Store) -> Option<String> {
    let mut title = header::title(store.scene(), &store.study);
    let is_own_lecture = store.current_slide().is_some_and(|(open, _)| open.link.is_composed());
    // `seeded` names the option that the package derives from the student's ID.
    let (options, seeded) = match (&store.study.practice, reach::open_path(store)) {
        (Some(practice), _) => {
            let mut options = json!({ "practice": practice.set.seed.to_string() });
            options["v"] = practice.link.version.to_string().into();
            if practice.set.kinds != Kinds::ALL {
                options["predict"] = practice.set.kinds.to_string().into();
            }
            (options, Some("practice"))
        }
        (None, Some(path)) => {
            title = if is_own_lecture {
                lecture::name(store.lectures.open.as_ref(), store.locale())
            } else {
                header::path_name(store.locale(), path).unwrap_or(title)
            };
            (path_options(store, path)?, None)
        }
        (None, None) => {
            let lesson = store.study.lesson.as_ref()?;
            (lesson_options(lesson)?, (lesson.kind == Kind::Challenge).then_some("seed"))
        }
    };
    let locale = store.locale().tag();
    let activity = json!({
        "name": is_own_lecture.then_some(&title),
        "title": title,
        "lesson": store.study.lesson.as_ref().map(|lesson| &lesson.id),
        "locale": locale,
        "options": options,
        "seeded": seeded,
        "parts": reach::parts(store),
    });
    Some(activity.to_string())
}

/// Returns the options that open `path`. Returns `None` if a step of the path is a URL, because the
/// package would lack that step's files.
fn path_options(store: &Store, path: &str) -> Option<Value> {
    if !has_only_own_slides(store) {
        reach::path_lessons(path)?;
    }
    Some(match store.current_slide() {
        Some((lecture, _)) if !lecture.link.fragment.is_empty() => {
            let link = lecture.link.for_students()?;
            json!({ "path": link.path, "link": link.fragment })
        }
        _ => json!({ "path": path }),
    })
}

fn lesson_options(lesson: &Lesson) -> Option<Value> {
    Some(match lesson.bundle_link() {
        Some(link) => json!({ "link": link.encode().ok()? }),
        None => json!({ "lesson": lesson.id }),
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Panel, Run, Study, View};
    use crate::store::fixture::lesson_files;
    use crate::view_model::menu::puzzle;
    use crate::view_model::page::start;

    #[test]
    fn only_a_package_above_the_upload_limit_gets_a_warning() {
        let at_limit = package_size(Locale::EN, 2_097_152);
        assert!(at_limit.text.contains("2.10") && at_limit.warning.is_none());
        assert!(package_size(Locale::EN, 2_097_153).warning.is_some());
    }

    #[test]
    fn the_help_says_if_the_package_is_a_whole_path() {
        let mut store = Store::fresh();
        let alone = help(&store);
        store.reduce(Study::OpenPath { path: "hour".to_owned(), step: Some(1) });
        store.reduce(Study::Start(Box::new(lesson_files("26-how-many-may-fail"))));
        assert_eq!(help(&store), store.text(keys::SHARE_PATH_PACKAGE_HELP));
        assert_eq!(alone, store.text(keys::SHARE_PACKAGE_HELP));
    }

    #[test]
    fn the_outcome_of_packaging_replaces_its_progress_notice() {
        for outcome in [keys::NOTICE_PACKAGED, keys::NOTICE_NOT_PACKAGED] {
            let mut store = Store::fresh();
            store.reduce(View::Notify(keys::NOTICE_PACKAGING));
            store.reduce(View::Notify(outcome));
            let shown = store.view.notices.list().iter().map(|notice| notice.key);
            assert_eq!(Vec::from_iter(shown), [outcome]);
        }
    }

    #[test]
    fn only_the_app_outside_a_package_leads_to_the_rest_of_the_site() {
        for (packaged, is_offered) in [("false", true), ("true", false)] {
            let mut store = Store::with_options(&[("keys", "page"), ("packaged", packaged)]);
            for _ in 0..2 {
                let page = start::start(store.scene(), store.screen(), &store.study, &[]);
                assert_eq!(page.is_some(), is_offered);
                store.reduce(Run::Reset);
            }
            let editor = puzzle::edit_link(store.scene(), &store.study, &store.view);
            assert_eq!(editor.is_some(), is_offered);
            for panel in [Panel::Library, Panel::Script, Panel::Share] {
                store.reduce(View::Open(panel));
                assert_eq!(store.view.panel.is_some(), is_offered, "{panel:?}");
            }
        }
    }
}
