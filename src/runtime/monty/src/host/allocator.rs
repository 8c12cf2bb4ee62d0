//! The allocator on which Monty's memory limit depends.
#![allow(unsafe_code, reason = "required to implement an allocator")]

use monty_types::LIVE_MEMORY;
use std::{
    alloc::{GlobalAlloc, Layout},
    ptr,
    sync::atomic::{AtomicBool, Ordering::Relaxed},
};

/// Allocations fail above this many bytes. Monty checks its own, much lower limit only between operations.
const CEILING: usize = 256 << 20;
/// The initial count. It covers what was allocated before counting started and is freed afterwards.
const INITIAL_COUNT: usize = 4 << 20;

static IS_COUNTING: AtomicBool = AtomicBool::new(false);

/// Makes [`CountingAllocator`] count and limit allocations from now on. Call it once, at the start of the process.
pub fn start_counting() {
    LIVE_MEMORY.store(INITIAL_COUNT, Relaxed);
    IS_COUNTING.store(true, Relaxed);
}

/// Wraps an allocator. After [`start_counting`] it keeps Monty's count of live memory current, and enforces a hard ceiling.
#[derive(Debug)]
pub struct CountingAllocator<A>(pub A);

/// Calls `allocate`, which uses `bytes` more memory, unless that would exceed the ceiling.
#[inline(always)]
fn charge(bytes: usize, allocate: impl FnOnce() -> *mut u8) -> *mut u8 {
    if !IS_COUNTING.load(Relaxed) {
        return allocate();
    }
    if LIVE_MEMORY.load(Relaxed).saturating_add(bytes) > CEILING {
        return ptr::null_mut();
    }
    let pointer = allocate();
    if !pointer.is_null() {
        LIVE_MEMORY.fetch_add(bytes, Relaxed);
    }
    pointer
}

#[inline(always)]
fn refund(bytes: usize) {
    if IS_COUNTING.load(Relaxed) {
        LIVE_MEMORY.fetch_sub(bytes, Relaxed);
    }
}

// SAFETY: each method passes its arguments to the same method of `A`, or reports failure without touching any block.
unsafe impl<A: GlobalAlloc> GlobalAlloc for CountingAllocator<A> {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        charge(layout.size(), || unsafe { self.0.alloc(layout) })
    }

    unsafe fn alloc_zeroed(&self, layout: Layout) -> *mut u8 {
        charge(layout.size(), || unsafe { self.0.alloc_zeroed(layout) })
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        refund(layout.size());
        unsafe { self.0.dealloc(pointer, layout) }
    }

    unsafe fn realloc(&self, pointer: *mut u8, layout: Layout, size: usize) -> *mut u8 {
        let moved = charge(size.saturating_sub(layout.size()), || unsafe { self.0.realloc(pointer, layout, size) });
        if !moved.is_null() {
            refund(layout.size().saturating_sub(size));
        }
        moved
    }
}
