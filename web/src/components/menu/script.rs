//! The panel that opens a script, and the output of the running one.
use super::puzzle;
use crate::components::widgets::button::Button;
use crate::components::widgets::focus::with_focus;
use crate::components::widgets::handlers::on_files_picked;
use crate::components::widgets::props::Props;
use crate::components::widgets::rich_text::with_languages;
use crate::effects::dropped::DroppedFile;
use model::action::{Action, Export, Run};
use model::i18n::keys;
use model::view_model::menu::script::{OutputVm, ScriptPanelVm};
use web_sys::Element;
use yew::prelude::*;

/// Renders the script panel. `files` receives the files that the user picks.
pub(crate) fn panel(props: &Props<ScriptPanelVm>, files: &Callback<Vec<DroppedFile>>) -> Html {
    let vm = &*props.vm;
    let oninput = props.dispatch.reform(|event: InputEvent| {
        let area: web_sys::HtmlTextAreaElement = event.target_unchecked_into();
        Action::Run(Run::ScriptText(area.value()))
    });
    let onchange = on_files_picked(files);
    let area = NodeRef::default();
    let open = if let Some(url) = vm.link_url.clone() {
        html! { <a class="button go" data-name="open-link" href={url}>{ props.text(keys::SCRIPT_OPEN_LINK) }</a> }
    } else if let Some(url) = vm.puzzle_url.clone() {
        puzzle::link("button go", "open-puzzle", url, props.text(keys::PUZZLE_OPEN))
    } else {
        let button = Button::new("open-script", props.text(keys::SCRIPT_OPEN), "", Run::OpenScript);
        button.primary(true).render(&props.dispatch)
    };
    let panel = html! {
        <section class="panel script-dialog" data-name="script-dialog" aria-label={props.text(keys::SCRIPT_TITLE)}>
            { props.panel_header(props.text(keys::SCRIPT_TITLE)) }
            // Below the text, the problem could be out of view.
            if let Some(problem) = &vm.problem {
                <RevealProblem text={problem.clone()} />
                <div class="problem" role="alert" data-name="problem">
                    <p>{ with_languages(props.locale, problem) }</p>
                    <ol class="problem-lines">{ for vm.lines.iter().map(|line| html! {
                        <li class={line.has_error.then_some("has-error")}><span class="line-number">{ line.number }</span><code>{ line.text.clone() }</code></li>
                    }) }</ol>
                </div>
            } else {
                <p class="note">{ props.text(keys::SCRIPT_HELP) }</p>
            }
            <textarea ref={area.clone()} class="script-text" data-name="script-text" aria-label={props.text(keys::SCRIPT_TEXT)} rows="12" spellcheck="false"
                aria-invalid={vm.problem.is_some().to_string()} value={vm.text.clone()} {oninput} />
            <div class="panel-foot">{ open }</div>
            <div class="deeds">
                { Button::new("take-script", props.text(keys::SCRIPT_TAKE), "", Run::CopyRunToScript).render(&props.dispatch) }
                if vm.can_restore {
                    { Button::new("restore-script", props.text(keys::SCRIPT_RESTORE), "", Run::RestoreScriptText).render(&props.dispatch) }
                }
                { Button::new("save-script", props.text(keys::SCRIPT_SAVE), "", Export::Script).render(&props.dispatch) }
                <label class="button file">{ props.text(keys::SCRIPT_FILE) }<input type="file" class="hidden" accept=".txt,.raft,.jsonl,.log,.gz,text/plain" {onchange} /></label>
                <a class="button" data-name="open-logs" href="logs.html">{ props.text(keys::WELCOME_LOGS) }</a>
            </div>
        </section>
    };
    with_focus("script-dialog", area, panel)
}

#[derive(Properties, PartialEq)]
struct ProblemProps {
    text: String,
}

/// Scrolls the panel to its top for a new problem, because the button for files is at its bottom.
#[component]
fn RevealProblem(props: &ProblemProps) -> Html {
    let marker = use_node_ref();
    use_effect_with(props.text.clone(), {
        let marker = marker.clone();
        move |_| {
            let panel = marker.cast::<Element>().and_then(|it| it.closest(".open-panel").ok()?);
            if let Some(panel) = panel {
                panel.set_scroll_top(0);
            }
        }
    });
    html! { <span ref={marker} hidden=true></span> }
}

/// Renders the most recent command of a script with its actual and expected output.
pub(crate) fn output(props: &Props<OutputVm>) -> Html {
    let vm = &*props.vm;
    html! {
        <section class="script-output" aria-label={props.text(keys::SCRIPT_OUTPUT)}>
            <h2>{ props.text(keys::SCRIPT_OUTPUT) }{ " " }<span class="place">{ vm.location.clone() }</span></h2>
            if let Some((is_good, text)) = &vm.verdict {
                <p class={if *is_good { "verdict good" } else { "verdict bad" }} data-name="final-verdict">{ text }</p>
            }
            if vm.command.is_empty() {
                <p class="note">{ props.text(keys::SCRIPT_WAITING) }</p>
            }
            <code class="command">{ vm.command.clone() }</code>
            if let Some(actual) = &vm.actual {
                <p class={if vm.expected.is_none() { "verdict good" } else { "verdict bad" }} data-name="verdict">
                    { props.text(if vm.expected.is_none() { keys::SCRIPT_MATCHES } else { keys::SCRIPT_DIFFERS }) }
                </p>
                <pre class="command-output" tabindex="0" aria-label={props.text(keys::SCRIPT_OURS)}>{ actual.clone() }</pre>
            }
            if let Some(expected) = &vm.expected {
                <h3>{ props.text(keys::SCRIPT_EXPECTED) }</h3>
                <pre class="command-output" tabindex="0" aria-label={props.text(keys::SCRIPT_EXPECTED)}>{ expected.clone() }</pre>
            }
        </section>
    }
}
