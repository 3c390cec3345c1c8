//! Tests that etcd's scripts, and this project's scripts in the same grammar, reproduce their
//! recorded output.
mod interaction;
