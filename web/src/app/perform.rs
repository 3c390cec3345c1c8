//! Performs the store's effects and turns their results into actions.

use super::export::figure_html;
use super::slide_export::Job;
use super::{App, Msg, Reply, is_new_run};
use crate::effects::dropped::{self, Dropped};
use crate::effects::lessons::{self, Loaded};
use crate::effects::speaker::{SpeakerRequest, SpeakerWindow};
use crate::effects::{self, image};
use crate::host::api::{ApiError, Output};
use crate::host::events;
use model::action::{Action, Lecture, Run, Study, View};
use model::assets;
use model::i18n::keys;
use model::slide_export::Slides;
use model::store::Store;
use model::store::effect::Effect;
use model::store::study::lesson::LessonFiles;
use model::view_model::lecture::speaker::{self, SpeakerVm};
use model::view_model::share;
use model::view_model::share::figure::file::FigureFile;
use std::cell::RefCell;
use std::rc::Rc;
use wasm_bindgen::JsValue;
use yew::Context;

impl App {
    pub(super) fn perform_all(&mut self, ctx: &Context<Self>, effects: Vec<Effect>) {
        for effect in effects {
            self.perform(ctx, effect);
        }
        self.check_initial_logs();
        self.fetch_lecture_steps(ctx);
        self.update_slide_job();
    }

    /// Fetches the lessons and scripts of the open lecture that have not been requested yet.
    fn fetch_lecture_steps(&mut self, ctx: &Context<Self>) {
        while let Some(request) = self.store.next_step_request() {
            let base = self.store.view.base_url.clone();
            ctx.link().send_future(async move {
                let files = lessons::fetch_step(&base, &request).await;
                Msg::Dispatch(Lecture::Fetched(request, Box::new(files)).into())
            });
        }
    }

    /// Starts or drops the export of slides, so that it runs exactly while the store says so.
    fn update_slide_job(&mut self) {
        if !self.store.view.slides.is_running() {
            self.slide_job = None;
        } else if self.slide_job.is_none() {
            self.slide_job_count += 1;
            self.slide_job = Slides::new(&self.store).map(|slides| Job {
                slides: Rc::new(RefCell::new(slides)),
                base_url: self.store.view.base_url.clone(),
                dispatch: self.dispatch.clone(),
            });
        }
    }

    /// Asks the solver about the logs of the run's `disk` lines, unless it has been asked already.
    fn check_initial_logs(&mut self) {
        let Some(logs) = self.store.run.take_unchecked_logs(self.store.locale()) else {
            return;
        };
        let (tag, dispatch) = (self.store.locale().tag(), self.dispatch.clone());
        wasm_bindgen_futures::spawn_local(async move {
            if let Some(reason) = effects::solver::why_impossible(&logs, tag).await {
                dispatch.emit(Run::ImpossibleLogs { logs, reason }.into());
            }
        });
    }

    /// Fetches an asset that an action needs, then dispatches the action. Shows a notice if the
    /// fetch fails. If the action starts a new run, its fetch supersedes any earlier fetch of a
    /// run.
    pub(super) fn fetch_then_apply(&mut self, ctx: &Context<Self>, file: String, action: Action) {
        let url = format!("{}{file}", self.store.view.base_url);
        let request = is_new_run(&action).then(|| self.pending_fetch.begin());
        ctx.link().send_future(async move {
            let text = lessons::fetch_text(url).await;
            let is_loaded = text.is_some_and(|text| assets::add(&file, &text));
            let action = if is_loaded { action } else { View::AssetFetchFailed.into() };
            match request {
                Some(request) => Msg::Fetched { request, action },
                None => Msg::Dispatch(action),
            }
        });
    }

    /// Performs one effect. Asynchronous results come back as messages.
    fn perform(&mut self, ctx: &Context<Self>, effect: Effect) {
        let link = ctx.link();
        match effect {
            Effect::FetchLesson(location) => {
                let (base, request) =
                    (self.store.view.base_url.clone(), self.pending_fetch.begin());
                link.send_future(async move {
                    let missing = Study::Missing(location.id.to_owned());
                    let loaded = lessons::fetch(&base, location).await;
                    let study = loaded.map_or(missing, |files| Study::Start(Box::new(files)));
                    Msg::Fetched { request, action: study.into() }
                });
            }
            Effect::StartLesson(files) => link.send_message(Msg::Fetched {
                request: self.pending_fetch.begin(),
                action: Study::Start(files).into(),
            }),
            Effect::FetchTranslation { id, file, tag } => {
                let url = format!("{}{file}", self.store.view.base_url);
                link.send_future(async move {
                    let text = lessons::fetch_text(url).await.unwrap_or_default();
                    Msg::Dispatch(Study::Translated { id: id.to_owned(), tag, text }.into())
                });
            }
            Effect::FetchSource(url) => {
                let request = self.pending_fetch.begin();
                let base = self.store.view.base_url.clone();
                link.send_future(async move {
                    let loaded = lessons::fetch_from(&url, &base).await;
                    let action = match loaded {
                        Ok(Some(Loaded::Lesson(files))) => Study::Start(Box::new(files)).into(),
                        Ok(Some(Loaded::Script(text))) => {
                            Run::ScriptLoaded { text, open_now: true }.into()
                        }
                        Ok(None) => Run::SourceMissing(url).into(),
                        Err(error) => Run::FileUnreadable(error).into(),
                    };
                    Msg::Fetched { request, action }
                });
            }
            Effect::OpenSpeakerWindow => self.open_speaker(ctx),
            Effect::SavePrevious(run) => self.autosave.save_previous(&run),
            Effect::LoadSavedWork => self.autosave.load_saved_work(&self.store),
            Effect::DeleteSavedWork => self.autosave.delete_saved_work(&self.store),
            Effect::DeleteSavedRun(name) => self.autosave.delete_saved_run(&name),
            Effect::Import(documents) => {
                self.autosave.import(&documents);
                self.read_lectures(ctx);
            }
            Effect::SaveLectures(writes) => {
                self.autosave.save_lectures(&writes);
                self.read_lectures(ctx);
            }
            Effect::FocusProposal => {
                // The field may only appear in the redraw, which is complete when this task runs.
                let root = self.root.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    effects::focus_proposal(root.cast());
                });
            }
            Effect::Export(export) => {
                if let Err(notice) = self.export(ctx, export) {
                    self.send(View::Notify(notice));
                }
            }
        }
    }

    /// Passes the result of a host API call to `reply`, after drawing the picture or writing the
    /// figure that it has asked for.
    pub(super) fn reply(&self, result: Result<Output, ApiError>, reply: Reply) {
        match result {
            Ok(Output::Svg(caption)) => {
                let error = || ApiError::new("no-picture", "the diagram cannot be exported");
                reply(self.picture(&caption).map(JsValue::from).ok_or_else(error));
            }
            Ok(Output::Figure) => {
                let file = match FigureFile::new(&self.store) {
                    Ok(file) => file,
                    Err(why) => return reply(Err(ApiError::new("no-picture", why))),
                };
                let base = self.store.view.base_url.clone();
                wasm_bindgen_futures::spawn_local(async move {
                    let error =
                        || ApiError::new("rest", "a part of the figure could not be loaded");
                    reply(figure_html(&file, &base).await.map(JsValue::from).ok_or_else(error));
                });
            }
            result => reply(result.map(|output| events::to_js(&output))),
        }
    }

    /// Returns the diagrams on the screen as SVG text, which has the same size at every step.
    fn picture(&self, caption: &[String]) -> Option<String> {
        let diagrams = share::picture::diagrams(&self.store);
        Some(image::svg(self.store.view.prefs.theme, &diagrams, caption)?.text)
    }

    /// Dispatches an action through the component's message queue.
    pub(super) fn send(&self, action: impl Into<Action>) {
        self.dispatch.emit(action.into());
    }

    /// Reads dropped or chosen files in the background and opens them. Always returns `false`,
    /// because nothing has changed yet.
    pub(super) fn open_dropped(&mut self, ctx: &Context<Self>, dropped: Dropped) -> bool {
        let link = ctx.link().clone();
        ctx.link().send_future(async move {
            let is_import = matches!(dropped, Dropped::Work(_));
            let opened = match dropped::read(dropped).await {
                Ok(opened) => opened,
                Err(error) => return Msg::Dispatch(Run::FileUnreadable(error).into()),
            };
            let open = Msg::Dispatch(match opened.content {
                Loaded::Script(text) | Loaded::Lesson(LessonFiles { script: text, .. })
                    if is_import =>
                {
                    Run::ImportWork(text).into()
                }
                Loaded::Lesson(files) => Study::StartDropped(Box::new(files)).into(),
                Loaded::Script(text) => Run::ScriptLoaded { text, open_now: false }.into(),
            });
            let Some(names) = opened.subset_names else {
                return open;
            };
            link.send_message(open);
            Msg::Dispatch(View::OnlyOpened(names).into())
        });
        false
    }

    /// Reconnects to an open speaker window. An embed has none, and must not take another page's.
    pub(super) fn reconnect_speaker(ctx: &Context<Self>, store: &Store) -> Option<SpeakerWindow> {
        let on_request = ctx.link().callback(Msg::SpeakerRequest);
        store.view.is_standalone.then(|| SpeakerWindow::reconnect(on_request))?
    }

    /// Opens or raises the speaker window. Shows a notice if the browser blocks it.
    fn open_speaker(&mut self, ctx: &Context<Self>) {
        let is_open = match &self.speaker {
            Some(speaker) => speaker.show().is_some(),
            None => {
                self.speaker = SpeakerWindow::new(ctx.link().callback(Msg::SpeakerRequest));
                self.speaker.is_some()
            }
        };
        if !is_open {
            self.send(View::Notify(keys::NOTICE_NO_WINDOW));
        }
    }

    /// Handles a request from the speaker window. Always returns `false`, because any action is
    /// dispatched separately.
    pub(super) fn on_speaker_request(
        &mut self,
        ctx: &Context<Self>,
        request: SpeakerRequest,
    ) -> bool {
        match request {
            SpeakerRequest::Action(name) => {
                if let Some(action) = speaker::action(&self.store, &name) {
                    ctx.link().send_message(Msg::Key(action));
                }
            }
            // Keep the channel after `Closed`, because the window may only be reloading.
            SpeakerRequest::Opened | SpeakerRequest::Closed => {
                if let Some(window) = &mut self.speaker {
                    window.is_open = request == SpeakerRequest::Opened;
                    self.update_speaker();
                }
            }
        }
        false
    }

    /// Sends the current notes and diagram to the speaker window if an update is due.
    pub(super) fn update_speaker(&mut self) {
        let playing = self.store.playback.is_playing();
        if !self.speaker.as_ref().is_some_and(|window| window.needs_update(playing)) {
            return;
        }
        let picture = self.picture(&[]).unwrap_or_default();
        if let Some(window) = &mut self.speaker {
            window.update(&SpeakerVm { picture, ..speaker::speaker(&self.store) });
        }
    }
}
