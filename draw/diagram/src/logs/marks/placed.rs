//! A lane with its place, from which every part of it is drawn.

use crate::logs::content::lane::Lane;
use crate::logs::content::picture::Picture;
use crate::logs::layout::Layout;
use crate::logs::layout::rows::Rows;

/// A lane's content together with its layout.
#[derive(Clone, Copy)]
pub(crate) struct Placed<'a> {
    pub picture: &'a Picture<'a>,
    pub layout: &'a Layout,
    pub lane: &'a Lane,
    pub rows: &'a Rows,
}

impl Placed<'_> {
    pub(crate) fn is_narrow(&self) -> bool {
        self.layout.is_narrow()
    }

    /// Returns the centre line of the cells.
    pub(super) fn cells_y(&self) -> i32 {
        self.rows.cells + self.rows.cell_height / 2
    }
}
