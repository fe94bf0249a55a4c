//! Stops reading from a peer that does not read.
//!
//! `h2` keeps reading while it cannot write, and remembers each reset stream until its turn to write has come.

use std::io;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

use crate::server::ConnectionTimer;

/// How much is read while nothing can be written. A slow reader can still cancel and send requests.
const READ_AHEAD_BYTES: usize = 32 << 10;

pub(super) struct Backpressure<'a, S> {
    stream: S,
    /// The timer of the socket. It runs only while writing is blocked.
    timer: &'a ConnectionTimer,
    /// What was read since writing is blocked; `None` if it is not.
    read_ahead: Option<usize>,
}

impl<'a, S> Backpressure<'a, S> {
    pub fn new(stream: S, timer: &'a ConnectionTimer) -> Self {
        timer.work_begins();
        Backpressure { stream, timer, read_ahead: None }
    }

    fn note<T>(&mut self, context: &Context<'_>, written: Poll<T>) -> Poll<T> {
        match (&written, self.read_ahead) {
            (Poll::Pending, None) => {
                self.read_ahead = Some(0);
                self.timer.stream_begins();
            }
            (Poll::Ready(_), Some(read)) => {
                self.read_ahead = None;
                self.timer.work_begins();
                if read >= READ_AHEAD_BYTES {
                    context.waker().wake_by_ref();
                }
            }
            _ => {}
        }
        written
    }
}

impl<S: AsyncRead + Unpin> AsyncRead for Backpressure<'_, S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        if self.read_ahead.is_some_and(|read| read >= READ_AHEAD_BYTES) {
            // The blocked write wakes the task.
            return Poll::Pending;
        }
        let before = buf.filled().len();
        ready!(Pin::new(&mut self.stream).poll_read(cx, buf))?;
        if let Some(read) = &mut self.read_ahead {
            *read += buf.filled().len() - before;
        }
        Poll::Ready(Ok(()))
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Backpressure<'_, S> {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.note(cx, written)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(cx, bytes);
        self.note(cx, written)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let flushed = Pin::new(&mut self.stream).poll_flush(cx);
        self.note(cx, flushed)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        let closed = Pin::new(&mut self.stream).poll_shutdown(cx);
        self.note(cx, closed)
    }
}

#[cfg(test)]
mod tests {
    use futures_util::FutureExt;
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[test]
    fn reading_pauses_until_the_peer_reads() {
        let (timer, (near, mut far)) = (ConnectionTimer::detached(), tokio::io::duplex(2 * READ_AHEAD_BYTES));
        let (mut near, mut buffer) = (Backpressure::new(near, &timer), vec![0; READ_AHEAD_BYTES]);
        assert!(far.write_all(&[0; 2 * READ_AHEAD_BYTES]).now_or_never().is_some());
        assert!(near.write_all(&[0; 2 * READ_AHEAD_BYTES + 1]).now_or_never().is_none());
        assert!(near.read_exact(&mut buffer).now_or_never().is_some());
        assert!(near.read_exact(&mut buffer).now_or_never().is_none());
        assert!(far.read_u8().now_or_never().is_some() && near.write_u8(0).now_or_never().is_some());
        assert!(near.read_exact(&mut buffer).now_or_never().is_some());
    }
}
