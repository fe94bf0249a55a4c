//! The shop's real mail worker, on a runtime of its own, so that it runs only between steps.

use std::any::Any;

use livedrop_in_process_shop::Shop;
use tokio::runtime::{Builder, Runtime};

use super::timers::{jump, jump_until};

/// The worker looks for broadcasts once a second, so it has nothing to do after a longer silence.
const QUIET_JUMPS: u32 = 12;

pub struct MailWorker {
    _running: Box<dyn Any>,
    runtime: Runtime,
}

impl MailWorker {
    pub fn start(shop: &Shop) -> Self {
        let runtime = Builder::new_current_thread().enable_time().build().expect("a runtime needs no resources");
        let running = runtime.block_on(jump_until(shop.run_mail_worker()));
        MailWorker { _running: Box::new(running), runtime }
    }

    /// Lets it work until it adds nothing more to the log, whose length `log_index` returns.
    pub fn work(&self, log_index: impl Fn() -> u64) {
        self.runtime.block_on(async {
            let mut quiet_jumps = 0;
            while quiet_jumps < QUIET_JUMPS {
                let before = log_index();
                jump().await;
                quiet_jumps = if log_index() == before { quiet_jumps + 1 } else { 0 };
            }
        });
    }
}
