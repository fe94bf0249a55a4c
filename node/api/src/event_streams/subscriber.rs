//! One stream as the hub sees it: its topic, and a bounded buffer of frames that its reader has not received yet.
//!
//! A stream whose reader falls too far behind is disconnected. The reader notices and resumes, so no event is lost
//! silently.

use std::collections::VecDeque;
use std::net::IpAddr;
use std::sync::{Arc, Mutex, MutexGuard};
use std::task::{Context, Poll, Waker};

use bytes::Bytes;
use livedrop_domain::{AccountId, DropId, SessionId};

use super::Position;

/// Limits of the buffer of one reader.
const BUFFERED_FRAMES_MAX: usize = 256;
const BUFFERED_BYTES_MAX: usize = 64 << 10;

/// What a stream is about.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Topic {
    /// The events of one drop, and samples of its stock.
    Drop(DropId),
    /// The events of one account: its orders, and the drops of creators that it follows.
    Account(AccountId),
}

/// Why a stream was disconnected.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
pub enum DisconnectReason {
    #[error("the reader is too slow")]
    Slow,
    #[error("this node has missed events")]
    Gap,
    #[error("could not read the event log")]
    Fault,
}

impl DisconnectReason {
    /// Label value in metrics.
    pub fn name(self) -> &'static str {
        match self {
            DisconnectReason::Slow => "slow",
            DisconnectReason::Gap => "gap",
            DisconnectReason::Fault => "fault",
        }
    }
}

/// What a reader gets next.
#[derive(Debug, PartialEq, Eq)]
pub enum NextFrame {
    Frame(Bytes),
    /// The stream ends gracefully.
    Bye,
    /// The connection is closed.
    Disconnected(DisconnectReason),
}

/// Where a stream comes from. This is needed to enforce limits, and to end streams together with their session.
#[derive(Debug, Clone, Copy, Default, PartialEq, Eq)]
pub struct Origin {
    pub session: Option<SessionId>,
    /// `None` for a stream that counts towards its account.
    pub address: Option<IpAddr>,
}

impl Origin {
    /// The other streams are the node's own, which feed its pages.
    pub fn is_client(&self) -> bool {
        self.session.is_some() || self.address.is_some()
    }
}

/// A connection that can be closed from outside, even if its peer does not read.
pub trait Disconnect: Send + Sync {
    fn disconnect(&self);

    /// Makes the client use a new connection after this response, so that a load balancer chooses its node again.
    fn retire(&self) {}
}

pub struct Subscriber {
    pub topic: Topic,
    pub origin: Origin,
    connection: Option<Arc<dyn Disconnect>>,
    buffer: Mutex<SendBuffer>,
}

struct SendBuffer {
    /// Events up to here are not buffered: the reader has them, or reads them from the backlog.
    sent_through: Position,
    frames: VecDeque<Bytes>,
    bytes: usize,
    /// Only the latest sample is kept.
    stock: Option<Bytes>,
    end: Option<NextFrame>,
    waker: Option<Waker>,
}

impl Subscriber {
    pub fn new(topic: Topic, origin: Origin, connection: Option<Arc<dyn Disconnect>>, after: Position) -> Self {
        let buffer =
            SendBuffer { sent_through: after, frames: VecDeque::new(), bytes: 0, stock: None, end: None, waker: None };
        Subscriber { topic, origin, connection, buffer: Mutex::new(buffer) }
    }

    fn buffer(&self) -> MutexGuard<'_, SendBuffer> {
        self.buffer.lock().expect("no thread panics while it holds the lock")
    }

    /// Adds an event, unless the reader has it already. Returns whether it was buffered.
    ///
    /// Errors: `Slow` if the buffer is full; the stream is then disconnected.
    pub fn push(&self, position: Position, frame: impl FnOnce() -> Bytes) -> Result<bool, DisconnectReason> {
        let mut buffer = self.buffer();
        if position <= buffer.sent_through || buffer.end.is_some() {
            return Ok(false);
        }

        let frame = frame();
        if buffer.frames.len() >= BUFFERED_FRAMES_MAX || buffer.bytes + frame.len() > BUFFERED_BYTES_MAX {
            drop(buffer);
            self.disconnect(DisconnectReason::Slow);
            return Err(DisconnectReason::Slow);
        }

        buffer.sent_through = position;
        buffer.bytes += frame.len();
        buffer.frames.push_back(frame);
        buffer.wake();
        Ok(true)
    }

    /// Replaces a sample that was not sent yet.
    pub fn set_sample(&self, frame: Bytes) {
        let mut buffer = self.buffer();
        buffer.stock = Some(frame);
        buffer.wake();
    }

    /// Closes the stream gracefully after the buffered frames were sent.
    pub fn close(&self) {
        let mut buffer = self.buffer();
        buffer.end.get_or_insert(NextFrame::Bye);
        buffer.wake();
    }

    /// Closes the stream gracefully, and has its reader resume on a new connection.
    pub fn shed(&self) {
        if let Some(connection) = &self.connection {
            connection.retire();
        }
        self.close();
    }

    /// Disconnects the stream, even if its reader does not read.
    pub fn disconnect(&self, why: DisconnectReason) {
        let mut buffer = self.buffer();
        buffer.end = Some(NextFrame::Disconnected(why));

        // These frames will not be sent, and the connection may take a moment to close.
        buffer.frames = VecDeque::new();
        buffer.bytes = 0;
        buffer.stock = None;
        buffer.wake();
        drop(buffer);

        if let Some(connection) = &self.connection {
            connection.disconnect();
        }
    }

    /// Why the stream was disconnected, if it was. The body asks this while it is still reading missed events.
    pub fn disconnect_reason(&self) -> Option<DisconnectReason> {
        match self.buffer().end {
            Some(NextFrame::Disconnected(why)) => Some(why),
            _ => None,
        }
    }

    /// Takes the next frame. Events come first, then the stock sample, and then the end of the stream.
    pub fn poll_next(&self, context: &mut Context<'_>) -> Poll<NextFrame> {
        let mut buffer = self.buffer();
        if let Some(frame) = buffer.frames.pop_front() {
            buffer.bytes -= frame.len();
            return Poll::Ready(NextFrame::Frame(frame));
        }
        if let Some(sample) = buffer.stock.take() {
            return Poll::Ready(NextFrame::Frame(sample));
        }

        match buffer.end {
            Some(NextFrame::Bye) => Poll::Ready(NextFrame::Bye),
            Some(NextFrame::Disconnected(why)) => Poll::Ready(NextFrame::Disconnected(why)),
            _ => {
                buffer.register_waker(context);
                Poll::Pending
            }
        }
    }

    /// Wakes this task when something is added, without taking it.
    pub fn register_waker(&self, context: &Context<'_>) {
        self.buffer().register_waker(context);
    }
}

impl SendBuffer {
    fn wake(&mut self) {
        if let Some(waker) = self.waker.take() {
            waker.wake();
        }
    }

    fn register_waker(&mut self, context: &Context<'_>) {
        match &mut self.waker {
            Some(waker) => waker.clone_from(context.waker()),
            None => self.waker = Some(context.waker().clone()),
        }
    }
}

#[cfg(test)]
mod tests {
    use std::sync::atomic::{AtomicBool, Ordering};

    use super::*;

    fn subscriber(after: Position) -> Subscriber {
        Subscriber::new(Topic::Drop(DropId::from_u128(1)), Origin::default(), None, after)
    }

    fn drain(subscriber: &Subscriber) -> Vec<NextFrame> {
        let mut context = Context::from_waker(Waker::noop());
        let mut drained = Vec::new();
        while let Poll::Ready(next) = subscriber.poll_next(&mut context) {
            let ended = !matches!(next, NextFrame::Frame(_));
            drained.push(next);
            if ended {
                break;
            }
        }
        drained
    }

    #[test]
    fn events_the_reader_already_has_are_not_queued() {
        let subscriber = subscriber((7, 1));
        for (position, waits) in [((7, 0), false), ((7, 1), false), ((7, 2), true), ((8, 0), true), ((8, 0), false)] {
            assert_eq!(subscriber.push(position, || Bytes::from_static(b"x")), Ok(waits), "{position:?}");
        }
    }

    #[test]
    fn a_slow_reader_is_disconnected() {
        #[derive(Default)]
        struct RecordsDisconnect(AtomicBool);
        impl Disconnect for RecordsDisconnect {
            fn disconnect(&self) {
                self.0.store(true, Ordering::Relaxed);
            }
        }
        let frames = [(BUFFERED_FRAMES_MAX, 1), (BUFFERED_BYTES_MAX / 1_000, 1_000)];
        for (fit, bytes) in frames {
            let connection = Arc::new(RecordsDisconnect::default());
            let topic = Topic::Drop(DropId::from_u128(1));
            let subscriber = Subscriber::new(topic, Origin::default(), Some(connection.clone()), (0, 0));
            let push = |index| subscriber.push((index, 0), || Bytes::from(vec![b'x'; bytes]));
            assert!((1..=fit as u64).all(|index| push(index) == Ok(true)));
            assert!(!connection.0.load(Ordering::Relaxed));
            assert_eq!(push(1_000), Err(DisconnectReason::Slow));
            assert!(connection.0.load(Ordering::Relaxed));
            assert_eq!(drain(&subscriber), [NextFrame::Disconnected(DisconnectReason::Slow)]);
        }
    }

    #[test]
    fn only_the_latest_sample_is_kept_and_events_go_first() {
        let subscriber = subscriber((0, 0));
        subscriber.set_sample(Bytes::from_static(b"one"));
        subscriber.set_sample(Bytes::from_static(b"two"));
        subscriber.push((1, 0), || Bytes::from_static(b"event")).expect("there is room");
        subscriber.close();
        let frame = |text: &'static str| NextFrame::Frame(Bytes::from_static(text.as_bytes()));
        assert_eq!(drain(&subscriber), [frame("event"), frame("two"), NextFrame::Bye]);
    }
}
