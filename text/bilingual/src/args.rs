//! The named values that are inserted into a template.
use crate::language::Language;
use crate::localized::Localized;
use crate::template::Value;
use std::fmt::Display;

/// The arguments of a template. If a name is added twice, the first value is used.
#[derive(Clone, Debug, Default)]
#[must_use]
pub struct Args(Vec<Arg>);

#[derive(Clone, Debug)]
struct Arg {
    name: &'static str,
    text: Localized<String>,
    /// The number that selects a plural form. `None` selects the `other` form.
    count: Option<u64>,
}

impl Args {
    /// Returns an empty list of arguments.
    pub fn new() -> Self {
        Self::default()
    }

    /// Adds a value that is the same in every language, such as a member's name.
    pub fn text(self, name: &'static str, value: impl Display) -> Self {
        self.add(name, Localized::from_fn(|_| &value), None)
    }

    /// Adds a value that differs by language, such as the result of [`Localized::format_both`].
    pub fn localized(self, name: &'static str, value: Localized<impl Display>) -> Self {
        self.add(name, value, None)
    }

    /// Adds a number, which also selects plural forms.
    pub fn count(self, name: &'static str, count: u64) -> Self {
        self.add(name, Localized::from_fn(|_| count), Some(count))
    }

    /// Adds a value whose plural forms are selected by `count`, such as a list of that many names.
    pub fn counted(self, name: &'static str, value: Localized<impl Display>, count: u64) -> Self {
        self.add(name, value, Some(count))
    }

    /// Adds an empty value if `is_set`, so that `%[%{name}text]` shows `text` only in that case.
    pub fn flag(self, name: &'static str, is_set: bool) -> Self {
        if is_set { self.text(name, "") } else { self }
    }

    fn add(
        mut self,
        name: &'static str,
        value: Localized<impl Display>,
        count: Option<u64>,
    ) -> Self {
        let text = Localized::from_fn(|language| value.get(language).to_string());
        self.0.push(Arg { name, text, count });
        self
    }

    /// Returns the value of the first argument with this name.
    pub(crate) fn value(&self, name: &str, language: Language) -> Option<Value<'_>> {
        let arg = self.0.iter().find(|arg| arg.name == name)?;
        Some(Value { text: arg.text.get(language), is_singular: arg.count == Some(1) })
    }
}
