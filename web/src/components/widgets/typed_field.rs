//! A text field whose value takes effect when the user has finished typing it.

use super::memo::memo;
use model::action::{Action, Command, FigureAction, RangeEnd, Run, Scope};
use web_sys::HtmlInputElement;
use yew::prelude::*;

/// What a field sets.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Target {
    Setting(Scope, &'static str),
    Seed,
    Figure(RangeEnd),
}

#[derive(PartialEq)]
pub(crate) struct TypedField {
    pub name: String,
    pub target: Target,
    pub value: String,
    pub placeholder: Option<String>,
    pub dispatch: Callback<Action>,
}

impl TypedField {
    /// Every rendering resets the field's text. It is therefore memoized, or playback would erase
    /// what the user is typing.
    pub(crate) fn render(self) -> Html {
        memo(self, input)
    }
}

fn input(field: &TypedField) -> Html {
    let (target, current) = (field.target, field.value.clone());
    let onchange = field.dispatch.reform(move |event| {
        let text = take_value(&event, &current);
        match target {
            Target::Setting(scope, name) => Command::Set { scope, name, text }.into(),
            Target::Figure(end) => FigureAction::Type(end, text).into(),
            Target::Seed => Run::SeedText(text).into(),
        }
    });
    let onfocus = |event: FocusEvent| event.target_unchecked_into::<HtmlInputElement>().select();
    let (inputmode, size) =
        if matches!(target, Target::Setting(..)) { ("text", "7") } else { ("numeric", "6") };
    html! {
        <input data-name={field.name.clone()} {inputmode} autocomplete="off" spellcheck="false" {size}
            value={field.value.clone()} placeholder={field.placeholder.clone()} {onchange} {onfocus} />
    }
}

/// Returns the typed value and resets the field to `current`. If the store accepts the value, the
/// next rendering shows it, and otherwise the field keeps its previous value.
fn take_value(event: &Event, current: &str) -> String {
    let field: HtmlInputElement = event.target_unchecked_into();
    let typed = field.value();
    field.set_value(current);
    typed
}
