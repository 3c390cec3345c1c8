//! Draws the inside of a node.

mod places;

use crate::components::widgets::button::on_click;
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::props::Props;
use diagram::style::{hue, hue_class};
use model::action::Action;
use model::i18n::{Locale, keys};
use model::view_model::inspect::inside::{
    Arrow, ArrowVm, BoxVm, CELL_GAP, InsideVm, LineVm, Part, Status, cell_label,
};
use places::{Area, LINE, PADDING, Places, Point, WIDTH};
use yew::prelude::*;

// The baselines of a box's two lines.
const TITLE_BASELINE: i32 = 13;
const CONTENT_BASELINE: i32 = 28;
/// The room for the number of a stage.
const NUMBER_WIDTH: i32 = 17;

pub(crate) fn drawing(props: &Props<InsideVm>) -> Html {
    inside(&props.vm, props.locale, &props.dispatch)
}

pub(crate) fn inside(vm: &InsideVm, locale: Locale, dispatch: &Callback<Action>) -> Html {
    let places = Places(vm);
    let caption_y = places.bottom() + LINE - 1;
    let height = PADDING + if vm.caption.is_some() { caption_y } else { places.bottom() };
    html! {
        <div class={classes!("inside", places.has(Part::ConfirmedReads).then_some("has-reads"))} data-name="inside-drawing">
            <svg viewBox={format!("0 0 {} {height}", places.width())} role="group" aria-label={vm.description.clone()}>
                <g aria-hidden="true">{ columns(vm, locale) }{ for vm.arrows.iter().map(|vm| arrow(vm, places)) }</g>
                { for vm.boxes.iter().map(|vm| part(vm, places.area(vm.part), dispatch)) }
                if let Some(caption) = &vm.caption { { text("", (1, caption_y), caption) } }
            </svg>
            if let Some(note) = &vm.note { <p class="note" data-name="node-note">{ note.clone() }</p> }
        </div>
    }
}

fn text(class: &'static str, (x, y): Point, words: &str) -> Html {
    html! { <text {class} x={x.to_string()} y={y.to_string()}>{ words.to_owned() }</text> }
}

fn rect(class: &'static str, ((x, y), (width, height)): Area) -> Html {
    html! { <rect {class} x={x.to_string()} y={y.to_string()} width={width.to_string()} height={height.to_string()} rx="5" /> }
}

fn columns(vm: &InsideVm, locale: Locale) -> Html {
    let ground = if vm.is_up { "inside__ground" } else { "inside__gap" };
    let places = Places(vm);
    let (height, disk) = (places.bottom() - 27, places.disk());
    let mut marks = vec![
        text("inside__node at-end", (WIDTH - 2, 17), &format!("{} · {}", vm.node, vm.role)),
        rect(ground, ((0, 27), (119, height))),
        rect(ground, ((125, 27), (WIDTH - 125, height))),
        text("is-strong", (7, 41), "raft"),
        text("at-end", (113, 41), "node.run"),
        rect("inside__disk", disk),
        text("inside__disk-name", (disk.0.0 + 7, disk.0.1 + 12), &locale.get(keys::INSIDE_DISK)),
    ];
    if let Some(y) = places.application_name() {
        marks.extend([
            text("is-strong at-end", (WIDTH - 6, y), &locale.get(keys::INSIDE_APPLICATION)),
            text("at-end", (WIDTH - 6, y + LINE), vm.loop_name),
        ]);
    }
    if vm.is_ready_taken {
        marks.extend([
            rect("inside__ready", places.ready_frame()),
            text("is-strong", (136, 43), "Ready"),
        ]);
    } else if vm.is_up {
        marks.extend([
            rect("inside__gap", places.ready_frame()),
            text("", (136, 45), &locale.get(keys::INSIDE_NO_READY)),
        ]);
    }
    marks.into_iter().collect()
}

fn arrow(vm: &ArrowVm, places: Places) -> Html {
    let (line, label) = places.route(vm.arrow);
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

fn part(vm: &BoxVm, ((x, y), size): Area, dispatch: &Callback<Action>) -> Html {
    let (status, symbol) = match vm.status {
        Status::Plain => ("", None),
        Status::Done => ("is-done", Some("M99 9l3 3 6-7")),
        Status::NotNeeded => ("is-skipped", None),
        Status::Stalled => ("is-stalled", Some("M102 5v8M107 5v8")),
    };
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
            { rect("", ((0, 0), size)) }
            if let Some(number) = vm.number {
                <circle cx="11" cy="9" r="7" />
                { text("inside__number", (11, TITLE_BASELINE), &number.to_string()) }
            }
            if let Some(symbol) = symbol { <path d={symbol} /> }
            { words(vm) }
        </g>
    }
}

fn words(vm: &BoxVm) -> Html {
    let title_start = if vm.number.is_some() { PADDING + NUMBER_WIDTH } else { PADDING };
    let title = |class| text(class, (title_start, TITLE_BASELINE), &vm.title);
    match (vm.part, vm.subtitle) {
        (Part::Vote | Part::Tracker, _) => content(&vm.line, TITLE_BASELINE - 1),
        (Part::SoftState, _) => text("", (PADDING, TITLE_BASELINE - 2), &vm.title),
        (Part::Advance, _) => title(""),
        (Part::Indexes, _) => {
            html! { <>{ title("is-strong") }{ content(&vm.line, CONTENT_BASELINE) }</> }
        }
        (_, Some(subtitle)) => html! {
            <>{ title("") }{ text("", (PADDING, TITLE_BASELINE + LINE), subtitle) }{ content(&vm.line, CONTENT_BASELINE + LINE) }</>
        },
        (_, None) => html! { <>{ title("") }{ content(&vm.line, CONTENT_BASELINE) }</> },
    }
}

fn content(line: &LineVm, baseline: i32) -> Html {
    let (mut marks, mut x) = (Vec::new(), PADDING);
    for cell in &line.cells {
        marks.push(html! {
            <g class={classes!("inside__cell", hue_class(hue(cell.term)))}>
                { rect("", ((x, baseline - 11), (cell.width, LINE))) }
                { text("is-strong", (x + cell.width / 2, baseline), &cell_label(cell.index)) }
            </g>
        });
        x += cell.width + CELL_GAP;
    }
    marks.push(text("is-strong", (x, baseline), &line.text));
    marks.into_iter().collect()
}
