//! The Node tab: a tree of fields that the mouse and the keyboard can expand and select.
use super::load_texts::LoadTexts;
use crate::components::widgets::button::on_click;
use crate::components::widgets::focus::focus_without_scrolling;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::segmented_control::segmented_control;
use model::action::{Action, Select, Table, Why};
use model::i18n::keys;
use model::view_model::inspect::node_tree::{NodeTreeVm, RowChange, RowVm, StageButtonVm, StageVm};
use web_sys::Element;
use yew::prelude::*;

type Props = crate::components::widgets::props::Props<NodeTreeVm>;

/// Renders the Node tab. The explanation of the hovered or focused row, or else of the selected
/// row, has a fixed place below the tree, where it covers no row and is never clipped.
#[component]
pub(crate) fn NodeTree(props: &Props) -> Html {
    let (vm, dispatch) = (&*props.vm, &props.dispatch);
    let tree = use_node_ref();
    let hovered = use_state_eq(|| None);
    let selected = vm.rows.iter().position(|row| row.is_selected);
    use_effect_with(vm.run_title.clone(), {
        let tree = tree.clone();
        move |_| {
            let pane = tree.cast::<Element>().and_then(|it| it.closest(".tab-panel").ok()?);
            pane.inspect(|pane| pane.set_scroll_top(0));
        }
    });
    // A click on a box must not scroll that box out of view.
    let is_box_clicked = use_mut_ref(|| false);
    let click_box = dispatch.reform({
        let is_box_clicked = is_box_clicked.clone();
        move |action| {
            is_box_clicked.replace(true);
            action
        }
    });
    // The side panel gets its width after the first rendering, and rows then wrap differently.
    use_effect_with((vm.selected.clone(), vm.logs_width), {
        let tree = tree.clone();
        move |_| {
            // The first row is the node itself, which its drawing shows best.
            if !is_box_clicked.replace(false) && selected != Some(0) {
                let _ = tree.cast().and_then(|tree| reveal(&tree, selected?));
            }
        }
    });
    let explained = hovered.or(selected).and_then(|at| vm.rows.get(at));
    let hover = Callback::from(move |at: Option<usize>| hovered.set(at));
    let onkeydown = filter_map_event(dispatch, {
        let vm = props.vm.clone();
        move |event| on_key(&event, &vm.rows)
    });
    let rows = (0..vm.rows.len()).map(|at| row(props, at, at == selected.unwrap_or(0), &hover));
    html! {
        <div class="node-tree" data-name="inside">
            <LoadTexts table={Table::Fields} locale={props.locale} dispatch={dispatch.clone()} />
            <div class="node-tree__head">
                <p class="tab-summary" data-name="tab-summary"><b>{ vm.node.clone() }</b><span>{ vm.summary.clone() }</span></p>
                { segmented_control("inspected-node", props.text(keys::NODE_CHOOSE), &vm.choices, dispatch) }
            </div>
            if let Some(note) = &vm.note {
                <p class="note" data-name="node-note">{ note.clone() }</p>
            }
            { for vm.inside.iter().map(|vm| super::inside::inside(vm, props.locale, &click_box)) }
            <div class="node-tree__fields">
                <div ref={tree} role="tree" aria-label={vm.node.clone()} {onkeydown} onpointerleave={hover.reform(|_| None)}>{ for rows }</div>
                <p class="node-tree__help" data-name="field-help" aria-live="polite">
                    if let Some(row) = explained {
                        <code>{ row.name.clone() }</code>{ " " }{ row.explanation }
                    } else {
                        { props.text(keys::NODE_HELP) }
                    }
                </p>
            </div>
        </div>
    }
}

/// Renders the row at position `at`. Only one row is in the tab order; the arrow keys reach the
/// others.
fn row(props: &Props, at: usize, is_tab_stop: bool, hover: &Callback<Option<usize>>) -> Html {
    let row = &props.vm.rows[at];
    let tabindex = if is_tab_stop { "0" } else { "-1" };
    let value = match &row.change {
        RowChange::From(old) => format!("{old} → {}", row.value),
        _ => row.value.clone(),
    };
    let is_changed = matches!(row.change, RowChange::From(_) | RowChange::New);
    let class = classes!("field-row", row.class, row.stage.as_ref().map(|_| "is-stage"));
    html! {
        <div key={row.path.clone()} {class} role="treeitem" data-field={row.path.clone()} {tabindex} aria-level={(row.depth + 1).to_string()}
            aria-expanded={row.is_expanded.map(|is_expanded| is_expanded.to_string())} aria-selected={row.is_selected.to_string()}
            onclick={on_click(&props.dispatch, activate(row))}
            onpointermove={hover.reform(move |_| Some(at))} onfocus={hover.reform(move |_| Some(at))} onblur={hover.reform(|_| None)}>
            <span class="field-row__name">{ row.name.clone() }{ " " }<span>{ row.detail.clone() }</span></span>
            if row.change == RowChange::Hidden {
                <i class="field-row__dot" role="img" aria-label={props.text(keys::NODE_CHANGED_INSIDE)} title={props.text(keys::NODE_CHANGED_INSIDE)}></i>
            }
            if let Some(watch) = row.watch {
                <button type="button" class="field-row__why" data-name="ask-why" onclick={props.dispatch.reform(move |event: MouseEvent| {
                    // The row would deselect itself.
                    event.stop_propagation();
                    Why::Ask(watch).into()
                })}>{ props.text(keys::WHY_ASK) }</button>
            }
            <span class={classes!("field-row__value", is_changed.then_some("is-changed"))}>{ value }</span>
            { for row.stage.iter().map(|stage| stage_buttons(stage, tabindex, &props.dispatch)) }
        </div>
    }
}

/// Renders the buttons that run until a stage is complete and that crash the node after it.
fn stage_buttons(stage: &StageVm, tabindex: &'static str, dispatch: &Callback<Action>) -> Html {
    let button = |vm: &StageButtonVm, icon: &'static str, pressed: Option<bool>| {
        html! {
            <button type="button" data-name={vm.name.clone()} title={vm.label.clone()} aria-label={vm.label.clone()} {tabindex}
                aria-pressed={pressed.map(|pressed| pressed.to_string())} onclick={on_click(dispatch, vm.action.clone())}>
                <svg viewBox="0 0 12 12" width="12" height="12" aria-hidden="true"><path d={icon} /></svg>
            </button>
        }
    };
    let Some([run, crash]) = &stage.buttons else {
        return html! {};
    };
    html! {
        <>
            { button(run, "M2 2l5 4-5 4zM10 2v8", None) }
            { button(crash, "M2.5 2.5l7 7M9.5 2.5l-7 7", Some(stage.crashes_after)) }
        </>
    }
}

/// Returns the action of a click or of Enter. It expands or collapses a branch, and selects or
/// deselects any other row.
fn activate(row: &RowVm) -> Action {
    match row.is_expanded {
        // A click on a stage's button also reaches its row, which must stay selected.
        None if row.is_selected && row.stage.is_none() => Select::Field(None).into(),
        is_expanded => select(row, is_expanded.map(|is_expanded| !is_expanded)),
    }
}

fn select(row: &RowVm, expand: Option<bool>) -> Action {
    let path = row.path.clone();
    Select::FieldRow { path, expand }.into()
}

/// Handles a key on the focused row, and moves the focus to the row that the key selects.
fn on_key(event: &KeyboardEvent, rows: &[RowVm]) -> Option<Action> {
    let target = event.target_dyn_into::<Element>()?;
    let path = target.get_attribute("data-field")?;
    let at = rows.iter().position(|row| row.path == path)?;
    let (next, action) = navigate(rows, at, &event.key())?;
    event.prevent_default();
    focus_without_scrolling(&target.parent_element()?.children().item(next as u32)?);
    Some(action)
}

/// Returns the row that has the focus after a key on the row `at`, and the key's action. The keys
/// are those of the ARIA tree pattern.
pub(crate) fn navigate(rows: &[RowVm], at: usize, key: &str) -> Option<(usize, Action)> {
    let row = &rows[at];
    let next = match (key, row.is_expanded) {
        ("Enter" | " ", _) => return Some((at, activate(row))),
        ("ArrowRight", Some(false)) => return Some((at, select(row, Some(true)))),
        ("ArrowLeft", Some(true)) => return Some((at, select(row, Some(false)))),
        ("ArrowRight", None) => at,
        ("ArrowRight" | "ArrowDown", _) => (at + 1).min(rows.len() - 1),
        ("ArrowUp", _) => at.saturating_sub(1),
        ("ArrowLeft", _) => {
            let parent = rows[..at].iter().rposition(|other| other.depth < row.depth);
            parent.unwrap_or(at)
        }
        ("Home", _) => 0,
        ("End", _) => rows.len() - 1,
        _ => return None,
    };
    Some((next, select(&rows[next], None)))
}

/// Returns the last visible descendant of a row, or the row itself if it has none.
fn last_descendant(row: &Element) -> Element {
    let level = |row: &Element| row.get_attribute("aria-level")?.parse::<usize>().ok();
    let later = std::iter::successors(row.next_element_sibling(), Element::next_element_sibling);
    let descendants = later.take_while(|other| level(other) > level(row));
    descendants.last().unwrap_or_else(|| row.clone())
}

/// Scrolls the row `at`, and as many of its descendants as fit, into the part of its pane that no
/// sticky element covers. Unlike `scrollIntoView`, this never scrolls a host page.
fn reveal(tree: &Element, at: usize) -> Option<()> {
    let row = tree.children().item(at as u32)?;
    let bottom = last_descendant(&row).get_bounding_client_rect().bottom();
    let row = row.get_bounding_client_rect();
    let help = tree.next_element_sibling()?.get_bounding_client_rect();
    let own = tree.closest(".scrolls").ok()?;
    let own = own.filter(|pane| pane.scroll_height() > pane.client_height());
    // On a small page the tab does not scroll by itself, and the narration sticks to the top.
    let pane = own.or_else(|| tree.closest(".bench").ok()?)?;
    let area = pane.get_bounding_client_rect();
    let cover = pane.query_selector(".story, .node-tree__head").ok()??;
    let top = area.top() + cover.get_bounding_client_rect().height();
    let below = bottom - (area.bottom() - help.height());
    let distance = below.max(0.0).min(row.top() - top);
    pane.set_scroll_top(pane.scroll_top() + distance as i32);
    Some(())
}
