//! Tests of the binary: exit codes and output.
mod aliases;
mod calls;
mod docs;
mod files;
mod find;
mod lessons;
mod link;
mod logs;
mod poster;
mod released;
mod run;
mod scripts;
mod solve;
mod support;
mod swarm;
mod trace;
mod wal;
