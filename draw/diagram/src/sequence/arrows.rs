//! The arrows of one exchange in the sequence diagram. A label touches its own arrow and nothing
//! else. Where that is impossible, it loses its fields, and is then left out.
use super::words::MessageWords;
use crate::geometry::scale::Scale;
use crate::geometry::{Point, Rect};
use crate::logs::layout::rows::TEXT_LINE;
use crate::marks::canvas::Canvas;
use crate::marks::drawing::Drawing;
use crate::marks::mark::{Group, Role, Shape, Text, ink};
use crate::marks::symbol::Symbol;
use font::Font;

/// The distance between a label and its arrow.
const GAP: i32 = 5;
/// The distance that the far side of a label keeps from other arrows.
const CLEARANCE: i32 = 12;
/// The distance between a lane and the centre line of an effect.
const EFFECT_DISTANCE: i32 = 13;
/// The distance between two places that a label tries.
const SEARCH_STEP: i32 = 6;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ending {
    Delivered,
    InFlight,
    Lost,
}

pub struct Arrow {
    pub id: u64,
    pub start: Point,
    pub end: Point,
    pub ending: Ending,
    pub words: MessageWords,
}

/// Draws arrows in a pane. The groups of an arrow, its label and its effect have the message's ID.
pub fn draw(arrows: &[Arrow], (width, height): (i32, i32), obstacles: &[Rect]) -> Drawing {
    let mut canvas = Canvas::new(width, height);
    obstacles.iter().for_each(|it| canvas.reserve(*it));
    arrows.iter().for_each(|it| canvas.add(it.shapes()));
    let is_copy = |a: &Arrow, b: &Arrow| {
        (a.start, &a.words.name, &a.words.fields) == (b.start, &b.words.name, &b.words.fields)
    };
    let (rejections, others): (Vec<_>, Vec<_>) =
        arrows.chunk_by(is_copy).partition(|it| it[0].words.is_rejection);
    for copies in rejections.into_iter().chain(others) {
        let wordings = wordings(&copies[0].words);
        let label =
            wordings.iter().find_map(|lines| copies.iter().find_map(|it| it.label(&canvas, lines)));
        label.into_iter().for_each(|group| canvas.add(group));
    }
    for arrow in arrows {
        arrow.effect(&canvas).into_iter().for_each(|group| canvas.add(group));
    }
    canvas.finish(Scale::ONE)
}

/// Returns the lines of ever shorter labels, each in a tall, a low and a flat form.
fn wordings(MessageWords { name, fields, .. }: &MessageWords) -> Vec<Vec<String>> {
    let mut wordings = Vec::new();
    for count in (1..=fields.len()).rev() {
        let joined = fields[..count].join(", ");
        wordings.push([std::slice::from_ref(name), &fields[..count]].concat());
        wordings.extend([vec![name.clone(), joined.clone()], vec![format!("{name}: {joined}")]]);
    }
    wordings.push(vec![name.clone()]);
    wordings.dedup();
    wordings
}

impl Arrow {
    fn x_at(&self, y: i32) -> i32 {
        let rise = (self.end.y - self.start.y).abs().max(1);
        self.start.x + (self.end.x - self.start.x) * (y - self.start.y).abs() / rise
    }

    fn shapes(&self) -> Group {
        let (run, rise) = (self.end.x - self.start.x, self.end.y - self.start.y);
        let variant = if self.words.is_rejection { "is-rejected" } else { "" };
        let group = Group::new(Role::Arrow, self.id)
            .variant(variant)
            .with("arrow__line", Shape::Slope(self.start, self.end));
        let degrees = f64::from(rise).atan2(f64::from(run)).to_degrees().round() as i32;
        // The tip stays clear of a leader's thick lane.
        let y = self.end.y - GAP * rise.signum();
        match self.ending {
            Ending::Delivered => {
                group.arrowhead("arrow__tip", Point::new(self.x_at(y), y), degrees)
            }
            Ending::InFlight => group.arrowhead("arrow__tip", self.end, degrees),
            Ending::Lost => group.symbol("cross__sign", Symbol::Cross, self.end),
        }
    }

    /// Returns a label with these lines, as near to the middle of the arrow as it has room.
    fn label(&self, canvas: &Canvas, lines: &[String]) -> Option<Group> {
        let font = |line: usize| if line == 0 { Font::BOLD } else { Font::PLAIN };
        let width = lines.iter().enumerate().map(|(line, it)| font(line).width(it)).max()?;
        let height = TEXT_LINE * lines.len() as i32;
        let play = ((self.end.y - self.start.y).abs() - height) / 2;
        let middle = self.start.y.midpoint(self.end.y) - height / 2;
        let tops =
            (0..=play).step_by(SEARCH_STEP as usize).flat_map(|it| [middle - it, middle + it]);
        let has_room = |top: i32, is_after: bool| {
            let [a, b] =
                [top - Shape::SLOPE_PIECE, top + height + Shape::SLOPE_PIECE].map(|y| self.x_at(y));
            let x = if is_after { a.max(b) + GAP } else { a.min(b) - GAP - width };
            let area = Rect::new(x, top, width, height);
            let far_side = Rect {
                x: if is_after { area.right() } else { x - CLEARANCE },
                width: CLEARANCE,
                ..area
            };
            (canvas.is_free(area) && !canvas.is_taken(far_side)).then_some((area, is_after))
        };
        let (area, is_after) = [true, false]
            .into_iter()
            .find_map(|side| tops.clone().find_map(|top| has_room(top, side)))?;
        let ink = if self.words.is_rejection { ink::BAD } else { ink::STRONG };
        let mut group = Group::new(Role::ArrowLabel, self.id).rect("hit-area", area, 0);
        for (line, words) in lines.iter().enumerate() {
            let y = area.y + line as i32 * TEXT_LINE + TEXT_LINE / 2;
            group = group.text(
                ink,
                if is_after {
                    Text::start(words, font(line), Point::new(area.x, y))
                } else {
                    Text::end(words, font(line), Point::new(area.right(), y))
                },
            );
        }
        Some(group)
    }

    /// Writes the effect beyond the arrow's head.
    fn effect(&self, canvas: &Canvas) -> Option<Group> {
        let words = self.words.effect.as_ref()?;
        let at = Point::new(
            self.end.x,
            self.end.y + EFFECT_DISTANCE * (self.end.y - self.start.y).signum(),
        );
        let texts = [
            Text::centred(words, Font::PLAIN, at),
            Text::end(words, Font::PLAIN, Point::new(at.x - GAP, at.y)),
            Text::start(words, Font::PLAIN, Point::new(at.x + GAP, at.y)),
        ];
        let text = texts.into_iter().find(|it| canvas.is_free(it.area.grown(2, 0)))?;
        let ink = if self.words.is_rejected { ink::BAD } else { ink::SOFT };
        Some(Group::new(Role::Caption, self.id).text(ink, text))
    }
}
