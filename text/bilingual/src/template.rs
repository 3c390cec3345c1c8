//! Formats templates, and checks that their translations agree.
use crate::args::Args;
use crate::language::Language;
use crate::localized::Localized;
use crate::parse::{Node, parse};
use std::collections::BTreeSet;
use std::fmt;

/// A mistake in a template, as found by [`Localized::check`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TemplateError {
    /// The template in this language has an unbalanced bracket or a malformed placeholder.
    Syntax(Language),
    /// Only one language has the placeholder with this name.
    UnmatchedPlaceholder(&'static str),
}

impl fmt::Display for TemplateError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Syntax(language) => write!(f, "the {language:?} template has invalid syntax"),
            Self::UnmatchedPlaceholder(name) => write!(f, "only one language uses {{{name}}}"),
        }
    }
}

impl std::error::Error for TemplateError {}

impl Localized {
    /// Formats the template in one language. A template with invalid syntax is returned as is.
    pub fn format(&self, language: Language, args: &Args) -> String {
        let template = *self.get(language);
        let Some(nodes) = parse(template) else {
            return template.to_owned();
        };
        let mut output = String::new();
        render(&nodes, language, args, &mut output);
        output
    }

    /// Formats the template in both languages.
    pub fn format_both(&self, args: &Args) -> Localized<String> {
        Localized::from_fn(|language| self.format(language, args))
    }

    /// Checks that both templates are valid and insert the same placeholders. A name that only
    /// selects a plural form does not count, because Chinese has no plural forms.
    ///
    /// # Errors
    ///
    /// Returns the first mistake found.
    pub fn check(&self) -> Result<(), TemplateError> {
        let placeholders = |language| {
            let nodes = parse(self.get(language)).ok_or(TemplateError::Syntax(language))?;
            let mut names = BTreeSet::new();
            collect_placeholders(&nodes, &mut names);
            Ok(names)
        };
        let english = placeholders(Language::English)?;
        let chinese = placeholders(Language::Chinese)?;
        match english.symmetric_difference(&chinese).next() {
            Some(name) => Err(TemplateError::UnmatchedPlaceholder(name)),
            None => Ok(()),
        }
    }
}

/// Appends the formatted nodes to `output`. Returns whether every required argument was present.
fn render(nodes: &[Node], language: Language, args: &Args, output: &mut String) -> bool {
    let mut is_complete = true;
    for node in nodes {
        match node {
            Node::Literal(text) => output.push_str(text),
            Node::Placeholder(name) => match args.get(name) {
                Some(arg) => output.push_str(arg.text.get(language)),
                None => {
                    output.extend(["{", name, "}"]);
                    is_complete = false;
                }
            },
            Node::Plural { name, one, other } => {
                let arg = args.get(name);
                let is_one = arg.is_some_and(|arg| arg.count == Some(1));
                let form = if is_one { one } else { other };
                is_complete &= render(form, language, args, output) && arg.is_some();
            }
            Node::Optional(part) => {
                let start = output.len();
                if !render(part, language, args, output) {
                    output.truncate(start);
                }
            }
        }
    }
    is_complete
}

/// Adds the name of every placeholder in `nodes`, at any depth, to `names`.
fn collect_placeholders<'a>(nodes: &[Node<'a>], names: &mut BTreeSet<&'a str>) {
    for node in nodes {
        match node {
            Node::Literal(_) => {}
            Node::Placeholder(name) => names.extend([*name]),
            Node::Plural { one, other, .. } => {
                collect_placeholders(one, names);
                collect_placeholders(other, names);
            }
            Node::Optional(part) => collect_placeholders(part, names),
        }
    }
}
