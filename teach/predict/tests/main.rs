//! The tests of Predict, in one binary so that they are linked once.
mod answers;
mod harm;
mod learners;
mod model;
mod oracle;
mod practice;
mod questions;
mod support;
