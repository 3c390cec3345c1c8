//! The Logs diagram, with one lane for each node under a shared ruler of indexes.
//!
//! It has three parts, and each uses only those before it: `content` decides what is shown,
//! `layout` where it goes, and `marks` draws it. `choice` first tries several contents and layouts.
pub(crate) mod choice;
pub(crate) mod content;
pub(crate) mod layout;
pub(crate) mod marks;
pub(crate) mod vm;

use crate::context::Context;
use crate::geometry::PaneSize;
use choice::Candidate;
use content::picture::Picture;
use content::screen_reader;
use content::thin::Bystanders;
use std::rc::Rc;
use vm::DiagramVm;

/// Draws the lanes of Logs or Storage.
pub(crate) fn draw(context: &Context, size: PaneSize) -> DiagramVm {
    let Candidate { picture, layout } = choice::best(context, size);
    let mut vm = marks::draw(&picture, &layout);
    // Screen readers need no room, so a repair takes no lane from them.
    if context.rules.holds_repair && picture.lanes.iter().any(|it| it.thin.is_some()) {
        let full = Picture::featuring(context, None, Bystanders::Full);
        vm.text = Rc::new(screen_reader::text(&full, &layout.columns.spans()));
    }
    vm
}
