//! Test fixtures: real runs at known positions, and the text of some panels.
use crate::action::Code;
use crate::store::Store;
use crate::view_model::inspect::search::{self, SearchVm};
use crate::view_model::inspect::why;
pub(crate) use diagram::fixture::*;

impl Store {
    pub(crate) fn search_results(&self) -> SearchVm {
        search::search(self.scene(), self.screen(), &self.selection.source)
    }

    /// Returns the Why panel as text. Conditions start with a colon, and messages with a caret.
    pub(crate) fn why_text(&self) -> String {
        let vm = why::why(self.scene(), self.screen().answer().expect("the panel is open"));
        let message = |vm: &why::MessageVm| {
            let stops = vm.route.iter().flatten();
            let stops = stops.map(|stop| format!(" | {} {}", stop.name, stop.time));
            format!("^ {}{}", vm.text, String::from_iter(stops))
        };
        let mut lines =
            vec![vm.title, format!("{} | {} | {}", vm.owner, vm.earlier.label, vm.later.label)];
        let reason = |vm: &why::ReasonVm| {
            let text = format!("{} {}", vm.sentence, vm.reason);
            text.trim_end().to_owned()
        };
        let mut wait = Vec::from_iter(vm.wait.iter().map(reason).chain(vm.endings));
        if vm.is_wait_first {
            lines.append(&mut wait);
        }
        let chain = vm.chain.iter().map(|row| ("", row));
        for (mark, row) in chain.chain(vm.conditions.iter().map(|row| (": ", row))) {
            let node = row.node.iter().map(|node| node.name.clone());
            let line = row.line.iter().map(|it| format!("`{}` «{}»", it.code, it.change));
            let words = node.chain(row.function.map(str::to_owned)).chain(line);
            let words = Vec::from_iter(words.chain(row.text.as_ref().map(reason)));
            lines.push(format!("{mark}{} {}", row.time, words.join(" ")));
            lines.extend(row.message.as_ref().map(message));
        }
        lines.extend(vm.note.into_iter().chain(wait).chain(vm.next.as_ref().map(message)));
        (lines.join("\n") + "\n").replace('\u{a0}', " ").replace('\u{2060}', "")
    }

    /// Types a query and waits for the search to end.
    pub(crate) fn search_for(&mut self, query: &str) -> SearchVm {
        self.reduce(Code::Search(Some(query.to_owned())));
        while let Some(work) = self.background_work() {
            self.reduce(work);
        }
        self.search_results()
    }

    /// Types a query and presses Enter.
    pub(crate) fn choose_result(&mut self, query: &str) {
        self.search_for(query);
        self.reduce(Code::SubmitSearch);
        let action = self.search_results().submitted;
        self.reduce(action.expect("a row is selected"));
    }
}
