//! Overrides the C library's functions for time and randomness, which the standard library and all crates use. Before
//! [`enable`] they return the system's values, afterwards simulated ones.
//!
//! The simulated programs are unchanged and cannot detect the difference.
#![allow(unsafe_code, reason = "it overrides functions of the C library")]

use std::sync::atomic::{AtomicBool, AtomicU64, Ordering::Relaxed};

use crate::rng::SeededRng;

static SIMULATED: AtomicBool = AtomicBool::new(false);
/// The monotonic time of the current node, in nanoseconds.
static MONOTONIC_TIME: AtomicU64 = AtomicU64::new(0);
/// The wall clock time of the current node, in nanoseconds.
static WALL_TIME: AtomicU64 = AtomicU64::new(0);
static RNG_STATE: AtomicU64 = AtomicU64::new(0);

/// Enables the simulation: time changes only by `set_clocks`, and randomness is derived from `seed`.
pub fn enable(seed: u64) {
    RNG_STATE.store(seed, Relaxed);
    SIMULATED.store(true, Relaxed);
}

/// Has the kernel end this process with `SIGALRM`. A timer within the process would read the simulated clock.
pub fn end_process_after(seconds: u32) {
    // SAFETY: `alarm` has no preconditions.
    unsafe { libc::alarm(seconds) };
}

/// Sets the monotonic clock and the wall clock, in nanoseconds.
pub fn set_clocks(steady: u64, wall: u64) {
    MONOTONIC_TIME.store(steady, Relaxed);
    WALL_TIME.store(wall, Relaxed);
}

/// # Safety
///
/// As for the replaced C function: `time` must be valid for writes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn clock_gettime(clock: libc::clockid_t, time: *mut libc::timespec) -> libc::c_int {
    if !SIMULATED.load(Relaxed) {
        // SAFETY: the arguments are passed on unchanged.
        return unsafe { libc::syscall(libc::SYS_clock_gettime, clock, time) } as libc::c_int;
    }
    let nanos = match clock {
        libc::CLOCK_REALTIME | libc::CLOCK_REALTIME_COARSE => WALL_TIME.load(Relaxed),
        _ => MONOTONIC_TIME.load(Relaxed),
    };
    let value = libc::timespec { tv_sec: (nanos / 1_000_000_000) as i64, tv_nsec: (nanos % 1_000_000_000) as i64 };
    // SAFETY: `time` is valid for writes, as the caller guarantees.
    unsafe { time.write(value) };
    0
}

/// # Safety
///
/// As for the replaced C function: `bytes` must be valid for writes of `count` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn getrandom(bytes: *mut u8, count: libc::size_t, flags: libc::c_uint) -> libc::ssize_t {
    if !SIMULATED.load(Relaxed) {
        // SAFETY: the arguments are passed on unchanged.
        return unsafe { libc::syscall(libc::SYS_getrandom, bytes, count, flags) } as libc::ssize_t;
    }
    let mut random = SeededRng::new(RNG_STATE.load(Relaxed));
    for at in 0..count {
        // SAFETY: `bytes` is valid for `count` bytes, as the caller guarantees.
        unsafe { bytes.add(at).write(random.next_u64() as u8) };
    }
    RNG_STATE.store(random.next_u64(), Relaxed);
    count as libc::ssize_t
}
