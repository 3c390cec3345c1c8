//! A drop-down list.
use super::handlers::handler;
use crate::action::Action;
use crate::components::memo::memo;
use crate::view_model::words::Choice;
use yew::prelude::*;

#[derive(Default, PartialEq)]
pub struct Picker {
    /// For tests and styles.
    pub name: &'static str,
    pub label: String,
    /// Shown if no choice is selected.
    pub placeholder: Option<String>,
    pub choices: Vec<Choice>,
    /// The tooltip.
    pub title: Option<String>,
    pub disabled: bool,
    pub dispatch: Callback<Action>,
}

impl Picker {
    pub fn new(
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

pub fn picker(props: Picker) -> Html {
    memo(props, draw)
}

fn draw(props: &Picker) -> Html {
    let choices = props.choices.clone();
    let onchange = handler(&props.dispatch, move |event: Event| {
        let list: web_sys::HtmlSelectElement = event.target_unchecked_into();
        let at: usize = list.value().parse().ok()?;
        Some(choices.get(at)?.action.clone())
    });
    let none = props.choices.iter().all(|choice| !choice.selected);
    let first = props.placeholder.clone().filter(|_| none);
    html! {
        <label class={classes!("picker", format!("picker-{}", props.name))} title={props.title.clone()}>
            <span class="picker-label">{ props.label.clone() }</span>
            <select {onchange} disabled={props.disabled} data-name={props.name}>
                if let Some(text) = first {
                    <option value="" selected=true>{ text }</option>
                }
                { for props.choices.iter().enumerate().map(|(at, choice)| html! {
                    <option key={at} value={at.to_string()} selected={choice.selected}>{ choice.label.clone() }</option>
                }) }
            </select>
        </label>
    }
}
