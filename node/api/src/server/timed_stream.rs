//! The socket of a connection, as its timer sees it.

use std::io;
use std::pin::Pin;
use std::sync::Arc;
use std::task::{Context, Poll};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::TcpStream;

use super::timeouts::ConnectionTimer;

/// A stream that reports reads and writes to the timer.
pub struct TimedStream {
    stream: TcpStream,
    timer: Arc<ConnectionTimer>,
}

impl TimedStream {
    pub fn new(stream: TcpStream, timer: Arc<ConnectionTimer>) -> Self {
        TimedStream { stream, timer }
    }

    fn note_write<T>(&self, written: Poll<T>) -> Poll<T> {
        self.timer.set_write_blocked(written.is_pending());
        if written.is_ready() {
            self.timer.on_write();
        }
        written
    }
}

impl Drop for TimedStream {
    /// Discards the unsent data of a disconnected stream: its peer does not read.
    fn drop(&mut self) {
        if self.timer.is_disconnected()
            && let Err(error) = self.stream.set_zero_linger()
        {
            tracing::debug!(%error, "could not reset a connection");
        }
    }
}

impl AsyncRead for TimedStream {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let before = buf.filled().len();
        let read = Pin::new(&mut self.stream).poll_read(cx, buf);
        if buf.filled().len() > before {
            self.timer.on_read(buf.filled().len() - before);
        }
        read
    }
}

impl AsyncWrite for TimedStream {
    fn poll_write(mut self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write(cx, bytes);
        self.note_write(written)
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        bytes: &[io::IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        let written = Pin::new(&mut self.stream).poll_write_vectored(cx, bytes);
        self.note_write(written)
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}
