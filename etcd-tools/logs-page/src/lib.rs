//! The etcd logs page: renders an analysis as HTML, and handles the user's actions.
//!
//! Nothing here depends on a browser. `main.rs` is the worker's WebAssembly module, and
//! `static/logs.js` displays the HTML.
#![forbid(unsafe_code)]

mod action;
mod controls;
mod diagram;
mod event_message;
mod findings_panel;
mod geometry;
mod labels;
mod lanes;
mod lesson;
mod link;
mod lookup;
mod markup;
mod members;
mod page;
mod report;
mod start;
mod time;
mod totals;
mod view;

pub use page::Page;
