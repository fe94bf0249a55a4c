//! The shop's real mail worker, on a runtime and a clock of its own. It runs only between steps, and waits for no timer.

use std::any::Any;
use std::cell::Cell;
use std::time::Duration;

use livedrop_test_shop::Shop;
use tokio::runtime::{Builder, Runtime};
use tokio::task::yield_now;

use super::libc_overrides::set_monotonic_time;

/// Late enough for the worker to compute earlier moments.
const START: Duration = Duration::from_secs(86_400);
/// The interval at which the worker polls.
const JUMP: Duration = Duration::from_millis(100);
/// The worker looks for broadcasts once a second, so it has nothing to do after a longer silence.
const QUIET_JUMPS: u32 = 12;
/// Enough turns for tasks that wake each other to come to rest before the next jump.
const TURNS_PER_JUMP: u32 = 6;

pub struct MailWorker {
    _running: Box<dyn Any>,
    runtime: Runtime,
    time: Cell<Duration>,
}

impl MailWorker {
    pub fn start(shop: &Shop) -> Self {
        let time = Cell::new(START);
        set_monotonic_time(Some(START));
        let runtime = Builder::new_current_thread().enable_time().build().expect("a runtime needs no resources");
        let running = runtime.block_on(async {
            let jumping = async {
                loop {
                    jump(&time).await;
                }
            };
            tokio::select! {
                biased;
                running = shop.run_mail_worker() => running,
                never = jumping => never,
            }
        });
        set_monotonic_time(None);
        MailWorker { _running: Box::new(running), runtime, time }
    }

    /// Lets it work until it adds nothing more to the log, whose length `log_index` returns.
    pub fn work(&self, log_index: impl Fn() -> u64) {
        set_monotonic_time(Some(self.time.get()));
        self.runtime.block_on(async {
            let mut quiet_jumps = 0;
            while quiet_jumps < QUIET_JUMPS {
                let before = log_index();
                jump(&self.time).await;
                quiet_jumps = if log_index() == before { quiet_jumps + 1 } else { 0 };
            }
        });
        set_monotonic_time(None);
    }
}

async fn jump(time: &Cell<Duration>) {
    time.set(time.get() + JUMP);
    set_monotonic_time(Some(time.get()));
    for _ in 0..TURNS_PER_JUMP {
        yield_now().await;
    }
}
