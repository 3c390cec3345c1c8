//! Describes etcd's functions and fields for the inspector of the web app and for the CLI.

pub mod catalogue;
pub mod etcd_tree;
pub mod fields;
pub mod text;
