//! A pool of the root elements that apps are mounted in.
//!
//! Yew never frees a root element or its listeners, even after its component is destroyed. An
//! unmounted root is therefore emptied and reused, so that mounting and unmounting repeatedly does
//! not leak memory.
use crate::app::mailbox::Mailbox;
use crate::app::{App, AppProps, Msg};
use std::cell::RefCell;
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::{AppHandle, Component, Context, Html, html};

thread_local! {
    /// The empty roots. There are never more than the peak number of mounted apps.
    static IDLE: RefCell<Vec<Root>> = const { RefCell::new(Vec::new()) };
}

/// A Yew root element that shows one app or nothing.
pub(crate) struct Root {
    element: Element,
    slot: AppHandle<Slot>,
    mailbox: Mailbox,
}

impl Root {
    /// Mounts an app in `container`, replacing its children. Returns the browser's exception if the
    /// root element cannot be created.
    pub(crate) fn show(container: &Element, props: AppProps) -> Result<Root, JsValue> {
        let mut root = match IDLE.with_borrow_mut(Vec::pop) {
            Some(root) => root,
            None => Root::new(container)?,
        };
        container.replace_children_with_node_1(&root.element);
        root.mailbox = props.mailbox.clone();
        root.slot.send_message(Some(Box::new(props)));
        Ok(root)
    }

    fn new(container: &Element) -> Result<Root, JsValue> {
        let document = container.owner_document().ok_or("no document")?;
        let element = document.create_element("div")?;
        element.set_class_name("raftglass-root");
        let slot = yew::Renderer::<Slot>::with_root(element.clone()).render();
        Ok(Root { element, slot, mailbox: Mailbox::default() })
    }

    /// Sends a message to the mounted app.
    pub(crate) fn send(&self, message: Msg) {
        self.mailbox.send(message);
    }

    /// Unmounts the app and returns the root to the pool.
    pub(crate) fn clear(self) {
        self.element.remove();
        self.slot.send_message(None);
        IDLE.with_borrow_mut(|idle| idle.push(self));
    }
}

/// The permanent component of a root. It gives each app a new key, so that no app inherits the
/// state of the previous one.
#[derive(Default)]
struct Slot {
    app: Option<AppProps>,
    key: u32,
}

impl Component for Slot {
    type Message = Option<Box<AppProps>>;
    type Properties = ();

    fn create(_: &Context<Self>) -> Self {
        Self::default()
    }

    fn update(&mut self, _: &Context<Self>, app: Self::Message) -> bool {
        self.app = app.map(|app| *app);
        self.key += 1;
        true
    }

    fn view(&self, _: &Context<Self>) -> Html {
        match self.app.clone() {
            Some(app) => html! { <App key={self.key} ..app /> },
            None => Html::default(),
        }
    }
}
