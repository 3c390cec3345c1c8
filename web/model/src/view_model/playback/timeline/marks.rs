//! The marks of the timeline and of the sequence diagram.
use super::{BandVm, DrawingVm, LaneVm, PathVm, TimelineVm};
use diagram::style::RoleStyle;
use diagram::{Font, Group, Layer, Point, Rect, Still, Text, ink};

/// The space between a lane's name and the axis.
const NAME_GAP: i32 = 6;
/// The space to the right of the note about omitted messages.
const NOTE_MARGIN: i32 = 26;
/// The centre line of that note, which leaves room for Chinese characters above it.
const NOTE_CENTRE: i32 = 10;
/// The height of the band of a follower or of a node that is down.
const FOLLOWER_BAND_HEIGHT: i32 = 2;
/// The distance from the top of the overview to its background and its outline.
const OVERVIEW_TRACK_INSET: i32 = 1;
/// The distance from the top of the overview to its leadership bands.
const OVERVIEW_BAND_INSET: i32 = 3;
/// The minimum width of the outline that shows the visible window in the overview.
const MIN_WINDOW_WIDTH: i32 = 6;

/// The space at both ends of the dotted lines that replace the hidden part of a lesson.
const HIDDEN_LINE_INSET: i32 = 8;
/// The height of the overview's background and outline.
const OVERVIEW_HEIGHT: i32 = 7;

impl TimelineVm {
    pub fn still(&self) -> Still {
        let mut layers = self.drawing.layers();
        layers.push(Layer::of("", vec![self.overlay()]));
        Still::new((self.drawing.width, self.drawing.height), layers, self.label.clone())
    }

    /// Returns what changes from step to step: the cursor, the selected message, and the dotted
    /// lines of the part that a lesson hides.
    pub fn overlay(&self) -> Group {
        let (drawing, x) = (&self.drawing, self.cursor);
        let mut group = Group::part()
            .line("timeline__cursor", vec![Point::new(x, 6), Point::new(x, drawing.height)])
            .circle("timeline__handle", Point::new(x, 7), 6);
        if let Some(start) = self.hidden_from_x {
            for lane in &drawing.lanes {
                let ends = [start + HIDDEN_LINE_INSET, drawing.width - HIDDEN_LINE_INSET];
                group = group.line("timeline__hidden", ends.map(|x| Point::new(x, lane.y)).into());
            }
        }
        self.selected_line
            .iter()
            .fold(group, |group, it| group.path("timeline__selected", it.clone()))
    }
}

impl DrawingVm {
    /// Returns the lanes, the messages, the exchange and the labels, from back to front.
    pub fn layers(&self) -> Vec<Layer> {
        let lanes = self.lanes.iter().flat_map(|lane| lane.bands.iter().map(|it| band(lane, *it)));
        // Beside the arrows of an exchange, the other messages are faint.
        let others = if self.exchange.is_some() { "timeline-others" } else { "" };
        let mut front = vec![self.labels(), paths(&self.requests), paths(&self.markers)];
        front.extend(self.axis.overview_top.into_iter().flat_map(|top| self.overview(top)));
        vec![
            Layer::of("", lanes.collect()),
            Layer::of(others, vec![paths(&self.messages)]),
            Layer::of(
                "timeline-exchange",
                self.exchange.as_ref().map_or_default(|it| it.groups.clone()),
            ),
            Layer::of("", front),
        ]
    }

    /// Returns the names of the lanes, the terms and the note about omitted messages.
    fn labels(&self) -> Group {
        let name = |words: &str, y| {
            Text::end(words, Font::PLAIN, Point::new(self.axis.left - NAME_GAP, y))
        };
        let mut group = Group::part();
        for lane in self.lanes.iter().filter(|it| !it.name.is_empty()) {
            group = group.text(ink::FAINT, name(&lane.name, lane.y));
        }
        for label in &self.term_labels {
            group = group.text(
                "timeline-term",
                Text::start(&label.text, Font::BOLD, Point::new(label.left, label.y)),
            );
        }
        if let Some(client) = &self.client_lane {
            let base = [self.axis.left, self.axis.right].map(|x| Point::new(x, client.y));
            group = group
                .text(ink::FAINT, name(&client.name, client.y))
                .line("timeline-lane__base", base.into());
        }
        if let Some(note) = &self.omission_note {
            // The margin avoids the cursor, which is usually at the end.
            let end = Point::new(self.width - NOTE_MARGIN, NOTE_CENTRE);
            group = group.text(ink::SOFT, Text::end(note, Font::PLAIN, end));
        }
        group
    }

    /// Returns the overview of the whole run, with an outline around the visible window.
    fn overview(&self, top: i32) -> Vec<Group> {
        let axis = &self.axis;
        let track = |class, x, width| {
            let area = Rect::new(x, top + OVERVIEW_TRACK_INSET, width, OVERVIEW_HEIGHT);
            Group::part().rect(class, area, OVERVIEW_HEIGHT / 2)
        };
        let mut groups = vec![track("overview__background", axis.left, axis.max_right - axis.left)];
        groups.extend(self.overview_bands.iter().map(|band| {
            let area =
                Rect::new(band.left, top + OVERVIEW_BAND_INSET, (band.right - band.left).max(1), 3);
            Group::part().variant(band.role.class()).hue(band.hue).rect("timeline-band", area, 0)
        }));
        let (from, to) = (axis.overview_x(axis.first), axis.overview_x(axis.last));
        groups.push(track("overview__window", from, (to - from).max(MIN_WINDOW_WIDTH)));
        groups
    }
}

fn paths(paths: &[PathVm]) -> Group {
    paths.iter().fold(Group::part(), |group, it| group.path(it.class, it.data.clone()))
}

/// Returns a band, which is thick for a leader and thin for a follower.
fn band(lane: &LaneVm, BandVm { left, right, role, hue, .. }: BandVm) -> Group {
    let height = match role {
        RoleStyle::Leader => lane.height,
        RoleStyle::Candidate | RoleStyle::PreCandidate => lane.height * 2 / 3,
        RoleStyle::Follower | RoleStyle::Learner | RoleStyle::Down => FOLLOWER_BAND_HEIGHT,
    };
    let area = Rect::new(left, lane.y - height / 2, (right - left - 1).max(1), height);
    Group::part().variant(role.class()).hue(hue).rect("timeline-band", area, height / 2)
}
