//! Integration tests of the built-in lessons and challenges.
mod exam_replays;
mod fairness;
mod runs;
