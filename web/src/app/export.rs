//! Performs exports: downloads images and files, and copies texts and links.

use super::{App, Msg};
use crate::effects::storage::WebStorage;
use crate::effects::{self, files, fonts, image, lessons, packager};
use diagram::Still;
use gloo_timers::callback::Timeout;
use model::action::{Export, Time, View};
use model::i18n::{Key, keys};
use model::view_model::learn::lesson;
use model::view_model::share;
use model::view_model::share::figure::file::FigureFile;
use model::view_model::share::text;
use web_sys::Element;
use yew::Context;

pub(super) const SVG_FILE: &str = "raftglass.svg";

impl App {
    /// Performs an export. On failure, returns the locale key of the notice to show.
    pub(super) fn export(&self, ctx: &Context<Self>, export: Export) -> Result<(), Key> {
        let store = &self.store;
        let root: Element = self.root.cast().ok_or(keys::NOTICE_NO_PICTURE)?;
        let download = |name, text: &str| files::download_text(&root, name, "text/plain", text);
        let url = |end: &str| store.view.app_url.clone() + end;
        match export {
            // A picture leaves out the markers that are moving.
            Export::Svg | Export::Png if store.playback.is_playing() => {
                let link = ctx.link().clone();
                link.send_message(Msg::Dispatch(Time::TogglePlay.into()));
                Timeout::new(0, move || link.send_message(Msg::Dispatch(export.into()))).forget();
            }
            Export::Svg | Export::Png => {
                let mut diagrams = share::picture::diagrams(store);
                diagrams.iter_mut().for_each(Still::trim_width);
                let svg = image::svg(store.view.prefs.theme, &diagrams, &text::caption(store));
                let (svg, base) =
                    (svg.ok_or(keys::NOTICE_NO_PICTURE)?, store.view.base_url.clone());
                wasm_bindgen_futures::spawn_local(async move {
                    let svg = svg.with_fonts(&base).await;
                    if export == Export::Svg {
                        files::download_text(&root, SVG_FILE, "image/svg+xml", &svg.text);
                    } else if let Some(url) = svg.to_png_url().await {
                        files::download(&root, share::PICTURE_FILE, &url);
                    }
                });
            }
            Export::Figure => self.download_figure(ctx, root).ok_or(keys::NOTICE_NO_PICTURE)?,
            Export::Text => {
                self.copy(ctx, text::describe_state(store.scene(), &store.study, &store.view))
            }
            Export::Script => download("raftglass.raft", &store.view.script.text),
            Export::Run => download("raftglass.raft", &store.run.to_script()),
            Export::Backup => {
                download("raftglass-work.txt", &store.export_work(&WebStorage::local()))
            }
            Export::ResultLink => {
                let card = lesson::card(store);
                let link = card.and_then(|card| card.result_link);
                self.copy(ctx, link.ok_or(keys::NOTICE_TOO_LONG)?);
            }
            Export::MyLecture => {
                self.copy(ctx, share::my_lecture_url(store).ok_or(keys::LECTURE_NO_LINK)?)
            }
            Export::Package => {
                let activity = share::package(store).ok_or(keys::SHARE_NO_PACKAGE)?;
                self.send(View::Notify(keys::NOTICE_PACKAGING));
                ctx.link().send_future(async move {
                    let key = match packager::download(&activity).await {
                        Some(()) => keys::NOTICE_PACKAGED,
                        None => keys::NOTICE_NOT_PACKAGED,
                    };
                    Msg::Dispatch(View::Notify(key).into())
                });
            }
            Export::OpenFullApp => effects::open_window(&url(&store
                .screen()
                .share_query(&store.playback)
                .or(Err(keys::NOTICE_TOO_LONG))?)),
            Export::Share(format) => {
                self.copy(ctx, share::text_to_copy(store, format).ok_or(keys::NOTICE_TOO_LONG)?)
            }
        }
        Ok(())
    }

    fn download_figure(&self, ctx: &Context<Self>, root: Element) -> Option<()> {
        let (file, base) = (FigureFile::new(&self.store).ok()?, self.store.view.base_url.clone());
        let link = ctx.link().clone();
        self.send(View::Notify(keys::FIGURE_PREPARING));
        wasm_bindgen_futures::spawn_local(async move {
            match figure_html(&file, &base).await {
                Some(html) => files::download_text(&root, &file.name(), "text/html", &html),
                None => link.send_message(Msg::Dispatch(View::AssetFetchFailed.into())),
            }
            link.send_message(Msg::Dispatch(View::Withdraw(keys::FIGURE_PREPARING).into()));
        });
        Some(())
    }

    /// Copies text to the clipboard and reports the outcome in a notice.
    fn copy(&self, ctx: &Context<Self>, text: String) {
        let root = self.root.cast();
        ctx.link().send_future(async move {
            let key = if files::copy(root, text).await {
                keys::NOTICE_COPIED
            } else {
                keys::NOTICE_NOT_COPIED
            };
            Msg::Dispatch(View::Notify(key).into())
        });
    }
}

/// Fetches the parts that every figure has, and writes its file. `base` is the URL of the app's
/// assets.
pub(super) async fn figure_html(file: &FigureFile, base: &str) -> Option<String> {
    let fetch = |name| lessons::fetch_text(format!("{base}{name}"));
    let mut css = fonts::rules(base, file.has_code()).await?;
    for name in ["tokens.css", "figure.css"] {
        css += &fetch(name).await?;
    }
    Some(file.write(&css, &fetch("figure-player.js").await?))
}
