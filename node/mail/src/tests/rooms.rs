//! What entrants of a waiting room and followers of its creator hear.

use livedrop_domain::notifying::messaging::{AddDevice, Device, Progress};
use livedrop_domain::selling::drops::NewItem;
use livedrop_translations::Language;
use serde_json::Value;

use super::super::content;
use super::*;
use livedrop_fakes::push_service::PushService;
use livedrop_workers::push::{Message, PushSender, generate_keys};
use livedrop_workers::webhooks::send::Settings;

const ROOM: DropId = DropId::from_u128(9);
const START_MS: u64 = 300_000;

/// Three followers, and a drop with so many units whose waiting room is open.
fn with_room(stock: u64) -> FakeBackend {
    let backend = backend(3);
    backend.execute(Command::AddKeys(generate_keys()));
    follow(&backend, 3);
    let items = vec![NewItem { sku: "default".into(), stock }];
    backend.execute(Schedule { items, ..testing::room(9, NOW.after_ms(START_MS)) });
    backend
}

fn broadcast(kind: Kind) -> Broadcast {
    let progress = Progress::default();
    Broadcast {
        drop_id: ROOM,
        kind,
        creator_id: CREATOR,
        created_at: NOW,
        mail: progress.clone(),
        push: progress,
        starts_after: None,
        reminds_of: None,
        cutoff: None,
    }
}

fn news(backend: &FakeBackend, kind: Kind, follower: u128) -> Option<MailContent> {
    let now = backend.now();
    let written =
        read_state(backend, |view| content::NewsWriter::default().write(view, &broadcast(kind), buyer(follower), now));
    written.unwrap().value.map(|(_, content)| content)
}

#[test]
fn the_reminder_asks_followers_to_join_in_time() {
    let backend = with_room(1);
    testing::enter(&backend, ROOM, buyer(1));
    assert_eq!(news(&backend, Kind::Reminder, 1), None, "they have joined");
    let mail = news(&backend, Kind::Reminder, 2).unwrap();
    assert_eq!(mail.subject, "The waiting room for Lamp is open");
    assert_eq!(mail.head.unwrap().lines[0], "Join before Thursday, 4 March, 17:05 (UTC)");
    assert!(mail.paragraphs[0].contains("Join the waiting room any time before the drop opens"));
    let push = |view: &dyn livedrop_domain::View| {
        Message::of_broadcast(view, &broadcast(Kind::Reminder), NOW, Language::English)
    };
    let push: Value = serde_json::from_slice(&read_state(&backend, push).unwrap().value.unwrap().content).unwrap();
    assert_eq!(push["title"], mail.subject);
    assert_eq!(push["body"], "Join before Thu 4 Mar, 17:05 (UTC) · €49.99");
}

#[test]
fn followers_hear_of_the_opening_only_if_the_room_has_left_something() {
    for (stock, is_announced) in [(1, false), (2, true)] {
        let backend = with_room(stock);
        testing::enter(&backend, ROOM, buyer(1));
        backend.advance(START_MS);
        assert_eq!(news(&backend, Kind::Opening, 1), None, "an entrant hears of their turn");
        assert_eq!(news(&backend, Kind::Opening, 2).is_some(), is_announced, "{stock}");
    }
}

#[tokio::test]
async fn the_winner_gets_a_mail_and_a_push_and_the_loser_neither() {
    let (backend, service) = (Arc::new(with_room(1)), PushService::start().await);
    for n in [1, 2] {
        let Device { endpoint, p256dh, auth, .. } = service.device(n);
        backend.execute(Command::AddDevice(AddDevice { account_id: buyer(n), endpoint, p256dh, auth }));
        testing::enter(&backend, ROOM, buyer(n));
    }
    let relay = Relay::start(Upstream::Store).unwrap();
    let mailer = Mailer::open(&config(&relay, 1_000, 0), ShopIdentity::new("https://shop.example"), None).unwrap();
    let worker = MailWorker::new(backend.clone(), mailer, AddressKeys::in_memory(), 1);
    let settings = Settings { allow_private: true, ..Settings::default() };
    worker.push_offers_with(PushSender::new(&settings, "https://shop.example".to_owned()).unwrap());
    let (leadership, leads) = watch::channel(Leadership { is_leader: true, ..Leadership::default() });
    tokio::spawn(worker.run(leads, CancellationToken::new()));
    let shop = Shop { backend: backend.clone(), relay, leadership };
    shop.wait_for("the cursor", |shop| read_state(&*shop.backend, messaging::cursor).unwrap().value).await;

    backend.advance(START_MS);
    let (path, headers, _) = shop.wait_for("the push", |_| service.pushes().pop()).await;
    let mails = read_state(&*backend, |view| messaging::mails(view, None, 99)).unwrap().value;
    let [mail] = &mails[..] else { panic!("{mails:?}") };
    assert_eq!(mail.account_id, buyer(path[1..].parse().unwrap()));
    assert_eq!((headers["ttl"].to_str().unwrap(), service.pushes().len()), ("600", 1));

    let now = backend.now();
    let (_, written) = read_state(&*backend, |view| content::content(view, mail, now)).unwrap().value.unwrap();
    assert_eq!(written.subject, "It's your turn: Lamp");
    let head = written.head.as_ref().unwrap();
    assert_eq!(head.title, "It's yours.");
    assert!(
        head.lead.as_ref().unwrap().ends_with("17:15 (UTC)") && written.reason.contains("waiting room"),
        "{written:?}"
    );
    assert!(written.paragraphs[0].contains("10 minutes"), "{written:?}");
    assert_eq!(written.paragraphs.len(), 1, "it is the first choice, at the same price");
    let later = read_state(&*backend, |view| content::content(view, mail, now.after_ms(2_000))).unwrap().value;
    assert!(later.unwrap().1.paragraphs[0].contains("10 minutes"));
}

#[test]
fn the_winner_is_told_of_another_choice_and_a_higher_price() {
    let backend = with_room(1);
    let (drop_id, starts_at) = (DropId::from_u128(10), NOW.after_ms(START_MS));
    let items = ["s", "m"].map(|sku| NewItem { sku: sku.into(), stock: 1 }).into();
    backend.execute(Schedule { items, ..testing::room(10, starts_at) });
    for n in [1, 2] {
        let entry = testing::entry(&backend, drop_id, buyer(n));
        backend.execute(draws::Enter { sku: Some("s".into()), choices: Some(vec!["m".into()]), ..entry });
    }
    let price = Some(livedrop_domain::Money { amount: 6_000, currency: livedrop_domain::Currency::EUR });
    backend.execute(drops::Edit {
        drop_id,
        creator_id: CREATOR,
        starts_at: None,
        ends_at: None,
        items: None,
        per_customer_limit: None,
        hold_ms: None,
        low_stock_threshold: None,
        expected_version: None,
        time_zone: None,
        terms: None,
        options: drops::DropOptions { price, ..Default::default() },
        seller_terms: None,
        changes: None,
        draw: None,
        shelf: None,
    });
    backend.advance(START_MS);
    let texts = [1, 2].map(|n| {
        let mail = texts::mail(Kind::WaitlistOffer, buyer(n), Some(OrderId::from_bytes(buyer(n).bytes())));
        let written = read_state(&backend, |view| content::content(view, &mail, starts_at)).unwrap().value;
        written.unwrap().1.paragraphs.join(" ")
    });
    let count = |words: &str| texts.iter().filter(|text| text.contains(words)).count();
    assert_eq!((count("Lamp, s went to someone else."), count("A price has risen")), (1, 2), "{texts:?}");
}

#[test]
fn a_loser_reads_the_statement_of_the_page() {
    let backend = with_room(1);
    for n in [1, 2] {
        testing::enter(&backend, ROOM, buyer(n));
    }
    backend.advance(START_MS);
    let first_order = read_state(&backend, |view| orders::get(view, OrderId::from_bytes(buyer(1).bytes())));
    let loser = if first_order.unwrap().value.is_some() { buyer(2) } else { buyer(1) };

    let mail = Mail {
        subject: Some(livedrop_domain::people::sellers::Subject::Drop(ROOM)),
        reason: Some(livedrop_domain::notifying::notifications::Reason::PicksGone),
        ..texts::mail(Kind::Update, loser, None)
    };
    let now = backend.now();
    let (_, written) = read_state(&backend, |view| content::content(view, &mail, now)).unwrap().value.unwrap();
    let shop = ShopIdentity::new("https://shop.example");
    for body in [written.to_text(&shop), written.to_html(&shop)] {
        for words in ["Not this time.", "1st in line", "Lamp went to someone else.", "/standing/"] {
            assert!(body.contains(words), "{words} is not in {body}");
        }
    }
}
