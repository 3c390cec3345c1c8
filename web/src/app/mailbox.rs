//! Holds the messages of the host page until the app can receive them.

use super::{App, Msg};
use std::cell::RefCell;
use std::rc::Rc;
use yew::html::Scope;

/// Delivers messages to an app, and queues them until its component exists.
#[derive(Clone, Default)]
pub(crate) struct Mailbox(Rc<RefCell<MailboxState>>);

#[derive(Default)]
struct MailboxState {
    app: Option<Scope<App>>,
    queued: Vec<Msg>,
}

impl Mailbox {
    pub(crate) fn send(&self, message: Msg) {
        let mut state = self.0.borrow_mut();
        match &state.app {
            Some(app) => app.send_message(message),
            None => state.queued.push(message),
        }
    }

    /// Connects the component and delivers the queued messages.
    pub(crate) fn connect(&self, app: &Scope<App>) {
        let queued = self.0.take().queued;
        self.0.borrow_mut().app = Some(app.clone());
        app.send_message_batch(queued);
    }
}

impl PartialEq for Mailbox {
    fn eq(&self, other: &Self) -> bool {
        Rc::ptr_eq(&self.0, &other.0)
    }
}
