//! Formats a scenario in its canonical layout: one command per line, arguments in declaration
//! order, comments preserved, and no consecutive blank lines.
use super::file::{self, Line};
use super::{OpenOptions, ScriptError, is_scenario};

/// Formats a scenario without changing its meaning. Aliases are replaced by their original names.
/// Formatting is idempotent. An etcd test script is returned unchanged.
///
/// # Errors
/// Returns the first parse error of each line.
pub fn format(source: &str) -> Result<String, Vec<ScriptError>> {
    if !is_scenario(source) {
        return Ok(source.to_string());
    }
    // Errors must point into the text as it was written.
    file::parse_scenario(source, &OpenOptions::default())?;
    let source = without_aliases(source);
    let mut text = String::new();
    for line in file::parse_scenario(&source, &OpenOptions::default())?.lines {
        match line {
            Line::Blank if text.is_empty() || text.ends_with("\n\n") => continue,
            Line::Blank => {}
            Line::Comment(comment) => text.push_str(format!("# {comment}").trim_end()),
            Line::Command(statement) => text.push_str(&statement.to_string()),
        }
        text.push('\n');
    }
    Ok(format!("{}\n", text.trim_end()))
}

/// Replaces the aliases in a scenario with their original names, so that released versions can read
/// it. Commands without an alias, invalid commands and other kinds of script are left unchanged.
pub fn without_aliases(source: &str) -> String {
    if is_scenario(source) {
        file::replace_aliases(source)
    } else {
        source.to_string()
    }
}
