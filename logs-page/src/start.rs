//! The page before there is a story: an introduction, ways to provide files, and the progress of reading.
use crate::markup::escape;
use crate::page::Page;
use crate::words::{self, Words, fill};

impl Page {
    pub(crate) fn start(&self) -> String {
        let option = |class: &str, name: &str, title: Words, details: Words, field: &str| {
            let (element, kind) = match field {
                "" => ("button", " type=\"button\""),
                _ => ("label", ""),
            };
            format!(
                "<{element}{kind} class=\"way{class}\" data-name=\"{name}\"><span><b>{}</b>{}</span><i aria-hidden=\"true\">›</i>{field}</{element}>",
                self.text(title),
                self.text(details)
            )
        };
        let no_lines = match self.progress.lines {
            _ if !self.story.unreadable.is_empty() => self.problems(),
            lines if lines > 0 && self.listed.is_empty() => {
                fill(self.text(words::NOTHING), &[&lines])
            }
            _ => String::new(),
        };
        let commands: String = words::GET_FROM
            .iter()
            .map(|(source, command)| {
                format!(
                    "<dt>{}</dt><dd><code>{}</code></dd>",
                    self.text(*source),
                    escape(command)
                )
            })
            .collect();
        format!(
            "<div class=\"logs-start welcome\"><h1 class=\"big-title\">{}</h1><p>{}</p><div class=\"problem\" role=\"alert\">{no_lines}</div>{}{}{}\
             <textarea data-name=\"paste\" rows=\"2\" aria-label=\"{paste}\" placeholder=\"{paste}\" spellcheck=\"false\"></textarea>\
             <p><b>{}</b></p><details><summary>{}</summary><dl class=\"ways-to-get\">{commands}</dl></details></div>",
            self.text(words::TITLE),
            self.text(words::INTRO),
            option(
                " go file",
                "choose",
                words::CHOOSE,
                words::CHOOSE_MORE,
                "<input type=\"file\" class=\"hidden\" multiple>"
            ),
            option(
                " file",
                "choose-folder",
                words::FOLDER,
                words::FOLDER_MORE,
                "<input type=\"file\" class=\"hidden\" webkitdirectory>"
            ),
            option("", "example", words::EXAMPLE, words::EXAMPLE_MORE, ""),
            self.text(words::PRIVATE),
            self.text(words::GET),
            paste = self.text(words::PASTE),
        )
    }

    pub(crate) fn reading(&self, bytes: u64) -> String {
        let megabytes = |bytes: u64| format!("{:.1}", bytes as f64 / 1e6);
        let done = self.progress.bytes;
        let text = fill(
            self.text(words::READING),
            &[&megabytes(done), &megabytes(bytes)],
        );
        format!(
            "<div class=\"logs-start\"><p role=\"status\">{text}</p><progress max=\"{}\" value=\"{done}\" aria-label=\"{text}\"></progress>\
             <button type=\"button\" class=\"button\" data-name=\"stop\">{}</button></div>",
            bytes.max(1),
            self.text(words::STOP)
        )
    }
}
