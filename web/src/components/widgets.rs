//! Controls and helpers that belong to no feature.

pub(crate) mod button;
pub(super) mod canvas;
pub(crate) mod deferred;
pub(crate) mod focus;
pub(crate) mod handlers;
pub(crate) mod measured;
pub(crate) mod memo;
pub(crate) mod picker;
pub(crate) mod props;
pub(crate) mod px;
pub(crate) mod rich_text;
pub(super) mod scroller;
pub(crate) mod segmented_control;
pub(super) mod size_observer;
pub(super) mod typed_field;
