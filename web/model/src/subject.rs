//! Finds the [`Subject`] of a goal or of a question, and the names in a card's text.
#[cfg(test)]
mod tests;

use course::lesson::{Block, Inline};
pub use diagram::request::layers::Layer;
pub use diagram::request::layers::Layers;
pub use diagram::request::look::Diagram;
use diagram::request::subject::MESSAGE_FIELDS;
pub use diagram::request::subject::Subject;

/// Returns the subject of a Predict question. If `is_answered`, it includes the entry that explains
/// the answer.
pub(crate) fn of_question(question: &predict::Question, is_answered: bool) -> Subject {
    let mut subject = Subject::default();
    let mut nodes = [Some(question.node), question.peer];
    if question.is_leader {
        nodes.reverse();
    }
    subject.add_nodes(nodes.into_iter().flatten());
    // A shortened label must keep the fields that identify an entry, because they decide the
    // answer. It can drop the commit index, because the card lists every field.
    subject.message_fields.extend(MESSAGE_FIELDS.iter().filter(|it| !it.ends_with("Commit")));
    subject.indexes.extend(question.message.as_ref().map(|message| message.index));
    subject.indexes.extend(question.explanation.entry.filter(|_| is_answered));
    subject
}

/// Adds the operands of a goal, so that `entry(2,6)` adds n2 and index 6.
pub(crate) fn add_operands(subject: &mut Subject, condition: &script::Predicate) {
    let operands = condition.operands();
    subject.add_nodes(condition.nodes());
    subject.indexes.extend(&operands.indexes);
    subject.commands.extend(operands.texts.iter().map(ToString::to_string));
    let layer = |function: &&str| match *function {
        "kv" => Some(Layer::StateMachine),
        "committed" => Some(Layer::Committed),
        "applied" => Some(Layer::Applied),
        "progress" => Some(Layer::Progress),
        _ => None,
    };
    subject.layers = subject.layers.union(operands.functions.iter().filter_map(layer).collect());
}

/// Adds the nodes, commands and message fields that a text mentions. Their names are not
/// translated, so this works in every language.
pub(crate) fn add_names(subject: &mut Subject, text: &str) {
    for word in words(text) {
        subject.mentioned.extend(word.strip_prefix('n').and_then(|id| id.parse::<u64>().ok()));
        subject.message_fields.extend(MESSAGE_FIELDS.iter().find(|it| **it == word));
    }
    add_commands(subject, text);
}

fn words(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_alphanumeric() && !matches!(c, '_' | '='))
}

/// Adds the commands that a text names, such as `x=1`.
pub(crate) fn add_commands(subject: &mut Subject, text: &str) {
    for word in words(text) {
        let is_command = word.split_once('=').is_some_and(|(key, value)| {
            !key.is_empty() && !value.is_empty() && !value.contains('=')
        });
        if is_command && !subject.commands.iter().any(|it| it == word) {
            subject.commands.push(word.to_owned());
        }
    }
    // A command of several words, such as a compare-and-set, is written as code.
    let spans = text.split('`').skip(1).step_by(2);
    subject.commands.extend(spans.filter(|span| span.contains(' ')).map(str::to_owned));
}

/// Returns the text of `blocks` with one line for each paragraph or list item. All markup is
/// removed, except the backticks around code.
pub(crate) fn plain_text<'b>(blocks: impl IntoIterator<Item = &'b Block>) -> String {
    let line = |spans: &Vec<Inline>| {
        let texts = spans.iter().map(|span| match span {
            Inline::Text(text)
            | Inline::Emphasis(text)
            | Inline::Strong(text)
            | Inline::Link { text, .. } => text.clone(),
            Inline::Code(text) => format!("`{text}`"),
        });
        String::from_iter(texts) + "\n"
    };
    let text = |block: &Block| match block {
        Block::Paragraph(spans) => line(spans),
        Block::List { items, .. } => items.iter().map(line).collect(),
        Block::Code(code) => format!("{code}\n"),
    };
    blocks.into_iter().map(text).collect()
}
