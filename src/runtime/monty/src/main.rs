//! The interpreter's wasm module. `tools/src/seal` finishes it, and `www/interpreter/python.js` runs it.

#[cfg(target_arch = "wasm32")]
#[allow(unsafe_code, reason = "exports need fixed names")]
mod exports {
    use ottla_monty::host::{CountingAllocator, Server, start_counting};
    use std::{alloc::System, cell::RefCell};

    #[global_allocator]
    static ALLOCATOR: CountingAllocator<System> = CountingAllocator(System);

    thread_local! {
        static SERVER: RefCell<Server> = RefCell::default();
        /// The request, and then the response.
        static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    }

    /// Called once for each instance, before any other function.
    #[unsafe(no_mangle)]
    extern "C" fn initialize() {
        start_counting();
    }

    /// Allocates a buffer for a request of `length` bytes.
    #[unsafe(no_mangle)]
    extern "C" fn reserve(length: usize) {
        BUFFER.set(Vec::new());
        BUFFER.set(vec![0; length]);
    }

    /// The address of the request after [`reserve`], and of the response after [`respond`].
    #[unsafe(no_mangle)]
    extern "C" fn buffer() -> *mut u8 {
        BUFFER.with_borrow_mut(Vec::as_mut_ptr)
    }

    /// Handles the request and returns the length of the response.
    #[unsafe(no_mangle)]
    extern "C" fn respond() -> usize {
        BUFFER.set(SERVER.with_borrow_mut(|server| server.respond(&BUFFER.take())));
        BUFFER.with_borrow(Vec::len)
    }

    /// Takes the place of `crypto.getRandomValues`. It only seeds hash tables: a program's random numbers come from the lab's seed.
    ///
    /// # Safety
    /// `destination` must be valid for writing `length` bytes.
    #[unsafe(no_mangle)]
    unsafe extern "C" fn fill_random(destination: *mut u8, length: usize) {
        for index in 0..length {
            unsafe { destination.add(index).write(((index + 1).wrapping_mul(0x9E37_79B1) >> 24) as u8) };
        }
    }
}

fn main() {}
