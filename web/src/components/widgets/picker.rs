//! A drop-down list.
use super::handlers::filter_map_event;
use model::action::Action;
use model::view_model::labels::Choice;
use yew::prelude::*;

/// A labelled `<select>` whose options dispatch actions.
#[derive(Default, PartialEq, Properties)]
pub(crate) struct Picker {
    /// The `data-name` attribute and the suffix of a CSS class.
    pub name: &'static str,
    pub label: String,
    /// Whether only screen readers get the label, because the choices speak for themselves.
    pub is_label_hidden: bool,
    /// The text that is shown if no choice is selected.
    pub placeholder: Option<String>,
    pub choices: Vec<Choice>,
    /// The tooltip.
    pub title: Option<String>,
    pub dispatch: Callback<Action>,
}

impl Picker {
    pub(crate) fn new(
        name: &'static str,
        label: String,
        choices: &[Choice],
        dispatch: &Callback<Action>,
    ) -> Self {
        Self {
            name,
            label,
            choices: choices.to_vec(),
            dispatch: dispatch.clone(),
            ..Self::default()
        }
    }
}

/// Renders a drop-down list, memoized.
pub(crate) fn picker(props: Picker) -> Html {
    html! { <PickerView ..props /> }
}

#[component]
fn PickerView(props: &Picker) -> Html {
    let list = use_node_ref();
    // Once the user has picked an option, the browser ignores changes to its `selected` attribute,
    // for example when a key changes the speed.
    use_effect_with(props.choices.iter().position(|choice| choice.selected), {
        let list = list.clone();
        move |selected| {
            if let (Some(list), Some(at)) = (list.cast::<web_sys::HtmlSelectElement>(), selected) {
                list.set_value(&at.to_string());
            }
        }
    });
    let choices = props.choices.clone();
    let onchange = filter_map_event(&props.dispatch, move |event: Event| {
        let list: web_sys::HtmlSelectElement = event.target_unchecked_into();
        let at: usize = list.value().parse().ok()?;
        // If the store accepts the change, the next rendering shows it.
        let current = choices.iter().position(|choice| choice.selected);
        list.set_value(&current.map(|at| at.to_string()).unwrap_or_default());
        Some(choices.get(at)?.action.clone())
    });
    let nothing_selected = props.choices.iter().all(|choice| !choice.selected);
    let placeholder = props.placeholder.clone().filter(|_| nothing_selected);
    html! {
        <label class={classes!("picker", format!("picker-{}", props.name))} title={props.title.clone()}>
            <span class={if props.is_label_hidden { "hidden" } else { "picker-label" }}>{ props.label.clone() }</span>
            <select ref={list} {onchange} data-name={props.name}>
                if let Some(text) = placeholder {
                    <option value="" selected=true hidden=true>{ text }</option>
                }
                { for props.choices.iter().enumerate().map(|(at, choice)| html! {
                    <option key={at} value={at.to_string()} selected={choice.selected}>{ choice.label.clone() }</option>
                }) }
            </select>
        </label>
    }
}
