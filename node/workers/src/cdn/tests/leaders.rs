//! Progress of leaders, and where their successors continue.

use std::sync::Arc;
use std::time::Duration;

use livedrop_domain::machine::event_log;
use livedrop_domain::notifying::cdn;
use livedrop_domain::selling::drops::{self, ChangeStatus};
use livedrop_domain::{DropId, Timestamp};

use super::super::cursor::{CacheCursor, LeaderTerm};
use super::super::generic::Generic;
use super::super::purger::RoundOutcome;
use super::super::{Provider, Purger, REPEAT_AFTER_MS};
use super::{StubServer, error_response, stub_cache};
use livedrop_consensus::backend::read_state;
use livedrop_fakes::{CREATOR, FakeBackend};

/// A backend with one product, whose events were all purged.
struct Fixture {
    backend: Arc<FakeBackend>,
    stub: StubServer,
    leader: TestLeader,
}

/// A leader with its progress.
struct TestLeader {
    purger: Arc<Purger>,
    term: Option<(LeaderTerm, Vec<CacheCursor>)>,
}

impl TestLeader {
    fn new(backend: &Arc<FakeBackend>, stubs: &[&StubServer]) -> Self {
        let caches = stubs.iter().map(|stub| Generic::new(&stub.url, None, Duration::from_secs(5)).unwrap());
        let caches: Vec<_> = caches.map(Provider::Generic).collect();
        TestLeader { purger: Purger::new(backend.clone(), caches), term: None }
    }

    /// One round for the only cache.
    async fn round(&mut self) -> RoundOutcome {
        self.round_of(0).await
    }

    async fn round_of(&mut self, cache: usize) -> RoundOutcome {
        if self.term.is_none() {
            let term = self.purger.start_term().expect("in-memory reads do not fail");
            let progress = (0..=cache.max(1)).map(|_| CacheCursor::at(term.cursor())).collect();
            self.term = Some((term, progress));
        }
        let (term, progress) = self.term.as_mut().expect("the term has started");
        let round =
            self.purger.purge_round(term, cache, &mut progress[cache]).await.expect("in-memory reads do not fail");
        if round == RoundOutcome::Superseded {
            self.term = None;
        }
        round
    }
}

impl Fixture {
    async fn new() -> Self {
        let (backend, stub) = (Arc::new(FakeBackend::at(Timestamp(1_000_000))), stub_cache([]).await);
        let mut fixture = Fixture { leader: TestLeader::new(&backend, &[&stub]), backend, stub };
        fixture.backend.add_product();
        fixture.settle().await;
        fixture.stub.take_requests();
        fixture
    }

    fn schedule(&self, n: u128) {
        self.backend.add_drop(DropId::from_u128(n), 5);
    }

    fn pause(&self, n: u128) {
        let pause = ChangeStatus { drop_id: DropId::from_u128(n), creator_id: CREATOR };
        self.backend.execute(drops::Command::Pause(pause));
    }

    /// Purges everything, then its repeat.
    async fn settle(&mut self) {
        assert_eq!(self.leader.round().await, RoundOutcome::Done);
        self.backend.advance(REPEAT_AFTER_MS);
        assert_eq!(self.leader.round().await, RoundOutcome::Done);
    }

    /// The purged keys of each request since the last call.
    fn purged(&self) -> Vec<String> {
        self.stub.take_requests().iter().filter_map(|seen| seen.header("xkey-purge").map(str::to_owned)).collect()
    }

    fn cursor(&self) -> u64 {
        read_state(&*self.backend, cdn::cursor).expect("in-memory reads do not fail").value.through
    }

    fn head(&self) -> u64 {
        read_state(&*self.backend, event_log::meta).expect("in-memory reads do not fail").value.index
    }
}

fn keys(n: u128) -> String {
    format!("drop-{} drops", DropId::from_u128(n))
}

#[tokio::test]
async fn caches_that_were_never_purged_are_purged_completely() {
    let (backend, stub) = (Arc::new(FakeBackend::at(Timestamp(1_000_000))), stub_cache([]).await);
    let mut leader = TestLeader::new(&backend, &[&stub]);
    assert_eq!(leader.round().await, RoundOutcome::Done);
    assert!(stub.take_requests().is_empty(), "there are no new events");
    backend.advance(1);
    assert_eq!(leader.round().await, RoundOutcome::Done);
    let seen = stub.take_requests();
    assert_eq!(seen.iter().map(|seen| seen.header("xkey-purge-all")).collect::<Vec<_>>(), [Some("1")]);
}

#[tokio::test]
async fn changes_are_purged_at_once_and_again_later_before_the_cursor_moves() {
    let mut fixture = Fixture::new().await;
    let before = fixture.cursor();
    fixture.schedule(7);
    let through = fixture.head();
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert_eq!(
        (fixture.purged(), fixture.cursor()),
        (vec![keys(7)], before),
        "a response with old data may still be in flight"
    );
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert_eq!(fixture.purged(), [""; 0], "the second purge is not due yet");
    fixture.backend.advance(REPEAT_AFTER_MS);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert_eq!((fixture.purged(), fixture.cursor() >= through), (vec![keys(7)], true));
    fixture.settle().await;
    assert_eq!(fixture.purged(), [""; 0], "every tag was purged twice");
}

#[tokio::test]
async fn changes_are_purged_in_full_requests() {
    let mut fixture = Fixture::new().await;
    for n in 1..=110 {
        fixture.schedule(n);
    }
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    let counts: Vec<_> = fixture.purged().iter().map(|keys| keys.split(' ').count()).collect();
    assert_eq!(counts, [100, 11], "110 drops and their lists");
}

#[tokio::test]
async fn failed_purges_are_retried_without_gaps() {
    let mut fixture = Fixture::new().await;
    let before = fixture.cursor();
    fixture.schedule(7);
    fixture.stub.push_response(error_response(500));
    fixture.stub.push_response(error_response(429));
    for _ in 0..2 {
        assert!(matches!(fixture.leader.round().await, RoundOutcome::Failed(_)));
        assert_eq!((fixture.purged(), fixture.cursor()), (vec![keys(7)], before));
    }
    fixture.schedule(8);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    let both = [DropId::from_u128(7), DropId::from_u128(8)].map(|id| format!("drop-{id}")).join(" ");
    assert_eq!(fixture.purged(), [format!("{both} drops")], "newer changes are included");
}

#[tokio::test]
async fn a_dead_cache_does_not_delay_the_others() {
    let fixture = Fixture::new().await;
    let (before, dead) = (fixture.cursor(), stub_cache([]).await);
    let mut leader = TestLeader::new(&fixture.backend, &[&dead, &fixture.stub]);
    for n in [7, 8] {
        fixture.schedule(n);
        dead.push_response(error_response(503));
        assert!(matches!(leader.round_of(0).await, RoundOutcome::Failed(_)));
        assert_eq!(leader.round_of(1).await, RoundOutcome::Done);
        assert_eq!(fixture.purged(), [keys(n)], "only new changes are purged");
    }
    fixture.backend.advance(REPEAT_AFTER_MS);
    assert_eq!(leader.round_of(1).await, RoundOutcome::Done);
    assert_eq!(fixture.cursor(), before, "the other cache has not been purged yet");
    dead.take_requests();
    for _ in 0..2 {
        assert_eq!(leader.round_of(0).await, RoundOutcome::Done);
        let seen = dead.take_requests();
        let both = [DropId::from_u128(7), DropId::from_u128(8)].map(|id| format!("drop-{id}")).join(" ");
        assert_eq!(seen[0].header("xkey-purge"), Some(&*format!("{both} drops")));
        fixture.backend.advance(REPEAT_AFTER_MS);
    }
    assert!(fixture.cursor() > before);
}

#[tokio::test]
async fn the_next_leader_continues_at_the_cursor_which_the_old_one_cannot_move() {
    let mut fixture = Fixture::new().await;
    fixture.schedule(7);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    let mut next = TestLeader::new(&fixture.backend, &[&fixture.stub]);
    assert_eq!(next.round().await, RoundOutcome::Done);
    assert_eq!(fixture.purged(), [keys(7), keys(7)], "the next leader repeats the purge");
    fixture.backend.advance(REPEAT_AFTER_MS);
    assert_eq!(next.round().await, RoundOutcome::Done);
    let cursor = fixture.cursor();
    assert_eq!(fixture.leader.round().await, RoundOutcome::Superseded);
    assert_eq!(fixture.cursor(), cursor);
    fixture.purged();
    fixture.pause(7);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert_eq!(fixture.purged(), [keys(7)], "the cursor was read again");
}

#[tokio::test]
async fn a_failed_cursor_update_is_retried_later() {
    let mut fixture = Fixture::new().await;
    let before = fixture.cursor();
    fixture.schedule(7);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    fixture.backend.advance(REPEAT_AFTER_MS);
    fixture.backend.fail_with(Some(livedrop_consensus::propose::ProposeError::NoQuorum));
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert_eq!(fixture.cursor(), before);
    fixture.backend.fail_with(None);
    assert_eq!(fixture.leader.round().await, RoundOutcome::Done);
    assert!(fixture.cursor() > before);
    assert_eq!(fixture.purged(), [keys(7), keys(7)]);
}

#[tokio::test]
async fn a_cursor_that_skips_irrelevant_events_is_rarely_committed() {
    let mut fixture = Fixture::new().await;
    let before = fixture.cursor();
    for _ in 0..400 {
        fixture.backend.advance(1);
    }
    while fixture.leader.round().await == RoundOutcome::More {}
    let few = fixture.cursor();
    for _ in 0..200 {
        fixture.backend.advance(1);
    }
    while fixture.leader.round().await == RoundOutcome::More {}
    assert_eq!((few, fixture.stub.take_requests().len()), (before, 0));
    assert!(fixture.cursor() >= before + 500);
}
