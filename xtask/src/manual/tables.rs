//! The markup of tables. On a phone, the style sheet shows each row as a block whose cells have the
//! headings of their columns. That removes a table's implicit roles, so they are explicit.

use bilingual::html::escape;
use pulldown_cmark::{Alignment, Event, Tag, TagEnd};

use super::render::text_of;

/// The table that is being rendered.
#[derive(Default)]
pub(super) struct Table {
    alignments: Vec<Alignment>,
    headings: Vec<String>,
    is_in_head: bool,
    column: usize,
}

impl Table {
    /// Returns the markup for the first event, if that starts or ends a part of a table.
    pub(super) fn markup(&mut self, events: &[Event]) -> Option<String> {
        let markup = match events.first()? {
            Event::Start(Tag::Table(alignments)) => {
                *self = Table { alignments: alignments.clone(), ..Table::default() };
                r#"<div class="table" tabindex="0"><table role="table">"#
            }
            Event::Start(Tag::TableHead) => {
                self.is_in_head = true;
                r#"<thead><tr role="row">"#
            }
            Event::Start(Tag::TableRow) => {
                (self.is_in_head, self.column) = (false, 0);
                r#"<tr role="row">"#
            }
            Event::Start(Tag::TableCell) => return Some(self.start_cell(events)),
            Event::End(TagEnd::TableCell) if self.is_in_head => "</th>",
            Event::End(TagEnd::TableCell) => "</td>",
            Event::End(TagEnd::TableHead) => "</tr></thead><tbody>\n",
            Event::End(TagEnd::TableRow) => "</tr>\n",
            Event::End(TagEnd::Table) => "</tbody></table></div>\n",
            _ => return None,
        };
        Some(markup.to_owned())
    }

    fn start_cell(&mut self, events: &[Event]) -> String {
        let column = self.column;
        self.column += 1;
        // The policy forbids `style` attributes.
        let is_number = self.alignments.get(column) == Some(&Alignment::Right);
        let class = if is_number { r#" class="number""# } else { "" };
        if self.is_in_head {
            self.headings.push(escape(&text_of(events)));
            return format!(r#"<th role="columnheader"{class}>"#);
        }
        format!(r#"<td role="cell" data-heading="{}"{class}>"#, self.headings[column])
    }
}
