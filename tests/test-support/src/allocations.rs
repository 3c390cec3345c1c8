//! Checks that ten times the input allocates at most 15 times the memory. Allocated bytes are a
//! proxy for both time and memory, and are the same in every run. `bench` measures real figures.
use std::alloc::{GlobalAlloc, Layout, System};
use std::cell::Cell;

const MAX_RATIO: u64 = 15;

thread_local! {
    static ALLOCATED: Cell<u64> = const { Cell::new(0) };
}

/// Counts the bytes that each thread allocates. [`assert_linear`] needs it as the global allocator.
pub struct Counting;

// SAFETY: both methods pass their arguments unchanged to the system allocator.
#[allow(unsafe_code)]
unsafe impl GlobalAlloc for Counting {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        ALLOCATED.set(ALLOCATED.get() + layout.size() as u64);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        unsafe { System.dealloc(pointer, layout) }
    }
}

/// Runs `work` with `size` and with ten times that, and compares the allocated bytes.
#[track_caller]
pub fn assert_linear(size: u64, work: impl Fn(u64)) {
    let [small, large] = [size, 10 * size].map(|size| count(|| work(size)));
    assert!(small > 0, "`Counting` is not the global allocator");
    assert!(large <= MAX_RATIO * small, "{small} and {large} bytes");
}

/// Returns the number of bytes that `work` allocates on this thread.
pub fn count(work: impl FnOnce()) -> u64 {
    let before = ALLOCATED.get();
    work();
    ALLOCATED.get() - before
}
