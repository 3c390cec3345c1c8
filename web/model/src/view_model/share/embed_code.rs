//! The markup of the iframe and of the `<raft-glass>` element, and the form that adjusts it.

use crate::action::View;
use crate::i18n::{args, keys};
use crate::store::Store;
use crate::store::base::prefs::Theme;
use crate::view_model::labels::Choice;
use crate::view_model::{header, lecture, tabs};
use etcd_text::html;
use std::fmt::Write as _;

/// The style that limits an embed's height, leaving room for the sticky header of a course page.
/// The 340px minimum is for a host page inside an iframe that is sized to its content, where `svh`
/// would otherwise shrink the embed to nothing.
const MAX_HEIGHT: &str = "max-height: max(340px, 100svh - 56px)";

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
    let tab = store.text(tabs::label_key(store.view.prefs.tab, screen.depth()));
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
            Some(super::presenting_query(&lecture.link.for_students()?, store.locale()))
        }
        None => store.screen().embed_query(&store.playback).ok(),
    }
}

fn frame_url(store: &Store, relative_url: &str) -> String {
    let (query, fragment) = themed_query(store, relative_url);
    // The title is also in the URL, because the embedded page shows it while loading and cannot
    // read the iframe's `title` attribute.
    let title = activity::url::encode(&title(store));
    format!("{}/embed.html{query}&title={title}{fragment}", site_directory(store))
}

/// Returns the markup of the iframe. `relative_url` starts with `?`.
pub(super) fn iframe(store: &Store, relative_url: &str) -> String {
    format!(
        "<iframe title=\"{}\" src=\"{}\" loading=\"lazy\" allow=\"fullscreen; clipboard-write\" \
         width=\"100%\" height=\"640\" style=\"border: 0; {MAX_HEIGHT}\"></iframe>",
        html::escape(&title(store)),
        html::escape(&frame_url(store, relative_url))
    )
}

/// Returns the markup of the element and its `<script>`. `relative_url` starts with `?`.
pub(super) fn element(store: &Store, relative_url: &str) -> String {
    let (query, fragment) = themed_query(store, relative_url);
    let mut attributes = String::new();
    // `present` is not an attribute of the element.
    for pair in query.trim_start_matches('?').split('&').filter(|pair| *pair != "present") {
        let (name, value) = pair.split_once('=').unwrap_or((pair, ""));
        let _ = write!(attributes, " {name}=\"{}\"", html::escape(&activity::url::decode(value)));
    }
    if !fragment.is_empty() {
        let _ = write!(attributes, " link=\"{}\"", html::escape(fragment));
    }
    // The inner link is the fallback for feed readers and other places that run no scripts.
    format!(
        "<script type=\"module\" src=\"{}/raft-glass.js\"></script>\n\
         <raft-glass{attributes} style=\"{MAX_HEIGHT}\"><a href=\"{}{}\">{}</a></raft-glass>",
        site_directory(store),
        store.view.app_url,
        html::escape(relative_url),
        html::escape(&title(store))
    )
}

fn site_directory(store: &Store) -> &str {
    store.view.app_url.rsplit_once('/').unwrap_or_default().0
}

/// Splits a URL into its query, with the chosen theme added, and its fragment, including the `#`.
fn themed_query<'a>(store: &Store, relative_url: &'a str) -> (String, &'a str) {
    let fragment_start = relative_url.find('#').unwrap_or(relative_url.len());
    let (query, fragment) = relative_url.split_at(fragment_start);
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
