use livedrop_consensus::backend::{Backend, read_state};
use livedrop_domain::ProductId;
use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::Enqueue;
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::selling::drops::{ChangeStatus, NewTerms, Schedule};
use livedrop_fakes::{CREATOR, FakeBackend};

use super::*;

fn backend() -> FakeBackend {
    let backend = FakeBackend::at(Timestamp(1_800_000_000_000));
    backend.add_product();
    backend
}

/// Opens drop `n` with a product of its own.
fn open(backend: &FakeBackend, n: u128, creator: u128, terms: Option<NewTerms>) -> NewBroadcast {
    backend.execute(products::Command::Create(livedrop_fakes::product(100 + n, creator)));
    let (creator_id, product_id) = (AccountId::from_u128(creator), ProductId::from_u128(100 + n));
    backend.execute(drops::Command::Schedule(Schedule { creator_id, product_id, terms, ..livedrop_fakes::drop(n) }));
    NewBroadcast { drop_id: DropId::from_u128(n), creator_id, kind: Kind::Opening, by_mail: true, starts_after: None }
}

/// Enqueues what is left of these broadcasts, and returns its drops.
fn announce(backend: &FakeBackend, leads: &Leads, broadcasts: Vec<NewBroadcast>) -> Vec<DropId> {
    let now = backend.now();
    let read = |view: &dyn View| Ok((messaging::cursor(view)?, leads.combine(view, broadcasts, now)?));
    let (from, broadcasts) = read_state(backend, read).unwrap().value;
    let announced = broadcasts.iter().map(|new| new.drop_id).collect();
    backend.execute(Enqueue { from, through: 1, mails: vec![], broadcasts });
    announced
}

fn ids<const N: usize>(numbers: [u128; N]) -> [DropId; N] {
    numbers.map(DropId::from_u128)
}

#[test]
fn drops_that_open_together_are_announced_once_for_each_creator() {
    let (backend, leads) = (backend(), Leads::default());
    backend.execute(accounts::Command::Register(livedrop_fakes::account(2, Role::Creator)));
    let many = (1..=120).map(|n| open(&backend, n, 1, None)).chain([open(&backend, 121, 2, None)]).collect();
    assert_eq!(announce(&backend, &leads, many), ids([1, 121]));
    backend.advance(TOGETHER_MS);
    assert_eq!(announce(&backend, &leads, vec![open(&backend, 122, 1, None)]), []);
    backend.advance(1);
    assert_eq!(announce(&backend, &leads, vec![open(&backend, 123, 1, None)]), ids([123]));
    assert_eq!(announce(&backend, &Leads::default(), vec![open(&backend, 124, 1, None)]), [], "under a new leader");
}

#[test]
fn a_lead_whose_broadcast_was_not_accepted_is_announced_at_the_next_attempt() {
    let (backend, leads) = (backend(), Leads::default());
    let both = vec![open(&backend, 1, 1, None), open(&backend, 2, 1, None)];
    let now = backend.now();
    read_state(&backend, |view| leads.combine(view, both.clone(), now)).unwrap();
    assert_eq!(announce(&backend, &leads, both), ids([1]));
}

#[test]
fn neither_early_access_nor_a_cancelled_drop_silences_an_opening() {
    let (backend, leads) = (backend(), Leads::default());
    let early = open(&backend, 1, 1, Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() }));
    assert_eq!(announce(&backend, &leads, vec![early, open(&backend, 2, 1, None)]), ids([1, 2]));
    backend.execute(drops::Command::Cancel(ChangeStatus { drop_id: DropId::from_u128(2), creator_id: CREATOR }));
    assert_eq!(announce(&backend, &leads, vec![open(&backend, 3, 1, None)]), ids([3]));
}

#[test]
fn a_broadcast_goes_on_for_a_companion_while_its_lead_is_not_on_sale() {
    let (backend, leads) = (backend(), Leads::default());
    let all: Vec<NewBroadcast> = (1..=3).map(|n| open(&backend, n, 1, None)).collect();
    let sold_out = NewBroadcast { kind: Kind::SoldOut, ..all[0].clone() };
    announce(&backend, &leads, all);
    let [first, second, third] = ids([1, 2, 3]);
    let now = backend.now();
    let read = |view: &dyn View| {
        let broadcast = messaging::broadcast(view, first, Kind::Opening)?.unwrap();
        let subject = Subject::read(view, &broadcast, now)?.unwrap();
        let others: Vec<DropId> = subject.others(view, &broadcast, now, 9)?.iter().map(|drop| drop.id).collect();
        Ok((subject.drop.id, others, subject.relevance == Relevance::NotNow))
    };
    let about = || read_state(&backend, read).unwrap().value;
    assert_eq!(about(), (first, vec![second, third], false));
    backend.pause_drop(first);
    assert_eq!(about(), (second, vec![third], false));
    assert_eq!(announce(&backend, &leads, vec![sold_out]), []);
    backend.pause_drop(second);
    backend.pause_drop(third);
    assert_eq!(about(), (first, vec![], true));
}
