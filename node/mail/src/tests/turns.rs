//! A star beside a potter: whose turn it is, who hears first, and who is not reached.

use livedrop_domain::notifying::messaging::NewMail;
use livedrop_domain::people::sellers;
use livedrop_domain::{DAY_MS, HOUR_MS, MailId, View};
use livedrop_proto::rest::reach::{MissedBecause, Reach};

use super::*;
use crate::due::DueMails;
use crate::pace::Priority;
use livedrop_workers::reach::Plan;

const POTTER: AccountId = AccountId::from_u128(2);
const TEAPOT: DropId = DropId::from_u128(2);

/// The star has so many followers, and the potter has five.
fn star_and_potter(followers: u128) -> FakeBackend {
    let backend = backend(followers);
    follow(&backend, followers);
    backend.execute(livedrop_fakes::account(2, Role::Creator));
    backend.execute(livedrop_fakes::product(2, 2));
    for n in 1..=5 {
        backend.execute(Follow { follower_id: buyer(n), creator_id: POTTER });
    }
    backend
}

fn teapot() -> Schedule {
    Schedule { creator_id: POTTER, product_id: ProductId::from_u128(2), ..livedrop_fakes::drop(2) }
}

fn limits(per_second: u64, per_day: u32) -> RelayLimits {
    RelayLimits { per_second, measured_per_minute: None, quota: Quota { per_day, reserve_percent: 25 } }
}

fn reach(backend: &FakeBackend, limits: RelayLimits, drop: DropId) -> Reach {
    let now = backend.now();
    read_state(backend, |view| limits.of_drop(view, &drops::get(view, drop)?.unwrap(), now)).unwrap().value
}

fn missed(backend: &FakeBackend, limits: RelayLimits) -> (u64, MissedBecause, bool) {
    let missed = reach(backend, limits, DROP).missed.unwrap();
    (missed.count, missed.because, missed.done)
}

#[tokio::test]
async fn a_potters_reminder_alternates_with_a_stars_opening() {
    let backend = star_and_potter(60);
    backend.execute(Command::AddKeys(livedrop_workers::push::generate_keys()));
    backend.execute(Schedule { starts_at: Some(NOW.after_ms(HOUR_MS)), ..teapot() });
    announce(&backend, &[(DROP, CREATOR, Kind::Opening), (TEAPOT, POTTER, Kind::Reminder)]);
    let shop = Shop::start_at(backend, 30).await;

    shop.finished(TEAPOT, Kind::Reminder).await;
    let messages = shop.relay.messages();
    assert_eq!(messages.iter().take(20).filter(|mail| mail.id.contains(".reminder.")).count(), 5);
}

#[tokio::test]
async fn a_potters_news_does_not_wait_for_all_of_a_stars_receipts() {
    const ORDERS: u128 = 60;
    let backend = star_and_potter(ORDERS);
    backend.execute(Command::AddKeys(livedrop_workers::push::generate_keys()));
    let shop = Shop::start_at(backend, 10).await;
    for n in 1..=ORDERS {
        shop.buy(n);
    }
    shop.wait_for("the first receipts", |shop| (shop.relay.message_count() >= 10).then_some(())).await;

    shop.backend.execute(teapot());
    assert_eq!(shop.finished(TEAPOT, Kind::Opening).await.mail.sent, 5);
    assert!(shop.relay.message_count() < ORDERS as usize);
}

#[tokio::test]
async fn a_star_leaves_some_quota_to_others_and_learns_whom_she_has_missed() {
    let backend = star_and_potter(80);
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    let shop = Shop::start_with_quota(backend, 1_000, 100).await;
    shop.wait_for("her part", |shop| shop.broadcast(DROP, Kind::Opening).filter(|news| news.mail.sent >= 60)).await;

    shop.backend.execute(teapot());
    assert_eq!(shop.finished(TEAPOT, Kind::Opening).await.mail.sent, 5);
    assert_eq!(missed(&shop.backend, limits(1_000, 100)), (20, MissedBecause::Quota, false));

    shop.backend.advance(12 * HOUR_MS);
    shop.finished(DROP, Kind::Opening).await;
    shop.backend.advance(DAY_MS);
    assert_eq!(missed(&shop.backend, limits(1_000, 100)), (20, MissedBecause::Quota, true));
}

#[tokio::test]
async fn the_last_range_is_not_lost_silently_while_the_relay_is_down() {
    let shop = Shop::start(star_and_potter(5)).await;
    shop.relay.plan(|plan| plan.always(Step::Connect, Fault::HangUp));
    shop.backend.execute(teapot());
    let opening = |shop: &Shop| shop.broadcast(TEAPOT, Kind::Opening);
    shop.wait_for("the range", |shop| opening(shop).filter(|news| news.mail.is_complete)).await;

    shop.backend.advance(12 * HOUR_MS);
    shop.wait_for("the end", |shop| opening(shop)?.cutoff).await;
    let missed = reach(&shop.backend, limits(1_000, 0), TEAPOT).missed.unwrap();
    assert_eq!((missed.count, missed.because), (5, MissedBecause::Outdated));
}

#[test]
fn a_potters_mail_is_found_behind_many_of_a_star_and_codes_stay_ahead() {
    let backend = star_and_potter(5);
    backend.execute(teapot());
    let enqueue = |ids: std::ops::Range<u128>, kind, drop: Option<DropId>| {
        let subject = drop.map(sellers::Subject::Drop);
        let mail = |id| NewMail { id, kind, account_id: buyer(1), order_id: None, subject, reason: None };
        let mails = ids.map(MailId::from_u128).map(mail).collect();
        let from = read_state(&backend, messaging::cursor).unwrap().value;
        backend.execute(Enqueue { from, through: 1, mails, broadcasts: vec![] });
        backend.advance(1);
    };
    let mut due = DueMails::default();
    let mut next = || -> Vec<Option<AccountId>> {
        let now = backend.now();
        let read = |view: &dyn View| {
            due.read_on(view, now)?;
            while due.is_behind() {
                due.read_on(view, now)?;
            }
            due.next(view, Priority::Orders, 3, |_| true)
        };
        read_state(&backend, read).unwrap().value.into_iter().map(|(creator, _)| creator).collect()
    };

    enqueue(100..350, Kind::WaitlistOffer, Some(DROP));
    enqueue(400..650, Kind::Receipt, Some(DROP));
    assert_eq!(next(), [Some(CREATOR); 3]);

    enqueue(1..2, Kind::Receipt, Some(TEAPOT));
    enqueue(2..3, Kind::SignInCode, None);
    assert_eq!(next(), [None, Some(CREATOR), Some(POTTER), Some(CREATOR)]);
}

#[tokio::test]
async fn over_twenty_drops_each_tenth_of_the_followers_is_first_about_equally_often() {
    check_twenty_starts(160).await;
}

#[tokio::test]
async fn the_starts_in_a_list_that_is_not_read_whole_spread_as_evenly() {
    check_twenty_starts(2_080).await;
}

async fn check_twenty_starts(followers: usize) {
    let backend = star_and_potter(followers as u128);
    let listed = read_state(&backend, |view| follows::followers(view, CREATOR, None, followers)).unwrap().value;
    let by_age: Vec<AccountId> = (1..=followers as u128).map(buyer).collect();

    let mut firsts = Vec::new();
    for drop_id in (10..30).map(DropId::from_u128) {
        let kind = Kind::Opening;
        let mut new = NewBroadcast { drop_id, creator_id: CREATOR, kind, by_mail: true, starts_after: None };
        new.starts_after = first_follower::choose(&backend, &new).await.unwrap();
        let from = read_state(&backend, messaging::cursor).unwrap().value;
        backend.execute(Enqueue { from, through: 1, mails: vec![], broadcasts: vec![new] });

        let broadcast = read_state(&backend, |view| messaging::broadcast(view, drop_id, kind)).unwrap().value.unwrap();
        let mut told: Vec<AccountId> = Vec::new();
        for _ in 0..50 {
            let after = told.last().copied();
            told.extend(
                read_state(&backend, |view| messaging::audience(view, &broadcast, after, followers / 40))
                    .unwrap()
                    .value,
            );
        }
        assert!(told.is_sorted_by(|one, next| broadcast.is_up_to(*one, Some(*next))));
        firsts.push(told[0]);
        told.sort();
        assert_eq!(told, by_age, "everybody hears once");
    }

    for order in [listed, by_age] {
        let count = |tenth: &[AccountId]| firsts.iter().filter(|first| tenth.contains(first)).count();
        let counts: Vec<usize> = order.chunks(followers / 10).map(count).collect();
        assert!(counts.iter().all(|count| (1..=3).contains(count)), "{counts:?}");
    }
}

#[tokio::test]
async fn a_reminder_that_takes_days_begins_so_early_that_its_last_copy_is_in_time() {
    let backend = star_and_potter(30);
    let starts_at = NOW.after_ms(10 * DAY_MS);
    let schedule = Schedule { starts_at: Some(starts_at), ..livedrop_fakes::drop(3) };
    let drop = schedule.drop_id;
    backend.execute(schedule);
    assert_eq!(reach(&backend, limits(1_000, 20), drop).before_opening, None);

    // She can send twelve a day, so she needs 50 hours.
    backend.advance(10 * DAY_MS - 100 * HOUR_MS);
    let shop = Shop::start_with_quota(backend, 1_000, 20).await;
    for sent in [12, 24] {
        shop.wait_for("a day's part", |shop| {
            shop.broadcast(drop, Kind::Reminder).filter(|news| news.mail.sent == sent)
        })
        .await;
        shop.backend.advance(25 * HOUR_MS);
    }
    assert_eq!(shop.finished(drop, Kind::Reminder).await.mail.sent, 30);
}

#[test]
fn a_plan_says_how_many_can_hear_in_time() {
    let backend = star_and_potter(100);
    let forecast = |limits: RelayLimits, ahead_ms, has_room| {
        let plan = Plan { creator: CREATOR, starts_at: NOW.after_ms(ahead_ms), has_room };
        let reach = read_state(&backend, |view| limits.of_plan(view, plan, NOW)).unwrap().value;
        (reach.before_opening, reach.during_room)
    };

    assert_eq!(forecast(limits(10, 0), 0, false), (None, None), "ten seconds are no reason to plan ahead");
    assert_eq!(forecast(limits(1, 0), 0, false), (Some(0), None));
    assert_eq!(forecast(limits(1, 0), 40_000, true), (Some(40), Some(40)));
    assert_eq!(forecast(limits(1, 0), HOUR_MS, true), (None, None));
    assert_eq!(forecast(limits(10, 100), HOUR_MS, false), (Some(45), None));
    assert_eq!(forecast(limits(10, 100), 5 * DAY_MS, true), (None, Some(60)));
}
