//! Waits for conditions by polling with a timeout, instead of sleeping for a fixed time.

use std::time::{Duration, Instant};

use anyhow::{Result, bail};

/// The usual polling interval.
const POLL_INTERVAL: Duration = Duration::from_millis(20);
/// The interval for polls that start a program, which would slow down what they wait for.
pub const PROGRAM_INTERVAL: Duration = Duration::from_millis(200);

/// The longest interval of [`backoff`].
const BACKOFF_MAX: Duration = Duration::from_millis(250);

/// An error that ends the wait, because the condition can never become true.
#[derive(Debug)]
pub struct GiveUp(pub String);

impl std::fmt::Display for GiveUp {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.0)
    }
}

impl std::error::Error for GiveUp {}

/// Polls until there is a result, and returns it. Fails after the [`stretched`] `deadline` with the last error, or at once
/// when the error is [`GiveUp`].
pub async fn until<T>(what: &str, deadline: Duration, poll: impl AsyncFnMut() -> Result<T>) -> Result<T> {
    until_every(POLL_INTERVAL, what, deadline, poll).await
}

/// The same with another interval.
pub async fn until_every<T>(
    interval: Duration,
    what: &str,
    deadline: Duration,
    mut poll: impl AsyncFnMut() -> Result<T>,
) -> Result<T> {
    let began = Instant::now();
    loop {
        let polled_at = Instant::now();
        let reason = match poll().await {
            Ok(answer) => return Ok(answer),
            Err(reason) => reason,
        };
        if began.elapsed() >= stretched(deadline) || reason.is::<GiveUp>() {
            bail!("waited {:.1} s for {what}: {reason:#}", began.elapsed().as_secs_f32());
        }
        delay(interval.max(backoff(polled_at.elapsed(), began.elapsed()))).await;
    }
}

/// On a shared machine, costly polls become rarer as the wait goes on, which makes it at most a fifth longer. Cheap polls
/// keep their interval, because they time faults, and so do measurements.
fn backoff(poll_took: Duration, waited: Duration) -> Duration {
    if is_machine_shared() { (50 * poll_took).min(waited / 5).min(BACKOFF_MAX) } else { Duration::ZERO }
}

/// The delay between requests or retries. Not for waiting for a condition.
pub async fn delay(gap: Duration) {
    tokio::time::sleep(gap).await;
}

/// Whether timeouts are [`stretched`], because other tests share the machine.
pub fn is_machine_shared() -> bool {
    stretched(POLL_INTERVAL) > POLL_INTERVAL
}

/// A timeout multiplied by `LIVEDROP_TIME_FACTOR`, which `.cargo/config.toml` sets for tests, since they share a machine.
pub fn stretched(limit: Duration) -> Duration {
    let factor = std::env::var("LIVEDROP_TIME_FACTOR").ok().and_then(|factor| factor.parse().ok());
    limit * factor.unwrap_or(1)
}
