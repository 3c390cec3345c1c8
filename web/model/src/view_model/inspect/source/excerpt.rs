//! The function that a lesson card shows under the diagram.

use super::lines::Listing;
use super::{LineVm, SkippedRangeVm, ValueVm, collapse, go_link};
use crate::action::{Action, Code};
use crate::store::screen::Screen;
use crate::store::study::lesson::CardCall;
use crate::view_model::inspect::calls::values::brief_text;
use crate::view_model::{Scene, labels};
use causes::calls::{FunctionText, SourceTarget, call_name, is_host_call};
use causes::function;
use etcd_map::catalogue;
use raft_core::NONE;
use raft_core::calls::Call;

/// The call that a card shows: its source, and a header line with its node and its callers.
#[derive(Clone, Debug, PartialEq)]
pub struct ExcerptVm {
    /// The node on which the call ran, or empty.
    pub node: String,
    /// The callers in the same goroutine, outermost first.
    pub callers: Vec<String>,
    pub name: &'static str,
    /// The arguments in parentheses, or empty.
    pub arguments: String,
    pub is_host: bool,
    /// The label and the URL of the link to the Go source.
    pub go_link: Option<(String, String)>,
    /// Opens the Source layout at the cursor.
    pub step_through: Action,
    /// Whether the inspector's tabs or the drawing of a node replace the source lines.
    pub hides_lines: bool,
    /// The lines of the function. There are none until the source has been fetched.
    pub lines: Vec<LineVm>,
    pub skipped_ranges: Vec<SkippedRangeVm>,
}

/// Builds the excerpt. Returns `None` unless the card has a call.
pub fn excerpt(scene: Scene, screen: Screen) -> Option<ExcerptVm> {
    let card = screen.card_call()?;
    let (call, lines) = (card.call(), lines(scene, card));
    let (position, subject) = (card.step.position, SourceTarget::Line(card.cursor()));
    Some(ExcerptVm {
        node: if call.node == NONE { String::new() } else { labels::node(call.node) },
        callers: callers(card),
        name: call_name(call),
        arguments: arguments(call),
        is_host: is_host_call(call),
        go_link: catalogue::find(call_name(call)).map(go_link),
        step_through: Code::Open { position, subject }.into(),
        hides_lines: screen.has_card_tabs() || screen.card_shows_inside(),
        // Do not split long ranges, because a card has no room for several summary lines in a row.
        skipped_ranges: collapse::ranges(scene.locale, call, &lines, usize::MAX),
        lines,
    })
}

/// Returns the names of the callers that are also functions in etcd, outermost first. The name of
/// `Step` includes the message that it handles.
fn callers(card: &CardCall) -> Vec<String> {
    let calls = &card.step.calls;
    let callers = calls.callers_in_goroutine(card.index).map(|at| &calls[at]);
    let label = |call: &Call| match call.name() {
        function::Step => format!("{}{}", call_name(call), arguments(call)),
        _ => call_name(call).to_owned(),
    };
    let mut labels = Vec::from_iter(callers.filter(|it| !it.function.etcd.is_empty()).map(label));
    labels.reverse();
    labels
}

fn arguments(call: &Call) -> String {
    let list = Vec::from_iter(call.arguments().map(brief_text)).join(", ");
    if list.is_empty() { list } else { format!("({list})") }
}

fn lines(scene: Scene, card: &CardCall) -> Vec<LineVm> {
    let Some(text) = FunctionText::for_call(card.call()) else {
        return Vec::new();
    };
    let listing = Listing::new(scene.locale, &card.step, card.cursor(), text);
    let lines = listing.with_cursor_on(card.quoted_line()).lines(false);
    lines.into_iter().map(without_digressions).collect()
}

/// Removes a line's links and notes, which only the Source layout shows. The cursor's line keeps
/// the note on how it differs from etcd's code.
fn without_digressions(mut line: LineVm) -> LineVm {
    line.pieces.iter_mut().for_each(|piece| piece.link = None);
    line.values.extend(line.channel.take().map(|(text, _)| ValueVm::plain(text)));
    if !line.is_cursor {
        line.difference = None;
    }
    LineVm { history: None, ..line }
}
