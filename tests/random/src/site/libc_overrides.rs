//! Replaces the C library's functions for randomness and time, in the threads that ask for it. Ids, secrets and the order
//! of hash tables then follow from a seed, and the server needs no switch that could weaken its randomness.
#![allow(unsafe_code, reason = "it overrides functions of the C library")]

use std::cell::Cell;
use std::time::Duration;

use crate::rng::Rng;

/// Late enough for the shop to compute earlier moments.
const START: Duration = Duration::from_secs(86_400);
/// The server fetches the random bytes of its ids in portions of this size.
const ID_PORTION_BYTES: usize = 1_024;

thread_local! {
    /// Ids have bytes of their own, because libraries take others once in a process, and so only in its first story.
    static RANDOMNESS_OF_IDS: Cell<Option<Rng>> = const { Cell::new(None) };
    static RANDOMNESS: Cell<Option<Rng>> = const { Cell::new(None) };
    static MONOTONIC_TIME: Cell<Option<Duration>> = const { Cell::new(None) };
}

/// Derives all random bytes of this thread from `seed`, and stops its monotonic clock. The thread must be new, because some
/// crates keep bytes in stock.
///
/// With a running clock, the speed of the machine would decide when caches expire and background tasks run.
pub fn take_over_this_thread(seed: u64) {
    // The clock of the metrics calibrates itself once in a process, which would never end with a stopped clock.
    quanta::Clock::new();
    RANDOMNESS.set(Some(Rng::new(seed)));
    RANDOMNESS_OF_IDS.set(Some(Rng::new(!seed)));
    MONOTONIC_TIME.set(Some(START));
}

/// Moves the stopped monotonic clock of this thread.
pub fn advance_monotonic_time(by: Duration) {
    let now = MONOTONIC_TIME.get().expect("the thread has been taken over");
    MONOTONIC_TIME.set(Some(now + by));
}

/// # Safety
///
/// As for the replaced C function: `bytes` must be valid for writes of `count` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn getrandom(bytes: *mut u8, count: libc::size_t, flags: libc::c_uint) -> libc::ssize_t {
    let source = if count == ID_PORTION_BYTES { &RANDOMNESS_OF_IDS } else { &RANDOMNESS };
    let Some(mut rng) = source.get() else {
        // SAFETY: the arguments are passed on unchanged.
        return unsafe { libc::syscall(libc::SYS_getrandom, bytes, count, flags) } as libc::ssize_t;
    };

    for at in 0..count {
        // SAFETY: `bytes` is valid for `count` bytes, as the caller guarantees.
        unsafe { bytes.add(at).write(rng.next_u64() as u8) };
    }
    source.set(Some(rng));
    count as libc::ssize_t
}

/// # Safety
///
/// As for the replaced C function: `time` must be valid for writes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn clock_gettime(clock: libc::clockid_t, time: *mut libc::timespec) -> libc::c_int {
    let Some(stopped) = MONOTONIC_TIME.get().filter(|_| clock == libc::CLOCK_MONOTONIC) else {
        // SAFETY: the arguments are passed on unchanged.
        return unsafe { libc::syscall(libc::SYS_clock_gettime, clock, time) } as libc::c_int;
    };
    let value = libc::timespec { tv_sec: stopped.as_secs() as i64, tv_nsec: stopped.subsec_nanos().into() };
    // SAFETY: `time` is valid for writes, as the caller guarantees.
    unsafe { time.write(value) };
    0
}
