//! The layout of the page, and the helpers that its parts share.

mod answers;
mod diagram;
mod exercise;
mod toolbar;

use crate::browser::tag;
use crate::page::{Message, Page, Panel};
use crate::state::{Action, Attempt, Notice, State};
use bilingual::{Args, Language, Localized};
use catalogues::puzzle::page as text;
use puzzle::report;
use web_sys::HtmlTextAreaElement;
use yew::html::Scope;
use yew::{Callback, Html, InputEvent, TargetCast, classes, html};

/// The URL of the main app, relative to this page.
pub(crate) const MAIN_APP: &str = "index.html";

/// The fewest and the most lines that the text box shows.
const TEXT_ROWS: (usize, usize) = (3, 9);

/// Renders a [`Page`].
pub(crate) struct View<'a> {
    page: &'a Page,
    state: &'a State,
    scope: &'a Scope<Page>,
    language: Language,
}

impl<'a> View<'a> {
    pub(crate) fn new(page: &'a Page, scope: &'a Scope<Page>) -> Self {
        Self { page, state: &page.state, scope, language: page.options.language }
    }

    pub(crate) fn render(&self) -> Html {
        let options = &self.page.options;
        let class = classes!(
            "raftglass",
            "puzzle",
            options.is_embedded.then_some("is-embedded"),
            self.state.hides_solution().then_some("is-asking")
        );
        html! {
            <div {class} data-theme={options.theme.clone()}>
                { self.header() }
                <section class="sheet puzzle-sheet" aria-label={self.text(text::LOGS)}>
                    { self.toolbar() }
                    { self.diagram() }
                    { self.notice() }
                    { self.selection_bar() }
                </section>
                <div class="puzzle-side">
                    if let Some(attempt) = &self.state.attempt {
                        { self.exercise(attempt) }
                    } else {
                        { self.text_box() }
                    }
                    if let Some(analysis) = self.state.visible_answers() {
                        { self.answers(analysis) }
                    }
                    if options.is_embedded && !self.is_assigned() {
                        <a class="puzzle-link" data-name="open-full-page" target="_blank"
                            href={options.full_page_url(&self.state.fragment())}>
                            { self.text(text::OPEN_FULL_PAGE) }
                        </a>
                    }
                </div>
            </div>
        }
    }

    pub(crate) fn title(&self) -> String {
        let Some(attempt) = &self.state.attempt else {
            return self.text(text::TITLE).to_owned();
        };
        let level = self.text(exercise::level_name(attempt.exercise.level));
        let args = Args::new().text("seed", attempt.exercise.seed);
        self.format(text::EXERCISE_TITLE, args.text("level", level))
    }

    /// Returns a title without the exercise's number, which differs between students.
    pub(crate) fn package_title(&self, attempt: &Attempt) -> String {
        let level = self.text(exercise::level_name(attempt.exercise.level));
        self.format(text::PACKAGE_TITLE, Args::new().text("level", level))
    }

    /// Returns whether the host page records the exercise, so nothing should lead away from it.
    fn is_assigned(&self) -> bool {
        self.page.autosave.is_none() && self.state.attempt.is_some()
    }

    fn header(&self) -> Html {
        let options = &self.page.options;
        if options.is_embedded {
            return html! { <h1 class="hidden">{ self.title() }</h1> };
        }
        let (other, other_name) = match self.language {
            Language::English => (Language::Chinese, "中文"),
            Language::Chinese => (Language::English, "English"),
        };
        let is_sharing = self.page.panel == Some(Panel::Share);
        html! {
            <div class="header">
                <a class="logo" data-name="home-page" href={options.url(MAIN_APP, "")}>
                    <svg width="20" height="20" aria-hidden="true">
                        <circle cx="10" cy="4" r="3" fill="currentColor" />
                        <circle cx="4" cy="15" r="3" /><circle cx="16" cy="15" r="3" />
                        <path d="M8.6 6.6 5.3 12.4M11.4 6.6l3.3 5.8" />
                    </svg>
                    <span>{ "Raftglass" }</span>
                </a>
                <h1 class="name" data-name="name">{ self.title() }</h1>
                <nav>
                    <button type="button" class={classes!("top", is_sharing.then_some("is-on"))}
                        data-name="share" aria-expanded={is_sharing.to_string()}
                        onclick={self.send(Message::Toggle(Panel::Share))}>
                        { self.text(text::SHARE) }
                    </button>
                    <button type="button" class="top" data-name="language" lang={tag(other)}
                        onclick={self.send(Message::SetLanguage(other))}>{ other_name }</button>
                </nav>
            </div>
        }
    }

    fn notice(&self) -> Html {
        let message = self.state.notice.as_ref().map(|notice| match notice {
            Notice::Text(template) => {
                self.format(*template, Args::new().text("nodes", puzzle::MAX_NODES))
            }
            Notice::BadExercise(error) => {
                let args = Args::new().text("cause", error.message(self.language));
                self.format(text::BAD_EXERCISE, args)
            }
        });
        let autosave = self.page.autosave.as_ref();
        let failure = autosave.and_then(|it| Some(self.text(it.failure?)));
        let restored = autosave.and_then(|it| it.is_restored.then(|| self.text(text::RESTORED)));
        html! {
            <>
                <p class="puzzle-notice" data-name="notice" role="alert">{ for message }</p>
                <p class="puzzle-notice" data-name="not-saved" role="alert">{ for failure }</p>
                <p class="puzzle-notice is-info" data-name="restored" role="status">
                    { for restored }
                </p>
            </>
        }
    }

    fn text_box(&self) -> Html {
        let oninput = self.scope.callback(|event: InputEvent| {
            let field: HtmlTextAreaElement = event.target_unchecked_into();
            Message::Apply(Action::Type(field.value()))
        });
        let rows = self.state.text.split('\n').count();
        let messages = match &self.state.reading {
            Ok(notes) => Vec::from_iter(notes.iter().map(|note| {
                let cause = report::remark(&note.reading, self.language);
                let args = Args::new().text("line", note.line).text("cause", cause);
                self.format(text::NOTE, args)
            })),
            Err(error) => {
                let cause = report::fault(&error.cause, self.language);
                let args = Args::new().text("line", error.line).text("cause", cause);
                vec![self.format(text::ERROR, args.text("column", error.column))]
            }
        };
        let is_invalid = self.state.reading.is_err();
        html! {
            <div class="puzzle-text">
                <label for="puzzle-text">{ self.text(text::TEXT_LABEL) }</label>
                <textarea id="puzzle-text" data-name="text" value={self.state.text.clone()}
                    rows={rows.clamp(TEXT_ROWS.0, TEXT_ROWS.1).to_string()} {oninput}
                    spellcheck="false" autocapitalize="off" autocomplete="off"
                    aria-invalid={is_invalid.to_string()} aria-describedby="puzzle-reading" />
                <div id="puzzle-reading" data-name="reading" role="status">
                    { paragraphs(&messages.join("\n")) }
                </div>
            </div>
        }
    }

    fn text(&self, template: Localized) -> &'static str {
        template.get(self.language)
    }

    fn format(&self, template: Localized, args: Args) -> String {
        template.format(self.language, &args)
    }

    fn label(&self, node: usize) -> &'a str {
        &self.state.puzzle().nodes[node].label
    }

    /// Returns the labels of nodes as a list, such as "n1, n2 and n3".
    fn labels(&self, nodes: impl IntoIterator<Item = usize>) -> String {
        report::labels(self.state.puzzle(), nodes.into_iter(), self.language)
    }

    /// Returns a callback that ignores its event and sends `message`.
    fn send<E>(&self, message: Message) -> Callback<E> {
        self.scope.callback(move |_| message.clone())
    }

    fn button(&self, name: &'static str, label: Localized, message: Message) -> Html {
        html! {
            <button type="button" class="button" data-name={name} onclick={self.send(message)}>
                { self.text(label) }
            </button>
        }
    }
}

/// Renders each line as a paragraph, and text between backticks as code.
fn paragraphs(text: &str) -> Html {
    let part = |(position, part): (usize, &str)| match position % 2 {
        0 => Html::from(part),
        _ => html! { <code>{ part }</code> },
    };
    let line = |line: &str| html! { <p>{ for line.split('`').enumerate().map(part) }</p> };
    text.lines().map(line).collect()
}
