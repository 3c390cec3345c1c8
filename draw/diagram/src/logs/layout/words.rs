//! The horizontal positions of a lane's texts: the head, the values and the `Progress`. They depend
//! on how many digits the numbers can have, but not on the numbers, so the texts never move.
use super::Room;
use super::arrangement::{Arrangement, CellSize, LaneForm};
use crate::demand::{Demand, Digits};
use crate::request::layers::Layer;
use font::DIGIT_WIDTH;

/// The width of the icon before a value, such as the short bar before `committed`.
pub(crate) const KEY_WIDTH: i32 = 14;
/// The space between a strip's text and its edges.
pub(crate) const STRIP_PADDING: i32 = 6;
/// The space between a strip's text and the first column.
pub(crate) const STRIP_GAP: i32 = 18;
/// The space at the end of an opened lane for the arrow of a move.
pub(crate) const ARROW_ROOM: i32 = 16;
/// The space to the left of lanes that have no gutter for messages.
const MARGIN: i32 = 4;
/// The least width of a narrow lane.
pub(super) const MIN_NARROW_WIDTH: i32 = 270;
/// The first column of a narrow lane follows the word `index` in the ruler.
const NARROW_LOG_X: i32 = 40;
/// The width of the longest role, `Pre-candidate`.
const ROLE_WIDTH: i32 = 97;
/// The width of a head's term and status. In a tall lane with full cells the values can start after
/// this width, because the longer role is above them.
const STATUS_WIDTH: i32 = 72;
/// The width reserved for the term and the status in a narrow lane with values beside its head.
const NARROW_HEAD_WIDTH: i32 = 150;
/// Low lanes in the Paper view start their logs further right, so that the client fits in the
/// ruler. Below this pane width, as on a slide beside a card, the logs need that space.
const MIN_WIDTH_FOR_CLIENT: i32 = 700;
/// From this pane width, a picture with many lanes gets a wider gutter for its message routes.
const MIN_WIDTH_FOR_ROUTES: i32 = 850;
/// The same for the low lanes of free play, whose text takes half of a projector's width.
const MIN_LOW_WIDTH_FOR_ROUTES: i32 = 900;
/// Below this width, as in an embed on a phone, etcd's four values fit on one line only with a
/// narrower gutter, less space after the last value, and one digit for the first index of
/// `Storage`.
const MIN_ROOMY_NARROW_WIDTH: i32 = 373;
/// The space after a text. The widths of the values and the `Progress` fields below include it.
const WORD_GAP: i32 = 5;
/// The space that remains after the last value of a crowded line, because digits differ in width.
const EDGE_ROOM: i32 = 2;
/// The widths of the values and the `Progress` fields in each view. They fit both languages,
/// two-digit numbers and a `WORD_GAP`.
const ETCD_VALUES: [i32; 4] = [103, 117, 96, 78];
const PAPER_VALUES: [i32; 4] = [0, 0, 109, 109];
const ETCD_PROGRESS: [i32; 4] = [111, 78, 72, 64];
const PAPER_PROGRESS: [i32; 4] = [0, 0, 102, 92];

/// Where a text starts: its x coordinate, and its line number within its `Slots`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Slot {
    pub x: i32,
    pub line: i32,
}

/// The positions of the four values, or of the four fields of a `Progress`.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct Slots {
    pub slots: [Slot; 4],
    /// Whether the texts share the two lines of a narrow lane's head, and need no separate lines.
    pub are_in_head: bool,
}

impl Slots {
    pub(super) fn lines(&self) -> i32 {
        self.slots[3].line + 1
    }

    fn new(slots: [(i32, i32); 4]) -> Self {
        Slots { slots: slots.map(|(x, line)| Slot { x, line }), are_in_head: false }
    }

    fn column(x: i32) -> Self {
        Slots::new([0, 1, 2, 3].map(|line| (x, line)))
    }

    /// Puts the names of the rows at `x`, and `committed` and `applied` side by side from `bars_x`.
    fn low_opened(x: i32, bars_x: i32, committed_width: i32) -> Self {
        Slots::new([(x, 0), (x, 1), (bars_x, 2), (bars_x + committed_width, 3)])
    }

    fn in_head(slots: [(i32, i32); 4]) -> Self {
        Slots { are_in_head: true, ..Slots::new(slots) }
    }

    /// Puts the texts one after the other, and starts a new line where a text would pass `end`.
    fn flowing(widths: [i32; 4], start: i32, end: i32) -> Self {
        let (mut x, mut line) = (start, 0);
        Slots::new(widths.map(|width| {
            if x + width > end && x > start {
                (x, line) = (start, line + 1);
            }
            x += width;
            (x - width, line)
        }))
    }
}

#[derive(Clone, Debug)]
pub(crate) struct Words {
    /// The width to the left of the lanes, in which messages travel.
    pub gutter: i32,
    pub disc_x: i32,
    pub disc_radius: i32,
    /// Where the role starts.
    pub head_x: i32,
    pub values: Slots,
    /// The positions of the values in an opened lane, where `unstable` is always on a separate
    /// line.
    pub opened_values: Slots,
    /// Whether each value has an icon before it, such as the short bar before `committed`.
    pub has_keys: bool,
    pub progress: Slots,
    /// The left edge of the first column.
    pub log_x: i32,
    /// The room that the name of the WAL needs before that column, in a low lane.
    pub wal_width: i32,
    /// Whether a tall lane's values are under its head and not beside it, which saves width.
    pub is_compact: bool,
    /// Whether a narrow lane has no line for the words of its `Progress`. They then take the room
    /// that the carets leave.
    pub is_dense: bool,
    /// Whether these are the wide lanes of the Storage diagram. Their `Progress` has one line, with
    /// no fixed place for `Inflights`.
    pub is_boxed: bool,
}

impl Words {
    /// Returns `None` if the texts do not fit in a lane that ends at `end`.
    pub(super) fn new(
        demand: &Demand,
        arrangement: Arrangement,
        room: Room,
        end: i32,
    ) -> Option<Self> {
        let widths = Widths::new(demand);
        if arrangement.lane == LaneForm::Narrow {
            return Words::narrow(demand, &widths, end);
        }
        let has_many_routes = demand.lanes.len() > 3;
        let is_low_play = arrangement.lane == LaneForm::Low && !demand.rules.is_tight;
        let gutter = match (room.pane.is_column(), has_many_routes) {
            _ if !demand.has_gutter || demand.hidden.has(Layer::Traffic) => MARGIN,
            (true, false) => 24,
            (true, true) => 30,
            (false, true) if is_low_play && room.width < MIN_LOW_WIDTH_FOR_ROUTES => 28,
            (false, true) if room.width >= MIN_WIDTH_FOR_ROUTES => 58,
            (false, _) => 38,
        };
        Some(match arrangement.lane {
            form if demand.rules.is_storage => Words::boxed(&widths, gutter, form),
            LaneForm::Tall | LaneForm::Medium => {
                Words::tall(demand, &widths, gutter, arrangement.cell)
            }
            _ => Words::low(demand, &widths, gutter, room.width),
        })
    }

    /// Returns the horizontal positions of the texts in a tall or a medium lane.
    fn tall(demand: &Demand, widths: &Widths, gutter: i32, cell: CellSize) -> Self {
        let has_strips = demand.lanes.iter().any(|lane| lane.progress);
        let is_compact = !demand.has_etcd_values && !has_strips;
        let head_x = gutter + 45;
        let values_width = widths.values.into_iter().max().unwrap_or(0);
        let values_x = match cell {
            _ if is_compact => head_x + 32 + widths.term_extra,
            CellSize::Full if demand.has_etcd_values && demand.rules.is_tight => {
                head_x + STATUS_WIDTH + 2 * WORD_GAP + widths.term_extra
            }
            CellSize::Full => head_x + STATUS_WIDTH + widths.term_extra,
            _ => head_x + ROLE_WIDTH + widths.term_extra,
        };
        let [state, inflights, matched, next] = widths.progress;
        let first = gutter + STRIP_PADDING;
        let second = first + matched.max(state + 2 * WORD_GAP);
        let strip_end = if has_strips { second + inflights.max(next) + STRIP_GAP } else { 0 };
        Words {
            gutter,
            disc_x: gutter + 20,
            disc_radius: if cell == CellSize::Full { 17 } else { 14 },
            head_x,
            values: Slots::column(values_x),
            opened_values: Slots::column(values_x),
            has_keys: true,
            progress: Slots::new([(first, 0), (second, 0), (first, 1), (second, 1)]),
            log_x: (values_x + values_width).max(strip_end).max(widths.head_end(head_x)),
            wal_width: widths.wal,
            is_compact,
            is_dense: false,
            is_boxed: false,
        }
    }

    /// Returns the horizontal positions of the texts in a lane of the Storage diagram.
    fn boxed(widths: &Widths, gutter: i32, form: LaneForm) -> Self {
        let head_x = gutter + 41;
        let values_x = head_x + ROLE_WIDTH + widths.term_extra;
        let [state, _, matched, next] = widths.progress;
        let progress = Slots::flowing([state, 0, matched, next], gutter + STRIP_PADDING, i32::MAX);
        let values_end = values_x + widths.values.into_iter().max().unwrap_or(0);
        let log_x = values_end.max(progress.slots[3].x + next + STRIP_GAP);
        let [.., committed, applied] = widths.values;
        let opened_values = match form {
            LaneForm::Low => Slots::low_opened(values_x, log_x - committed - applied, committed),
            _ => Slots::column(values_x),
        };
        Words {
            gutter,
            disc_x: gutter + 20,
            disc_radius: 14,
            head_x,
            values: opened_values,
            opened_values,
            has_keys: true,
            progress,
            log_x,
            wal_width: widths.wal,
            is_compact: false,
            is_dense: false,
            is_boxed: true,
        }
    }

    fn low(demand: &Demand, widths: &Widths, gutter: i32, pane_width: i32) -> Self {
        let head_x = gutter + 41;
        let [storage, unstable, committed, applied] = widths.values;
        let first = head_x + ROLE_WIDTH + widths.term_extra;
        let (values, values_end) = if demand.has_etcd_values {
            let second = first + storage.max(committed);
            ([(first, 0), (second, 0), (first, 1), (second, 1)], second + unstable.max(applied))
        } else {
            // The Paper view has only one column of values. The second column's width is kept if
            // the ruler needs it for the client.
            let has_room = pane_width >= MIN_WIDTH_FOR_CLIENT;
            let x = if demand.has_client && has_room { first + ETCD_VALUES[0] } else { first };
            ([0, 0, 0, 1].map(|line| (x, line)), x + committed.max(applied))
        };
        let progress = Slots::flowing(widths.progress, gutter + STRIP_PADDING, i32::MAX);
        let strip_end = progress.slots[3].x + widths.progress[3] + STRIP_GAP;
        Words {
            gutter,
            disc_x: gutter + 20,
            disc_radius: 14,
            head_x,
            values: Slots::new(values),
            opened_values: Slots::low_opened(first, first, committed),
            has_keys: true,
            progress,
            log_x: values_end.max(strip_end).max(widths.head_end(head_x)),
            wal_width: widths.wal,
            is_compact: false,
            is_dense: false,
            is_boxed: false,
        }
    }

    /// The values go beside the head if they fit there. In the Paper view, `matchIndex` and
    /// `nextIndex` do too if there is still room.
    fn narrow(demand: &Demand, widths: &Widths, end: i32) -> Option<Self> {
        let is_tight = demand.has_etcd_values && end < MIN_ROOMY_NARROW_WIDTH;
        let gutter = match is_tight {
            _ if demand.hidden.has(Layer::Traffic) => MARGIN,
            true => 20,
            false => 24,
        };
        let head_x = gutter + 31;
        let role_end = head_x + ROLE_WIDTH + widths.term_extra;
        let roomy_x = head_x + NARROW_HEAD_WIDTH + widths.term_extra;
        let mut words = Words {
            gutter,
            disc_x: gutter + 14,
            disc_radius: 11,
            head_x,
            values: Slots::default(),
            opened_values: Slots::default(),
            has_keys: false,
            progress: Slots::flowing(widths.progress, gutter + STRIP_PADDING, end - 2),
            log_x: NARROW_LOG_X,
            wal_width: widths.wal,
            is_compact: false,
            is_dense: false,
            is_boxed: false,
        };
        let [storage, unstable, committed, applied] = widths.values;
        if demand.has_etcd_values {
            let (first, second) = (storage.max(committed), unstable.max(applied));
            words.has_keys = roomy_x + first + second <= end;
            let bare = |width: i32| (width - KEY_WIDTH + 2).max(0);
            let dense_x = end - bare(first) - bare(second);
            // A goal keeps all words of a `Progress`, because its text can name any of them.
            let is_steady = !demand.rules.is_tight && demand.rules.anchored_entries.is_none();
            let is_crowded = is_steady && !demand.has_few_full_lanes();
            words.is_dense = is_crowded && !words.has_keys && role_end <= dense_x;
            words.values = if words.is_dense {
                let x = dense_x + bare(first);
                Slots::in_head([(dense_x, 0), (x, 0), (dense_x, 1), (x, 1)])
            } else if words.has_keys {
                let x = roomy_x + first;
                Slots::in_head([(roomy_x, 0), (x, 0), (roomy_x, 1), (x, 1)])
            } else {
                let mut widths = widths.values.map(bare);
                // A focus has the height for a second line, which must not appear in mid-run.
                let has_spare_height = demand.rules.is_focused && !demand.rules.is_storage;
                let has_all = demand.values == [true; 4];
                if is_tight && has_all && demand.digits.first_index == 1 && !has_spare_height {
                    widths[0] -= DIGIT_WIDTH + EDGE_ROOM;
                    widths[3] -= WORD_GAP - EDGE_ROOM;
                }
                Slots::flowing(widths, gutter + 3, end)
            };
            words.is_dense |= demand.rules.is_storage;
            let own = |width| if words.has_keys { width } else { bare(width) };
            let widths = [bare(storage), 0, own(committed), own(applied)];
            words.opened_values = Slots::flowing(widths, gutter + 3, end - ARROW_ROOM);
            words.opened_values.slots[1] = words.opened_values.slots[0];
        } else {
            let values_width = (committed.max(applied) - KEY_WIDTH + 2).max(0);
            let progress_x = end - 2 - widths.progress[2];
            let has_strips = demand.lanes.iter().any(|lane| lane.progress);
            let mut values_end = end;
            if has_strips
                && !demand.is_etcd
                && role_end + values_width + STRIP_PADDING <= progress_x
            {
                words.progress = Slots::in_head([0, 0, 0, 1].map(|line| (progress_x, line)));
                values_end = progress_x - STRIP_PADDING;
            }
            let x = (values_end - values_width).min(roomy_x);
            words.values = Slots::in_head([0, 0, 0, 1].map(|line| (x, line)));
        }
        let widest = widths.values.into_iter().chain(widths.progress).max().unwrap_or(0);
        (end >= MIN_NARROW_WIDTH && role_end + widest <= end).then_some(words)
    }
}

/// The width of each text when it contains the picture's longest numbers.
struct Widths {
    values: [i32; 4],
    progress: [i32; 4],
    /// The extra width of the head for a term with many digits.
    term_extra: i32,
    wal: i32,
}

impl Widths {
    fn new(demand: &Demand) -> Self {
        let Digits { index, term, inflights, .. } = demand.digits;
        let beyond = |digits: usize, usual: i32| (digits as i32 - usual).max(0) * DIGIT_WIDTH;
        let (index, window) = (beyond(index, 2), 2 * beyond(inflights, 1));
        let values = if demand.has_etcd_values { ETCD_VALUES } else { PAPER_VALUES };
        let values = std::array::from_fn(|at| if demand.values[at] { values[at] } else { 0 });
        let progress = match demand.is_etcd {
            _ if demand.hidden.has(Layer::Progress) => [0; 4],
            true => ETCD_PROGRESS,
            false => PAPER_PROGRESS,
        };
        // A field that is not shown keeps a width of 0.
        let widened = |widths: [i32; 4], extras: [i32; 4]| {
            std::array::from_fn(|at| if widths[at] == 0 { 0 } else { widths[at] + extras[at] })
        };
        Widths {
            values: widened(values, [2 * index, index, index, index]),
            progress: widened(progress, [0, window, index, index]),
            term_extra: beyond(term, 4),
            wal: ETCD_VALUES[3] + index,
        }
    }

    /// Returns where the logs can start after a head that has no values beside it.
    fn head_end(&self, head_x: i32) -> i32 {
        head_x + ROLE_WIDTH + self.term_extra + WORD_GAP
    }
}
