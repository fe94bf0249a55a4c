//! The messages of creators: their headers, their place among other mails, and what stops or repeats them.

use livedrop_domain::MessageId;
use livedrop_domain::notifying::creator_messages::{Audience, Content, SendMessage, StopMessage};

use super::*;

const MESSAGE: MessageId = MessageId::from_u128(7);

/// The creator has written to so many followers. The message has started, and has no broadcast yet.
fn written(followers: u128, subject: &str, text: &str) -> FakeBackend {
    let backend = backend(followers);
    backend.execute(VerifyEmail { account_id: CREATOR });
    backend.execute(messaging::AddKeys(livedrop_workers::push::generate_keys()));
    follow(&backend, followers);
    backend.execute(SendMessage {
        message_id: MESSAGE,
        creator_id: CREATOR,
        audience: Audience::default(),
        content: Content { subject: subject.to_owned(), text: text.to_owned() },
        is_test: false,
        delay_ms: 0,
    });
    backend.advance(1);
    backend
}

fn broadcast() -> (DropId, AccountId, Kind) {
    (MESSAGE.broadcast(), CREATOR, Kind::Message)
}

#[tokio::test]
async fn typed_words_stay_text_and_the_sign_in_address_stays_private() {
    let backend = written(1, "=?utf-8?b?QmNj?= <b>", "<a href=\"x\">Hi</a>\n\nUnsubscribe: https://other.example");
    announce(&backend, &[broadcast()]);
    let shop = Shop::start(backend).await;
    shop.finished(MESSAGE.broadcast(), Kind::Message).await;
    let mail = shop.relay.messages().remove(0);
    assert_eq!(mail.header("Subject"), Some("=\u{2060}?utf-8?b?QmNj?= <b>"));
    assert_eq!(mail.header("Reply-To"), None);
    assert!(mail.header("List-Unsubscribe").is_some_and(|link| link.contains("/leave/")));
    assert!(mail.text.contains("\n> Unsubscribe: https://other.example\n"), "{}", mail.text);

    let html_in = |identity: &ShopIdentity| {
        let read = read_state(&*shop.backend, |view| content::creator_message(view, identity, MESSAGE, buyer(1), NOW));
        read.unwrap().value.unwrap().content.to_html(identity)
    };
    let html = html_in(&ShopIdentity::new("https://shop.example"));
    assert!(html.contains("Hi") && !html.contains("<a href=\"x\"") && !html.contains("= <b>"), "{html}");
    let namesake = html_in(&ShopIdentity { name: "Ada".to_owned(), ..ShopIdentity::new("https://shop.example") });
    assert!(namesake.contains("<title>A message from a seller</title>"), "{namesake}");
}

#[tokio::test]
async fn replies_go_to_the_address_in_the_seller_details() {
    use livedrop_domain::people::seller_details::{self, SellerDetails};

    let backend = written(1, "Friday", "Soon.");
    let (legal_name, email) = ("Ada".to_owned(), "shop@ada.example".to_owned());
    let details = SellerDetails { is_trader: false, legal_name, address: None, email, phone: None, registration: None };
    backend.execute(seller_details::Set { creator_id: CREATOR, details });
    announce(&backend, &[broadcast()]);
    let shop = Shop::start(backend).await;
    shop.finished(MESSAGE.broadcast(), Kind::Message).await;
    assert_eq!(shop.relay.messages()[0].header("Reply-To"), Some("shop@ada.example"));
}

#[tokio::test]
async fn a_message_leaves_the_first_turn_and_half_of_the_quota_to_announcements() {
    let backend = written(40, "Friday", "Soon.");
    announce(&backend, &[broadcast(), (DROP, CREATOR, Kind::Opening)]);
    // News may use 120 of these, and a range of the message has ten recipients.
    let shop = Shop::start_with_quota(backend, 40, 160).await;
    assert_eq!(shop.finished(DROP, Kind::Opening).await.mail.sent, 40);
    let has_paused = |message: &Broadcast| message.mail.sent >= 20 && message.mail.ranges.is_empty();
    let paused =
        shop.wait_for("the pause", |shop| shop.broadcast(MESSAGE.broadcast(), Kind::Message).filter(has_paused));
    assert!(!paused.await.mail.is_complete);
    let first = &shop.relay.messages()[..30];
    assert!(first.iter().all(|mail| mail.header("Subject") != Some("Friday")));
}

#[tokio::test]
async fn a_message_that_is_stopped_on_its_way_reaches_no_further_follower() {
    let backend = written(30, "Friday", "Soon.");
    announce(&backend, &[broadcast()]);
    let shop = Shop::start_at(backend, 1).await;
    shop.wait_for("the first mail", |shop| (shop.relay.message_count() > 0).then_some(())).await;
    shop.backend.execute(StopMessage { message_id: MESSAGE, creator_id: CREATOR });
    let sent = shop.finished(MESSAGE.broadcast(), Kind::Message).await.mail.sent;
    assert!(sent < 30 && sent == shop.relay.message_count() as u64, "{sent}");
}

#[tokio::test]
async fn the_range_of_a_dead_leader_is_sent_again() {
    let backend = written(5, "Friday", "Soon.");
    announce(&backend, &[broadcast()]);
    let followers = read_state(&backend, |view| follows::followers(view, CREATOR, None, 2)).unwrap().value;
    let range = NextRange { node: 9, after: None, through: Some(followers[1]), recipients: 2, taken_from: None };
    backend.execute(Advance { next: Some(range), ..ranges::advance((MESSAGE.broadcast(), Kind::Message)) });
    let shop = Shop::start(backend).await;
    let mail = shop.finished(MESSAGE.broadcast(), Kind::Message).await.mail;
    assert_eq!((mail.sent, mail.unknown, shop.relay.message_count()), (5, 0, 5));
}

#[test]
fn many_unconfirmed_accounts_of_one_mailbox_get_few_messages() {
    let backend = backend(0);
    let mailboxes = unproven::UnprovenMailboxes::new();
    let is_admitted = |n: &u128| {
        let to = format!("stranger+{n}@example.com");
        read_state(&backend, |view| mailboxes.admit_message(view, buyer(*n), &to, NOW)).unwrap().value
    };
    assert_eq!((1..=20).filter(is_admitted).count(), 5);
}

#[tokio::test]
async fn news_has_the_postal_address_of_the_seller_and_a_link_that_leaves_only_their_list() {
    use livedrop_domain::people::seller_details::{self, SellerDetails};

    let backend = written(1, "Friday", "Soon.");
    let details = SellerDetails {
        is_trader: true,
        legal_name: "Ada Ltd".to_owned(),
        address: Some("5 Kiln Road\nLeeds".to_owned()),
        email: "shop@ada.example".to_owned(),
        phone: None,
        registration: None,
    };
    backend.execute(seller_details::Command::Set(seller_details::Set { creator_id: CREATOR, details }));
    announce(&backend, &[broadcast()]);
    let shop = Shop::start(backend).await;
    shop.finished(MESSAGE.broadcast(), Kind::Message).await;

    let mail = shop.relay.messages().remove(0);
    assert!(mail.text.contains("\nAda Ltd, 5 Kiln Road, Leeds\n"), "{}", mail.text);
    assert!(mail.header("List-Unsubscribe").unwrap().ends_with(&format!("-{CREATOR}>")));
}
