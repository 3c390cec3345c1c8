//! Labels, and how several of them share one line without covering each other.

use super::{Extent, MessageStyle, Rect};
use crate::style::{Hue, proportional_width, text_width};
use analysis::why::Watch;

/// The space on each side of a label's text.
pub const LABEL_PADDING: i32 = 3;

/// How a label looks.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LabelStyle {
    /// A name from the source code with its value.
    Value,
    /// A heading or a remark.
    Caption,
    Committed,
    Applied,
    /// Text in the hue of a leader's term.
    Leader(Hue),
    /// The Replicate state, as a filled pill.
    SolidPill(Hue),
    /// The Probe or Snapshot state, as a hollow pill.
    HollowPill(Hue),
    Rejection,
    /// The number of rejections in a repair, in a larger font.
    Total,
    /// Bold and green, for a result that is committed or correct.
    Correct,
    /// Bold text, as for a search by `findConflictByTerm`.
    Strong,
    /// The label of a message on one line, in the colours of its marker.
    Message(MessageStyle, Hue),
}

/// Which point of a label is at a given x coordinate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Align {
    Start,
    Centre,
    End,
}

/// A line of text in a lane or on the ruler.
#[derive(Clone, Debug, PartialEq)]
pub struct LabelVm {
    /// The horizontal space that the label takes, including its padding.
    pub extent: Extent,
    /// The centre line.
    pub y: i32,
    /// Where the text is within `extent`, whose width is only an estimate.
    pub align: Align,
    pub text: String,
    pub style: LabelStyle,
    /// Whether the value changed in this step.
    pub changed: bool,
    /// Whether the selection in the open tab refers to the value.
    pub is_inspected: bool,
    /// Whether the label is on top of a bar, and therefore needs a background.
    pub has_backdrop: bool,
    /// What a click asks about.
    pub watch: Option<Watch>,
}

impl LabelVm {
    /// Returns the space that the label takes in a font of this size.
    pub(super) fn area(&self, font: i32) -> Rect {
        Rect { x: self.extent.x, y: self.y - font / 2, width: self.extent.width, height: font }
    }
}

/// Returns a user's text as the texts of a label: whole if it is short, and then ever shorter
/// beginnings with an ellipsis.
pub(super) fn shortenings(text: &str) -> Vec<String> {
    const MAX_CHARS: usize = 24;
    let count = text.chars().count();
    let whole = (count <= MAX_CHARS).then(|| text.to_owned());
    let cut = |kept| String::from_iter(text.chars().take(kept).chain(['…']));
    whole.into_iter().chain((1..count.min(MAX_CHARS).saturating_sub(1)).rev().map(cut)).collect()
}

/// A label that has not been placed yet.
#[derive(Clone, Debug)]
pub(super) struct Draft {
    /// The possible texts, longest first. There is at least one.
    pub texts: Vec<String>,
    pub style: LabelStyle,
    pub changed: bool,
    pub is_inspected: bool,
    pub watch: Option<Watch>,
    /// The preferred position.
    pub x: i32,
    pub align: Align,
    /// The space on each side of the text.
    pub padding: i32,
}

impl Draft {
    pub(super) fn new(style: LabelStyle, texts: impl Into<Vec<String>>) -> Self {
        Draft {
            texts: texts.into(),
            style,
            changed: false,
            is_inspected: false,
            watch: None,
            x: 0,
            align: Align::Start,
            padding: LABEL_PADDING,
        }
    }

    pub(super) fn at(self, align: Align, x: i32) -> Self {
        Draft { x, align, ..self }
    }

    pub(super) fn changed(self, changed: bool) -> Self {
        Draft { changed, ..self }
    }

    pub(super) fn inspected(self, is_inspected: bool) -> Self {
        Draft { is_inspected, ..self }
    }

    pub(super) fn watching(self, watch: Option<Watch>) -> Self {
        Draft { watch, ..self }
    }

    /// Returns the width of the text with index `choice`, including the padding.
    fn width(&self, choice: usize, font: i32) -> i32 {
        text_width(&self.texts[choice], font) + 2 * self.padding
    }

    /// Places the text with index `choice` at the preferred position.
    pub(super) fn place(&self, choice: usize, y: i32, font: i32) -> LabelVm {
        let width = self.width(choice, font);
        let x = match self.align {
            Align::Start => self.x,
            Align::Centre => self.x - width / 2,
            Align::End => self.x - width,
        };
        LabelVm {
            extent: Extent { x, width },
            y,
            align: self.align,
            text: self.texts[choice].clone(),
            style: self.style,
            changed: self.changed,
            is_inspected: self.is_inspected,
            has_backdrop: false,
            watch: self.watch,
        }
    }
}

/// One line of labels.
#[derive(Clone, Copy, Debug)]
pub(super) struct Line {
    pub left: i32,
    pub right: i32,
    /// The centre line.
    pub y: i32,
    pub font: i32,
    /// The minimum space between two labels.
    pub gap: i32,
}

impl Line {
    /// Returns how many of `drafts`, counted from the first, fit with their shortest texts.
    pub(super) fn capacity(&self, drafts: &[Draft]) -> usize {
        let mut room = self.right - self.left + self.gap;
        let fits = |draft: &&Draft| {
            room -= draft.width(draft.texts.len() - 1, self.font) + self.gap;
            room >= 0
        };
        drafts.iter().take_while(fits).count()
    }

    /// Places `drafts`, which are ordered by importance, as close to their preferred positions as
    /// possible without any overlap. Texts are shortened as necessary, and the last drafts are left
    /// out if even that is not enough. The result is in the order of `drafts`.
    pub(super) fn pack(&self, drafts: &[Draft]) -> Vec<LabelVm> {
        let drafts = &drafts[..self.capacity(drafts)];
        let choices = drafts.iter().zip(self.choose_texts(drafts));
        let mut labels: Vec<LabelVm> =
            choices.map(|(draft, choice)| draft.place(choice, self.y, self.font)).collect();
        let mut order: Vec<usize> = (0..drafts.len()).collect();
        order.sort_by_cached_key(|at| labels[*at].extent.x);
        let mut left = self.left;
        for &at in &order {
            let extent = &mut labels[at].extent;
            extent.x = extent.x.max(left);
            left = extent.right() + self.gap;
        }
        let mut right = self.right;
        for &at in order.iter().rev() {
            let extent = &mut labels[at].extent;
            extent.x = extent.x.min(right - extent.width);
            right = extent.x - self.gap;
        }
        labels
    }

    /// Places the first of `texts` that fits, in a style that has the proportional font.
    pub(super) fn first_fitting(
        &self,
        style: LabelStyle,
        texts: &[String],
        align: Align,
    ) -> Option<LabelVm> {
        self.align(&Draft::new(style, texts), align)
    }

    /// Places the first text of `draft` that fits at one end or in the middle of the line.
    pub(super) fn align(&self, draft: &Draft, align: Align) -> Option<LabelVm> {
        let width = |text: &str| proportional_width(text, self.font) + draft.padding;
        let room = self.right - self.left;
        let choice = draft.texts.iter().position(|it| !it.is_empty() && width(it) <= room)?;
        let width = width(&draft.texts[choice]);
        let x = match align {
            Align::Start => self.left,
            Align::Centre => self.left + (room - width) / 2,
            Align::End => self.right - width,
        };
        let label = draft.place(choice, self.y, self.font);
        Some(LabelVm { extent: Extent { x, width }, align, ..label })
    }

    /// Returns the index of a text for each draft. Starting from the shortest texts, the drafts
    /// take turns to grow for as long as there is room.
    fn choose_texts(&self, drafts: &[Draft]) -> Vec<usize> {
        let mut choices: Vec<usize> = drafts.iter().map(|draft| draft.texts.len() - 1).collect();
        let widths = drafts
            .iter()
            .zip(&choices)
            .map(|(draft, choice)| draft.width(*choice, self.font) + self.gap);
        let mut room = self.right - self.left + self.gap - widths.sum::<i32>();
        let mut has_grown = true;
        while std::mem::take(&mut has_grown) {
            for (draft, choice) in drafts.iter().zip(&mut choices) {
                let Some(longer) = choice.checked_sub(1) else {
                    continue;
                };
                let extra = draft.width(longer, self.font) - draft.width(*choice, self.font);
                if extra <= room {
                    (*choice, room, has_grown) = (longer, room - extra, true);
                }
            }
        }
        choices
    }
}

/// A number, and what it was before this step if it changed.
#[derive(Clone, Copy, Debug)]
pub(super) struct Number {
    pub now: u64,
    pub before: Option<u64>,
    is_inspected: bool,
    watch: Option<Watch>,
}

impl Number {
    pub(super) fn new(now: u64, before: Option<u64>) -> Self {
        Number {
            now,
            before: before.filter(|before| *before != now),
            is_inspected: false,
            watch: None,
        }
    }

    pub(super) fn inspected(self, is_inspected: bool) -> Self {
        Number { is_inspected, ..self }
    }

    pub(super) fn watching(self, watch: Option<Watch>) -> Self {
        Number { watch, ..self }
    }

    /// Returns a label such as `Next 6 → 3`, which omits the previous value if it does not fit.
    pub(super) fn named(self, name: &str, style: LabelStyle) -> Draft {
        let now = self.now;
        let change = self.before.map(|before| format!("{name} {before} → {now}"));
        self.draft(style, Vec::from_iter(change.into_iter().chain([format!("{name} {now}")])))
    }

    /// Returns a label that has only the number.
    pub(super) fn bare(self, style: LabelStyle) -> Draft {
        self.draft(style, vec![self.now.to_string(), last_digits(self.now)])
    }

    fn draft(self, style: LabelStyle, texts: Vec<String>) -> Draft {
        Draft::new(style, texts)
            .changed(self.before.is_some())
            .inspected(self.is_inspected)
            .watching(self.watch)
    }
}

/// Abbreviates a long index to its last three digits, which are the ones that differ between nodes.
pub(super) fn last_digits(index: u64) -> String {
    match index {
        ..10_000 => index.to_string(),
        _ => format!("…{:03}", index % 1_000),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Packs two drafts that both want to start at 50, with characters that are 6 px wide.
    fn packed(right: i32) -> Vec<(i32, String)> {
        let draft = |texts: [&str; 2]| {
            Draft::new(LabelStyle::Value, texts.map(String::from)).at(Align::Start, 50)
        };
        let line = Line { left: 0, right, y: 0, font: 10, gap: 4 };
        let labels = line.pack(&[draft(["aaaaaaaaa", "a"]), draft(["bbbbbbbbb", "b"])]);
        labels.into_iter().map(|label| (label.extent.x, label.text)).collect()
    }

    #[test]
    fn labels_move_then_shorten_then_disappear_as_room_shrinks() {
        let label = |x, text: &str| (x, text.to_owned());
        assert_eq!(packed(300), [label(50, "aaaaaaaaa"), label(114, "bbbbbbbbb")]);
        assert_eq!(packed(130), [label(6, "aaaaaaaaa"), label(70, "bbbbbbbbb")]);
        assert_eq!(packed(80), [label(4, "aaaaaaaaa"), label(68, "b")]);
        assert_eq!(packed(20), [label(8, "a")]);
    }
}
