//! The mail worker with an in-memory backend, and a relay that fails on demand.

mod creator_messages;
mod distant_relay;
mod outage;
mod publication;
mod reruns;
mod retries;
mod rooms;
mod strangers;
mod texts;
mod turns;
mod updates;

use anyhow::Context;
use livedrop_config::Mail as Config;
use livedrop_domain::books::payments::{self, Gateway, Pay, PaymentTerms};
use livedrop_domain::catalogue::products;
use livedrop_domain::notifying::messaging::{
    self, Advance, Broadcast, Channel, Command, Enqueue, Kind, Mail, MailState, NewBroadcast, NextRange, RecordMail,
    Resend,
};
use livedrop_domain::people::accounts::{self, AddPasskey, ChangeEmail, Register, Role, SetSecondFactor, VerifyEmail};
use livedrop_domain::people::follows::{self, Follow};
use livedrop_domain::selling::draws::{self, Leave, Stage};
use livedrop_domain::selling::drops::{self, ChangeStatus, Schedule};
use livedrop_domain::selling::orders::{self, PlaceOrder};
use livedrop_domain::{AccountId, DropId, OrderId, ProductId};
use livedrop_fakes::small_shop::{DROP, NOW, announce, backend, buyer, follow, pay};
use livedrop_fakes::{CREATOR, FakeBackend};
use livedrop_harness::relay::{Barrier, Fault, Relay, Step, Upstream};
use livedrop_harness::wait;
use tokio::sync::watch;
use tokio_util::sync::CancellationToken;

use super::*;
use livedrop_blob_store::address_keys::AddressKeys;
use livedrop_consensus::backend::{Backend, read_state};
use livedrop_consensus::raft::Leadership;
use livedrop_fakes::captured_log::CapturedLog;
use livedrop_fakes::draws as testing;

/// Longer than any test; nothing waits for it to pass.
const TIMEOUT: Duration = Duration::from_secs(60);

fn add_passkey(backend: &FakeBackend, account_id: AccountId, name: &str) {
    let (id, public_key, name) = (name.as_bytes().to_vec(), vec![1], name.to_owned());
    let passkey = AddPasskey { account_id, id, public_key, name, sign_count: 0, challenged_at: NOW };
    backend.execute(accounts::Command::AddPasskey(passkey));
}

/// Whether the account asks for its passkey after a password.
fn ask_for_passkey(backend: &FakeBackend, account_id: AccountId, required: bool) {
    let change = SetSecondFactor { account_id, required, totp: None };
    backend.execute(accounts::Command::SetSecondFactor(change));
}

/// Raises the creator's alert and moves the cursor past it, so that its mail takes no answer that a test has planned for
/// a receipt. A test that has set the cursor keeps it.
fn skip_alert_of_first_sale(backend: &FakeBackend) {
    if read_state(backend, messaging::cursor).unwrap().value.is_some() {
        return;
    }

    let before = backend.applied();
    let alert =
        NewBroadcast { drop_id: DROP, creator_id: CREATOR, kind: Kind::FirstSale, by_mail: false, starts_after: None };
    let through = backend.execute(Enqueue { from: None, through: before, mails: vec![], broadcasts: vec![alert] });
    backend.execute(Enqueue { from: Some(before), through, mails: vec![], broadcasts: vec![] });
}

/// Order `n` of buyer `n`, which is reserved.
fn place(backend: &FakeBackend, n: u128, quantity: u32) {
    let (order_id, buyer_id) = (OrderId::from_u128(n), buyer(n));
    backend.execute(orders::Command::Place(PlaceOrder {
        order_id,
        buyer_id,
        drop_id: DROP,
        sku: None,
        quantity,
        sources: None,
        metadata: None,
    }));
}

fn config(relay: &Relay, per_second: u32, per_day: u32) -> Config {
    Config {
        server: relay.url(),
        user: String::new(),
        password_file: String::new(),
        from: "Live Drops <orders@shop.example>".to_owned(),
        news_from: "Live Drops <news@shop.example>".to_owned(),
        per_second,
        news_server: String::new(),
        news_user: String::new(),
        news_password_file: String::new(),
        news_headers: "X-PM-Message-Stream: broadcast".to_owned(),
        per_day,
        bounce_secret_file: String::new(),
        reserve_percent: 25,
    }
}

/// A node that leads, with its relay.
struct Shop {
    backend: Arc<FakeBackend>,
    relay: Relay,
    leadership: watch::Sender<Leadership>,
}

impl Shop {
    /// Starts the worker, and waits until it follows the events.
    async fn start(backend: FakeBackend) -> Shop {
        Shop::start_at(backend, 1_000).await
    }

    /// With a relay that takes so many mails a second. A range has twice as many recipients, at least ten.
    async fn start_at(backend: FakeBackend, per_second: u32) -> Shop {
        Shop::start_with_quota(backend, per_second, 0).await
    }

    async fn start_with_quota(backend: FakeBackend, per_second: u32, per_day: u32) -> Shop {
        skip_alert_of_first_sale(&backend);
        let (backend, relay) = (Arc::new(backend), Relay::start(Upstream::Store).unwrap());
        let config = config(&relay, per_second, per_day);
        let mailer = Mailer::open(&config, ShopIdentity::new("https://shop.example"), None).unwrap();
        let worker = MailWorker::new(backend.clone(), mailer, AddressKeys::in_memory(), 1);
        let (leadership, leads) = watch::channel(Leadership { is_leader: true, ..Leadership::default() });
        tokio::spawn(worker.run(leads, CancellationToken::new()));
        let shop = Shop { backend, relay, leadership };
        shop.wait_for("the keys", |shop| read_state(&*shop.backend, messaging::keys).unwrap().value).await;
        shop
    }

    async fn wait_for<T>(&self, what: &str, get: impl Fn(&Shop) -> Option<T>) -> T {
        wait::until(what, TIMEOUT, async || get(self).context("not yet")).await.unwrap()
    }

    /// The mail about an order.
    fn mail(&self, order: u128) -> Option<Mail> {
        let mails = read_state(&*self.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
        mails.into_iter().find(|mail| mail.order_id == Some(OrderId::from_u128(order)))
    }

    /// The mail about an order after a try.
    async fn tried_mail(&self, order: u128) -> Mail {
        let is_tried = |mail: &Mail| mail.tries > 0 && mail.state != MailState::Sending;
        self.wait_for("a try", |shop| shop.mail(order).filter(is_tried)).await
    }

    /// The same, once the relay has accepted it.
    async fn sent_mail(&self, order: u128) -> Mail {
        self.wait_for("the mail to be sent", |shop| shop.mail(order).filter(|mail| mail.state == MailState::Sent)).await
    }

    /// Order `n` of buyer `n`, which is paid.
    fn buy(&self, n: u128) {
        place(&self.backend, n, 1);
        pay(&self.backend, n);
    }

    fn account(&self, id: AccountId) -> accounts::Account {
        read_state(&*self.backend, |view| accounts::get(view, id)).unwrap().value.unwrap()
    }

    fn broadcast(&self, drop: DropId, kind: Kind) -> Option<Broadcast> {
        read_state(&*self.backend, |view| messaging::broadcast(view, drop, kind)).unwrap().value
    }

    /// A broadcast, if all its recipients had their turn.
    fn finished_by_now(&self, drop: DropId, kind: Kind) -> Option<Broadcast> {
        let is_over = |broadcast: &Broadcast| broadcast.mail.is_complete && broadcast.mail.ranges.is_empty();
        self.broadcast(drop, kind).filter(is_over)
    }

    /// The same, once it is so.
    async fn finished(&self, drop: DropId, kind: Kind) -> Broadcast {
        self.wait_for("the end of the broadcast", |shop| shop.finished_by_now(drop, kind)).await
    }
}

/// Single-threaded, so that the log can be captured.
#[tokio::test]
async fn each_answer_of_the_relay_has_its_result() {
    let log = CapturedLog::start();
    use MailState::*;
    let reply = |line| Some(Fault::Reply(line));
    // What the relay does, what becomes of the mail, and the beginning of the stored answer.
    let cases = [
        (Step::Recipient, None, Sent, "250 2.0.0 Done"),
        (Step::Recipient, reply("550 5.1.1 <ben-2@example.com>: unknown"), Failed, "550 5.1.1 … unknown"),
        (Step::Recipient, reply("550 5.7.1 <ben-3@example.com>: not here"), Pending, "550 5.7.1 … not here"),
        (Step::Recipient, reply("451 4.3.0 Later"), Pending, "451 4.3.0 Later"),
        (Step::Recipient, Some(Fault::HangUp), Pending, ""),
        (Step::Data, reply("554 5.6.0 No"), Failed, "554 5.6.0 No"),
        (Step::Text, reply("552 5.3.4 Too big"), Failed, "552 5.3.4 Too big"),
        (Step::Text, reply("452 4.3.1 Full"), Pending, "452 4.3.1 Full"),
    ];
    let buyers = cases.len() as u128;
    let shop = Shop::start(backend(buyers)).await;
    for (n, (step, fault, state, answer)) in (1..).zip(cases) {
        shop.relay.plan(|plan| fault.into_iter().for_each(|fault| plan.next(step, fault)));
        shop.buy(n);
        let mail = shop.tried_mail(n).await;
        assert_eq!((mail.state, mail.tries), (state, 1), "case {n}: {mail:?}");
        assert!(mail.answer.as_deref().unwrap().starts_with(answer), "case {n}: {mail:?}");
        assert_eq!(mail.due_at, (state == Pending).then_some(NOW.after_ms(60_000)), "case {n}");
    }
    shop.wait_for("the mark", |shop| shop.account(buyer(2)).email_refused_at).await;
    let refused = (1..=buyers).filter(|n| shop.account(buyer(*n)).email_refused_at.is_some());
    assert_eq!(refused.collect::<Vec<_>>(), [2], "only where the relay said that the address is wrong");
    let log = log.text();
    assert!(log.contains("not here") && !log.contains('@'), "{log}");
}

#[tokio::test]
async fn replies_to_a_receipt_go_to_the_seller() {
    use livedrop_domain::people::seller_details::{self, SellerDetails};

    let shop = Shop::start(backend(2)).await;
    shop.buy(1);
    shop.tried_mail(1).await;
    let (legal_name, email) = ("Ada".to_owned(), "shop@ada.example".to_owned());
    let details = SellerDetails { is_trader: false, legal_name, address: None, email, phone: None, registration: None };
    shop.backend.execute(seller_details::Command::Set(seller_details::Set { creator_id: CREATOR, details }));
    shop.buy(2);
    shop.tried_mail(2).await;
    let messages = shop.relay.messages();
    let receipts = messages.iter().filter(|message| message.header("To").is_some_and(|to| to.contains("ben-")));
    let reply_to: Vec<_> = receipts.map(|message| message.header("Reply-To").map(|to| to.to_string())).collect();
    assert_eq!(reply_to, [None, Some("shop@ada.example".to_owned())]);
}

#[tokio::test]
async fn a_refused_former_address_says_nothing_about_the_current_one() {
    let (shop, account_id) = (Shop::start(backend(1)).await, buyer(1));
    shop.relay.plan(|plan| plan.always(Step::Recipient, Fault::Reply("550 5.1.1 Unknown")));
    let change = ChangeEmail { account_id, email: "ben@new.example".into(), verified: true, secret: [1; 16] };
    // The former address was confirmed before.
    shop.backend.advance(1);
    shop.backend.execute(accounts::Command::ChangeEmail(change));
    let is_refused = |mail: &Mail| mail.kind == Kind::EmailChanged && mail.state == MailState::Failed;
    let find = |shop: &Shop| {
        let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
        mails.into_iter().find(is_refused)
    };
    shop.wait_for("the refusal", find).await;
    // Marks are written before results.
    assert_eq!(shop.account(account_id).email_refused_at, None);
}

#[tokio::test]
async fn changes_of_how_one_signs_in_fill_no_mailbox() {
    let (shop, account_id) = (Shop::start(backend(1)).await, buyer(1));
    add_passkey(&shop.backend, account_id, "Phone");
    (0..20).for_each(|n| ask_for_passkey(&shop.backend, account_id, n % 2 == 0));
    // Mails are created in the order of events.
    shop.buy(1);
    shop.wait_for("the receipt", |shop| shop.mail(1)).await;
    let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
    assert_eq!(mails.iter().filter(|mail| mail.kind == Kind::SignInChanged).count(), 10);
}

#[tokio::test]
async fn a_relay_that_refuses_the_sender_costs_no_tries_and_no_log_entries() {
    let shop = Shop::start(backend(1)).await;
    let second_try = Barrier::default();
    shop.relay.plan(|plan| {
        plan.next(Step::Sender, Fault::Reply("550 5.7.1 Not your address"));
        plan.next(Step::Sender, Fault::Barrier(second_try.clone()));
    });
    shop.buy(1);
    shop.wait_for("the receipt", |shop| shop.mail(1)).await;
    let applied = shop.backend.applied();
    second_try.wait_arrival(TIMEOUT).await.unwrap();
    let mail = shop.mail(1).unwrap();
    assert_eq!((mail.state, mail.tries, shop.backend.applied()), (MailState::Pending, 0, applied));
    second_try.release();
    assert_eq!(shop.tried_mail(1).await.state, MailState::Sent);
}

#[tokio::test]
async fn a_mail_whose_response_is_lost_is_sent_again_with_the_same_id() {
    let shop = Shop::start(backend(1)).await;
    shop.relay.plan(|plan| plan.next(Step::Answer, Fault::HangUp));
    shop.buy(1);
    let mail = shop.sent_mail(1).await;
    let ids: Vec<String> = shop.relay.messages().into_iter().map(|message| message.id).collect();
    assert_eq!(ids, vec![format!("{}@shop.example", mail.id); 2], "mail programs recognize it");
}

#[tokio::test]
async fn what_a_leader_has_begun_is_sent_again_after_its_death_and_reported_after_its_term() {
    let shop = Shop::start(backend(2)).await;
    // Another leader has begun it, and died.
    shop.relay.plan(|plan| plan.always(Step::Connect, Fault::HangUp));
    shop.buy(1);
    let mail = shop.wait_for("the receipt", |shop| shop.mail(1)).await;
    shop.backend.execute(Command::RecordMail(RecordMail { results: vec![], begin: vec![mail.id] }));
    shop.relay.plan(|plan| plan.clear());
    shop.backend.advance(messaging::SENDING_MS);
    assert_eq!(shop.sent_mail(1).await.tries, 2);

    let answer = Barrier::default();
    shop.relay.plan(|plan| plan.next(Step::Answer, Fault::Barrier(answer.clone())));
    shop.buy(2);
    answer.wait_arrival(TIMEOUT).await.unwrap();
    shop.leadership.send_replace(Leadership::default());
    answer.release();
    assert_eq!(shop.tried_mail(2).await.state, MailState::Sent);
    assert_eq!(shop.relay.message_count(), 2);
}

#[tokio::test]
async fn each_follower_hears_of_an_opening_although_first_tries_fail() {
    let backend = backend(30);
    follow(&backend, 30);
    let shop = Shop::start(backend).await;
    // One is refused, and of one the relay does not say what became of it.
    shop.relay.plan(|plan| {
        plan.next(Step::Data, Fault::Reply("554 5.6.0 No"));
        plan.next(Step::Answer, Fault::HangUp);
    });
    let drop = DropId::from_u128(2);
    shop.backend.add_drop(drop, 5);
    assert_eq!(shop.finished(drop, Kind::Opening).await.mail.sent, 28);
    shop.backend.advance(60_000);
    shop.wait_for("the others", |shop| shop.broadcast(drop, Kind::Opening).filter(|news| news.mail.sent == 30)).await;
    let messages = shop.relay.messages();
    let recipients: std::collections::BTreeSet<&str> = messages.iter().map(|message| message.to.as_str()).collect();
    let ids: std::collections::BTreeSet<&str> = messages.iter().map(|message| message.id.as_str()).collect();
    assert_eq!((messages.len(), recipients.len(), ids.len()), (31, 30, 30));
    let header = |name| messages[0].header(name).unwrap();
    assert_eq!(header("List-Unsubscribe-Post"), "List-Unsubscribe=One-Click");
    assert!(header("List-Unsubscribe").starts_with("<https://shop.example/leave/"));
    assert!(
        header("List-Id").starts_with("Ada via Live Drops <usr_") && header("List-Id").ends_with(".news.shop.example>")
    );
    assert_eq!(header("From").replace('"', ""), "Ada via Live Drops <news@shop.example>");
}

#[tokio::test]
async fn reminders_take_the_place_of_no_opening() {
    let backend = backend(1);
    follow(&backend, 1);
    // One more of each than a person gets of one creator on a day.
    let (soon, live) = ([10, 11, 12].map(DropId::from_u128), [20, 21, 22].map(DropId::from_u128));
    for drop_id in soon {
        let starts_at = Some(NOW.after_ms(3_600_000));
        backend.execute(drops::Command::Schedule(Schedule { drop_id, starts_at, ..livedrop_fakes::drop(1) }));
    }
    live.into_iter().for_each(|drop| backend.add_drop(drop, 5));
    let (reminders, openings) =
        (soon.map(|drop| (drop, CREATOR, Kind::Reminder)), live.map(|drop| (drop, CREATOR, Kind::Opening)));
    announce(&backend, &[reminders, openings].concat());
    let shop = Shop::start(backend).await;
    let count_sent = async |drops: [DropId; 3], kind| {
        let mut sent = 0;
        for drop in drops {
            sent += shop.finished(drop, kind).await.mail.sent;
        }
        sent
    };
    assert_eq!(count_sent(soon, Kind::Reminder).await, 2);
    assert_eq!(count_sent(live, Kind::Opening).await, 2);
}

#[test]
fn a_follower_gets_two_openings_of_a_creator_and_five_of_all_on_a_day() {
    let backend = Arc::new(backend(0));
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    let opening = read_state(&*backend, |view| messaging::broadcast(view, DROP, Kind::Opening)).unwrap().value.unwrap();
    let worker = MailWorker::new(backend.clone(), None, AddressKeys::in_memory(), 1);
    let sent = |creator| {
        let broadcast = Broadcast { creator_id: AccountId::from_u128(creator), ..opening.clone() };
        (0..9).filter(|_| worker.count_news(buyer(1), &broadcast)).count()
    };
    assert_eq!([1, 2, 3, 4].map(sent), [2, 2, 1, 0]);
    backend.advance(livedrop_domain::DAY_MS);
    assert_eq!(sent(1), 2);
}

#[test]
fn an_announcement_names_the_drops_that_open_with_it() {
    let backend = backend(1);
    backend.execute(products::Command::Create(livedrop_fakes::product(2, 1)));
    let product_id = ProductId::from_u128(2);
    backend.execute(drops::Command::Schedule(Schedule { product_id, ..livedrop_fakes::drop(2) }));
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    let write = |view: &dyn livedrop_domain::View| {
        let opening = messaging::broadcast(view, DROP, Kind::Opening)?.unwrap();
        content::NewsWriter::default().write(view, &opening, buyer(1), NOW)
    };
    let (_, mail) = read_state(&backend, write).unwrap().value.unwrap();
    assert_eq!(mail.subject, "Lamp is live, with more from Ada");
    assert!(mail.paragraphs.last().unwrap().contains("Product 2"), "{mail:?}");
    assert_eq!(mail.button.unwrap().1, format!("/creators/{CREATOR}"));
    backend.pause_drop(DROP);
    assert_eq!(read_state(&backend, write).unwrap().value.unwrap().1.subject, "Product 2 is live");
}

#[tokio::test]
async fn entrants_hear_when_a_draw_is_closed_and_when_it_fails() {
    let shop = Shop::start(backend(4)).await;
    let schedule = Schedule { draw: Some(testing::terms(NOW, [0; 96])), ..livedrop_fakes::drop(2) };
    let (drop_id, account_id) = (schedule.drop_id, buyer(4));
    shop.backend.execute(drops::Command::Schedule(schedule));
    (1..=4).for_each(|n| testing::enter(&shop.backend, drop_id, buyer(n)));
    let alias = testing::alias(&*shop.backend, drop_id, account_id);
    shop.backend.execute(draws::Command::Leave(Leave { drop_id, alias, account_id }));
    testing::advance_to(&shop.backend, drop_id, testing::OPEN_MS, Stage::Sealed);
    assert_eq!(shop.finished(drop_id, Kind::Draw).await.mail.sent, 3);
    shop.backend.execute(drops::Command::Cancel(ChangeStatus { drop_id, creator_id: CREATOR }));
    shop.backend.advance(1);
    shop.wait_for("the second mails", |shop| (shop.relay.message_count() == 6).then_some(())).await;

    let messages = shop.relay.messages();
    let mut read: Vec<_> = messages.iter().map(|mail| (mail.header("Subject").unwrap(), mail.to.as_str())).collect();
    read.sort();
    let people = ["ben-1@example.com", "ben-2@example.com", "ben-3@example.com"];
    let subjects = ["Entries are closed: Lamp", "The draw for Lamp won't take place"];
    assert_eq!(read, subjects.map(|subject| people.map(|to| (subject, to))).concat(), "the fourth has left");
}

#[tokio::test]
async fn each_entrant_gets_one_mail_with_the_result_of_a_draw() {
    let backend = backend(3);
    let shop = Shop::start(backend).await;
    let (draw, items) = (Some(testing::terms(NOW, [0; 96])), vec![drops::NewItem { sku: "default".into(), stock: 1 }]);
    let schedule = Schedule { draw, items, ..livedrop_fakes::drop(2) };
    let drop_id = schedule.drop_id;
    shop.backend.execute(drops::Command::Schedule(schedule));
    (1..=3).for_each(|n| testing::enter(&shop.backend, drop_id, buyer(n)));
    testing::advance_to(&shop.backend, drop_id, testing::OPEN_MS, Stage::Sealed);
    assert_eq!(shop.finished(drop_id, Kind::Draw).await.mail.sent, 3);
    shop.backend.advance(testing::GAP_MS);
    shop.backend.execute(draws::Command::HandIn(draws::HandIn { drop_id, round: testing::ROUND, signature: [7; 48] }));
    testing::advance_to(&shop.backend, drop_id, 0, Stage::Drawn);
    shop.wait_for("the results", |shop| (shop.relay.message_count() == 6).then_some(())).await;
    assert_eq!(shop.finished(drop_id, Kind::Draw).await.mail.sent, 2, "the winner gets an offer instead");

    let results = shop.relay.messages().split_off(3);
    let mut subjects: Vec<_> = results.iter().map(|mail| mail.header("Subject").unwrap()).collect();
    subjects.sort();
    assert_eq!(subjects, ["Not this time: Lamp", "Not this time: Lamp", "You won: Lamp"]);
    let closing = Broadcast { created_at: NOW, ..shop.finished(drop_id, Kind::Draw).await };
    let written = |broadcast: &Broadcast| {
        let now = shop.backend.now();
        let news = |n| {
            read_state(&*shop.backend, |view| content::NewsWriter::default().write(view, broadcast, buyer(n), now))
                .unwrap()
                .value
        };
        let mut places: Vec<_> =
            (1..=3).filter_map(news).map(|(_, content)| content.head.unwrap().lead.unwrap()).collect();
        places.sort();
        places
    };
    assert_eq!(
        written(&shop.finished(drop_id, Kind::Draw).await),
        ["You're on the waitlist, 1st in line.", "You're on the waitlist, 2nd in line."]
    );
    assert!(written(&closing).is_empty(), "a closing mail that is overtaken by the results would repeat them");
}

#[tokio::test]
async fn the_range_of_a_dead_leader_is_sent_again() {
    let backend = backend(2);
    follow(&backend, 2);
    let (kind, channel) = (Kind::Opening, Channel::Mail);
    announce(&backend, &[(DROP, CREATOR, kind)]);
    let range = NextRange { node: 9, after: None, through: Some(buyer(1)), recipients: 1, taken_from: None };
    let advance =
        Advance { drop_id: DROP, kind, channel, finished: None, next: Some(range), close: false, by_quota: None };
    backend.execute(Command::Advance(advance));
    let shop = Shop::start(backend).await;
    let broadcast = shop.finished(DROP, Kind::Opening).await;
    assert_eq!((broadcast.mail.sent, broadcast.mail.failed, broadcast.mail.unknown), (2, 0, 0));
    let mut recipients: Vec<_> = shop.relay.messages().into_iter().map(|mail| mail.to).collect();
    recipients.sort();
    assert_eq!(recipients, ["ben-1@example.com", "ben-2@example.com"]);
}

/// A shop that writes to the first of 24 followers about an opening, slowly. Buyer 25 is none.
async fn begin_opening() -> Shop {
    let backend = backend(25);
    follow(&backend, 24);
    announce(&backend, &[(DROP, CREATOR, Kind::Opening)]);
    let shop = Shop::start_at(backend, 10).await;
    shop.wait_for("the first mails", |shop| (shop.relay.message_count() >= 3).then_some(())).await;
    shop
}

/// Something keeps people from buying while they hear of the opening, and then they can buy again.
async fn interrupt_opening(stop: impl FnOnce(&FakeBackend), go_on: impl FnOnce(&FakeBackend)) {
    let shop = begin_opening().await;
    stop(&shop.backend);
    // News of a drop that can be bought does not wait.
    let other = DropId::from_u128(2);
    shop.backend.add_drop(other, 5);
    assert_eq!(shop.finished(other, Kind::Opening).await.mail.sent, 24);
    let waiting = shop.broadcast(DROP, Kind::Opening).unwrap().mail;
    assert!(!waiting.is_complete && waiting.ranges.is_empty(), "this node could die now: {waiting:?}");
    go_on(&shop.backend);
    let opening = shop.finished(DROP, Kind::Opening).await;
    assert_eq!((opening.mail.sent, opening.mail.failed, opening.mail.unknown), (24, 0, 0));
}

#[tokio::test]
async fn followers_hear_of_an_opening_also_after_a_buyer_has_held_all_units() {
    interrupt_opening(|backend| place(backend, 25, 100), |backend| backend.advance(60_000)).await;
}

#[tokio::test]
async fn followers_hear_of_an_opening_also_after_a_pause() {
    interrupt_opening(|backend| backend.pause_drop(DROP), |backend| backend.resume_drop(DROP)).await;
}

#[tokio::test]
async fn the_next_leader_goes_on_with_an_opening_that_was_sold_out_when_the_last_one_ended() {
    let shop = begin_opening().await;
    place(&shop.backend, 25, 100);
    shop.leadership.send_replace(Leadership::default());
    let is_reported = |shop: &Shop| shop.broadcast(DROP, Kind::Opening).unwrap().mail.ranges.is_empty().then_some(());
    shop.wait_for("the report", is_reported).await;
    shop.backend.advance(60_000);
    shop.leadership.send_replace(Leadership { is_leader: true, ..Leadership::default() });
    let opening = shop.finished(DROP, Kind::Opening).await;
    assert_eq!((opening.mail.sent, opening.mail.failed, opening.mail.unknown), (24, 0, 0));
}

#[tokio::test]
async fn a_closed_draw_goes_before_an_opening() {
    let backend = backend(50);
    backend.execute(Command::AddKeys(livedrop_workers::push::generate_keys()));
    let schedule = Schedule { draw: Some(testing::terms(NOW, [0; 96])), ..livedrop_fakes::drop(2) };
    let drop_id = schedule.drop_id;
    backend.execute(drops::Command::Schedule(schedule));
    (1..=3).for_each(|n| testing::enter(&backend, drop_id, buyer(n)));
    testing::advance_to(&backend, drop_id, testing::OPEN_MS, Stage::Sealed);
    follow(&backend, 50);
    announce(&backend, &[(DROP, CREATOR, Kind::Opening), (drop_id, CREATOR, Kind::Draw)]);
    let shop = Shop::start_at(backend, 50).await;
    shop.wait_for("some mails", |shop| (shop.relay.message_count() >= 10).then_some(())).await;
    let messages = shop.relay.messages();
    let subjects = messages.iter().take(8).map(|message| message.header("Subject").unwrap());
    let closed = subjects.filter(|subject| *subject == "Entries are closed: Lamp");
    assert_eq!(closed.count(), 3);
}

#[tokio::test]
async fn a_recipient_whom_the_relay_puts_off_delays_no_other() {
    let backend = backend(20);
    follow(&backend, 20);
    let (shop, later) = (Shop::start(backend).await, Fault::Reply("451 4.2.2 Later"));
    shop.relay.plan(|plan| plan.next(Step::Recipient, later.clone()));
    let drop = DropId::from_u128(2);
    shop.backend.add_drop(drop, 5);
    shop.wait_for("the others", |shop| (shop.relay.message_count() == 19).then_some(())).await;
    shop.relay.plan(|plan| plan.always(Step::Recipient, later));
    let move_clock = |shop: &Shop| {
        shop.backend.advance(600_000);
        shop.broadcast(drop, Kind::Opening).filter(|opening| opening.mail.failed > 0)
    };
    let opening = shop.wait_for("the last try", move_clock).await;
    assert_eq!((opening.mail.sent, opening.mail.failed), (19, 1));
    let relevance =
        read_state(&*shop.backend, |view| livedrop_workers::push::read_relevance(view, &opening, shop.backend.now()));
    assert_eq!(relevance.unwrap().value, livedrop_workers::push::Relevance::Over, "it was tried until it was outdated");
}

#[tokio::test]
async fn news_leave_the_reserve_of_the_quota_to_receipts() {
    let backend = backend(90);
    follow(&backend, 90);
    let shop = Shop::start_with_quota(backend, 1_000, 40).await;
    shop.backend.add_drop(DropId::from_u128(2), 5);
    shop.wait_for("the news", |shop| (shop.relay.message_count() >= 30).then_some(())).await;
    shop.buy(1);
    assert_eq!(shop.tried_mail(1).await.state, MailState::Sent);
    let messages = shop.relay.messages();
    let news = messages.iter().filter(|message| message.header("X-PM-Message-Stream") == Some("broadcast")).count();
    // The creator's mail about the first sale may have arrived, too.
    let of_buyers = messages.iter().filter(|message| message.to.starts_with("ben-")).count();
    assert_eq!(of_buyers, news + 1, "the receipt has no header of news");
    // Each of 32 connections may have begun a mail before the count was reached.
    assert!(news < 30 + 32, "{news}");
}

#[tokio::test]
async fn the_test_mail_is_also_sent_as_news() {
    let relay = Relay::start(Upstream::Store).unwrap();
    let mailer =
        Mailer::open(&config(&relay, 10, 0), ShopIdentity::new("https://shop.example"), None).unwrap().unwrap();
    assert!(mailer.send_test("olga@example.com").await.accepted);
    let mut senders: Vec<_> = relay.messages().iter().map(|sent| sent.header("From").unwrap().to_owned()).collect();
    senders.sort();
    assert!(senders[0].contains("news@") && senders[1].contains("orders@"), "{senders:?}");
    relay.plan(|plan| plan.next(Step::Text, Fault::Reply("554 Message rejected: Email address is not verified.")));
    let tested = mailer.send_test("olga@example.com").await;
    assert!(!tested.accepted && tested.answer.contains("not verified"), "{tested:?}");
}

#[tokio::test]
async fn no_line_of_a_message_ends_it() {
    let server = Relay::start(Upstream::Store).unwrap();
    let client = relay::Relay::new(&config(&server, 10, 0), Sender::Orders).unwrap();
    let to = relay::recipient("ada@example.com").unwrap();
    let message = b"Content-Type: text/plain\r\n\r\n..hidden\r\nUnits: .5\r\n.\r\nBye";

    let (delivery, _) = client.connect().await.unwrap().send(&to, message).await;
    assert!(matches!(delivery, Delivery::Accepted(_)), "{delivery:?}");
    assert_eq!(server.messages()[0].text, "..hidden\nUnits: .5\n.\nBye");
}
