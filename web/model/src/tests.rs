//! Tests that span the whole crate or check files outside it.

mod etcd_map;
mod first_path;
mod free_play;
mod layers;
mod mechanisms;
mod released;
