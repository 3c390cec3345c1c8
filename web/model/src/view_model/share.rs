//! The share panel, which offers the current position or lecture as a link, an iframe, a
//! `<raft-glass>` element and a QR code, a figure, the activity as a SCORM package, and the slides.
mod embed_code;
pub mod figure;
pub mod handout;
mod markdown;
mod package;
pub mod picture;
mod reach;
pub mod slides;
pub mod text;
mod warnings;

pub use embed_code::EmbedFormVm;
pub use package::{PackageSizeVm, package, package_size};
pub use warnings::WarningVm;

use crate::action::{Addition, Export, Lecture, Panel, ShareFormat, View};
use crate::i18n::{Locale, args, keys};
use crate::store::Store;
use crate::store::base::catalogue;
use crate::store::lectures::saved::local_link;
use crate::view_model::learn::lesson::OfferVm;
use activity::lecture::LectureLink;
use qrcodegen::{QrCode, QrCodeEcc};
use std::fmt::Write as _;

/// Maximum length of a URL whose QR code a camera can still read from a projection.
const MAX_QR_CHARS: usize = 1_200;
/// Some mail programs cut a link that is longer than this.
const MAX_MAIL_CHARS: usize = 2_000;
/// The name of the file that **Image (PNG)** downloads.
pub const PICTURE_FILE: &str = "raftglass.png";
/// The quiet zone that the standard requires around a QR code.
const QUIET_ZONE: i32 = 4;

/// The content of the share panel.
#[derive(Clone, Debug, PartialEq)]
pub struct ShareVm {
    /// The buttons that add slides to *My lecture*. Empty if this mode cannot save lectures.
    pub add_offers: Vec<OfferVm>,
    /// Whether the panel shares a whole lecture instead of one step.
    pub is_lecture: bool,
    /// `None` unless a lecture can be printed.
    pub print: Option<slides::PrintFormVm>,
    /// Empty if the run does not fit into a link.
    pub rows: Vec<SnippetVm>,
    /// Whether a figure can be made. A title slide has no run.
    pub offers_figure: bool,
    /// `None` while that form is closed.
    pub figure_form: Option<figure::FigureFormVm>,
    /// The markup that embeds the figure.
    pub figure_rows: Vec<SnippetVm>,
    pub embed_form: EmbedFormVm,
    /// A note that says what the link contains, or why there is no link.
    pub note: String,
    /// Empty if there is no link.
    pub warnings: Vec<WarningVm>,
    /// A warning that the link of a lecture is too long for mail.
    pub length_note: Option<String>,
    /// A note that says what the SCORM package does, or why the activity cannot be packaged. `None`
    /// outside an activity.
    pub package_note: Option<String>,
    /// The activity as [`package`] describes it, if it can be packaged.
    pub package: Option<String>,
    /// The QR code of the link; `None` if the URL is too long.
    pub code: Option<QrCodeVm>,
    /// `None` if this build cannot write an archive.
    pub slides: Option<slides::SlidesFormVm>,
}

/// A text that the user can copy.
#[derive(Clone, Debug, PartialEq)]
pub struct SnippetVm {
    /// The suffix of the row's `data-name` attributes.
    pub name: &'static str,
    pub label: String,
    pub text: String,
    /// A note that the user should read before pasting the text.
    pub note: Option<String>,
    pub export: Export,
}

/// A QR code.
#[derive(Clone, Debug, PartialEq)]
pub struct QrCodeVm {
    /// Modules per side, including the quiet zone.
    pub size: i32,
    /// The dark modules as an SVG path.
    pub path: String,
}

/// Returns the query and the fragment that present a lecture from its first slide, without its
/// speaker notes.
pub(super) fn presenting_query(link: &LectureLink, locale: Locale) -> String {
    local_link(link).to_url(&presenting_parameters(locale))
}

fn presenting_parameters(locale: Locale) -> String {
    format!("&present&locale={}", locale.tag())
}

/// Returns the URL that presents a lecture with its speaker notes, unless that is too long.
fn backup_url(store: &Store, link: &LectureLink) -> Option<String> {
    let query = link.to_url(&presenting_parameters(store.locale()));
    link.fits_url().then(|| store.view.app_url.clone() + &query)
}

/// Returns the URL of the path that the open lesson is a part of.
fn path_url(store: &Store) -> Option<String> {
    let position = store.study.lesson.as_ref()?.path_position.as_ref()?;
    let has_others = catalogue::path_steps(&position.path).is_ok_and(|steps| steps.len() > 1);
    let link = LectureLink { path: position.path.clone(), ..LectureLink::default() };
    let query = link.to_url(&format!("&locale={}", store.locale().tag()));
    has_others.then(|| store.view.app_url.clone() + &query)
}

/// Returns the backup URL of the most recently changed lecture, preferring unsaved lectures.
/// Returns `None` if that lecture is too long for a link.
pub fn my_lecture_url(store: &Store) -> Option<String> {
    let collection = &store.lectures.collection;
    let latest =
        collection.latest(&|it| collection.is_unsaved(it.id)).or(collection.latest(&|_| true));
    backup_url(store, &latest?.link())
}

/// Returns the texts that can be copied: the URL, the markup of the iframe and of the elements, and
/// Markdown. Returns `None` if the run does not fit in a link. Only `Backup` has speaker notes.
pub fn snippets(store: &Store) -> Option<Vec<(ShareFormat, String)>> {
    let open_lecture = store.current_slide().map(|(lecture, _)| lecture);
    let embed_url = embed_code::relative_url(store)?;
    let relative_url = match open_lecture {
        Some(_) => embed_url.clone(),
        None => store.screen().share_query(&store.playback).ok()?,
    };
    let url = format!("{}{relative_url}", store.view.app_url);
    let markdown = markdown::markdown(store, &url);
    let mut texts = match (open_lecture, path_url(store)) {
        (None, Some(path)) => vec![(ShareFormat::Link, path), (ShareFormat::Card, url.clone())],
        _ => vec![(ShareFormat::Link, url.clone())],
    };
    let backup = open_lecture.and_then(|lecture| backup_url(store, &lecture.link));
    texts.extend(backup.filter(|it| *it != url).map(|it| (ShareFormat::Backup, it)));
    texts.extend([
        (ShareFormat::Iframe, embed_code::iframe(store, &embed_url)),
        (ShareFormat::Element, embed_code::element(store, &embed_url)),
        (ShareFormat::SlideIframe, embed_code::iframe_for_slide(store, &embed_url)),
        (ShareFormat::SlideElement, embed_code::element_for_slide(store, &embed_url)),
        (ShareFormat::Markdown, markdown),
    ]);
    Some(texts)
}

/// Returns the text that a Copy button copies.
pub fn text_to_copy(store: &Store, format: ShareFormat) -> Option<String> {
    let mut texts = snippets(store).into_iter().flatten().chain(figure::snippets(store));
    texts.find(|(it, _)| *it == format).map(|(_, text)| text)
}

/// Builds the share panel.
pub fn share(store: &Store) -> ShareVm {
    let lesson = store.study.lesson.as_ref();
    let is_activity = store.view.has_packager
        && (store.screen().is_studying() || reach::open_path(store).is_some());
    let package = is_activity.then(|| package(store)).flatten();
    let package_note = is_activity.then(|| {
        if package.is_some() { package::help(store) } else { store.text(keys::SHARE_NO_PACKAGE) }
    });
    let is_lecture = store.current_slide().is_some();
    let without_link = ShareVm {
        add_offers: add_offers(store),
        is_lecture,
        print: slides::print_form(store),
        rows: Vec::new(),
        offers_figure: !store.study.shows_title_slide(),
        figure_form: figure::form(store),
        figure_rows: figure::snippets(store)
            .into_iter()
            .map(|(format, text)| snippet(store, format, text))
            .collect(),
        embed_form: embed_code::form(store),
        note: store.text(match lesson {
            _ if is_lecture => keys::LECTURE_NO_LINK,
            Some(_) => keys::SHARE_LESSON_TOO_LONG,
            None => keys::NOTICE_TOO_LONG,
        }),
        warnings: Vec::new(),
        length_note: None,
        package_note,
        package,
        code: None,
        slides: slides::form(store),
    };
    let Some(texts) = snippets(store) else {
        return without_link;
    };
    let url = texts[0].1.clone();
    let lacks_backup = store.current_slide().is_some_and(|(lecture, _)| !lecture.link.fits_url());
    let key = match lesson {
        _ if lacks_backup => keys::LECTURE_NO_LINK_WITH_NOTES,
        _ if is_lecture => keys::SHARE_HOLDS_LECTURE,
        _ if texts[1].0 == ShareFormat::Card => keys::SHARE_HOLDS_PATH,
        Some(lesson) if lesson.custom_files.is_some() => keys::SHARE_HOLDS_OWN_LESSON,
        Some(_) => keys::SHARE_HOLDS_LESSON,
        None if store.study.practice.is_some() => keys::SHARE_HOLDS_PRACTICE,
        None if store.shown_question().is_some() => keys::SHARE_HOLDS_QUESTION,
        None => keys::SHARE_HOLDS_RUN,
    };
    ShareVm {
        note: store.fill(key, args![count = url.chars().count()]),
        warnings: warnings::link_warnings(store),
        length_note: (is_lecture && url.len() > MAX_MAIL_CHARS)
            .then(|| store.text(keys::SHARE_LONG_LINK)),
        code: qr_code(&url),
        rows: texts.into_iter().map(|(format, text)| snippet(store, format, text)).collect(),
        ..without_link
    }
}

fn snippet(store: &Store, format: ShareFormat, text: String) -> SnippetVm {
    let (name, label) = match format {
        ShareFormat::Link => ("link", keys::SHARE_LINK),
        ShareFormat::Backup => ("backup-link", keys::SHARE_BACKUP_LINK),
        ShareFormat::Card => ("card-link", keys::SHARE_CARD_LINK),
        ShareFormat::Iframe => ("frame", keys::SHARE_FRAME),
        ShareFormat::Element => ("tag", keys::SHARE_TAG),
        ShareFormat::SlideIframe => ("slide", keys::SHARE_SLIDE),
        ShareFormat::SlideElement => ("slide-tag", keys::SHARE_SLIDE_TAG),
        ShareFormat::Markdown => ("markdown", keys::SHARE_MARKDOWN),
        ShareFormat::FigureFile => ("figure-file", keys::FIGURE_FILE_FRAME),
        ShareFormat::FigureIframe => ("figure-frame", keys::FIGURE_SITE_FRAME),
        ShareFormat::FigureElement => ("figure-tag", keys::FIGURE_SITE_TAG),
    };
    let note = match format {
        ShareFormat::Element => Some(store.text(keys::SHARE_TAG_CORS)),
        ShareFormat::SlideIframe => Some(store.text(keys::SHARE_SLIDE_NOTE)),
        ShareFormat::SlideElement => Some(store.text(keys::SHARE_SLIDE_TAG_NOTE)),
        ShareFormat::Markdown if store.study.shows_title_slide() => None,
        ShareFormat::Markdown => {
            Some(store.fill(keys::SHARE_MARKDOWN_PICTURE, args![file = PICTURE_FILE]))
        }
        ShareFormat::FigureFile => {
            let file = store.view.figure.as_ref().map(|it| figure::file::name(&it.figure));
            file.map(|file| store.fill(keys::FIGURE_FILE_NOTE, args![file]))
        }
        ShareFormat::Link
        | ShareFormat::Backup
        | ShareFormat::Card
        | ShareFormat::Iframe
        | ShareFormat::FigureIframe
        | ShareFormat::FigureElement => None,
    };
    SnippetVm { name, label: store.text(label), text, note, export: Export::Share(format) }
}

fn add_offers(store: &Store) -> Vec<OfferVm> {
    let mut offers = Vec::new();
    if !store.offers().lecture.has_saved_lectures {
        return offers;
    }
    let mut offer = |name, label, action| offers.push(OfferVm { name, label, action });
    offer("add-to-lecture", store.text(keys::LECTURE_ADD), Lecture::Add(Addition::Screen).into());
    if let count @ 2.. = store.screen().addable_mark_count() {
        let label = store.fill(keys::LECTURE_ADD_ALL, args![count]);
        offer("add-all-marks", label, Lecture::Add(Addition::Marks).into());
    }
    if store.offers().lecture.lists_cards
        && store.study.lesson.as_ref().is_some_and(|it| it.custom_files.is_none())
    {
        offer(
            "choose-cards",
            store.text(keys::LECTURE_CHOOSE),
            View::Open(Panel::SlideList).into(),
        );
    }
    offers
}

/// Encodes a URL as a QR code. Returns `None` if it is too long.
fn qr_code(url: &str) -> Option<QrCodeVm> {
    if url.len() > MAX_QR_CHARS {
        return None;
    }
    let code = QrCode::encode_text(url, QrCodeEcc::Low).ok()?;
    let mut path = String::new();
    for y in 0..code.size() {
        for x in (0..code.size()).filter(|x| code.get_module(*x, y)) {
            let _ = write!(path, "M{} {}h1v1h-1z", x + QUIET_ZONE, y + QUIET_ZONE);
        }
    }
    Some(QrCodeVm { size: code.size() + 2 * QUIET_ZONE, path })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::action::{Client, Direction, Study, Time};
    use crate::store::base::prefs::Theme;
    use crate::store::fixture::lesson_files;
    use bilingual::html;
    use cluster::input::{Input, NetworkInput, NodeInput};
    use course::link::Link;

    fn store() -> Store {
        let mut store = Store::fresh();
        store.view.app_url = "https://example.org/raft/".to_owned();
        store
    }

    #[test]
    fn a_position_is_shared_as_a_link_an_iframe_and_an_element() {
        let mut store = store();
        store.reduce(Time::Back);
        let vm = share(&store);
        let link = &vm.rows[0].text;
        assert!(link.starts_with("https://example.org/raft/?locale=en&depth=etcd#r1."), "{link}");
        let read = Link::parse(link).expect("it is a link");
        assert_eq!(read.position, Some(store.position()));
        let (iframe, element) = (&vm.rows[1].text, &vm.rows[2].text);
        assert!(iframe.contains(
            "src=\"https://example.org/raft/embed.html?locale=en&amp;depth=etcd&amp;title="
        ));
        assert!(element.contains("<raft-glass locale=\"en\" depth=\"etcd\" link=\"#r1."));
        assert!(element.contains("src=\"https://example.org/raft/raft-glass.js\""));
        let fallback = format!("<a href=\"{}\">", html::escape(link));
        assert!(element.contains(&fallback), "the element has a fallback link");
    }

    #[test]
    fn each_step_has_its_own_title() {
        let mut store = store();
        let before = share(&store).embed_form.default_title;
        store.reduce(Time::Back);
        assert_ne!(share(&store).embed_form.default_title, before);
    }

    #[test]
    fn both_embeds_have_the_chosen_title_and_theme_but_the_link_has_neither() {
        let mut store = store();
        let link = share(&store).rows[0].text.clone();
        store.reduce(View::EmbedTitle(" \"Q&A\" <1> ".to_owned()));
        store.reduce(View::EmbedTheme(Theme::Dark));
        let rows = share(&store).rows;
        let (iframe, element) = (&rows[1].text, &rows[2].text);
        let escaped = "&quot;Q&amp;A&quot; &lt;1&gt;";
        assert!(iframe.starts_with(&format!("<iframe title=\"{escaped}\" ")), "{iframe}");
        assert!(iframe.contains("&amp;theme=dark&amp;title=%22Q%26A%22"), "{iframe}");
        assert!(element.contains(&format!(">{escaped}</a>")), "{element}");
        assert!(element.contains(" theme=\"dark\" "), "{element}");
        assert_eq!(rows[0].text, link);

        store.reduce(View::Open(Panel::Share));
        let element = &share(&store).rows[2].text;
        assert!(!element.contains(escaped) && element.contains(" theme=\"dark\" "), "{element}");
    }

    #[test]
    fn an_excerpt_of_a_lesson_is_shared_with_the_same_cards() {
        const LESSON: &str = "07-when-logs-disagree";
        let open = |options: &[(&str, &str)]| {
            let mut store = Store::with_options(options);
            store.reduce(Study::Start(Box::new(lesson_files(LESSON))));
            store
        };
        let place = |store: &Store| {
            let lesson = store.study.lesson.as_ref().unwrap();
            (lesson.card_index, lesson.card_count())
        };
        let steps = crate::store::base::catalogue::path_steps("hour").unwrap();
        let step = steps.iter().position(|it| it.target == LESSON);
        let mut author = store();
        author.reduce(Study::OpenPath { path: "hour".into(), step });
        author.reduce(Study::Start(Box::new(lesson_files(LESSON))));
        author.reduce(Study::TurnCard(Direction::Next));
        let query = author.screen().share_query(&author.playback).unwrap();
        let options = Vec::from_iter(query[1..].split('&').filter_map(|it| it.split_once('=')));
        assert_eq!(place(&open(&options)), place(&author));
        assert!(place(&author).1 < place(&open(&[("lesson", LESSON)])).1);
    }

    #[test]
    fn markdown_links_the_picture_and_keeps_the_authors_caption_as_text() {
        let mut store = store();
        store.open_script_text("cluster\n# n1 [leads] <now>.\ncampaign 1\nrun 1s\nmark a\n");
        store.reduce(Time::End);
        let rows = share(&store).rows;
        let (text, url) = (r"n1 \[leads\] &#60;now\>.", &rows[0].text);
        assert_eq!(rows[5].text, format!("[![{text}](raftglass.png)]({url})\n\n[{text}]({url})"));
        let lines = crate::view_model::share::text::caption(&store);
        assert_eq!(lines.last().map(String::as_str), Some("n1 [leads] <now>."));
    }

    #[test]
    fn the_snippets_for_slides_have_the_projector_theme_and_the_iframe_comes_first() {
        let mut store = store();
        store.reduce(View::EmbedTheme(Theme::Dark));
        let mut rows = share(&store).rows;
        rows.retain(|row| row.name.starts_with("slide"));
        let [iframe, element] = [&rows[0].text, &rows[1].text];
        assert!(
            iframe.starts_with("<iframe") && iframe.contains("theme=projector&amp;controls=mini")
        );
        assert!(element.contains(" theme=\"projector\" controls=\"mini\" "), "{element}");
        assert!(!iframe.contains("dark") && !element.contains("dark"));
    }

    #[test]
    fn only_the_elements_have_a_note_about_the_cors_header() {
        for row in share(&store()).rows {
            let note = row.note.unwrap_or_default();
            let is_element = row.text.contains("<raft-glass");
            assert_eq!(note.contains("Access-Control-Allow-Origin: *"), is_element);
        }
    }

    /// Simulates an hour in class: a few dozen inputs and their consequences.
    #[test]
    fn a_classroom_run_fits_into_two_thousand_characters() {
        let mut store = store();
        for turn in 0..40 {
            store.reduce(Client::Propose { via: None, text: format!("x={turn}") });
            store.repeat(25, Time::Step);
            match turn % 10 {
                3 => store.reduce(Input::Node(3, NodeInput::Crash)),
                6 => store.reduce(Input::Node(3, NodeInput::Restart)),
                8 => store.reduce(Input::Network(NetworkInput::Isolate { node: 2 })),
                9 => store.reduce(Input::Network(NetworkInput::Heal)),
                _ => Vec::new(),
            };
        }
        let steps = store.run.timeline.len();
        let length = share(&store).rows[0].text.len();
        assert!(steps > 1_000 && length < 2_000, "{steps} steps, {length} characters");
    }

    #[test]
    fn only_a_short_url_has_a_qr_code() {
        let code = qr_code("https://example.org").expect("it is short");
        assert_eq!(code.size, 25 + 2 * QUIET_ZONE);
        assert!(code.path.starts_with("M4 4h1v1h-1z"));
        assert_eq!(super::qr_code(&"x".repeat(MAX_QR_CHARS + 1)), None);
    }

    #[test]
    fn an_embed_opens_a_tab_only_on_request_and_its_preview_does_the_same() {
        for tab in ["history", "message", "progress"] {
            let mut store = Store::with_options(&[("nodes", "5"), ("tab", tab)]);
            for is_wanted in [false, true] {
                let vm = share(&store);
                let markup = vm.rows.iter().filter(|row| ["frame", "tag"].contains(&row.name));
                for text in markup.map(|row| &row.text).chain([&vm.embed_form.preview_url.unwrap()])
                {
                    assert_eq!(text.contains(&format!("tab={tab}")), is_wanted, "{text}");
                }
                store.reduce(vm.embed_form.tab.unwrap().action);
            }
        }
    }
}
