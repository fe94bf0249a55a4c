//! Purchases on a schedule, however long the answers take: what buyers wait at a given rate.
//!
//! `wrk` sends a connection's next request after the last answer. So a server that stalls is asked less, and most of
//! those who would have waited are missing.

use std::net::Ipv4Addr;
use std::sync::Arc;
use std::sync::atomic::{AtomicU64, Ordering};
use std::time::Duration;

use anyhow::{Context, ensure};
use tokio::io::{AsyncBufReadExt, AsyncReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;
use tokio::task::JoinSet;
use tokio::time::{Instant, sleep_until, timeout};

use crate::interrupt;
use crate::wrk::Target;

/// Timers have a resolution of a millisecond, so a request may be sent this late without the server being slow.
const TIMER_SLACK: Duration = Duration::from_millis(2);
/// As for `wrk`.
const TIMEOUT: Duration = Duration::from_secs(10);

struct Schedule {
    /// Purchases a second.
    rate: f64,
    start: Instant,
    measure_from: Instant,
    end: Instant,
    /// The number of the next purchase, for the first connection that is free.
    next: AtomicU64,
    tokens: Vec<String>,
    body: String,
    /// Begins every idempotency key.
    run: String,
}

/// Buys at `rate` purchases a second, and returns the 99th percentile of the latencies after the warm-up, in
/// milliseconds.
pub fn p99_ms(
    target: &Target<'_>,
    connections: u32,
    rate: f64,
    warm_up: Duration,
    measured: Duration,
    run: String,
) -> anyhow::Result<f64> {
    ensure!(rate > 0.0, "nothing can be bought at this rate");
    let tokens: Vec<String> = std::fs::read_to_string(target.tokens)?.lines().map(str::to_owned).collect();
    // One thread, as `wrk` has.
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build()?;
    let mut latencies = runtime.block_on(async {
        let start = Instant::now();
        let (measure_from, end) = (start + warm_up, start + warm_up + measured);
        let (next, body) = (AtomicU64::new(0), target.body());
        let schedule = Arc::new(Schedule { rate, start, measure_from, end, next, tokens, body, run });
        let mut buying = JoinSet::new();
        for port in target.ports.iter().cycle().take(connections as usize) {
            buying.spawn(buy(schedule.clone(), *port));
        }
        let mut latencies = Vec::new();
        while let Some(connection) = buying.join_next().await {
            latencies.extend(connection??);
        }
        anyhow::Ok(latencies)
    })?;
    latencies.sort_unstable();
    let p99 = latencies.get(latencies.len() * 99 / 100).context("no purchase was due")?;
    Ok(p99.as_secs_f64() * 1e3)
}

/// Makes the purchases for which one connection is free, and returns their latencies after the warm-up.
async fn buy(schedule: Arc<Schedule>, port: u16) -> anyhow::Result<Vec<Duration>> {
    let mut stream = BufReader::new(TcpStream::connect((Ipv4Addr::LOCALHOST, port)).await?);
    stream.get_ref().set_nodelay(true)?;
    let mut latencies = Vec::new();
    loop {
        interrupt::check()?;
        let number = schedule.next.fetch_add(1, Ordering::Relaxed);
        let due = schedule.start + Duration::from_secs_f64(number as f64 / schedule.rate);
        if due >= schedule.end {
            return Ok(latencies);
        }
        if due > Instant::now() {
            sleep_until(due).await;
        }
        // Without a free connection the buyer has waited since the purchase was due.
        let sent = Instant::now();
        let began = if sent - due < TIMER_SLACK { sent } else { due };
        let request = schedule.request(number, port);
        timeout(TIMEOUT, send(&mut stream, &request)).await.context("a purchase got no answer in time")??;
        if due >= schedule.measure_from {
            latencies.push(began.elapsed());
        }
    }
}

impl Schedule {
    /// The same request as in `purchase.lua`.
    fn request(&self, number: u64, port: u16) -> String {
        let Schedule { run, tokens, body, .. } = self;
        let token = &tokens[number as usize % tokens.len()];
        format!(
            "POST /v1/orders HTTP/1.1\r\nHost: 127.0.0.1:{port}\r\nContent-Type: application/json\r\n\
             Content-Length: {}\r\nIdempotency-Key: {run}-{number}\r\nAuthorization: Bearer {token}\r\n\r\n{body}",
            body.len()
        )
    }
}

/// Sends a purchase, and reads the whole response. Fails unless an order was placed.
async fn send(stream: &mut BufReader<TcpStream>, request: &str) -> anyhow::Result<()> {
    stream.write_all(request.as_bytes()).await?;
    let mut line = String::new();
    stream.read_line(&mut line).await?;
    ensure!(line.contains(" 201 "), "a purchase was answered with {line:?}");
    let mut length = 0_usize;
    loop {
        line.clear();
        stream.read_line(&mut line).await?;
        // The headers end with an empty line.
        let Some((name, value)) = line.split_once(':') else { break };
        if name.eq_ignore_ascii_case("content-length") {
            length = value.trim().parse()?;
        }
    }
    stream.read_exact(&mut vec![0; length]).await?;
    Ok(())
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, Write};

    use super::*;

    #[test]
    fn purchases_that_are_due_in_a_stall_have_waited() {
        let listener = std::net::TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).unwrap();
        let port = listener.local_addr().unwrap().port();
        std::thread::spawn(move || {
            let (mut stream, _) = listener.accept().unwrap();
            let (mut requests, mut request) = (std::io::BufReader::new(stream.try_clone().unwrap()), Vec::new());
            let mut stall = Some(Duration::from_millis(300));
            // The only bracket in a request ends its body.
            while requests.read_until(b'}', &mut request).is_ok_and(|length| length > 0) {
                std::thread::sleep(stall.take().unwrap_or_default());
                stream.write_all(b"HTTP/1.1 201 Created\r\nContent-Length: 2\r\n\r\n{}").unwrap();
            }
        });
        let folder = tempfile::tempdir().unwrap();
        let tokens = folder.path().join("tokens");
        std::fs::write(&tokens, "one\ntwo\n").unwrap();
        let target = Target { ports: vec![port], tokens: &tokens, drop_id: "1".to_owned() };
        let second = Duration::from_secs(1);
        // One answer in a thousand was slow, and a third of all buyers have waited for it.
        let p99 = p99_ms(&target, 1, 1_000.0, Duration::ZERO, second, "run".to_owned()).unwrap();
        assert!(p99 > 200.0, "{p99}");
    }
}
