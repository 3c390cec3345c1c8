//! The state of the web app and everything derived from it, without Yew or any browser API.
//!
//! ```text
//! Action -> Store::reduce -> Timeline -> view_model -> plain data for the components
//! ```
#![allow(missing_docs, reason = "a name that explains itself needs no comment")]
#![forbid(unsafe_code)]

mod acting;
pub mod action;
pub mod assets;
pub mod i18n;
mod key_hints;
pub mod keyboard;
pub mod mode;
pub mod slide_export;
pub mod store;
pub mod subject;
pub mod tenths;
mod typed;
pub mod view_model;

#[cfg(test)]
mod test_support;
#[cfg(test)]
mod tests;
