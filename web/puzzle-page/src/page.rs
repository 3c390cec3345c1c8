//! The root component, which connects the state to the browser.

use crate::autosave::{Autosave, Entry, Tab};
use crate::browser::{self, Options};
use crate::host::{self, Host};
use crate::link::Proof;
use crate::state::{Action, Edit, Notice, State};
use crate::view;
use bilingual::Language;
use catalogues::puzzle::page as templates;
use puzzle::Reachability;
use puzzle::exercise::{ExerciseLink, Level};
use yew::{Component, Context, Html};

const SELECTED_CELL: &str = ".puzzle-cell.is-selected input";
const GRADE: &str = "[data-name=grade]";

/// A row of controls that a button opens.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    NewPuzzle,
    Share,
}

#[derive(Clone, Debug)]
pub(crate) enum Message {
    Apply(Action),
    /// Applies the action, then focuses the selected cell.
    ApplyAndFocus(Action),
    Toggle(Panel),
    NewExercise(Level),
    Play(Proof),
    /// Copies the field with this `data-name`.
    Copy(&'static str),
    SetLanguage(Language),
    /// Continues the exercise from the host page's state.
    Resume(String),
    DownloadPackage,
    SetDownload(Download),
    SetPackageSize(Option<u32>),
}

/// The progress of a SCORM package.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Download {
    Building,
    Started,
    Failed,
}

pub(crate) struct Page {
    pub state: State,
    pub options: Options,
    /// `None` if the host page keeps the work. The page then offers no other puzzle.
    pub autosave: Option<Autosave>,
    /// The fragment that the page was opened with, without answers. Only its results are reported.
    assigned: String,
    /// The fragment of the last reported result.
    reported: Option<String>,
    pub can_package: bool,
    pub download: Option<Download>,
    /// The size of the exercise's SCORM package in bytes, once it has been measured.
    pub package_size: Option<u32>,
    pub panel: Option<Panel>,
    /// The `data-name` of the field that was just copied.
    pub copied: Option<&'static str>,
    /// The selector of the element to focus after the next render.
    focus: Option<&'static str>,
}

impl Page {
    fn apply(&mut self, action: Action) {
        match action {
            Action::Load(_) => self.panel = None,
            Action::Submit => self.focus = Some(GRADE),
            // The field has become another entry or the empty cell.
            Action::Edit(Edit::SetTerm(ref text)) if text.trim().is_empty() => {
                self.focus = Some(SELECTED_CELL);
            }
            _ => {}
        }
        let entry = Entry::after(&action);
        self.state.apply(action);
        self.save(entry);
    }

    fn save(&mut self, entry: Entry) {
        if let Some(autosave) = &mut self.autosave {
            autosave.save(&mut self.options, &self.state, entry);
        }
    }

    /// Reports the result of the assigned exercise if it has changed.
    fn report(&mut self, host: &Host) -> Option<()> {
        let attempt = self.state.attempt.as_ref()?;
        let fragment = attempt.fragment();
        if attempt.blank_fragment() != self.assigned || self.reported.as_ref() == Some(&fragment) {
            return None;
        }
        let url = self.options.full_page_url(&fragment);
        self.reported = Some(fragment);
        host.report(&host::result(attempt, &url))
    }

    /// Describes the open exercise for the script that builds its package.
    fn activity(&self, context: &Context<Self>) -> Option<serde_json::Value> {
        let attempt = self.state.attempt.as_ref()?;
        let title = view::View::new(self, context.link()).package_title(attempt);
        Some(host::activity(attempt, &title, browser::tag(self.options.language)))
    }

    fn measure_package(&self, context: &Context<Self>) -> Option<()> {
        let size = context.props().clone().measure_package(self.activity(context)?);
        context.link().send_future(async { Message::SetPackageSize(size.await) });
        Some(())
    }

    fn download_package(&mut self, context: &Context<Self>) -> Option<()> {
        let activity = self.activity(context)?;
        let download = context.props().clone().download_package(activity);
        context.link().send_future(async {
            Message::SetDownload(download.await.map_or(Download::Failed, |()| Download::Started))
        });
        self.download = Some(Download::Building);
        Some(())
    }

    /// Opens a run in the main app. An embed uses a new tab, because its iframe is too small.
    fn play(&self, proof: Proof) -> Result<(), bilingual::Localized> {
        let analysis = self.state.visible_answers().ok_or(templates::FIX_TEXT)?;
        let failure = match analysis.solution.reachability {
            Reachability::Unreachable(_) => templates::CANNOT_RUN,
            _ => templates::NO_RUN,
        };
        let fragment = proof.fragment(analysis).ok_or(failure)?;
        let url = self.options.url(view::MAIN_APP, &fragment);
        let opened = if self.options.is_embedded {
            browser::open_tab(&url)
        } else {
            browser::navigate(&url)
        };
        opened.ok_or(templates::TAB_BLOCKED)
    }
}

impl Component for Page {
    type Message = Message;
    type Properties = Host;

    fn create(context: &Context<Self>) -> Self {
        let mut options = Options::read();
        let is_embedded = options.is_embedded;
        let fragment = options.fragment();
        let (autosave, state) = match &context.props().state {
            Some(saved) => (None, State::resume(&fragment, saved)),
            None => {
                let (autosave, state) = Autosave::open(&mut options, is_embedded);
                (Some(autosave), state)
            }
        };
        let origin = autosave.as_ref().map_or(&*fragment, Autosave::origin);
        Self {
            assigned: State::open(origin).shared_fragment(),
            state,
            options,
            autosave,
            reported: None,
            can_package: context.props().packager.is_some(),
            download: None,
            package_size: None,
            panel: None,
            copied: None,
            focus: None,
        }
    }

    fn update(&mut self, context: &Context<Self>, message: Message) -> bool {
        // The size arrives by itself, and must not take away the confirmation of a copy.
        if !matches!(message, Message::SetPackageSize(_)) {
            self.copied = None;
        }
        match message {
            Message::Apply(action) => self.apply(action),
            Message::ApplyAndFocus(action) => {
                self.apply(action);
                self.focus = Some(SELECTED_CELL);
            }
            Message::Toggle(panel) => {
                self.panel = (self.panel != Some(panel)).then_some(panel);
                self.download.take_if(|it| *it != Download::Building);
                if self.panel == Some(Panel::Share) {
                    self.measure_package(context);
                }
            }
            Message::NewExercise(level) => {
                let link = ExerciseLink { seed: browser::random_seed(), level, answers: None };
                self.state = State::open(&link.to_string());
                self.panel = None;
                self.save(Entry::New);
            }
            Message::Play(proof) => self.state.notice = self.play(proof).err().map(Notice::Text),
            Message::Copy(name) => match browser::copy(&format!("[data-name={name}]")) {
                Some(()) => self.copied = Some(name),
                None => self.state.notice = Some(Notice::Text(templates::COPY_FAILED)),
            },
            Message::SetLanguage(language) => {
                self.options.set_language(language);
                if let Some(autosave) = &mut self.autosave {
                    autosave.write(&mut self.options, &self.state, Entry::Current);
                }
            }
            Message::Resume(saved) => {
                self.state = State::resume(&self.assigned, &saved);
                (self.autosave, self.panel) = (None, None);
                // The host page expects a result whenever it restores a state.
                self.reported.take_if(|_| !saved.is_empty());
            }
            Message::DownloadPackage if self.download == Some(Download::Building) => {}
            Message::DownloadPackage => _ = self.download_package(context),
            Message::SetDownload(download) => self.download = Some(download),
            Message::SetPackageSize(bytes) => self.package_size = bytes,
        }
        true
    }

    fn view(&self, context: &Context<Self>) -> Html {
        view::View::new(self, context.link()).render()
    }

    fn rendered(&mut self, context: &Context<Self>, _: bool) {
        let title = view::View::new(self, context.link()).title();
        browser::set_title(&format!("{title} · Raftglass"), self.options.language);
        if let Some(selector) = self.focus.take() {
            browser::focus(selector);
        }
        self.report(context.props());
    }
}
