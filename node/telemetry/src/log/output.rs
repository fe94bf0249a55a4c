//! Writes the log from a thread of its own, so that a node goes on when nothing reads it.
//!
//! `tracing-appender` cannot replace this. It flushes only by shutting down, so the error before an abort could be lost. And
//! if its queue is full then, it prints to standard output, which blocks if that is the same stuck pipe.

use std::io::{self, Write};
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, PoisonError};
use std::time::Duration;

use tracing::{Level, Metadata};
use tracing_subscriber::fmt::MakeWriter;

/// Lines beyond this are dropped, and counted.
const QUEUE_BYTES_MAX: usize = 1 << 20;
/// How long a caller waits for its lines to be written, unless the last one has waited in vain.
const FLUSH_TIMEOUT: Duration = Duration::from_millis(500);

/// The lines that wait to be written. Cheap to clone.
#[derive(Clone, Default)]
pub(crate) struct Output(Arc<Shared>);

#[derive(Default)]
struct Shared {
    queue: Mutex<Queue>,
    added: Condvar,
    written: Condvar,
    dropped: AtomicU64,
}

#[derive(Default)]
struct Queue {
    bytes: Vec<u8>,
    /// How many lines were added and written since the start.
    added: u64,
    written: u64,
    is_stuck: bool,
}

impl Output {
    /// Starts the thread that writes to `sink`.
    pub fn start(&self, mut sink: impl Write + Send + 'static) {
        let output = self.clone();
        let write = move || {
            loop {
                let (bytes, last_line) = output.take_lines();
                // There is nowhere to report that the log is closed.
                let _closed = sink.write_all(&bytes);

                let mut queue = output.queue();
                queue.written = last_line;
                queue.is_stuck = false;
                output.0.written.notify_all();
            }
        };
        std::thread::Builder::new().name("log".to_owned()).spawn(write).expect("the system has room for a thread");
    }

    fn take_lines(&self) -> (Vec<u8>, u64) {
        let queue = self.0.added.wait_while(self.queue(), |queue| queue.bytes.is_empty());
        let mut queue = queue.unwrap_or_else(PoisonError::into_inner);
        (std::mem::take(&mut queue.bytes), queue.added)
    }

    fn add(&self, line: &[u8]) {
        let mut queue = self.queue();
        if queue.bytes.len() + line.len() > QUEUE_BYTES_MAX {
            self.0.dropped.fetch_add(1, Ordering::Relaxed);
            return;
        }
        queue.bytes.extend_from_slice(line);
        queue.added += 1;
        self.0.added.notify_one();
    }

    /// Waits briefly until all lines are written, and returns whether they are.
    pub fn flush(&self) -> bool {
        let queue = self.queue();
        let last_line = queue.added;
        let is_pending = |queue: &mut Queue| queue.written < last_line && !queue.is_stuck;
        let waited = self.0.written.wait_timeout_while(queue, FLUSH_TIMEOUT, is_pending);

        let (mut queue, _) = waited.unwrap_or_else(PoisonError::into_inner);
        queue.is_stuck = queue.written < last_line;
        !queue.is_stuck
    }

    pub fn dropped_lines(&self) -> u64 {
        self.0.dropped.load(Ordering::Relaxed)
    }

    fn queue(&self) -> MutexGuard<'_, Queue> {
        self.0.queue.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

/// Takes one line, which the formatter writes with a single call.
pub(crate) struct LineWriter<'a> {
    output: &'a Output,
    /// An error may be the last thing that the process does, so its caller waits for it.
    flushes: bool,
}

impl Write for LineWriter<'_> {
    fn write(&mut self, line: &[u8]) -> io::Result<usize> {
        self.output.add(line);
        if self.flushes {
            self.output.flush();
        }
        Ok(line.len())
    }

    fn flush(&mut self) -> io::Result<()> {
        Ok(())
    }
}

impl<'a> MakeWriter<'a> for Output {
    type Writer = LineWriter<'a>;

    fn make_writer(&'a self) -> LineWriter<'a> {
        LineWriter { output: self, flushes: false }
    }

    fn make_writer_for(&'a self, metadata: &Metadata<'_>) -> LineWriter<'a> {
        LineWriter { output: self, flushes: *metadata.level() == Level::ERROR }
    }
}

#[cfg(test)]
mod tests {
    use std::io::{BufRead, BufReader};

    use super::*;

    #[test]
    fn a_log_that_nobody_reads_drops_whole_lines_and_blocks_nobody() {
        let (reader, writer) = io::pipe().unwrap();
        let output = Output::default();
        output.start(writer);

        let line = format!("{}\n", "x".repeat(999));
        for _ in 0..5_000 {
            LineWriter { output: &output, flushes: true }.write_all(line.as_bytes()).unwrap();
        }
        assert!(!output.flush());
        let kept = 5_000 - output.dropped_lines() as usize;
        assert!((1_000..3_000).contains(&kept), "{kept}");

        let mut lines = BufReader::new(reader).lines();
        assert!(lines.by_ref().take(kept).all(|read| read.unwrap().len() == 999));
        output.add(b"it goes on\n");
        assert_eq!(lines.next().unwrap().unwrap(), "it goes on");
    }
}
