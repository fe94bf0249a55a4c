//! The hub on a backend that can be made to fail.

use std::sync::Arc;
use std::task::{Context, Poll, Waker};
use std::time::Duration;

use futures_util::FutureExt;
use livedrop_domain::{DropId, Timestamp};
use tokio::time::Instant;
use tokio_util::sync::CancellationToken;

use super::subscriber::NextFrame;
use super::{
    DisconnectReason, Hub, Origin, Position, Settings, SubscribeError, SubscribeRequest, Subscription, Topic, backlog,
    run,
};
use livedrop_fakes::FakeBackend;

const DROP: DropId = DropId::from_u128(1);

fn hub() -> (Arc<FakeBackend>, Arc<Hub>) {
    let backend = Arc::new(FakeBackend::at(Timestamp(1_000_000)));
    backend.advance(1);
    (backend.clone(), Hub::new(backend, Settings::default()).expect("the fake backend does not fail"))
}

fn subscribe(hub: &Arc<Hub>, after: Option<Position>) -> Result<Subscription, SubscribeError> {
    hub.subscribe(SubscribeRequest { topic: Topic::Drop(DROP), origin: Origin::default(), after, connection: None })
}

fn next(subscription: &Subscription) -> Option<NextFrame> {
    match subscription.subscriber.poll_next(&mut Context::from_waker(Waker::noop())) {
        Poll::Ready(next) => Some(next),
        Poll::Pending => None,
    }
}

#[tokio::test]
async fn a_failed_stock_read_is_retried_after_a_delay() {
    let (backend, hub) = hub();
    let _watcher = subscribe(&hub, None).expect("there is room");
    backend.fail_reads(true);
    hub.take_due_samples();
    assert!(hub.next_sample().expect("a sample is scheduled") > Instant::now() + Duration::from_millis(100));
}

#[tokio::test]
async fn a_reset_disconnects_streams_and_resumed_ones_miss_nothing() {
    let (backend, hub) = hub();
    let before = subscribe(&hub, None).expect("there is room");
    let through = hub.routed_through();
    backend.advance(1);
    hub.reset_to_latest(DisconnectReason::Gap).await;
    assert_eq!(next(&before), Some(NextFrame::Disconnected(DisconnectReason::Gap)));
    let after = subscribe(&hub, Some(through)).expect("there is room");
    assert_eq!(after.missed, Some((through, hub.routed_through())), "it reads the missed events");
    assert!(hub.routed_through() > through);
}

#[tokio::test]
async fn subscriptions_are_refused_until_the_hub_is_back_in_sync() {
    let (backend, hub) = hub();
    let before = subscribe(&hub, None).expect("there is room");
    backend.fail_reads(true);
    hub.reset_to_latest(DisconnectReason::Fault).await;
    assert_eq!(next(&before), Some(NextFrame::Disconnected(DisconnectReason::Fault)));
    assert!(matches!(subscribe(&hub, None), Err(SubscribeError::OutOfSync)));
    backend.fail_reads(false);
    let stop = CancellationToken::new();
    let following = tokio::spawn(run(hub.clone(), backend.committed_events().into(), stop.clone()));
    while subscribe(&hub, None).is_err() {
        tokio::task::yield_now().await;
    }
    stop.cancel();
    following.await.expect("it does not panic");
}

#[tokio::test]
async fn a_cancelled_log_read_keeps_its_permit_until_it_ends() {
    let (backend, hub) = hub();
    let until = hub.routed_through();
    let lock = backend.lock();
    let page = backlog::read_page(hub.clone(), Topic::Drop(DROP), (0, 0), until);
    assert!(page.now_or_never().is_none(), "the read is blocked");
    let free = hub.log_readers.available_permits();
    drop(lock);
    assert_eq!(free, 3, "the read continues");
    drop(hub.log_readers.acquire_many(4).await.expect("it is never closed"));
}
