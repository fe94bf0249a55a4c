//! What buyers hear when their place or hold ends, and when they get a part of what they wait for.

use livedrop_domain::notifying::notifications::Reason;
use livedrop_domain::selling::waitlist::{self, Join};

use super::super::content;
use super::*;

/// Buyer 1 holds all units, and buyer 2 waits for five.
pub(super) fn sold_out() -> FakeBackend {
    let backend = backend(2);
    place(&backend, 1, 100);
    backend.execute(waitlist::Command::Join(Join {
        drop_id: DROP,
        account_id: buyer(2),
        sku: None,
        quantity: 5,
        order_id: OrderId::from_u128(2),
        sources: None,
        is_unconfirmed: None,
        picks: None,
    }));
    backend
}

#[tokio::test]
async fn a_cancellation_is_one_mail_for_a_hold_and_one_for_a_place() {
    let shop = Shop::start(sold_out()).await;
    shop.backend.execute(drops::Command::Cancel(ChangeStatus { drop_id: DROP, creator_id: CREATOR }));
    shop.backend.advance(1);
    shop.wait_for("two emails", |shop| (shop.relay.message_count() == 2).then_some(())).await;
    let messages = shop.relay.messages();
    let mut read: Vec<_> = messages.iter().map(|mail| (mail.to.as_str(), mail.header("Subject").unwrap())).collect();
    read.sort();
    assert_eq!(read, [("ben-1@example.com", "Reservation cancelled: Lamp"), ("ben-2@example.com", "Cancelled: Lamp")]);
    let mails = read_state(&*shop.backend, |view| messaging::mails(view, None, 99)).unwrap().value;
    assert_eq!(mails.len(), 2);
    assert!(mails.iter().any(|mail| mail.reason == Some(Reason::DropCancelled) && mail.is_bulk()));
}

#[test]
fn an_offer_of_a_part_says_that_the_place_is_kept() {
    let backend = sold_out();
    backend.execute(drops::Restock { drop_id: DROP, creator_id: CREATOR, sku: "default".into(), quantity: 1 });
    let mail = texts::mail(Kind::WaitlistOffer, buyer(2), Some(OrderId::from_u128(2)));
    let (_, written) = read_state(&backend, |view| content::content(view, &mail, NOW)).unwrap().value.unwrap();
    assert_eq!(written.paragraphs[0], "Lamp: 1 of 5 is reserved; you keep your place for the rest.");
}
