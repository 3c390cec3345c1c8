//! The lines that keep a selection. They leave out what lasts only for one gesture, such as the
//! thing under the pointer.

use super::{Selection, SourcePicture, SourceView};
use crate::action::LinkChoice;
use crate::store::base::diagram_choice::DiagramChoice;
use crate::store::base::lines::{LineWriter, Lines};
use crate::store::run::selection::fields::FieldSelection;

impl Selection {
    pub(in crate::store) fn write(&self, lines: &mut LineWriter) {
        // Every field is named, so that a new one does not compile until it is kept or left out.
        let Selection {
            node,
            is_user_selected,
            has_acted,
            message,
            link,
            expanded,
            diagram,
            follower,
            fields,
            source: SourceView { is_open, shows_folds, picture, query: _ },
            hovered: _,
            menu: _,
            partition: _,
        } = self;
        lines.numbers("selected", node.as_slice());
        lines.flag("selected-by-user", *is_user_selected);
        lines.flag("acted", *has_acted);
        lines.numbers("message", message.as_slice());
        match link {
            Some(LinkChoice::Between(a, b)) => lines.numbers("link", &[*a, *b]),
            Some(LinkChoice::All) => lines.flag("all-links", true),
            None => {}
        }
        if let Some(range) = expanded {
            lines.numbers("expanded", &[*range.start(), *range.end()]);
        }
        if let Some(diagram) = diagram {
            diagram.write(lines);
        }
        lines.numbers("progress-of", follower.as_slice());
        fields.write(lines);
        lines.flag("source-open", *is_open);
        lines.flag("source-folds", *shows_folds);
        lines.variant("source-picture", *picture);
    }

    pub(in crate::store) fn read(lines: Lines) -> Self {
        let number = |name| lines.numbers(name).pop();
        let pair = |name| <[u64; 2]>::try_from(lines.numbers(name)).ok();
        let link = pair("link").map(|[a, b]| LinkChoice::Between(a, b));
        Selection {
            // The slides of earlier releases have `leader`.
            node: number("selected").or_else(|| number("leader")),
            is_user_selected: lines.flag("selected-by-user"),
            has_acted: lines.flag("acted"),
            message: number("message"),
            link: link.or(lines.flag("all-links").then_some(LinkChoice::All)),
            expanded: pair("expanded").map(|[first, last]| first..=last),
            diagram: DiagramChoice::read(lines),
            follower: number("progress-of"),
            fields: FieldSelection::read(lines),
            source: SourceView {
                is_open: lines.flag("source-open"),
                shows_folds: lines.flag("source-folds"),
                picture: lines
                    .variant("source-picture", [SourcePicture::Logs, SourcePicture::Inside]),
                query: String::new(),
            },
            ..Selection::default()
        }
    }
}
