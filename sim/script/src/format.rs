//! Formats a scenario in its canonical layout: one command per line, arguments in declaration
//! order, comments preserved, and no consecutive blank lines.
use super::file::{self, ParsedLine, Parser};
use super::{OpenOptions, ScriptError, is_scenario};

/// Formats a scenario without changing its meaning. Aliases are replaced by their standard names.
/// Formatting is idempotent. An etcd test script is returned unchanged.
///
/// # Errors
/// Returns the first parse error of each line.
pub fn format(source: &str) -> Result<String, Vec<ScriptError>> {
    if !is_scenario(source) {
        return Ok(source.to_string());
    }
    // Errors must point into the text as it was written.
    Parser::new(source, &OpenOptions::default()).finish()?;
    let source = without_aliases(source);
    let mut parser = Parser::new(&source, &OpenOptions::default());
    let mut text = String::new();
    while let Some(line) = parser.next_line() {
        match line {
            ParsedLine::Blank if text.is_empty() || text.ends_with("\n\n") => {}
            ParsedLine::Blank => text.push('\n'),
            ParsedLine::Comment(comment) => push_comment(&mut text, comment),
            ParsedLine::Command(written, command) => {
                if let Some(comment) = &written.comment {
                    push_comment(&mut text, comment.trim());
                }
                text.push_str(&command.statement.to_string());
                if text.ends_with('\\') {
                    // Continue on an empty line, or the next command would be joined to this one.
                    text.push_str("\\\n");
                }
                text.push('\n');
            }
            ParsedLine::Invalid => {}
        }
    }
    parser.finish()?;
    text.truncate(text.trim_end().len());
    Ok(text + "\n")
}

fn push_comment(text: &mut String, comment: &str) {
    text.push_str(format!("# {comment}").trim_end());
    text.push('\n');
}

/// Replaces the aliases in a scenario with their standard names. Commands without an alias,
/// invalid commands and other kinds of script are left unchanged.
pub(crate) fn without_aliases(source: &str) -> String {
    if is_scenario(source) { file::replace_aliases(source) } else { source.to_string() }
}
