//! The English and Chinese templates.
mod unpack;
