//! The tests of Predict, in one binary so that they are linked once.
mod practice;
