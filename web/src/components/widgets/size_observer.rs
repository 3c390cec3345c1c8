//! A `ResizeObserver` whose callback may redraw the app.
//!
//! Within one frame, a browser reports further changes only of ever deeper elements. If a redraw
//! resizes any other observed element, it raises an error on the host page's `window`. The observer
//! of such an element therefore pauses until the next frame.
use gloo_render::{AnimationFrame, request_animation_frame};
use model::store::screen::sizes::Size;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use wasm_bindgen::JsCast;
use wasm_bindgen::prelude::Closure;
use wasm_bindgen_futures::spawn_local;
use web_sys::{Element, ResizeObserver, ResizeObserverEntry};
use yew::Callback;

thread_local! {
    /// Every observer of the document, because the browser's rule spans all of them.
    static WATCHES: RefCell<Vec<Rc<Watch>>> = RefCell::default();
}

/// Observes the sizes of elements until it is dropped.
pub(crate) struct SizeObserver {
    watch: Rc<Watch>,
    _callback: Closure<dyn FnMut(js_sys::Array)>,
}

struct Watch {
    observer: ResizeObserver,
    elements: Vec<Element>,
    /// The sizes before the latest redraw. Empty if that redraw has created the observer.
    sizes_before: RefCell<Vec<(i32, i32)>>,
    resumption: Cell<Option<AnimationFrame>>,
}

impl SizeObserver {
    /// Calls `on_resize` with the size of the first element that changed.
    pub(crate) fn new(elements: &[Element], on_resize: Callback<Size>) -> Option<Self> {
        let notify = move |entries: js_sys::Array| {
            let Ok(entry) = entries.get(0).dyn_into::<ResizeObserverEntry>() else {
                return;
            };
            let (reported_depth, rect) = (depth(&entry.target()), entry.content_rect());
            for_each_watch(|watch| *watch.sizes_before.borrow_mut() = watch.sizes());
            on_resize.emit(Size { width: rect.width(), height: rect.height() });
            // This task runs after the redraw.
            spawn_local(async move { for_each_watch(|it| it.pause_if_too_late(reported_depth)) });
        };
        let callback = Closure::<dyn FnMut(js_sys::Array)>::new(notify);
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref()).ok()?;
        for element in elements {
            observer.observe(element);
        }
        let watch = Rc::new(Watch {
            observer,
            elements: elements.to_vec(),
            sizes_before: RefCell::default(),
            resumption: Cell::default(),
        });
        WATCHES.with_borrow_mut(|all| all.push(watch.clone()));
        Some(SizeObserver { watch, _callback: callback })
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.watch.observer.disconnect();
        WATCHES.with_borrow_mut(|all| all.retain(|it| !Rc::ptr_eq(it, &self.watch)));
    }
}

impl Watch {
    fn sizes(&self) -> Vec<(i32, i32)> {
        self.elements.iter().map(|it| (it.client_width(), it.client_height())).collect()
    }

    fn pause_if_too_late(&self, reported_depth: usize) {
        let has_changed = *self.sizes_before.borrow() != self.sizes();
        if has_changed && self.elements.iter().any(|it| depth(it) <= reported_depth) {
            self.observer.disconnect();
            let (observer, elements) = (self.observer.clone(), self.elements.clone());
            let resume = move |_| elements.iter().for_each(|element| observer.observe(element));
            self.resumption.set(Some(request_animation_frame(resume)));
        }
    }
}

fn for_each_watch(visit: impl Fn(&Watch)) {
    WATCHES.with_borrow(|all| all.iter().for_each(|watch| visit(watch)));
}

/// Returns the number of an element's ancestors inside its shadow tree or document.
fn depth(element: &Element) -> usize {
    std::iter::successors(element.parent_element(), |it| it.parent_element()).count()
}
