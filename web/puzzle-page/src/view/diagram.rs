//! The logs as rows of cells. Each cell is a text field, so phones show their numeric keyboard.

use super::View;
use crate::browser;
use crate::page::Message;
use crate::state::{Action, Cell, Edit, Key};
use bilingual::Args;
use catalogues::puzzle::page as text;
use puzzle::{EntryFate, Index, MAX_ENTRIES, report};
use web_sys::HtmlInputElement;
use yew::{Callback, Event, Html, InputEvent, KeyboardEvent, TargetCast, classes, html};

/// The fewest columns that the diagram has, so that cells keep their size while short logs grow.
const MIN_COLUMNS: Index = 6;

/// With more columns than this, the labels and the gaps shrink.
const ROOMY_COLUMNS: Index = 8;

/// The most characters that fit into the circle of a node.
const SHORT_LABEL: usize = 3;

/// The number of term colors in `pictures.css`.
const HUES: u64 = 8;

/// Returns the CSS class of a fate, and the symbol that replaces its name in a narrow cell.
pub(super) fn fate_style(fate: EntryFate) -> (&'static str, &'static str) {
    match fate {
        EntryFate::Safe => ("is-safe", "✓"),
        EntryFate::Undecided => ("is-undecided", "?"),
        EntryFate::Lost => ("is-lost", "✗"),
        EntryFate::Unknown => ("is-unknown", "…"),
    }
}

impl View<'_> {
    pub(super) fn diagram(&self) -> Html {
        let nodes = &self.state.puzzle().nodes;
        let longest = nodes.iter().map(|node| node.log.len()).max().unwrap_or(0);
        let columns = (longest + 1).clamp(MIN_COLUMNS, MAX_ENTRIES);
        let width = match columns {
            ..=MIN_COLUMNS => None,
            _ if columns <= ROOMY_COLUMNS => Some("is-wide"),
            _ => Some("is-dense"),
        };
        let heading = |index| html! { <span class="puzzle-slot">{ index }</span> };
        html! {
            <div class={classes!("puzzle-scroll", width)}>
                <div class="puzzle-rows">
                    <div class="puzzle-row is-heading" aria-hidden="true">
                        <span class="puzzle-node">{ self.text(text::INDEX) }</span>
                        { for (1..=columns).map(heading) }
                    </div>
                    { Html::from_iter((0..nodes.len()).map(|node| self.row(node, columns))) }
                </div>
            </div>
        }
    }

    fn row(&self, node: usize, columns: Index) -> Html {
        let stated = &self.state.puzzle().nodes[node];
        let cells = stated.log.len() + usize::from(self.state.attempt.is_none());
        let slot = |index| {
            if index <= cells {
                self.cell(Cell { node, index })
            } else {
                html! { <span key={index} class="puzzle-slot" /> }
            }
        };
        let hidden = stated.log.len().checked_sub(columns).filter(|it| *it > 0);
        let details = [
            (text::STATED_TERM, stated.term),
            (text::STATED_COMMIT, stated.commit.map(|it| it as u64)),
            (text::MORE_ENTRIES, hidden.map(|it| it as u64)),
        ];
        let details = details.into_iter().filter_map(|(template, value)| {
            Some(self.format(template, Args::new().count("value", value?)))
        });
        let details = Vec::from_iter(details).join(" · ");
        let is_long = stated.label.chars().count() > SHORT_LABEL;
        html! {
            <div key={node} class="puzzle-row" data-name="log" role="group"
                aria-label={stated.label.clone()}>
                <div class="puzzle-node">
                    <span class={classes!("puzzle-label", is_long.then_some("is-long"))}
                        title={stated.label.clone()}>
                        <span>{ &stated.label }</span>
                    </span>
                    <span class="puzzle-status">
                        { self.status(node) }
                        <small>{ details }</small>
                    </span>
                </div>
                // The keys keep the focus in its cell when a column is added.
                { Html::from_iter((1..=columns).map(slot)) }
            </div>
        }
    }

    /// Renders whether a node can win, or its part in an impossible election.
    fn status(&self, node: usize) -> Html {
        if self.state.analysis.picture.is_unknown(node) {
            return html! { <b>{ self.text(text::UNKNOWN_LOG) }</b> };
        }
        let Some(analysis) = self.state.visible_answers() else {
            return Html::default();
        };
        let Some(election) = analysis.solution.elections.get(node) else {
            return html! {
                if analysis.has_denied(node) {
                    <b class="is-bad">{ self.text(text::DENIED_LEADER) }</b>
                }
            };
        };
        let verdict = match election.wins {
            Some(true) => text::CAN_WIN,
            Some(false) => text::CANNOT_WIN,
            None => text::DEPENDS,
        };
        let args = Args::new().text("votes", election.most_votes());
        let args = args.count("total", election.votes.len() as u64);
        html! {
            <>
                <b>{ self.text(verdict) }</b>
                <small class="puzzle-tally">{ self.format(text::AT_MOST, args) }</small>
            </>
        }
    }

    fn cell(&self, cell: Cell) -> Html {
        let Cell { node, index } = cell;
        let term = self.state.puzzle().nodes[node].log.get(index - 1);
        let analysis = self.state.visible_answers();
        let fate = analysis.and_then(|it| Some(it.outlook(node, index)?.fate));
        let is_blamed = analysis.is_some_and(|it| it.is_blamed(node, index));
        let is_selected = cell == self.state.selected;
        let class = classes!(
            "puzzle-slot",
            "puzzle-cell",
            term.map_or("is-empty".to_owned(), |it| format!("term-{}", (it - 1) % HUES + 1)),
            fate.map(|fate| fate_style(fate).0),
            is_blamed.then_some("is-blamed"),
            is_selected.then_some("is-selected"),
        );
        let mut args = Args::new().text("node", self.label(node)).text("index", index);
        if let Some(fate) = fate {
            args = args.text("fate", report::fate(fate, self.language));
        }
        let label = self.format(term.map_or(text::NEW_CELL, |_| text::CELL), args);
        let is_unknown = self.state.analysis.picture.is_unknown(node);
        let placeholder = if is_unknown { "?" } else { "+" };
        let oninput = self.scope.callback(|event: InputEvent| {
            let input: HtmlInputElement = event.target_unchecked_into();
            Message::Apply(Action::Edit(Edit::SetTerm(input.value())))
        });
        let select = Action::Select(cell);
        let onclick = self.scope.batch_callback(move |_| {
            let append = Message::ApplyAndFocus(Action::Edit(Edit::Append));
            vec![Message::Apply(Action::Select(cell)), append]
        });
        html! {
            <span key={index} {class}>
                <input value={term.map(u64::to_string).unwrap_or_default()} {placeholder}
                    data-name={format!("cell-{}-{index}", node + 1)} aria-label={label}
                    inputmode="numeric" autocomplete="off" size="1"
                    readonly={self.state.attempt.is_some()}
                    tabindex={if is_selected { "0" } else { "-1" }}
                    onfocus={self.send(Message::Apply(select))} {onclick} {oninput}
                    onkeydown={self.on_key()} onpaste={self.on_paste()} />
                if let Some(fate) = fate {
                    <small aria-hidden="true" data-symbol={fate_style(fate).1}>
                        <span>{ report::fate(fate, self.language) }</span>
                    </small>
                }
            </span>
        }
    }

    /// Handles a physical keyboard. A virtual keyboard may send only `input` events.
    fn on_key(&self) -> Callback<KeyboardEvent> {
        self.scope.batch_callback(|event: KeyboardEvent| {
            let is_command = event.ctrl_key() || event.meta_key();
            let action = match event.key().as_str() {
                "z" if is_command => Action::Undo,
                _ if is_command || event.alt_key() => return None,
                name => Action::Press(Key::from_name(name)?),
            };
            event.prevent_default();
            Some(Message::ApplyAndFocus(action))
        })
    }

    /// Reads anything but a single term as a whole puzzle.
    fn on_paste(&self) -> Callback<Event> {
        let is_editable = self.state.attempt.is_none();
        self.scope.batch_callback(move |event: Event| {
            let text = browser::pasted_text(&event)?;
            let is_term = text.trim().chars().all(|c| c.is_ascii_digit());
            (is_editable && !is_term).then(|| {
                event.prevent_default();
                Message::ApplyAndFocus(Action::Load(text))
            })
        })
    }
}
