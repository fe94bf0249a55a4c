//! Replaces the C library's functions for randomness and time, in the threads that ask for it. Ids, secrets and the order
//! of hash tables then follow from a seed, and the server needs no switch that could weaken its randomness.
#![allow(unsafe_code, reason = "it overrides functions of the C library")]

use std::cell::Cell;
use std::time::Duration;

use crate::rng::Rng;

/// The server fetches the random bytes of its ids in portions of this size.
const ID_PORTION_BYTES: usize = 1_024;

thread_local! {
    static RANDOMNESS: Cell<Option<Rng>> = const { Cell::new(None) };
    static NEXT_ID_PORTION: Cell<Option<Rng>> = const { Cell::new(None) };
    static MONOTONIC_TIME: Cell<Option<Duration>> = const { Cell::new(None) };
}

/// Derives all random bytes of this thread from `seed`. The thread must be new, because some crates keep bytes in stock.
pub fn seed_this_thread(seed: u64) {
    RANDOMNESS.set(Some(Rng::new(seed)));
}

/// Derives the next portion of bytes for ids from `seed`, and calls `use_some` until the server has fetched it.
pub fn restart_ids(seed: u64, use_some: impl Fn()) {
    NEXT_ID_PORTION.set(Some(Rng::new(seed)));
    for _ in 0..ID_PORTION_BYTES {
        use_some();
        if NEXT_ID_PORTION.get().is_none() {
            return;
        }
    }
    panic!("the server no longer fetches the bytes of ids in portions of {ID_PORTION_BYTES}");
}

/// Stops the monotonic clock of this thread at `time`. With `None` it is the system's again.
pub fn set_monotonic_time(time: Option<Duration>) {
    MONOTONIC_TIME.set(time);
}

/// Does the work while the monotonic clock of this thread stands still.
pub fn in_no_time<T>(work: impl FnOnce() -> T) -> T {
    let mut now = libc::timespec { tv_sec: 0, tv_nsec: 0 };
    // SAFETY: `now` is valid for writes.
    unsafe { clock_gettime(libc::CLOCK_MONOTONIC, &mut now) };
    set_monotonic_time(Some(Duration::new(now.tv_sec as u64, now.tv_nsec as u32)));
    let result = work();
    set_monotonic_time(None);
    result
}

/// # Safety
///
/// As for the replaced C function: `bytes` must be valid for writes of `count` bytes.
#[unsafe(no_mangle)]
pub unsafe extern "C" fn getrandom(bytes: *mut u8, count: libc::size_t, flags: libc::c_uint) -> libc::ssize_t {
    let restarted = if count == ID_PORTION_BYTES { NEXT_ID_PORTION.take() } else { None };
    let Some(mut rng) = restarted.or(RANDOMNESS.get()) else {
        // SAFETY: the arguments are passed on unchanged.
        return unsafe { libc::syscall(libc::SYS_getrandom, bytes, count, flags) } as libc::ssize_t;
    };

    for at in 0..count {
        // SAFETY: `bytes` is valid for `count` bytes, as the caller guarantees.
        unsafe { bytes.add(at).write(rng.next_u64() as u8) };
    }
    RANDOMNESS.set(Some(rng));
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
