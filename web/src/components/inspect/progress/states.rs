//! Draws the state diagram of `Progress`, and the sentence below it.
use crate::components::widgets::button::on_click;
use crate::components::widgets::px::SMALL_TEXT_BASELINE;
use model::action::Action;
use model::view_model::inspect::progress::states::{
    ArrowVm, FollowersVm, StateDiagramVm, StateVm, TokenVm, TransitionSentenceVm,
};
use yew::prelude::*;

const STATE_WIDTH: i32 = 88;
const STATE_HEIGHT: i32 = 52;
/// The top left corners of Probe, Replicate and Snapshot.
const STATE_CORNERS: [(i32, i32); 3] = [(1, 26), (231, 26), (116, 112)];
/// The distance from the top of a state to the baseline of its name.
const NAME_BASELINE: i32 = 17;
/// The distance from the top of a state to the centre of its followers.
const FOLLOWERS_CENTRE: i32 = 35;
const TOKEN_RADIUS: i32 = 12;
const TOKEN_PITCH: i32 = 27;
const LINE_HEIGHT: i32 = 13;

/// Where an arrow and its label are drawn.
struct Route {
    line: &'static str,
    /// The position of the tip, and its direction in degrees.
    tip: (i32, i32, i32),
    /// The centre of the label.
    label: (i32, i32),
    /// Whether the label keeps its line break.
    is_label_broken: bool,
}

/// The routes, in the order of [`StateDiagramVm::arrows`].
const ROUTES: [Route; 6] = [
    Route {
        line: "M18 26C16 0 50 0 48 22",
        tip: (48, 26, 92),
        label: (136, 12),
        is_label_broken: false,
    },
    Route { line: "M89 44H226", tip: (231, 44, 0), label: (160, 34), is_label_broken: false },
    Route { line: "M231 58H94", tip: (89, 58, 180), label: (160, 73), is_label_broken: true },
    Route {
        line: "M70 78L119 110",
        tip: (123, 113, 33),
        label: (172, 100),
        is_label_broken: false,
    },
    Route {
        line: "M284 78Q280 132 209 138",
        tip: (204, 138, 176),
        label: (284, 148),
        is_label_broken: true,
    },
    Route {
        line: "M116 138Q42 132 36 83",
        tip: (36, 78, 266),
        label: (46, 148),
        is_label_broken: true,
    },
];

pub(crate) fn state_diagram(vm: &StateDiagramVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <>
            <svg class="states" data-name="states" viewBox="0 0 320 166" role="img" aria-label={vm.description.clone()}>
                { for vm.arrows.iter().zip(&ROUTES).map(|(vm, route)| arrow(vm, route)) }
                { for vm.states.iter().zip(STATE_CORNERS).map(|(vm, corner)| state(vm, corner, dispatch)) }
            </svg>
            { for vm.sentence.iter().map(|vm| sentence(vm, dispatch)) }
        </>
    }
}

fn arrow(vm: &ArrowVm, route: &Route) -> Html {
    let (x, y, degrees) = route.tip;
    let label = if route.is_label_broken { vm.label.clone() } else { vm.label.replace('\n', " ") };
    html! {
        <g class={classes!("states__arrow", vm.is_bold.then_some("is-bold"))}>
            <path class="states__line" d={route.line} />
            <path d="M0 0l-8-4v8z" transform={format!("translate({x} {y}) rotate({degrees})")} />
            { centred_lines(&Vec::from_iter(label.lines()), route.label) }
        </g>
    }
}

fn state(vm: &StateVm, (left, top): (i32, i32), dispatch: &Callback<Action>) -> Html {
    let (x, y) = (left + STATE_WIDTH / 2, top + FOLLOWERS_CENTRE);
    let (followers, is_lit) = match &vm.followers {
        FollowersVm::Tokens(tokens) => {
            let first = x - (tokens.len() as i32 - 1) * TOKEN_PITCH / 2;
            let places = (0..).map(|at| (first + at * TOKEN_PITCH, y));
            (tokens.iter().zip(places).map(|(vm, at)| token(vm, at, dispatch)).collect(), false)
        }
        FollowersVm::List { lines, has_moved } => (centred_lines(lines, (x, y)), *has_moved),
    };
    html! {
        <g class={classes!("states__state", is_lit.then_some("has-moved"))} data-state={vm.name}>
            <rect x={left.to_string()} y={top.to_string()} width={STATE_WIDTH.to_string()} height={STATE_HEIGHT.to_string()} rx="10" />
            <text class="states__name" x={x.to_string()} y={(top + NAME_BASELINE).to_string()}>{ vm.name }</text>
            { followers }
        </g>
    }
}

/// The keyboard reaches the same action in the follower's row.
fn token(vm: &TokenVm, (x, y): (i32, i32), dispatch: &Callback<Action>) -> Html {
    html! {
        <g class={classes!("states__token", vm.has_moved.then_some("has-moved"))} onclick={on_click(dispatch, vm.toggle.clone())}>
            <circle cx={x.to_string()} cy={y.to_string()} r={TOKEN_RADIUS.to_string()} />
            { centred_lines(&[&vm.node], (x, y)) }
        </g>
    }
}

fn centred_lines(lines: &[impl AsRef<str>], (x, y): (i32, i32)) -> Html {
    let first = y + SMALL_TEXT_BASELINE - (lines.len() as i32 - 1) * LINE_HEIGHT / 2;
    let line = |(text, at): (&str, i32)| {
        html! { <text x={x.to_string()} y={(first + at * LINE_HEIGHT).to_string()}>{ text.to_owned() }</text> }
    };
    lines.iter().map(AsRef::as_ref).zip(0..).map(line).collect()
}

fn sentence(vm: &TransitionSentenceVm, dispatch: &Callback<Action>) -> Html {
    html! {
        <p class="states__sentence" data-name="transition">
            { vm.before.clone() }
            if let Some(seek) = &vm.seek {
                <button type="button" data-name="transition-step" onclick={on_click(dispatch, seek.clone())}>{ vm.step.clone() }</button>
            } else {
                { vm.step.clone() }
            }
            { vm.after.clone() }
        </p>
    }
}
