//! Integration tests for stepping through runs in both directions.
mod calls;
mod diff;
mod find;
mod long_run;
mod progress;
mod scopes;
mod support;
mod timeline;
mod trace;
