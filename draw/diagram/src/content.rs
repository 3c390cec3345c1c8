//! What several diagrams show and say in the same way, without positions or sizes.
pub(crate) mod client;
pub(crate) mod counts;
pub(crate) mod entries;
pub(crate) mod head;
pub mod labels;
pub mod meaning;
pub mod message_fields;
pub(crate) mod message_label;
pub(crate) mod message_look;
pub mod palette;
pub(crate) mod partition;
pub(crate) mod rows;
pub(crate) mod side;
pub mod style;
pub mod transit;
pub(crate) mod values;
