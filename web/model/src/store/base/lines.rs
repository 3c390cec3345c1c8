//! The text in which links, slides and saved runs keep the state of the screen.
//!
//! Each line has a name, a space and a value. A reader ignores the names that it does not know, and
//! takes a missing or invalid value for the default.

use diagram::request::layers::{Layer, Layers};
use std::fmt::{Debug, Display, Write};
use std::str::FromStr;

/// Replaces the newlines in a value, so that it fits on one line.
pub(in crate::store) const LINE_END: &str = "\u{1}";

/// Lines that are being written.
#[derive(Clone, Debug, Default)]
pub(crate) struct LineWriter(String);

impl LineWriter {
    pub(crate) fn value(&mut self, name: &str, value: &dyn Display) {
        let _ = writeln!(self.0, "{name} {}", value.to_string().replace('\n', LINE_END));
    }

    /// Writes nothing unless the flag is set.
    pub(crate) fn flag(&mut self, name: &str, is_set: bool) {
        if is_set {
            self.value(name, &is_set);
        }
    }

    /// Writes nothing if there are no numbers.
    pub(crate) fn numbers(&mut self, name: &str, numbers: &[u64]) {
        if !numbers.is_empty() {
            self.value(name, &Vec::from_iter(numbers.iter().map(u64::to_string)).join(" "));
        }
    }

    /// Writes nothing if there are no layers.
    pub(crate) fn layers(&mut self, name: &str, layers: Layers) {
        if layers != Layers::NONE {
            self.value(name, &layers.words());
        }
    }

    /// Writes the name of an enum's variant, which stored data then depends on.
    pub(crate) fn variant(&mut self, name: &str, variant: Option<impl Debug>) {
        if let Some(variant) = variant {
            self.value(name, &format_args!("{variant:?}"));
        }
    }

    pub(crate) fn into_list(self) -> Vec<String> {
        self.0.lines().map(str::to_owned).collect()
    }

    pub(crate) fn finish(self) -> String {
        self.0
    }
}

/// Lines that are being read.
#[derive(Clone, Copy)]
pub struct Lines<'a>(pub(crate) &'a str);

impl<'a> Lines<'a> {
    /// Returns the values of all lines with this name.
    pub(crate) fn values(&self, name: &'a str) -> impl Iterator<Item = &'a str> + use<'a> {
        let lines = self.0.lines().filter_map(|line| line.split_once(' '));
        lines.filter_map(move |(key, value)| (key == name).then_some(value))
    }

    /// Returns the value of the first line with this name.
    pub fn value(&self, name: &'a str) -> Option<&'a str> {
        self.values(name).next()
    }

    /// Like [`value`](Self::value), for a text that can have several lines.
    pub(crate) fn text(&self, name: &'a str) -> Option<String> {
        Some(self.value(name)?.replace(LINE_END, "\n"))
    }

    /// Parses the value of the first line with this name.
    pub fn number<T: FromStr>(&self, name: &'a str) -> Option<T> {
        self.value(name)?.trim().parse().ok()
    }

    pub(crate) fn flag(&self, name: &'a str) -> bool {
        self.value(name) == Some("true")
    }

    /// Returns the numbers of a line. Each fits in 32 bits, so that no sum of them overflows.
    pub(crate) fn numbers(&self, name: &'a str) -> Vec<u64> {
        let words = self.value(name).unwrap_or_default().split(' ');
        words.filter_map(|word| word.parse::<u32>().ok()).map(u64::from).collect()
    }

    pub(crate) fn layers(&self, name: &'a str) -> Layers {
        self.value(name).unwrap_or_default().split(',').filter_map(Layer::from_word).collect()
    }

    /// Returns the one of the `variants` that a line names.
    pub(crate) fn variant<T: Debug>(
        &self,
        name: &'a str,
        variants: impl IntoIterator<Item = T>,
    ) -> Option<T> {
        let value = self.value(name)?;
        variants.into_iter().find(|variant| format!("{variant:?}") == value)
    }
}
