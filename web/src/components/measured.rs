//! A container that reports its size, so that diagrams can add or remove columns instead of scaling
//! their text.
use gloo_events::EventListener;
use gloo_render::{AnimationFrame, request_animation_frame};
use js_sys::Reflect;
use model::action::{Action, View};
use model::store::screen::sizes::{MeasuredPane, Size};
use std::cell::Cell;
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(crate) struct Props {
    pub pane: MeasuredPane,
    pub class: &'static str,
    /// Whether the content scrolls, in which case the container has to be focusable.
    #[prop_or_default]
    pub scrolls: bool,
    pub dispatch: Callback<Action>,
    #[prop_or_default]
    pub children: Html,
}

/// Renders its children in a `div`, and dispatches `View::Resized` whenever the size changes.
#[component]
pub(crate) fn Measured(props: &Props) -> Html {
    let node = use_node_ref();
    use_effect_with((), {
        let (node, pane, dispatch) = (node.clone(), props.pane, props.dispatch.clone());
        move |()| {
            let on_resize = dispatch.reform(move |size| View::Resized(pane, size).into());
            let observer =
                node.cast::<Element>().and_then(|element| SizeObserver::new(&[element], on_resize));
            move || drop(observer)
        }
    });
    let tabindex = props.scrolls.then_some("0");
    html! { <div ref={node} class={props.class} {tabindex}>{ props.children.clone() }</div> }
}

/// Calls `fit` with the first of some elements: now, whenever one of them changes its size, and
/// whenever a font has loaded, until the result is dropped.
pub(super) fn keep_fitted(
    elements: &[Element],
    fit: fn(&Element),
) -> Option<(SizeObserver, EventListener)> {
    let first = elements.first()?.clone();
    fit(&first);
    let fonts = Reflect::get(&first.owner_document()?.into(), &"fonts".into()).ok()?;
    let refit = Callback::from(move |()| fit(&first));
    let observer = SizeObserver::new(elements, refit.reform(drop))?;
    let listener =
        EventListener::new(fonts.unchecked_ref(), "loadingdone", move |_| refit.emit(()));
    Some((observer, listener))
}

/// Observes the sizes of elements until it is dropped.
pub(super) struct SizeObserver {
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut(js_sys::Array, ResizeObserver)>,
}

impl SizeObserver {
    /// Calls `on_resize` with the size of the first element that changed, at most once per frame.
    pub(super) fn new(elements: &[Element], on_resize: Callback<Size>) -> Option<Self> {
        let watch = Rc::new(Watch { elements: elements.to_vec(), resumption: Cell::default() });
        let notify = move |entries: js_sys::Array, observer: ResizeObserver| {
            let Ok(entry) = entries.get(0).dyn_into::<ResizeObserverEntry>() else {
                return;
            };
            let (element, rect) = (entry.target(), entry.content_rect());
            let size_before = client_size(&element);
            on_resize.emit(Size { width: rect.width(), height: rect.height() });
            // This task runs after the redraw.
            let watch = Rc::downgrade(&watch);
            spawn_local(async move {
                if let Some(watch) = watch.upgrade()
                    && client_size(&element) != size_before
                {
                    watch.pause_until_next_frame(observer);
                }
            });
        };
        let callback = Closure::<dyn FnMut(js_sys::Array, ResizeObserver)>::new(notify);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        for element in elements {
            observer.observe(element);
        }
        Some(SizeObserver { observer, _callback: callback })
    }
}

struct Watch {
    elements: Vec<Element>,
    resumption: Cell<Option<AnimationFrame>>,
}

impl Watch {
    /// A redraw can resize its element again, for example by adding a scroll bar. A second resize
    /// within one frame would raise an error on the host page's `window`.
    fn pause_until_next_frame(&self, observer: ResizeObserver) {
        observer.disconnect();
        let elements = self.elements.clone();
        let resume = move |_| elements.iter().for_each(|element| observer.observe(element));
        self.resumption.set(Some(request_animation_frame(resume)));
    }
}

fn client_size(element: &Element) -> (i32, i32) {
    (element.client_width(), element.client_height())
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
