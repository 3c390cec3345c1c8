//! Exports pictures for slides. The component draws one picture at a time, and then downloads the
//! archive. Unmounting it cancels the export.
use super::export::SVG_FILE;
use crate::effects::{files, image, lessons, packager};
use gloo_timers::callback::Timeout;
use js_sys::Array;
use model::action::{Action, View};
use model::slide_export::{Advance, Slides};
use model::store::screen::slides::{Output, SlidesAction, Status};
use model::view_model::share::PICTURE_FILE;
use model::view_model::share::slides::SlideVm;
use std::cell::RefCell;
use std::fmt::Write as _;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use wasm_bindgen_futures::spawn_local;
use web_sys::Blob;
use yew::prelude::*;

/// PNG pixels per CSS pixel, which gives 1920×1080.
const PNG_SCALE: f64 = 1.5;

#[derive(Clone, Properties)]
pub(super) struct Job {
    pub slides: Rc<RefCell<Slides>>,
    /// The URL of the app's assets.
    pub base_url: String,
    pub dispatch: Callback<Action>,
}

impl PartialEq for Job {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.slides, &other.slides)
    }
}

impl Job {
    /// Moves toward the next slide. Returns `None` if that needs a file or a longer search, and
    /// then calls `resume` later. Dropping `timeout` cancels a search.
    pub(super) fn advance(
        &self,
        resume: Callback<()>,
        timeout: &mut Option<Timeout>,
    ) -> Option<Advance> {
        let next = self.slides.borrow_mut().advance();
        match next {
            Advance::Searching => *timeout = Some(Timeout::new(0, move || resume.emit(()))),
            Advance::Fetch(request) => {
                let job = self.clone();
                spawn_local(async move {
                    let files = lessons::fetch_step(&job.base_url, &request).await;
                    job.slides.borrow_mut().receive(request, files);
                    resume.emit(());
                });
            }
            next => return Some(next),
        }
        None
    }

    pub(super) fn report(&self, status: Status) {
        self.dispatch.emit(View::Slides(SlidesAction::Report(status)).into());
    }
}

pub(super) enum Msg {
    Advance,
    /// The slide has been drawn as SVG text and as a PNG.
    Drawn(String, Blob),
    Archived(Blob, Status),
    Failed,
}

#[derive(Default)]
pub(super) struct SlideExport {
    slide: Option<Box<SlideVm>>,
    /// The path and the content of each file so far.
    files: Array,
    captions: String,
    /// The last picture of a single slide, which has the answer if that is on screen.
    image: Option<(String, Blob)>,
    timeout: Option<Timeout>,
}

impl Component for SlideExport {
    type Message = Msg;
    type Properties = Job;

    fn create(ctx: &Context<Self>) -> Self {
        ctx.link().send_message(Msg::Advance);
        Self::default()
    }

    fn update(&mut self, ctx: &Context<Self>, message: Msg) -> bool {
        match message {
            Msg::Advance => self.advance(ctx),
            Msg::Drawn(svg, png) => {
                let output = ctx.props().slides.borrow().output;
                if output.is_one_image() {
                    (self.slide, self.image) = (None, Some((svg, png)));
                } else if let Some(slide) = self.slide.take() {
                    self.add_file(&format!("png/{}.png", slide.name), &png);
                    self.add_file(&format!("svg/{}.svg", slide.name), &svg.into());
                    let _ = writeln!(self.captions, "{} {}", slide.name, slide.caption);
                }
                self.advance(ctx);
            }
            Msg::Archived(archive, status) => {
                let saved = files::download_blob("raftglass-slides.zip", &archive);
                ctx.props().report(saved.map_or(Status::Failed, |()| status));
            }
            Msg::Failed => ctx.props().report(Status::Failed),
        }
        false
    }

    fn view(&self, _: &Context<Self>) -> Html {
        Html::default()
    }
}

impl SlideExport {
    /// Moves toward the next picture, and draws it once it is there.
    fn advance(&mut self, ctx: &Context<Self>) {
        let next = ctx.props().advance(ctx.link().callback(|()| Msg::Advance), &mut self.timeout);
        let progress = ctx.props().slides.borrow().progress();
        ctx.props().report(progress);
        match next {
            None => {}
            Some(Advance::Picture(slide)) => self.draw(ctx, slide),
            Some(Advance::Finished(status)) if self.image.is_some() => {
                let output = ctx.props().slides.borrow().output;
                ctx.props().report(self.download_image(output).map_or(Status::Failed, |()| status));
            }
            Some(Advance::Finished(status)) if status != Status::Failed => {
                self.add_file("captions.txt", &self.captions.as_str().into());
                let files = std::mem::take(&mut self.files);
                ctx.link().send_future(async move {
                    let archive = packager::archive(&files).await;
                    archive.map_or(Msg::Failed, |archive| Msg::Archived(archive, status))
                });
            }
            Some(_) => ctx.props().report(Status::Failed),
        }
    }

    fn draw(&mut self, ctx: &Context<Self>, slide: Box<SlideVm>) {
        let (svg, base) = (image::slide(&slide), ctx.props().base_url.clone());
        self.slide = Some(slide);
        let drawn = async move {
            let svg = svg?.with_fonts(&base).await;
            let png = svg.to_png(PNG_SCALE).await?;
            Some(Msg::Drawn(svg.text, png))
        };
        ctx.link().send_future(async { drawn.await.unwrap_or(Msg::Failed) });
    }

    fn download_image(&mut self, output: Output) -> Option<()> {
        let (svg, png) = self.image.take()?;
        if output == Output::Png {
            return files::download_blob(PICTURE_FILE, &png);
        }
        let body = web_sys::window()?.document()?.body()?;
        files::download_text(&body, SVG_FILE, "image/svg+xml", &svg);
        Some(())
    }

    fn add_file(&self, path: &str, content: &JsValue) {
        self.files.push(&Array::of2(&path.into(), content));
    }
}
