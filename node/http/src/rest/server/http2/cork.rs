//! Sends the first frames of a connection together with its first response.
//!
//! `h2` flushes its settings, and then its acknowledgement of the client's, which would take a packet each.

use std::io::{self, IoSlice};
use std::pin::Pin;
use std::sync::atomic::{AtomicBool, Ordering};
use std::task::{Context, Poll, ready};

use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};

/// Enough for those frames.
const HELD_BYTES_MAX: usize = 128;

pub(super) struct Cork<'a, S> {
    stream: S,
    /// Whoever clears it must write or flush afterwards.
    is_corked: &'a AtomicBool,
    held: Vec<u8>,
    has_read: bool,
}

impl<'a, S: AsyncWrite + Unpin> Cork<'a, S> {
    pub fn new(stream: S, is_corked: &'a AtomicBool) -> Self {
        Cork { stream, is_corked, held: Vec::new(), has_read: false }
    }

    /// Writes all that is held, and returns how much of `more` was written with it.
    fn poll_release(&mut self, cx: &mut Context<'_>, more: &[IoSlice<'_>]) -> Poll<io::Result<usize>> {
        while !self.held.is_empty() {
            let parts = [&[IoSlice::new(&self.held)], more].concat();
            let written = ready!(Pin::new(&mut self.stream).poll_write_vectored(cx, &parts))?;
            if written == 0 {
                return Poll::Ready(Err(io::ErrorKind::WriteZero.into()));
            }
            if written >= self.held.len() {
                return Poll::Ready(Ok(written - std::mem::take(&mut self.held).len()));
            }
            self.held.drain(..written);
        }
        Poll::Ready(Ok(0))
    }
}

impl<S: AsyncRead + AsyncWrite + Unpin> AsyncRead for Cork<'_, S> {
    fn poll_read(mut self: Pin<&mut Self>, cx: &mut Context<'_>, buf: &mut ReadBuf<'_>) -> Poll<io::Result<()>> {
        let read = Pin::new(&mut self.stream).poll_read(cx, buf);
        self.has_read |= read.is_ready();
        if !self.has_read {
            // A client that has sent nothing may be waiting for the settings.
            ready!(self.poll_release(cx, &[]))?;
            ready!(Pin::new(&mut self.stream).poll_flush(cx))?;
        }
        read
    }
}

impl<S: AsyncWrite + Unpin> AsyncWrite for Cork<'_, S> {
    fn poll_write(self: Pin<&mut Self>, cx: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.poll_write_vectored(cx, &[IoSlice::new(bytes)])
    }

    fn poll_write_vectored(
        mut self: Pin<&mut Self>,
        cx: &mut Context<'_>,
        parts: &[IoSlice<'_>],
    ) -> Poll<io::Result<usize>> {
        if self.is_corked.load(Ordering::Relaxed) {
            let bytes = parts.iter().map(|part| part.len()).sum();
            if self.held.len() + bytes <= HELD_BYTES_MAX {
                parts.iter().for_each(|part| self.held.extend_from_slice(part));
                return Poll::Ready(Ok(bytes));
            }
        }
        match ready!(self.poll_release(cx, parts))? {
            0 => Pin::new(&mut self.stream).poll_write_vectored(cx, parts),
            written => Poll::Ready(Ok(written)),
        }
    }

    fn is_write_vectored(&self) -> bool {
        self.stream.is_write_vectored()
    }

    fn poll_flush(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        if !self.is_corked.load(Ordering::Relaxed) {
            ready!(self.poll_release(cx, &[]))?;
        }
        Pin::new(&mut self.stream).poll_flush(cx)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<io::Result<()>> {
        ready!(self.poll_release(cx, &[]))?;
        Pin::new(&mut self.stream).poll_shutdown(cx)
    }
}

#[cfg(test)]
mod tests {
    use tokio::io::{AsyncReadExt, AsyncWriteExt};

    use super::*;

    #[tokio::test]
    async fn small_writes_wait_until_the_cork_is_removed() {
        let is_corked = AtomicBool::new(true);
        let mut cork = Cork::new(Vec::new(), &is_corked);
        cork.write_all(b"settings").await.unwrap();
        cork.flush().await.unwrap();
        assert_eq!(cork.stream, b"");
        is_corked.store(false, Ordering::Relaxed);
        cork.flush().await.unwrap();
        assert_eq!(cork.stream, b"settings");
    }

    #[tokio::test]
    async fn bytes_keep_their_order_however_few_the_socket_takes() {
        for (room, rest) in [1, 8, 11, 1_000].into_iter().flat_map(|room| [(room, 2), (room, 200)]) {
            let (is_corked, (near, mut far)) = (AtomicBool::new(true), tokio::io::duplex(room));
            let (sent, mut received): (Vec<u8>, _) = ((0..8 + rest).collect(), Vec::new());
            let mut cork = Cork::new(near, &is_corked);
            let send = async {
                cork.write_all(&sent[..8]).await?;
                cork.write_all(&sent[8..]).await?;
                cork.shutdown().await
            };
            tokio::try_join!(send, far.read_to_end(&mut received)).unwrap();
            assert_eq!(received, sent, "with room for {room}");
        }
    }
}
