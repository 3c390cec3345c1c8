//! The names of all traced functions. Write them as `function::send`, because an imported constant
//! in lower case would capture a variable of that name.

use raft_core::calls::Call;

pub use cluster::function_names::*;
pub use raft_core::calls::name::Name;
pub use raft_core::function_names::*;

pub fn is_method_of_progress(call: &Call) -> bool {
    call.function.file.ends_with("progress.rs")
}

/// Returns whether a call is a method of `unstable`, of `MemoryStorage` or of the host's storage.
pub fn works_on_unstable_or_storage(call: &Call) -> bool {
    let files = ["unstable.rs", "memory.rs", "storage.rs"];
    files.iter().any(|file| call.function.file.ends_with(file))
}
