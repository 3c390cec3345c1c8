//! The row of the field that a card names.
use model::view_model::inspect::node_tree::FieldRowVm;
use yew::prelude::*;

pub(crate) fn field_row(vm: &FieldRowVm) -> Html {
    html! {
        <p class="named-field" data-name="named-field">
            <span class="named-field__name">{ &vm.name }</span>
            for (name, value) in &vm.values {
                { " " }<span>if !name.is_empty() { { name }{ " " } }<b>{ value }</b></span>
            }
        </p>
    }
}
