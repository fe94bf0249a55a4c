//! Lets timers fire although the monotonic clock of a story stands still.

use std::time::Duration;

use tokio::task::yield_now;
use tokio::time::timeout;

use super::fail;
use super::libc_overrides::advance_monotonic_time;

/// The interval at which the mail worker polls.
const JUMP: Duration = Duration::from_millis(100);
/// Enough turns for tasks that wake each other to come to rest before the next jump.
const TURNS_PER_JUMP: u32 = 6;
/// Longer than a click waits that has come too late.
const JUMPS_PER_PAUSE: u32 = 5;
/// Only a shop that hangs reaches it.
const TIMEOUT: Duration = Duration::from_secs(600);

/// Moves the clock a little, and lets the tasks run whose timers have fired.
pub async fn jump() {
    advance_monotonic_time(JUMP);
    for _ in 0..TURNS_PER_JUMP {
        yield_now().await;
    }
}

/// Moves the clock beside work that may pause for a moment. It moves equally far whether the work pauses or not.
pub async fn with_pause<T>(work: impl Future<Output = T>) -> T {
    let jumping = async {
        for _ in 0..JUMPS_PER_PAUSE {
            jump().await;
        }
    };
    let (done, ()) = tokio::join!(work, jumping);
    done
}

/// Moves the clock until the work is done. The work must not wait for another thread, whose speed would then decide how far
/// the clock moves.
pub async fn jump_until<T>(work: impl Future<Output = T>) -> T {
    let jumping = async {
        loop {
            jump().await;
        }
    };
    tokio::select! {
        biased;
        done = timeout(TIMEOUT, work) => done.unwrap_or_else(|_| fail("The shop hangs".to_owned())),
        never = jumping => never,
    }
}
