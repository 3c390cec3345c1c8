//! The marks of a node's inside.

use super::places::{Area, LINE, PADDING, Places, Point, WIDTH};
use super::words::{CELL_GAP, cell_label};
use super::{Arrow, ArrowVm, BoxVm, InsideVm, LineVm, Part, Status};
use crate::i18n::{Locale, keys};
use diagram::style::hue;
use diagram::{Font, Group, Layer, Rect, Still, Symbol, Text, ink};

// The baselines of a box's two lines.
const TITLE_BASELINE: i32 = 13;
const CONTENT_BASELINE: i32 = 28;
/// The room for the number of a stage.
const NUMBER_WIDTH: i32 = 17;
/// The distance from the left edge of a box to the centre of the sign of its status.
const SIGN_OFFSET: i32 = 104;
const CORNER_RADIUS: i32 = 5;
const NAME_FONT: Font = Font { size: 15, is_bold: true };

impl InsideVm {
    pub fn still(&self, locale: Locale) -> Still {
        let mut groups = self.background(locale);
        groups.extend(self.boxes.iter().flat_map(|it| self.marks_of(it)));
        Still::new(self.size(), vec![Layer::of("", groups)], self.description.clone())
    }

    pub fn size(&self) -> (i32, i32) {
        let places = Places(self);
        let caption_height = if self.caption.is_some() { LINE - 1 } else { 0 };
        (places.width(), places.bottom() + caption_height + PADDING)
    }

    /// Returns whether the drawing has the further row for reads.
    pub fn has_reads(&self) -> bool {
        Places(self).has(Part::ConfirmedReads)
    }

    /// Returns everything but the boxes: the columns, the arrows and the caption.
    pub fn background(&self, locale: Locale) -> Vec<Group> {
        let places = Places(self);
        let mut groups = vec![columns(self, locale)];
        groups.extend(self.arrows.iter().map(|it| arrow(it, places)));
        groups.extend(self.caption.iter().map(|caption| {
            let at = on_baseline((1, places.bottom() + LINE - 1));
            Group::part().text(ink::SOFT, Text::start(caption, Font::PLAIN, at))
        }));
        groups
    }

    /// Returns the marks of one box. Each of its cells is a group, because it has a hue.
    pub fn marks_of(&self, vm: &BoxVm) -> Vec<Group> {
        let area @ ((x, y), _) = Places(self).area(vm.part);
        let (mut group, inks) = (frame(vm, area), Inks::of(vm));
        let title_x = x + PADDING + if vm.number.is_some() { NUMBER_WIDTH } else { 0 };
        let title = |font| Text::start(&vm.title, font, on_baseline((title_x, y + TITLE_BASELINE)));
        let plain = |words: &str, baseline| {
            Text::start(words, Font::PLAIN, on_baseline((x + PADDING, y + baseline)))
        };
        let content_baseline = match (vm.part, vm.subtitle) {
            (Part::Vote | Part::Tracker, _) => TITLE_BASELINE - 1,
            (Part::SoftState, _) => {
                return vec![group.text(inks.title, plain(&vm.title, TITLE_BASELINE - 2))];
            }
            (Part::Advance, _) => return vec![group.text(inks.title, title(Font::PLAIN))],
            (Part::Indexes, _) => {
                group = group.text(inks.content, title(inks.content_font));
                CONTENT_BASELINE
            }
            (_, Some(subtitle)) => {
                group = group
                    .text(inks.title, title(Font::PLAIN))
                    .text(inks.title, plain(subtitle, TITLE_BASELINE + LINE));
                CONTENT_BASELINE + LINE
            }
            (_, None) => {
                group = group.text(inks.title, title(Font::PLAIN));
                CONTENT_BASELINE
            }
        };
        with_content(group, &vm.line, inks, (x + PADDING, y + content_baseline))
    }
}

/// The classes of a box's texts, and the font of its content.
#[derive(Clone, Copy)]
struct Inks {
    title: &'static str,
    content: &'static str,
    content_font: Font,
}

impl Inks {
    fn of(vm: &BoxVm) -> Self {
        let title = if vm.has_changed { ink::STRONG } else { ink::SOFT };
        match vm.status {
            Status::NotNeeded => Inks { title, content: ink::SOFT, content_font: Font::PLAIN },
            _ => Inks { title, content: ink::STRONG, content_font: Font::BOLD },
        }
    }
}

fn point((x, y): Point) -> diagram::Point {
    diagram::Point::new(x, y)
}

/// Returns the point on the centre line of a small text that has its baseline at `(x, y)`.
fn on_baseline((x, y): Point) -> diagram::Point {
    point((x, y - Font::PLAIN.baseline_drop()))
}

fn with_rect(group: Group, class: &'static str, ((x, y), (width, height)): Area) -> Group {
    group.rect(class, Rect::new(x, y, width, height), CORNER_RADIUS)
}

/// Draws the grounds of raft and of the application, the disk and the frame of the Ready.
fn columns(vm: &InsideVm, locale: Locale) -> Group {
    let (places, ground) = (Places(vm), if vm.is_up { "inside__ground" } else { "inside__gap" });
    let (height, disk @ ((disk_x, disk_y), _)) = (places.bottom() - 27, places.disk_frame());
    let start = |words: &str, font, at| Text::start(words, font, on_baseline(at));
    let end = |words: &str, font, at| Text::end(words, font, on_baseline(at));

    let mut group = with_rect(Group::part(), ground, ((0, 27), (119, height)));
    group = with_rect(group, ground, ((125, 27), (WIDTH - 125, height)));
    group = with_rect(group, "inside__dark", disk)
        .text(ink::STRONG, end(&format!("{} · {}", vm.node, vm.role), NAME_FONT, (WIDTH - 2, 16)))
        .text(ink::STRONG, start("raft", Font::BOLD, (7, 41)))
        .text(ink::SOFT, end("node.run", Font::PLAIN, (113, 41)))
        .text(
            "inside__on-dark",
            start(&locale.get(keys::INSIDE_DISK), Font::BOLD, (disk_x + 7, disk_y + 12)),
        );
    if let Some(y) = places.application_name() {
        group = group
            .text(
                ink::STRONG,
                end(&locale.get(keys::INSIDE_APPLICATION), Font::BOLD, (WIDTH - 6, y)),
            )
            .text(ink::SOFT, end(vm.loop_name, Font::PLAIN, (WIDTH - 6, y + LINE)));
    }
    if vm.is_ready_taken {
        with_rect(group, "inside__ready", places.ready_frame())
            .text(ink::STRONG, start("Ready", Font::BOLD, (136, 43)))
    } else if vm.is_up {
        with_rect(group, "inside__gap", places.ready_frame())
            .text(ink::SOFT, start(&locale.get(keys::INSIDE_NO_READY), Font::PLAIN, (136, 45)))
    } else {
        group
    }
}

fn arrow(vm: &ArrowVm, places: Places) -> Group {
    let (line, label) = places.route(vm.arrow);
    let (variant, ink, font) = if vm.is_bold {
        ("is-bold", ink::STRONG, Font::BOLD)
    } else {
        ("", ink::SOFT, Font::PLAIN)
    };
    let mut group = Group::part().variant(variant);
    if let [.., (from_x, from_y), tip @ (x, y)] = line[..] {
        let degrees = f64::from(y - from_y).atan2(f64::from(x - from_x)).to_degrees() as i32;
        let class = if vm.is_nil { "flow__line is-nil" } else { "flow__line" };
        group = group.line(class, line.into_iter().map(point).collect()).arrowhead(
            "flow__tip",
            point(tip),
            degrees,
        );
    }
    let text = |words: &str, at| Text::centred(words, font, on_baseline(at));
    match label {
        // Its neighbour leaves no room for more than the name.
        Some((x, y)) if vm.arrow == Arrow::Propc && vm.is_nil => {
            group.text(ink, text(vm.name, (x, y))).text(ink, text("nil", (x + 14, y + 13)))
        }
        Some(at) => group.text(ink, text(&vm.label, at)),
        None => group,
    }
}

/// Draws a box with its number and the sign of its status.
fn frame(vm: &BoxVm, area @ ((x, y), _): Area) -> Group {
    let group = Group::part().variant(if vm.has_changed { "has-changed" } else { "" });
    let sign = x + SIGN_OFFSET;
    let bar = |x| vec![point((x, y + 5)), point((x, y + 13))];
    let group = match vm.status {
        Status::Plain => with_rect(group, "inside__box", area),
        Status::NotNeeded => with_rect(group, "inside__box is-skipped", area),
        Status::Done => with_rect(group, "inside__box", area).symbol(
            "inside__done",
            Symbol::CheckMark,
            point((sign, y + 9)),
        ),
        Status::Stalled => with_rect(group, "inside__box is-stalled", area)
            .line("inside__stall", bar(sign - 2))
            .line("inside__stall", bar(sign + 3)),
    };
    let Some(number) = vm.number else { return group };
    let centre = point((x + 11, y + 9));
    group
        .circle("inside__dark", centre, 7)
        .text("inside__on-dark", Text::centred(number.to_string(), Font::BOLD, centre))
}

/// Returns the group of a box and those of its cells, with the line that starts at `(x, baseline)`.
fn with_content(group: Group, line: &LineVm, inks: Inks, (mut x, baseline): Point) -> Vec<Group> {
    let mut groups = Vec::new();
    for cell in &line.cells {
        let label = Text::centred(
            cell_label(cell.index),
            Font::BOLD,
            on_baseline((x + cell.width / 2, baseline)),
        );
        let area = ((x, baseline - 11), (cell.width, LINE));
        groups.push(
            with_rect(Group::part().hue(hue(cell.term)), "inside__cell", area)
                .text(ink::STRONG, label),
        );
        x += cell.width + CELL_GAP;
    }
    let rest = Text::start(&line.text, inks.content_font, on_baseline((x, baseline)));
    groups.insert(0, group.text(inks.content, rest));
    groups
}
