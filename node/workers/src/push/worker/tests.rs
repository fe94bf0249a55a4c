use livedrop_domain::notifying::creator_messages::{Audience, Content, SendMessage};
use livedrop_domain::notifying::messaging::{AddDevice, Command, Enqueue, NewBroadcast};
use livedrop_domain::people::accounts::{self, Role};
use livedrop_domain::people::follows::Follow;
use livedrop_domain::selling::drops::{NewTerms, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::{MessageId, OrderId, Timestamp};
use livedrop_fakes::{CREATOR, FakeBackend};
use serde_json::{Value, json};
use tokio::time::timeout;

use super::*;
use crate::push::generate_keys;
use crate::push::testing::sender;
use livedrop_fakes::draws as testing;
use livedrop_fakes::push_service::PushService;

const NOW: Timestamp = Timestamp(1_700_000_000_000);
const DROP: DropId = DropId::from_u128(7);
/// Longer than any test; nothing waits for it to pass.
const TIMEOUT: Duration = Duration::from_secs(60);

/// A live drop whose followers have a device each, and the broadcast that says so.
fn shop(service: &PushService, followers: u128) -> Arc<FakeBackend> {
    let backend = FakeBackend::at(NOW);
    backend.add_product();
    backend.execute(Command::AddKeys(generate_keys()));
    for n in 0..followers {
        let account_id = AccountId::from_u128(100 + n);
        backend.execute(accounts::Command::Register(accounts::Register {
            account_id,
            email: format!("{n}@example.com"),
            display_name: "Ben".into(),
            role: Role::Buyer,
            password_hash: "$argon2id$".into(),
            language: None,
        }));
        backend.execute(follows::Command::Follow(Follow { follower_id: account_id, creator_id: CREATOR }));
        let Device { endpoint, p256dh, auth, .. } = service.device(n);
        backend.execute(Command::AddDevice(AddDevice { account_id, endpoint, p256dh, auth }));
    }
    backend.add_drop(DROP, 40);
    announce(&backend, DROP);
    Arc::new(backend)
}

fn announce(backend: &FakeBackend, drop_id: DropId) {
    let from = read_state(backend, messaging::cursor).expect("in-memory reads do not fail").value;
    let opening =
        NewBroadcast { drop_id, creator_id: CREATOR, kind: Kind::Opening, by_mail: false, starts_after: None };
    backend.execute(Command::Enqueue(Enqueue { from, through: 1, mails: vec![], broadcasts: vec![opening] }));
}

fn opening(backend: &FakeBackend) -> Broadcast {
    opening_of(backend, DROP)
}

fn opening_of(backend: &FakeBackend, drop: DropId) -> Broadcast {
    let read = read_state(backend, |view| messaging::broadcast(view, drop, Kind::Opening));
    read.expect("in-memory reads do not fail").value.expect("it was created")
}

fn worker(backend: &Arc<FakeBackend>) -> Arc<PushWorker> {
    PushWorker::new(backend.clone(), 1, sender())
}

/// Runs a worker until the broadcast is finished.
async fn finish(backend: &Arc<FakeBackend>) -> Progress {
    let is_finished = || Some(opening(backend).push).filter(|push| push.is_complete && push.ranges.is_empty());
    run_until(backend, is_finished).await
}

/// Runs a worker until there is a result.
async fn run_until<T>(backend: &Arc<FakeBackend>, get: impl Fn() -> Option<T>) -> T {
    let (_leadership, follower) = watch::channel(Leadership::default());
    let stop = CancellationToken::new();
    let running = tokio::spawn(worker(backend).run(follower, stop.clone()));
    let waiting = async {
        loop {
            if let Some(result) = get() {
                return result;
            }
            sleep(Duration::from_millis(5)).await;
        }
    };
    let result = timeout(TIMEOUT, waiting).await.expect("it happens");
    stop.cancel();
    running.await.expect("the worker stops");
    result
}

#[tokio::test]
async fn each_device_hears_of_an_opening_once() {
    let service = PushService::start().await;
    // More than one range.
    let backend = shop(&service, 700);
    assert_eq!(finish(&backend).await.sent, 700);
    let mut paths: Vec<String> = service.pushes().into_iter().map(|(path, _, _)| path).collect();
    paths.sort();
    paths.dedup();
    assert_eq!((paths.len(), service.pushes().len()), (700, 700));
}

#[tokio::test]
async fn after_an_orderly_stop_each_device_has_one_push() {
    let service = PushService::start().await;
    // The last range waits for a lane.
    let followers = LANES * RANGE_DEVICES + 100;
    let backend = shop(&service, followers as u128);
    let (_leadership, follower) = watch::channel(Leadership::default());
    let first = worker(&backend);
    let running = tokio::spawn(first.clone().run(follower, CancellationToken::new()));

    let stop_after_the_first_push = async {
        while service.pushes().is_empty() {
            sleep(Duration::from_millis(5)).await;
        }
        first.orderly_stop.request();
        first.orderly_stop.finished().await;
    };
    timeout(TIMEOUT, stop_after_the_first_push).await.expect("the worker finishes what it has begun");
    running.abort();
    let left = opening(&backend).push;
    assert!(left.ranges.is_empty() && !left.is_complete, "{left:?}");
    assert_eq!(left.sent, service.pushes().len() as u64);

    assert_eq!(finish(&backend).await.sent, followers as u64);
    let devices: BTreeSet<String> = service.pushes().into_iter().map(|(path, _, _)| path).collect();
    assert_eq!((devices.len(), service.pushes().len()), (followers, followers));
}

#[tokio::test]
async fn followers_are_alerted_in_their_languages() {
    let service = PushService::start().await;
    let backend = shop(&service, 4);
    for (n, code) in [(1, "de"), (2, "fr"), (3, "es")] {
        let (account_id, language) = (AccountId::from_u128(100 + n), Some(code.to_owned()));
        backend.execute(accounts::Command::Edit(accounts::Edit { account_id, display_name: None, language }));
    }
    let opening = opening(&backend);
    let contents = Language::ALL.map(|language| -> Value {
        let read = read_state(&*backend, |view| Message::of_broadcast(view, &opening, NOW, language));
        serde_json::from_slice(&read.unwrap().value.unwrap().content).unwrap()
    });
    let titles = ["Lamp is live", "Lamp ist im Verkauf", "Lamp est en vente", "Lamp ya está a la venta"];
    assert_eq!(contents.each_ref().map(|content| content["title"].as_str().unwrap()), titles);
    let bodies = ["40 left · €49.99", "noch 40 · 49,99\u{a0}€", "encore 40 · 49,99\u{a0}€", "quedan 40 · 49,99\u{a0}€"];
    assert_eq!(contents.each_ref().map(|content| content["body"].as_str().unwrap()), bodies);

    assert_eq!(finish(&backend).await.sent, 4);
    let mut pushes = service.pushes();
    pushes.sort_by(|one, other| one.0.cmp(&other.0));
    // They are encrypted, and as long as their content and what belongs to it.
    let lengths: Vec<usize> = pushes.iter().map(|(_, _, body)| body.len() - 86 - 17).collect();
    assert_eq!(lengths, contents.map(|content| content.to_string().len()));
}

#[tokio::test]
async fn a_range_from_before_a_restart_is_sent_again() {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    let next = NextRange { node: 1, after: None, through: None, recipients: 3, taken_from: None };
    let (drop_id, kind, channel) = (DROP, Kind::Opening, Channel::Push);
    backend.execute(Command::Advance(Advance {
        drop_id,
        kind,
        channel,
        finished: None,
        next: Some(next),
        close: false,
        by_quota: None,
    }));
    let push = finish(&backend).await;
    assert_eq!((push.sent, push.unknown, service.pushes().len()), (3, 0, 3));
}

#[tokio::test]
async fn followers_in_the_waiting_room_are_not_told_of_its_opening() {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    finish(&backend).await;
    let room = testing::room(8, NOW.after_ms(1_000));
    let drop_id = room.drop_id;
    backend.execute(Schedule { items: vec![drops::NewItem { sku: "default".into(), stock: 5 }], ..room });
    testing::enter(&backend, drop_id, AccountId::from_u128(100));
    backend.advance(1_000);
    announce(&backend, drop_id);
    let push = run_until(&backend, || Some(opening_of(&backend, drop_id).push).filter(|push| push.sent > 0)).await;
    assert_eq!(push.sent, 2);
}

#[tokio::test]
async fn old_news_is_not_sent() {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    backend.execute(drops::Command::End(drops::ChangeStatus { drop_id: DROP, creator_id: CREATOR }));
    assert_eq!(finish(&backend).await.sent, 0);
    assert_eq!(service.pushes().len(), 0);
}

/// Runs a worker while something keeps people from buying, and then without it.
async fn interrupt_opening(stop: impl FnOnce(&FakeBackend), go_on: impl FnOnce(&FakeBackend)) {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    stop(&backend);
    // One that people can buy shows that the worker goes on.
    let other = DropId::from_u128(8);
    backend.add_drop(other, 5);
    announce(&backend, other);
    run_until(&backend, || opening_of(&backend, other).push.is_complete.then_some(())).await;
    assert_eq!(opening(&backend).push, Progress::default());
    go_on(&backend);
    assert_eq!(finish(&backend).await.sent, 3);
}

#[tokio::test]
async fn an_opening_waits_until_units_that_are_held_are_for_sale_again() {
    let reserve = |backend: &FakeBackend| {
        let (order_id, buyer_id) = (OrderId::from_u128(1), AccountId::from_u128(100));
        let place =
            PlaceOrder { order_id, buyer_id, drop_id: DROP, sku: None, quantity: 40, sources: None, metadata: None };
        backend.execute(orders::Command::Place(place));
    };
    interrupt_opening(reserve, |backend| backend.advance(60_000)).await;
}

#[tokio::test]
async fn an_opening_waits_for_the_end_of_a_pause() {
    interrupt_opening(|backend| backend.pause_drop(DROP), |backend| backend.resume_drop(DROP)).await;
}

/// Such a device is tried again half a minute later, in each of the ranges.
#[tokio::test]
async fn a_range_does_not_wait_for_a_few_devices_of_an_earlier_one() {
    let service = PushService::start().await;
    let backend = shop(&service, 150);
    // Ten devices each make three ranges. Most have invalid keys, so nothing is sent to them, which takes no time.
    for (n, device) in (0..150).flat_map(|n| (1..10).map(move |device| (n, device))) {
        let (account_id, is_refused) = (AccountId::from_u128(100 + n), n % 25 == 0 && device == 1);
        let name = if is_refused { "later" } else { "invalid" };
        let Device { endpoint, p256dh, auth, .. } = service.device(format!("{name}-{n}-{device}"));
        let p256dh = if is_refused { p256dh } else { [4; 65] };
        backend.execute(Command::AddDevice(AddDevice { account_id, endpoint, p256dh, auth }));
    }
    let others = || service.pushes().iter().filter(|(path, ..)| !path.starts_with("/later")).count();
    let all_heard = run_until(&backend, || (others() == 150).then_some(()));
    timeout(Duration::from_secs(25), all_heard).await.expect("that is less than half a minute");
}

#[tokio::test]
async fn a_push_outlasts_an_outage_of_its_service() {
    let service = PushService::start().await;
    let backend = shop(&service, 1);
    let Device { endpoint, p256dh, auth, .. } = service.device("outage");
    backend.execute(Command::AddDevice(AddDevice { account_id: AccountId::from_u128(100), endpoint, p256dh, auth }));

    let tries = |path: &str| service.pushes().iter().filter(|(own, ..)| own == path).count();
    run_until(&backend, || (tries("/outage") == 3).then_some(())).await;
    assert_eq!(tries("/0"), 1, "the other device has its push already");
}

#[tokio::test]
async fn a_device_that_is_gone_is_removed() {
    let service = PushService::start().await;
    let backend = shop(&service, 1);
    let account_id = AccountId::from_u128(100);
    let Device { endpoint, p256dh, auth, .. } = service.device("gone");
    backend.execute(Command::AddDevice(AddDevice { account_id, endpoint, p256dh, auth }));
    let push = finish(&backend).await;
    assert_eq!((push.sent, push.failed), (1, 1));
    let channels = read_state(&*backend, |view| messaging::channels(view, account_id));
    let devices = channels.expect("in-memory reads do not fail").value.devices;
    assert!(devices.len() == 1 && devices[0].endpoint.ends_with("/0"), "{devices:?}");
}

#[tokio::test]
async fn the_leader_and_the_heirs_of_a_dead_node_wait_before_they_help() {
    let backend = shop(&PushService::start().await, 1);
    let (worker, mut observed, opening) = (worker(&backend), Observed::default(), opening(&backend));
    observed.update(&opening);
    assert!(worker.work_on(&opening, &observed, false).is_some());
    assert!(worker.work_on(&opening, &observed, true).is_none());
    let age = |observed: &mut Observed, by: Duration| observed.changes.values_mut().for_each(|change| change.at -= by);
    age(&mut observed, LEADER_WAITS);
    observed.update(&opening);
    assert!(worker.work_on(&opening, &observed, true).is_some());

    // Node 7 is no member.
    let range = TakenRange { node: 7, after: None, through: None, recipients: 1 };
    let push = Progress { is_complete: true, ranges: vec![range], ..Progress::default() };
    let taken = Broadcast { push, ..opening };
    observed.update(&taken);
    assert!(worker.work_on(&taken, &observed, false).is_none());
    age(&mut observed, GONE_AFTER);
    assert!(matches!(worker.work_on(&taken, &observed, false), Some(Work::Abandoned(_))));
}

#[tokio::test]
async fn the_message_names_what_opens_and_ends_with_the_news() {
    let backend = shop(&PushService::start().await, 0);
    let opening = opening(&backend);
    let message = |broadcast: &Broadcast, now| {
        let read = read_state(&*backend, |view| Message::of_broadcast(view, broadcast, now, Language::English));
        read.expect("in-memory reads do not fail").value
    };
    let live = message(&opening, NOW).expect("it is news");
    let content: Value = serde_json::from_slice(&live.content).expect("it is JSON");
    let id = DROP.to_string();
    let expected = json!({
        "title": "Lamp is live", "body": "40 left · €49.99", "url": format!("/drops/{id}"), "tag": &id, "silent": false
    });
    assert_eq!(content, expected);
    let header = |name: &str| live.headers[name].to_str().ok();
    assert_eq!((header("ttl"), header("topic")), (Some("43200"), Some(&id[4..])));
    assert!(message(&opening, NOW.after_ms(43_200_000)).is_none());
    let sold_out = Broadcast { kind: Kind::SoldOut, ..opening };
    assert!(message(&sold_out, NOW).is_none(), "it is not sold out");
}

#[tokio::test]
async fn the_opening_of_early_access_is_named_so() {
    let backend = shop(&PushService::start().await, 0);
    let terms = Some(NewTerms { code: Some([7; 16]), ..NewTerms::default() });
    let schedule = Schedule { terms, ..livedrop_fakes::drop(8) };
    let broadcast = Broadcast { drop_id: schedule.drop_id, ..opening(&backend) };
    backend.execute(drops::Command::Schedule(schedule));
    let read = read_state(&*backend, |view| Message::of_broadcast(view, &broadcast, NOW, Language::English));
    let message = read.expect("in-memory reads do not fail").value.expect("it is news");
    let content: Value = serde_json::from_slice(&message.content).expect("it is JSON");
    assert_eq!(content["title"], "Early access to Lamp is open");
}

#[tokio::test]
async fn the_opening_of_a_draw_says_how_long_one_can_enter() {
    let backend = shop(&PushService::start().await, 0);
    let schedule = Schedule { draw: Some(testing::terms(NOW, [0; 96])), ..livedrop_fakes::drop(8) };
    let broadcast = Broadcast { drop_id: schedule.drop_id, ..opening(&backend) };
    backend.execute(drops::Command::Schedule(schedule));
    let message = |now| {
        let read = read_state(&*backend, |view| Message::of_broadcast(view, &broadcast, now, Language::English));
        read.expect("in-memory reads do not fail").value
    };
    let content: Value = serde_json::from_slice(&message(NOW).expect("it is news").content).expect("it is JSON");
    assert_eq!(content["title"], "The draw for Lamp is open");
    assert_eq!(content["body"], "until Tue 14 Nov, 23:13 (UTC) · €49.99");
    assert!(message(NOW.after_ms(testing::OPEN_MS)).is_none());
}

#[tokio::test]
async fn an_alert_for_a_creator_goes_to_the_creators_device_only() {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    finish(&backend).await;
    let Device { endpoint, p256dh, auth, .. } = service.device(77);
    backend.execute(Command::AddDevice(AddDevice { account_id: CREATOR, endpoint: endpoint.clone(), p256dh, auth }));
    let alert =
        NewBroadcast { drop_id: DROP, creator_id: CREATOR, kind: Kind::FirstSale, by_mail: false, starts_after: None };
    backend.execute(Command::Enqueue(Enqueue { from: Some(1), through: 1, mails: vec![], broadcasts: vec![alert] }));
    let read = || read_state(&*backend, |view| messaging::broadcast(view, DROP, Kind::FirstSale)).expect("readable");
    let sent = run_until(&backend, || read().value.filter(|alert| alert.push.sent > 0)).await;
    let pushes = service.pushes();
    assert_eq!((sent.push.sent, pushes.len()), (1, 4));
    assert!(endpoint.ends_with(&pushes[3].0), "{endpoint} {}", pushes[3].0);
    let message = read_state(&*backend, |view| Message::of_broadcast(view, &sent, NOW, Language::English));
    let content: Value =
        serde_json::from_slice(&message.expect("readable").value.expect("it is true").content).unwrap();
    assert_eq!(content["url"], format!("/studio/drops/{DROP}"));
}

#[tokio::test]
async fn a_message_of_a_creator_is_pushed_to_followers_with_the_beginning_of_its_text() {
    let service = PushService::start().await;
    let backend = shop(&service, 3);
    finish(&backend).await;
    let message_id = MessageId::from_u128(9);
    backend.execute(SendMessage {
        message_id,
        creator_id: CREATOR,
        audience: Audience::default(),
        content: Content { subject: "Friday".to_owned(), text: "陶".repeat(5_000) },
        is_test: false,
        delay_ms: 0,
    });
    backend.advance(1);
    let drop_id = message_id.broadcast();
    let broadcasts =
        vec![NewBroadcast { drop_id, creator_id: CREATOR, kind: Kind::Message, by_mail: false, starts_after: None }];
    backend.execute(Command::Enqueue(Enqueue { from: Some(1), through: 1, mails: vec![], broadcasts }));
    let read = || read_state(&*backend, |view| messaging::broadcast(view, drop_id, Kind::Message)).unwrap().value;
    let sent = run_until(&backend, || read().filter(|broadcast| broadcast.push.sent > 0)).await;
    assert_eq!((sent.push.sent, service.pushes().len()), (3, 6));
    let message = read_state(&*backend, |view| Message::of_broadcast(view, &sent, NOW, Language::English));
    let content: Value = serde_json::from_slice(&message.unwrap().value.unwrap().content).unwrap();
    assert_eq!(content["title"], "Ada · Friday");
    assert_eq!(content["body"], "陶".repeat(200) + "…");
}

/// Makes a worker take one look, whatever the speed of the machine.
async fn with_fixed_agenda(backend: &Arc<FakeBackend>) -> Arc<PushWorker> {
    let worker = worker(backend);
    let mut observed = worker.observed.lock().await;
    worker.look(&mut observed, false).await.unwrap();
    observed.rested_at = Some(Instant::now() + TIMEOUT);
    drop(observed);
    worker
}

#[tokio::test]
async fn a_potters_opening_does_not_wait_for_all_those_of_a_star() {
    let backend = shop(&PushService::start().await, 1);
    for drop in (10..15).map(DropId::from_u128) {
        backend.add_drop(drop, 5);
        announce(&backend, drop);
    }
    let creator_id = AccountId::from_u128(2);
    let product_id = livedrop_domain::ProductId::from_u128(2);
    backend.execute(livedrop_fakes::account(2, Role::Creator));
    backend.execute(livedrop_fakes::product(2, 2));
    backend.execute(Follow { follower_id: AccountId::from_u128(100), creator_id });
    backend.execute(Schedule { creator_id, product_id, ..livedrop_fakes::drop(99) });
    let drop_id = DropId::from_u128(99);
    let opening = NewBroadcast { drop_id, creator_id, kind: Kind::Opening, by_mail: false, starts_after: None };
    backend.execute(Enqueue { from: Some(1), through: 1, mails: vec![], broadcasts: vec![opening] });

    let (_leadership, follower) = watch::channel(Leadership::default());
    let worker = worker(&backend);
    for expected in [DROP, drop_id] {
        let range = worker.take_range(&mut VecDeque::new(), &follower).await.unwrap().unwrap();
        assert_eq!(range.broadcast, (expected, Kind::Opening));
    }
}

#[tokio::test]
async fn ten_times_the_openings_cost_at_most_twelve_times_the_reads() {
    let service = PushService::start().await;
    let (_leadership, follower) = watch::channel(Leadership::default());
    let reads = async |openings: u128| {
        let backend = shop(&service, 1);
        for drop in (11..10 + openings).map(DropId::from_u128) {
            backend.add_drop(drop, 5);
            announce(&backend, drop);
        }

        backend.take_reads();
        let worker = with_fixed_agenda(&backend).await;
        for _ in 0..openings {
            assert!(worker.take_range(&mut VecDeque::new(), &follower).await.unwrap().is_some());
        }
        backend.take_reads()
    };

    // Each text looks at up to 50 drops of its creator, so both sizes have that many.
    let (few, many) = (reads(50).await, reads(500).await);
    assert!(many <= 12 * few, "{few} and {many}");
}
