//! The shapes and texts that every drawing consists of.
pub(crate) mod canvas;
pub(crate) mod drawing;
mod element;
pub(crate) mod mark;
pub(crate) mod still;
pub(crate) mod symbol;
