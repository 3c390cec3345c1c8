//! The form in Share that makes a figure, and the markup that embeds it.

use super::{Width, drawn, file, height, wide_and_narrow};
use crate::action::{Direction, FigureAction, RangeEnd, ShareFormat};
use crate::i18n::{Key, args, keys};
use crate::store::Store;
use crate::store::screen::figure::{ShownFigure, range_text};
use crate::view_model::labels::{self, Choice};
use crate::view_model::share::embed_code;
use crate::view_model::share::warnings::{WarningVm, link_warnings};
use activity::url::encode;
use diagram::request::look::Diagram;
use std::fmt::Write as _;

#[derive(Clone, Debug, PartialEq)]
pub struct FigureFormVm {
    /// The first and the last step. A backoff and a call have neither.
    pub ends: Vec<RangeEndVm>,
    /// A checkbox for each node, if the diagram can leave nodes out.
    pub nodes: Vec<Choice>,
    pub caption: String,
    /// Why the last change was not made.
    pub problem: Option<String>,
    /// The checkbox that adds a link to the file. `None` if there can be no link.
    pub link: Option<Choice>,
    /// Says what the link and the markup for this site hold, or why there are none.
    pub link_note: String,
    pub warnings: Vec<WarningVm>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct RangeEndVm {
    pub end: RangeEnd,
    pub label: String,
    pub position: usize,
    /// The buttons that move it to the previous and to the next stop.
    pub moves: [Choice; 2],
}

/// Returns `None` while the form is closed.
pub(in crate::view_model::share) fn form(store: &Store) -> Option<FigureFormVm> {
    let ShownFigure { figure, caption, has_link, problem, .. } = store.view.figure.as_ref()?;
    let end = |(end, label): (RangeEnd, Key)| {
        let label = store.text(label);
        let button = |(key, direction)| Choice {
            label: store.fill(key, args![name = label]),
            selected: false,
            action: FigureAction::Move(end, direction).into(),
        };
        let moves =
            [(keys::FIGURE_EARLIER, Direction::Previous), (keys::FIGURE_LATER, Direction::Next)];
        RangeEndVm { end, position: end.of(&figure.steps()), moves: moves.map(button), label }
    };
    let ends = [(RangeEnd::First, keys::SLIDES_FROM), (RangeEnd::Last, keys::SLIDES_TO)];
    let node = |node| Choice {
        label: labels::node(node),
        selected: figure.choice.focus.is_empty() || figure.choice.focus.contains(&node),
        action: FigureAction::ToggleNode(node).into(),
    };
    let has_lanes = matches!(figure.choice.diagram, Diagram::Logs | Diagram::Storage);
    let link = drawn(figure, store.locale(), Width::Wide).link.is_some().then(|| Choice {
        label: store.text(keys::FIGURE_LINK),
        selected: *has_link,
        action: FigureAction::Link(!has_link).into(),
    });
    let link_note = match link {
        Some(_) => store.fill(keys::FIGURE_LINK_HOLDS, args![last = figure.link_end?]),
        None => store.text(keys::FIGURE_NO_LINK),
    };
    Some(FigureFormVm {
        ends: if figure.has_range() { ends.map(end).to_vec() } else { Vec::new() },
        nodes: if has_lanes { figure.nodes().into_iter().map(node).collect() } else { Vec::new() },
        caption: caption.clone(),
        problem: problem.as_ref().map(|it| store.fill(it.key, &it.args)),
        warnings: if link.is_some() { link_warnings(store) } else { Vec::new() },
        link,
        link_note,
    })
}

/// Returns the markup for the downloaded file and, if the run fits into a link, for this site.
pub(in crate::view_model::share) fn snippets(store: &Store) -> Vec<(ShareFormat, String)> {
    let Some(ShownFigure { figure, caption, .. }) = &store.view.figure else { return Vec::new() };
    let (caption, [wide, narrow]) = (caption.trim(), wide_and_narrow(figure, store.locale()));
    let height = height::of_frame([&wide, &narrow], caption);
    let title = file::title(&wide, caption);
    let mut snippets = vec![(
        ShareFormat::FigureFile,
        embed_code::figure_iframe(&file::name(figure), title, height),
    )];
    if let Some(link) = &wide.link {
        let steps = if figure.has_range() { range_text(&figure.steps()) } else { String::new() };
        let mut options = format!("&figure={steps}");
        if !caption.is_empty() {
            let _ = write!(options, "&caption={}", encode(caption));
        }
        let [iframe, element] = embed_code::of_figure(store, link, &options, title, height);
        snippets
            .extend([(ShareFormat::FigureIframe, iframe), (ShareFormat::FigureElement, element)]);
    }
    snippets
}
