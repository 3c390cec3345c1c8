//! Turns the results of the analysis into English and Chinese text.
mod templates;
