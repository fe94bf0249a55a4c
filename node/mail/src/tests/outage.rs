//! A relay that defers everything for hours, by a clock that the tests move.

use livedrop_domain::notifying::creator_messages::{
    self, Audience, Content, Message, QueuedMails, SendMessage, Status,
};
use livedrop_domain::notifying::messaging::{ChangeNews, NewsChange};
use livedrop_domain::selling::shipping;
use livedrop_domain::{DAY_MS, HOUR_MS, MessageId};

use super::texts::{self, LAMP};
use super::*;

const MESSAGE: MessageId = MessageId::from_u128(7);
const SUBJECT: &str = "Do not plug it in";

impl Shop {
    /// Two buyers have paid for lamps, and the relay has deferred everything since.
    async fn deferring() -> Shop {
        let shop = Shop::start(texts::shop()).await;
        shop.relay.plan(|plan| plan.always(Step::Recipient, Fault::Reply("451 4.3.0 Temporary lookup failure")));
        for n in [1, 2] {
            texts::reserve(&shop.backend, n);
            pay(&shop.backend, n);
        }
        shop
    }

    async fn write_to_buyers(&self) {
        self.backend.execute(SendMessage {
            message_id: MESSAGE,
            creator_id: CREATOR,
            audience: Audience { drop_id: Some(LAMP), ..Audience::default() },
            content: Content { subject: SUBJECT.to_owned(), text: "The cable is faulty.".to_owned() },
            is_test: false,
            delay_ms: 0,
        });
        self.backend.advance(1);
        self.finished(MESSAGE.broadcast(), Kind::Message).await;
        self.pass_time(0).await;
    }

    /// Moves the clock, and waits until each mail that is due has had its try.
    async fn pass_time(&self, ms: u64) {
        self.backend.advance(ms);
        let now = self.backend.now();
        let is_tried = |mail: &Mail| mail.state != MailState::Sending && mail.due_at.is_none_or(|at| at > now);
        self.wait_for("the tries", |shop| {
            let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
            mails.iter().all(is_tried).then_some(())
        })
        .await;
    }

    fn stored_message(&self) -> Message {
        read_state(&*self.backend, |view| creator_messages::get(view, MESSAGE)).unwrap().value.unwrap()
    }

    /// The kinds of the late mails, in the order of their names.
    async fn late_kinds(&self) -> Vec<&'static str> {
        let now = self.backend.now();
        let mut kinds = Vec::new();
        let note = |mail: &Mail| {
            if undelivered::is_late(mail, now) {
                kinds.push(mail.kind.name());
            }
        };
        undelivered::visit(&*self.backend, note).await.unwrap();
        kinds.sort_unstable();
        kinds
    }
}

#[tokio::test]
async fn every_email_about_an_order_arrives_after_the_relay_has_deferred_for_six_hours() {
    let shop = Shop::deferring().await;
    shop.backend.execute(ChangeNews { accounts: vec![buyer(1)], change: NewsChange::Suppress });
    let parcels = vec![shipping::NewParcel::new(OrderId::from_u128(2), "DHL", None)];
    shop.backend.execute(shipping::Command::Ship(shipping::Ship { creator_id: CREATOR, parcels }));
    let reason = "The kiln is broken.".to_owned();
    shop.backend.execute(drops::Delay { drop_id: LAMP, creator_id: CREATOR, ships_by: NOW.day() + 30, reason });
    shop.write_to_buyers().await;

    for _ in 0..6 * 60 {
        shop.pass_time(60_000).await;
    }
    assert_eq!(shop.relay.message_count(), 0);
    assert_eq!(shop.stored_message().queued, Some(QueuedMails { pending: 2, ..QueuedMails::default() }));
    let late = ["delayed", "first_sale", "message", "message", "receipt", "receipt", "shipped"];
    assert_eq!(shop.late_kinds().await, late);

    // Each email to a buyer: whether it is the creator's message, and whether it came as news.
    let received = |to: &str| {
        let mails = shop.relay.messages().into_iter().filter(|mail| mail.to == to);
        let mut found: Vec<_> = mails
            .map(|mail| (mail.header("Subject") == Some(SUBJECT), mail.header("X-PM-Message-Stream").is_some()))
            .collect();
        found.sort();
        found
    };
    shop.relay.plan(|plan| plan.clear());
    shop.pass_time(HOUR_MS).await;
    assert_eq!(
        received("ben-1@example.com"),
        [(false, false), (false, false), (true, false)],
        "receipt, delay, message"
    );

    shop.pass_time(HOUR_MS).await;
    assert_eq!(
        received("ben-2@example.com"),
        [(false, false), (false, false), (true, true)],
        "receipt, parcel, message"
    );
    assert_eq!(shop.stored_message().queued, Some(QueuedMails { sent: 2, ..QueuedMails::default() }));
    assert!(shop.late_kinds().await.is_empty());
}

#[tokio::test]
async fn a_message_that_the_relay_never_takes_ends_as_outdated() {
    let shop = Shop::deferring().await;
    shop.write_to_buyers().await;
    shop.pass_time(3 * DAY_MS).await;

    let message = shop.stored_message();
    assert_eq!(message.status, Status::Outdated);
    assert_eq!(message.queued, Some(QueuedMails { failed: 2, ..QueuedMails::default() }));
}

#[tokio::test]
async fn an_offer_outlasts_a_relay_that_is_down_for_longer_than_the_offer() {
    let shop = Shop::start(updates::sold_out()).await;
    shop.relay.plan(|plan| plan.always(Step::Connect, Fault::HangUp));
    shop.backend.execute(payments::Cancel { order_id: OrderId::from_u128(1), buyer_id: buyer(1) });
    shop.wait_for("the email of the offer", |shop| shop.mail(2)).await;

    let left_ms = |shop: &Shop| {
        let offer = read_state(&*shop.backend, |view| orders::get(view, OrderId::from_u128(2))).unwrap().value;
        offer.unwrap().held_until().since_ms(shop.backend.now())
    };
    let offered_ms = left_ms(&shop);
    for _ in 0..2 {
        shop.backend.advance(offered_ms * 3 / 4);
        shop.wait_for("the extension", |shop| (left_ms(shop) == offered_ms).then_some(())).await;
    }

    shop.relay.plan(|plan| plan.clear());
    shop.sent_mail(2).await;
}
