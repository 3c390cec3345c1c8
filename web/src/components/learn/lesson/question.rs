//! The question on a card: its options and its input field.
use super::{CardProps, facts, inline, on_single_click};
use crate::components::widgets::handlers::{filter_map_event, input_value};
use model::action::{Select, Study};
use model::i18n::keys;
use model::view_model::learn::lesson::{OptionVm, QuestionVm};
use yew::prelude::*;

/// Renders the options and the input field. After an answer, only the chosen option and the correct
/// one remain, unless the question keeps all of them.
pub(super) fn question(vm: &QuestionVm, props: &CardProps) -> Html {
    let answered = vm.explanation.is_some();
    let options = vm.options.iter();
    let options = options.filter(|it| !answered || vm.keeps_options || it.right || it.selected);
    let options: Html = options.map(|it| option(vm, it, props)).collect();
    // Short options such as node names share a row, so that all of them fit on a phone.
    let is_short = !answered
        && !vm.keeps_options
        && vm.input_prompt.is_none()
        && vm.options.iter().all(|option| option.label.len() < 4);
    let (leading, trailing) = if vm.options_lead_to_field {
        (html! { <div class="choices">{ options }</div> }, Html::default())
    } else {
        (Html::default(), options)
    };
    html! {
        <div class={classes!("question", is_short.then_some("is-short"), vm.keeps_options.then_some("keeps-options"))} data-name="question">
            { leading }
            if let Some(hint) = &vm.input_hint { <p class="note">{ hint.clone() }</p> }
            if !vm.states.is_empty() { { facts::states(&vm.states, props) } }
            { for vm.input_prompt.iter().filter(|_| !answered).map(|prompt| field(vm, prompt, props)) }
            if vm.is_picking {
                <p class="note">{ props.text(keys::LESSON_SELECT_ALL) }</p>
            }
            { trailing }
            if let Some(answer) = &vm.answer {
                <p><strong>{ answer.clone() }</strong></p>
            }
        </div>
    }
}

fn field(vm: &QuestionVm, prompt: &str, props: &CardProps) -> Html {
    let type_answer = |event: InputEvent| Study::TypeAnswer(input_value(&event)).into();
    let oninput = props.dispatch.reform(type_answer);
    let onkeydown = filter_map_event(&props.dispatch, |event: KeyboardEvent| {
        (event.key() == "Enter").then(|| Study::Answer(input_value(&event)).into())
    });
    let onclick = on_single_click(&props.dispatch, Study::Answer(vm.typed.clone()));
    html! {
        <div class="answer-field">
            <label class="setting-text"><span>{ prompt.to_owned() }</span>
                <input data-name="answer" inputmode="numeric" autocomplete="off" size="4" value={vm.typed.clone()} {oninput} {onkeydown} />
            </label>
            <button type="button" class="button" data-name="send" {onclick}>{ props.locale.get(keys::LESSON_SEND) }</button>
        </div>
    }
}

fn option(vm: &QuestionVm, option: &OptionVm, props: &CardProps) -> Html {
    let (answered, given) = (vm.explanation.is_some(), option.value.clone());
    // An answered option ignores clicks but is not disabled, so that it keeps the focus.
    let onclick = (!answered).then(|| {
        if vm.is_picking {
            let node = given.parse().ok();
            props.dispatch.reform(move |_| Select::Node(node).into())
        } else {
            on_single_click(&props.dispatch, Study::Answer(given.clone()))
        }
    });
    let mark = |class: Option<&'static str>, symbol: String, spoken| {
        html! { <><i {class} aria-hidden="true">{ symbol }</i><span class="hidden">{ props.text(spoken) }</span></> }
    };
    let mark = match (answered, option.right, option.selected) {
        (true, true, _) => mark(Some("is-right"), "✓".to_owned(), keys::SPOKEN_RIGHT_ANSWER),
        (true, false, true) => mark(None, vm.given_label.clone(), keys::SPOKEN_YOUR_ANSWER),
        (true, false, false) => mark(Some("is-wrong"), "✗".to_owned(), keys::SPOKEN_WRONG_ANSWER),
        (false, ..) => {
            html! { if let Some(digit) = option.digit { <kbd aria-hidden="true">{ digit }</kbd> } }
        }
    };
    let content = match option.letter {
        // The mark follows the label, so that the reveal does not move it.
        Some(letter) => html! {
            <>
                <b class="letter">{ letter }</b><span class="answer__label">{ option.label.clone() }</span>{ mark }
                <span class="answer__mistake">{ for option.mistake.iter().map(inline) }</span>
            </>
        },
        None => html! { <>{ mark }{ option.label.clone() }</> },
    };
    let state = match (answered, vm.keeps_options) {
        (true, false) => Some("is-given"),
        (true, true) => Some(if option.right { "is-right" } else { "is-wrong" }),
        (false, _) => None,
    };
    let is_toggle = vm.submit.is_some() || vm.options_lead_to_field && option.selected;
    html! {
        <button key={given.clone()} type="button" class={classes!("answer", state)} data-answer={given}
            aria-disabled={answered.then_some("true")} aria-pressed={is_toggle.then(|| option.selected.to_string())} {onclick}>{ content }</button>
    }
}
