//! The pointer and the keys on a timeline, in any of its forms.
use crate::components::widgets::handlers::filter_map_event;
use crate::components::widgets::px::px;
use model::action::{Action, Time};
use web_sys::Element;
use yew::prelude::*;

/// A finger that has moved less than this many CSS pixels is still tapping.
const TAP_RADIUS: i32 = 8;

#[derive(Properties, PartialEq)]
pub(crate) struct ScrubberProps {
    pub class: &'static str,
    pub label: String,
    pub position: usize,
    /// The last position.
    pub end: usize,
    /// The position as text.
    pub value: String,
    /// Returns the seek to the place under the pointer.
    pub seek_at: Callback<PointerEvent, Time>,
    /// Returns what a click selects instead of seeking.
    #[prop_or_default]
    pub selection_at: Option<Callback<PointerEvent, Option<Action>>>,
    pub dispatch: Callback<Action>,
    pub children: Html,
}

#[derive(Clone, Copy)]
enum Gesture {
    None,
    /// A finger has come down at this place on the screen. It might tap, drag or scroll the page.
    Undecided(i32, i32),
    Dragging,
}

/// Renders a slider around a drawing. A click, a tap and a sideways drag seek. A vertical swipe is
/// left to the browser, which scrolls.
#[component]
pub(crate) fn Scrubber(props: &ScrubberProps) -> Html {
    let gesture = use_mut_ref(|| Gesture::None);
    let (seek_at, selection_at) = (props.seek_at.clone(), props.selection_at.clone());
    let on_pointer = filter_map_event(&props.dispatch, move |event: PointerEvent| {
        let seek = || Some(seek_at.emit(event.clone()).into());
        let select = || selection_at.as_ref()?.emit(event.clone());
        let (x, y) = (event.screen_x(), event.screen_y());
        let before = *gesture.borrow();
        let (after, action) = match (&*event.type_(), before) {
            ("pointerdown", _) if event.pointer_type() != "mouse" => {
                (Gesture::Undecided(x, y), None)
            }
            ("pointerdown", _) if event.button() == 0 => match select() {
                Some(select) => (Gesture::None, Some(select)),
                None => (Gesture::Dragging, seek()),
            },
            ("pointermove", Gesture::Undecided(from_x, from_y)) => {
                match ((x - from_x).abs(), (y - from_y).abs()) {
                    (..TAP_RADIUS, ..TAP_RADIUS) => (before, None),
                    (sideways, vertical) if sideways > vertical => (Gesture::Dragging, seek()),
                    _ => (Gesture::None, None),
                }
            }
            ("pointermove", Gesture::Dragging) => (before, seek()),
            ("pointerup", Gesture::Undecided(..)) => (Gesture::None, select().or_else(seek)),
            _ => (Gesture::None, None),
        };
        if matches!(after, Gesture::Dragging) {
            let _ =
                event.target_unchecked_into::<Element>().set_pointer_capture(event.pointer_id());
        }
        gesture.replace(after);
        action
    });
    html! {
        <div class={props.class} role="slider" tabindex="0" aria-label={props.label.clone()} aria-valuemin="0"
            aria-valuemax={px(props.end)} aria-valuenow={px(props.position)} aria-valuetext={props.value.clone()}
            onpointerdown={on_pointer.clone()} onpointermove={on_pointer.clone()} onpointerup={on_pointer.clone()} onpointercancel={on_pointer}
            onkeydown={filter_map_event(&props.dispatch, on_key)}>{ props.children.clone() }</div>
    }
}

/// Handles the up and down arrow keys, which a slider needs in addition to the page's shortcuts.
fn on_key(event: KeyboardEvent) -> Option<Action> {
    let time = match event.key().as_str() {
        "ArrowUp" => Time::Step,
        "ArrowDown" => Time::Back,
        _ => return None,
    };
    event.prevent_default();
    Some(time.into())
}
