//! The diagram as visually hidden text, for screen readers.

use crate::components::widgets::memo::memo;
use diagram::{DiagramTextVm, TableVm};
use std::rc::Rc;
use yew::prelude::*;

pub(super) fn text(vm: &Rc<DiagramTextVm>) -> Html {
    html! {
        <div class="hidden" data-name="diagram-text">
            if !vm.nodes.rows.is_empty() { { memo(vm.nodes.clone(), table) } }
            if !vm.entries.rows.is_empty() { { memo(vm.entries.clone(), table) } }
            if !vm.evidence.is_empty() {
                <ul>{ for vm.evidence.iter().map(|sentence| html! { <li>{ sentence }</li> }) }</ul>
            }
            <p>{ &vm.messages_title }</p>
            if !vm.messages.is_empty() {
                <ul>{ for vm.messages.iter().map(|message| html! { <li>{ message }</li> }) }</ul>
            }
        </div>
    }
}

fn table(table: &Rc<TableVm>) -> Html {
    html! {
        <table>
            <caption>{ &table.caption }</caption>
            <thead>
                <tr>{ for table.columns.iter().map(|name| html! { <th scope="col">{ name }</th> }) }</tr>
            </thead>
            <tbody>
                { for table.rows.iter().map(|row| html! { <tr>{ for row.iter().enumerate().map(cell) }</tr> }) }
            </tbody>
        </table>
    }
}

fn cell((at, text): (usize, &String)) -> Html {
    match at {
        0 => html! { <th scope="row">{ text }</th> },
        _ => html! { <td>{ text }</td> },
    }
}
