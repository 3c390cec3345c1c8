//! The ruler of the Backoff diagram: a button for each follower, and below them the indexes or the
//! reason why there is no backoff.
use super::{LARGE, Line, Placed};
use crate::backoff::content::ProbesContext;
use crate::backoff::layout::{BUTTON_HEIGHT, LINE, MARGIN, ProbesLayout};
use crate::content::labels;
use crate::geometry::{Point, Rect};
use crate::marks::canvas::Canvas;
use crate::marks::mark::{Group, Role, Target, Text, ink};
use crate::request::backoff::NoBackoff;
use font::Font;
use i18n::{args, keys};

/// The greatest distance between two followers' buttons.
const MAX_BUTTON_PITCH: i32 = 64;
const BUTTON_GAP: i32 = 4;
/// The distance between two lines of the reason.
const REASON_LINE: i32 = 22;

pub(super) fn with_indexes(context: &ProbesContext, placed: &Placed) -> Canvas {
    let layout = placed.layout;
    let mut canvas = Canvas::new(layout.width, layout.ruler_height);
    draw_followers(&mut canvas, context, layout);
    let y = layout.ruler_height - LINE / 2;
    for &span in &placed.columns.spans {
        let at = Point::new(placed.columns.centre(span.0), y);
        let text = Text::centred(labels::range(span), LARGE, at);
        canvas.add(Group::new(Role::Index, span.0).text(ink::FAINT, text));
    }
    let end = Point::new(layout.leader_cells().x - BUTTON_GAP, y);
    let name = Text::end(context.locale.get(keys::PICTURE_LOGS_INDEX), Font::PLAIN, end);
    if canvas.is_free(name.area) {
        canvas.add(Group::new(Role::Key, 0).text(ink::FAINT, name));
    }
    canvas
}

pub(super) fn without_backoff(
    context: &ProbesContext,
    layout: &ProbesLayout,
    none: &NoBackoff,
) -> Canvas {
    let lines = LARGE.wrap(&none.reason, layout.width - 2 * MARGIN);
    let mut at = Point::new(layout.width / 2, layout.ruler_height + 2 * REASON_LINE);
    let mut canvas = Canvas::new(layout.width, at.y + (lines.len() as i32 + 2) * REASON_LINE);
    draw_followers(&mut canvas, context, layout);
    let mut reason = Group::new(Role::Caption, 0);
    for line in lines {
        reason = reason.text(ink::SOFT, Text::centred(line, LARGE, at));
        at.y += REASON_LINE;
    }
    canvas.add(reason);
    if none.offers_rejection {
        let label = context.locale.get(keys::REJECTION_CAUSE);
        let centre = Point::new(at.x, at.y + LINE);
        let area = Rect::around(centre, Font::CELL.width(&label) / 2 + LINE, LINE);
        let group = button(0, Target::CauseRejection, area).title(&label);
        canvas.add(group.text("choice__text", Text::centred(label, Font::CELL, centre)));
    }
    canvas
}

fn draw_followers(canvas: &mut Canvas, context: &ProbesContext, layout: &ProbesLayout) {
    let count = context.followers.len() as i32;
    if count == 0 {
        return;
    }
    let (top, locale) = (BUTTON_GAP - 1, context.locale);
    let left = if layout.is_wide { layout.leader_cells().x } else { MARGIN };
    let pitch = ((layout.width - left) / count).min(MAX_BUTTON_PITCH);
    for (follower, x) in context.followers.iter().zip((0..).map(|at| left + at * pitch)) {
        let area = Rect::new(x, top, pitch - BUTTON_GAP, BUTTON_HEIGHT);
        let names = follower.names();
        let variant = if context.chosen == Some(follower.node) { "is-chosen" } else { "" };
        let group = button(follower.node, Target::Follower(follower.node), area)
            .variant(variant)
            .title(&locale.format(keys::PROBES_CHOOSE, args![name = names[0]]));
        let mut texts = names.into_iter().map(|it| Text::centred(it, Font::CELL, area.centre()));
        canvas.add(match texts.find(|it| it.area.width < area.width - 2) {
            Some(text) => group.text("choice__text", text),
            None => group,
        });
    }
    if layout.is_wide {
        let role = locale.get(keys::ROLE_FOLLOWER).into_owned();
        let mut line = Line::at(MARGIN, top + BUTTON_HEIGHT / 2, Role::Head);
        line.write(canvas, &[role], Font::CELL, ink::SOFT);
    }
}

fn button(id: u64, target: Target, area: Rect) -> Group {
    Group::new(Role::Choice, id).target(Some(target)).rect("choice__box", area, 6)
}
