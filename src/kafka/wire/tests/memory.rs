//! Tests that the decoder's allocations for an untrusted frame are bounded by the frame's size.
//!
//! A global allocator records the largest allocation. This file has only one test, so that nothing else allocates concurrently.

#![allow(unsafe_code)] // required to implement GlobalAlloc

use std::alloc::{GlobalAlloc, Layout, System};
use std::sync::atomic::{AtomicUsize, Ordering};

use bytes::Bytes;
use ottla_wire::{ApiKey, api, decode_request, decode_response};

struct TrackingAllocator;

static LARGEST_BYTES: AtomicUsize = AtomicUsize::new(0);

unsafe impl GlobalAlloc for TrackingAllocator {
    unsafe fn alloc(&self, layout: Layout) -> *mut u8 {
        LARGEST_BYTES.fetch_max(layout.size(), Ordering::Relaxed);
        unsafe { System.alloc(layout) }
    }

    unsafe fn dealloc(&self, pointer: *mut u8, layout: Layout) {
        unsafe { System.dealloc(pointer, layout) }
    }
}

#[global_allocator]
static ALLOCATOR: TrackingAllocator = TrackingAllocator;

/// An upper bound on the in-memory size of a protocol array element.
const LARGEST_ELEMENT_BYTES: usize = 512;

#[test]
fn invalid_lengths_cause_no_large_allocations() {
    // Each body repeats a pattern at one of eight alignments, so that the pattern is read as a length at some point.
    let patterns: [&[u8]; 8] = [
        &[0x7f, 0xff, 0xff, 0xff],
        &[0x00, 0x7f, 0xff, 0xff],
        &[0x00, 0x00, 0x00, 0x01, 0x7f, 0xff, 0xff, 0xff],
        &[0xff, 0xff, 0xff, 0xff, 0x0f],
        &[0x01, 0xff, 0xff, 0xff, 0x7f],
        &[0x02, 0x01, 0xff, 0xff, 0xff, 0xff, 0x0f],
        &[0x80, 0x80, 0x80, 0x80, 0x08],
        &[0x00, 0x00, 0x40, 0x00, 0x00, 0x00],
    ];
    for key in 0..=92i16 {
        let Ok(api_key) = ApiKey::try_from(key) else { continue };
        let (first, last) = api::codec_versions(api_key);
        for version in first..=last {
            for pattern in patterns {
                for phase in 0..8 {
                    assert_bounded_allocation(api_key, version, pattern, phase);
                }
            }
        }
    }
}

fn assert_bounded_allocation(api_key: ApiKey, version: i16, pattern: &[u8], phase: usize) {
    let body: Vec<u8> = std::iter::repeat_n(0, phase).chain(pattern.iter().copied().cycle().take(200)).collect();
    let mut frame = [(api_key as i16).to_be_bytes(), version.to_be_bytes()].concat();
    frame.extend_from_slice(&[0, 0, 0, 1, 0xff, 0xff]);
    frame.extend_from_slice(&body);
    let (frame, body) = (Bytes::from(frame), Bytes::from(body));
    LARGEST_BYTES.store(0, Ordering::Relaxed);
    let _ = decode_request(&frame);
    let _ = decode_response(api_key, version, &body);
    let max = (frame.len() + 1024 + 2) * LARGEST_ELEMENT_BYTES;
    let largest = LARGEST_BYTES.load(Ordering::Relaxed);
    assert!(largest <= max, "{api_key:?} v{version}, {pattern:x?} at {phase}: allocated {largest} bytes");
}
