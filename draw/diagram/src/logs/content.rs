//! Decides what a picture shows. Positions and sizes are left to `layout`.
//!
//! A [`picture::Picture`] is built from a `Context`, and contains only what its
//! `Disclosure` allows. The marks and the text for screen readers both come from the
//! picture, so they hide the same things. A `Demand` tells the layout what needs room.
pub(crate) mod backoff;
pub(crate) mod caption;
pub(crate) mod deleted;
pub mod focus;
mod fold_boundaries;
pub(crate) mod history;
pub(crate) mod lane;
pub(crate) mod legend;
mod needs;
mod notes;
pub(crate) mod picture;
pub(crate) mod progress;
mod ready;
mod repair;
pub(crate) mod screen_reader;
mod series;
pub(crate) mod thin;
