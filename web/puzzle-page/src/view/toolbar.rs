//! The controls above and below the diagram.

use super::{View, exercise::level_name};
use crate::link::Proof;
use crate::page::{Download, Message, Panel};
use crate::state::{Action, Attempt, Edit, Field, HIDDEN_SOLUTION, PRESETS};
use bilingual::html::escape;
use bilingual::{Args, Localized};
use catalogues::puzzle::page as text;
use puzzle::exercise::Level;
use web_sys::HtmlInputElement;
use yew::{Html, InputEvent, TargetCast, html};

/// The height in pixels of the iframe that *Share* offers.
const EMBED_HEIGHT: u32 = 720;
/// PHP's default `upload_max_filesize`, in bytes.
const UPLOAD_LIMIT: u32 = 2 << 20;

impl View<'_> {
    pub(super) fn toolbar(&self) -> Html {
        let attempt = self.state.attempt.as_ref();
        let hint = attempt.map_or(text::HINT, |_| text::EXERCISE_HINT);
        let is_open = self.page.panel == Some(Panel::NewPuzzle);
        let edit = Message::Apply(Action::Load(self.state.text.clone()));
        html! {
            <>
                <div class="puzzle-bar">
                    <p class="note">{ self.text(hint) }</p>
                    if attempt.is_none() {
                        <button type="button" class="button" data-name="undo"
                            disabled={!self.state.can_undo()}
                            onclick={self.send(Message::Apply(Action::Undo))}>
                            { self.text(text::UNDO) }
                        </button>
                        { self.button("add-node", text::ADD_NODE,
                            Message::ApplyAndFocus(Action::Edit(Edit::AddNode))) }
                    } else if !self.state.hides_solution() && !self.is_assigned() {
                        { self.button("edit-logs", text::TITLE, edit) }
                    }
                    if !self.is_assigned() {
                        <button type="button" class="button" data-name="new-puzzle"
                            aria-expanded={is_open.to_string()}
                            onclick={self.send(Message::Toggle(Panel::NewPuzzle))}>
                            { self.text(text::NEW_PUZZLE) }
                        </button>
                    }
                    if !self.state.hides_solution() {
                        <button type="button" class="button go" data-name="run"
                            onclick={self.send(Message::Play(Proof::Start))}>
                            { self.text(text::RUN) }
                        </button>
                    }
                </div>
                { match self.page.panel {
                    Some(Panel::NewPuzzle) => self.new_puzzle_panel(),
                    Some(Panel::Share) => self.share_panel(),
                    None => Html::default(),
                } }
            </>
        }
    }

    fn new_puzzle_panel(&self) -> Html {
        let preset = |(name, logs): (Localized, &str)| {
            let message = Message::ApplyAndFocus(Action::Load(logs.to_owned()));
            self.button("preset", name, message)
        };
        let level = |level| self.button("level", level_name(level), Message::NewExercise(level));
        html! {
            <div class="puzzle-panel">
                <div role="group" aria-labelledby="puzzle-presets">
                    <span id="puzzle-presets">{ self.text(text::START_FROM) }</span>
                    { for PRESETS.map(preset) }
                </div>
                <div role="group" aria-labelledby="puzzle-levels">
                    <span id="puzzle-levels">{ self.text(text::EXERCISE) }</span>
                    { for Level::ALL.map(level) }
                </div>
            </div>
        }
    }

    fn share_panel(&self) -> Html {
        let fragment = self.state.shared_fragment();
        let options = &self.page.options;
        let iframe = format!(
            "<iframe src=\"{}\" title=\"{}\" width=\"100%\" height=\"{EMBED_HEIGHT}\" \
             style=\"border: 0\"></iframe>",
            escape(&options.embed_url(&fragment)),
            self.text(text::PUZZLE),
        );
        html! {
            <div class="puzzle-panel">
                { self.copy_field("link", text::LINK, options.url("", &fragment)) }
                { self.copy_field("iframe", text::EMBED, iframe) }
                { for self.state.attempt.as_ref().map(|attempt| self.homework(attempt)) }
            </div>
        }
    }

    /// Renders the size of the package in megabytes, rounded up.
    fn package_size(&self, bytes: u32) -> Html {
        let hundredths = bytes.div_ceil(10_000);
        let size = format!("{}.{:02}", hundredths / 100, hundredths % 100);
        html! {
            <span data-name="package-size">
                { " " }
                <data value={bytes.to_string()}>
                    { self.format(text::PACKAGE_SIZE, Args::new().text("size", size)) }
                </data>
                if bytes > UPLOAD_LIMIT { { " " }<strong>{ self.text(text::PACKAGE_TOO_LARGE) }</strong> }
            </span>
        }
    }

    /// Renders the two ways to assign an exercise: a link that hides the solution, and a package.
    fn homework(&self, attempt: &Attempt) -> Html {
        let fragment = attempt.exercise.link(None).to_string() + HIDDEN_SOLUTION;
        let link = self.page.options.url("", &fragment);
        let status = self.page.download.map(|download| match download {
            Download::Building => text::PACKAGE_BUILDING,
            Download::Started => text::PACKAGE_STARTED,
            Download::Failed => text::PACKAGE_FAILED,
        });
        html! {
            <>
                { self.copy_field("assignment", text::WITHOUT_SOLUTION, link) }
                if self.page.can_package {
                    <div class="puzzle-package">
                        { self.button("share-package", text::DOWNLOAD_PACKAGE, Message::DownloadPackage) }
                        <p class="note" data-name="package-status" role="status">
                            { self.text(status.unwrap_or(text::PACKAGE_HELP)) }
                            { for self.page.package_size.map(|bytes| self.package_size(bytes)) }
                        </p>
                    </div>
                }
            </>
        }
    }

    /// Renders a read-only field with a button that copies it.
    pub(super) fn copy_field(&self, name: &'static str, label: Localized, value: String) -> Html {
        let is_copied = self.page.copied == Some(name);
        let action = if is_copied { text::COPIED } else { text::COPY };
        html! {
            <div class="puzzle-copy">
                <label for={name}>{ self.text(label) }</label>
                <input id={name} data-name={name} readonly=true {value} />
                { self.button("copy", action, Message::Copy(name)) }
            </div>
        }
    }

    /// Renders the controls for the selected entry and its node, which need no keyboard.
    pub(super) fn selection_bar(&self) -> Html {
        if self.state.attempt.is_some() {
            return Html::default();
        }
        let node = &self.state.puzzle().nodes[self.state.selected.node];
        let button =
            |name, label, edit| self.button(name, label, Message::Apply(Action::Edit(edit)));
        let commit = node.commit.map(|index| index as u64);
        html! {
            <div class="puzzle-selection">
                <div role="group" aria-label={self.text(text::SELECTED_ENTRY)}>
                    { button("lower-term", text::LOWER_TERM, Edit::Step(-1)) }
                    { button("raise-term", text::RAISE_TERM, Edit::Step(1)) }
                    { button("remove-entry", text::REMOVE_ENTRY, Edit::RemoveEntry) }
                </div>
                <div role="group" aria-labelledby="puzzle-node">
                    <b id="puzzle-node">{ &node.label }</b>
                    { self.field(Field::Term, node.term) }
                    { self.field(Field::Commit, commit) }
                    { button("remove-node", text::REMOVE_NODE, Edit::RemoveNode) }
                </div>
            </div>
        }
    }

    fn field(&self, field: Field, value: Option<u64>) -> Html {
        let (name, label) = match field {
            Field::Term => ("current-term", text::CURRENT_TERM),
            Field::Commit => ("commit-index", text::COMMIT_INDEX),
        };
        let oninput = self.scope.callback(move |event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            Message::Apply(Action::Edit(Edit::SetField(field, input.value())))
        });
        html! {
            <label>
                { self.text(label) }
                <input data-name={name} inputmode="numeric" autocomplete="off" {oninput}
                    placeholder={self.text(text::UNSTATED)}
                    value={value.map(|value| value.to_string()).unwrap_or_default()} />
            </label>
        }
    }
}
