//! Handles the actions on the source, the search and the Why panel.

use crate::action::{Code, Select, Why};
use crate::store::Store;
use causes::why::{Answer, Variable, Watch};

impl Store {
    pub(super) fn reduce_code(&mut self, code: Code) {
        match code {
            Code::Open { position, subject } => self.inspector().open_source_at(position, subject),
            Code::OpenStage { stage, direction } => self.inspector().open_stage(stage, direction),
            Code::OpenOrigin => self.inspector().open_origin(),
            Code::OpenField(field) => {
                // Beside the source, the Node tab has room for only a few rows.
                self.selection.source.is_open = false;
                self.inspector().show_field(&field);
                self.reveal_tabs();
            }
            Code::OpenExample(query) => self.open_found_example(&query),
            Code::OpenBranch { function, index } => self.open_branch(function, index),
            Code::ReturnToFound => self.return_to_found(),
            Code::LeaveExample => self.leave_example(),
            Code::Close => {
                self.selection.source.is_open = false;
                self.selection.source.picture = None;
                self.selection.hovered = None;
                self.run.panels.calls.chosen = None;
                self.run.panels.calls.following = None;
                self.run.panels.calls.search = None;
                // If the Why panel is open, stay at the step of its selected row.
                if self.run.panels.why.is_none() {
                    self.lessons().return_from_source();
                }
            }
            Code::Move(stride, direction) => self.inspector().move_cursor(stride, direction),
            Code::Follow(direction) => {
                let horizon = self.screen().horizon();
                self.inspector().follow(direction, horizon);
            }
            Code::ShowPicture(picture) => self.selection.source.picture = Some(picture),
            Code::ToggleFolds => self.selection.source.shows_folds ^= true,
            Code::Search(query) => self.inspector().search(query),
            Code::SelectResult { name, row } => {
                if let Some(search) = &mut self.run.panels.calls.search {
                    (search.expanded, search.row) = (name, row);
                    search.is_submitted = false;
                }
            }
            Code::SubmitSearch => {
                if let Some(search) = &mut self.run.panels.calls.search {
                    search.is_submitted = true;
                }
            }
            Code::ContinueSearch => {
                if let Some(search) = &mut self.run.panels.calls.search {
                    search.advance(&self.run.timeline);
                }
            }
            Code::CloseSearch => self.run.panels.calls.search = None,
        }
    }

    pub(super) fn reduce_why(&mut self, why: Why) {
        let is_opening = matches!(why, Why::Row(_) | Why::Stop(_));
        match why {
            // In an embed, the panel would cover the node that the reader wants to act on.
            Why::Ask(Watch { node, variable: Variable::Role | Variable::Term })
                if self.offers().actions.selects_by_label && self.selection.node != Some(node) =>
            {
                self.reduce_selection(Select::Node(Some(node)));
            }
            Why::Ask(watch) if self.screen().offers_why() => {
                if matches!(watch.variable, Variable::Role | Variable::Term) {
                    self.reduce_selection(Select::Node(Some(watch.node)));
                }
                // A lesson's run is recorded to its end, so hide the later steps, which could
                // reveal answers.
                let asked = self.run.panels.why.as_ref().and_then(|answer| answer.horizon);
                let horizon = self.screen().in_lesson().then(|| asked.unwrap_or(self.position()));
                self.run.panels.shows_why_chain &= self.run.panels.why.is_some();
                self.inspector().ask(watch, horizon);
            }
            Why::Define(named) if self.screen().offers_why() => self.inspector().define(named),
            Why::Ask(_) | Why::Define(_) => {}
            Why::Adjacent(direction) => self.inspector().ask_at_adjacent_change(direction),
            Why::Row(row) => self.inspector().choose_row(row),
            Why::Stop(stop) => self.inspector().open_stop(stop),
            Why::ToggleChain => self.run.panels.shows_why_chain ^= true,
            Why::More => self.run.panels.why.iter_mut().for_each(Answer::show_more),
            Why::Continue => self.run.panels.why.iter_mut().for_each(Answer::advance),
            Why::Close => self.run.close_why(),
        }
        // Outside a lesson, an embed shows the source only together with its tabs.
        if is_opening && self.selection.source.is_open && !self.screen().in_lesson() {
            self.reveal_tabs();
        }
    }
}
