//! The legend. Its samples are drawn by the same functions as the diagram.
use super::backoff::{
    SIGN_RADIUS, with_arc, with_check_mark, with_cross, with_outline, with_search,
};
use super::cell::{Fate, cell};
use super::head::{disc, with_sample};
use super::history;
use super::side::{CHECK_RADIUS, with_timer_bar};
use super::strip::CARETS;
use crate::content::entries::Entry;
use crate::content::message_look::{MarkerKind, MessageStyle};
use crate::content::side::TimerBar;
use crate::content::style::Tone;
use crate::context::Context;
use crate::geometry::scale::Scale;
use crate::geometry::{Point, Rect};
use crate::logs::content::legend::{Topic, of_layer, topics};
use crate::logs::layout::arrangement::CellSize;
use crate::marks::drawing::Drawing;
use crate::marks::mark::{Group, Role, Text, ink};
use crate::marks::symbol::Symbol;
use crate::request::Request;
use crate::request::layers::{Layer, Layers};
use font::Font;

/// The size of a sample.
const AREA: Rect = Rect::new(0, 0, 36, 26);
const CENTRE: Point = Point::new(18, 13);

#[derive(Clone, Debug, PartialEq)]
pub struct Legend {
    pub switches: Vec<LayerSwitch>,
    /// The samples of the other marks that the diagram can show, with their explanations.
    pub marks: Vec<(Drawing, String)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct LayerSwitch {
    pub layer: Layer,
    pub sample: Drawing,
    pub name: String,
    pub meaning: String,
    pub is_shown: bool,
}

impl Legend {
    /// Returns the legend of a picture, with a switch for each of the `offered` layers.
    pub fn new(request: &Request, offered: Layers) -> Self {
        let (context, mut switches) = (&Context::new(request), Vec::new());
        let mut topics = topics(context);
        for layer in offered.iter() {
            let Some((topic, name, meaning)) = of_layer(context, layer) else { continue };
            topics.retain(|(other, _)| *other != topic);
            let is_shown = context.shows(layer);
            switches.push(LayerSwitch { layer, sample: drawing(topic), name, meaning, is_shown });
        }
        let marks = topics.into_iter().map(|(topic, text)| (drawing(topic), text)).collect();
        Legend { switches, marks }
    }
}

fn drawing(topic: Topic) -> Drawing {
    let groups = vec![sample(topic)];
    Drawing { width: AREA.width, height: AREA.height, scale: Scale::ONE, groups }
}

fn sample(topic: Topic) -> Group {
    let plain = Group::new(Role::Key, 0);
    let (line, bar) = (Point::new(13, CENTRE.y), Rect::around(CENTRE, 14, 2));
    let block = Rect::around(CENTRE, 14, 9);
    match topic {
        Topic::Entry => sample_cell(Fate::InLog, false, |_| {}),
        Topic::Named => sample_cell(Fate::InLog, true, |_| {}),
        Topic::Unstable => sample_cell(Fate::InLog, false, |it| it.is_hatched = true),
        Topic::Written => sample_cell(Fate::InLog, false, |it| it.is_synced = false),
        Topic::Deleted => sample_cell(Fate::Deleted, false, |_| {}),
        Topic::Stale => sample_cell(Fate::Stale, false, |_| {}),
        Topic::Storage => with_sample(plain, 0, line),
        Topic::Committed => plain.rect("bar--committed", bar, 2),
        Topic::Unknown => plain.rect("bar--unknown", bar, 2),
        Topic::Applied => plain.rect("bar--applied", bar, 2),
        Topic::Unreported => plain.rect("bar--unreported", bar, 2),
        Topic::Snapshot => plain.rect("snapshot__box", block, 5),
        Topic::Fold => plain.symbol("fold__dots", Symbol::Dots, CENTRE),
        Topic::Thin => plain.symbol("thin__sign", Symbol::Chevron, CENTRE),
        Topic::Shadow => plain.rect("shadow__box", block, 0),
        Topic::Tint => plain.rect("tint-sample", block, 0),
        Topic::Lit => plain.lit_text(Text::centred("7", Font::PLAIN, CENTRE)),
        Topic::Inspected => plain.rect("is-inspected", block, 5),
        Topic::Match => plain.symbol(CARETS[0], Symbol::Caret, CENTRE),
        Topic::Next => plain.symbol(CARETS[1], Symbol::Caret, CENTRE),
        Topic::Inflight => plain.rect("inflight__box", Rect::around(CENTRE, 12, 7), 2),
        Topic::Backoff => {
            let [to, from] = [8, 28].map(|x| Point::new(x, 18));
            with_arc(with_outline(plain, from), from, to, false).symbol(
                CARETS[1],
                Symbol::Caret,
                to,
            )
        }
        Topic::Checks => {
            let [passed, failed] = [8, 28].map(|x| Point::new(x, CENTRE.y));
            with_check_mark(with_cross(plain, failed), passed, SIGN_RADIUS)
        }
        Topic::Search => with_search(plain, (32, 5), 9, 8),
        Topic::Node(style) => disc(style, 1, CENTRE, 10, false),
        Topic::Timer => {
            let timer =
                TimerBar { node: 0, timeout_ms: 0, elapsed_percent: 60, has_expired: false };
            with_timer_bar(plain, &timer, Rect::around(CENTRE, 14, 4))
        }
        Topic::Counted => with_check_mark(plain, CENTRE, CHECK_RADIUS),
        Topic::Example => plain.circle("example__disc", CENTRE, CHECK_RADIUS),
        Topic::Machine => plain.rect("machine__box", block, 6),
        Topic::Client => plain.symbol("laptop", Symbol::Laptop, CENTRE),
        Topic::Request => history::with_point(
            history::with_bar(plain, (3, 33), CENTRE.y, Some(Tone::Good)),
            CENTRE,
        ),
        Topic::StaleRead => history::with_bar(plain, (3, 30), CENTRE.y, Some(Tone::Bad)),
        Topic::Partition => {
            let corners = (0..8).map(|at| Point::new(4 + 4 * at, 12 + 2 * (at % 2)));
            plain.line("partition-border", corners.collect())
        }
        Topic::Marker(kind, style) => marker(plain, kind, style),
        Topic::Command => plain.text(ink::STRONG, Text::centred("x=1", Font::BOLD, CENTRE)),
        Topic::HardState => plain.text(ink::SOFT, Text::centred("Vote", Font::PLAIN, CENTRE)),
        Topic::Ready => plain.text(ink::SOFT, Text::centred("Ready", Font::PLAIN, CENTRE)),
        Topic::Code => plain.text(ink::SOFT, Text::centred("fn", Font::BOLD, CENTRE)),
        Topic::Carets => {
            let [matched, next] = [11, 25].map(|x| Point::new(x, CENTRE.y));
            plain.symbol(CARETS[0], Symbol::Caret, matched).symbol(CARETS[1], Symbol::Caret, next)
        }
        Topic::Earlier => sample(Topic::Deleted),
        Topic::Traffic => marker(plain, MarkerKind::Pointer, MessageStyle::Request),
    }
}

fn marker(group: Group, kind: MarkerKind, style: MessageStyle) -> Group {
    group.variant(style.class()).symbol("marker", Symbol::Marker(kind), CENTRE)
}

fn sample_cell(fate: Fate, is_named: bool, change: fn(&mut Entry)) -> Group {
    let mut entry = Entry { term: 1, is_synced: true, ..Entry::default() };
    change(&mut entry);
    cell(&entry, Rect::around(CENTRE, 12, 12), CellSize::Small, fate, is_named).hue(1)
}
