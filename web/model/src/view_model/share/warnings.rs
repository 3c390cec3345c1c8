//! The warnings that Share shows wherever it offers a link.

use crate::i18n::keys;
use crate::store::Store;
use crate::store::run::setup::Source;
use activity::lecture::Slide;

/// What the user should know before passing a link on.
#[derive(Clone, Debug, PartialEq)]
pub struct WarningVm {
    /// The value of the `data-name` attribute.
    pub name: &'static str,
    pub text: String,
}

pub(super) fn link_warnings(store: &Store) -> Vec<WarningVm> {
    let all = [
        (has_existing_logs(store), "share-logs", keys::SHARE_HOLDS_LOGS),
        (is_local(&store.view.app_url), "share-local", keys::SHARE_LOCAL),
    ];
    let shown = all.into_iter().filter(|(applies, ..)| *applies);
    shown.map(|(_, name, key)| WarningVm { name, text: store.text(key) }).collect()
}

/// Returns whether the run, or any run of the lecture, starts from logs that are not built in.
fn has_existing_logs(store: &Store) -> bool {
    if let Some((lecture, _)) = store.current_slide() {
        let has_disks =
            |slide: &Slide| matches!(slide, Slide::Step(run, _) if run.script.contains("\ndisk "));
        return !lecture.link.fragment.is_empty() && lecture.slides().iter().any(has_disks);
    }
    let is_built_in = match &store.study.lesson {
        Some(lesson) => lesson.custom_files.is_none(),
        None => {
            store.study.practice.is_some() || matches!(store.run.setup.source, Source::BuiltIn(_))
        }
    };
    !is_built_in && store.lab().config().is_some_and(|config| !config.disks.is_empty())
}

/// Returns whether a URL points to a file or to the computer that opens it.
fn is_local(url: &str) -> bool {
    let (scheme, rest) = url.split_once("://").unwrap_or_default();
    let is_host =
        |host| rest.strip_prefix(host).is_some_and(|rest: &str| rest.starts_with([':', '/']));
    scheme == "file" || ["127.0.0.1", "localhost", "[::1]"].into_iter().any(is_host)
}

#[cfg(test)]
mod tests {
    use crate::action::{Addition, FigureAction, Lecture, Panel, Study, View};
    use crate::store::Store;
    use crate::store::fixture::{lesson_files, url_options};
    use crate::view_model::share::{my_lecture_url, share};

    fn warns_of_logs(store: &Store) -> bool {
        let vm = share(store);
        let warnings = vm.figure_form.map_or(vm.warnings, |form| form.warnings);
        warnings.iter().any(|it| it.text.contains("real cluster"))
    }

    #[test]
    fn the_links_of_a_run_and_of_its_figure_warn_of_logs_that_are_not_built_in() {
        for is_own in [false, true] {
            let mut store = Store::with_scenario("stale-tail");
            if is_own {
                store.open_script_text(&store.run.to_script());
            }
            store.reduce(View::Open(Panel::Share));
            assert_eq!(warns_of_logs(&store), is_own);
            store.reduce(FigureAction::ToggleForm);
            assert!(share(&store).figure_form.is_some());
            assert_eq!(warns_of_logs(&store), is_own);
        }
    }

    #[test]
    fn the_link_of_a_lesson_warns_of_logs_that_are_not_built_in() {
        for is_built_in in [false, true] {
            let (mut store, mut files) = (Store::fresh(), lesson_files("29-look-at-a-real-one"));
            files.is_built_in = is_built_in;
            store.reduce(Study::Start(Box::new(files)));
            assert_eq!(warns_of_logs(&store), !is_built_in);
        }
    }

    #[test]
    fn the_link_of_a_lecture_warns_of_the_logs_of_any_slide() {
        for disk in ["", "disk 1 1:a=1"] {
            let mut author = Store::fresh();
            author.view.is_standalone = true;
            for line in ["", disk] {
                author.open_script_text(&format!("cluster\n{line}\ncampaign 1\nrun 1s"));
                author.act(Lecture::Add(Addition::Screen));
            }
            let mut store = Store::with_options(&url_options(&my_lecture_url(&author).unwrap()));
            store.fetch_lecture_steps();
            assert_eq!(store.current_slide().map(|(_, index)| index), Some(0));
            assert_eq!(warns_of_logs(&store), !disk.is_empty());
        }
    }

    #[test]
    fn only_a_link_to_this_computer_gets_the_local_note() {
        for (url, is_local) in [
            ("http://127.0.0.1:8080/", true),
            ("http://localhost/raft/", true),
            ("http://[::1]:8080/", true),
            ("file:///raftglass.html", true),
            ("https://localhost.example.org/", false),
            ("https://example.org/localhost/", false),
        ] {
            let mut store = Store::fresh();
            store.view.app_url = url.to_owned();
            let is_noted = share(&store).warnings.iter().any(|it| it.name == "share-local");
            assert_eq!(is_noted, is_local, "{url}");
        }
    }
}
