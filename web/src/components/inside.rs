//! Draws the inside of a node.

mod places;

use super::button::on_click;
use super::handlers::filter_map_event;
use super::props::Props;
use diagram::style::{hue, hue_class};
use model::action::Action;
use model::i18n::{Locale, keys};
use model::view_model::inside::{
    Arrow, ArrowVm, BoxVm, CELL_GAP, InsideVm, LineVm, Part, Status, cell_label,
};
use places::{BOX_HEIGHT, BOX_WIDTH, PADDING, Point};
use yew::prelude::*;

// The baselines of a box's two lines.
const TITLE_BASELINE: i32 = 13;
const CONTENT_BASELINE: i32 = 28;
/// The room for the number of a stage.
const NUMBER_WIDTH: i32 = 17;

pub(crate) fn drawing(props: &Props<InsideVm>) -> Html {
    inside(&props.vm, props.locale, &props.dispatch)
}

pub(super) fn inside(vm: &InsideVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    html! {
        <div class="inside" data-name="inside-drawing">
            <svg viewBox="0 0 377 290" role="group" aria-label={vm.description.clone()}>
                <g aria-hidden="true">{ columns(vm, locale) }{ for vm.arrows.iter().map(arrow) }</g>
                { for vm.boxes.iter().map(|vm| part(vm, dispatch)) }
            </svg>
            if let Some(note) = &vm.note { <p class="note" data-name="node-note">{ note.clone() }</p> }
        </div>
    }
}

fn text(class: &'static str, (x, y): Point, words: &str) -> Html {
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ words.to_owned() }</text> }
}

fn rect(class: &'static str, (x, y): Point, (width, height): (i32, i32)) -> Html {
    html! { <rect {class} x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="5" /> }
}

fn columns(vm: &InsideVm, locale: Locale) -> Html {
    let ground = if vm.is_up { "inside__ground" } else { "inside__gap" };
    let mut marks = vec![
        text("inside__node at-end", (375, 17), &format!("{} · {}", vm.node, vm.role)),
        rect(ground, (0, 27), (119, 262)),
        rect(ground, (125, 27), (252, 262)),
        text("is-strong", (7, 42), "raft"),
        text("", (7, 56), "node.run"),
        text("is-strong at-end", (371, 42), &locale.get(keys::INSIDE_APPLICATION)),
        text("at-end", (371, 56), "serveChannels"),
    ];
    let ready = |class| rect(class, (129, 46), (119, 192));
    if vm.is_ready_taken {
        marks.extend([ready("inside__ready"), text("is-strong", (136, 58), "Ready")]);
    } else if vm.is_up {
        marks.extend([
            ready("inside__gap"),
            text("", (136, 60), &locale.get(keys::INSIDE_NO_READY)),
        ]);
    }
    marks.into_iter().collect()
}

fn arrow(vm: &ArrowVm) -> Html {
    let (line, label) = places::route(vm.arrow);
    let points = String::from_iter(line.iter().map(|(x, y)| format!("{x},{y} ")));
    let label = label.map(|(x, y)| match vm.arrow {
        // Its neighbour leaves no room for more than the name.
        Arrow::Propc if vm.is_nil => {
            html! { <>{ text("", (x, y), vm.name) }{ text("", (x + 14, y + 13), "nil") }</> }
        }
        _ => text("", (x, y), &vm.label),
    });
    html! {
        <g class={classes!("inside__arrow", vm.is_bold.then_some("is-bold"), vm.is_nil.then_some("is-nil"))}>
            <polyline {points} />
            if let [.., from, tip] = line[..] { <path d="M1 0l-7-3.5v7z" transform={towards(from, tip)} /> }
            { for label }
        </g>
    }
}

/// Returns the transform that puts an arrowhead at `tip`.
fn towards(from: Point, (x, y): Point) -> String {
    let degrees = f64::from(y - from.1).atan2(f64::from(x - from.0)).to_degrees() as i32;
    format!("translate({x} {y}) rotate({degrees})")
}

fn part(vm: &BoxVm, dispatch: &Callback<Action>) -> Html {
    let (x, y) = places::corner(vm.part);
    let (status, symbol) = match vm.status {
        Status::Plain => ("", None),
        Status::Done => ("is-done", Some("M99 9l3 3 6-7")),
        Status::NotNeeded => ("is-skipped", None),
        Status::Stalled => ("is-stalled", Some("M102 5v8M107 5v8")),
    };
    let title_start = if vm.number.is_some() { PADDING + NUMBER_WIDTH } else { PADDING };
    let onkeydown = vm.action.clone().map(|action| {
        filter_map_event(dispatch, move |event: KeyboardEvent| {
            if !matches!(event.key().as_str(), "Enter" | " ") {
                return None;
            }
            event.prevent_default();
            Some(action.clone())
        })
    });
    let (role, tabindex) = match vm.action {
        // The keyboard selects a field in the tree below, which is one stop for the Tab key.
        Some(Action::Select(_)) => ("button", Some("-1")),
        Some(_) => ("button", Some("0")),
        None => ("img", None),
    };
    html! {
        <g key={vm.part as usize} class={classes!("inside__box", status, vm.has_changed.then_some("has-changed"))} data-part={format!("{:?}", vm.part)}
            transform={format!("translate({x} {y})")} {role} {tabindex} {onkeydown} onclick={vm.action.clone().map(|action| on_click(dispatch, action))}>
            <title>{ vm.description.clone() }</title>
            { rect("", (0, 0), (BOX_WIDTH, BOX_HEIGHT)) }
            if let Some(number) = vm.number {
                <circle cx="11" cy="9" r="7" />
                { text("inside__number", (11, TITLE_BASELINE), &number.to_string()) }
            }
            { text(if vm.part == Part::Indexes { "is-strong" } else { "" }, (title_start, TITLE_BASELINE), &vm.title) }
            if let Some(symbol) = symbol { <path d={symbol} /> }
            if vm.part != Part::Advance { { content(&vm.line) } }
        </g>
    }
}

fn content(line: &LineVm) -> Html {
    let (mut marks, mut x) = (Vec::new(), PADDING);
    for cell in &line.cells {
        marks.push(html! {
            <g class={classes!("inside__cell", hue_class(hue(cell.term)))}>
                { rect("", (x, 17), (cell.width, 14)) }
                { text("is-strong", (x + cell.width / 2, CONTENT_BASELINE), &cell_label(cell.index)) }
            </g>
        });
        x += cell.width + CELL_GAP;
    }
    marks.push(text("is-strong", (x, CONTENT_BASELINE), &line.text));
    marks.into_iter().collect()
}
