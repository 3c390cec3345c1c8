//! The markup of the iframe and of the `<raft-glass>` element, and the form that adjusts it.

use crate::action::View;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::prefs::Theme;
use crate::view_model::labels::Choice;
use crate::view_model::lecture;
use crate::view_model::page::{header, tabs};
use bilingual::html;
use std::fmt::Write as _;

/// The style that limits an embed's height, leaving room for the sticky header of a course page.
/// The 340px minimum is for a host page inside an iframe that is sized to its content, where `svh`
/// would otherwise shrink the embed to nothing.
const MAX_HEIGHT: &str = "max-height: max(340px, 100svh - 56px)";

/// A slide of reveal.js is 700 px high, of which its heading takes 100.
const SLIDE_STYLE: &str = "height: 580px";

/// The fields above the markup.
#[derive(Clone, Debug, PartialEq)]
pub struct EmbedFormVm {
    pub title: String,
    /// The title that applies while the field is empty.
    pub default_title: String,
    pub themes: Vec<Choice>,
    /// The checkbox that opens the current tab in the embed.
    pub tab: Option<Choice>,
    /// The URL of the embed alone.
    pub preview_url: Option<String>,
}

pub(super) fn form(store: &Store) -> EmbedFormVm {
    let draft = &store.view.embed_draft;
    let themes = [
        (Theme::Auto, keys::SHARE_THEME_AUTO),
        (Theme::Light, keys::SHARE_THEME_LIGHT),
        (Theme::Dark, keys::SHARE_THEME_DARK),
    ];
    let choice = |(theme, label)| Choice {
        label: store.text(label),
        selected: theme == draft.theme,
        action: View::EmbedTheme(theme).into(),
    };
    EmbedFormVm {
        title: draft.title.clone(),
        default_title: default_title(store),
        themes: themes.map(choice).to_vec(),
        tab: tab_choice(store),
        preview_url: relative_url(store).map(|url| frame_url(store, &url)),
    }
}

fn tab_choice(store: &Store) -> Option<Choice> {
    let screen = store.screen();
    screen.embeddable_tab(&store.playback)?;
    let tab = store.text(tabs::label_key(store.screen().tab(), screen.depth()));
    let selected = screen.embeds_tab();
    Some(Choice {
        label: store.fill(keys::SHARE_EMBED_TAB, args![tab]),
        selected,
        action: View::EmbedTab(!selected).into(),
    })
}

/// Returns the query and the fragment of the embed, or `None` if it does not fit in a link.
pub(super) fn relative_url(store: &Store) -> Option<String> {
    match store.current_slide() {
        Some((lecture, _)) => {
            Some(lecture.link.for_students()?.to_url(&super::presenting_parameters(store.locale())))
        }
        None => store.screen().embed_query(&store.playback).ok(),
    }
}

fn frame_url(store: &Store, relative_url: &str) -> String {
    frame_url_with(store, relative_url, &themed_query(store, relative_url).0)
}

/// Returns the URL with the options in `query`, and with the fragment of `relative_url`.
fn frame_url_with(store: &Store, relative_url: &str, query: &str) -> String {
    let (_, fragment) = split_url(relative_url);
    // The title is also in the URL, because the embedded page shows it while loading and cannot
    // read the iframe's `title` attribute.
    let title = activity::url::encode(&title(store));
    format!("{}/embed.html{query}&title={title}{fragment}", site_directory(store))
}

/// Returns the markup of the iframe. `relative_url` starts with `?`.
pub(super) fn iframe(store: &Store, relative_url: &str) -> String {
    iframe_with(store, &frame_url(store, relative_url), MAX_HEIGHT)
}

/// Like [`iframe`], with large text and only the controls that step and play.
pub(super) fn iframe_for_slide(store: &Store, relative_url: &str) -> String {
    iframe_with(
        store,
        &frame_url_with(store, relative_url, &slide_query(relative_url)),
        SLIDE_STYLE,
    )
}

fn iframe_with(store: &Store, url: &str, style: &str) -> String {
    format!(
        "<iframe title=\"{}\" src=\"{}\" loading=\"lazy\" allow=\"fullscreen; clipboard-write\" \
         width=\"100%\" height=\"640\" style=\"border: 0; {style}\"></iframe>",
        html::escape(&title(store)),
        html::escape(url)
    )
}

fn slide_query(relative_url: &str) -> String {
    format!("{}&theme=projector&controls=mini", split_url(relative_url).0)
}

/// Returns the markup of the element and its `<script>`. `relative_url` starts with `?`.
pub(super) fn element(store: &Store, relative_url: &str) -> String {
    element_with(store, relative_url, &themed_query(store, relative_url).0, MAX_HEIGHT)
}

/// Like [`element`], with large text and only the controls that step and play.
pub(super) fn element_for_slide(store: &Store, relative_url: &str) -> String {
    element_with(store, relative_url, &slide_query(relative_url), SLIDE_STYLE)
}

/// Returns an element with the options in `query`, and with the fragment of `relative_url`.
fn element_with(store: &Store, relative_url: &str, query: &str, style: &str) -> String {
    titled_element(store, relative_url, query, style, &title(store))
}

fn titled_element(
    store: &Store,
    relative_url: &str,
    query: &str,
    style: &str,
    title: &str,
) -> String {
    let (_, fragment) = split_url(relative_url);
    let mut attributes = String::new();
    let options = activity::url::parameters(query.trim_start_matches('?'));
    // `present` is not an attribute of the element.
    for (name, value) in options.filter(|(name, _)| name != "present") {
        let _ = write!(attributes, " {name}=\"{}\"", html::escape(&value));
    }
    if !fragment.is_empty() {
        let _ = write!(attributes, " link=\"{}\"", html::escape(fragment));
    }
    // The inner link is the fallback for feed readers and other places that run no scripts.
    format!(
        "<script type=\"module\" src=\"{}/raft-glass.js\"></script>\n\
         <raft-glass{attributes} style=\"{style}\"><a href=\"{}{}\">{}</a></raft-glass>",
        site_directory(store),
        store.view.app_url,
        html::escape(relative_url),
        html::escape(title)
    )
}

/// Returns the iframe and the element of a figure. `options` are the parameters that make a figure
/// of the step at `relative_url`.
pub(super) fn of_figure(
    store: &Store,
    relative_url: &str,
    options: &str,
    title: &str,
    height: i32,
) -> [String; 2] {
    let (query, fragment) = split_url(relative_url);
    let url = format!("{}/embed.html{query}{options}{fragment}", site_directory(store));
    let query = format!("{query}{options}");
    [
        figure_iframe(&url, title, height),
        titled_element(store, relative_url, &query, "max-width: 900px", title),
    ]
}

pub(super) fn figure_iframe(url: &str, title: &str, height: i32) -> String {
    format!(
        "<iframe title=\"{}\" src=\"{}\" loading=\"lazy\" width=\"100%\" height=\"{height}\" \
         style=\"border: 0\"></iframe>",
        html::escape(title),
        html::escape(url)
    )
}

fn site_directory(store: &Store) -> &str {
    store.view.app_url.rsplit_once('/').unwrap_or_default().0
}

/// Splits a URL into its query and its fragment, including the `#`.
fn split_url(relative_url: &str) -> (&str, &str) {
    relative_url.split_at(relative_url.find('#').unwrap_or(relative_url.len()))
}

/// Like [`split_url`], with the chosen theme added to the query.
fn themed_query<'a>(store: &Store, relative_url: &'a str) -> (String, &'a str) {
    let (query, fragment) = split_url(relative_url);
    match store.view.embed_draft.theme {
        Theme::Auto => (query.to_owned(), fragment),
        theme => (format!("{query}&theme={}", theme.as_str()), fragment),
    }
}

fn title(store: &Store) -> String {
    match store.view.embed_draft.title.trim() {
        "" => default_title(store),
        typed => typed.to_owned(),
    }
}

fn default_title(store: &Store) -> String {
    format!("Raftglass: {}", content_name(store))
}

/// Returns a name that distinguishes this embed from other embeds on the same page.
fn content_name(store: &Store) -> String {
    if store.current_slide().is_some() {
        return lecture::name(store.lectures.open.as_ref(), store.locale());
    }
    let name = header::title(store.scene(), &store.study);
    let labelled = |name: String, text: String| store.fill(keys::WORD_LABELLED, args![name, text]);
    if let Some(lesson) = &store.study.lesson {
        let card = lesson.text(store.locale()).and_then(|text| text.card(&lesson.anchor().name));
        return match card {
            Some(card) if lesson.card_index > 0 => labelled(name, card.title.clone()),
            _ => name,
        };
    }
    if let Some(practice) = &store.study.practice {
        return format!("{name} {}", practice.link.seed);
    }
    let step = store.fill(keys::SHARE_TITLE_AT_STEP, args![name, position = store.position()]);
    if store.study.predict.is_on { labelled(store.text(keys::PREDICT_TOGGLE), step) } else { step }
}
