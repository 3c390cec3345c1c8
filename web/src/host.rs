//! The interface to the host page: mounting the app, API calls, and the events reported back.

pub(crate) mod api;
pub(crate) mod events;
pub(crate) mod mount;
pub(crate) mod roots;
