//! A drawing in progress, which knows where there is still room for a text.
use super::drawing::Drawing;
use super::mark::{Group, Role, Text};
use crate::geometry::Rect;
use crate::geometry::scale::Scale;

/// The minimum space to the left and to the right of a text.
const TEXT_MARGIN: i32 = 2;
/// The minimum distance between a text that `nearest_free` has moved and the mark beside it.
const MOVED_TEXT_GAP: i32 = 8;

#[derive(Clone)]
pub(crate) struct Canvas {
    area: Rect,
    groups: Vec<Group>,
    /// The boxes of the marks that a text must not touch.
    taken: Vec<Rect>,
    /// The boxes of the grounds. A text may be inside one, but must not cross its edge.
    grounds: Vec<Rect>,
    /// The areas that other drawings use.
    reserved: Vec<Rect>,
}

impl Canvas {
    pub(crate) fn new(width: i32, height: i32) -> Self {
        let area = Rect::new(0, 0, width, height);
        Canvas {
            area,
            groups: Vec::new(),
            taken: Vec::new(),
            grounds: Vec::new(),
            reserved: Vec::new(),
        }
    }

    pub(crate) fn add(&mut self, group: Group) {
        // Skip routes: no text is placed in the gutter, and covering curves with boxes is slow.
        if group.role != Role::Route {
            let boxes = if group.role.is_ground() { &mut self.grounds } else { &mut self.taken };
            boxes.extend(group.marks.iter().flat_map(|mark| mark.shape.boxes()));
        }
        self.groups.push(group);
    }

    pub(crate) fn has_caption(&self, words: &str) -> bool {
        let captions = self.groups.iter().filter(|group| group.role == Role::Caption);
        captions.flat_map(Group::texts).any(|text| &*text.words == words)
    }

    /// Keeps texts out of an area.
    pub(crate) fn reserve(&mut self, area: Rect) {
        self.reserved.push(area);
    }

    /// Returns whether a mark other than a ground touches an area.
    pub(crate) fn is_taken(&self, area: Rect) -> bool {
        self.taken.iter().any(|taken| taken.overlaps(area))
    }

    /// Returns whether any mark touches an area.
    pub(crate) fn has_marks_in(&self, area: Rect) -> bool {
        self.is_taken(area) || self.grounds.iter().any(|ground| ground.overlaps(area))
    }

    /// Returns whether a shape in an area would cover no text.
    pub(crate) fn has_no_text_in(&self, area: Rect) -> bool {
        let mut texts = self.groups.iter().flat_map(Group::texts);
        self.area.contains(area) && !texts.any(|text| text.area.overlaps(area))
    }

    /// Returns whether a small opaque sign in an area would cover nothing but bands.
    pub(crate) fn has_room_for_sign(&self, area: Rect) -> bool {
        let marks = self.groups.iter().filter(|it| !it.role.is_band()).flat_map(|it| &it.marks);
        let mut boxes =
            marks.flat_map(|mark| mark.shape.boxes()).chain(self.reserved.iter().copied());
        self.has_no_text_in(area) && !boxes.any(|it| it.overlaps(area))
    }

    /// Returns whether there is room for a text in an area.
    pub(crate) fn is_free(&self, area: Rect) -> bool {
        let area = area.grown(TEXT_MARGIN, 0);
        let crosses = |ground: &Rect| ground.overlaps(area) && !ground.contains(area);
        let is_reserved = self.reserved.iter().any(|reserved| reserved.overlaps(area));
        self.area.contains(area)
            && !is_reserved
            && !self.is_taken(area)
            && !self.grounds.iter().any(crosses)
    }

    /// Returns the first of `texts` for which there is room.
    pub(crate) fn first_free(&self, texts: impl IntoIterator<Item = Text>) -> Option<Text> {
        texts.into_iter().find(|text| self.is_free(text.area))
    }

    /// Moves a text along its line to the nearest free place that is not left of `min_x`.
    pub(crate) fn nearest_free(&self, mut text: Text, min_x: i32) -> Option<Text> {
        let wanted = text.area;
        let line = Rect { x: 0, width: self.area.width, ..wanted };
        let obstacles = self.taken.iter().chain(&self.grounds).filter(|it| it.overlaps(line));
        let beside = obstacles
            .flat_map(|it| [it.right() + MOVED_TEXT_GAP, it.x - MOVED_TEXT_GAP - wanted.width]);
        let places = beside.chain([wanted.x, self.area.width - MOVED_TEXT_GAP - wanted.width]);
        let keeps_distance = |x: &i32| {
            let area = Rect { x: *x, ..wanted };
            *x >= min_x && self.is_free(area) && !self.is_taken(area.grown(MOVED_TEXT_GAP, 0))
        };
        text.area.x = places.filter(keeps_distance).min_by_key(|x| (x - wanted.x).abs())?;
        Some(text)
    }

    /// Returns whether a group of this role has no text.
    pub(crate) fn has_wordless(&self, role: Role) -> bool {
        self.groups.iter().any(|group| group.role == role && group.texts().next().is_none())
    }

    /// Returns an ID that no group of this role has yet.
    pub(crate) fn next_id(&self, role: Role) -> u64 {
        self.groups.iter().filter(|group| group.role == role).count() as u64
    }

    pub(crate) fn finish(self, scale: Scale) -> Drawing {
        Drawing { width: self.area.width, height: self.area.height, scale, groups: self.groups }
    }
}
