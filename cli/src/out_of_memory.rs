//! Ends the CLI with an error message instead of an abort when an input does not fit in memory.
//!
//! The size of a file does not bound the memory for its results, and a fixed limit would reject
//! scripts that run on a larger machine. Stable Rust has no hook for a failed allocation, so this
//! module wraps the allocator.
use crate::outcome::Outcome;
use std::alloc::{GlobalAlloc, Layout, System};
use std::io::{self, Write};
use std::process;
use std::sync::Mutex;

/// The error to print, prepared while there is memory. It stays empty for `logs` and `wal`, which
/// recover from failed allocations themselves.
static MESSAGE: Mutex<String> = Mutex::new(String::new());

/// Reports any later lack of memory as an error of the file with this name.
pub(crate) fn blame(name: &str) {
    let text = format!("{name}: out of memory; shorten the input, or allow more memory\n");
    if let Ok(mut message) = MESSAGE.lock() {
        *message = text;
    }
}

/// Returns the result of an allocation, or exits if it failed and there is a file to blame.
fn checked(pointer: *mut u8) -> *mut u8 {
    if pointer.is_null()
        && let Ok(message) = MESSAGE.try_lock()
        && !message.is_empty()
    {
        // Standard error has no buffer, so writing to it does not allocate.
        let _ignored = io::stderr().write_all(message.as_bytes());
        process::exit(Outcome::Failed as i32);
    }
    pointer
}

struct Allocator;

#[global_allocator]
static ALLOCATOR: Allocator = Allocator;

// SAFETY: every method passes its arguments unchanged to the system allocator and returns its
// result. `checked` does not unwind.
#[expect(unsafe_code, reason = "an allocator cannot be written without it")]
unsafe impl GlobalAlloc for Allocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        checked(unsafe { System.alloc(layout) })
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        checked(unsafe { System.alloc_zeroed(layout) })
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        checked(unsafe { System.realloc(pointer, layout, size) })
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        unsafe { System.dealloc(pointer, layout) }
    }
}
