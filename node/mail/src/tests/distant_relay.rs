//! A relay that takes long for each mail, or allows few connections, and a node that stops meanwhile.

use std::collections::BTreeSet;

use super::*;
use livedrop_workers::orderly_stop::OrderlyStop;

/// Starts a worker that leads, with the state and the relay of a shop.
fn lead(shop: &Shop, per_second: u32, node: u64) -> (Arc<Mailer>, OrderlyStop) {
    let config = config(&shop.relay, per_second, 0);
    let mailer = Mailer::open(&config, ShopIdentity::new("https://shop.example"), None).unwrap().unwrap();
    let worker = MailWorker::new(shop.backend.clone(), Some(mailer.clone()), AddressKeys::in_memory(), node);
    let stop = worker.orderly_stop.clone();
    tokio::spawn(worker.run(shop.leadership.subscribe(), CancellationToken::new()));
    (mailer, stop)
}

/// A shop without a worker, whose relay does this before it takes a mail.
fn shop(buyers: u128, before_mail: Fault) -> Shop {
    let backend = backend(buyers);
    skip_alert_of_first_sale(&backend);
    follow(&backend, buyers);
    let relay = Relay::start(Upstream::Store).unwrap();
    relay.plan(|plan| plan.always(Step::Data, before_mail));
    let leadership = watch::Sender::new(Leadership { is_leader: true, ..Leadership::default() });
    Shop { backend: Arc::new(backend), relay, leadership }
}

const NEW_DROP: DropId = DropId::from_u128(2);

#[tokio::test]
async fn news_and_receipts_get_connections_for_as_long_as_the_rate_is_not_reached() {
    let shop = shop(30, Fault::Barrier(Barrier::default()));
    lead(&shop, 40, 1);

    shop.backend.add_drop(NEW_DROP, 5);
    shop.wait_for("a connection for each follower", |shop| (shop.relay.open_connections() >= 30).then_some(())).await;
    (1..=30).for_each(|n| shop.buy(n));
    let is_sending = |n: u128| shop.mail(n).is_some_and(|mail| mail.state == MailState::Sending);
    shop.wait_for("a connection for each receipt", |_| (1..=30).all(is_sending).then_some(())).await;
}

#[tokio::test]
async fn a_relay_with_four_connections_loses_nothing_and_its_rate_is_measured() {
    let log = CapturedLog::start();
    let shop = shop(60, Fault::Slow(Duration::from_millis(500)));
    shop.relay.limit_connections(4);
    let (mailer, _) = lead(&shop, 40, 1);

    shop.backend.add_drop(NEW_DROP, 5);
    shop.wait_for("some news", |shop| (shop.relay.message_count() >= 5).then_some(())).await;
    shop.buy(1);
    assert_eq!(shop.tried_mail(1).await.state, MailState::Sent);
    assert!(shop.finished_by_now(NEW_DROP, Kind::Opening).is_none(), "the receipt has waited for all the news");

    let news = shop.finished(NEW_DROP, Kind::Opening).await.mail;
    assert_eq!((news.sent, news.failed, news.unknown), (60, 0, 0));
    assert!(mailer.limits().per_minute() <= 600, "{:?}", mailer.limits());
    assert!(!log.text().contains("the mail relay cannot be used"), "{}", log.text());
}

#[tokio::test]
async fn after_an_orderly_stop_each_follower_has_one_email() {
    let shop = shop(40, Fault::Slow(Duration::from_millis(200)));
    let (_, first) = lead(&shop, 10, 1);
    shop.backend.add_drop(NEW_DROP, 5);
    shop.wait_for("some news", |shop| (shop.relay.message_count() >= 3).then_some(())).await;

    first.request();
    tokio::time::timeout(TIMEOUT, first.finished()).await.unwrap();
    let left = shop.broadcast(NEW_DROP, Kind::Opening).unwrap().mail;
    assert_eq!((left.ranges.len(), left.sent), (0, shop.relay.message_count() as u64));

    lead(&shop, 1_000, 2);
    let news = shop.finished(NEW_DROP, Kind::Opening).await.mail;
    let messages = shop.relay.messages();
    let recipients: BTreeSet<&str> = messages.iter().map(|message| message.to.as_str()).collect();
    assert_eq!((news.sent, messages.len(), recipients.len()), (40, 40, 40));
}
