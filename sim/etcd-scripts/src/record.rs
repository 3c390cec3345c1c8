//! Replaces the recorded outputs of a script.
use super::Directive;

/// Returns `source` with the recorded outputs replaced by `outputs`, one per directive. Comments
/// and layout are preserved.
///
/// Ported from the `-rewrite` flag of `datadriven` 1.0.2 (`runTestInternal`).
pub fn record(source: &str, directives: &[Directive], outputs: &[String]) -> String {
    let lines: Vec<&str> = source.lines().collect();
    let (mut text, mut copied) = (String::new(), 0);
    for (directive, output) in directives.iter().zip(outputs) {
        let range = directive.recorded.clone();
        push_lines(&mut text, &lines[copied..range.start]);
        let enclosed = push_output(&mut text, output);
        let next = lines.get(range.end);
        if !enclosed && next.is_some_and(|line| !line.trim().is_empty()) {
            text.push('\n');
        }
        copied = range.end;
    }
    push_lines(&mut text, &lines[copied..]);
    text
}

fn push_lines(text: &mut String, lines: &[&str]) {
    for line in lines {
        text.push_str(line);
        text.push('\n');
    }
}

/// Appends an output, enclosed in double separators if it contains a blank line or starts with
/// `----`. Returns whether it was enclosed.
fn push_output(text: &mut String, output: &str) -> bool {
    let enclosed = output.lines().any(|line| line.trim().is_empty()) || output.starts_with("----");
    let (before, after) = if enclosed { ("----\n", "----\n----\n") } else { ("", "") };
    text.push_str(before);
    text.push_str(output);
    text.push_str(after);
    enclosed
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Form, parse};

    /// Records `outputs` in `source` and checks that they parse back unchanged.
    fn record_and_verify(source: &str, outputs: &[&str]) -> String {
        let directives = parse(source, Form::Strict).expect("the script should parse");
        let outputs: Vec<_> = outputs.iter().map(|output| output.to_string()).collect();
        let text = record(source, &directives, &outputs);
        let reparsed = parse(&text, Form::Strict).expect("the rewritten script should parse");
        let expected: Vec<_> = reparsed.iter().filter_map(|d| d.expected.as_deref()).collect();
        assert_eq!(expected, outputs, "{text}");
        text
    }

    #[test]
    fn comments_inputs_and_blank_lines_are_preserved() {
        let source =
            "# Why.\n\n\na x=(1, 2) \\\n  y\ninput\n----\nold\nolder\n\n\n\n#Next\nb\n----\n";
        let text = record_and_verify(source, &["new\n", "b\n"]);
        assert_eq!(
            text,
            "# Why.\n\n\na x=(1, 2) \\\n  y\ninput\n----\nnew\n\n\n\n#Next\nb\n----\nb\n"
        );
    }

    #[test]
    fn an_output_with_a_blank_line_gets_double_separators() {
        let text = record_and_verify("a\n----\nold\n\nb\n----\nold", &["x\n\ny\n", "z\n"]);
        assert_eq!(text, "a\n----\n----\nx\n\ny\n----\n----\n\nb\n----\nz\n");
    }

    #[test]
    fn an_output_that_loses_its_double_separators_ends_before_the_next_command() {
        let text =
            record_and_verify("a\n----\n----\nx\n\n----\n----\nb\n----\nold\n", &["x\n", "z\n"]);
        assert_eq!(text, "a\n----\nx\n\nb\n----\nz\n");
    }

    #[test]
    fn recording_the_same_outputs_changes_nothing() {
        let source = "# Why.\na\n----\nx\n\n\nb\n----\n----\ny\n\ny\n----\n----\nc\n----\nz\n";
        assert_eq!(record_and_verify(source, &["x\n", "y\n\ny\n", "z\n"]), source);
    }
}
