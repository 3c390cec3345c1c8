//! Integration tests for every kind of script.
mod figure_7;
mod growth;
mod hostile_scripts;
mod load;
mod scenarios;
mod scripts_fuzz;
mod suites;
