//! The response body of an event stream: missed events, then live events, with heartbeats in between.
//!
//! ```text
//!  begin ─► (pages of missed events) ─► live events from the buffer ─► bye, or disconnect
//!               └── too old: reset ─────────────▲
//! ```

use std::collections::VecDeque;
use std::future::Future;
use std::pin::Pin;
use std::task::{Context, Poll, ready};

use bytes::Bytes;
use futures_util::Stream;
use futures_util::future::BoxFuture;
use livedrop_domain::FatalError;
use tokio::time::{Instant, Interval, MissedTickBehavior, Sleep};

use super::backlog::{self, BacklogPage};
use super::hub::Subscription;
use super::subscriber::{DisconnectReason, NextFrame};
use super::{Position, frame};

/// The frames of one stream.
pub struct SseBody {
    subscription: Subscription,
    /// Frames to send next.
    ready: VecDeque<Bytes>,
    /// The range of events still to be read: after the first position, up to the second.
    missed: Option<(Position, Position)>,
    pending_page: Option<BoxFuture<'static, Result<BacklogPage, FatalError>>>,
    heartbeat: Interval,
    expiry: Option<Pin<Box<Sleep>>>,
    ended: bool,
}

impl SseBody {
    /// `ends_at` is when the reader's token expires. `standard` readers ask for this media type.
    pub fn new(mut subscription: Subscription, ends_at: Option<Instant>, standard: bool) -> Self {
        let period = subscription.hub.settings.heartbeat;
        let mut heartbeat = tokio::time::interval_at(Instant::now() + period, period);
        heartbeat.set_missed_tick_behavior(MissedTickBehavior::Skip);

        let first_frame = match subscription.starts_after {
            Some(position) => frame::begin(position, standard),
            None => frame::RETRY,
        };

        SseBody {
            missed: subscription.missed.take(),
            ready: [first_frame].into(),
            subscription,
            pending_page: None,
            heartbeat,
            expiry: ends_at.map(|at| Box::pin(tokio::time::sleep_until(at))),
            ended: false,
        }
    }

    /// Reads missed events until at least one frame is ready or nothing is left.
    fn poll_missed(&mut self, context: &mut Context<'_>) -> Poll<Result<(), DisconnectReason>> {
        while let Some((after, until)) = self.missed
            && self.ready.is_empty()
        {
            let hub = &self.subscription.hub;
            let topic = self.subscription.subscriber.topic;
            let reading =
                self.pending_page.get_or_insert_with(|| Box::pin(backlog::read_page(hub.clone(), topic, after, until)));
            let page = ready!(reading.as_mut().poll(context));
            self.pending_page = None;

            match page {
                Ok(BacklogPage::Frames(frames, through)) => {
                    hub.metrics.frames(frames.len());
                    self.ready.extend(frames);
                    self.missed = if through < until { Some((through, until)) } else { None };
                }
                Ok(BacklogPage::TooOld(oldest)) => {
                    hub.metrics.reset();
                    self.ready.push_back(frame::reset(until, oldest));
                    self.missed = None;
                }
                Err(fault) => {
                    tracing::error!(%fault, "could not read the missed events of a stream");
                    return Poll::Ready(Err(DisconnectReason::Fault));
                }
            }
        }
        Poll::Ready(Ok(()))
    }

    fn poll_frame(&mut self, context: &mut Context<'_>) -> Poll<Option<Result<Bytes, DisconnectReason>>> {
        if let Some(expiry) = &mut self.expiry
            && expiry.as_mut().poll(context).is_ready()
        {
            self.expiry = None;
            self.subscription.subscriber.close();
        }
        if let Some(why) = self.subscription.subscriber.disconnect_reason() {
            return Poll::Ready(Some(Err(why)));
        }

        match self.poll_missed(context) {
            Poll::Ready(Err(why)) => return Poll::Ready(Some(Err(why))),
            Poll::Pending => {
                self.subscription.subscriber.register_waker(context);
                return Poll::Pending;
            }
            Poll::Ready(Ok(())) => {}
        }
        if let Some(frame) = self.ready.pop_front() {
            return Poll::Ready(Some(Ok(frame)));
        }

        match ready!(self.subscription.subscriber.poll_next(context)) {
            NextFrame::Frame(frame) => Poll::Ready(Some(Ok(frame))),
            NextFrame::Disconnected(why) => Poll::Ready(Some(Err(why))),
            NextFrame::Bye => {
                self.ended = true;
                Poll::Ready(Some(Ok(frame::BYE)))
            }
        }
    }
}

impl Stream for SseBody {
    type Item = Result<Bytes, DisconnectReason>;

    fn poll_next(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<Option<Self::Item>> {
        if self.ended {
            return Poll::Ready(None);
        }

        match self.poll_frame(context) {
            Poll::Ready(frame) => {
                if matches!(frame, Some(Err(_))) {
                    self.ended = true;
                }
                Poll::Ready(frame)
            }
            Poll::Pending => self.heartbeat.poll_tick(context).map(|_| Some(Ok(frame::HEARTBEAT))),
        }
    }
}
